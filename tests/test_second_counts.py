"""Only the catalogue of indicators counts members, gatherings, attendance and duties."""

import re
from pathlib import Path

import pytest
import yaml

from tests.second_counts import Search

pytestmark = pytest.mark.slow
PACKAGE = Path(__file__).resolve().parents[1] / "taizhang"
GROUPS = yaml.safe_load(Path(__file__).with_name("second_counts.yaml").read_text("utf-8"))
EXCEPTIONS = [name for group in GROUPS for name in group["functions"]]
CATALOGUE = re.compile(r"(domain|domain\.\w+|modules\.\w+)\.indicators[.:]")
IMPORTS = """
from django.db.models import Avg, Count, Sum
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Group, Membership, Organization
from taizhang.domain.records.models import Activity, Attendance
from taizhang.web.rows import count_any, find_members
"""
OTHER_MODULE = """
from taizhang.domain.orgs.models import Membership
def find_members(on): return Membership.objects.on(on)
def count_any(rows): return rows.count()
"""


def read_sources() -> dict[str, str]:
    """Read the product by module. Seeds and migrations show no numbers."""
    paths = (path.relative_to(PACKAGE.parent) for path in PACKAGE.rglob("*.py"))
    return {
        ".".join(path.with_suffix("").parts).removesuffix(".__init__"): (PACKAGE.parent / path).read_text("utf-8")
        for path in paths
        if not {"seeds", "migrations"} & set(path.parts)
    }


def compare(sources: dict[str, str], exceptions: list[str]) -> tuple[dict[str, int], list[str]]:
    """Return the counts that have no exception, with their lines, and the exceptions that have no count."""
    counts = {name: line for name, line in Search(sources).find_counts().items() if not CATALOGUE.match(name)}
    spellings = {name: {name, name.partition(":")[0]} for name in counts}
    new = {name: line for name, line in counts.items() if spellings[name].isdisjoint(exceptions)}
    return new, sorted(set(exceptions).difference(*spellings.values()))


def plant(statement: str, module: str = "web.page") -> dict[str, str]:
    return {f"taizhang.{module}": f"{IMPORTS}def show(on, place): {statement}", "taizhang.web.rows": OTHER_MODULE}


def test_nothing_counts_beside_the_catalogue_and_no_exception_is_stale():
    new, stale = compare(read_sources(), EXCEPTIONS)
    assert new == {}, "Ask the catalogue for these numbers; docs/developing/indicators.md shows how."
    assert stale == [], "Remove these entries from tests/second_counts.yaml."


def test_each_exception_has_one_reason():
    assert all(group["reason"].endswith(".") for group in GROUPS)
    assert len(EXCEPTIONS) == len(set(EXCEPTIONS))


@pytest.mark.parametrize(
    "statement",
    [
        "Membership.objects.on(on).count()",
        "rows = Duty.objects.all(); rows = rows.met(on); rows.count()",
        "Activity.objects.aggregate(came=Sum('present'))",
        "mean = Avg('present'); Activity.objects.aggregate(mean=mean)",
        "Attendance.objects.values('person').annotate(Count('pk'))",
        "Organization.objects.annotate(members=Count('memberships'))",
        "place.organization.duties.count()",
        "find_members(on).count()",
        "place.filters.apply(find_members(on)).count()",
    ],
)
def test_a_planted_count_is_found(statement):
    assert list(compare(plant(statement), [])[0]) == ["web.page:show"]


def test_a_count_is_found_in_the_function_that_is_given_the_rows():
    assert list(compare(plant("count_any(Duty.objects.all())"), [])[0]) == ["web.rows:count_any"]


@pytest.mark.parametrize("statement", ["Group.objects.count()", "Duty.objects.exists()", "place.path.count('/')"])
def test_other_code_is_left_alone(statement):
    assert compare(plant(statement), []) == ({}, [])


@pytest.mark.parametrize(
    ("module", "is_allowed"),
    [("modules.dues.indicators", True), ("domain.orgs.indicators.members", True), ("web.indicators.summary", False)],
)
def test_only_the_declarations_of_indicators_may_count(module, is_allowed):
    assert bool(compare(plant("Duty.objects.count()", module), [])[0]) is not is_allowed


def test_an_exception_is_stale_once_its_count_is_gone():
    assert compare(plant("Duty.objects.count()"), ["web.page:show"]) == ({}, [])
    assert compare(plant("Duty.objects.exists()"), ["web.page:show"]) == ({}, ["web.page:show"])
