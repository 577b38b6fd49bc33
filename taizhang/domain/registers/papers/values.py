"""Read what the placeholders of a form stand for in entries, with protected numbers masked."""

import re
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import StrEnum
from functools import partial
from typing import Any, cast

from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Permission
from taizhang.domain.access.visibility import Visibility
from taizhang.domain.orgs.actions.people import PROTECTED_FIELDS, ProtectedField
from taizhang.domain.orgs.homes import find_home_paths
from taizhang.domain.orgs.models import Membership, Person, Placement
from taizhang.domain.orgs.names import find_last_places
from taizhang.domain.orgs.past_places import choose_nearest
from taizhang.domain.procedures.admission.person_fields import find_birth_month
from taizhang.domain.procedures.transfers.papers import Letters
from taizhang.domain.procedures.transfers.shapes import find_shape
from taizhang.domain.registers.calculation.operators import round_places
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.catalogue.sealing import is_sealed
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, PEOPLE, FieldDefinition
from taizhang.domain.registers.definitions.papers import Source
from taizhang.domain.registers.definitions.placeholders import ENTRY, FIELD, PERSON, STEP, TRANSFER
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.papers.details import Details
from taizhang.domain.registers.papers.places import find_recorded
from taizhang.domain.registers.values.cells import print_value, write_number
from taizhang.domain.registers.values.links import name_links, read_uuids
from taizhang.domain.registers.values.queries import flatten
from taizhang.domain.registers.values.written_texts import find_misfit, find_protected
from taizhang.domain.reports.fields.entries import read_person
from taizhang.domain.reports.typesetting.document import format_day
from taizhang.kernel import trees
from taizhang.kernel.identity import mask_numbers
from taizhang.kernel.tables.values import KnownDay

MONTH = re.compile(r"[0-9]{4}-[0-9]{2}")
# Of calculated numbers.
PLACES = 4
PERCENT_PLACES = 2


class Reason(StrEnum):
    """Why a placeholder stays empty, or its value needs a second look."""

    EMPTY = "empty"
    NO_FIELD = "no_field"
    NO_ACCESS = "no_access"
    LEFT = "left"


@dataclass(frozen=True, slots=True)
class EntryNumber:
    """An encrypted value in a field of an entry."""

    entry: Entry
    field: FieldDefinition
    stored: str


@dataclass(frozen=True, slots=True)
class PersonNumber:
    """A protected field of a person."""

    person: Person
    what: ProtectedField


@dataclass(frozen=True, slots=True)
class Value:
    """The text for a placeholder. If it is masked, `number` is what it hides."""

    text: str = ""
    reason: Reason | None = None
    number: EntryNumber | PersonNumber | None = None


class ValueReader:
    """Reads values of entries for a user, or for the operator if there is no account.

    The number of its queries does not grow with the entries.
    """

    def __init__(self, states: Sequence[EntryState], account: Account | None, on: date, today: date) -> None:
        self._account = account
        self._on = on
        self._today = today
        self.details = Details(states, on, today)
        people = {state.entry.person_id for state in states if state.entry.person_id}
        people.update(read_uuids(_list_references(self.details, *PEOPLE)).values())
        self._people = {str(person.pk): person for person in Person.objects.filter(pk__in=people)}
        memberships = list(Membership.objects.filter(person__in=people).order_by("starts_on"))
        self._memberships = {row.person_id: row for row in memberships if row.starts_on <= on}
        self._homes = find_home_paths(people, today)
        organizations = {row.organization_id for row in memberships} | {state.entry.organization_id for state in states}
        self._paths = {key: place.path for key, place in find_last_places(organizations, today).items()}
        branches = {person.pk: person.applicant_of_id for person in self._people.values()}
        self._homes |= {key: self._paths[branch] for key, branch in branches.items() if branch in self._paths}
        places = _load_places(_list_references(self.details, FieldType.ORGANIZATION), on)
        self._letters = Letters(self.details, places)
        self.names = {
            **{key: person.name for key, person in self._people.items()},
            **{code: place.name for code, place in places.items()},
            **name_links(read_uuids(_list_references(self.details, FieldType.ENTRY)).values()),
        }

    def read(self, state: EntryState, source: Source, own_step: str = "") -> Value:
        """Read one value by the entry's own version of the register.

        A paper's own step need not count yet, and the organisations are those of that step.
        """
        readers: dict[str, Callable[[EntryState, Source], Value]] = {
            FIELD: self._read_field,
            PERSON: self._read_person,
            TRANSFER: self._read_letter,
            ENTRY: partial(self._read_entry, own_step=own_step),
            STEP: partial(self._read_step, own_step=own_step),
        }
        value = readers[source.group](state, source)
        return value if value.text or value.reason else Value(reason=Reason.EMPTY)

    def may_reveal(self, number: EntryNumber | PersonNumber) -> bool:
        """Check whether the user may see a whole number."""
        if isinstance(number, PersonNumber):
            return self._may(Permission.PEOPLE_REVEAL, self._homes.get(number.person.pk))
        return self._may(Permission.PEOPLE_REVEAL, self._paths.get(number.entry.organization_id))

    def _may(self, permission: Permission, path: str | None) -> bool:
        return Visibility.of(self._account, self._today, permission).reaches(path)

    def _read_entry(self, state: EntryState, source: Source, own_step: str) -> Value:
        parts = {"number": state.entry.number, "opened": format_day(state.entry.opened_on), "on": format_day(self._on)}
        return Value(parts.get(source.part) or self.details.places.name_keeper(state, own_step).get(source.part, ""))

    def _read_letter(self, state: EntryState, source: Source) -> Value:
        """Read a part of a letter of transfer. A month of dues that was typed comes before that of the account."""
        shape = find_shape(state.definition)
        if shape is None:
            return Value(reason=Reason.NO_FIELD)
        if source.part != "dues":
            return Value(mask_if_sealed(state, self._letters.read(state, shape).get(source.part, "")))
        if state.entry.values.get(shape.dues_until):
            return self._read_field(state, Source(FIELD, shape.dues_until))
        if not self._may(Permission.DUES_VIEW, self._paths.get(state.entry.organization_id)):
            return Value(reason=Reason.NO_ACCESS)
        return Value(self._letters.read_paid_month(state))

    def _read_step(self, state: EntryState, source: Source, own_step: str) -> Value:
        if source.code not in state.definition.steps:
            return Value(reason=Reason.NO_FIELD)
        if source.part == "due":
            due_on = state.due_on(state.definition.steps[source.code])
            return Value(format_day(due_on) if due_on else "")
        taken = find_recorded(state, own_step) if source.code == own_step else state.taken.get(source.code)
        if taken and source.part == "keeper":
            return self._read_entry(state, Source(ENTRY, "", "office"), source.code)
        return Value(mask_if_sealed(state, self.details.read_step(taken).get(source.part, "")) if taken else "")

    def _read_field(self, state: EntryState, source: Source) -> Value:
        field = state.definition.fields.get(source.code)
        if field is None:
            return Value(reason=Reason.NO_FIELD)
        if month := find_birth_month(field, state.entry.values):
            return Value(format_day(month))
        is_stored_text = field.typed and field.type not in (*NUMBERS, FieldType.DAY)
        value = state.entry.values.get(field.code) if is_stored_text else state.value(field.code)
        text = find_misfit(state.entry.values, field.code) or print_field(field, value, self.names)
        if stored := find_protected(field, state.entry.values):
            return Value(text, number=EntryNumber(state.entry, field, stored))
        if field.type is FieldType.PERSON and (person := self._find_person(state, source)):
            return self._name_person(state, person)
        return Value(text if field.type in NUMBERS else mask_if_sealed(state, text))

    def _read_person(self, state: EntryState, source: Source) -> Value:
        """Read a person. The entry tells the name; the rest is for those who may see the person today."""
        if source.code and source.code not in state.definition.fields:
            return Value(reason=Reason.NO_FIELD)
        person = self._find_person(state, source)
        if person is None:
            return Value()
        if source.part == "name":
            return self._name_person(state, person)
        if not self._may(Permission.PEOPLE_VIEW, self._homes.get(person.pk)):
            return Value(reason=Reason.NO_ACCESS)
        text = read_person(person, self._memberships.get(person.pk), self._on)[source.part]
        if source.part in PROTECTED_FIELDS:
            return Value(text, number=PersonNumber(person, cast(ProtectedField, source.part)))
        return Value(text)

    def _find_person(self, state: EntryState, source: Source) -> Person | None:
        key = state.entry.values.get(source.code) if source.code else state.entry.person_id
        return self._people.get(str(key))

    def _name_person(self, state: EntryState, person: Person) -> Value:
        membership = self._memberships.get(person.pk)
        if membership is None and person.pk == state.entry.person_id:  # An applicant has left nothing.
            return Value(person.name)
        shape = find_shape(state.definition)
        if shape and shape.receipt.code in state.taken and state.entry.values.get(shape.member) == str(person.pk):
            return Value(person.name)  # The member has left by this very transfer.
        home = self._paths.get(membership.organization_id) if membership and membership.holds(self._on) else None
        belongs = home is not None and trees.under(home, self._paths.get(state.entry.organization_id, ""))
        return Value(person.name, None if belongs else Reason.LEFT)


def print_field(field: FieldDefinition, value: Any, names: Mapping[str, str]) -> str:
    """Print a value as in a cell of the office's workbook, but days and months as documents write them."""
    if value is None:
        return ""
    if isinstance(value, date):
        return format_day(value)
    if field.type is FieldType.MONTH and MONTH.fullmatch(str(value)):
        return format_day(KnownDay(date.fromisoformat(f"{value}-01"), month_only=True))
    if field.type in NUMBERS:
        places = PERCENT_PLACES if field.type is FieldType.PERCENT else PLACES
        value = write_number(value if field.typed else round_places(Decimal(value), places))
    return print_value(field, value, names)


def mask_if_sealed(state: EntryState, text: str) -> str:
    """Mask the identity and telephone numbers in a text of a sealed entry."""
    return mask_numbers(text) if is_sealed(state.entry.register_id) else text


def _list_references(details: Details, *types: FieldType) -> set[str]:
    """List what the entries and their logs store in their fields of some types."""
    parts = [(state.definition.fields, state.entry.values) for state in details.states]
    for state in details.states:
        for code, log in state.definition.logs.items():
            parts += [(log.fields, row.values) for row in details.list_log_rows(state, code)]
    stored = (values.get(code) for fields, values in parts for code, field in fields.items() if field.type in types)
    return {str(value) for value in flatten(stored) if value}


def _load_places(codes: set[str], on: date) -> dict[str, Placement]:
    """Load the places of organisations on a day by their codes; a closed one has its last place."""
    places = defaultdict(list)
    rows = Placement.objects.filter(organization__code__in=codes).select_related("organization")
    for place in rows.order_by("starts_on"):
        places[place.organization.code].append(place)
    return {code: choose_nearest(history, on) for code, history in places.items()}
