"""What test_district_lists.py shares with other test files."""

from collections.abc import Sequence

from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.imports.files.storage import pack_files
from tests.domain.imports.offering import sheet
from tests.support.factories.orgs import SEED

GIVEN = {"where": WholeTree(), "by": SEED, "fictional": True}


def offered(*rows: Sequence[str], answers: dict[str, str] | None = None):
    """The preview of one workbook, with answers if there are any."""
    seen = import_runs.preview(kind="district", file=pack_files([("表.xlsx", sheet(rows))]), name="表.xlsx", **GIVEN)
    return import_runs.answer(run=seen.run, answers=answers, **GIVEN) if answers else seen


def told(seen) -> list[tuple[int, str, str]]:
    """What is wrong: row, heading and the beginning of the sentence."""
    return [(fault["row"], fault["column"], fault["message"][:24]) for fault in seen.run.refused]
