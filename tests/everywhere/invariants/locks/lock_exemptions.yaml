# Which actions may write what a locked period counts without a case in lock_cases.py. Every test checks this through
# tests/support/plugins/action_writes.py. An action needs no entry if it writes none of these tables, or only by
# calling others.

# After a colon stands the only column that counts; a new row of such a table counts for nothing.
counted: >-
  assessments.Assessment assessments.FrozenFacts assessments.Result
  dues.Assessment dues.CashEntry dues.Collection dues.Payment dues.Relief dues.Remittance
  duties.Duty duties.DutySubmission duties.Explanation duties.Fulfilment duties.Pack duties.Seal duties.Standard
  duties.Waiver
  inspections.ObservationTour inspections.TourStop
  learning.Course:entry_id learning.HomeLesson learning.Session learning.SessionAttendance
  orgs.Exemption orgs.Group orgs.Membership orgs.Organization orgs.PastAbsence orgs.Person orgs.Placement orgs.Post
  points.PointEntry
  records.Activity records.Attendance records.Claim records.Decision records.FalseRecord
  registers.Entry:removed_at
  reports.AnnualReturn
  reviews.Step reviews.Submission

# test_locks.py fails if a file or an API answer about a locked period reads a table that is in neither list.
read but not counted:
  It says who is signed in and what they may see: access.Account access.Grant policies.LegalBasis sessions.Session
  It only grows, and gives the moments of changes: audit.AuditDigest audit.AuditEntry audit.AuditSubject
  It bears the moments at which it was taken and withdrawn: duties.Judgement orgs.ExemptionDecision
  It arranges a printout: duties.ProgrammeRevision preferences.SavedFilter reports.Template
  A version is never changed, and a result names its own: assessments.SchemeVersion
  It says what a result was used for, which follows the lock: assessments.Use
  A grade counts from its announcement, and a correction from its moment: >-
    appraisal.Appraisal appraisal.AppraisalLine appraisal.GradeCorrection
  An accepted request is printed from the moment of its decision: records.Correction
  It is written only together with its record: records.Ballot records.Mention
  A file joins or leaves a record only when that record is written: records.Evidence
  It counts nowhere, and a work book says that it lists its present state: records.GatheringPlan
  It counts nowhere, and a signed list of key items keeps its own copy: records.MonthTheme
  A version is never changed, and an entry names its own: registers.Register

exempt:
  assessments.close_period:
    writes: assessments.Assessment assessments.FrozenFacts assessments.Result
    because: It creates results that are not locked yet.
  assessments.confirm_override:
    writes: assessments.Assessment assessments.FrozenFacts assessments.Result
    because: It changes locked results only by unlocking them, with a second person.
  assessments.decide_veto:
    writes: assessments.Assessment assessments.FrozenFacts assessments.Result
    because: It requires the stage of a preview, which precedes the lock.
  assessments.lift_vetoes:
    writes: assessments.Assessment assessments.FrozenFacts assessments.Result
    because: It calculates again only results that are not published, which precedes the lock.
  assessments.lock_results:
    writes: assessments.Assessment
    because: It sets the lock.
  assessments.publish_results:
    writes: assessments.Assessment assessments.FrozenFacts assessments.Result
    because: It requires the stage of a preview, which precedes the lock.
  assessments.publish_second_preview:
    writes: assessments.Assessment assessments.FrozenFacts assessments.Result
    because: It requires the stage of the first preview.
  assessments.withdraw_future_previews:
    writes: assessments.Assessment
    because: It takes back only previews, which are not locked.
  second_looks.give_verdict:
    writes: records.Claim
    because: A confirmation bears its moment, and an overturned record first passes undo_approvals, which has a case.
  second_looks.withdraw_verdict:
    writes: records.Claim reviews.Submission
    because: >-
      It is refused if a claim in doubt was confirmed before the lock of its duty or its gathering. It restores an
      approval with approve_records, which has a case.
  records.key_source_rows:
    writes: records.Activity
    because: It changes only the hashes by which a later import recognises a row.
  core.clear_expired:
    writes: dues.Relief
    because: It erases the reason and the answer, and leaves the months and the amount.
  core.followers:
    writes: duties.Fulfilment
    because: The follower of requirements reopens only duties on which no locked results rest.
  dues.mark_assumed_days:
    writes: dues.Payment
    because: It only marks a day as assumed, and changes no amount or booking.
  dues.pass_on_reliefs:
    writes: dues.Relief
    because: It changes only waiting requests, which lower no dues.
  dues.take_over_dues:
    writes: dues.Remittance
    because: The remittance is dated today.
  dues.update_records:
    writes: records.Activity
    because: It is given only records that no locked period shows.
  duties.await_review:
    writes: duties.DutySubmission
    because: The row counts only from the moment of its submission.
  duties.confirm_waivers:
    writes: duties.Explanation duties.Waiver
    because: It is refused for duties on which locked results rest.
  duties.delete_future_duties:
    writes: duties.* records.Claim
    because: It deletes only duties that have not begun.
  duties.fulfil:
    writes: duties.Fulfilment
    because: A fulfilment bears the moment at which it was learned.
  duties.lift_seals:
    writes: duties.Seal
    because: It lifts the lock.
  duties.publish_pack:
    writes: duties.Pack duties.Standard
    because: Issued duties keep their version, and a pack that begins in a locked period is refused.
  duties.publish_pack_file:
    writes: duties.Pack duties.Standard
    because: It shares the check of supersede_pack, which has a case.
  duties.redate_duties:
    writes: duties.Duty
    because: It moves no deadline into or out of a locked period.
  duties.redate_future_duties:
    writes: duties.Duty duties.Fulfilment
    because: It moves only moments that a wrong clock put after today.
  duties.issue_open_duties:
    writes: duties.Duty
    because: It shares the plan of issue_duties, which leaves out what is closed.
  duties.replan_duties:
    writes: duties.* records.Claim
    because: It plans again from the first day of a pack, which cannot lie in a locked period.
  duties.restore_pack:
    writes: duties.Pack duties.Standard
    because: It shares the check of supersede_pack, which has a case.
  duties.revert_pack:
    writes: duties.Pack duties.Standard
    because: It shares the check of supersede_pack, which has a case.
  duties.seal_duties:
    writes: duties.Seal
    because: It sets the lock.
  duties.unfulfil:
    writes: duties.Fulfilment
    because: It is refused for a duty that was met before the lock.
  duties.readdress_explanations:
    writes: duties.Explanation
    because: It changes only the office, and a locked day reads the former one from the audit entry.
  duties.reopen_explanations:
    writes: duties.Explanation
    because: It is given only explanations of duties on which no locked results rest.
  duties.update_decisions:
    writes: duties.Duty
    because: It leaves out the duties whose period is locked for the former or the new organisation or day.
  duties.withdraw_explanation:
    writes: duties.Explanation
    because: The withdrawal is stored as an empty answer with its moment, as by answer_explanations.
  duties.withdraw_pack:
    writes: duties.Pack duties.Standard
    because: It is refused once the version has begun.
  duties.withdraw_waivers:
    writes: duties.Waiver
    because: It is refused for duties on which locked results rest.
  elections.confirm_election:
    writes: orgs.Post
    because: The posts that it ends are compared when it finishes, and the lists say that they were corrected.
  elections.revoke_confirmation:
    writes: orgs.Post
    because: The posts that it removes are compared when it finishes.
  learning.offer_course:
    writes: learning.Session
    because: A session gives no hours until its roll is taken, which has a case.
  imports._write_import:
    writes: orgs.*
    because: The preview asks about locked periods, and the members and the tree are compared when it finishes.
  orgs.appoint_people:
    writes: orgs.Post
    because: It is the bulk form of appoint_person, which has a case.
  orgs.create_groups:
    writes: orgs.Group
    because: It is the bulk form of create_group, which has a case.
  orgs.create_organizations:
    writes: orgs.Organization orgs.Placement
    because: It is the bulk form of create_organization, which has a case.
  orgs.register_people:
    writes: orgs.Membership orgs.Person
    because: It is the bulk form of register_person, which has a case.
  orgs.store_applicants:
    writes: orgs.Person
    because: No period counts an applicant, and a member's details change as in update_person, which has a case.
  imports.undo_import:
    writes: "*"
    because: It is refused if it would change a locked tree, and the members are compared when it finishes.
  orgs.undo_merge:
    writes: "*"
    because: It is refused if a period with the member, money or points has been locked since the merge.
  points.post:
    writes: points.PointEntry
    because: The ledger only grows, and an entry bears the moment at which it was posted.
  points.reverse_sources:
    writes: points.PointEntry
    because: A reversal is a further entry with its own moment.
  points.revise_points:
    writes: points.PointEntry
    because: The same.
  records._apply_claims:
    writes: duties.Fulfilment
    because: Its only caller passes no duty on which locked results rest.
  records.confirm_by_results:
    writes: records.Claim
    because: It confirms only claims that are still in doubt, and stores the moment.
  records.count_claims:
    writes: duties.Fulfilment
    because: A revoked fulfilment bears its moment, and still counts for a period that was locked before.
  records.decide_entry_days:
    writes: records.Activity
    because: It changes only the day that counts for deadlines, and is refused for a duty that was met before the lock.
  records.issue_covered:
    writes: duties.* records.Claim
    because: It inserts duties only outside locked periods, and adds claims only on these.
  records.complete_covered:
    writes: duties.* records.Claim
    because: It issues in the same way as issue_covered.
  records.delete_kept_duties:
    writes: duties.* records.Claim
    because: It deletes duties in the same way as withdraw_covered.
  records.delete_uncovered_duties:
    writes: duties.* records.Claim
    because: It deletes duties in the same way as withdraw_covered.
  records.withdraw_covered:
    writes: duties.* records.Claim
    because: It deletes only duties that no locked period shows.
  records.issue_months:
    writes: duties.* records.Claim
    because: It adds claims only on the duties that it has just issued, as issue_period does.
  records.mark_unshown_records:
    writes: records.Activity
    because: It stores only what a record lacks, which no rate, score or posted point reads.
  records.choose_begun_treatment:
    writes: duties.Explanation duties.Fulfilment duties.Waiver records.Claim
    because: It leaves out the duties of locked periods.
  records.submit_records:
    writes: records.Activity records.Attendance records.Claim records.Decision
    because: It only adds records, each with the moment of its entry, as submit_record does.
  records.exclude_records:
    writes: records.Activity records.Claim
    because: It withdraws as withdraw_record does, and is refused for an approval on which locked results rest.
  records.restore_returned_record:
    writes: reviews.Step reviews.Submission
    because: Its step bears its moment, and a returned record counts no more than a withdrawn one.
  records.revoke_approvals:
    writes: records.Activity records.Claim
    because: It undoes approvals as undo_approvals does, and is refused for one on which locked results rest.
  records.apply_source_changes:
    writes: records.Activity
    because: It only stores what the rows of a list said, which nothing counts.
  records.clear_headcounts:
    writes: records.Activity
    because: Only a repair calls it, which leaves out the records of locked periods.
  records.correct_listed:
    writes: records.Activity
    because: It stores a row's doubt and day of recording. The record changes by a revision or a correction, which a lock refuses.
  records.reopen_corrections:
    writes: records.Activity records.Claim
    because: It rewrites the record with correct_record, which a lock refuses.
  records.withdraw_unlisted:
    writes: records.Activity records.Claim
    because: It withdraws one record as withdraw_imported does.
  records.withdraw_imported:
    writes: records.Activity records.Claim
    because: It withdraws as withdraw_record does, and is refused for an approval on which locked results rest.
  dues.restate_dues:
    writes: dues.Assessment
    because: Its assessment is known only from the day of its entry, so earlier days keep their balances.
  procedures.clear_applicants:
    writes: orgs.Person
    because: It deletes only people who never had a membership, whom no period counts.
  registers.confirm_step:
    writes: registers.Entry
    because: It carries out a proposed removal in the same way as remove_entry, which has a case.
  procedures.record_roster_transfers:
    writes: registers.Entry
    because: It removes and restores only transfers whose memberships have changed, and these are compared.
  registers.remove_entries:
    writes: registers.Entry
    because: It is the bulk form of remove_entry, which has a case.
  registers.undo_step:
    writes: >-
      duties.Duty duties.DutySubmission duties.Explanation duties.Fulfilment duties.Waiver orgs.Group orgs.Membership
      orgs.Organization orgs.Placement orgs.Post records.Claim
    because: It undoes the requested change of a branch, which is refused if its day is in a locked period.
  registers.replace_sealed_names:
    writes: duties.Duty duties.Waiver reviews.Submission
    because: It replaces only names in titles and reasons, which a locked period must not give away either.
  reports.save_annual_return:
    writes: reports.AnnualReturn
    because: It is refused for a return that was saved before the lock.
  reviews.apply_moves:
    writes: reviews.Step reviews.Submission
    because: Each move adds a step with its moment, from which a locked period reads the state.
  reviews.reassign_reviewers:
    writes: reviews.Submission
    because: It changes only the office that is asked; a locked period reads the former one from the audit trail.
  reviews.submit:
    writes: reviews.Step reviews.Submission
    because: A submission adds a step with its moment.
  reviews.submit_many:
    writes: reviews.Step reviews.Submission
    because: It only adds submissions, each with a step and its moment.
  reviews.restore_submissions:
    writes: reviews.Step reviews.Submission
    because: Each step bears its moment, so a locked period still shows the record as withdrawn.
  reviews.withdraw_submissions:
    writes: reviews.Step reviews.Submission
    because: Each step bears its moment, and its callers are refused for approvals on which locked results rest.

# The actions that no test completes in its own process.
not observed: {}
