"""The listing and filter of organisations by the end of their term of office."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Q, Subquery
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.search import matches_words
from taizhang.modules.elections.choices import ElectionStage
from taizhang.modules.elections.terms_of_office.terms import is_due, is_overdue
from taizhang.modules.elections.vacancies.areas import load_vacancies
from taizhang.web.ui import clock
from taizhang.web.ui.lists.chips import Chip
from taizhang.web.ui.lists.filters import Filter, applied_by_view, condition
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.lists.views import Listing

STATE_LABELS = {
    "due": _("Term ends within six months, or has ended"),
    "unprepared": _("Due, and not yet opened"),
    "overdue": _("Term has ended"),
    "under_way": _("Election under way"),
    "submitted": _("Waiting for review"),
    "unknown": _("Last election not known"),
    "vacant": _("Vacancy on the committee"),
}
WORKBOOK_STAGES = {
    ElectionStage.SUBMITTED: pgettext_lazy("workbook", "awaiting confirmation"),
    ElectionStage.CONFIRMED: pgettext_lazy("workbook", "confirmed"),
}
TERM_LISTING = Listing(
    _("Elections"),
    Table(
        (
            Column("organization", _("Organisation"), "name", by=("sort_key",), width="wide"),
            Column("kind", _("Kind"), lambda row: str(Kind(row.kind).label)),
            Column("elected_on", _("Last election")),
            Column("term_ends_on", _("Term ends"), by=("term_order",)),
            Column("election_on", _("Day of the election")),
            Column(
                "stage",
                _("Progress"),
                lambda row: row.election_stage and str(ElectionStage(row.election_stage).label),
                exported=lambda row: (
                    row.election_stage
                    and str(WORKBOOK_STAGES.get(row.election_stage) or ElectionStage(row.election_stage).label)
                ),
            ),
        ),
        order=("term_order", "id"),
        phone=("term_ends_on", "election_on"),
        state="stage",
    ),
    "elections/terms.html",
    cached=True,
    chips=(
        Chip(STATE_LABELS["overdue"], "state", "overdue", alarm=True),
        *(Chip(STATE_LABELS[state], "state", state) for state in ("unprepared", "under_way", "submitted", "vacant")),
    ),
)


def _keep_below(places: Any, code: str) -> Any:
    """Filter `places` to the organisation with `code` and those below it."""
    above = Placement.objects.on(clock.today()).filter(organization__code=code)
    return places.filter(path__startswith=Subquery(above.values("path")[:1]))


@dataclass(frozen=True)
class TermFilter(Filter):
    """A filter of organisations by name, and by how near their election is."""

    q: str = condition(
        _("Name or pinyin"), lambda rows, words: rows.filter(matches_words(words)), default="", type="search"
    )
    state: str = condition(_("Progress"), applied_by_view, default="", options=list(STATE_LABELS.items()))
    until: date | None = condition(_("Term ends by"), "term_ends_on__lte", default=None, type="hidden")
    since: date | None = condition(_("Term ends from"), "term_ends_on__gte", default=None, type="hidden")
    elected_since: date | None = condition(_("Elected from"), "elected_on__gte", default=None, type="hidden")
    elected_until: date | None = condition(_("Elected until"), "elected_on__lte", default=None, type="hidden")
    kind: Kind | None = condition(_("Kind"), "kind", default=None, type="hidden", options=Kind.choices)
    branches: bool = condition(
        _("Branches only"), lambda rows, _is_set: rows.filter(kind__in=BRANCHES), default=False, type="hidden"
    )
    organization: str = condition(_("Organisation"), _keep_below, default="", type="hidden")

    def select(self, rows: Any, on: date) -> Any:
        """Filter `rows` by the chosen `state` as of `on`. An unknown state matches nothing."""
        if self.state == "vacant":
            return rows.filter(organization__in=list(load_vacancies(rows, on, clock.today())))
        conditions = {
            "": Q(),
            "due": is_due(on),
            "unprepared": is_due(on) & Q(election_id=None),
            "overdue": is_overdue(on),
            "under_way": Q(election_id__isnull=False),
            "submitted": Q(election_stage=ElectionStage.SUBMITTED),
            "unknown": Q(elected_on=None),
        }
        return rows.filter(conditions[self.state]) if self.state in conditions else rows.none()
