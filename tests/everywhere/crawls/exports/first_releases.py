"""A program written for version 0.1 or 0.2 finds the first sheet of each export, and the cells of its first row.

When a page is reworded, enter the earlier names in taizhang/web/ui/lists/export_names.toml.
"""

import json
from collections.abc import Iterator
from io import BytesIO

import openpyxl

from tests.everywhere.crawls.exports.crawl import Download
from tests.operation.releases.stored import STORED_RELEASES

FIRST, LATER = (
    json.loads((STORED_RELEASES / release / "exports.json").read_text("utf-8"))
    for release in ("904d05f", "2250b65d")  # 6fd8dcfd wrote the same as the second
)


def check_first_releases(downloads: list[Download]) -> Iterator[str]:
    """The names of the first release stand in their places; those of later ones stand somewhere."""
    contents = {(download.export.name, download.language): download.content for download in downloads}
    for route, languages in LATER.items():
        for language, later in languages.items():
            content = contents.get((f"{route} for secretary", language)) or contents[route, language]
            sheet = openpyxl.load_workbook(BytesIO(content), read_only=True).worksheets[0]
            headings = [cell.value for cell in sheet[1]]
            first = FIRST.get(route, languages)[language]
            if sheet.title != first["sheet"]:
                yield f"{route} in {language}: the sheet {first['sheet']} is called {sheet.title}"
            if headings[: len(first["headings"])] != first["headings"] or not set(later["headings"]) <= set(headings):
                yield f"{route} in {language}: {first['headings']} and {later['headings']} became {headings}"
