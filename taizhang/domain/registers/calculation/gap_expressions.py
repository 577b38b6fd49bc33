"""Build SQL for the periods whose reports an entry lacks, as arrays of their first days.

`gaps.py` does the same calculation in Python.
"""

from datetime import date
from typing import Any

from django.contrib.postgres.expressions import ArraySubquery
from django.contrib.postgres.fields import ArrayField
from django.db.models import Case, DateField, Exists, F, Q, Subquery, When
from django.db.models.functions import Coalesce, Greatest, Least

from taizhang.domain.registers.calculation.expressions import EntryExpressions
from taizhang.domain.registers.calculation.gaps import ONE_DAY, find_last_day
from taizhang.domain.registers.calculation.operators import Built, SqlTemplate, build_literal, build_sql, is_true
from taizhang.domain.registers.definitions.register import LogDefinition
from taizhang.domain.registers.definitions.reports import (
    find_beginning_step,
    is_continuous,
)
from taizhang.domain.registers.models import has_ended
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period
from taizhang.kernel.rules.formulas import DAY, FLAG

LENGTHS = {
    PeriodKind.YEAR: "1 year",
    PeriodKind.HALF: "6 months",
    PeriodKind.QUARTER: "3 months",
    PeriodKind.MONTH: "1 month",
}
# The series runs backwards from a day with which a period begins. OFFSET keeps each bound from being calculated twice.
OWED = """ARRAY(
    SELECT first_on::date
    FROM (SELECT {{}} AS begins_on, {{}} AS ends_on, {{}} AS reported OFFSET 0) AS work,
        generate_series({{}}::timestamp, work.begins_on - {length}, -{length}) AS first_on
    WHERE first_on >= {{}} AND first_on + {length} > work.begins_on AND first_on + {length} <= work.ends_on
        AND NOT EXISTS (SELECT FROM unnest(work.reported) AS day WHERE day >= first_on AND day < first_on + {length})
)"""


def select_missing(
    expressions: EntryExpressions, log: LogDefinition, since: date = date.min, until: date = date.max
) -> Built:
    """Return the SQL array of the ended periods between `since` and `until` for which `log` has no report."""
    return _select_owed(expressions, log, build_literal(min(expressions.on, until) + ONE_DAY, DAY), since)


def has_periods(periods: Built) -> Q:
    """Return a filter for the rows in which the SQL array `periods` is not empty."""
    return is_true(build_sql("cardinality({}) > 0", FLAG, periods))


def _select_owed(expressions: EntryExpressions, log: LogDefinition, before: Built, since: date) -> Built:
    kind = log.every or PeriodKind.MONTH
    length = f"interval '{LENGTHS[kind]}'"
    return SqlTemplate(
        OWED.format(length=length),
        _select_beginning(expressions, log),
        Least(before, *_list_ends(expressions, log)),
        ArraySubquery(expressions.find_rows(log.code).order_by().values("on")),
        build_literal(Period.containing(expressions.on, kind).first, DAY),
        build_literal(since, DAY),
        output_field=ArrayField(DateField()),
    )


def _select_beginning(expressions: EntryExpressions, log: LogDefinition) -> Built:
    first_row = _select_row_day(expressions, log, "on")
    if not is_continuous(expressions.definition):
        return first_row
    step = find_beginning_step(expressions.definition, log)
    if not step:
        return Least(first_row, F("opened_on"))
    new_year = build_sql("date_trunc('year', {}::timestamp)::date", DAY, F("opened_on"))
    begun_on = Greatest(Coalesce(expressions.day(step), F("opened_on")), new_year)
    return Least(first_row, Case(When(Exists(expressions.find_taken(step)), then=begun_on)))


def _list_ends(expressions: EntryExpressions, log: LogDefinition) -> list[Any]:
    """Return SQL expressions for each day that could end an entry's obligation to report in `log`.

    An expression that does not apply to an entry is NULL, which `LEAST` ignores.
    """
    definition = expressions.definition
    closing = expressions.find_taken(*(code for code, step in definition.steps.items() if step.closes))
    ends = [
        build_literal(min(find_last_day(definition, expressions.on), expressions.on) + ONE_DAY, DAY),
        Case(When(has_ended(expressions.on), then=F("ended_on"))),
    ]
    is_closed = has_ended(expressions.on)
    if any(step.closes for step in definition.steps.values()):
        ends.append(Subquery(closing.order_by("on").values("on")[:1]))
        is_closed |= Q(Exists(closing))
    if not is_continuous(definition):
        ends.append(
            Case(When(is_closed, then=build_literal(date.min, DAY)), default=_select_row_day(expressions, log, "-on"))
        )
    return ends


def _select_row_day(expressions: EntryExpressions, log: LogDefinition, order: str) -> Built:
    return Subquery(expressions.find_rows(log.code).order_by(order).values("on")[:1])
