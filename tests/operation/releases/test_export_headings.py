"""The names of the sheets and the headings of every export stay as each release wrote them."""

import math
from collections.abc import Iterator
from datetime import date

import pytest
import yaml

from tests.everywhere.authorization import cheap_requests
from tests.everywhere.authorization.routes import enter
from tests.everywhere.authorization.world import world
from tests.operation.releases.export_headings import Collector, find_writing_functions
from tests.operation.releases.frozen import FROZEN, HEADINGS
from tests.support.plugins.page_cache import real_cache

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
enter()
PROMISE = """Sheet names and headings are a promise: programs find the data of an export by them.
Restore them, and put new ones last. A list keeps its headings through taizhang/web/ui/lists/export_names.toml."""
# A new column adds to each of the yearly return's three rows of headings, whose positions answers.json has.
# The corrections of a roster always end with their two own columns.
ONLY_IN_ORDER = ("statistics:workbook", "imports_corrections")
UNREACHED = """Sheet names and headings are a promise, but those that these functions write are not listed.
Add a request that reaches each to tests/operation/releases/export_headings.py."""
# Functions that call a writer, but have no headings of their own, or whose headings another test lists.
EXEMPT = {
    "domain/archives/building.py: _pack_folders",  # tests/domain/archives/test_headings.py
    "domain/archives/contents/tables.py: _write_results",  # likewise
    "web/kit/listing.py: answer",  # serves the modules of other authors
    "web/records/paper/views.py: corrections",  # the sheets of paper:sheets, as they were filled in
    "web/registers/period_table.py: _read_pasted",  # puts pasted rows back into their field
}


def test_every_export_has_the_promised_sheets_and_headings(settings, caplog, monkeypatch, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = date(2018, 5, 18)
    collector = Collector(world())
    cheap_requests.enable(settings, caplog, monkeypatch)
    collector.watch(monkeypatch)
    with real_cache(settings):
        collector.collect_all()

    (tmp_path / HEADINGS).write_text(format_list(collector.headings), "utf-8")  # the record of the next release
    for release in FROZEN:
        promised = yaml.safe_load((release.folder / HEADINGS).read_text("utf-8"))
        assert list(list_changes(promised, collector.headings)) == [], PROMISE
    assert find_writing_functions() - collector.functions == EXEMPT, UNREACHED


def list_changes(promised: dict, current: dict) -> Iterator[str]:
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


def format_list(headings: dict) -> str:
    """Write the exports in the order of their names, with one line for each sheet."""
    exports = dict(sorted(headings.items()))
    return yaml.safe_dump(exports, allow_unicode=True, sort_keys=False, default_flow_style=None, width=math.inf)
