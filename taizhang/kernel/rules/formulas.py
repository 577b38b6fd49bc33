"""Parse and calculate formulas over one record's values, such as `total(progress.actual) / investment`.

A formula is a small, safe subset of Python's expressions. The caller supplies its variables and functions.

`Formula.parse` is the entry point. `FormulaText` (`formula_text.py`) turns the text into Python's syntax tree, and
words the refusals with their columns. `_Reader` converts each node to a type-checked `Term` (`terms.py`), with the
`_read_` function that `_node_readers` names for it. `Formula.value` calculates the terms. The text is never executed.

A *code* is one of the fixed values of a variable, and may be written without quotes. Each reader therefore receives
`like`, the type and codes that its context expects. In `grade == A`, for example, the right side is read like `grade`,
so `A` is that variable's code and not the name of another variable.
"""

import ast
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import cache, cached_property
from typing import Any

from taizhang.kernel.errors import N_, Refused, Word
from taizhang.kernel.rules import formula_text
from taizhang.kernel.rules.conditions import LONGEST
from taizhang.kernel.rules.formula_text import ALLOWED, IF, FormulaText
from taizhang.kernel.rules.terms import CALL, LITERAL, NAME, FormulaScope, Term, Value

NUMBER = Decimal
TEXT = str
FLAG = bool
DAY = date
SEVERAL = list
DEEPEST = 40  # Each further summand adds a level.
TYPES = {NUMBER: N_("a number"), TEXT: N_("some text"), FLAG: N_("yes or no"), DAY: N_("a day"), SEVERAL: N_("a list")}
ARITHMETIC: Mapping[type[ast.AST], str] = {ast.Add: "+", ast.Sub: "-", ast.Mult: "*", ast.Div: "/"}
COMPARISONS: Mapping[type[ast.AST], str] = {
    ast.Lt: "<",
    ast.LtE: "<=",
    ast.Gt: ">",
    ast.GtE: ">=",
    ast.Eq: "==",
    ast.NotEq: "!=",
}
BUILT_IN = ("min", "max", "days", "years", "contains", "if")
OF_SPREADSHEETS = {"sum": "total", "isblank": "empty", "len": "count", "datedif": "days", "now": "today"}
_ARGUMENTS = {
    **dict.fromkeys(("min", "max"), (2, N_("The brackets at column {column} must contain two numbers."))),
    **dict.fromkeys(("days", "years"), (2, N_("The brackets at column {column} must contain two days."))),
    "contains": (2, N_("The brackets at column {column} must contain a field and what is sought in it.")),
    "if": (3, N_("The brackets at column {column} must contain a test and two results.")),
}


@dataclass(frozen=True, slots=True)
class Variable:
    """A variable that a formula may use, with the type of its value, its allowed codes if any, and its label."""

    kind: type
    codes: Collection[str] = ()
    label: str = ""


@dataclass(frozen=True, slots=True)
class Function:
    """A function that a formula may call, with the result type `kind`.

    If `names` is set, the argument must be one of those names, as in `done(signed)`. `options` lists its integer
    keyword arguments, as in `late(days=30)`. Without `names`, the arguments are numbers and codes. A function without
    arguments can be called without brackets, as in `today`.
    """

    kind: type
    names: Collection[str] | None = None
    options: Collection[str] = ()
    # The result types for arguments that give another type than `kind`.
    results: Mapping[str, Variable] = field(default_factory=dict)


@dataclass(frozen=True)
class Formula:
    """A parsed and type-checked formula. Two formulas are equal if their texts are."""

    text: str
    term: Term = field(repr=False, compare=False)

    @classmethod
    def parse(
        cls,
        text: str,
        names: Mapping[str, Variable],
        functions: Mapping[str, Function],
        kind: type,
        codes: Collection[str] = (),
    ) -> Formula:
        """Parse a formula whose result has the type `kind`, and is one of `codes` if given. Refuse any mistake."""
        text = text.strip()
        if len(text) > LONGEST:
            raise Refused(
                N_("A formula can have up to {limit} characters. This one has {length}."),
                N_("Shorten it."),
                code="formulas.too_long",
                limit=LONGEST,
                length=len(text),
            )
        source = FormulaText(text)
        term = _Reader(source, names, functions).read(source.parse(), Variable(kind, codes))
        if term.kind is not kind:
            raise Refused(
                N_("The formula “{text}” gives {given}, but {wanted} is needed here."),
                N_("Correct the formula."),
                code="formulas.type",
                text=text,
                given=Word(TYPES[term.kind]),
                wanted=Word(TYPES[kind]),
            )
        return cls(text, term)

    @cached_property
    def names(self) -> frozenset[str]:
        """The variables that the formula uses. A function's named argument appears as “done:signed”."""
        named = [term for term in self.term.walk() if term.operator == NAME or term.target]
        return frozenset(f"{term.value}:{term.target}" if term.target else term.value for term in named)

    @cached_property
    def mentions(self) -> frozenset[str]:
        """The bare names that the formula uses, including arguments of functions. “log.field” gives “log”."""
        return frozenset(name.rpartition(":")[2].partition(".")[0] for name in self.names)

    @cached_property
    def calls(self) -> frozenset[str]:
        """The names of the functions that the formula calls, apart from built-in ones."""
        return frozenset(term.value for term in self.term.walk() if term.operator == CALL)

    def value(self, scope: FormulaScope) -> Value | None:
        """Calculate the formula for the record `scope`. Return None if the result is unknown or too large."""
        return self.term.find_value(scope)

    def holds(self, scope: FormulaScope) -> bool:
        """Check whether the formula is true for the record `scope`. An unknown result counts as false."""
        return self.value(scope) is True


# The expected type of a node, from its context. It distinguishes codes and dates from plain text.
Like = Variable | Term | None


@dataclass(frozen=True)
class _Reader:
    """A converter from Python's syntax tree to type-checked `Term` objects."""

    text: FormulaText
    names: Mapping[str, Variable]
    functions: Mapping[str, Function]
    depth: int = 1

    def read(self, node: ast.expr, like: Like = None) -> Term:
        """Convert a syntax node to a `Term`. `like` is the type that its context expects, if known."""
        if self.depth > DEEPEST:
            rule = N_("The formula has more than {limit} levels of nesting at column {column}.")
            raise self.text.refused(node, rule, N_("Calculate a part of it in a field of its own."), limit=DEEPEST)
        if type(node) not in _node_readers():
            raise self.text.not_allowed(node)
        return _node_readers()[type(node)](replace(self, depth=self.depth + 1), node, like)

    def require(self, node: ast.expr, like: Variable | Term) -> Term:
        """Convert a syntax node to a `Term`, and refuse it unless it has the type of `like`."""
        return self.check(node, self.read(node, like), like.kind)

    def check(self, node: ast.expr, term: Term, *kinds: type) -> Term:
        """Return `term`, or refuse it if its type is not one of `kinds`."""
        if term.kind not in kinds:
            raise self.text.refused(
                node,
                N_("Column {column} gives {given}, but {wanted} is needed there."),
                N_("Correct the formula."),
                given=Word(TYPES[term.kind]),
                wanted=Word(TYPES[kinds[0]]),
            )
        return term

    def list_meanings(self) -> dict[str, str]:
        """Map names that a formula's author may type by mistake to the correct text to suggest.

        A variable's label maps to its name, and a bare argument such as `signed` maps to the call `done(signed)`.
        """
        calls = {name: f"{code}({name})" for code, function in self.functions.items() for name in function.names or ()}
        return calls | {variable.label: name for name, variable in self.names.items()}


def _read_constant(reader: _Reader, node: ast.Constant, like: Like) -> Term:
    """Convert a literal to a `Term`. A text may turn out to be an empty value, a date or a code."""
    value = node.value
    written = reader.text.quote(node)
    if isinstance(value, bool):
        return Term(LITERAL, FLAG, value=value)
    if isinstance(value, int | float) and (number := Decimal(str(value))).is_finite():
        return Term(LITERAL, NUMBER, value=number)
    if not isinstance(value, str):
        raise reader.text.not_allowed(node)
    if not value:  # Spreadsheets write an empty value as "".
        return Term(LITERAL, like.kind if like else TEXT)
    # A date without quotes is always a date. One in quotes is a date only where the context expects it.
    if formula_text.DAY.fullmatch(written) or (like and like.kind is DAY):
        return Term(LITERAL, DAY, value=reader.text.day(node, value))
    if like and like.codes and value not in like.codes:
        raise reader.text.unknown(node, value, like.codes)
    return Term(LITERAL, TEXT, value=value)


def _read_name(reader: _Reader, node: ast.Name, like: Like) -> Term:
    """Convert a bare name to a `Term`, trying in order a code, a variable, a function, and true or false."""
    name = node.id
    codes = like.codes if like else ()
    variable = reader.names.get(name)
    function = reader.functions.get(name)
    if name in codes:
        return Term(LITERAL, TEXT, value=name)
    if variable is not None:
        return Term(NAME, variable.kind, value=name, codes=variable.codes)
    if function is not None and function.names == () and not function.options:
        return Term(CALL, function.kind, value=name)
    if name.lower() in ("true", "false"):
        return Term(LITERAL, FLAG, value=name.lower() == "true")
    # An unknown Chinese word where free text is expected probably lacks its quotes, so the refusal suggests them.
    texts = {name: f'"{name}"'} if like and like.kind is TEXT and not codes and not name.isascii() else {}
    raise reader.text.unknown(node, name, codes or reader.names, texts | reader.list_meanings())


def _read_attribute(reader: _Reader, node: ast.Attribute, _like: Like) -> Term:
    """Refuse “log.field” outside the brackets of a function."""
    name = ast.unparse(node)
    meanings = reader.list_meanings()
    raise reader.text.unknown(node, name, (), meanings) if name in meanings else reader.text.not_allowed(node)


def _read_unary(reader: _Reader, node: ast.UnaryOp, _like: Like) -> Term:
    if isinstance(node.op, ast.Not):
        return Term("not", FLAG, (reader.require(node.operand, Variable(FLAG)),))
    if not isinstance(node.op, ast.USub):
        raise reader.text.not_allowed(node)
    return Term("negative", NUMBER, (reader.require(node.operand, Variable(NUMBER)),))


def _read_arithmetic(reader: _Reader, node: ast.BinOp, _like: Like) -> Term:
    """Convert an arithmetic operation to a `Term`.

    It may combine two numbers, add days to or subtract days from a date, or subtract one date from another.
    """
    sign = ARITHMETIC.get(type(node.op))
    if sign is None:
        raise reader.text.not_allowed(node)
    left = reader.read(node.left)
    right = reader.read(node.right)
    if sign == "-" and left.kind is right.kind is DAY:
        return Term("days", NUMBER, (right, left))
    reader.check(node.left, left, *((NUMBER, DAY) if sign in "+-" else (NUMBER,)))
    return Term(sign, left.kind, (left, reader.check(node.right, right, NUMBER)))


def _read_joined(reader: _Reader, node: ast.BoolOp, _like: Like) -> Term:
    tests = tuple(reader.require(part, Variable(FLAG)) for part in node.values)
    return Term("and" if isinstance(node.op, ast.And) else "or", FLAG, tests)


def _read_comparison(reader: _Reader, node: ast.Compare, _like: Like) -> Term:
    if len(node.ops) > 1:
        raise reader.text.refused(
            node, N_("Column {column} compares more than two values."), N_("Join two with “and”.")
        )
    sign = node.ops[0]
    other = node.comparators[0]
    if isinstance(sign, ast.In | ast.NotIn):
        return _read_search(reader, node.left, other, inside=isinstance(sign, ast.In))
    if type(sign) not in COMPARISONS:
        raise reader.text.not_allowed(node)
    left = reader.check(node.left, reader.read(node.left), NUMBER, TEXT, FLAG, DAY)
    return Term(COMPARISONS[type(sign)], FLAG, (left, _read_compared(reader, other, left)))


def _read_compared(reader: _Reader, node: ast.expr, left: Term) -> Term:
    """Convert what `left` is compared with. It must have the same type, and must not be the empty value ""."""
    term = reader.require(node, left)
    if term.operator == LITERAL and term.value is None:
        raise reader.text.refused(node, N_("Column {column} compares with nothing."), N_("Ask with empty(…) instead."))
    return term


def _read_search(reader: _Reader, sought: ast.expr, among: ast.expr, *, inside: bool) -> Term:
    """Convert an `in` test: membership as in `grade in (A, B)`, or containment as in `"危房" in remark`.

    A single code in brackets is accepted too, although Python does not parse it as a tuple.
    """
    chosen = reader.names.get(sought.id) if isinstance(sought, ast.Name) else None
    whole = reader.names.get(among.id) if isinstance(among, ast.Name) else None
    is_code = chosen is not None and ast.unparse(among) in chosen.codes
    # A variable on the right is searched in, unless its name is also a code of the variable on the left.
    if whole is not None and not is_code:
        term = _read_contains(reader, [among, sought], None)
        return term if inside else Term("not", FLAG, (term,))
    left = reader.check(sought, reader.read(sought), NUMBER, TEXT, FLAG, DAY)
    parts = among.elts if isinstance(among, ast.Tuple | ast.List) else [among]
    listed = [_read_compared(reader, part, left) for part in parts]
    return Term("in" if inside else "not in", FLAG, (left, *listed))


def _read_contains(reader: _Reader, nodes: Sequence[ast.expr], _like: Like) -> Term:
    whole = reader.check(nodes[0], reader.read(nodes[0]), TEXT, SEVERAL)
    return Term("contains", FLAG, (whole, reader.require(nodes[1], Variable(TEXT, whole.codes))))


def _read_choice(reader: _Reader, nodes: Sequence[ast.expr], like: Like) -> Term:
    """Convert the three arguments of `if(test, a, b)` to a `Term`."""
    test = reader.require(nodes[0], Variable(FLAG))
    then = reader.check(nodes[1], reader.read(nodes[1], like), NUMBER, TEXT, FLAG, DAY)
    codes = then.codes or (like.codes if like else ())
    if then.operator == LITERAL and then.value is None:  # An empty value takes the type of the other result.
        otherwise = reader.check(nodes[2], reader.read(nodes[2], like), NUMBER, TEXT, FLAG, DAY)
    else:
        otherwise = reader.require(nodes[2], Variable(then.kind, codes))
    return Term("if", otherwise.kind, (test, replace(then, kind=otherwise.kind), otherwise), codes=codes)


def _read_call(reader: _Reader, node: ast.Call, like: Like) -> Term:
    """Convert a call of one of the caller's functions, or else of a built-in one, to a `Term`."""
    name = node.func.id if isinstance(node.func, ast.Name) else ""
    function = reader.functions.get(name)
    if function is None:
        return _read_built_in(reader, node, "if" if name == IF else name, like)
    options = {keyword.arg or "": reader.text.whole(keyword.value) for keyword in node.keywords}
    for option in options.keys() - set(function.options):
        raise reader.text.unknown(node, option, function.options)
    if function.names is None:
        return Term(CALL, function.kind, tuple(map(reader.read, node.args)), name, options=options)
    target = _read_target(reader, node, name, function.names, function.options)
    result = function.results.get(target, Variable(function.kind))
    return Term(CALL, result.kind, value=name, codes=result.codes, target=target, options=options)


def _read_target(reader: _Reader, node: ast.Call, name: str, allowed: Collection[str], options: Collection[str]) -> str:
    """Return the named argument of a call such as `done(signed)`, or "" if the function `name` takes none."""
    targets = [ast.unparse(part) for part in node.args]
    if targets and not allowed and options:
        rule = N_("The number at column {column} needs its name.")
        remedy = N_("Write {name}({option}=30).")
        raise reader.text.refused(node.args[0], rule, remedy, name=name, option=min(options))
    if targets and targets[0] not in allowed:
        raise reader.text.unknown(node.args[0], targets[0], allowed)
    expected_count = 1 if allowed else 0
    if len(targets) != expected_count:
        raise reader.text.refused(node, N_("The brackets at column {column} must contain one name."), ALLOWED)
    return "".join(targets)


def _read_built_in(reader: _Reader, node: ast.Call, name: str, like: Like) -> Term:
    """Convert a call of a `BUILT_IN` function to a `Term`.

    Refuse an unknown function. If it is a spreadsheet function, suggest its equivalent in this formula language.
    """
    if name not in BUILT_IN:
        known = [*reader.functions, *BUILT_IN]
        meant = OF_SPREADSHEETS.get(name.lower(), "")
        raise reader.text.unknown(node, name, known, {name: meant} if meant in known else {})
    count, rule = _ARGUMENTS[name]
    if node.keywords or len(node.args) < count or (len(node.args) > count and name not in ("min", "max")):
        raise reader.text.refused(node, rule, N_("Separate them with commas."))
    if name in ("if", "contains"):
        return (_read_choice if name == "if" else _read_contains)(reader, node.args, like)
    wanted = Variable(NUMBER if name in ("min", "max") else DAY)
    return Term(name, NUMBER, tuple(reader.require(part, wanted) for part in node.args))


@cache
def _node_readers() -> Mapping[type[ast.expr], Callable[[_Reader, Any, Like], Term]]:
    """Return the function that converts each type of syntax node to a `Term`."""
    return {
        ast.Constant: _read_constant,
        ast.Name: _read_name,
        ast.Attribute: _read_attribute,
        ast.UnaryOp: _read_unary,
        ast.BinOp: _read_arithmetic,
        ast.BoolOp: _read_joined,
        ast.Compare: _read_comparison,
        ast.IfExp: lambda reader, node, like: _read_choice(reader, [node.test, node.body, node.orelse], like),
        ast.Call: _read_call,
    }
