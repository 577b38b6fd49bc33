"""The dues of a branch in which a member is registered twice."""

from datetime import date

import pytest

from taizhang.domain.orgs.models import Person
from taizhang.kernel.dues.sheets import Row
from taizhang.modules.dues.imports import Line, SheetEntry, plan_import
from taizhang.modules.dues.members import load_branch
from tests.domain.orgs.merges.merging import withdraw
from tests.factories import dues, orgs
from tests.factories.orgs import FOUNDED, SEED


@pytest.fixture
def namesakes(db) -> tuple[Person, Person]:
    branch = orgs.branch()
    return orgs.person(branch, name="胡晓东", born_on=date(1973, 4, 5)), orgs.person(branch, name="胡晓东")


def plan_row(member: Person, name: str) -> Line:
    entry = SheetEntry(organization_id=member.memberships.get().organization_id, rows=[Row("党费", 3, name, 2018)])
    return plan_import(entry, SEED.on)[0]


def test_each_name_that_the_refusal_of_namesakes_offers_is_accepted(namesakes):
    [(_column, refusal)] = plan_row(namesakes[0], "胡晓东").faults
    offered = refusal.values["names"]
    assert [plan_row(namesakes[0], name).faults for name in offered] == [[], []]


def test_a_withdrawn_entry_is_in_no_list_of_dues_and_no_longer_blocks_the_sheet(namesakes):
    kept, mistaken = namesakes
    dues.assessment(mistaken)
    withdraw(mistaken)
    assert [member.name for member in load_branch(kept.memberships.get().organization_id, FOUNDED, SEED.on)] == [
        "胡晓东"
    ]
    assert plan_row(kept, "胡晓东").faults == []
