"""Read formulas over the values of one thing, such as `total(progress.actual) / investment`, and calculate them.

A formula is a small, safe part of Python's expressions. What it may name and call is given by the caller. A value that
is not known makes the whole formula unknown, unless it is an empty amount of a sum; a comparison with it does not hold.
"""

from __future__ import annotations

import ast
import difflib
import operator
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import Any, Protocol, TypeAlias

from taizhang.kernel.conditions import DEEPEST, LONGEST, parse_expression
from taizhang.kernel.errors import Refused, Word, _

Value: TypeAlias = Decimal | str | bool | date
NUMBER, TEXT, FLAG, DAY = Decimal, str, bool, date


@dataclass(frozen=True, slots=True)
class Variable:
    """Something that a formula may name: the type of its value, and its codes where it has a list of them."""

    kind: type
    codes: Collection[str] = ()


@dataclass(frozen=True, slots=True)
class Function:
    """Something that a formula may call.

    With `names`, one of these stands in the brackets (`done(signed)`), and whole numbers for the `options` behind it
    (`late(days=30)`); otherwise numbers and codes do.
    """

    kind: type
    names: Collection[str] | None = None
    options: Collection[str] = ()


class Scope(Protocol):
    """The thing whose values a formula reads."""

    def value(self, name: str) -> Value | None:
        """Return a value, None when it is not known."""

    def value_in_sum(self, name: str) -> Value | None:
        """Return a value that is added or subtracted: an empty amount counts as nought, as spreadsheets count it."""

    def call(self, name: str, arguments: tuple[Any, ...], options: Mapping[str, int]) -> Value | None:
        """Return what a function gives."""


Calculate = Callable[[Scope], Value | None]


@dataclass(frozen=True, slots=True)
class _Part:
    """A part of a formula: the type of its value, how to calculate it, and its codes."""

    kind: type
    of: Calculate
    codes: Collection[str] = ()


@dataclass(frozen=True, slots=True)
class Formula:
    """A formula that was read, and the names that it uses."""

    text: str
    kind: type
    names: frozenset[str]
    tree: ast.expr = field(repr=False, compare=False)
    _of: Calculate = field(repr=False, compare=False)

    @classmethod
    def parse(cls, text: str, names: Mapping[str, Variable], functions: Mapping[str, Function], kind: type) -> Formula:
        """Read a formula that gives a value of a type; refuse, with the column, whatever it may not contain."""
        text = text.strip()
        if len(text) > LONGEST:
            raise Refused(
                _("A formula can have up to {limit} characters. This one has {length}."),
                _("Shorten it."),
                code="formulas.too_long",
                limit=LONGEST,
                length=len(text),
            )
        reader = _Reader(text, names, functions)
        tree = parse_expression(text)
        part = reader.read(tree, 1)
        if part.kind is not kind:
            raise Refused(
                _("The formula “{text}” gives {given}, but {wanted} is needed here."),
                _("Correct the formula."),
                code="formulas.type",
                text=text,
                given=Word(_TYPES[part.kind]),
                wanted=Word(_TYPES[kind]),
            )
        return cls(text, part.kind, frozenset(reader.used), tree, part.of)

    @property
    def mentions(self) -> frozenset[str]:
        """All that it names, in the brackets of functions too; of “log.field” the log."""
        return frozenset(name.rpartition(":")[2].partition(".")[0] for name in self.names)

    @property
    def calls(self) -> frozenset[str]:
        """The functions that it calls."""
        return frozenset(ast.unparse(node.func) for node in ast.walk(self.tree) if isinstance(node, ast.Call))

    def value(self, scope: Scope) -> Value | None:
        """Calculate it for one thing."""
        return self._of(scope)

    def holds(self, scope: Scope) -> bool:
        """Whether a test is true; what is not known is not."""
        return self._of(scope) is True


_TYPES = {NUMBER: _("a number"), TEXT: _("a code"), FLAG: _("yes or no"), DAY: _("a day")}
_ARITHMETIC: Mapping[type[ast.operator], Callable[[Any, Any], Any]] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.Div: operator.truediv,
}
_COMPARISONS: Mapping[type[ast.cmpop], Callable[[Any, Any], bool]] = {
    ast.Lt: operator.lt,
    ast.LtE: operator.le,
    ast.Gt: operator.gt,
    ast.GtE: operator.ge,
    ast.Eq: operator.eq,
    ast.NotEq: operator.ne,
}
_SMALLEST: Mapping[str, Callable[..., Any]] = {"min": min, "max": max}


def count_years(first: date, last: date) -> Decimal:
    """Return the whole years from one day to another, as an age is counted."""
    if last < first:
        return -count_years(last, first)
    return Decimal(last.year - first.year - ((last.month, last.day) < (first.month, first.day)))


class _Text:
    """The text of a formula, whose mistakes are told with their column."""

    def __init__(self, text: str) -> None:
        self._line = text.encode()

    def whole(self, node: ast.expr) -> int:
        """Return the whole number that stands there."""
        if isinstance(node, ast.Constant) and type(node.value) is int:
            return node.value
        raise self.refused(node, _("A whole number is needed at column {column}."), _("Enter it in digits."))

    def constant(self, node: ast.Constant) -> _Part:
        """Return the number, text or flag that stands there."""
        if not isinstance(node.value, bool | int | float | str):
            raise self.refused(node, _("A formula cannot contain what stands at column {column}."), ALLOWED)
        value: Any = Decimal(str(node.value)) if type(node.value) in (int, float) else node.value
        return _Part(type(value), lambda _scope: value)

    def reference(self, node: ast.expr, known: Collection[str]) -> str:
        """Return the name of a step, of a log, or of one of its fields that stands there."""
        name = ast.unparse(node)
        if name not in known:
            raise self.unknown(node, name, known)
        return name

    def unknown(self, node: ast.expr, name: str, known: Collection[str]) -> Refused:
        """Build the error for a name that is not known, with the nearest that is."""
        near = difflib.get_close_matches(name, known, n=1)
        return self.refused(
            node,
            _("“{name}” at column {column} is not known here."),
            _("Did you mean “{near}”?") if near else _("Available: {known}."),
            name=name,
            near="".join(near),
            known=sorted(known),
        )

    def refused(self, node: ast.expr, rule: str, remedy: str, **values: object) -> Refused:
        """Build an error with the column, counted in characters from 1."""
        column = len(self._line[: node.col_offset].decode(errors="ignore")) + 1
        return Refused(rule, remedy, code="formulas.unreadable", column=column, **values)


class _Reader:
    """Turns Python's syntax tree into parts that can be calculated."""

    def __init__(self, text: str, names: Mapping[str, Variable], functions: Mapping[str, Function]) -> None:
        self._text = _Text(text)
        self._names, self._functions = names, functions
        self.used: set[str] = set()

    def read(self, node: ast.expr, depth: int) -> _Part:
        """Read one part, by its kind."""
        kinds: Mapping[type[ast.expr], Callable[[Any, int], _Part]] = {
            ast.Constant: lambda node, _depth: self._text.constant(node),
            ast.Name: self._name,
            ast.UnaryOp: self._unary,
            ast.BinOp: self._arithmetic,
            ast.BoolOp: self._joined,
            ast.Compare: self._comparison,
            ast.Call: self._call,
        }
        if type(node) not in kinds or depth > DEEPEST:
            raise self._text.refused(node, _("A formula cannot contain what stands at column {column}."), ALLOWED)
        return kinds[type(node)](node, depth + 1)

    def _name(self, node: ast.Name, _depth: int) -> _Part:
        variable, name = self._names.get(node.id), node.id
        if variable is None:
            raise self._text.unknown(node, name, self._names)
        self.used.add(name)
        return _Part(variable.kind, lambda scope: scope.value(name), variable.codes)

    def _unary(self, node: ast.UnaryOp, depth: int) -> _Part:
        if isinstance(node.op, ast.Not):
            flag = self._of_type(node.operand, FLAG, depth).of
            return _Part(FLAG, lambda scope: flag(scope) is not True)
        if not isinstance(node.op, ast.USub):
            raise self._text.refused(node, _("A formula cannot contain what stands at column {column}."), ALLOWED)
        number: Callable[[Scope], Any] = self._summand(node.operand, depth)
        return _Part(NUMBER, lambda scope: None if (found := number(scope)) is None else -found)

    def _arithmetic(self, node: ast.BinOp, depth: int) -> _Part:
        if type(node.op) not in _ARITHMETIC:
            raise self._text.refused(node, _("A formula cannot contain what stands at column {column}."), ALLOWED)
        calculate = _ARITHMETIC[type(node.op)]
        is_sum = isinstance(node.op, ast.Add | ast.Sub)
        read = self._summand if is_sum else lambda node, depth: self._of_type(node, NUMBER, depth).of
        left, right = read(node.left, depth), read(node.right, depth)

        def of(scope: Scope) -> Value | None:
            one, other = left(scope), right(scope)
            if one is None or other is None or (calculate is operator.truediv and other == 0):
                return None
            result: Decimal = calculate(one, other)
            return result

        return _Part(NUMBER, of)

    def _summand(self, node: ast.expr, depth: int) -> Calculate:
        """Read a number that is added or subtracted."""
        part = self._of_type(node, NUMBER, depth)
        if not isinstance(node, ast.Name):
            return part.of
        name = node.id
        return lambda scope: scope.value_in_sum(name)

    def _joined(self, node: ast.BoolOp, depth: int) -> _Part:
        parts = [self._of_type(each, FLAG, depth).of for each in node.values]
        combine = all if isinstance(node.op, ast.And) else any
        return _Part(FLAG, lambda scope: combine(part(scope) is True for part in parts))

    def _comparison(self, node: ast.Compare, depth: int) -> _Part:
        if len(node.ops) > 1:
            rule, remedy = _("Column {column} compares more than two values."), _("Join two with “and”.")
            raise self._text.refused(node, rule, remedy)
        left, sign, other = self.read(node.left, depth), node.ops[0], node.comparators[0]
        if isinstance(sign, ast.In | ast.NotIn):
            codes = {self._code(each, left) for each in other.elts} if isinstance(other, ast.Tuple) else None
            codes = {self._code(other, left)} if codes is None else codes  # one code in brackets is no tuple
            inside = isinstance(sign, ast.In)
            return _Part(FLAG, lambda scope: (found := left.of(scope)) is not None and (found in codes) is inside)
        compare = _COMPARISONS.get(type(sign))
        if compare is None:
            raise self._text.refused(node, _("A formula cannot contain what stands at column {column}."), ALLOWED)
        right = self._compared(other, left, depth)

        def of(scope: Scope) -> bool:
            one, two = left.of(scope), right(scope)
            return one is not None and two is not None and compare(one, two)

        return _Part(FLAG, of)

    def _compared(self, node: ast.expr, left: _Part, depth: int) -> Calculate:
        """Read what something is compared with: one of its codes, or a value of the same type."""
        if left.codes:
            code = self._code(node, left)
            return lambda _scope: code
        return self._of_type(node, left.kind, depth).of

    def _code(self, node: ast.expr, among: _Part) -> str:
        """Read a code, with or without quotation marks."""
        code = node.id if isinstance(node, ast.Name) else getattr(node, "value", None)
        if not isinstance(code, str) or code not in among.codes:
            raise self._text.unknown(node, str(code), among.codes)
        return code

    def _call(self, node: ast.Call, depth: int) -> _Part:
        name = node.func.id if isinstance(node.func, ast.Name) else ""
        if name in _SMALLEST and name not in self._functions:
            return self._smallest(node, _SMALLEST[name], depth)
        if name == "years" and name not in self._functions:
            return self._years(node, depth)
        function = self._functions.get(name)
        if function is None:
            raise self._text.unknown(node, name, [*self._functions, *_SMALLEST])
        options = {each.arg or "": self._text.whole(each.value) for each in node.keywords}
        for option in options.keys() - set(function.options):
            raise self._text.unknown(node, option, function.options)
        if function.names is not None:
            arguments = tuple(self._text.reference(each, function.names) for each in node.args)
            if len(arguments) != bool(function.names):
                raise self._text.refused(node, _("The brackets at column {column} must contain one name."), ALLOWED)
            self.used.update(f"{name}:{each}" for each in arguments)
            return _Part(function.kind, lambda scope: scope.call(name, arguments, options))
        parts = [self.read(each, depth).of for each in node.args]
        return _Part(function.kind, lambda scope: scope.call(name, tuple(part(scope) for part in parts), options))

    def _smallest(self, node: ast.Call, choose: Callable[..., Any], depth: int) -> _Part:
        """Read the smallest or the largest of several numbers."""
        parts = [self._of_type(each, NUMBER, depth).of for each in node.args]
        if len(parts) < 2 or node.keywords:
            raise self._text.refused(node, _("The brackets at column {column} must contain two numbers."), ALLOWED)

        def of(scope: Scope) -> Value | None:
            found = [part(scope) for part in parts]
            return None if None in found else choose(found)

        return _Part(NUMBER, of)

    def _years(self, node: ast.Call, depth: int) -> _Part:
        parts = [self._of_type(each, DAY, depth).of for each in node.args]
        if len(parts) != 2 or node.keywords:
            raise self._text.refused(node, _("The brackets at column {column} must contain two days."), ALLOWED)

        def of(scope: Scope) -> Value | None:
            days: list[Any] = [part(scope) for part in parts]
            return None if None in days else count_years(*days)

        return _Part(NUMBER, of)

    def _of_type(self, node: ast.expr, wanted: type, depth: int) -> _Part:
        """Read a part that must have a value of a type."""
        part = self.read(node, depth)
        if part.kind is not wanted:
            raise self._text.refused(
                node,
                _("Column {column} gives {given}, but {wanted} is needed there."),
                _("Correct the formula."),
                given=Word(_TYPES[part.kind]),
                wanted=Word(_TYPES[wanted]),
            )
        return part


ALLOWED = _("Use numbers, names, + - * /, comparisons, and, or, not, and the functions listed in the guide.")
