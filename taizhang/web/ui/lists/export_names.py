"""Name the sheets and columns of exported lists, which programs read, where they differ from the page."""

import tomllib
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path
from typing import Any

from django.http import HttpRequest
from django.utils.translation import get_language

from taizhang.web.ui.lists.tables import Table
from taizhang.web.ui.page_views import get_view_query

NAMES_FILE = Path(__file__).with_suffix(".toml")


@dataclass(frozen=True, slots=True)
class ExportNames:
    """The sheet name and the column headings of an export, where they differ from those on the page."""

    sheet: str = ""
    headings: Mapping[str, str] = field(default_factory=dict)

    def apply(self, table: Table) -> Table:
        """Return `table` with each column under its export heading."""
        columns = tuple(
            replace(column, label=self.headings.get(column.key) or get_exported_name(str(column.label)))
            for column in table.columns
        )
        return replace(table, columns=columns)


def find_export_names(request: HttpRequest) -> ExportNames:
    """Return the sheet name and headings for exporting the requested page, in the active language."""
    page = request.resolver_match.view_name if request.resolver_match else ""
    return ExportNames(**_load_names().get(page + get_view_query(request), {}).get(get_language(), {}))


def get_exported_name(name: str) -> str:
    """Return the name under which a sheet or column labelled `name` is exported.

    This is `name` itself, unless the section `shared` of the names file has another.
    """
    return str(_load_names()["shared"].get(name, name))


@cache
def _load_names() -> dict[str, Any]:
    return tomllib.loads(NAMES_FILE.read_text("utf-8"))
