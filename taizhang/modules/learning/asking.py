"""Answer the search box's questions about hours of study. Only a branch learns names."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.kernel.periods import Period
from taizhang.modules.learning.calculation import Outcome
from taizhang.modules.learning.hours import find_hours_rule
from taizhang.modules.learning.labels import OUTCOME_LABELS, describe_progress
from taizhang.modules.learning.lookups import MEMBERS, OFFER, TOTALS, list_branch_hours, list_place_hours
from taizhang.modules.learning.personal import list_hour_lines
from taizhang.modules.learning.totals import Totals
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.search.registry import (
    Condition,
    Examples,
    Subject,
    load_vocabulary,
    register_pages,
    register_subjects,
)
from taizhang.web.search.replies import SHOWN_ROWS, Asked, Reply, Result
from taizhang.web.ui.formats import format_number
from taizhang.web.ui.pages import PageRequest, find_organization, tree_day

OUTCOMES = {"done": Outcome.MET, "not done": Outcome.OPEN}
CONDITIONS = {code: Condition(OUTCOME_LABELS[outcome], "outcome", outcome) for code, outcome in OUTCOMES.items()}
EXAMPLES = Examples(member=_("My hours"))
PAGES = {"/learning/courses/new/": (_("Offer a course"), OFFER), "/me/courses/": (_("My courses"), None)}


def register() -> None:
    """Add the hours and the pages of courses to the search box."""
    register_subjects(_list_subjects, order=22)
    register_pages(__file__, PAGES)


def tell_hours(asked: Asked) -> Reply:
    """Tell how many members have reached the hours of a year, and to a branch which."""
    year = Period.of_year(asked.past_day.year if asked.past_day else asked.request.today.year)
    page, url = asked.open(reverse("learning:hours"), organization=asked.code, year=year.year)
    place, rule = find_organization(page, asked.code), find_hours_rule(tree_day(page))
    if rule is None:
        return Reply(gettext("No member here owes hours."))
    if has_permission_over(page, MEMBERS, place) and (members := list_branch_hours(page, place, rule)):
        totals = Totals.of([member.progress for member in members])
        chosen = [member for member in members if asked.conditions.get("outcome") in (None, member.progress.outcome)]
        rows = [Result(member.name, describe_progress(member.progress), url) for member in chosen]
    else:
        own, *below = list_place_hours(page, place)
        totals = own.totals
        rows = [Result(row.place.name, _describe(row.totals), url) for row in below if row.totals.expected]
    note = gettext("These numbers are for the whole year.") if asked.span not in (None, year.span) else ""
    return Reply(_describe(totals), url, rows[:SHOWN_ROWS], note=note)


def _list_subjects(_request: PageRequest, _text: str) -> Iterator[Subject]:
    vocabulary, label = load_vocabulary(__file__, "hours"), _("Hours of study")
    yield Subject(
        "hours", label, vocabulary, tell_hours, TOTALS, CONDITIONS, EXAMPLES, own=list_hour_lines, needs_place=True
    )


def _describe(totals: Totals) -> str:
    if not totals.expected:
        return gettext("No member here owes hours.")
    numbers = {"met": totals.met, "expected": totals.expected, "open": totals.open, "average": totals.average}
    sentence = gettext(
        "%(met)s of %(expected)s members have reached their hours, %(open)s not yet; the average is %(average)s."
    )
    return sentence % {name: format_number(number) for name, number in numbers.items()}
