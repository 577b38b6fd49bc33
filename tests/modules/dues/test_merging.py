"""The dues of a branch in which a member is registered twice."""

from datetime import date, timedelta

import pytest

from taizhang.domain.duties.seals import Seal
from taizhang.domain.orgs.actions.merges import undo_merge
from taizhang.domain.orgs.models import Person
from taizhang.kernel.dues.sheets import Row
from taizhang.modules.dues.accounts import load_accounts
from taizhang.modules.dues.imports import Line, SheetEntry, plan_import
from taizhang.modules.dues.members import load_branch
from taizhang.modules.dues.models import Assessment, Payment
from tests.domain.orgs.merges.merging import merge, withdraw
from tests.support.factories import dues, duties, orgs
from tests.support.factories.orgs import FOUNDED, SEED
from tests.support.scenarios.district import district

pytestmark = pytest.mark.slow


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


def test_the_copy_of_a_payment_in_a_locked_period_is_taken_back_in_the_open_one(db):
    cast = district()
    kept = orgs.person(cast.first)
    duplicate = orgs.person(cast.first)
    in_march = SEED.later(SEED.at.replace(month=3))
    for person in (kept, duplicate):
        dues.collection(person, "20", in_march).payments.update(month=date(2018, 3, 1))
    duties.seal(cast.district.placements.get())  # the first quarter
    Seal.objects.update(at=SEED.at - timedelta(days=30))

    def read_sums():
        return [load_accounts([cast.first.pk], day)[cast.first.pk].total.held for day in (in_march.on, SEED.on)]

    done = merge(duplicate, kept, accepted=["locked"])
    assert read_sums() == [40, 20]
    undo_merge(merge=done, by=SEED)
    assert read_sums() == [40, 40]
