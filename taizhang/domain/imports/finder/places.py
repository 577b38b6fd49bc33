"""Find the column that names each row's organisation, by checking its cells against the known organisations."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any, Protocol

from taizhang.domain.imports.finder.directory import KnownOrganization
from taizhang.domain.imports.finder.names import core_name
from taizhang.kernel.tables.cells import cell_text, is_empty
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.vocabulary import choices, plain_word, row_words

MOST_WORDS = 200  # How many distinct cells of a column are examined.
LONGEST_NAME = 60
# The share of the distinct cells that must name known organisations. The others may be misspelt or new.
KNOWN_SHARE = 0.6
BRANCH_NAME = re.compile(r"\w{1,40}(?:支部|总支)(?:委员会)?")
OTHER_PLACES = (
    "住",
    "户",
    "籍",
    "出生",
    "来自",
    "流",
    "转",
    "地址",
    "帮",
    "包",
    "联系",
    "结对",
    "驻",
    "共建",
)  # Words in a heading that indicate some other place, such as a home address or a partner village.
# Words in the heading of a column that names an organisation's ancestor, from the nearest level up.
ABOVE_WORDS = ("总支", "社区", "村", "单位", "党委", "工委", "工)委", "街道", "镇", "乡")


class ParsedRow(Protocol):
    """The interface of an imported row: its number, and its parsed values by item key."""

    number: int
    values: dict[str, Any]


def column_texts(table: Table, column: int) -> dict[int, str]:
    """Return the texts of a column by row number. A ditto mark (“as above”) repeats the previous text."""
    texts: dict[int, str] = {}
    last = ""
    for entry in table.entries:
        row = table.sheet.rows[entry.number - 1]
        cell: Any = row[column] if column < len(row) else None
        if isinstance(cell, str) and not is_empty(cell):
            word = plain_word(cell)
            last = last if word in choices("ditto") else cell_text(cell)
            if last and word not in choices("nothing"):
                texts[entry.number] = last
    return texts


def unread_columns(table: Table) -> Iterator[tuple[int, str]]:
    """Yield the index and heading of each column of `table` that has not been assigned to a field (item)."""
    read = {column for places in table.head.columns.values() for column in places}
    yield from (
        (column, title) for column, title in enumerate(table.head.titles) if column not in read and column in table.span
    )


def find_place_column(table: Table, is_known: Callable[[str], bool]) -> int | None:
    """Return the unassigned column that mostly contains names of known organisations, or None."""
    shares: dict[int, float] = {}
    for column, title in unread_columns(table):
        words = list(dict.fromkeys(column_texts(table, column).values()))[:MOST_WORDS]
        if words and not table.choice("meaning", column) and not any(sign in title for sign in OTHER_PLACES):
            shares[column] = sum(len(word) <= LONGEST_NAME and is_known(word) for word in words) / len(words)
    best = max(shares, key=lambda column: shares[column], default=None)
    return best if best is not None and shares[best] >= KNOWN_SHARE else None


def list_columns_above(table: Table, own: int | None) -> list[int]:
    """List the columns that name the ancestors of the organisations in column `own`, the nearest level first."""
    titles = {column: plain_word(title) for column, title in enumerate(table.head.titles) if column != own}
    places = {column: title for column, title in titles.items() if not any(sign in title for sign in OTHER_PLACES)}
    return list(dict.fromkeys(column for word in ABOVE_WORDS for column, title in places.items() if word in title))


def columns_like_places(table: Table) -> Iterator[str]:
    """Yield the headings of unassigned columns in which most values end like the name of a locality or organisation."""
    endings = tuple(row_words("sections"))
    for column, title in unread_columns(table):
        words = set(column_texts(table, column).values())
        if title and words and sum(plain_word(word).endswith(endings) for word in words) > len(words) / 2:
            yield title


def names_other_branch(text: str, organization: KnownOrganization) -> bool:
    """Check whether `text` is the name of a branch, known or not, but neither of `organization` nor of one above it."""
    if not BRANCH_NAME.fullmatch(plain_word(text)):
        return False
    names = (known.name for known in (organization, *organization.all_above()))
    return not any(core_name(name).endswith(core_name(text)) for name in names)


def assign_place_column(rows: Iterable[ParsedRow], table: Table, key: str, column: int) -> None:
    """Treat `column` of an imported `table` as the field `key`, and copy its texts into the values of `rows`."""
    table.head.columns[key] = (column,)
    table.unread = tuple(heading for heading in table.unread if heading != table.head.titles[column])
    texts = column_texts(table, column)
    for row in rows:
        if row.number in texts:
            row.values[key] = texts[row.number]


def fill_down(rows: Iterable[ParsedRow], key: str) -> None:
    """Fill each missing value of the field `key` in `rows` from the nearest row above that has one.

    Lists often write a township or village only beside the first of its rows.
    """
    above = ""
    for row in rows:
        above = row.values.get(key) or above
        if above:
            row.values[key] = above


def detect_place_column(
    rows: Sequence[ParsedRow], table: Table, keys: Sequence[str], is_known: Callable[[str], bool]
) -> None:
    """Find the column that names the rows' organisations by its contents, and assign it to the field `keys[0]`.

    Do nothing if one of the fields `keys` already names a known organisation. This way a heading alone never decides
    which organisation a row belongs to.
    """
    texts = (row.values[key] for row in rows for key in keys if key in row.values)
    if any(map(is_known, dict.fromkeys(texts))):
        return
    column = find_place_column(table, is_known)
    if column is not None:
        assign_place_column(rows, table, keys[0], column)
