"""Write the definition file of a drafted register."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import chain, count
from typing import Any

import yaml

from taizhang.domain.orgs.spelling import syllables
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.drafting.codes import find_free_code
from taizhang.domain.registers.drafting.column_kind import ColumnKind
from taizhang.domain.registers.drafting.columns import Column
from taizhang.domain.registers.drafting.drafts import Draft, DraftColumn
from taizhang.domain.registers.drafting.evidence import guess_kind
from taizhang.domain.registers.drafting.steps import find_deadline, name_step
from taizhang.domain.registers.drafting.words import added_word
from taizhang.domain.registers.reader.limits import RESERVED, RESERVED_IN_LOGS
from taizhang.domain.registers.units import write_in_yuan
from taizhang.kernel.tables.units import find_unit
from taizhang.kernel.tables.vocabulary import plain_heading

LONGEST_CODE, LONGEST_LABEL = 30, 60
STEP = "finished"
KEEPERS = ("district", "street", "unit", "community")
MONTHLY = {ColumnKind.MONEY: "monthly_money", ColumnKind.NUMBER: "monthly_number"}


def write_definition(draft: Draft, document: str, today: date, ends_on: date | None = None) -> str:
    """Return the text of a definition with a field for each column that is kept, and a code that no register has.

    It is valid from the beginning of this year, by default until its end.
    """
    monthly = [column.column for column in draft.columns if column.kind is ColumnKind.MONTHLY]
    kept = [column for column in draft.columns if column.is_field or column.column.place == draft.key]
    codes = make_codes(column.column.heading for column in kept)
    key = codes[[column.column.place for column in kept].index(draft.key)]
    content: dict[str, Any] = {
        "register": find_free_code("-".join(syllables(draft.title))),
        "version": 1,
        "title": {"zh": draft.title},
        "basis": {"document": document},
        "valid": {"from": f"{today.year}-01-01", "to": (ends_on or date(today.year, 12, 31)).isoformat()},
        "of": "organization",
        "kept_by": list(KEEPERS),
        "key": key,
        "fields": {
            code: {"label": {"zh": name}, **write_type(column, is_key=code == key)}
            for code, name, column in zip(codes, make_labels(kept), kept, strict=True)
        },
    }
    if draft.private:
        content["sensitive"] = True
    if steps := _write_steps(draft, {column.column.place: code for column, code in zip(kept, codes, strict=True)}):
        content["steps"] = steps
    if monthly:
        content["logs"] = {"monthly": _write_log(monthly)}
    return dump_definition(content).replace(" ''\n", "\n")


def dump_definition(content: Mapping[str, Any]) -> str:
    """Return the content of a definition as the text of its file."""
    return yaml.safe_dump(content, allow_unicode=True, sort_keys=False, width=120, default_flow_style=False, indent=2)


def write_type(drafted: DraftColumn, *, is_key: bool = False) -> dict[str, Any]:
    """Write the type of a field; whatever the key holds, entries are called by its words, or by a masked number."""
    if is_key:
        kind = FieldType.IDENTITY if drafted.kind is ColumnKind.IDENTITY else FieldType.TEXT
        return {"type": kind.value, "required": True}
    written: dict[str, Any] = {"type": drafted.column.find_type(drafted.kind).value}
    if drafted.kind is ColumnKind.CHOICE:
        written["options"] = {code: {"zh": text} for code, text in drafted.column.options.items()}
    return written


def _write_steps(draft: Draft, codes: Mapping[int, str]) -> dict[str, Any]:
    """Write the step that ends an entry, due on the day that its deadline names."""
    step = next((drafted.column for drafted in draft.columns if drafted.kind is ColumnKind.STEP), None)
    if step is None:
        return {}
    others = [(drafted.column, drafted.kind) for drafted in draft.columns if drafted.column.place != draft.key]
    deadline = find_deadline(step, others)
    due = {"due": codes[deadline.place]} if deadline else {}
    return {STEP: {"label": {"zh": name_step(step)}, **due, "closes": True}}


def _write_log(columns: Sequence[Column]) -> dict[str, Any]:
    """Write the log that the columns of the months fill: a field for what each heading says besides the month."""
    groups: dict[str, list[Column]] = {}
    for column in columns:
        groups.setdefault(column.monthly or "", []).append(column)
    fields = {}
    for code, (words, months) in zip(make_codes(groups), groups.items(), strict=True):
        cells = tuple(cell for month in months for cell in month.cells)
        together = replace(months[0], heading=words, cells=cells, monthly=None)
        kind = guess_kind(together)
        named = replace(together, heading=words or added_word(MONTHLY.get(kind, "monthly_other")))
        fields[code] = {"label": {"zh": _name_unit(named, kind)}, "type": together.find_type(kind).value}
    return {"label": {"zh": added_word("monthly")}, "every": "month", "fields": fields}


def make_codes(headings: Iterable[str], taken: Iterable[str] = ()) -> list[str]:
    """Return a free name for each column that formulas can use."""
    codes: list[str] = []
    used = {*taken, *RESERVED, *RESERVED_IN_LOGS}
    for heading in headings:
        letters = "_".join(syllables(plain_heading(heading)))
        code = "".join(letter for letter in letters if letter.isascii() and (letter.isalnum() or letter == "_"))[
            :LONGEST_CODE
        ]
        code = code.strip("_").lower() if code[:1].isalpha() else f"field_{len(codes) + 1}"
        numbered = (f"{code}_{number}" for number in count(len(codes) + 1))
        codes.append(next(name for name in chain([code], numbered) if name not in used))
        used.add(codes[-1])
    return codes


def make_labels(columns: Iterable[DraftColumn]) -> list[str]:
    """Return the headings with the unit in which values are stored; those that read the same are numbered."""
    labels: list[str] = []
    seen: dict[str, int] = {}
    for column in columns:
        name = _name_unit(column.column, column.kind)[:LONGEST_LABEL]
        plain = plain_heading(name)
        seen[plain] = seen.get(plain, 0) + 1
        labels.append(name if seen[plain] == 1 else f"{name[: LONGEST_LABEL - 2]}{seen[plain]}")
    return labels


def _name_unit(column: Column, kind: ColumnKind) -> str:
    """Return the heading with the unit of what is stored; where the sheet names none, the import knows or asks."""
    heading = column.heading
    if kind is ColumnKind.MONEY and not column.lacks_unit:
        return write_in_yuan(heading) if find_unit(heading) else f"{heading}{added_word('yuan')}"
    return heading
