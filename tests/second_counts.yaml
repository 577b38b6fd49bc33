# The functions outside the catalogue of indicators that may count members, gatherings, attendance or duties.
# Before adding one, look for an indicator that gives the number: docs/developing/indicators.md.
# An entry is "module:function", or a module for all of its functions. tests/test_second_counts.py checks this file.

- reason: The grid and the list of the ledger have free filters, which no term can express.
  functions:
    - web.duties.ledger.grid.cells:_select_cells
    - web.duties.lists:_select_state_counts
    - web.search.subjects.duties:_count_by_organization
    - web.search.subjects.duties:_tell_scope
    - web.search.subjects.duties:count_duties

- reason: This counts the documents that repeat a demand, as a column of its duty.
  functions:
    - web.assignments.additions:_select_owed

- reason: Lights follow the to-do list of one organisation, and not the duties of a period.
  functions:
    - domain.duties.queries:_counted

- reason: Scores freeze their own facts, and wait for the duties that may still change them.
  functions:
    - domain.assessments.facts.adjustments:count_waived
    - domain.assessments.facts.below:count_below
    - domain.assessments.facts.false_records:sum_false_records
    - domain.assessments.scores:_completion_rates
    - domain.assessments.facts.queries:count_attendance
    - domain.assessments.deadlines:count_pending_duties
    - domain.assessments.deadlines:count_unreviewed_duties

- reason: The results of duties are stored by several apps, and no term joins them.
  functions:
    - web.years.results:_select_counts

- reason: The bookkeeping of dues adds up the amounts that records declare.
  functions:
    - modules.dues.totals:_list_declared

- reason: The roll of one exam or course is counted, and no indicator is about a single one.
  functions:
    - modules.exams.views.exams:_recount_parts
    - modules.exams.views.rolls:_count_states
    - modules.learning.endpoints:_build_course_lines
    - modules.learning.endpoints:course_roll
    - modules.learning.views.courses:course_page

- reason: The attendance of one person is counted, and indicators are about organisations.
  functions:
    - domain.records.unnamed:count_unnamed_gatherings
    - web.duties.ledger.people:_count_attendances
    - web.me.views.overview:_count_attendances
    - web.orgs.people.views.people:_attended

- reason: The number is the length of a list that has its own filters and permissions.
  functions:
    - modules.appraisal.asking:count_talks
    - modules.birthdays.asking:count_birthdays
    - web.orgs.people.views.revelations:disclosure
    - web.records.calendar.entries:_count_by_day
    - web.records.calendar.entries:count_gatherings_below
    - web.reports.statistics.views:_keep_visible
    - web.search.subjects.duties:answer_queue
    - web.ui.lists.paging:cap_rows
    - web.years.waiting:_select_total

- reason: The number says which rows an action would change, or which are in its way.
  functions:
    - domain.orgs.actions.placements:_refuse_dependants
    - domain.orgs.actions.placements:_refuse_members
    - web.duties.begun_periods:_list_requirements
    - web.orgs.changes:describe_merger
    - web.orgs.people.endings:count_later_records

- reason: The count decides a rule or checks an input, and is not shown as a statistic.
  functions:
    - domain.cases.last_days
    - domain.registers.meetings.choices:_doubt_voters
    - domain.oddities.detection:find_late_bunches
    - domain.orgs.committees:_find_with_people
    - domain.records.paper.blanks:_select_owed
    - modules.exams.endpoints.exams:exam_sheets
    - modules.learning.lookups:require_members
    - modules.learning.views.invitations:new_invitations

- reason: Stored rows are checked or repaired, which must not depend on a cached count.
  functions:
    - config.doctor.clock:check_future
    - domain.records.comparisons:records
    - domain.records.merging:_count_rolls

- reason: Slips expire by the hour and without an action, so the members who can sign in are no indicator.
  functions:
    - domain.access.member_accounts:describe_sign_ins

- reason: These are conditions for a decision of an office, and no statistics.
  functions:
    - domain.assessments.actions.excuses:excuse_lateness
    - domain.records.exemptions:_count_rosters
    - domain.records.exemptions:is_often_sick

- reason: The records of one import are counted, and no indicator is about a single import.
  functions:
    - domain.records.imports.notifications
    - web.orgs.imports.meetings:describe_meetings
    - web.reviews.imports
    - web.api.endpoints.imports:entry_days

- reason: The points and hours of one record are read before and after a correction, which may be rolled back.
  functions:
    - domain.records.differences:Results.read

- reason: It decides whether two periods can be compared, and its numbers are shown nowhere.
  functions:
    - domain.insights.survey:Situation._was_imported_later
