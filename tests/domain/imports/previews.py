"""Previews of rosters and lists as rows of cells, and their imports within the transaction of a test."""

from collections.abc import Mapping, Sequence
from typing import Any

from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.actions.import_runs import Preview
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.imports.files.storage import pack_files
from taizhang.domain.orgs.models import ImportRun
from tests.domain.imports.offering import sheet
from tests.support.factories.orgs import SEED

GIVEN: dict[str, Any] = {"where": WholeTree(), "by": SEED, "fictional": True}


def preview_rows(rows: Sequence[Sequence[Any]], answers: Mapping[str, str] | None = None) -> Preview:
    """Preview a sheet whose subject has to be recognised."""
    file = pack_files([("表.xlsx", sheet(rows, name="Sheet1"))])
    return import_runs.preview(kind="district", file=file, name="表.xlsx", answers=answers or {}, **GIVEN)


def import_rows(rows: Sequence[Sequence[Any]], answers: Mapping[str, str] | None = None) -> ImportRun:
    """Import such a sheet."""
    return import_runs.apply_in_transaction(run=preview_rows(rows, answers).run, **GIVEN)


def list_keys(preview: Preview) -> list[str]:
    """List the keys of the open questions."""
    return [question["key"] for question in preview.run.open_questions]
