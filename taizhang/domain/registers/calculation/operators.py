"""The SQL for the operators of formulas, which gives the same results as `taizhang.kernel.rules.terms`.

Each operand appears only once in the SQL, so that a query grows no faster than its formula.
"""

from collections.abc import Mapping, Sequence
from decimal import ROUND_HALF_UP, Decimal
from typing import Any

from django.db.models import BooleanField, DateField, DecimalField, ExpressionWrapper, Field, Func, Q, TextField, Value

from taizhang.kernel.rules.formulas import DAY, FLAG, NUMBER, SEVERAL, TEXT
from taizhang.kernel.rules.terms import LARGEST_RESULT, MOST_DAYS, Term

SUMMED_PLACES = 10  # The decimal places to which a sum is rounded, so that three thirds make one.
type Built = Any  # A database expression. Django has no common type for all of them.
COLUMNS: Mapping[type, Field[Any, Any]] = {
    NUMBER: DecimalField(max_digits=60, decimal_places=18),
    TEXT: TextField(),
    FLAG: BooleanField(),
    DAY: DateField(),
}
ZERO = Value(Decimal(0), output_field=COLUMNS[NUMBER])
# LEAST and GREATEST ignore NULL. So an unknown operand is made the winning value, and turned back into NULL afterwards.
WITHIN = "NULLIF(NULLIF(LEAST(GREATEST({{}}, -{limit}), {limit}), {limit}), -{limit})"
EXTREMES = {"min": ("LEAST", "'-Infinity'::numeric"), "max": ("GREATEST", "'Infinity'::numeric")}
HOLDS = "COALESCE({}, false)"
TEMPLATES = {
    "+": "({} + {})",
    "-": "({} - {})",
    "*": "({} * {})",
    "/": "({} / NULLIF({}, 0))",
    "negative": "(0 - {})",
    "not": f"(NOT {HOLDS})",
    "if": "(CASE WHEN {} THEN {} ELSE {} END)",
    "days": "(-({} - {}))::numeric",
    "years": "(-EXTRACT(YEAR FROM AGE({}, {})))::numeric",
}


class SqlTemplate(Func):
    """A database expression built from a fixed SQL string, in which each {} stands for an operand.

    Values are always passed as parameters, never put into the string.
    """

    def __init__(self, sql: str, *operands: Built, output_field: Field[Any, Any]) -> None:
        super().__init__(*operands, output_field=output_field)
        self.sql = sql

    def as_sql(self, compiler: Any, connection: Any, *args: Any, **context: Any) -> tuple[str, tuple[Any, ...]]:
        """Return the SQL with the compiled operands substituted, and their parameters."""
        compiled = [compiler.compile(operand) for operand in self.get_source_expressions()]
        parameters = tuple(parameter for _sql, parameters in compiled for parameter in parameters)
        return self.sql.format(*(f"({sql})" for sql, _parameters in compiled)), parameters


def round_places(number: Decimal, places: int) -> Decimal:
    """Round `number` half up to `places` decimals, leaving it as it is if it has fewer."""
    last = Decimal(1).scaleb(-places)
    number = +number  # The unary plus rounds the number to the precision of the decimal context.
    return number.quantize(last, ROUND_HALF_UP) if int(number.as_tuple().exponent) < -places else number


def build_sql(sql: str, kind: type, *operands: Built) -> Built:
    """Return a database expression of the formula type `kind`, with `operands` substituted for each {} in `sql`."""
    return SqlTemplate(sql, *operands, output_field=COLUMNS[kind])


def build_literal(value: Any, kind: type) -> Built:
    """Return `value` as an SQL literal cast to the formula type `kind`, so that 1 / 2 is not an integer division."""
    name = {NUMBER: "numeric", TEXT: "text", FLAG: "boolean", DAY: "date"}[kind]
    return build_sql(f"{{}}::{name}", kind, Value(value, output_field=COLUMNS[kind]))


def build_operation(term: Term, operands: Sequence[Built]) -> Built:
    """Return the SQL expression that applies the operator of a formula `term` to `operands`."""
    return build_sql(_write_test(term) or _write_value(term, len(operands)), term.kind, *operands)


def _write_value(term: Term, count: int) -> str:
    if term.operator in EXTREMES:
        function, unknown = EXTREMES[term.operator]
        return f"NULLIF({function}({', '.join([f'COALESCE({{}}, {unknown})'] * count)}), {unknown})"
    if term.kind is DAY and term.operator in ("+", "-"):
        return f"({{}} {term.operator} trunc({WITHIN.format(limit=MOST_DAYS)})::integer)"
    return TEMPLATES[term.operator]


def _write_test(term: Term) -> str:
    """Return the SQL template for a comparison or logical `term`, which is never NULL, or "" for other terms."""
    if term.kind is not FLAG or term.operator in TEMPLATES:
        return ""
    first = term.operands[0].kind
    others = ["{}"] * (len(term.operands) - 1)
    if term.operator in ("and", "or"):
        return HOLDS.format(f" {term.operator} ".join(["{}", *others]))
    if term.operator == "contains":
        return HOLDS.format("{} ? {}" if first is SEVERAL else "strpos({}, {}) > 0")
    if term.operator in ("in", "not in"):
        return HOLDS.format(f"{{}} {term.operator} ({', '.join(others) or 'NULL'})")
    order = ' COLLATE "C"' if first is TEXT else ""  # Compare by code point, as Python does.
    return HOLDS.format(f"{{}} {term.operator.replace('==', '=')} {{}}{order}")


def limit_result(number: Built) -> Built:
    """Wrap the SQL expression `number` so that it is NULL if it is too large."""
    return build_sql(WITHIN.format(limit=LARGEST_RESULT), NUMBER, number)


def is_true(flag: Built) -> Q:
    """Return a filter that matches if the boolean SQL expression `flag` is true. NULL counts as false."""
    return Q(build_sql(HOLDS, FLAG, flag))


def as_flag(condition: Q) -> Built:
    """Convert the filter `condition` into a boolean SQL expression."""
    return ExpressionWrapper(condition, output_field=BooleanField())
