"""Find the supplied registers, their newer editions, their example rows, and which documents are demo names."""

import re
import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any

from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.columns import STEP, list_columns
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.reader.files import load_definition, parse_definition
from taizhang.kernel.periods import add_months, full_years
from taizhang.packs import REGISTERS

EXAMPLES = REGISTERS / "examples.toml"
# Supplied registers that are no longer offered, each with the one that holds its subject. Their files can be published.
REPLACED = {"face-to-face": "secretary-talks"}
YEAR = "year"  # the column of an example that has years as numbers
VALID = re.compile(r"^valid: \{.*\}$", re.MULTILINE)


@dataclass(frozen=True, slots=True)
class Example:
    """Fictional rows of a register, below the keys and headings of their columns; `words` stand around them."""

    keys: Sequence[str]
    headings: Sequence[str]
    rows: Sequence[Sequence[Any]]
    words: Mapping[str, str]


@cache
def load_supplied() -> Sequence[RegisterDefinition]:
    """Load every version of every supplied register, in the order of codes and versions."""
    definitions = map(load_definition, REGISTERS.rglob("*.yaml"))
    return sorted(definitions, key=lambda definition: (definition.code, definition.version))


def find_supplied(on: date) -> dict[str, RegisterDefinition]:
    """Return by code the latest supplied version that has begun by a day, or else the first, dated for that day."""
    versions: dict[str, RegisterDefinition] = {}
    for definition in load_supplied():
        if definition.code not in versions or definition.starts_on <= on:
            versions[definition.code] = definition
    return {code: _move_to_year(definition, on.year) for code, definition in versions.items()}


def date_supplied(definition: RegisterDefinition, on: date) -> RegisterDefinition:
    """Return an unchanged supplied file with the year in which it is, or was, adopted; any other file as it is."""
    if all(definition.sha256 != supplied.sha256 for supplied in load_supplied()):
        return definition
    adopted = Register.objects.filter(code=definition.code, version=definition.version).first()
    return _move_to_year(definition, adopted.ends_on.year if adopted else on.year)


def _move_to_year(definition: RegisterDefinition, year: int) -> RegisterDefinition:
    """Return a supplied definition that has ended before a year as one for that year."""
    return definition if year <= definition.ends_on.year else _parse_for_year(definition.text, definition.code, year)


@cache
def _parse_for_year(text: str, code: str, year: int) -> RegisterDefinition:
    return parse_definition(VALID.sub(f"valid: {{from: {year}-01-01, to: {year}-12-31}}", text, count=1).encode(), code)


def find_newer_supplied(published: RegisterDefinition, on: date) -> RegisterDefinition | None:
    """Return the supplied version of a register that follows a later edition of its regulation, if there is one."""
    current = published.edition.find_current(on) if published.edition else None
    if current == published.edition:
        return None
    supplied = find_supplied(on).get(published.code)
    return supplied if supplied and supplied.edition == current else None


def find_demo_document(definition: RegisterDefinition) -> str:
    """Return the document on which a register rests if its name only stands in for a real one."""
    document = definition.basis.zh.partition(" ")[0]
    return document if document in _load()["demo_documents"] else ""


def find_example(definition: RegisterDefinition, on: date = date.min) -> Example | None:
    """Return the example of a supplied register, unless an office has changed it so that the rows no longer fit.

    Its days are moved by whole years, as near to a day as they can be while its steps lie in the past.
    """
    stored = _load()["workbooks"].get(definition.code)
    if stored is None:
        return None
    keys = stored["columns"]
    headings = {item.key: item.title for item in list_columns(definition)}
    required = {code for code, field in definition.typed_fields.items() if field.required}
    if not required <= set(keys) <= headings.keys():
        return None
    rows = _move_days(keys, stored["rows"], on)
    return Example(keys, [headings[key] for key in keys], rows, _load()["words"])


def _move_days(keys: Sequence[str], rows: Sequence[Sequence[Any]], on: date) -> list[list[Any]]:
    cells = [(key, cell) for row in rows for key, cell in zip(keys, row, strict=True) if isinstance(cell, date)]
    past = [day for key, day in cells if key.startswith(STEP)] or [day for _key, day in cells]
    last = max(past, default=on)
    years = max(0, full_years(last, on))
    return [[_move_cell(key, cell, years) for key, cell in zip(keys, row, strict=True)] for row in rows]


def _move_cell(key: str, cell: Any, years: int) -> Any:
    if isinstance(cell, date):
        return add_months(cell, 12 * years)
    return cell + years if key == YEAR else cell


@cache
def _load() -> dict[str, Any]:
    return tomllib.loads(EXAMPLES.read_text("utf-8"))
