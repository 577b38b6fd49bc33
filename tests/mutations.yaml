# Small faults, each with a test that catches it. See docs/developing/testing.md.

- subject: money
  fault: Money that was returned to a lower organisation still counts as held.
  file: taizhang/kernel/dues/balances.py
  old: self.taken_in + self.refunded - self.passed_on - self.returned
  new: self.taken_in + self.refunded - self.passed_on
  test: tests/kernel/dues/test_balances.py::test_an_organisation_holds_all_that_came_in_less_all_that_left

- subject: money
  fault: A member who transfers on the first day of a month owes that month to no branch.
  file: taizhang/kernel/dues/months.py
  old: if stay.first <= month or
  new: if stay.first < month or
  test: tests/kernel/dues/test_limits.py::test_a_month_is_owed_to_the_branch_of_its_first_day

- subject: money
  fault: A declined remittance is still deducted from the sender's balance.
  file: taizhang/modules/dues/accounts.py
  old: .exclude(state=State.DECLINED)
  new: .all()
  test: tests/modules/dues/test_accounts.py::test_declined_and_withdrawn_remittances_stay_with_the_sender

- subject: money
  fault: A backdated remittance can pass on money that has already been passed on.
  file: taizhang/modules/dues/actions/remittances.py
  old: min(then.to_pass_on, now.to_pass_on)
  new: then.to_pass_on
  test: tests/modules/dues/test_remittances.py::test_an_earlier_day_does_not_let_money_be_passed_on_twice

- subject: money
  fault: A request for relief may begin in the last month of another one for the same member.
  file: taizhang/modules/dues/actions/reliefs.py
  old: last_month__gte=relief.first_month
  new: last_month__gt=relief.first_month
  test: tests/modules/dues/test_reliefs.py::test_two_requests_for_one_member_cannot_share_a_month

- subject: money
  fault: A log fixes the rate of an entry although the rate stands on both sides of the subtraction.
  file: taizhang/domain/registers/settlement.py
  old: (due.keys() - paid.keys()) & logs.keys()
  new: due.keys() & logs.keys()
  test: tests/domain/registers/test_amounts.py::test_a_log_settles_a_rate_only_if_its_total_is_set_against_that_rate

- subject: votes
  fault: A voter who only writes in a name is also counted as abstaining.
  file: taizhang/kernel/ballots.py
  old: int(not (choice.options or names))
  new: int(not choice.options)
  test: tests/kernel/test_ballots.py::test_a_question_without_options_is_answered_by_writing_in_a_name

- subject: votes
  fault: Spoilt votes are left out when a tally is compared with the voters present.
  file: taizhang/kernel/quorum.py
  old: self.yes + self.no + self.abstain + self.spoilt
  new: self.yes + self.no + self.abstain
  test: tests/kernel/test_quorum.py::test_spoilt_votes_count_as_present_but_not_in_favour

- subject: votes
  fault: A later change in the register changes who was entitled to vote in an election.
  file: taizhang/modules/elections/proceedings.py
  old: self.election.entitled or find_entitled(self.voters, self.exclusions)
  new: find_entitled(self.voters, self.exclusions)
  test: tests/modules/elections/test_voting.py::test_the_first_round_fixes_who_is_entitled_until_it_is_deleted

- subject: votes
  fault: A paper count may give votes to a person who cannot be elected.
  file: taizhang/modules/elections/actions/voting.py
  old: require_among(proceedings, entry.votes, {*proceedings.eligible, *due.candidates}, NOT_ELIGIBLE)
  new: pass
  test: tests/modules/elections/test_voting.py::test_no_vote_is_accepted_for_an_outsider_a_barred_member_or_one_already_elected

- subject: votes
  fault: An answer to a survey is counted after its last day.
  file: taizhang/modules/surveys/actions.py
  old: require_accepting(survey, on)
  new: pass
  test: tests/modules/surveys/test_rules.py::test_an_answer_is_refused_after_the_last_day

- subject: votes
  fault: A spoilt paper counts towards the minimum, so a ballot of two valid answers is closed and shown.
  file: taizhang/domain/ballots/actions/holding.py
  old: papers = ballot.returned - ballot.spoilt
  new: papers = ballot.returned
  test: tests/domain/ballots/test_limits.py::test_a_ballot_does_not_close_while_single_answers_could_be_worked_out

- subject: grades
  fault: A member with exactly the pass mark is told that the exam is failed.
  file: taizhang/modules/exams/results.py
  old: self.marks >= calculate_pass_mark(self.exam)
  new: self.marks > calculate_pass_mark(self.exam)
  test: tests/modules/exams/test_pass_mark.py::test_a_result_passes_from_exactly_the_pass_mark_on

- subject: grades
  fault: The marks of a partly right answer are rounded down.
  file: taizhang/modules/exams/results.py
  old: .quantize(step, ROUND_HALF_UP)
  new: .quantize(step, "ROUND_DOWN")
  test: tests/modules/exams/test_pass_mark.py::test_the_marks_of_a_question_are_rounded_half_up_to_hundredths

- subject: grades
  fault: A count above its target earns points for the surplus.
  file: taizhang/kernel/scoring/evaluate.py
  old: max(0, (measure.denominator if leaf.target is None else leaf.target) - measure.numerator)
  new: (measure.denominator if leaf.target is None else leaf.target) - measure.numerator
  test: tests/kernel/scoring/test_evaluate.py::test_a_count_above_its_target_earns_nothing_for_the_surplus

- subject: grades
  fault: The scores of members can be closed on the last day for objections.
  file: taizhang/modules/appraisal/actions/scores.py
  old: by.on <= score_round.objections_until
  new: by.on < score_round.objections_until
  test: tests/modules/appraisal/test_member_scores.py::test_scores_are_closed_only_after_the_last_day_for_objections

- subject: grades
  fault: The grades of an appraisal whose record was withdrawn still count.
  file: taizhang/modules/appraisal/models.py
  old: lines.filter(is_announced, ~Q(known_state=State.WITHDRAWN))
  new: lines.filter(is_announced)
  test: tests/modules/appraisal/test_grades.py::test_the_grades_of_a_withdrawn_record_count_nowhere

- subject: grades
  fault: A member with exactly the required hours of study is counted as short of them in an office's totals.
  file: taizhang/modules/learning/totals.py
  old: minutes >= required
  new: minutes > required
  test: tests/modules/learning/test_counted_hours.py::test_the_totals_count_a_member_with_exactly_32_hours_and_not_one_who_lacks_a_minute

- subject: grades
  fault: Points for a year are refused on 31 March of the next year, the last day on which they may be entered.
  file: taizhang/domain/points/actions/entries.py
  old: 'if closed < today:'
  new: 'if closed <= today:'
  test: tests/domain/points/test_ledger_boundaries.py::test_points_are_entered_from_their_day_until_the_end_of_march_of_the_next_year

- subject: grades
  fault: An override of a grade also takes in marks that arrived after the period was closed.
  file: taizhang/domain/assessments/actions/overrides.py
  old: 'elif override.kind == Deviation.CORRECTION and override.organization_id is not None:'
  new: 'elif override.organization_id is not None:'
  test: tests/domain/assessments/test_guards.py::test_an_override_makes_the_next_revision_from_the_frozen_facts

- subject: permissions
  fault: The secretary of an unrelated branch can confirm that a remittance arrived.
  file: taizhang/modules/dues/lookups.py
  old: Remittance.objects.filter(pk=key, receiver__in=reach)
  new: Remittance.objects.filter(pk=key)
  test: tests/modules/dues/test_rights.py::test_money_passed_up_is_confirmed_by_an_office_at_or_above_the_receiver

- subject: permissions
  fault: A secretary sees the surveys of every organisation.
  file: taizhang/modules/surveys/lookups.py
  old: within(request, Survey.objects.all(), permission)
  new: Survey.objects.all().placed(request.on)
  test: tests/modules/surveys/test_visibility.py::test_the_list_shows_a_secretary_only_the_surveys_of_their_branch

- subject: permissions
  fault: The API lists the terms of organisations outside the caller's scope.
  file: taizhang/modules/elections/endpoints.py
  old: within(request, Placement.objects.all())
  new: Placement.objects.all()
  test: tests/modules/elections/test_visibility.py::test_the_api_lists_only_the_terms_and_elections_in_scope

- subject: permissions
  fault: An officer can judge their own short answer in an exam.
  file: taizhang/modules/exams/actions/sheets.py
  old: sitting is None or sitting.person_id == by.person_id or
  new: sitting is None or
  test: tests/modules/exams/test_limits.py::test_only_finished_short_answers_of_others_in_this_exam_can_be_judged

- subject: permissions
  fault: A secretary can read and correct the grades of members of other branches.
  file: taizhang/modules/appraisal/lookups.py
  old: AppraisalLine.objects.filter(appraisal__in=find_appraisals(request, KEEP).values("pk"))
  new: AppraisalLine.objects.all()
  test: tests/modules/appraisal/test_privacy.py::test_a_secretary_finds_the_grades_and_scores_of_the_own_branch_only

- subject: permissions
  fault: A branch sees the committee decisions that other organisations carry out.
  file: taizhang/modules/committees/lookups.py
  old: within(request, Resolution.objects.filter(duty__first_on__lte=request.on), permission)
  new: Resolution.objects.filter(duty__first_on__lte=request.on)
  test: tests/modules/committees/test_decisions.py::test_a_branch_sees_the_decision_that_it_owes_but_not_the_meeting

- subject: permissions
  fault: Every user may read and answer a consultation that is assigned to any expert.
  file: taizhang/modules/experts/lookups.py
  old: ~has_left(request.today), person=request.account.person_id
  new: ~has_left(request.today)
  test: tests/modules/experts/test_consultations.py::test_only_its_expert_and_the_leader_of_the_panel_answer_a_consultation

- subject: permissions
  fault: A member's own page shows the birthday cards of all members of the district.
  file: taizhang/modules/birthdays/views.py
  old: has_birthday(year), person=request.account.person_id
  new: has_birthday(year)
  test: tests/modules/birthdays/test_access.py::test_a_member_gets_only_their_own_card

- subject: permissions
  fault: The list of records shows the records of organisations outside the user's scope.
  file: taizhang/web/records/lists.py
  old: narrow(request, Activity.objects.select_related("submission"), VIEW)
  new: Activity.objects.select_related("submission").placed(request.on)
  test: tests/everywhere/authorization/test_list_scopes.py::test_a_grant_for_a_street_alone_lists_nothing_of_its_branches

- subject: permissions
  fault: A person can hold an administrator's role and a business role on the same day.
  file: taizhang/domain/access/actions/grants.py
  old: each.starts_on <= days[1]
  new: each.starts_on < days[1]
  test: tests/domain/access/test_grants_days.py::test_roles_that_exclude_each_other_cannot_share_a_single_day

- subject: permissions
  fault: The author of a log row can confirm it as the second person.
  file: taizhang/domain/registers/log_rights.py
  old: return fills and (rights.operator or person_id != row.by_person_id)
  new: return fills
  test: tests/domain/registers/test_rights.py::test_only_an_operator_confirms_their_own_row

- subject: days
  fault: A year can be locked on 31 December, while branches may still record for it.
  file: taizhang/domain/years/actions.py
  old: 'if today <= days.last:'
  new: 'if today < days.last:'
  test: tests/domain/years/test_locking.py::test_a_year_cannot_be_locked_on_its_last_day

- subject: days
  fault: A merge overlooks that the duplicate's membership ends on the first day of the kept one.
  file: taizhang/domain/orgs/merges/references.py
  old: starts_on__lte=row.ends_on or date.max
  new: starts_on__lt=row.ends_on or date.max
  test: tests/domain/orgs/merges/test_overlaps.py::test_an_earlier_membership_of_the_duplicate_ends_before_the_kept_one_begins

- subject: days
  fault: A merge overlooks that the duplicate's membership begins on the last day of the kept one.
  file: taizhang/domain/orgs/merges/references.py
  old: exclude(ends_on__lt=row.starts_on)
  new: exclude(ends_on__lte=row.starts_on)
  test: tests/domain/orgs/merges/test_overlaps.py::test_a_later_membership_of_the_duplicate_is_added_only_if_it_shares_no_day

- subject: money
  fault: A merge takes a payment of another day for a copy, and withdraws it.
  file: taizhang/modules/dues/merging.py
  old: attrgetter("organization_id", "month", "paid_on", "amount")
  new: attrgetter("organization_id", "month", "amount")
  test: tests/modules/dues/test_merging.py::test_a_merge_withdraws_only_the_copy_of_a_payment

- subject: money
  fault: A request for relief lapses although the member still owes its first month.
  file: taizhang/modules/dues/members.py
  old: Q(ends_on__gte=OuterRef("first_month"))
  new: Q(ends_on__gt=OuterRef("first_month"))
  test: tests/modules/dues/test_lapsed_relief.py::test_relief_for_may_waits_only_if_the_membership_lasted_into_may

- subject: permissions
  fault: A former branch finds a member by the telephone number that the next branch recorded.
  file: taizhang/domain/orgs/search.py
  old: members.filter(numbered, is_reached=True)
  new: members.filter(numbered)
  test: tests/everywhere/authorization/test_present_details.py::test_a_present_detail_finds_a_member_only_for_those_who_reach_them_today

- subject: days
  fault: A lock that was lifted still holds.
  file: taizhang/domain/duties/seals.py
  old: prepare_all(Seal).then(SealQuerySet.standing)
  new: prepare_all(Seal)
  test: tests/domain/years/test_locking.py::test_a_year_that_is_locked_without_an_assessment_keeps_its_tree_until_it_is_unlocked

- subject: days
  fault: A member is still counted as 35 on the 36th birthday.
  file: taizhang/domain/orgs/indicators/people.py
  old: '__gt": _subtract_years'
  new: '__gte": _subtract_years'
  test: tests/domain/indicators/test_calculation.py::test_an_age_changes_on_the_birthday

- subject: permissions
  fault: A narrow count tells the present schooling of a member who has moved away.
  file: taizhang/domain/indicators/access.py
  old: (details == 1 and term.indicator.code in RETURNED)
  new: term.indicator.code in RETURNED
  test: tests/domain/indicators/test_calculation.py::test_conditions_do_not_tell_the_present_details_of_a_member_who_has_moved_away

- subject: procedures
  fault: A transfer on the roster is missing from the list of transfers.
  file: taizhang/domain/registers/actions/roster_entries.py
  old: "if register and plan.added:"
  new: "if False:"
  test: tests/journeys/simulation/test_procedures.py::test_procedure_and_roster_agree_after_each_kind_of_their_events

- subject: procedures
  fault: A letter stays open after its member has left.
  file: taizhang/domain/registers/transfers/agreement.py
  old: "elif departure:"
  new: "elif False:"
  test: tests/journeys/simulation/test_procedures.py::test_procedure_and_roster_agree_after_each_kind_of_their_events

- subject: procedures
  fault: An admission case stays with the branch that its person has left.
  file: taizhang/domain/registers/itineraries.py
  old: "if follows:"
  new: "if False:"
  test: tests/journeys/simulation/test_procedures.py::test_procedure_and_roster_agree_after_each_kind_of_their_events

- subject: procedures
  fault: A letter is completed by a transfer to another destination.
  file: taizhang/domain/registers/transfers/agreement.py
  old: "and is_there and"
  new: "and"
  test: tests/domain/registers/test_roster_transfers.py::test_a_second_transfer_of_the_same_day_corrects_the_first_and_the_letter_follows
