"""The tables of hours, courses and invitations."""

from dataclasses import dataclass
from functools import partial
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.domain.orgs.models import Person
from taizhang.modules.learning.labels import (
    ANSWER_LABELS,
    OCCASION_LABELS,
    OUTCOME_LABELS,
    SOURCE_LABELS,
    explain_row,
    format_times,
)
from taizhang.web.ui.lists.filters import Filter, condition
from taizhang.web.ui.lists.tables import Column, Table

HOURS = pgettext_lazy("hours", "Hours")
STUDY_TABLE = Table(
    (
        Column("held_on", _("Day")),
        Column("title", _("What was studied"), width="wide"),
        Column("source", pgettext_lazy("hours", "Form"), lambda row: str(SOURCE_LABELS[row.source])),
        Column("times", pgettext_lazy("hours", "Time"), lambda row: format_times(row.lesson)),
        Column("hours", HOURS, align="end"),
        Column("note", _("Note"), explain_row, exported=partial(explain_row, for_workbook=True)),
    ),
    order=(),
    head="title",
)
MEMBER_TABLE = Table(
    (
        Column("name", _("Name of the member")),
        Column("hours", HOURS, "progress.hours", align="end"),
        Column("required", _("Hours of the year"), "progress.requirement.hours", align="end"),
        Column("outcome", _("State"), lambda row: str(OUTCOME_LABELS[row.progress.outcome])),
        Column(
            "trainings",
            _("Courses still to take"),
            lambda row: gettext(", ").join(str(OCCASION_LABELS[t.occasion]) for t in row.trainings if not t.taken_on),
            width="wide",
        ),
    ),
    order=(),
    phone=("hours", "required"),
    state="outcome",
)
PLACE_TABLE = Table(
    (
        Column("name", _("Organisation"), "place.short_name", width="wide"),
        Column("expected", _("Members who owe hours"), "totals.expected", align="end"),
        Column("met", _("Reached the target"), "totals.met", align="end", heading=_("Have reached them")),
        Column("average", _("Average hours"), "totals.average", align="end"),
        Column("not_applicable", _("Members exempt"), "totals.not_applicable", align="end"),
    ),
    order=(),
    phone=("expected", "met"),
    state="average",
)
COURSE_TABLE = Table(
    (
        Column("name", _("Name of the course"), "entry.name", width="wide"),
        Column("first_on", _("First session"), by=("first_on",)),
        Column("organization", _("Organiser of the course"), "org_short"),
        Column("venue", _("Venue")),
        Column("taken", _("Places taken"), align="end"),
        Column("places", _("Number of places"), align="end"),
    ),
    order=("-first_on", "-id"),
    phone=("first_on", "venue"),
    state="taken",
)
INVITATION_TABLE = Table(
    (
        Column("name", _("Name of the member"), "person.name", by=("person__sort_key",)),
        Column("organization", _("Branch"), "org_name"),
        Column("answer", pgettext_lazy("invitation", "Answer"), lambda row: str(ANSWER_LABELS[row.answer])),
        Column("attended", _("Sessions attended"), align="end"),
    ),
    order=("answer", "turn", "id"),
    phone=("organization", "attended"),
    state="answer",
)


def _of_people(rows: QuerySet[Any], words: str) -> QuerySet[Any]:
    return rows.filter(person__in=Person.objects.matching(words))


@dataclass(frozen=True)
class CourseFilter(Filter):
    """A filter of courses by name."""

    q: str = condition(_("Name of the course"), "entry__name__icontains", default="", type="search")


@dataclass(frozen=True)
class InvitationFilter(Filter):
    """A filter of invitations by name and answer."""

    q: str = condition(_("Name of the member"), _of_people, default="", type="search")
    answer: str = condition(
        pgettext_lazy("invitation", "Answer"), "answer", default="", options=list(ANSWER_LABELS.items())
    )
