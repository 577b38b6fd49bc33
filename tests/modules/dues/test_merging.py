"""The dues of a branch in which a member is registered twice."""

from datetime import date

import pytest

from taizhang.domain.orgs.models import Person
from taizhang.kernel.dues.sheets import Row
from taizhang.modules.dues.imports import Line, SheetEntry, plan_import
from taizhang.modules.dues.members import load_branch
from taizhang.modules.dues.models import Assessment, Payment
from tests.domain.orgs.merges.merging import merge, withdraw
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


@pytest.mark.parametrize(
    ("payments", "total"),
    [([(5, 20)], 20), ([(6, 20)], 40), ([(5, 40)], 60), ([(5, 20), (5, 20)], 40)],
    ids=["a copy", "another day", "another amount", "a copy and a second payment"],
)
def test_a_merge_withdraws_only_the_copy_of_a_payment(namesakes, payments, total):
    kept, duplicate = namesakes
    for person, rows in ((kept, [(5, 20)]), (duplicate, payments)):
        for day, amount in rows:
            dues.collection(person, str(amount)).payments.update(month=date(2018, 3, 1), paid_on=date(2018, 3, day))
    merge(duplicate, kept)
    assert sum(payment.amount for payment in Payment.objects.standing().filter(person=kept)) == total


def test_months_that_the_duplicate_paid_in_other_books_stay_paid(namesakes):
    kept, duplicate = namesakes
    dues.assessment(kept)
    Assessment.objects.filter(pk=dues.assessment(duplicate).pk).update(paid_through=date(2018, 4, 1))
    merge(duplicate, kept)
    assert Assessment.objects.standing().get().paid_through == date(2018, 4, 1)
