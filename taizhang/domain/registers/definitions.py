"""What a register consists of: its fields, steps, logs, lights and measures."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import StrEnum
from functools import cached_property

from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.domain.registers.field_definitions import FieldDefinition
from taizhang.domain.registers.fillers import Filler
from taizhang.domain.registers.step_definitions import StepDefinition
from taizhang.kernel.formulas import Formula
from taizhang.kernel.periods import Kind, Period

DURATION = "duration"  # in the formulas of a log with a presence: the hours from its beginning to its end


@dataclass(frozen=True, slots=True)
class Presence:
    """The fields of a log that say who was there, and from when to when."""

    people: str
    begins: str
    ends: str


@dataclass(frozen=True, slots=True)
class LogDefinition:
    """Dated rows under an entry, one a period if `every` names one.

    With `presence` the same person is counted once for the same time, and the hours can be certified. With `review`
    a row counts once a second person has confirmed it.
    """

    code: str
    label: Wording
    fields: Mapping[str, FieldDefinition]
    every: Kind | None = None
    presence: Presence | None = None
    filled_by: Filler | None = None
    review: bool = False

    def find_period(self, on: date) -> Period | None:
        """Return the period for which a row of a day stands, if there is one row a period."""
        return Period.containing(on, self.every) if self.every else None

    @property
    def typed_fields(self) -> Mapping[str, FieldDefinition]:
        """The fields that people fill in."""
        return {code: each for code, each in self.fields.items() if each.typed}


class Aggregate(StrEnum):
    """How a measure combines entries."""

    COUNT = "count"
    SUM = "sum"
    LEAST = "least"
    GREATEST = "greatest"
    RANGE = "range"  # the least and the greatest


@dataclass(frozen=True, slots=True)
class MeasureDefinition:
    """A number over the entries for which `where` holds; it may be the source of one of the figures."""

    code: str
    label: Wording
    aggregate: Aggregate
    of: Formula | None = None
    where: Formula | None = None
    figure: str = ""


@dataclass(frozen=True, slots=True)
class Check:
    """A rule that every change must keep: it is refused if the formula holds after it."""

    label: Wording
    refuse_if: Formula


@dataclass(frozen=True, slots=True)
class Rates:
    """A dated table of numbers by code, such as the ratio of a subsidy by grade."""

    code: str
    since: tuple[tuple[date, Mapping[str, Decimal]], ...]  # in the order of their days

    def find(self, code: str | None, on: date) -> Decimal | None:
        """Return the number of a code on a day."""
        valid = [rates for first, rates in self.since if first <= on]
        return valid[-1].get(str(code)) if valid else None


@dataclass(frozen=True)
class RegisterDefinition:
    """A whole definition, as its file says it."""

    code: str
    version: int
    title: Wording
    basis: Wording
    source: Wording | None  # where its rules were taken from, and what is only a proposal
    starts_on: date
    ends_on: date
    of_person: bool
    kept_by: tuple[str, ...]
    sensitive: bool
    key: str
    fields: Mapping[str, FieldDefinition]
    steps: Mapping[str, StepDefinition]
    any_order: bool
    logs: Mapping[str, LogDefinition]
    rates: Mapping[str, Rates]
    checks: Sequence[Check]
    lights: Mapping[str, Formula]
    measures: Mapping[str, MeasureDefinition]
    columns: tuple[str, ...]
    note: Wording | None
    text: str
    sha256: str

    @cached_property
    def typed_fields(self) -> Mapping[str, FieldDefinition]:
        """The fields that people fill in."""
        return {code: each for code, each in self.fields.items() if each.typed}

    @cached_property
    def order(self) -> tuple[str, ...]:
        """The codes of the steps in their order."""
        return tuple(self.steps)
