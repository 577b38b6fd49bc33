"""The entries of a register by the step or stage at which they stand, for its board and its timeline."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.db.models import Count

from taizhang.domain.registers.calculation.endings import map_stages
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.models import PlacedEntry
from taizhang.domain.registers.turns.outlook import Outlook, find_outlook
from taizhang.web.registers.lists.filters import NOT_BEGUN, list_stages, name_stages
from taizhang.web.registers.lists.row_notes import RowNotes, describe_rows
from taizhang.web.registers.lists.selection import EntrySelection
from taizhang.web.registers.lookups import note_look

SHOWN = 12  # entries of a step
SHOWN_ALONE = 60  # of the one step that the filter names


@dataclass(frozen=True, slots=True)
class Card:
    """An entry, and what it needs next."""

    state: EntryState
    outlook: Outlook
    notes: RowNotes


@dataclass(frozen=True, slots=True)
class Stage:
    """A step or a stage with the number of entries that stand at it, and the most urgent of them."""

    code: str
    label: str
    count: int
    cards: Sequence[Card] = ()
    parameter: str = "step"  # of the list, which takes the code

    @property
    def more(self) -> int:
        """The number of entries that are not shown."""
        return self.count - len(self.cards)


def count_stages(selection: EntrySelection) -> list[Stage]:
    """Return each step with its number; those that only an earlier version has stand last, under their codes."""
    return [stage for stage, _steps in _group_steps(selection, by_stage=False)]


def load_stages(selection: EntrySelection) -> list[Stage]:
    """Return each stage with its first entries; each step, if the register has no stages."""
    groups = _group_steps(selection, by_stage=bool(selection.definition.stages))
    shown = _load_first_entries(selection, groups)
    note_look(selection.request, shown)
    states = selection.load_states(shown)
    notes = describe_rows(selection.request, states)
    step_of = {row.pk: row.step_then for row in shown}
    cards = [Card(state, find_outlook(state), notes[state.entry.pk]) for state in states]
    return [
        replace(stage, cards=[card for card in cards if step_of[card.state.entry.pk] in steps])
        for stage, steps in groups
    ]


def _group_steps(selection: EntrySelection, *, by_stage: bool) -> list[tuple[Stage, list[str]]]:
    """Count the entries of each group, and list the steps at which they stand."""
    definition = selection.definition
    counts = dict(selection.rows.order_by().values_list("step_then").annotate(count=Count("pk")))
    stage_of = map_stages(definition) if by_stage else {}
    groups = []
    for code, label in name_stages(definition).items() if by_stage else ():
        steps = [step for step in counts if stage_of.get(step) == code]
        groups.append((Stage(code, label, sum(counts[step] for step in steps), parameter="stage"), steps))
    labels = list_stages(definition)
    labels |= {code: code for code in sorted(counts.keys() - labels.keys())}
    single = (code for code in labels if code not in stage_of)
    return groups + [(Stage(code or NOT_BEGUN, labels[code], counts.get(code, 0)), [code]) for code in single]


def _load_first_entries(selection: EntrySelection, groups: Sequence[tuple[Stage, list[str]]]) -> list[PlacedEntry]:
    """Load the entries that are shown. A group with more has its own query, which need not sort all of them."""
    most = SHOWN_ALONE if selection.filter.step or selection.filter.stage else SHOWN
    rows, order = selection.rank(selection.rows)
    ordered = rows.order_by(*order)
    whole = [step for stage, steps in groups if 0 < stage.count <= most for step in steps]
    entries = list(ordered.filter(step_then__in=whole))
    for stage, steps in groups:
        if stage.count > most:
            entries += ordered.filter(step_then__in=steps)[:most]
    return entries
