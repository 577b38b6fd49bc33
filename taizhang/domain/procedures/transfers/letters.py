"""Read the letters of transfer that are on their way: whose they are, who is to receive them, and until when."""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date

from django.db.models import Q

from taizhang.domain.procedures.transfers.shapes import Direction, TransferShape, find_shape
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.calculation.step_order import find_end
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.entries.parties import PartyPlace, locate_parties
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.procedure import find_effective_day

YEAR = re.compile(r"(?<!\d)20\d\d")
SERIAL = re.compile(r"\d{1,9}(?=\D*$)")
RECENT_NUMBERS = 200


@dataclass(frozen=True, slots=True)
class Letter:
    """An open entry whose letter has been issued. `place` acts for its receiving branch: itself, or its successor."""

    state: EntryState
    shape: TransferShape
    place: PartyPlace | None

    @property
    def member(self) -> str:
        """The identifier of the member."""
        return str(self.state.entry.values.get(self.shape.member, ""))

    @property
    def issue(self) -> StepTaken | None:
        """The step that issued it, if its register has one."""
        return self.state.taken.get(self.shape.letter)

    @property
    def valid_until(self) -> date | None:
        """The last day on which the member can be received."""
        return find_end(self.state, self.shape.receipt.latest or self.shape.receipt.within)

    @property
    def has_expired(self) -> bool:
        """Whether that day has passed."""
        return (self.valid_until or date.max) < self.state.on

    @property
    def receiver(self) -> PartyPlace | None:
        """The branch that can accept the member; none if it was closed, or has become one with the sender."""
        place = self.place
        is_gone = place is None or place.is_closed or place.organization_id == self.state.entry.organization_id
        return None if is_gone else place


def list_letters(states: Iterable[EntryState]) -> list[Letter]:
    """List the letters among entries of one day; without a query if there is none."""
    shaped = ((state, find_shape(state.definition)) for state in states)
    issued = [(state, shape) for state, shape in shaped if shape and _is_on_its_way(state, shape)]
    places = locate_parties(issued[0][0].on) if issued else {}
    return [Letter(state, shape, places.get(state.entry.values.get(shape.branch, ""))) for state, shape in issued]


def _is_on_its_way(state: EntryState, shape: TransferShape) -> bool:
    is_over = state.closed or shape.receipt.code in state.taken or state.entry.removed_at is not None
    return not is_over and (not shape.letter or shape.letter in state.taken)


def find_letters_of_members(letters: Collection[Letter]) -> list[Letter]:
    """Find all open letters of the members of some letters of one register, these included."""
    if not letters:
        return []
    first = next(iter(letters))
    is_theirs = Q(**{f"values__{first.shape.member}__in": [letter.member for letter in letters]})
    entries = Entry.objects.of(first.state.entry.register_code).standing().filter(is_theirs)
    readable = [entry for entry in entries.prefetch_related("register") if entry.register.readable]
    return list_letters(load_states(readable, first.state.on))


def is_arrival(shape: TransferShape, entry: Entry) -> bool:
    """Check whether a member came from outside. A version without arrivals has a receipt of the keeper itself."""
    is_own = entry.from_roster and not entry.has_moved and entry.values.get(shape.branch) == entry.organization.code
    return is_own or shape.find_direction(entry.values) is Direction.IN


def find_reception_field(state: EntryState, step: StepDefinition) -> FieldDefinition | None:
    """Return the field with that day, if the step is a receipt and the day has been entered."""
    shape = find_shape(state.definition)
    if shape and step.code == shape.receipt.code and isinstance(state.value(shape.received_on), date):
        return state.definition.fields[shape.received_on]
    return None


def find_completion_day(state: EntryState, shape: TransferShape) -> date | None:
    """Return the day on which a transfer in any direction was completed by the member's reception."""
    taken = state.taken.get(shape.receipt.code) or state.taken.get(shape.arrived)
    return find_effective_day(state, state.definition.steps[taken.step], taken.day) if taken and taken.day else None


def propose_number(definition: RegisterDefinition, shape: TransferShape, keepers: Collection[str], on: date) -> str:
    """Propose the number of the next letter of some organisations, written like their last one."""
    entries = Entry.objects.of(definition.code).filter(organization__code__in=keepers, values__has_key=shape.number)
    own = entries.exclude(values__has_key=shape.origin).values_list("values", flat=True)[:RECENT_NUMBERS]
    used = [str(values[shape.number]) for values in own]
    of_year = (number for number in used if not names_other_year(number, on.year))
    number = continue_number(next(of_year, used[0] if used else ""), on.year)
    while number in used:
        number = continue_number(number, on.year)
    return number


def names_other_year(number: str, year: int) -> bool:
    """Check whether the number of a letter has a year, and not this one."""
    written = YEAR.search(number)
    return written is not None and int(written[0]) != year


def continue_number(last: str, year: int) -> str:
    """Return the number after one. A number that names an earlier year begins again."""
    written = YEAR.search(last)
    serial = SERIAL.search(last, written.end() if written else 0)
    if serial is None:
        return f"{year}-001"
    count = 1 if names_other_year(last, year) else int(serial[0]) + 1
    before = YEAR.sub(str(year), last[: serial.start()], count=1)
    return f"{before}{count:0{len(serial[0])}}{last[serial.end() :]}"
