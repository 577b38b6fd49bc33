"""Check that tools/checks/external_assumptions.yaml has a row for everything that the code assumes of other systems."""

import re
import sys
from collections import defaultdict
from functools import cache
from pathlib import Path

import pytest
import yaml
from django.utils import translation

from taizhang.domain.notices.models.delivery import Door

IMPORT = re.compile(r"^ *(?:from|import) (\w[\w.]*)(?= import | as |  #|$)", re.MULTILINE)
ROOT = Path(__file__).resolve().parents[2]
PACKAGE = ROOT / "taizhang"
# Used as their manuals say, on so many pages that whatever they did otherwise would show at once.
GROUND = {
    "babel", "django", "django_htmx", "django_stubs_ext", "jinja2", "markupsafe", "ninja", "numpy", "psutil", "psycopg",
    "pydantic", "pydantic_core", "yaml",
}  # fmt: skip
# What they make is read back by a test with another program, or compared with another reckoning.
CHECKED = {"lxml", "opencc", "pyarrow", "pypdfium2", "pyspark", "quickjs", "segno"}
NETWORK = {"django.core.mail", "http.client", "smtplib", "ssl", "urllib.request"}
KEPT = re.compile(
    r"navigator\.storage|navigator\.serviceWorker"
)  # what a browser keeps for a page, as long as it likes
STANDARD = re.compile(r"GB(?:/T)? \d+")
DEMANDS = {"GB/T 22239", "GB/T 38541"}  # asked of us, and nothing that others do


@cache
def rows() -> dict[str, dict[str, str | list[str]]]:
    """Return the assumptions, by the name of the system."""
    return yaml.safe_load((ROOT / "tools" / "checks" / "external_assumptions.yaml").read_text("utf-8"))


def named() -> set[Path]:
    """Return the files that rely on the assumptions."""
    return {ROOT / path for row in rows().values() for path in row["code"]}


@cache
def imports() -> dict[str, set[Path]]:
    """Which files import each module, by its whole name and by its package."""
    found = defaultdict(set)
    for path in PACKAGE.rglob("*.py"):
        for name in IMPORT.findall(path.read_text("utf-8")):
            found[name].add(path)
            found[name.partition(".")[0]].add(path)
    return found


def test_every_row_is_whole():
    parts = ("assumption", "source", "code", "tests")
    assert [name for name, row in rows().items() if tuple(row) != parts or not all(row.values())] == []


def test_every_channel_has_a_row():
    with translation.override("en"):
        assert {str(door.label) for door in Door} <= set(rows())


def test_every_library_has_a_row_or_is_used_as_its_manual_says():
    """A new library is one or the other: a decision for whoever brings it."""
    packages = {name for name in imports() if "." not in name} - sys.stdlib_module_names - {"taizhang"}
    assert packages >= GROUND | CHECKED
    assert {name for name in packages - GROUND - CHECKED if not imports()[name] & named()} == set()


@pytest.mark.parametrize("module", sorted(NETWORK))
def test_every_file_that_speaks_to_a_network_has_a_row(module):
    assert imports().get(module, set()) - named() == set()


def test_every_script_that_keeps_something_in_the_browser_has_a_row():
    scripts = [
        path for path in (PACKAGE / "web" / "static" / "js").rglob("*.js") if KEPT.search(path.read_text("utf-8"))
    ]
    assert scripts
    assert set(scripts) - named() == set()


def test_every_national_standard_that_the_code_follows_has_a_row():
    told = " ".join(f"{row['assumption']} {row['source']}" for row in rows().values())
    files = [path for ending in ("py", "typ") for path in PACKAGE.rglob(f"*.{ending}")]
    followed = {found for path in files for found in STANDARD.findall(path.read_text("utf-8"))}
    assert followed >= DEMANDS
    assert {each for each in followed - DEMANDS if not re.search(rf"{each}\b", told)} == set()
