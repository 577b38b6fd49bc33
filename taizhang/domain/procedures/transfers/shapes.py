"""Recognise a register of transfers, and identify the role of each of its fields and steps.

A register is about transfers if one of its steps moves a member. The other parts are recognised by their codes, and
each may be missing.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import Change, StepDefinition

ARRIVED = "arrived"


class Direction(StrEnum):
    """The direction of a transfer: within, out of, or into the district."""

    INSIDE = "inside"
    OUT = "out"
    IN = "in"


@dataclass(frozen=True, slots=True)
class TransferShape:
    """The roles of the fields and steps in a register of transfers.

    `receipt` is the step that moves the member. The other attributes are codes of fields or steps, or "" if the
    register lacks one.
    """

    receipt: StepDefinition
    member: str
    branch: str
    number: str
    destination: str
    addressee: str
    origin: str
    issued_on: str  # The field for the date of a letter from outside the district.
    dues_until: str
    received_on: str
    letter: str
    refused: str
    expired: str
    withdrawn: str
    arrived: str

    @property
    def takes_arrivals(self) -> bool:
        """Whether the register can record a member who arrives from outside the district."""
        return bool(self.origin and self.arrived)

    @property
    def failures(self) -> tuple[str, ...]:
        """The codes of the steps that end a letter without moving its member."""
        return self.refused, self.expired, self.withdrawn

    def find_direction(self, values: Mapping[str, Any]) -> Direction:
        """Return whether the transfer with the stored `values` goes into, out of, or stays inside the district."""
        if values.get(self.origin):
            return Direction.IN
        return Direction.INSIDE if values.get(self.branch) else Direction.OUT


def find_shape(definition: RegisterDefinition | None) -> TransferShape | None:
    """Return the `TransferShape` of a register of transfers, or None for any other register."""
    if not definition:
        return None
    for step in definition.steps.values():
        if step.membership and step.membership.change is Change.MOVES:
            return _build_shape(definition, step, step.membership.person, step.membership.to)
    return None


def is_about_transfers(definition: RegisterDefinition | None) -> bool:
    """Check whether a step of a register moves a member."""
    return find_shape(definition) is not None


def _build_shape(definition: RegisterDefinition, receipt: StepDefinition, member: str, branch: str) -> TransferShape:
    fields = definition.typed_fields

    def find_field(code: str, kind: FieldType) -> str:
        return code if code in fields and fields[code].type is kind else ""

    def find_end(code: str) -> str:
        return code if code in definition.steps and definition.steps[code].closes else ""

    before = definition.order[: definition.order.index(receipt.code)]
    paired = fields[branch].filled_from if branch in fields else ""
    return TransferShape(
        receipt=receipt,
        member=member,
        branch=branch,
        number=find_field(next(iter(definition.named_by), ""), FieldType.TEXT),
        destination=find_field(paired or "to", FieldType.TEXT),
        addressee=find_field("addressee", FieldType.TEXT),
        origin=find_field("origin", FieldType.TEXT),
        issued_on=find_field("issued_on", FieldType.DAY),
        dues_until=find_field("dues_until", FieldType.MONTH),
        received_on=find_field("received_on", FieldType.DAY),
        letter=next((interval.after for interval in receipt.intervals), before[-1] if before else ""),
        refused=receipt.if_returned or find_end("refused"),
        expired=find_end("expired"),
        withdrawn=find_end("withdrawn"),
        arrived=find_end(ARRIVED),
    )
