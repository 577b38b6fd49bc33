"""Find the registers that end with a year, and the entries that stay in that year's list."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from itertools import groupby
from operator import attrgetter
from typing import Any

from django.db.models import BooleanField, Count, Exists, Expression, ExpressionWrapper, F, OuterRef, Q, QuerySet, Value
from django.db.models.lookups import Exact, LessThanOrEqual
from django.utils.timezone import localdate

from taizhang.core.statements import prepare
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.register import ListKind, RegisterDefinition
from taizhang.domain.registers.models import (
    Entry,
    Register,
    Rollover,
    RolloverOutcome,
    find_steps_until,
    is_left_behind,
    read_period_year,
)
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.trees import ROOT, above

DECEMBER = 12
NOTICE = timedelta(days=30)  # so that an end on 31 December is announced from 1 December
DATED = (FieldType.DAY, FieldType.MONTH, FieldType.MOMENT)


@dataclass(frozen=True, slots=True)
class EndingRegister:
    """The latest version of a register that ends with a year, or did until an office chose what becomes of it.

    If it begins afresh, its `open` entries are in the new year's list too, and the `closed` ones are not.
    """

    register: Register
    year: int
    rollover: Rollover | None = None
    open: int = 0
    closed: int = 0

    @property
    def last_on(self) -> date:
        """Its last day before any choice."""
        return self.rollover.last_on if self.rollover else self.register.ends_on

    @property
    def outcome(self) -> str:
        """What was chosen, as a `RolloverOutcome`; empty if nothing was."""
        return self.rollover.outcome if self.rollover else ""

    @property
    def goes_on(self) -> bool:
        """Whether it was continued or begun afresh."""
        return self.outcome in (RolloverOutcome.CONTINUED, RolloverOutcome.RESTARTED)

    @property
    def is_unsettled(self) -> bool:
        """Whether a choice is awaited, as for `select_unsettled_registers`."""
        return not self.rollover and max(self.last_on.year, localdate(self.register.published_at).year) >= self.year

    @property
    def proposal(self) -> RolloverOutcome:
        """The likelier choice: a plain list of things goes on, unless it says that it is that of one year."""
        definition = self.register.definition
        is_yearly = definition.steps or definition.list_kind is not ListKind.THINGS or self.names_old_year
        return RolloverOutcome.RESTARTED if is_yearly else RolloverOutcome.CONTINUED

    @property
    def names_old_year(self) -> bool:
        """Whether its name or its basis has the number of the year in which it ended."""
        definition = self.register.definition
        return str(self.last_on.year) in f"{definition.title.zh} {definition.basis.zh}"


@dataclass(frozen=True, slots=True)
class _Finishing:
    """What tells the finished entries of a register from the open ones."""

    register_code: str
    steps: tuple[str, ...] | None
    period_field: str | None


def find_closing_year(today: date) -> int:
    """Return the year whose end is dealt with on a day: in December the running one, else the one that has ended."""
    return today.year if today.month == DECEMBER else today.year - 1


def select_unsettled_registers(year: int) -> QuerySet[Register]:
    """Return the registers that end with a year, and for which nothing has been chosen."""
    chosen = Rollover.objects.filter(register_code=OuterRef("code"), last_on=OuterRef("ends_on"))
    # One that was published after its last day ends with the year of its publication.
    is_recent = Q(ends_on__year=year) | Q(published_at__year__gte=year)
    return _select_latest().filter(is_recent, ~Exists(chosen), ends_on__year__lte=year)


def find_ending_registers(place: Placement, year: int) -> list[EndingRegister]:
    """Return the registers that end with a year, settled or not; below the top, those with entries of the place."""
    settled = Q(code__in=Rollover.objects.filter(year=year).values("register_code"))
    registers = _select_latest().filter(settled | Q(pk__in=select_unsettled_registers(year).values("pk")))
    readable = [register for register in registers.order_by("title_zh") if register.readable]
    chosen = {rollover.register_code: rollover for rollover in Rollover.objects.filter(year=year)}
    path = place.path if above(place.path) else ROOT
    endings = count_entries([EndingRegister(register, year, chosen.get(register.code)) for register in readable], path)
    return [ending for ending in endings if path == ROOT or ending.open or ending.closed]


def find_endings(registers: Sequence[Register], rollovers: Sequence[Rollover], today: date) -> list[EndingRegister]:
    """Return those of some registers that have ended or soon will, and those that were lately carried over."""
    last = {rollover.register_code: rollover for rollover in rollovers}
    usable = [register for register in registers if register.readable and register.withdrawn_at is None]
    horizon = min(today + NOTICE, date(today.year, 12, 31))
    near = [register.pk for register in usable if register.ends_on <= horizon]
    endings = []
    for register in _select_latest().filter(pk__in=near):  # a version that begins later may prolong one
        rollover = last.get(register.code)
        year = max(find_closing_year(today), register.ends_on.year)
        is_let_end = rollover is not None and rollover.outcome == RolloverOutcome.ENDED
        endings.append(EndingRegister(register, year, rollover if is_let_end else None))
    for register in usable:
        if register.pk not in near and (rollover := last.get(register.code)) and _is_recent(rollover, today):
            endings.append(EndingRegister(register, rollover.year, rollover))
    return endings


def count_entries(endings: Sequence[EndingRegister], path: str = ROOT) -> list[EndingRegister]:
    """Return the same with the numbers of their entries at or below a path."""
    counted = []
    for year, group in groupby(endings, attrgetter("year")):
        of_year = list(group)
        counts = _count_entries([ending.register for ending in of_year], year, path)
        for ending in of_year:
            total, closed = counts.get(ending.register.code, (0, 0))
            counted.append(replace(ending, open=total - closed, closed=closed))
    return counted


def list_restarted_years(code: str, on: date) -> list[int]:
    """Return the years before a day after which a register began afresh."""
    restarts = Rollover.objects.filter(register_code=code, outcome=RolloverOutcome.RESTARTED, year__lt=on.year)
    return list(restarts.values_list("year", flat=True))


def describe_finishing(definition: RegisterDefinition) -> dict[str, Any]:
    """Return what a rollover stores of a definition to tell finished entries from open ones."""
    steps = definition.finishing_steps if definition.steps else None
    return {"finishing_steps": steps, "period_field": definition.period}


def is_past_matter(definition: RegisterDefinition, on: date) -> Expression:
    """Return the condition that an entry stayed in an earlier list, and that a row like it is a new matter.

    A row that says its year, in its period or in a day of a journal, is still the same one.
    """
    condition = Q(is_left_behind(on))
    if definition.period:
        condition &= Q(Exact(read_period_year(F("values"), Value(definition.period)), 0))
    elif definition.journal:
        condition &= ~Q(values__has_any_keys=[code for code, field in definition.fields.items() if field.type in DATED])
    return ExpressionWrapper(condition, output_field=BooleanField())


def refuse_ended(register: Register) -> Refused:
    """Return the refusal of new rows for a register that has ended."""
    return Refused(
        N_("“{register}” ended on {last}."),
        N_("An office that may publish registers can continue it or begin it afresh on its page {address}."),
        code="registers.ended",
        register=register.title,
        last=register.ends_on,
        address=f"/registers/{register.code}/",
    )


def _select_latest() -> QuerySet[Register]:
    return Register.objects.begun(date.max).filter(withdrawn_at=None)


def _is_recent(rollover: Rollover, today: date) -> bool:
    return today <= max(localdate(rollover.at), date(rollover.year + 1, 1, 1)) + NOTICE


def _count_entries(registers: Sequence[Register], year: int, path: str) -> Mapping[str, tuple[int, int]]:
    """Count by register the entries of a year's list, and those of them that are finished at its end."""
    counts = prepare(_select_counts, tuple(map(_read_finishing, registers)), year, path)
    return {code: (count, closed) for code, count, closed in counts.fetch_tuples()}


def _read_finishing(register: Register) -> _Finishing:
    definition = register.definition
    steps = tuple(definition.finishing_steps) if definition.steps else None
    return _Finishing(register.code, steps, definition.period)


def _select_counts(rules: tuple[_Finishing, ...], year: int, path: str) -> QuerySet[Any, Any]:
    last_on = date(year, 12, 31)
    is_finished = Q(pk=None)
    for rule in rules:
        # PostgreSQL keeps this order, so it runs only the subquery of an entry's own register.
        is_finished |= Q(register_code=rule.register_code) & _is_finished(rule, year)
    entries = Entry.objects.filter(register_code__in=[rule.register_code for rule in rules]).listed(last_on)
    entries = entries if path == ROOT else entries.within(path, last_on)
    codes = entries.order_by().values_list("register_code")
    return codes.annotate(count=Count("pk"), closed=Count("pk", filter=is_finished))


def _is_finished(rule: _Finishing, year: int) -> Q:
    """Return the condition under which `is_left_behind` will hold for an entry."""
    reached = Exists(find_steps_until(year).filter(entry=OuterRef("pk"), step=OuterRef("step")))
    is_done = Q() if rule.steps is None else Q(reached, step__in=rule.steps)
    if not rule.period_field:
        return is_done
    return is_done & Q(LessThanOrEqual(read_period_year(F("values"), Value(rule.period_field)), year))
