"""Show an import as the table that the office sent: what each column became, and old and new values."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext

ADDED, CHANGED, UNCHANGED, GONE = "added", "changed", "unchanged", "gone"


@dataclass(frozen=True, slots=True)
class PreviewColumn:
    """A column as the file heads it, and what it became: “金额，万元”, “文字”, or empty when it is not read."""

    title: str
    meaning: str = ""
    unit: str = ""  # of its numbers: 万元, %


@dataclass(frozen=True, slots=True)
class PreviewCell:
    """A cell as it will stand; `before` is the value that it replaces, None where nothing changes."""

    text: str
    before: str | None = None


@dataclass(frozen=True, slots=True)
class PreviewRow:
    """A row of the file, or an entry that the file lacks (`gone`, number 0)."""

    number: int  # as the sheet counts, from 1
    state: str  # ADDED, CHANGED, UNCHANGED or GONE
    cells: tuple[PreviewCell, ...]


@dataclass(frozen=True, slots=True)
class SumCheck:
    """A total that the sheet states, beside what was read."""

    title: str  # of the column
    stated: str
    read: str
    agrees: bool
    row: int = 0


@dataclass(frozen=True, slots=True)
class PreviewTable:
    """A table of a file. `rows` holds the first of each state; `counts` has all."""

    label: str  # file and sheet, where there are several
    columns: tuple[PreviewColumn, ...]
    rows: tuple[PreviewRow, ...]
    counts: dict[str, int]
    sums: tuple[SumCheck, ...] = ()
    left_out: tuple[str, ...] = ()  # sentences: hidden rows, notes, a second table


def count_states(states: Iterable[str]) -> dict[str, int]:
    """Return how many rows have each state."""
    counts = dict.fromkeys((ADDED, CHANGED, UNCHANGED, GONE), 0)
    for state in states:
        counts[state] += 1
    return counts


def show_samples(samples: Mapping[str, Sequence[Any]], counts: Mapping[str, int]) -> PreviewTable:
    """Return the table of a kind that shows first rows only: name, code, organisation and what changes."""
    rows = [(state, each) for state in (ADDED, CHANGED, UNCHANGED) for each in samples.get(state, ())]
    titles = {"name": gettext("Name"), "code": gettext("Identity number or code")}
    titles |= {"where": gettext("Organisation it belongs to"), "what": gettext("What changes")}
    used = [key for key in titles if any(getattr(each, key) for _state, each in rows)]
    return PreviewTable(
        "",
        tuple(PreviewColumn(titles[key]) for key in used),
        tuple(
            PreviewRow(each.row, state, tuple(PreviewCell(getattr(each, key)) for key in used)) for state, each in rows
        ),
        {**count_states(()), **counts},
    )


def summarize_tables(tables: Sequence[Mapping[str, Any]]) -> dict[str, list[Any]]:
    """Return the tables of a preview for programs, with what changes, what was left out and the sums on their own."""
    changes = [
        {
            "sheet": table["label"],
            "row": row["number"],
            "column": column["title"],
            "before": cell["before"],
            "now": cell["text"],
        }
        for table in tables
        for row in table["rows"]
        for column, cell in zip(table["columns"], row["cells"], strict=False)
        if cell["before"] is not None
    ]
    left_out = [{"sheet": table["label"], "message": words} for table in tables for words in table["left_out"]]
    sums = [{"sheet": table["label"], **each} for table in tables for each in table["sums"]]
    return {"tables": list(tables), "changes": changes, "left_out": left_out, "sums": sums}
