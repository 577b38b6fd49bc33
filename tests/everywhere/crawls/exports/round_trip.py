"""An exported workbook changes nothing when it is imported, or is refused by its name."""

from collections.abc import Iterator
from pathlib import Path

from django.utils.translation import override

from taizhang.domain.imports.kinds import IMPORT_KINDS
from taizhang.kernel.errors import Refused
from taizhang.kernel.file_formats.origins import Origin, read_origin
from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.crawls.exports.crawl import FURTHER_LISTS, Download
from tests.web.round_trips_helpers import look

FEWEST_LISTS = 50


def check_round_trips(downloads: list[Download], folder: Path) -> Iterator[str]:
    """Import one Chinese workbook of each route. tests/web/registers/ imports some supplied registers."""
    file = folder / "exported.xlsx"
    lists = 0
    for download in downloads:
        export = download.export
        if download.language == "en" or export.form or not (export.name in ROWS or export.name in FURTHER_LISTS):
            continue
        file.write_bytes(download.content)
        origin = read_origin(file)
        lists += origin is not None
        for kind in _choose_kinds(export.name, origin, lists):
            with override(download.language):
                fault = _describe_misreading(file, kind, origin)
            if fault:
                yield f"{export.name}, imported as {kind}: {fault}"
    if lists < FEWEST_LISTS:
        yield f"Only {lists} workbooks say which list they are."


def _choose_kinds(name: str, origin: Origin | None, turn: int) -> list[str]:
    """Choose the imports that get a file. One check refuses a list that no kind takes back, so they take turns."""
    may_be_questions = origin is None or name == "exams:bank"  # and all are new to another bank
    kinds = [kind for kind in IMPORT_KINDS if kind != "questions" or not may_be_questions]
    if origin is None or origin.taken_by:
        return kinds
    refusing = [kind for kind in kinds if not IMPORT_KINDS[kind].takes_any_export]
    return [refusing[turn % len(refusing)], *(kind for kind in kinds if kind not in refusing)]


def _describe_misreading(file: Path, kind: str, origin: Origin | None) -> str:
    """Say what an import of a kind does wrong with a file, if anything."""
    try:
        run = look(file, kind)
    except Refused as refused:
        if origin is None:  # a form to fill in, or a workbook with its own way back
            return ""
        return "" if refused.values.get("name") == origin.name and refused.values["page"] == origin.page else "refused"
    return f"{run.added} new, {run.changed} changed" if run.added or run.changed else ""
