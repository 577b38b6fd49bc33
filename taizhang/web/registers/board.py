"""The entries of a register by the step at which they stand, for its board and its timeline."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass

from django.db.models import Count, Window
from django.db.models.functions import RowNumber

from taizhang.domain.registers.calculation import EntryState
from taizhang.domain.registers.outlook import Outlook, find_outlook
from taizhang.web.registers.filters import NOT_BEGUN, list_stages
from taizhang.web.registers.lookups import note_look
from taizhang.web.registers.selection import EntrySelection

SHOWN = 12  # entries of a step
SHOWN_ALONE = 60  # of the one step that the filter names


@dataclass(frozen=True, slots=True)
class Card:
    """An entry, and what it needs next."""

    state: EntryState
    outlook: Outlook


@dataclass(frozen=True, slots=True)
class Stage:
    """A step with the number of entries that stand at it, and the most urgent of them."""

    code: str
    label: str
    count: int
    cards: Sequence[Card] = ()

    @property
    def more(self) -> int:
        """The number of entries that are not shown."""
        return self.count - len(self.cards)


def count_stages(selection: EntrySelection) -> list[Stage]:
    """Return each step with its number; those that only an earlier version has stand last, under their codes."""
    counts = dict(selection.rows.order_by().values_list("step_then").annotate(count=Count("pk")))
    labels = list_stages(selection.definition)
    labels |= {code: code for code in sorted(counts.keys() - labels.keys())}
    return [Stage(code or NOT_BEGUN, label, counts.get(code, 0)) for code, label in labels.items()]


def load_stages(selection: EntrySelection) -> list[Stage]:
    """Return each step with its first entries."""
    rows, order = selection.rank(selection.rows)
    ranked = rows.annotate(place=Window(RowNumber(), partition_by="step_then", order_by=order))
    shown = list(ranked.filter(place__lte=SHOWN_ALONE if selection.filter.step else SHOWN).order_by("place"))
    note_look(selection.request, shown)
    cards = defaultdict(list)
    for row, state in zip(shown, selection.load_states(shown), strict=True):
        cards[row.step_then or NOT_BEGUN].append(Card(state, find_outlook(state)))
    return [Stage(stage.code, stage.label, stage.count, cards[stage.code]) for stage in count_stages(selection)]
