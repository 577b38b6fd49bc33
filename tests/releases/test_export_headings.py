"""The names of the sheets and the headings of every export stay as export_headings.yaml lists them."""

import difflib
import math
from datetime import date
from pathlib import Path

import pytest
import yaml

from tests.authorization import cheap_requests
from tests.authorization.routes import enter
from tests.authorization.world import world
from tests.harness.page_cache import real_cache
from tests.releases.export_headings import Collector, find_writing_functions

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
enter()
PROMISED = Path(__file__).with_name("export_headings.yaml")
PROMISE = """Sheet names and headings are a promise: programs find the data of an export by them.
If one has changed, restore it. A list keeps its headings through taizhang/web/ui/lists/export_names.toml.
Only a new export, or a new column after the last, is added to {promised}. Copy it from {written}.
{differences}"""
UNREACHED = """Sheet names and headings are a promise, but those that these functions write are not listed.
Add a request that reaches each to tests/releases/export_headings.py."""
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

    promised = format_list(yaml.safe_load(PROMISED.read_text("utf-8")))
    current = format_list(collector.headings)
    written = tmp_path / PROMISED.name
    written.write_text(current, "utf-8")
    differences = "".join(difflib.unified_diff(*(text.splitlines(keepends=True) for text in (promised, current))))
    if differences:
        pytest.fail(PROMISE.format(promised=PROMISED.name, written=written, differences=differences), pytrace=False)
    assert find_writing_functions() - collector.functions == EXEMPT, UNREACHED


def format_list(headings: dict) -> str:
    """Write the exports in the order of their names, with one line for each sheet."""
    exports = dict(sorted(headings.items()))
    return yaml.safe_dump(exports, allow_unicode=True, sort_keys=False, default_flow_style=None, width=math.inf)
