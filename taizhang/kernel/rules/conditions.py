"""Parse the conditions of rule packs, which are a small, safe subset of Python's expressions."""

import ast
import difflib
import warnings
from collections.abc import Mapping
from dataclasses import dataclass

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.rules.expressions import (
    ORDERINGS,
    Arithmetic,
    Comparison,
    Fact,
    Flag,
    Literal,
    Name,
    Opposite,
    Term,
    Test,
    Together,
    Values,
)

DEEPEST = 10
OPERATORS: Mapping[type[ast.AST], str] = {
    ast.Lt: "<",
    ast.LtE: "<=",
    ast.Eq: "==",
    ast.NotEq: "!=",
    ast.GtE: ">=",
    ast.Gt: ">",
    ast.In: "in",
    ast.NotIn: "not in",
    ast.Add: "+",
    ast.Sub: "-",
    ast.Mult: "*",
}
ALLOWED = N_(
    "Use only and, or, not, comparisons, “in” with a list in brackets, whole numbers, quoted words and known facts."
)
LONGEST = 500


class TermReader:
    """A parser for the values in a rule's condition. It refuses unsupported syntax, naming the column."""

    def __init__(self, text: str, facts: Mapping[str, Fact]) -> None:
        self._lines = text.encode().splitlines() or [b""]
        self._facts = facts

    def term(self, node: ast.expr, depth: int) -> Term:
        """Read a value: a literal, a fact, or arithmetic of whole numbers."""
        self.not_deeper(node, depth)
        if isinstance(node, ast.Constant) and isinstance(node.value, bool | int | str):
            return Literal(node.value)
        if isinstance(node, ast.Name):
            return self._fact(node)
        if isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.USub):
            operand = self._number(node.operand, depth + 1)
            return (
                Literal(-int(operand.value)) if isinstance(operand, Literal) else Arithmetic(Literal(0), "-", operand)
            )
        if isinstance(node, ast.BinOp) and type(node.op) in OPERATORS:
            left = self._number(node.left, depth + 1)
            right = self._number(node.right, depth + 1)
            return Arithmetic(left, OPERATORS[type(node.op)], right)
        raise self.not_allowed(node)

    def _number(self, node: ast.expr, depth: int) -> Term:
        """Parse a term of a condition, and refuse it unless it is a whole number."""
        term = self.term(node, depth)
        if term.kind is not int:
            raise self.refused(
                node,
                N_("Only whole numbers can be added, subtracted or multiplied. Column {column} is not a whole number."),
                ALLOWED,
                "not_a_number",
            )
        return term

    def _fact(self, node: ast.Name) -> Name:
        """Look up a fact that a condition names. Refuse an unknown name, suggesting the closest known one."""
        if node.id in self._facts:
            return Name(node.id, self._facts[node.id])
        near = difflib.get_close_matches(node.id, self._facts, n=1)
        raise self.refused(
            node,
            N_("“{name}” at column {column} is not a fact of an organisation."),
            N_("Did you mean “{near}”?") if near else N_("Available facts: {known}."),
            "unknown_fact",
            name=node.id,
            near="".join(near),
            known=", ".join(sorted(self._facts)),
        )

    def check_code(self, name: Name, literal: Literal, node: ast.expr) -> None:
        """Refuse `literal` if the fact `name` has a list of allowed codes that does not include it."""
        if name.fact.names and literal.value not in name.fact.names:
            raise self.refused(
                node,
                N_("“{value}” at column {column} is not a code of “{name}”."),
                N_("Available codes: {known}."),
                "unknown_code",
                value=literal.value,
                name=name.name,
                known=", ".join(name.fact.names),
            )

    def not_deeper(self, node: ast.expr, depth: int) -> None:
        """Refuse a condition that is nested more than `DEEPEST` levels deep."""
        if depth > DEEPEST:
            raise self.refused(
                node,
                N_("The condition has more than {limit} levels of nesting at column {column}."),
                N_("Use fewer levels of nesting."),
                "too_deep",
                limit=DEEPEST,
            )

    def unlike(self, node: ast.expr) -> Refused:
        """Build the refusal for comparing values of different types, or ordering values that are not numbers."""
        return self.refused(
            node,
            N_("Column {column} compares values that have different types or cannot be put in order."),
            N_("Compare numbers with numbers and codes (in quotes) with codes; only numbers can be more or less."),
            "unlike",
        )

    def not_allowed(self, node: ast.expr) -> Refused:
        """Build the refusal for syntax that a condition may not contain."""
        return self.refused(
            node, N_("Column {column} contains something that is not allowed in a condition."), ALLOWED, "not_allowed"
        )

    def refused(self, node: ast.expr, rule: str, remedy: str, reason: str, **values: object) -> Refused:
        """Build a `Refused` whose `column` value is the position of `node`, counted in characters from 1."""
        line = self._lines[min(node.lineno, len(self._lines)) - 1]
        column = len(line[: node.col_offset].decode(errors="ignore")) + 1
        return Refused(rule, remedy, code=f"conditions.{reason}", column=column, **values)


@dataclass(frozen=True)
class Condition:
    """A rule's “applies if” condition, which tests an organisation's facts and can explain the result."""

    text: str
    test: Test

    @classmethod
    def parse(cls, text: str, facts: Mapping[str, type | Fact]) -> Condition:
        """Parse a condition that may use `facts`. Refuse unsupported syntax, naming the column."""
        text = text.strip()
        if len(text) > LONGEST:
            raise Refused(
                N_("A condition can have up to {limit} characters. This one has {length}."),
                N_("Shorten it, or use fewer conditions for this requirement."),
                code="conditions.too_long",
                limit=LONGEST,
                length=len(text),
                column=LONGEST + 1,
            )
        known_facts = {name: fact if isinstance(fact, Fact) else Fact(fact) for name, fact in facts.items()}
        return cls(text, _TestReader(TermReader(text, known_facts)).test(parse_expression(text), 1))

    def holds(self, values: Values) -> bool:
        """Check whether the condition is true for an organisation's facts in `values`. Refuse if one is missing."""
        return self.test.holds(values)

    def why(self, values: Values, lang: str) -> str:
        """Return a text in `lang` that lists the facts which decide the condition, such as “有支委会：否”."""
        reasons = self.test.reasons(values, wanted=True)
        stated = dict.fromkeys(reason.words(values, lang) for reason in reasons)
        return ("；" if lang.startswith("zh") else "; ").join(stated)

    def words(self, lang: str) -> str:
        """Describe the condition in `lang`, using the labels of its facts and codes, such as “适用于党委、党总支”."""
        return self.test.words(lang)

    def names(self) -> frozenset[str]:
        """Return the names of the facts that the condition uses."""
        return frozenset(name.name for name in self.test.facts())


def parse_expression(text: str) -> ast.expr:
    """Parse `text` as a Python expression. Refuse a syntax error, naming the column."""
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            return ast.parse(text, mode="eval").body
    except SyntaxError as error:
        column = min(error.offset or len(text) + 1, len(text) + 1)  # Python gives the offset 0 for the end of the text.
    except ValueError, RecursionError, MemoryError:
        column = 1
    raise Refused(
        N_("The condition cannot be read: something is wrong at column {column}."),
        N_('Write it like: level == "S" and formal_members >= 7.'),
        code="conditions.syntax",
        column=column,
    )


@dataclass(frozen=True)
class _TestReader:
    """A converter from Python's syntax tree to the `Test` classes of `expressions.py`."""

    terms: TermReader

    def test(self, node: ast.expr, depth: int) -> Test:
        """Convert a node that must be true or false to a `Test`."""
        self.terms.not_deeper(node, depth)
        if isinstance(node, ast.BoolOp):
            parts = tuple(self.test(operand, depth + 1) for operand in node.values)
            return Together(parts, every=isinstance(node.op, ast.And))
        if isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not):
            return Opposite(self.test(node.operand, depth + 1))
        if isinstance(node, ast.Compare):
            return self._comparison(node, depth)
        term = self.terms.term(node, depth)
        if term.kind is not bool:
            raise self.terms.refused(
                node,
                N_("Column {column} gives a value, not a yes or no."),
                N_("Compare it with another value."),
                "not_a_test",
            )
        return Flag(term)

    def _comparison(self, node: ast.Compare, depth: int) -> Test:
        """Convert a comparison. A chain such as `3 <= formal_members < 7` becomes its links joined by `and`."""
        links: list[Comparison] = []
        left = self.terms.term(node.left, depth + 1)
        for place, (sign, right) in enumerate(zip(node.ops, node.comparators, strict=True)):
            if type(sign) not in OPERATORS:
                raise self.terms.not_allowed(right)
            if OPERATORS[type(sign)] in ("in", "not in"):
                if place or len(node.ops) > 1:
                    raise self.terms.not_allowed(right)
                return self._membership(left, OPERATORS[type(sign)], right)
            links.append(self._link(left, OPERATORS[type(sign)], right, depth))
            left = self.terms.term(right, depth + 1)
        return links[0] if len(links) == 1 else Together(tuple(links), every=True)

    def _link(self, left: Term, sign: str, node: ast.expr, depth: int) -> Comparison:
        """Build a comparison of two terms, which must have the same type. Only numbers can be ordered."""
        right = self.terms.term(node, depth + 1)
        if left.kind is not right.kind or (sign in ORDERINGS and left.kind is not int):
            raise self.terms.unlike(node)
        for name, other in ((left, right), (right, left)):
            if isinstance(name, Name) and isinstance(other, Literal):
                self.terms.check_code(name, other, node)
        return Comparison(left, sign, right)

    def _membership(self, left: Term, sign: str, node: ast.expr) -> Comparison:
        """Build an `in` or `not in` comparison, whose right side must be a tuple of literals."""
        if not isinstance(node, ast.Tuple) or not node.elts:
            raise self.terms.refused(
                node,
                N_("“in” at column {column} must be followed by a list in brackets."),
                N_('Write it like: category in ("A", "B").'),
                "list_needed",
            )
        literals: list[Literal] = []
        for element in node.elts:
            literal = self.terms.term(element, 1)
            if not isinstance(literal, Literal):
                raise self.terms.not_allowed(element)
            if literal.kind is not left.kind:
                raise self.terms.unlike(element)
            if isinstance(left, Name):
                self.terms.check_code(left, literal, element)
            literals.append(literal)
        return Comparison(left, sign, tuple(literals))
