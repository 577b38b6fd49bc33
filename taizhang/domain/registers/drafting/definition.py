"""The definition file of a drafted register, and the code of the field or step that each column becomes."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from taizhang.domain.registers.columns.columns import DraftColumn, SheetColumn
from taizhang.domain.registers.columns.fields import dump_definition, make_codes, make_labels, write_type
from taizhang.domain.registers.columns.headings import added_word, pattern
from taizhang.domain.registers.columns.kinds import ColumnKind
from taizhang.domain.registers.drafting.basis import Basis
from taizhang.domain.registers.drafting.drafts import Draft
from taizhang.domain.registers.drafting.ownership import Ownership
from taizhang.domain.registers.drafting.steps import name_step
from taizhang.kernel.tables.vocabulary import plain_heading

# Codes for the parts of a definition that are not named after a column.
FINISHED = "finished"
LOG = "monthly"
SECTION = "section"
PERIOD = "period"
LONGEST_STEP = 60  # The maximum number of characters in a step's label.
MONTHLY = {ColumnKind.MONEY: "monthly_money", ColumnKind.NUMBER: "monthly_number"}


def write_definition(draft: Draft, basis: Basis) -> str:
    """Return the YAML definition of the drafted register, with a field for each column that is stored."""
    codes = name_columns(draft)
    fields = [*([draft.period] if draft.period else []), *(drafted for drafted in draft.columns if drafted.is_field)]
    content: dict[str, Any] = {
        "register": basis.code,
        "version": 1,
        "title": {"zh": basis.title},
        "basis": {"document": basis.document},
        "valid": {"from": basis.starts_on.isoformat(), "to": basis.ends_on.isoformat()},
        "of": "organization",
        **_write_ownership(draft.ownership),
        **_write_key(draft, codes),
        "fields": _write_fields(fields, codes, draft.key),
    }
    if basis.cap_basis:
        content["cap_basis"] = basis.cap_basis
    for code, because in basis.reasons.items():
        content["fields"][code]["asked_because"] = because
    if draft.is_sensitive:
        content["sensitive"] = True
    if steps := _write_steps(draft, codes):
        content["steps"] = steps
    if draft.monthly:
        content["logs"] = {LOG: _write_log(draft.monthly, codes)}
    return dump_definition(content).replace(" ''\n", "\n")


def name_columns(draft: Draft) -> dict[SheetColumn, str]:
    """Return the code of the field or step that each column becomes."""
    fields = [drafted.column for drafted in draft.columns if drafted.is_field and drafted.column.sources]
    steps = [drafted.column for drafted in draft.columns if drafted.kind is ColumnKind.STEP]
    monthly = [drafted.column for drafted in draft.monthly]
    codes = dict(
        zip(fields, make_codes((field_column.heading for field_column in fields), (SECTION, PERIOD)), strict=True)
    )
    codes |= {column: FINISHED if column is steps[-1] else f"step_{place}" for place, column in enumerate(steps, 1)}
    codes |= zip(monthly, make_codes(column.heading for column in monthly), strict=True)
    codes |= {drafted.column: SECTION for drafted in draft.columns if not drafted.column.sources}
    return codes | ({draft.period.column: PERIOD} if draft.period else {})


def _write_ownership(ownership: Ownership) -> dict[str, Any]:
    written: dict[str, Any] = {"kept_by": [kind.value for kind in ownership.fillers.kinds]}
    if ownership.issuer:
        written["issued_by"] = ownership.issuer
    if ownership.column:
        written["owner_column"] = ownership.column.sources[0].title
    return written


def _write_key(draft: Draft, codes: Mapping[SheetColumn, str]) -> dict[str, Any]:
    period = {"period": PERIOD} if draft.period else {}
    if not draft.key:
        return {"journal": True, **period}
    key = [codes[column] for column in draft.key]
    return {"key": key[0] if len(key) == 1 else key, **period}


def _write_fields(
    columns: Sequence[DraftColumn], codes: Mapping[SheetColumn, str], key: Sequence[SheetColumn]
) -> dict[str, Any]:
    return {
        codes[drafted.column]: {"label": {"zh": label}, **write_type(drafted, is_key=[drafted.column] == list(key))}
        for drafted, label in zip(columns, make_labels(columns), strict=True)
    }


def _write_steps(draft: Draft, codes: Mapping[SheetColumn, str]) -> dict[str, Any]:
    """Build the `steps` section of a drafted definition, in column order.

    The last step closes an entry, and is due on the date in the draft's deadline column.
    """
    steps = [drafted.column for drafted in draft.columns if drafted.kind is ColumnKind.STEP]
    names = (name_step(step) or pattern("day_word").sub("", plain_heading(step.heading)) for step in steps)
    written = {
        codes[step]: dict[str, Any](label={"zh": (name or step.heading)[:LONGEST_STEP]})
        for step, name in zip(steps, names, strict=True)
    }
    if steps:
        written[FINISHED] |= {**({"due": codes[draft.deadline]} if draft.deadline else {}), "closes": True}
    return written


def _write_log(columns: Sequence[DraftColumn], codes: Mapping[SheetColumn, str]) -> dict[str, Any]:
    """Build the definition of the monthly log, with a field for each group of month columns."""
    fields = {}
    for drafted in columns:
        heading = drafted.column.heading or added_word(MONTHLY.get(drafted.kind, "monthly_other"))
        named = replace(drafted, column=replace(drafted.column, heading=heading))
        fields[codes[drafted.column]] = {"label": {"zh": make_labels([named])[0]}, **write_type(drafted)}
    return {"label": {"zh": added_word("monthly")}, "every": "month", "fields": fields}
