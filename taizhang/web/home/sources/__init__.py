"""The core's sources of items for the to-do list and the home pages.

Begin with `register_sources` below. Each file yields the items about one subject. Optional modules add their own items
in the same way (see `web/additions.py`).

Other packages import `register_sources`, `notices` and `visits`.
"""

from taizhang.web.additions import (
    FACTS,
    OWN_FACTS,
    assessment_page,
    gathering_page,
    handover_list,
    home_page,
    organization_page,
    planning_page,
)
from taizhang.web.anomalies.additions import list_open_anomalies
from taizhang.web.anomalies.decisions import register_anomalies
from taizhang.web.assessments.review_meetings import lines as review_meetings
from taizhang.web.assessments.scores.lines import list_assessment_steps
from taizhang.web.assignments import additions as assignments
from taizhang.web.duties.additions import list_waivers
from taizhang.web.home.sources import (
    cases,
    decisions,
    errands,
    findings,
    notices,
    past_visits,
    records,
    shortcuts,
    visits,
)
from taizhang.web.home.sources.lost_changes import list_lost_changes
from taizhang.web.home.sources.results import list_outdated_results
from taizhang.web.home.sources.stored_faults import list_stored_faults
from taizhang.web.inspections.additions import list_inspection_shortcuts, list_overdue_findings
from taizhang.web.inspections.findings import decisions as finding_decisions
from taizhang.web.procedures.admission.agenda import list_membership_votes
from taizhang.web.procedures.admission.matches import list_match_work
from taizhang.web.records import exemptions
from taizhang.web.records.additions import list_unconfirmed_records
from taizhang.web.records.calendar.lines import list_plans
from taizhang.web.registers import inbox as registers
from taizhang.web.registers.submitted_drafts import register_drafts
from taizhang.web.reports.additions import list_reports
from taizhang.web.reviews import kinds as review_kinds
from taizhang.web.reviews.records import count_waiting_records
from taizhang.web.tours import additions as tours
from taizhang.web.years import additions as years


def register_sources() -> None:
    """Register the core's sources of items for the home page, the handover list and other pages."""
    years.register_sources()
    assignments.register_sources()
    assessment_page.register("doubts", list_unconfirmed_records, order=1)
    assessment_page.register("anomalies", list_open_anomalies, order=2)
    assessment_page.register("findings", list_overdue_findings, order=3)
    assessment_page.register("waivers", list_waivers, order=4)
    assessment_page.register("exemptions", exemptions.list_unconfirmed_exemptions, order=4)
    gathering_page.register("exemptions", exemptions.add_to_gathering, order=5)
    organization_page.register("exemptions", exemptions.add_to_organization, order=5)
    handover_list.register("forms", errands.hand_over_forms, order=1)
    handover_list.register("visits", visits.hand_over_visits, order=2)
    handover_list.register("self-reports", review_meetings.hand_over_reports, order=3)
    planning_page.register("membership", list_membership_votes, order=80)
    planning_page.register("decisions", decisions.suggest_decisions, order=90)
    home_page.register("returned", records.list_unfinished_records, order=1, reads=OWN_FACTS)
    home_page.register("reviews", count_waiting_records, order=1)
    home_page.register("plans", list_plans, order=2)
    home_page.register("help", cases.list_offers_of_help, order=2)
    review_kinds.register_kinds()
    register_anomalies()
    register_drafts()
    home_page.register("assessments", list_assessment_steps, order=4, reads=FACTS)
    home_page.register("review votes", review_meetings.list_votes, order=4, reads=FACTS)
    home_page.register("self-reports", review_meetings.list_owed_reports, order=4, reads=OWN_FACTS)
    home_page.register("findings", findings.list_findings, order=5, reads=OWN_FACTS)
    finding_decisions.register_kinds()
    cases.register_cases()
    home_page.register("visits", visits.list_visits, order=7, reads=visits.TABLES)
    home_page.register("conclusions", past_visits.list_unconcluded, order=7, reads=past_visits.TABLES)
    home_page.register("visit findings", past_visits.list_without_findings, order=7, reads=FACTS)
    home_page.register("tours", tours.list_tours, order=7, reads=tours.TABLES)
    home_page.register("register shortcuts", registers.list_shortcuts, order=8, reads=OWN_FACTS)
    home_page.register("reports", list_reports, order=8, reads=("reports_report", "reports_reportstep"))
    home_page.register("outdated results", list_outdated_results, order=8, reads=FACTS)
    home_page.register("stored faults", list_stored_faults, order=8, reads=FACTS)
    home_page.register("lost changes", list_lost_changes, order=8, reads=FACTS)
    home_page.register("forms", errands.list_forms, order=8, reads=OWN_FACTS)
    home_page.register("inspections", list_inspection_shortcuts, order=9, reads=OWN_FACTS)
    home_page.register("decisions", decisions.list_decisions, order=82, reads=OWN_FACTS)
    home_page.register("assigned", decisions.list_assigned_decisions, order=82, reads=FACTS)
    home_page.register("registers", registers.list_work, order=83)
    home_page.register("matches", list_match_work, order=83, reads=FACTS)
    home_page.register("readings", errands.list_readings, order=84)
    home_page.register("messages", notices.list_messages, order=85)
    home_page.register("drafts", records.list_drafts, order=90)
    home_page.register("shortcuts", shortcuts.list_shortcuts, order=95)
