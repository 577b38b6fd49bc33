"""Read what a letter of transfer says beyond the fields of its entry."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from django.utils.functional import cached_property

from taizhang.core.language import in_site_language
from taizhang.domain.orgs.models import Placement
from taizhang.domain.procedures.transfers.shapes import Direction, TransferShape, find_shape
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_end
from taizhang.domain.registers.papers.details import Details
from taizhang.domain.registers.values.links import read_uuids
from taizhang.domain.reports.typesetting.document import format_day
from taizhang.kernel.errors import N_
from taizhang.kernel.tables.values import KnownDay

PersonDay = tuple[UUID, date]
PaidMonths = Callable[[Collection[PersonDay]], Mapping[PersonDay, date]]
_PAID_MONTHS: dict[str, PaidMonths] = {}


def register_paid_months(name: str, load: PaidMonths) -> None:
    """Register what finds up to which month people had paid their dues on a day. It leaves out what is not recorded."""
    _PAID_MONTHS[name] = load


@dataclass
class Letters:
    """The letters of some entries. `places` are the organisations that their fields name, by code."""

    details: Details
    places: Mapping[str, Placement]

    def read(self, state: EntryState, shape: TransferShape) -> dict[str, str]:
        """Read the number, the two sides and the validity of a letter."""
        sender = self.details.places.name_keeper(state, shape.letter)
        number = str(state.entry.values.get(shape.number) or "")
        if state.closed and shape.receipt.code not in state.taken and not is_arrival(state):
            number = in_site_language(N_("{number} (void letter)")).format(number=number)
        parts = {"number": number, "sender": sender.get("office", ""), "committee": sender.get("above", "")}
        parts["addressee"] = self._name_addressee(state, shape, parts["committee"])
        validity = shape.receipt.latest or shape.receipt.within
        if validity and (last := find_end(state, validity)):
            parts["until"] = format_day(last)
            parts["days"] = str((last - state.taken[validity.after].on).days)
        return parts

    def read_paid_month(self, state: EntryState) -> str:
        """Read from the member's account up to which month dues are paid."""
        key = _find_payer(state)
        month = self._paid_months.get(key) if key else None
        return format_day(KnownDay(month, month_only=True)) if month else ""

    def _name_addressee(self, state: EntryState, shape: TransferShape, sender: str) -> str:
        """Name the addressee. Inside the district it is the receiver's committee, unless that issues the letter."""
        values = state.entry.values
        branch = self.places.get(values.get(shape.branch) or "")
        if branch is None or values.get(shape.addressee):
            return str(values.get(shape.addressee) or values.get(shape.destination) or "")
        committee = self.details.places.name_offices(branch, state.on)["above"]
        return branch.name if committee == sender else committee

    @cached_property
    def _paid_months(self) -> Mapping[PersonDay, date]:
        keys = {key for state in self.details.states if (key := _find_payer(state))}
        return {key: month for load in _PAID_MONTHS.values() for key, month in load(keys).items()}


def is_arrival(state: EntryState) -> bool:
    """Check whether an entry is about a letter that was issued outside the district."""
    shape = find_shape(state.definition)
    return shape is not None and shape.find_direction(state.entry.values) is Direction.IN


def _find_payer(state: EntryState) -> PersonDay | None:
    """Return the member with the day of the account; what is paid to the next branch does not change a letter."""
    shape = find_shape(state.definition)
    if shape is None:
        return None
    received = state.taken.get(shape.receipt.code)
    members = read_uuids([str(state.entry.values.get(shape.member))]).values()
    return next(((member, received.on if received else state.on) for member in members), None)
