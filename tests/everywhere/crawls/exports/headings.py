"""The names of the sheets and the headings of every export stay as each recorded release wrote them."""

import math
from collections.abc import Iterator

import yaml

from tests.everywhere.crawls.exports.crawl import Download, Sheets
from tests.operation.releases.frozen import FROZEN, HEADINGS

PROMISE = """Sheet names and headings are a promise: programs find the data of an export by them.
Restore them, and put new ones last. A list keeps its headings through taizhang/web/ui/lists/export_names.toml."""
# A new column adds to each of the yearly return's three rows of headings, whose positions answers.json has.
# The corrections of a roster always end with their two own columns.
ONLY_IN_ORDER = ("statistics:workbook", "imports_corrections")

Headings = dict[str, dict[str, Sheets]]  # by export and language


def check_headings(downloads: list[Download]) -> Iterator[str]:
    current = _gather(downloads)
    for release in FROZEN:
        promised = yaml.safe_load((release.folder / HEADINGS).read_text("utf-8"))
        if changes := list(_list_changes(promised, current)):
            yield from (PROMISE, *changes)


def format_headings(downloads: list[Download]) -> str:
    """Write the exports in the order of their names, with one line for each sheet."""
    exports = dict(sorted(_gather(downloads).items()))
    return yaml.safe_dump(exports, allow_unicode=True, sort_keys=False, default_flow_style=None, width=math.inf)


def _gather(downloads: list[Download]) -> Headings:
    headings: Headings = {}
    for download in downloads:
        headings.setdefault(download.export.name, {})[download.language] = download.sheets
    return headings


def _list_changes(promised: Headings, current: Headings) -> Iterator[str]:
    """Describe the sheets and headings that are gone or have moved."""
    for name, languages in promised.items():
        for language, sheets in languages.items():
            written = current.get(name, {}).get(language, {})
            if list(written)[: len(sheets)] != list(sheets):
                yield f"{name} in {language}: the sheets {list(sheets)} became {list(written)}"
            for sheet, headings in sheets.items():
                now = [text for text in written.get(sheet, ()) if text in headings or name not in ONLY_IN_ORDER]
                if now[: len(headings)] != headings:
                    yield f"{name} in {language}: {headings} became {now}"
