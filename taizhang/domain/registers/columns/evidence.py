"""Guess the type of a spreadsheet column from its cells and heading.

The type must store the cells without loss. Among the types that do, the heading decides.

`guess_kind` first tries the kinds that need no comparison, in this order: running numbers, identity numbers, telephone
numbers and flags. Otherwise `_list_candidates` proposes kinds, and `SheetColumn.rate` gives the share of cells that
each would store. The highest share wins, and the earlier candidate wins a tie. If none fits, the column is a choice or
text.

For example, the cells 120 and 85.5 fit both money and a plain number. They are money under 金额（元） (amount in yuan),
and a number under 面积（亩） (area in mu).

The names passed to `ends_with`, `heading_contains`, `is_called` and `pattern` select word lists and regular expressions
in `headings.toml`.
"""

from collections.abc import Callable, Iterator
from datetime import date, time, timedelta
from itertools import pairwise
from typing import Any

from taizhang.domain.registers.columns.columns import SheetColumn, has_identity_number
from taizhang.domain.registers.columns.digits import guess_digits, is_recent_serial
from taizhang.domain.registers.columns.headings import ends_with, heading_contains, is_called, pattern
from taizhang.domain.registers.columns.kinds import ColumnKind
from taizhang.domain.registers.values.validation import TEN_YEARS
from taizhang.kernel.tables.cells import readable_text, shown_text
from taizhang.kernel.tables.units import find_factor, find_unit
from taizhang.kernel.tables.values import is_percentage, names_unit
from taizhang.kernel.tables.vocabulary import plain_heading
from taizhang.kernel.text.characters import normalize_code

# The limits for proposing a choice field: the number of options, and the length of each.
FEW_OPTIONS = 12
LONGEST_OPTION = 20
ROWS_AN_OPTION = 3  # The fewest rows for each distinct word, on average, for the words to count as options.
FEWEST_CONTACTS = 3
LONGEST_CONTACT = 24  # The longest text that counts as a name with a telephone number.
TICKS = frozenset("√✓✔☑")


def guess_kind(column: SheetColumn) -> ColumnKind:
    """Return the most plausible kind for a column: the candidate that fits most cells, or else choice or text."""
    if not column.cells:
        return _guess_by_heading(column.heading)
    if is_numbering(column) and has_only_running_numbers(column):
        return ColumnKind.NONE
    # This applies even if many numbers are invalid, because a text field would store all of them unencrypted.
    if _is_identity(column):
        return ColumnKind.IDENTITY
    if _has_contacts(column):  # Telephone numbers must not be stored unencrypted either.
        return ColumnKind.PHONE
    if _is_flag(column):
        return ColumnKind.FLAG
    rates = {kind: column.rate(kind, is_stated=_is_stated(kind, column)) for kind in _list_candidates(column)}
    if any(rates.values()):
        return max(rates, key=rates.__getitem__)
    return ColumnKind.CHOICE if _is_choice(column) else ColumnKind.TEXT


def is_numbering(column: SheetColumn) -> bool:
    """Return whether a column's heading says that it holds running row numbers, which vary from file to file."""
    return is_called("numbering", plain_heading(column.heading))


def is_summed(column: SheetColumn) -> bool:
    """Return whether it is meaningful to sum a column's numbers, judging by its heading."""
    return not any(ends_with(words, column.heading) for words in ("unsummed", "code", "day"))


def is_counted(column: SheetColumn) -> bool:
    """Return whether a column's heading says that it counts or measures something other than money."""
    return ends_with("count", column.heading) or bool(pattern("measure").search(column.heading))


def _guess_by_heading(heading: str) -> ColumnKind:
    """Guess the kind of an empty column from its heading.

    Columns for identity and phone numbers must be recognised now, so that values entered later are encrypted.
    """
    if is_called("numbering", plain_heading(heading)):
        return ColumnKind.NONE
    if ends_with("identity", heading):
        return ColumnKind.IDENTITY
    return ColumnKind.PHONE if _is_personal_phone(heading) else ColumnKind.TEXT


def _list_candidates(column: SheetColumn) -> Iterator[ColumnKind]:
    """Yield the kinds that may fit a column, in order of preference for breaking ties."""
    if _is_phone(column):
        yield ColumnKind.PHONE
    if not _would_lie_ahead(column):
        yield from _list_times(column)
    if _is_mostly(is_percentage, column) or column.unit == "%":
        yield ColumnKind.PERCENT
    elif _is_mostly(lambda cell: names_unit(shown_text(cell)), column):
        yield ColumnKind.MONEY
    # Bare digits may be days, months or identifiers. For identifiers no numeric kind is proposed, so that they remain
    # text.
    elif kind := guess_digits(column):
        if kind is not ColumnKind.TEXT:
            yield kind
    elif _may_be_number(column):
        yield ColumnKind.MONEY if _is_money(column) else ColumnKind.NUMBER


def _is_stated(kind: ColumnKind, column: SheetColumn) -> bool:
    """Return whether `kind` is numeric and the column's heading names a unit, as in 金额（元） or 面积（亩）."""
    is_number = kind in (ColumnKind.MONEY, ColumnKind.NUMBER, ColumnKind.PERCENT)
    return is_number and bool(find_unit(column.heading) or pattern("measure").search(column.heading))


def _list_times(column: SheetColumn) -> Iterator[ColumnKind]:
    """Yield the date and time kinds that may fit a column. Bare digits are otherwise left to `guess_digits`."""
    is_headed = ends_with("day", column.heading)
    # Some of the days in a column may have lost their format.
    is_dated = any(map(_is_dated, column.sample)) and _is_mostly(
        lambda cell: _is_dated(cell) or is_recent_serial(shown_text(cell), column.today), column
    )
    if is_dated or (is_headed and not pattern("measure").search(column.heading)):
        yield from (ColumnKind.DAY, ColumnKind.MOMENT)
    if is_dated or ends_with("month", column.heading) or (is_headed and _is_mostly(_has_year, column)):
        yield ColumnKind.MONTH
    if _is_mostly(_is_clock, column):
        is_length = ends_with("duration", column.heading) or any(isinstance(cell, timedelta) for cell in column.sample)
        if not is_length and (is_headed or isinstance(column.cells[0], time)):
            yield ColumnKind.TIME
        elif is_length:
            yield ColumnKind.DURATION


def _would_lie_ahead(column: SheetColumn) -> bool:
    """Return whether a column's heading implies past dates, but a two-digit year in it would parse as future."""
    if not heading_contains("past", column.heading):
        return False
    years = (int(match[1]) for text in column.words if (match := pattern("short_year").match(text)))
    # The year is compared modulo 100, and counts as future if it is one of the next ten.
    return any(0 < (year - column.today.year) % 100 <= TEN_YEARS.days // 365 for year in years)


def _is_mostly(holds: Callable[[Any], bool], column: SheetColumn) -> bool:
    return 2 * sum(map(holds, column.sample)) > len(column.sample)


def _is_dated(cell: Any) -> bool:
    return isinstance(cell, date) or (
        isinstance(cell, str) and _has_year(cell) and not pattern("number").fullmatch(cell.strip())
    )


def _has_year(cell: Any) -> bool:
    return bool(pattern("year").search(shown_text(cell)))


def _is_clock(cell: Any) -> bool:
    return isinstance(cell, time | timedelta) or bool(pattern("clock").search(shown_text(cell)))


def has_only_running_numbers(column: SheetColumn) -> bool:
    """Return whether a column holds only running numbers, which may restart at 1 in each section."""
    texts = [readable_text(cell).strip() for cell in column.cells]
    if not all(map(pattern("count").fullmatch, texts)):
        return False
    numbers = list(map(int, texts))
    return all(number in (1, before + 1) for before, number in pairwise(numbers))


def _is_identity(column: SheetColumn) -> bool:
    """Return whether most cells are identity numbers. Other 18-digit codes count only if the heading says so."""
    is_number = pattern("identity").fullmatch if heading_contains("identity", column.heading) else _is_identity_number
    return _is_mostly(lambda cell: bool(is_number(normalize_code(shown_text(cell)))), column)


def _is_identity_number(text: str) -> bool:
    return bool(pattern("identity").fullmatch(text)) and has_identity_number(text)


def _is_phone(column: SheetColumn) -> bool:
    """Return whether a column may hold personal telephone numbers. An office's landlines do not count."""
    if _is_mostly(_has_mobile_number, column):
        return not ends_with("code", column.heading) and not ends_with("open", column.heading)
    return _is_personal_phone(column.heading)


def _has_contacts(column: SheetColumn) -> bool:
    """Return whether most cells of a column contain a mobile phone number.

    Unless the heading mentions a telephone, the column must have several cells, and they must be short, such as a name
    with a number.
    """
    if ends_with("phone", column.heading):
        return _is_mostly(_has_mobile_number, column)
    if len(column.cells) < FEWEST_CONTACTS or ends_with("code", column.heading):
        return False
    return _is_mostly(lambda cell: len(shown_text(cell)) <= LONGEST_CONTACT and _has_mobile_number(cell), column)


def _has_mobile_number(cell: Any) -> bool:
    return bool(pattern("mobile").search(shown_text(cell)))


def _is_personal_phone(heading: str) -> bool:
    return ends_with("personal_phone", heading) and not heading_contains("office", heading)


def _is_flag(column: SheetColumn) -> bool:
    """Return whether a column holds only yes or no. With a third word it is a choice instead."""
    words = column.words.keys()
    # A column with a single word is a flag only if its heading asks a question, or if the word is a tick.
    is_asked = heading_contains("asked", column.heading) or len(words) > 1 or words <= TICKS
    if not is_asked or len(words) > FEW_OPTIONS or any(map(str.isdecimal, words)):
        return False
    rate = column.rate(ColumnKind.FLAG)
    # Under a heading that asks a question, it is enough that most cells are a yes or a no.
    return rate == 1 or (rate > 0 and heading_contains("asked", column.heading))


def _may_be_number(column: SheetColumn) -> bool:
    """Return whether a column may hold quantities, rather than codes, years, or dates written like 3.30."""
    if is_numbering(column) or ends_with("code", column.heading) or ends_with("phone", column.heading):
        return False
    is_year = ends_with("year", column.heading) and all(map(pattern("only_year").fullmatch, column.words))
    if is_year or ends_with("date", column.heading):
        return False
    # Under a heading that ends like a date and has no brackets, a decimal point suggests a date. Under any other, very
    # long numbers suggest codes.
    is_time = ends_with("day", column.heading) and not pattern("brackets").search(column.heading)
    unlikely = pattern("point" if is_time else "long_number")
    return not _is_mostly(lambda cell: bool(unlikely.search(shown_text(cell))), column)


def _is_money(column: SheetColumn) -> bool:
    """Return whether a column's numbers are money. A money unit stated for the sheet does not apply to counts."""
    # A unit in the heading decides by itself, and so does a unit of the column that is not money.
    if find_unit(column.heading) or (column.unit and find_factor(column.unit) is None):
        return find_factor(column.unit) is not None
    is_other = is_counted(column) or heading_contains("change", column.heading)
    return not is_other and (heading_contains("money", column.heading) or find_factor(column.unit) is not None)


def _is_choice(column: SheetColumn) -> bool:
    """Return whether a column repeats a few short words that could be options.

    Columns of people, places, periods, years or sizes do not qualify, because their values keep changing.
    """
    words = column.words
    if not 1 < len(words) <= FEW_OPTIONS or len(column.cells) < ROWS_AN_OPTION * len(words):
        return False
    is_word = all(len(word) <= LONGEST_OPTION and not pattern("digit").search(word) for word in words)
    return is_word and not any(ends_with(kind, column.heading) for kind in ("somebody", "name", "open", "day"))
