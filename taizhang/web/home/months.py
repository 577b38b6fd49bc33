"""The year of one organisation as twelve marks for each institution."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import F
from django.db.models.functions import ExtractMonth
from django.utils.http import urlencode
from django.utils.translation import gettext

from taizhang.core.cache import cached
from taizhang.core.language import in_words
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.packs import PackRules
from taizhang.domain.orgs.models import Organization
from taizhang.kernel.periods import Period
from taizhang.web.duties.lists import LATER
from taizhang.web.ledger.grid.cells import MEANINGS, Counts, count_cells
from taizhang.web.ledger.grid.grid import name_month
from taizhang.web.ledger.grid.marks import Mark
from taizhang.web.ledger.grid.scope import MONTHS
from taizhang.web.ui.pages import PageRequest

ALWAYS_EXPLAINED = (Mark.DONE, Mark.WAITING, Mark.OWED, Mark.NOT_YET)


class Square(NamedTuple):
    """One month: its mark, and the same in words."""

    mark: Mark
    words: str


@dataclass(frozen=True, slots=True)
class YearLine:
    """An institution, the address of its duties, and its months."""

    name: str
    url: str
    squares: Sequence[Square]

    @property
    def words(self) -> str:
        """The months in which something was due, for screen readers."""
        due = (square for square in self.squares if square.mark not in (Mark.NOT_APPLICABLE, Mark.NOT_YET))
        return gettext("; ").join(square.words for square in due)


@dataclass(frozen=True, slots=True)
class Year:
    """The lines of a year, in the order of the pack."""

    lines: Sequence[YearLine]

    @property
    def key(self) -> list[Square]:
        """The marks to explain: the usual ones, and the rare ones that occur."""
        shown = {*ALWAYS_EXPLAINED, *(square.mark for line in self.lines for square in line.squares)}
        return [Square(mark, str(MEANINGS[mark])) for mark in Mark if mark in shown]


def build_year(request: PageRequest, organization: Organization, rules: PackRules) -> Year:
    """Mark each duty of the year in the month in which it is due, as the progress table does; one query."""
    on, cells = request.on, _count_months(organization.pk, request.on)
    query = {"organization": organization.code, "period": str(on.year)}
    if on != request.today:
        query["on"] = str(on)
    lines = []
    for rule in rules.institutions:
        if any((rule.code, month) in cells for month in MONTHS):
            squares = [_build_square(cells.get((rule.code, month), Counts()), month, on) for month in MONTHS]
            url = f"/duties/?{urlencode({**query, 'institution': rule.code, 'also': LATER})}"
            lines.append(YearLine(in_words(rule.short), url, squares))
    return Year(lines)


def _build_square(counts: Counts, month: int, on: date) -> Square:
    mark = counts.choose_mark(is_ahead=month > on.month)
    return Square(mark, f"{name_month(month)} {MEANINGS[mark]}")


@cached
def _count_months(organization_id: UUID, on: date) -> dict[tuple[Any, Any], Counts]:
    duties = Duty.objects.filter(organization=organization_id, standard__isnull=False)
    cells = count_cells(duties.in_period(Period.of_year(on.year)), on, F("institution"), ExtractMonth("due_on"))
    return {key: counts for key, (counts, _first) in cells.items()}
