"""List the counted facts of a self-report that a user may read, each with the address of its rows."""

from datetime import date, timedelta
from typing import Any, NamedTuple

from django.urls import reverse
from django.utils.timezone import localdate

from taizhang.domain.assessments.scores.report_gatherings import APPROVED
from taizhang.domain.assessments.scores.report_sentences import ReportSentence, read_self_report
from taizhang.domain.assessments.scores.self_reports import EXCEPTIONS, draw_self_report
from taizhang.domain.indicators.access import Access
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.kernel.periods import Period
from taizhang.web.duties.states import STATE_CONDITIONS
from taizhang.web.ui.areas import sees_area
from taizhang.web.ui.pages import PageRequest

# The ledger's filter for each sentence on duties.
DUTY_CONDITIONS = {
    **{outcome: {"outcome": outcome} for outcome in EXCEPTIONS},
    "duties": STATE_CONDITIONS["owed"],
    "owed": STATE_CONDITIONS["owed"],
    "waived": STATE_CONDITIONS["waived"],
    "unrecorded_of": {"outcome": "unrecorded"},
    "explained": {"outcome": "unrecorded", **STATE_CONDITIONS["explained"]},
    "explained_of": {"outcome": "unrecorded", **STATE_CONDITIONS["explained"]},
    "left": STATE_CONDITIONS["unfinished"],
    "nothing_left": STATE_CONDITIONS["unfinished"],
}
EARLIER_FINDINGS = "earlier_findings"  # The code of the fact on the findings of the year before the report's.


class Fact(NamedTuple):
    """A sentence from the records, with the address of its rows. `code` decides where it stands in the draft."""

    code: str
    words: str
    url: str


def find_place(request: PageRequest, report: Any) -> Placement:
    """Return the placement of a report's organisation on the day of its meeting, or today if that is still to come."""
    return find_nearest_place(report.organization_id, min(report.meeting.held_on, request.today))


def list_facts(request: PageRequest, report: Any) -> list[Fact]:
    """List the counted facts that were stored with a submitted report, or today's for one that is not submitted."""
    place = find_place(request, report)
    if not sees_area(request, place):
        return []
    year = report.meeting.year
    if report.handed_in_at:
        day = localdate(report.handed_in_at)
        sentences = read_self_report(report.drawn)
    else:
        day = request.today
        sentences = list(draw_self_report(report.organization, year, day).sentences)

    catalogue = Catalogue(request.today)
    access = Access(Viewer(request.account, request.today, day), place)
    facts = []
    for sentence in sentences:
        if sentence.term and not ((term := catalogue.find(sentence.term)) and access.may_see(term)):
            continue
        counted_year = sentence.values.get("year", year)
        url = _build_url(sentence, report.organization.code, counted_year, day)
        facts.append(Fact(sentence.code if counted_year == year else EARLIER_FINDINGS, sentence.words(), url))
    return facts


def _build_url(sentence: ReportSentence, code: str, year: int, on: date) -> str:
    """Return the address of the rows behind `sentence`, for the organisation `code` in `year` as of the day `on`."""
    period = Period.of_year(year)
    if sentence.code == "causes":
        return reverse("scores:tree", args=[code, str(period)], query={"on": on.isoformat()})
    if sentence.code == "points":
        return _reverse("points:points", organization=code, year=year, on=on)
    if sentence.code == "early":
        later = {"since": on + timedelta(days=1), "until": period.last}
        return _reverse("ledger:ledger", view="duties", organization=code, on=on, **later, state="done")
    if conditions := DUTY_CONDITIONS.get(sentence.code):
        due = {"since": period.first, "until": min(on, period.last), "institution": sentence.institution}
        return _reverse("ledger:ledger", view="duties", organization=code, on=on, **due, **conditions)
    return _reverse("indicators:rows", i=sentence.term or APPROVED, organization=code, period=period, on=on)


def _reverse(route: str, **query: object) -> str:
    return reverse(route, query={name: str(value) for name, value in query.items() if value != ""})
