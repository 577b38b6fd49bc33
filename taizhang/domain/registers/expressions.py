"""Turn the formulas of a register into expressions of the database, for lists too long to calculate one by one."""

import ast
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from typing import Any, TypeAlias

from django.db.models import (
    BooleanField,
    Case,
    CharField,
    Count,
    DateField,
    DecimalField,
    Exists,
    ExpressionWrapper,
    Func,
    OuterRef,
    Q,
    Subquery,
    Sum,
    Value,
    When,
)
from django.db.models.expressions import Expression
from django.db.models.fields.json import KT, KeyTransform
from django.db.models.functions import Cast, Coalesce, Greatest, Least, NullIf, Round
from django.db.models.lookups import (
    Exact,
    GreaterThan,
    GreaterThanOrEqual,
    In,
    IsNull,
    LessThan,
    LessThanOrEqual,
)

from taizhang.domain.registers.definitions import Rates, RegisterDefinition
from taizhang.domain.registers.field_definitions import CHOICE_TYPES, NUMBERS, FieldDefinition, FieldType
from taizhang.domain.registers.models import LogRow, StepTaken
from taizhang.domain.registers.step_definitions import Interval, StepDefinition
from taizhang.domain.registers.stored_forms import cast_readable
from taizhang.kernel.conditions import parse_expression
from taizhang.kernel.formulas import Formula
from taizhang.kernel.periods import add_months

Built: TypeAlias = Any  # an expression; Django's own types differ by what they return
NUMBER = DecimalField(max_digits=30, decimal_places=10)
NOUGHT = Value(Decimal(0), output_field=NUMBER)
STORED_AS: Mapping[FieldType, Any] = {
    **dict.fromkeys(NUMBERS, NUMBER),
    FieldType.DAY: DateField(),
    FieldType.FLAG: BooleanField(),
}
LOOKUPS: Mapping[type[ast.cmpop], Callable[[Any, Any], Expression]] = {
    ast.Eq: Exact,
    ast.NotEq: Exact,
    ast.Lt: LessThan,
    ast.LtE: LessThanOrEqual,
    ast.Gt: GreaterThan,
    ast.GtE: GreaterThanOrEqual,
}


class OnlyOneByOne(Exception):
    """A formula names what the database does not know; it is calculated entry by entry."""


@dataclass(frozen=True)
class EntryExpressions:
    """The expressions of one register, as known at the end of a day; unknown is NULL, and no test holds for it.

    A stored value that has not the form of its field stops the query; `guarded` takes it for unknown, more slowly.
    """

    definition: RegisterDefinition
    on: date
    guarded: bool = False

    def number(self, formula: Formula) -> Built:
        """Return the number that a formula gives."""
        return self._read(parse_expression(formula.text))

    def test(self, formula: Formula) -> Q:
        """Return the condition that a formula holds."""
        return Q(self._flag(parse_expression(formula.text)))

    def _read(self, node: ast.expr) -> Built:
        kinds: Mapping[type[ast.expr], Callable[[Any], Built]] = {
            ast.Constant: _constant,
            ast.Name: lambda name: self.value(name.id),
            ast.UnaryOp: self._unary,
            ast.BinOp: self._calculated,
            ast.BoolOp: self._joined,
            ast.Compare: lambda node: self._compare(node.left, node.ops[0], node.comparators[0]),
            ast.Call: lambda node: self._call(node.func.id, node),
        }
        return kinds[type(node)](node)

    def _unary(self, node: ast.UnaryOp) -> Built:
        if isinstance(node.op, ast.Not):
            return _as_flag(~Q(self._flag(node.operand)))
        return NOUGHT - self._summand(node.operand)

    def _calculated(self, node: ast.BinOp) -> Built:
        read = self._summand if isinstance(node.op, ast.Add | ast.Sub) else self._read
        return _calculate(read(node.left), node.op, read(node.right))

    def _summand(self, node: ast.expr) -> Built:
        """Return a number that is added or subtracted: what nobody filled in counts as nought."""
        filled_in = isinstance(node, ast.Name) and self.definition.fields[node.id].typed
        return Coalesce(self._read(node), NOUGHT) if filled_in else self._read(node)

    def _joined(self, node: ast.BoolOp) -> Built:
        parts = [Q(self._flag(each)) for each in node.values]
        return _as_flag(Q(*parts, _connector=Q.AND if isinstance(node.op, ast.And) else Q.OR))

    def _flag(self, node: ast.expr) -> Built:
        """Return a test that is never unknown."""
        return Coalesce(self._read(node), Value(False))

    def value(self, name: str) -> Built:
        """Return the value of a field; an amount is rounded to the cent."""
        field = self.definition.fields[name]
        if field.known:
            raise OnlyOneByOne
        if field.formula is not None:
            value = self.number(field.formula)
            return Round(value, 2) if field.type is FieldType.MONEY else value
        return self._stored(field)

    def _stored(self, field: FieldDefinition) -> Built:
        """Return what is stored for a field of an entry or of a row, in its type."""
        stored = KT(f"values__{field.code}")
        if field.type not in STORED_AS:
            return stored
        kind = STORED_AS[field.type]
        return cast_readable(field, kind) if self.guarded else Cast(stored, kind)

    def _compare(self, left: ast.expr, sign: ast.cmpop, right: ast.expr) -> Built:
        value = self._read(left)
        if isinstance(sign, ast.In | ast.NotIn):
            codes = right.elts if isinstance(right, ast.Tuple) else [right]
            inside = Q(In(value, [_code(each) for each in codes]))
            return _as_flag(inside if isinstance(sign, ast.In) else ~inside)
        field = self.definition.fields.get(left.id) if isinstance(left, ast.Name) else None
        of_codes = field is not None and field.type in CHOICE_TYPES
        found = Q(LOOKUPS[type(sign)](value, Value(_code(right)) if of_codes else self._read(right)))
        return _as_flag(~found if isinstance(sign, ast.NotEq) else found)

    def _call(self, name: str, node: ast.Call) -> Built:
        if name in self.definition.rates:
            return self._rate(self.definition.rates[name], self._read(node.args[0]))
        if name == "years":
            first, last = (self._read(day) for day in node.args)
            return Cast(Func(last, first, template="EXTRACT(YEAR FROM AGE(%(expressions)s))"), NUMBER)
        if name in ("min", "max"):
            return _choose(Least if name == "min" else Greatest, [self._read(each) for each in node.args])
        if name == "late":
            return self._late(next((each.value.value for each in node.keywords), 0))  # type: ignore[attr-defined]
        argument = ast.unparse(node.args[0])
        functions: Mapping[str, Callable[[str], Built]] = {
            "done": lambda step: Exists(_find_taken(self.on, step)),
            "days_since": self._days_since,
            "day": self._day,
            "empty": self._empty,
            "total": self._total,
            "latest": self._latest,
            "count": self._count,
            "lag": self._lag,
        }
        return functions[name](argument)

    def _numbers(self, name: str) -> Any:
        """Return the rows of a log with the number that “log.field” names."""
        log, _dot, column = name.partition(".")
        return _find_rows(self.on, log).annotate(number=self._stored(self.definition.logs[log].fields[column]))

    def _rate(self, table: Rates, code: Built) -> Built:
        """Return the number that a dated table has for a code, on the day as of which it is read."""
        if not table.on or (len(table.since) == 1 and not table.named):
            return _find_rate(table, code, self.on)
        days = [self._day(name, "on") for name in table.on]
        day = Least(*days) if len(days) > 1 else days[0]
        firsts = [first for first, _numbers in reversed(table.since)]
        cases = [
            When(GreaterThanOrEqual(day, first), then=_find_rate(table, code, self.on, first))
            for first in (*firsts, date.min)
        ]
        return Case(*cases, default=_find_rate(table, code, self.on), output_field=NUMBER)

    def _day(self, name: str, order: str = "-on") -> Built:
        """Return the day of a step, the day in a field, or that of the last row of a log."""
        if name in self.definition.steps:
            return Subquery(_find_taken(self.on, name).values("on")[:1])
        if name in self.definition.fields:
            return self.value(name)
        return Subquery(_find_rows(self.on, name).order_by(order).values("on")[:1])

    def _empty(self, name: str) -> Built:
        if not self.definition.fields[name].typed:
            return _as_flag(Q(IsNull(self.value(name), True)))
        return _as_flag(Q(In(Coalesce(KT(f"values__{name}"), Value(""), output_field=CharField()), ["", "[]"])))

    def _days_since(self, name: str) -> Built:
        day = self._day(name)
        days = Func(Value(self.on, output_field=DateField()), day, template="(%(expressions)s)", arg_joiner=" - ")
        return Cast(days, NUMBER)

    def _total(self, name: str) -> Built:
        summed = self._numbers(name).order_by().values("entry").annotate(sum=Sum("number"))
        return Coalesce(Subquery(summed.values("sum")), NOUGHT)

    def _latest(self, name: str) -> Built:
        numbers = self._numbers(name).exclude(number=None)
        return Subquery(numbers.order_by("-on", "-id").values("number")[:1], output_field=NUMBER)

    def _count(self, log: str) -> Built:
        if log not in self.definition.logs:
            chosen = KeyTransform(log, "values")
            is_list = Exact(Func(chosen, function="jsonb_typeof", output_field=CharField()), "array")
            length = Cast(Func(chosen, function="jsonb_array_length"), NUMBER)
            return Case(When(is_list, then=length), default=NOUGHT)
        counted = _find_rows(self.on, log).order_by().values("entry").annotate(count=Count("pk")).values("count")
        return Coalesce(Cast(Subquery(counted), NUMBER), NOUGHT)

    def _lag(self, log: str) -> Built:
        planned, actual = self._total(f"{log}.planned"), self._total(f"{log}.actual")
        behind = (planned - actual) * Value(Decimal(100), output_field=NUMBER)
        return _choose(Greatest, [NOUGHT, _calculate(behind, ast.Div(), planned)])

    def _late(self, days: int) -> Built:
        """Return whether the next step should have been taken more than so many days ago."""
        if self.definition.any_order or not all(step.is_plain for step in self.definition.steps.values()):
            raise OnlyOneByOne
        waiting = StepTaken.objects.standing(self.on).filter(entry=OuterRef("pk"), confirmed=False)
        late = [self._is_late(step, self.on - timedelta(days=days)) for step in self.definition.steps.values()]
        return _as_flag(Q(*late, _connector=Q.OR) & ~Q(Exists(waiting)))

    def _is_late(self, step: StepDefinition, day: date) -> Q:
        """Return whether a step comes next and was due before a day."""
        limit, order = step.within, self.definition.order
        place = order.index(step.code)
        if limit is None or self.definition.steps[order[place - 1]].closes:
            return Q(Value(False))
        begun = _find_taken(self.on, limit.after).filter(on__lt=_find_start(limit, day))
        later = StepTaken.objects.standing(self.on).filter(entry=OuterRef("pk"), confirmed=True, place__gte=place)
        return Q(Exists(_find_taken(self.on, order[place - 1])), Exists(begun)) & ~Q(Exists(later))


def _find_taken(on: date, step: str) -> Any:
    return StepTaken.objects.standing(on).filter(entry=OuterRef("pk"), confirmed=True, step=step)


def _find_rows(on: date, log: str) -> Any:
    return LogRow.objects.standing(on).filter(entry=OuterRef("pk"), log=log)


def _find_start(limit: Interval, end: date) -> date:
    """Return the first day from which a time ends on a day or later."""
    start = add_months(end, -limit.months) - timedelta(days=limit.days + 4)  # months differ by up to three days
    while limit.end(start) < end:
        start += timedelta(days=1)
    return start


def _constant(node: ast.Constant) -> Built:
    if isinstance(node.value, bool):
        return Value(node.value)
    return Value(Decimal(str(node.value)), output_field=NUMBER)


def _as_flag(condition: Q) -> Built:
    return ExpressionWrapper(condition, output_field=BooleanField())


def _code(node: ast.expr) -> str:
    """Return a code, written with or without quotation marks."""
    return node.id if isinstance(node, ast.Name) else str(getattr(node, "value", ""))


def _calculate(one: Built, sign: ast.operator, other: Built) -> Built:
    if isinstance(sign, ast.Div):
        return ExpressionWrapper(one / NullIf(other, NOUGHT), output_field=NUMBER)
    return one + other if isinstance(sign, ast.Add) else one - other if isinstance(sign, ast.Sub) else one * other


def _choose(function: Callable[..., Expression], values: list[Built]) -> Built:
    """Return the least or the greatest; unknown if one of them is."""
    unknown = Q(*(Q(IsNull(each, True)) for each in values), _connector=Q.OR)
    return Case(When(unknown, then=Value(None)), default=function(*values), output_field=NUMBER)


def _find_rate(rates: Rates, code: Built, on: date, settled_on: date | None = None) -> Built:
    """Return the number that a dated table has for a code on a day."""
    numbers = {name: rates.find(name, on, settled_on) for _first, numbers in rates.since for name in numbers}
    cases = [When(Exact(code, Value(name)), then=Value(rate)) for name, rate in numbers.items() if rate is not None]
    return Case(*cases, default=Value(None), output_field=NUMBER)
