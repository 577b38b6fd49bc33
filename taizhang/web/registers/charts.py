"""The numbers of a register's logs over a year: by month, against the plan, and by organisation."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from posixpath import commonpath
from typing import Any, TypeVar
from uuid import UUID

from django.db.models import Count, Sum
from django.db.models.functions import TruncMonth
from django.utils.translation import gettext

from taizhang.core.language import in_words, join_unit
from taizhang.domain.access import policy
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import LogDefinition
from taizhang.domain.registers.models import LogRow
from taizhang.domain.registers.quantities import Quantity, find_quantity, is_added, label_without_unit
from taizhang.domain.registers.stored_forms import cast_readable
from taizhang.domain.registers.written import is_misfit
from taizhang.kernel import trees
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.kernel.tables.moments import write_hours
from taizhang.web.registers.lookups import VIEW, note_look_at_all
from taizhang.web.registers.numbers import NUMBER, PLANNED, write_number
from taizhang.web.registers.selection import EntrySelection
from taizhang.web.ui.formats import Scale, choose_scale
from taizhang.web.ui.pages import PageRequest

Key = TypeVar("Key", bound=Hashable)
Sums = Mapping[str, Any]  # of one organisation in one month
OUTLINE = {"color": "transparent", "borderColor": "@edge", "borderWidth": 1.5}


@dataclass(frozen=True, slots=True)
class Office:
    """An organisation that has a bar; without a code if the reader may not open it."""

    name: str
    code: str


@dataclass(frozen=True, slots=True)
class Amount:
    """What was done, and what was planned if the log has a plan."""

    actual: Decimal
    planned: Decimal = Decimal(0)


@dataclass(frozen=True, slots=True)
class Chart:
    """One number of a log in one year; percentages are averaged, all else is added up."""

    log: LogDefinition
    field: FieldDefinition
    plan: FieldDefinition | None
    periods: Mapping[Period, Amount | None]
    total: Amount
    offices: Sequence[tuple[Office, Amount]]
    skipped: int = 0  # marked texts in the place of its number

    @property
    def is_average(self) -> bool:
        """Whether its numbers are means of percentages."""
        return not is_added(self.field)

    def name(self, field: FieldDefinition) -> str:
        """Return the label of a field without its unit."""
        return label_without_unit(field.label, find_quantity(field))

    @property
    def scale(self) -> Scale:
        """The one size in which the bars of amounts are written; a larger one begins at a hundred of it."""
        numbers = [number for amount in self.periods.values() if amount for number in (amount.actual, amount.planned)]
        scale = choose_scale(number / 100 for number in numbers)
        return scale if scale.size > 1 else choose_scale(numbers)

    def write(self, number: Decimal, *, alone: bool = False) -> str:
        """Write a number with its unit; an amount that stands `alone` in the size that suits it."""
        if find_quantity(self.field) is Quantity.YUAN:
            scale = choose_scale([number]) if alone else self.scale
            return join_unit(scale.format(number), scale.name(gettext("yuan")))
        if self.field.type is FieldType.DURATION:
            return write_hours(number)
        if self.is_average:
            return f"{write_number(round(number, 1), amount=False)}%"
        return join_unit(write_number(number, amount=False), self.field.unit)

    @property
    def option(self) -> dict[str, Any]:
        """The bars for ECharts, in one unit; the plan is an outline around them."""
        amounts, size, unit = list(self.periods.values()), Decimal(1), "%" * self.is_average
        if find_quantity(self.field) is Quantity.YUAN:
            size, unit = Decimal(self.scale.size), self.scale.name(gettext("yuan"))

        def draw(field: FieldDefinition, part: str) -> dict[str, Any]:
            data = [round(float(getattr(amount, part) / size), 2) if amount else None for amount in amounts]
            return {"name": self.name(field), "type": "bar", "data": data, "barMaxWidth": 44, "barGap": "-100%"}

        plan = [{**draw(self.plan, "planned"), "itemStyle": OUTLINE}] if self.plan else []
        return {
            "grid": {"left": 8, "right": 8, "top": 40, "bottom": 8, "containLabel": True},
            "tooltip": {"trigger": "axis"},
            "legend": {"show": bool(plan), "right": 0, "top": 0},
            "xAxis": {"type": "category", "data": [in_words(period) for period in self.periods]},
            "yAxis": {"type": "value", "name": unit},
            "series": [draw(self.field, "actual"), *plan],
        }

    @property
    def rows(self) -> list[dict[str, str]]:
        """The same numbers as a table."""
        return [
            {"period": in_words(period), "actual": self.write(amount.actual), "planned": self.write(amount.planned)}
            for period, amount in self.periods.items()
            if amount
        ]


def build_charts(selection: EntrySelection) -> dict[str, Any]:
    """Return the charts of the year that ?year= names, else of the last one with rows, and the years that have some."""
    request, logs = selection.request, selection.definition.logs.values()
    sums = [(log, _add_up(selection, log)) for log in logs if _list_numbers(log)]
    years = sorted({row["month"].year for _log, rows in sums for row in rows})
    if not years:
        return {"charts": [], "years": []}
    year = next((year for year in years if str(year) == request.GET.get("year")), years[-1])
    note_look_at_all(request, selection.definition.code, selection.rows)
    offices = _find_offices(request, {row["entry__organization"] for _log, rows in sums for row in rows})
    charts = []
    for log, rows in sums:
        of_year = [row for row in rows if row["month"].year == year]
        charts += [_build_chart(log, fields, of_year, offices, request.on) for fields in _pair_fields(log) if of_year]
    return {"charts": charts, "years": years, "year": year}


def _list_numbers(log: LogDefinition) -> list[FieldDefinition]:
    return [field for field in log.fields.values() if is_added(field) or find_quantity(field) is Quantity.PERCENT]


def _pair_fields(log: LogDefinition) -> Iterator[tuple[FieldDefinition, FieldDefinition | None]]:
    """Yield the numbers of a log, each with its plan: where one is a plan, and one other is of its kind."""
    fields = _list_numbers(log)
    plans = [field for field in fields if field.code == "planned" or PLANNED.search(field.label.zh)]
    plan = plans[0] if len(plans) == 1 else None
    alike = [field for field in fields if plan and field is not plan and _is_alike(field, plan)]
    alike = [field for field in alike if field.code == "actual"] or alike
    actual = alike[0] if len(alike) == 1 else None
    for field in fields:
        if actual is None or field is not plan:
            yield field, plan if field is actual else None


def _is_alike(field: FieldDefinition, other: FieldDefinition) -> bool:
    return (field.type, find_quantity(field)) == (other.type, find_quantity(other))


def _add_up(selection: EntrySelection, log: LogDefinition) -> list[Sums]:
    """Return for each month and organisation the sum of each number, and of percentages how many there are."""
    numbers = {field.code: cast_readable(field, NUMBER) for field in _list_numbers(log)}
    sums: dict[str, Any] = {f"sum_{code}": Sum(number) for code, number in numbers.items()}
    sums |= {f"count_{code}": Count(number) for code, number in numbers.items() if not is_added(log.fields[code])}
    sums |= {f"skipped_{code}": Count("pk", filter=is_misfit(code)) for code in numbers}
    rows = LogRow.objects.standing(selection.request.on).filter(log=log.code, entry__in=selection.rows.values("pk"))
    return list(rows.order_by().values("entry__organization", month=TruncMonth("on")).annotate(**sums))


def _find_offices(request: PageRequest, organizations: set[UUID]) -> Mapping[UUID, Office]:
    """Return for each organisation the one whose bar counts it: the highest at which they differ."""
    places = Placement.objects.on(request.on)
    paths = dict(places.filter(organization__in=organizations).values_list("organization_id", "path"))
    top = commonpath(paths.values() or [trees.ROOT]).rstrip("/") + "/"
    below = {key: path if path == top else trees.step_below(path, top) for key, path in paths.items()}
    scope = policy.scope(request.account, VIEW, on=request.today)
    named = places.filter(path__in=set(below.values())).values_list("path", "short_name", "organization__code")
    offices = {path: Office(name, code if scope.covers(path) and path != top else "") for path, name, code in named}
    return {key: offices[path] for key, path in below.items() if path in offices}


def _build_chart(
    log: LogDefinition,
    fields: tuple[FieldDefinition, FieldDefinition | None],
    rows: Sequence[Sums],
    offices: Mapping[UUID, Office],
    on: date,
) -> Chart:
    kind = Kind.MONTH if log.every in (None, Kind.WEEK) else log.every or Kind.MONTH
    by_period = _group(rows, lambda row: Period.containing(row["month"], kind))
    last = max(by_period)
    periods = {
        period: _combine(by_period[period], fields) if period in by_period else None
        for period in Period.of_year(last.year).split(kind)
        if period.first <= on
    }
    counted = rows if is_added(fields[0]) else by_period[last]  # a percentage says where things stand
    placed = (row for row in counted if row["entry__organization"] in offices)
    by_office = _group(placed, lambda row: offices[row["entry__organization"]])
    bars = sorted(((office, _combine(own, fields)) for office, own in by_office.items()), key=lambda bar: bar[0].code)
    skipped = sum(row[f"skipped_{fields[0].code}"] for row in rows)
    return Chart(log, *fields, periods, _combine(counted, fields), bars if len(bars) > 1 else [], skipped)


def _group(rows: Iterable[Sums], key: Callable[[Sums], Key]) -> dict[Key, list[Sums]]:
    groups = defaultdict(list)
    for row in rows:
        groups[key(row)].append(row)
    return dict(groups)


def _combine(rows: Sequence[Sums], fields: tuple[FieldDefinition, FieldDefinition | None]) -> Amount:
    def combine(field: FieldDefinition) -> Decimal:
        total = Decimal(sum(row[f"sum_{field.code}"] or 0 for row in rows))
        return total if is_added(field) else total / Decimal(sum(row[f"count_{field.code}"] for row in rows) or 1)

    return Amount(*(combine(field) for field in fields if field))
