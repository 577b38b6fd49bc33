"""Read the columns of days; what leaves a whole column open, such as months without a day, is asked once."""

import re
from calendar import monthrange
from collections import defaultdict
from collections.abc import Hashable, Sequence
from datetime import date
from enum import StrEnum
from typing import Any

from django.utils.translation import gettext

from taizhang.core.import_questions import LEAVE_EMPTY, Answers, Question
from taizhang.domain.imports.cells import ask_date_order, shorten_cell
from taizhang.domain.imports.date_orders import DAY_FIRST, find_date_orders
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.imports.rows import NAMED, STEP, ColumnRule, EntryReading, EntryRow, Finding, Verdict
from taizhang.domain.registers.imports.tables.periods import find_period
from taizhang.domain.registers.values.validation import TEN_YEARS
from taizhang.kernel.errors import Refused
from taizhang.kernel.tables.cells import ShownMonth, identify_cell, shown_text
from taizhang.kernel.tables.values import KnownDay, no_day, read_day
from taizhang.kernel.tables.vocabulary import plain_word

FIRST = "first"  # of the month
ORDER_UNKNOWN = "imports.day-or-month"
WITHOUT_YEAR = re.compile(r"(?:1[0-2]|0?[1-9])(?:[./-][0-3]?\d|月份?(?:[0-3]?\d[日号]?|[底末])?(?:[之以]?前)?)")
DEADLINE = re.compile(r"(.+?[\d月日号])份?([底末])?(?:[之以]?前)?")


class Gap(StrEnum):
    """What a cell leaves open; the key of the question is this word, a colon and the key of the column."""

    DAY = "months"
    ORDER = "order"
    YEAR = "year"


def settle_days(
    reading: EntryReading, rows: Sequence[EntryRow], key: str, field: FieldDefinition
) -> tuple[ColumnRule, list[Finding]]:
    """Return how a column of days is read. For a step each cell means a day, a verdict or a refusal."""
    table = rows[0].table
    known = {**find_date_orders(table, table.head.columns), **reading.answers}
    answers = {gap.value: known.get(f"{gap}:{key}", "") for gap in Gap}
    meant: dict[Hashable, Any] = {}
    gaps: defaultdict[Gap, list[str]] = defaultdict(list)
    for row in rows:
        if (cell := identify_cell(row.cells[key])) not in meant:
            meant[cell] = _settle_cell(row.cells[key], field, answers, reading.today, is_step=key.startswith(STEP))
        if isinstance(meant[cell], Gap):
            gaps[meant[cell]].append(shorten_cell(shown_text(row.cells[key])))
    year = find_period(table, reading.answers).year or reading.today.year
    questions = [_ask(gap, key, table.head.title(key), field, cells, year) for gap, cells in gaps.items()]
    settled = {cell: Verdict.OPEN if isinstance(day, Gap) else day for cell, day in meant.items() if day is not None}
    return ColumnRule(field, meant=settled, asked=tuple(question.key for question in questions)), [*questions]


def _settle_cell(cell: Any, field: FieldDefinition, answers: Answers, today: date, *, is_step: bool) -> Any:
    """Return what a cell means; None where its field reads it, or finds that it does not fit, by itself."""
    lacks_year = isinstance(cell, str) and bool(WITHOUT_YEAR.fullmatch(plain_word(cell)))  # 6月30日
    if lacks_year and not answers[Gap.YEAR].isdecimal():
        return _settle_gap(Gap.YEAR, field, answers)
    completed = f"{answers[Gap.YEAR]}年{plain_word(cell)}" if lacks_year else cell
    try:
        day = _read_day(completed, today, answers[Gap.ORDER])
    except Refused as refused:
        return _settle_unreadable(refused, field)
    if day.month_only and field.type is FieldType.DAY:  # 2018年6月
        return _settle_month(day.day, field, answers, is_step=is_step)
    if is_step:
        return day.day
    return str(day) if lacks_year or _needs_rewriting(cell, answers) else None


def _settle_gap(gap: Gap, field: FieldDefinition, answers: Answers) -> Gap | Verdict:
    """Return a gap that no answer fills, so that it is asked about, unless the user leaves such cells unread."""
    if answers[gap] != LEAVE_EMPTY:
        return gap
    return Verdict.NOTHING if field.strict else Verdict.AS_WRITTEN


def _settle_unreadable(refused: Refused, field: FieldDefinition) -> Gap | Refused | Verdict:
    if refused.code == ORDER_UNKNOWN:  # 05/06/2018
        return Gap.ORDER
    return refused if field.strict else Verdict.AS_WRITTEN  # 待定


def _settle_month(first: date, field: FieldDefinition, answers: Answers, *, is_step: bool) -> date | Gap | Verdict:
    if answers[Gap.DAY] != FIRST:
        return _settle_gap(Gap.DAY, field, answers)
    return ShownMonth(first.year, first.month, 1) if is_step else first


def _needs_rewriting(cell: Any, answers: Answers) -> bool:
    """Return whether a field could not read a text alone: a deadline such as 2018年6月底, or one in a chosen order."""
    if not isinstance(cell, str):
        return False
    return bool(answers[Gap.ORDER]) or shown_text(cell).endswith(("前", "底", "末"))


def _read_day(cell: Any, today: date, order: str) -> KnownDay:
    """Read a day, also as deadlines are written: 2018年6月30日前, 2018年6月底."""
    if isinstance(cell, float) and WITHOUT_YEAR.fullmatch(shown_text(cell)):
        raise no_day(shown_text(cell))  # 10.12 is hardly December 2010, and 10.1 may be 10.10
    match = DEADLINE.fullmatch(cell.strip()) if isinstance(cell, str) else None
    day = read_day(match[1] if match else cell, today + TEN_YEARS, day_first=order == DAY_FIRST if order else None)
    if match and match[2] and day.month_only:
        return KnownDay(day.day.replace(day=monthrange(day.day.year, day.day.month)[1]))
    return day


def _ask(gap: Gap, key: str, title: str, field: FieldDefinition, cells: Sequence[str], year: int) -> Question:
    if gap is Gap.ORDER:
        return ask_date_order(key, title, cells[0], len(cells))
    if gap is Gap.YEAR:
        text = gettext("“%(title)s” has no year in %(count)s rows. Which year is meant?")
        options = [(str(offered), str(offered)) for offered in (year, year - 1, year + 1)]
    else:
        text = gettext("“%(title)s” has only a month in %(count)s rows. Should the first day of the month be used?")
        options = [(FIRST, gettext("Yes, the first of the month"))]
    options.append((LEAVE_EMPTY, gettext("Leave these days out") if field.strict else gettext("Keep it as written")))
    text %= {"title": title, "count": len(cells)}
    return Question(f"{gap}:{key}", text, len(cells), tuple(options), example="、".join(cells[:NAMED]))
