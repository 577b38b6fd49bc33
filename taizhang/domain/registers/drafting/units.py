"""The type and unit of a drafted column, taken from the user's choice, from the sheet, or from a question.

`resolve_column` is the entry point. `column.choice(...)` is what the user chose for this column, `column.unit` is the
unit that applies to it in the sheet, and `column.named_units` are all that the sheet mentions. `find_factor` returns a
value only for units of yuan, such as 万元 (10,000 yuan), and so also serves as the test for money.

If a unit is unclear, the column gets a provisional one, and `asked` holds the key of a question that `ask_units` builds
later. For example, amounts in a file that names no unit are drafted as yuan, with the one question `UNIT` for all such
columns. If the sheet names several units of money, each unclear column gets its own question.
"""

from collections.abc import Collection, Iterator, Sequence
from itertools import islice

from django.utils.translation import gettext, pgettext

from taizhang.core.import_questions import Answers, Question
from taizhang.domain.imports.table_views import Options
from taizhang.domain.registers.columns.columns import DraftColumn, SheetColumn
from taizhang.domain.registers.columns.digits import may_be_short_days
from taizhang.domain.registers.columns.evidence import guess_kind, is_counted, is_summed
from taizhang.domain.registers.columns.headings import ends_with, heading_contains, list_units, pattern
from taizhang.domain.registers.columns.kinds import ColumnKind
from taizhang.domain.registers.imports.cells.amounts import UNIT, YUAN, find_unit_column
from taizhang.domain.registers.imports.rows import refuse_answer
from taizhang.kernel.tables.units import FOREIGN, find_factor, find_unit
from taizhang.kernel.tables.values import names_unit

# The answers about a column's unit that are not names of units.
PERCENT = "%"
PLAIN = "none"
AS_TEXT = "-"
KINDS_OF_ANSWERS = {PERCENT: ColumnKind.PERCENT, PLAIN: ColumnKind.NUMBER, AS_TEXT: ColumnKind.TEXT}


def resolve_column(column: SheetColumn, answers: Answers, *, is_typed: bool = True) -> DraftColumn:
    """Decide a column's type and unit, preferring the user's choice of type, then of unit, and then a guess.

    `is_typed=False` ignores the user's choice of type. It is used for a column that merges all months, where that
    choice is just "monthly".
    """
    chosen = column.choice("type") if is_typed else ""
    unit = column.choice("unit")
    require_among(column.answer_key("type"), chosen, list_kinds(column))
    require_among(column.answer_key("unit"), unit, dict(list_unit_options(column)))
    if chosen:
        return _settle_unit(column, ColumnKind(chosen), unit, answers, is_chosen=True)
    if column.month:
        return DraftColumn(column, ColumnKind.MONTHLY)
    if unit:
        return _infer_kind_from_unit(column, unit)
    kind = guess_kind(column)
    # The user has given the column a meaning, so it is stored even though the guess would leave it out.
    if kind is ColumnKind.NONE and column.choice("meaning"):
        kind = ColumnKind.TEXT
    return _settle_unit(column, kind, "", answers, is_chosen=False)


def list_kinds(column: SheetColumn) -> list[ColumnKind]:
    """Return the types that the user can choose for a column. The monthly type requires a month in the heading."""
    impossible = {ColumnKind.NONE} if column.month else {ColumnKind.NONE, ColumnKind.MONTHLY}
    return [kind for kind in ColumnKind if kind not in impossible]


def list_unit_options(column: SheetColumn) -> Options:
    """Return the options for the unit of a numeric column, including "No unit" and "Text, as written"."""
    units = dict.fromkeys(filter(None, (*list_units(), column.unit, *column.named_units, PERCENT)))
    return (*((unit, unit) for unit in units), (PLAIN, gettext("No unit")), (AS_TEXT, gettext("Text, as written")))


def require_among(key: str, answer: str, allowed: Collection[str]) -> None:
    """Raise `Refused` if the `answer` to the import question `key` is neither empty nor in `allowed`."""
    if answer and answer not in allowed:
        raise refuse_answer(key, answer, allowed)


def _infer_kind_from_unit(column: SheetColumn, unit: str) -> DraftColumn:
    """Return a column of the type that its unit implies."""
    if unit in KINDS_OF_ANSWERS:
        return DraftColumn(column, KINDS_OF_ANSWERS[unit])
    return DraftColumn(column, ColumnKind.MONEY if find_factor(unit) else ColumnKind.NUMBER, unit)


def _settle_unit(column: SheetColumn, kind: ColumnKind, unit: str, answers: Answers, *, is_chosen: bool) -> DraftColumn:
    """Return the `DraftColumn` for `column` with the type `kind`, working out its unit.

    `is_chosen` is true if the user chose that type.
    """
    if kind is ColumnKind.MONEY:
        return _settle_money(column, unit, answers, is_chosen=is_chosen)
    if kind is not ColumnKind.NUMBER:
        return DraftColumn(column, kind)
    if not is_chosen and _is_unclear(column):
        return DraftColumn(column, kind, asked=column.answer_key("unit"))
    # Money fields hold yuan, so an amount in a foreign currency is a plain number with that unit.
    currency = column.unit if column.unit.endswith(FOREIGN) and not is_counted(column) else ""
    return DraftColumn(column, kind, "" if unit in KINDS_OF_ANSWERS else unit or currency)


def _settle_money(column: SheetColumn, chosen: str, answers: Answers, *, is_chosen: bool) -> DraftColumn:
    """Return the `DraftColumn` for a money column, working out its unit.

    If the unit is unknown, the result's `asked` holds the key of the question to ask the user.
    """
    named = [unit for unit in column.named_units if find_factor(unit)]
    of_rows = islice(find_unit_column(column.sources[0].table)[1].values(), 1)
    # The first unit of money wins: the user's choice, the column's own, that written in its cells, the first in a
    # column of units, and the only one that the sheet names.
    known = (chosen, column.unit, _find_unit_of_cells(column), *of_rows, *(named if len(named) == 1 else ()))
    if unit := next((unit for unit in known if find_factor(unit)), ""):
        return DraftColumn(column, ColumnKind.MONEY, unit)
    if not column.cells:
        return DraftColumn(column, ColumnKind.MONEY)
    if named or is_chosen:
        return DraftColumn(column, ColumnKind.MONEY, YUAN, asked=column.answer_key("unit"))
    if not answers.get(UNIT):
        return DraftColumn(column, ColumnKind.MONEY, YUAN, asked=UNIT)
    require_among(UNIT, answers[UNIT], dict(list_unit_options(column)))
    return _infer_kind_from_unit(column, answers[UNIT])


def _find_unit_of_cells(column: SheetColumn) -> str:
    """Return the unit written in a column's first amount, or "" unless every amount is written with a unit."""
    amounts = [text for text in column.words.values() if pattern("nonzero").search(text)]
    if not amounts or not all(map(names_unit, amounts)):
        return ""
    factor = find_factor(find_unit(amounts[0]))
    return next((unit for unit in list_units() if find_factor(unit) == factor), YUAN)


def _is_unclear(column: SheetColumn) -> bool:
    """Return whether the user must be asked if a numeric column holds money or percentages.

    That is the case if the sheet mentions such units, but the column's heading names none.
    """
    if not any(unit == PERCENT or find_factor(unit) for unit in (*column.named_units, column.unit)):
        return False
    if find_unit(column.heading) or pattern("measure").search(column.heading):
        return False
    is_rate = heading_contains("change", column.heading) or ends_with("rate", column.heading)
    return is_rate or (is_summed(column) and not is_counted(column))


def ask_units(columns: Sequence[DraftColumn]) -> Iterator[Question]:
    """Yield a question for each column with an unclear unit, and one for all amounts of a file without any unit."""
    for key in dict.fromkeys(drafted.asked for drafted in columns if drafted.asked):
        unclear_columns = [drafted.column for drafted in columns if drafted.asked == key]
        number = next(
            (text for text in unclear_columns[0].texts if pattern("nonzero").search(text)), unclear_columns[0].texts[0]
        )
        titles = "、".join(f"“{column.heading or column.sources[0].title}”" for column in unclear_columns)
        text = gettext("What is %(number)s below %(titles)s?") % {"number": number, "titles": titles}
        if named := unclear_columns[0].named_units:
            hint = gettext("The sheet names these units: %(units)s.") % {"units": "、".join(named)}
        else:
            hint = gettext("The file names no unit.")
        yield Question(
            key,
            f"{text} {hint}",
            sum(len(unclear_column.cells) for unclear_column in unclear_columns),
            _list_answers(unclear_columns[0], number),
        )


def ask_short_days(columns: Sequence[DraftColumn]) -> Iterator[Question]:
    """Yield a question for each column of short numbers that may be dates.

    Only text can be the default, because it keeps the cells as they are written.
    """
    kinds = (ColumnKind.TEXT, ColumnKind.NUMBER, ColumnKind.MONEY)
    for drafted in (drafted for drafted in columns if drafted.kind in kinds and drafted.column.sources):
        column = drafted.column
        if may_be_short_days(column) and not (column.choice("type") or column.choice("unit")):
            number = next(filter(str.isdecimal, column.texts))
            text = gettext("What is %(number)s below %(titles)s?") % {"number": number, "titles": f"“{column.heading}”"}
            options = [
                (ColumnKind.TEXT.value, gettext("Store it as text, as written")),
                (ColumnKind.DAY.value, gettext("A date")),
                (ColumnKind.NUMBER.value, gettext("%(number)s, without a unit") % {"number": number}),
            ]
            if drafted.kind is ColumnKind.MONEY:
                options.append((ColumnKind.MONEY.value, pgettext("column", "Amount")))
            usual = drafted.kind.value if drafted.kind is ColumnKind.TEXT else ""
            yield Question(column.answer_key("type"), text, len(column.cells), tuple(options), usual=usual)


def _list_answers(column: SheetColumn, number: str) -> Options:
    """Return the options for a question about a column's unit, each labelled with the sample `number` in that unit."""
    named = [unit for unit in column.named_units if unit != PERCENT]
    has_money = any(map(find_factor, named))
    amounts = [(unit, f"{number} {unit}") for unit in (*named, *(() if has_money else list_units("usual")))]
    # A column with a chosen type is asked about only if that type is money, so only units of money are offered.
    if column.choice("type"):
        return tuple(answer for answer in amounts if find_factor(answer[0]))
    percentage = [(PERCENT, f"{number}%")] if column.named_units or column.unit else []
    plain = (PLAIN, gettext("%(number)s, without a unit") % {"number": number})
    return (*percentage, *amounts, plain, (AS_TEXT, gettext("Store it as text, as written")))
