"""The lists of appraisals, grades, talks and members' scores."""

from dataclasses import dataclass
from functools import cache
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import in_words
from taizhang.domain.orgs.models import Person
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import shown
from taizhang.modules.appraisal.models import AppraisalLine, Grade
from taizhang.web.ui.lists.filters import Filter, applied_by_view, condition
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.lists.views import Bar, Listing, Summary

TALKS = Listing(
    _("Talks with members"),
    Table(
        (
            Column("name", _("Name of the member"), "person.name"),
            Column("organization", _("Organisation"), "org_short"),
            Column("last_talk_on", _("Last talk")),
            Column(
                "state",
                _("This year"),
                lambda row: gettext("has had a talk") if row.has_talked else gettext("no talk yet"),
            ),
        ),
        order=("sort_key", "id"),
        phone=("last_talk_on", "organization"),
        fields=("person.name", "org_short", "last_talk_on", "has_talked"),
    ),
    "appraisal/talks.html",
    chips=("state",),
    urgent=(Q(has_talked=False),),
    cached=True,
)
ROUNDS = Listing(
    _("Scores of members"),
    Table(
        (
            Column("organization", _("Organisation"), "org_name", width="wide"),
            Column("period", _("Period"), lambda row: in_words(Period.parse(row.period)), by=("period",)),
            Column("members", _("Members scored"), align="end"),
            Column(
                "mean", _("Average score"), lambda row: "" if row.mean is None else shown(round(row.mean)), align="end"
            ),
            Column(
                "state",
                _("Progress"),
                lambda row: gettext("final") if row.closed_at else gettext("shown to the members"),
            ),
        ),
        order=("-period", "-id"),
        phone=("period", "mean"),
    ),
    "appraisal/rounds.html",
)


def describe_grade(line: AppraisalLine) -> str:
    """Return the label of an appraisal line's grade, or of the reason why it has none."""
    if not line.takes_part:
        return gettext("did not take part")
    return gettext("probationary, no grade") if line.is_probationary else line.get_grade_display()


def _count_grades(appraisals: QuerySet[Any]) -> Summary:
    lines = AppraisalLine.objects.announced().filter(appraisal__in=appraisals.values("pk"))
    counts = dict(lines.order_by().values_list("grade").annotate(Count("pk")))
    return Summary(gettext("Grades announced"), [Bar(str(grade.label), counts.get(grade, 0)) for grade in Grade])


def _total(grade: Grade) -> Column:
    return Column(grade.value, grade.label, lambda row: getattr(row, grade) if row.announced_at else "", align="end")


def _matching(rows: QuerySet[Any], words: str) -> QuerySet[Any]:
    return rows.filter(person__in=Person.objects.matching(words))


@cache
def build_appraisal_listing() -> Listing:
    return Listing(
        _("Appraisal of members"),
        Table(
            (
                Column("organization", _("Organisation"), "org_name", width="wide"),
                Column("year", _("Year appraised"), lambda row: str(row.year), by=("year",)),
                Column("held_on", _("Day"), "activity.held_on"),
                Column("taking_part", _("Took part"), align="end"),
                *map(_total, Grade),
                Column(
                    "state",
                    _("Progress"),
                    lambda row: gettext("announced") if row.announced_at else gettext("being filled in"),
                ),
            ),
            order=("-year", "-id"),
            phone=("year", "taking_part"),
        ),
        "appraisal/list.html",
        summary=_count_grades,
    )


@cache
def build_grade_listing() -> Listing:
    """Build the list of grades."""
    return Listing(
        _("Grades of members"),
        Table(
            (
                Column("name", _("Name of the member")),
                Column("year", _("Year appraised"), lambda row: str(row.year), by=("year",)),
                Column("self_grade", _("Self-appraisal"), lambda row: row.get_self_grade_display()),
                Column("comment", _("What the others said"), width="wide"),
                Column("grade", _("The meeting's grade"), describe_grade),
            ),
            order=("-year", "number", "id"),
            phone=("year", "self_grade"),
            state="grade",
        ),
        "appraisal/grades.html",
        chips=("grade",),
    )


@dataclass(frozen=True)
class BranchFilter(Filter):
    """A filter by the name of the branch."""

    q: str = condition(_("Organisation"), "org_name__contains", default="", type="search")


@dataclass(frozen=True)
class AppraisalFilter(BranchFilter):
    """Appraisals by branch and year."""

    year: int | None = condition(_("Year appraised"), "year", default=None)


@dataclass(frozen=True)
class GradeFilter(Filter):
    """Grades by member, year and grade."""

    q: str = condition(_("Name of the member"), _matching, default="", type="search")
    year: int | None = condition(_("Year appraised"), "year", default=None)
    grade: str = condition(_("The meeting's grade"), "grade", default="", options=Grade.choices)


@dataclass(frozen=True)
class TalkFilter(Filter):
    """Members by name, and by whether they have had a talk this year."""

    q: str = condition(_("Name of the member"), _matching, default="", type="search")
    organization: str = condition(_("Organisation"), applied_by_view, default="", type="hidden")
    state: str = condition(
        _("This year"),
        lambda rows, state: rows.filter(has_talked=state == "talked"),
        default="",
        options=(("waiting", _("no talk yet")), ("talked", _("has had a talk"))),
    )
