"""Build the page of one import: its counts, its questions, and the sheet's own tables."""

import re
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from typing import Any

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.imports import storage
from taizhang.domain.orgs.imports.preview import UNCHANGED
from taizhang.domain.orgs.models import ImportRun, ImportUndo
from taizhang.domain.orgs.models.import_run import ImportState

NUMBER = re.compile(r"-?\d+(?:\.\d+)?")
MOST_VISIBLE = 8  # columns; in a wider table each changed row names what changes
FROM_ITS_PAGE = ("register", "organization")  # answered by the page from which a file was sent, or by its destination
MOST_SUMS = 4  # columns of which the agreeing total is named
MOST_BUTTONS = 6  # answers that are buttons; more are a list to choose from


def show_tables(tables: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return the tables of a preview without empty columns, the unchanged rows apart."""
    return [_show_table(table) for table in tables]


def _show_table(table: Mapping[str, Any]) -> dict[str, Any]:
    filled = [place for place, _column in enumerate(table["columns"]) if _is_filled(table["rows"], place)]
    columns = [{**table["columns"][place]} for place in filled]
    for column in columns:
        column["align"] = "end" if column.get("unit") else "start"
    rows = [
        {**row, "cells": [_show_cell(row["cells"][place], table["columns"][place].get("unit", "")) for place in filled]}
        for row in table["rows"]
    ]
    named = (place for place in range(len(columns)) if _holds_names(rows, place))
    for row in rows:
        changed = (column["title"] for column, cell in zip(columns, row["cells"], strict=True) if is_changed(cell))
        row["changed"] = "、".join(changed) if len(filled) > MOST_VISIBLE else ""
    return {
        **table,
        "columns": columns,
        "name": next(named, 0),
        "rows": [row for row in rows if row["state"] != UNCHANGED],
        "unchanged": [row for row in rows if row["state"] == UNCHANGED],
    }


def is_changed(cell: Mapping[str, Any]) -> bool:
    """Return whether a cell replaces a value."""
    return cell["before"] is not None


def _is_filled(rows: Sequence[Mapping[str, Any]], place: int) -> bool:
    return any(row["cells"][place]["text"] or is_changed(row["cells"][place]) for row in rows)


def _holds_names(rows: Sequence[Mapping[str, Any]], place: int) -> bool:
    """Check whether a column can say which row it is; running numbers change from month to month."""
    texts = [row["cells"][place]["text"] for row in rows]
    return all(text and not text.isdecimal() for text in texts)


def _show_cell(cell: Mapping[str, Any], unit: str) -> dict[str, Any]:
    before = cell["before"] and _show_number(cell["before"], unit)
    return {"text": _show_number(cell["text"], unit), "before": before}


def _show_number(text: str, unit: str) -> str:
    """Return an amount with its thousands apart, a percentage with its sign, and anything else as it is."""
    if not unit or not NUMBER.fullmatch(text):
        return text
    return f"{text}%" if unit == "%" else f"{Decimal(text):,f}"


def show_questions(run: ImportRun, stored: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the questions about a file: the open ones first, then those that can be answered otherwise."""
    answered = [each for each in stored["answered"] if each["key"] not in FROM_ITS_PAGE]
    open_now = [
        {**question, "answer": run.answers.get(question["key"]) or question.get("usual", "")}
        for question in run.questions
        if question["key"] not in FROM_ITS_PAGE or run.kind != "register"
    ]
    return [
        {
            **each,
            "few": len(each["options"]) <= MOST_BUTTONS,
            "proposed_words": dict(each["options"]).get(each.get("proposed", ""), each.get("proposed", "")),
        }
        for each in (*open_now, *answered)
    ]


def count_changes(run: ImportRun, tables: Sequence[Mapping[str, Any]]) -> dict[str, int]:
    """Return how many rows are new, changed, unchanged and gone."""
    gone = sum(table["counts"].get("gone", 0) for table in tables)
    return {"rows": run.rows, "added": run.added, "changed": run.changed, "unchanged": run.unchanged, "gone": gone}


def show_sums(tables: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the totals that agree with what was read, one for each column, and all that do not."""
    sums = [_show_sum(each, table) for table in tables for each in table["sums"]]
    agreeing = {each["title"]: each["stated"] for each in sums if each["agrees"]}  # of several the last, which is whole
    return {
        "agreeing": list(agreeing.items())[:MOST_SUMS],
        "more": max(0, len(agreeing) - MOST_SUMS),
        "differing": [each for each in sums if not each["agrees"]],
    }


def _show_sum(total: Mapping[str, Any], table: Mapping[str, Any]) -> dict[str, Any]:
    unit = next((column.get("unit", "") for column in table["columns"] if column["title"] == total["title"]), "")
    return {**total, **{key: f"{Decimal(total[key]):,f} {unit}".strip() for key in ("stated", "read")}}


def leave_out_repeated(notes: Iterable[str], tables: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the notes that no table says itself."""
    said = tuple(words for table in tables for words in table["left_out"])
    return [note for note in notes if not (said and note.endswith(said))]


def read_stored(run: ImportRun) -> dict[str, Any]:
    """Return what is stored of a preview, with every part that the page shows; once it was written, its notes."""
    stored = {"notes": (), "tables": (), "answered": (), **storage.remembered(run)}
    if run.state == ImportState.APPLIED:
        stored["notes"] = ImportUndo.objects.filter(run=run).values_list("notes", flat=True).first() or ()
    return stored


def count_written(run: ImportRun) -> dict[str, int]:
    """Return how many accounts an import has opened, and how many posts it has filled."""
    entries = AuditEntry.objects.about(run.pk).filter(verb="imports.apply")
    applied = entries.first() if run.state == ImportState.APPLIED else None
    return {key: int(applied.details.get(key, 0)) if applied else 0 for key in ("accounts", "posts")}
