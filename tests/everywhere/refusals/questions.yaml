# What the pages ask or refuse, and what a program meets instead. `test_questions.py` compares this with the source.
#
# A doubt needs a request in `question_cases.py`, or an entry under `doubts`.

doubts:
  # These need a long history, so the tests of their actions show them. Each names an endpoint that runs the action.
  of_endpoints:
    appraisal.graded-absentees: activity_revision
    elections.seat-filled: person_departure_undoing
    exams.exposed: exam_creation
    learning.requeued: register_step_undoing
    periods.late: person_departure
    questions.other-answer: bank_question_creation
    records.twin: submission_approval
    registers.deferral: register_step
    registers.finished-change: register_entry_change
    registers.meeting.changed: register_step_confirmation
    registers.meeting.other: register_step
    registers.no-group: register_step
    registers.other-law: register_entry_creation
    registers.past-check: import_preview
    registers.reception-differs: register_step
    registers.reopens: register_entry_change
    registers.reply-number: register_step
    registers.roster-day: register_step
    registers.unusual: register_step
    registers.unusual-order: register_step
    reports.results-corrected: report_signature
    reports.results-outdated: report_signature
    undo.revoked-keys: register_step_undoing
  without_endpoint:
    appraisal.votes-missing: No endpoint closes a ballot.
    dues.large-payment: No endpoint takes a voluntary payment.
    dues.listed-twice: Only the page imports a sheet of dues.
    dues.no-relief: Only the page imports a sheet of dues.
    dues.opening-below-debt: No endpoint enters an opening balance.
    dues.other-branch: Only the page imports a sheet of dues.
    dues.passed-on: No endpoint undoes the receipt of a remittance.
    dues.repeated-expense: No endpoint records an expense.
    dues.repeated-payment: Only the page imports a sheet of dues.
    dues.unlike-payment: Only the page imports a sheet of dues.
    dues.whole-collection: No endpoint withdraws payments.
    duties.below-regulation: Only a page and a command publish a rule pack.
    learning.long-visit: No endpoint records a lesson at home.
    orgs.old-election: No endpoint sets the day of the last election.
    people.replaced: Only a page lets the user choose a likely duplicate as the record to use.
    registers.own-settings: No endpoint adopts a new version of a register.

# The refusals that only code of the pages has: by code, as APP:NAME for a form that checks its inputs, and as
# TEMPLATE:NAME for a required tick. A rule that fits none of these reasons belongs in its action.
pages:
  The endpoint calls the same function, which needs the caller's scope.: >
    api.busy findings.not-own imports.of-another inspections.no-checklist people.ending-scope people.merge-office
    people.merge-scope registers.sealed web.busy
  The action refuses or asks the same, and the form only shows it at its input.: >
    elections:CountForm elections:RollForm procedures:ApplicantForm registers:MeetingForm registers:MissingTable
    registers:NewEntryForm registers:SectionsForm registers:StepForm registers:ValuesForm registers:_fill
    registers:_refuse_locked survey.html:discard_few
  It reads an input, a file or a state of the page that a program does not send.: >
    dues.no-rows dues:BandForm dues:MoneyField dues:_build_entry imports.stale imports:UploadForm learning.answer
    learning:RollForm orgs:PersonField orgs:choice orgs:clean_with packs.encoding packs.file packs.size
    procedures:LetterForm records:FactsForm records:PlanForm registers.no-choice registers.no-column registers.no-file
    reports:TemplateFileForm reviews.none schemes.encoding schemes.size
  It refuses to show, calculate or print something, and nothing is stored.: >
    archives.no-year assignments.too-large calendar.day calendar.month calendar.year draws.sealed figures.nowhere
    history.subject indicators.role ledger.institution ledger.period packs.no-scheme paper.nothing-owed
    paper.nothing-to-correct people.no-phone records.cadres-year registers.file reports.names
    reports:FileForm reviewing.not-closed schemes.members
  No endpoint or command does this.: >
    ballots:VoteForm ballots:WriteInsField burden.cap-not-allowed cases:CaseForm confirmation.html:unreviewed
    connectors.trial dues.no-file duties.closing packs:_act exams.cookie experts.whose experts:DiagnosisForm
    indicators.colours inspections.team inspections:VisitForm leaves.day notices:CircularForm paper.scan
    parts.html:early policies.not-allowed preferences.address preferences.share programme:ThemeForm records:_read_days
    registers.plan registers:BasisForm registers:ColumnSettings registers:RateSettings registers:RevisionForm
    registers:StepSettings schemes.part-name schemes.place schemes.start schemes.unready scores.because
    scores.close.scheme scores.close.unseen scores.deviation.kind scores.mark.range scores.nothing scores.use.day
    scores.use.purpose scores.whole setup:DistrictForm setup:OwnAccountForm setup:SetupCodeForm statistics.no-file
    reports:ThemeForm schemes.draft-outdated surveys.no-cookie tours:TourForm workdays.lines workdays.long years.choice
