"""Only the right side decides on money, each list shows its own rows, and the database refuses impossible amounts."""

from datetime import date
from types import SimpleNamespace

import pytest
from django.db import IntegrityError, transaction
from django.urls import reverse

from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.orgs.names import placement
from taizhang.modules.dues.columns import read_dues
from taizhang.modules.dues.models import Assessment, Payment, Relief, Remittance
from tests.modules.dues.steps import BY, TODAY, confirm, earn, give, merge_first_branch, send
from tests.support.factories import access, orgs
from tests.support.factories.modules import dues
from tests.support.scenarios.district import actor, browser_of, district, gathering
from tests.support.snapshots import once_built

pytestmark = pytest.mark.slow
STREET = "410103010"


def build_books() -> SimpleNamespace:
    town = district()
    give(town.member.person, "511.11")
    give(town.other_secretary.person, "522.22")
    confirm(send(town.first, 100))
    earn(town.street, 10)
    send(town.second, "33.33")
    readers = {
        name: access.grant(access.account(orgs.person(town.joint)), Role.LEADER, over).person.account
        for name, over in (("street_leader", town.street), ("branch_leader", town.first))
    }
    dues.relief(town.other_secretary.person, BY)
    return SimpleNamespace(
        **vars(town),
        **readers,
        upward=send(town.first, "44.44"),
        returned=send(town.street, 10, to=town.first),
        relief=dues.relief(town.member.person, BY),
    )


@pytest.fixture
def books(db, demo_day) -> SimpleNamespace:
    """The cast with two readers who change nothing; both branches have payments, and money and relief that wait."""
    return once_built("books of dues", build_books)


def at(name: str, *keys) -> str:
    return reverse(f"dues:{name}", args=keys)


def read(account, address: str) -> str:
    response = browser_of(account).get(address)
    assert response.status_code == 200
    return response.text


def try_to_confirm(account, remittance: Remittance) -> bool:
    browser_of(account).post(at("remittance_decision", remittance.pk), {"decision": "accept"})
    return Remittance.objects.get(pk=remittance.pk).state == "accepted"


def try_to_withdraw(account, assessment: Assessment) -> bool:
    browser_of(account).post(at("assessment_withdrawal", assessment.pk))
    return not Assessment.objects.active().filter(pk=assessment.pk).exists()


def test_money_passed_up_is_confirmed_by_an_office_at_or_above_the_receiver(books):
    assert not try_to_confirm(books.secretary, books.upward)
    assert not try_to_confirm(books.other_secretary, books.upward)
    assert try_to_confirm(books.district_officer, books.upward)


def test_an_officer_with_a_post_at_the_sender_does_not_confirm_for_the_receiver(books):
    access.grant(books.district_officer, Role.SECRETARY, books.first, Reach.OWN)
    assert not try_to_confirm(books.district_officer, books.upward)


def test_returned_money_is_confirmed_only_by_the_receivers_own_people(books):
    assert not try_to_confirm(books.street_officer, books.returned)
    assert not try_to_confirm(books.district_officer, books.returned)
    assert try_to_confirm(books.secretary, books.returned)


def test_another_branch_cannot_withdraw_a_remittance(books):
    response = browser_of(books.other_secretary).post(at("remittance_withdrawal", books.upward.pk))
    assert (response.status_code, Remittance.objects.get(pk=books.upward.pk).is_waiting) == (404, True)


def test_the_office_of_another_committee_cannot_approve_relief(books):
    access.grant(books.recorder, Role.OFFICE, books.unit)
    response = browser_of(books.recorder).post(at("relief_decision", books.relief.pk), {"decision": "accept"})
    assert (response.status_code, Relief.objects.get(pk=books.relief.pk).is_waiting) == (404, True)


def test_a_member_withdraws_only_an_assessment_that_they_entered_for_themselves(town):
    by_branch = dues.assessment(town.member.person, by=actor(town.secretary))
    for_another = dues.assessment(town.recorder.person, by=actor(town.member))
    own = dues.assessment(town.member.person, "5000", actor(town.member))
    assert [try_to_withdraw(town.member, row) for row in (by_branch, for_another, own)] == [False, False, True]


def test_only_the_members_own_branch_withdraws_their_assessment(town):
    row = dues.assessment(town.member.person, by=actor(town.member))
    assert [try_to_withdraw(account, row) for account in (town.other_secretary, town.secretary)] == [False, True]


@pytest.mark.parametrize(("reader", "is_shown"), [("street_officer", True), ("street_leader", False)])
def test_an_account_shows_what_waits_only_to_those_who_decide_on_it(books, reader, is_shown):
    merge_first_branch(books)
    page = read(getattr(books, reader), at("account", STREET))
    addresses = (at("remittance_decision", books.upward.pk), at("takeover", STREET), at("returning", STREET))
    assert [text in page for text in ("王师傅", "家庭困难", *addresses)] == [is_shown] * 5


@pytest.mark.parametrize(("reader", "is_shown"), [("street_officer", True), ("street_leader", False)])
def test_the_home_page_counts_what_waits_only_for_those_who_decide_on_it(books, reader, is_shown):
    home = read(getattr(books, reader), "/")
    assert [text in home for text in ("确认收到：党费2件", "少交、免交党费2件")] == [is_shown] * 2
    to_do = read(getattr(books, reader), "/inbox/")
    assert [text in to_do for text in ("33.33", "44.44", "王师傅的党费减免")] == [is_shown] * 3


def test_a_reader_who_does_not_collect_is_offered_neither_the_roll_nor_the_members(books):
    record = gathering(books, "L05", "L14")
    for address in ("/", f"/records/{record.pk}/", at("account", "HJ1")):
        page = read(books.branch_leader, address)
        assert [name for name in ("roll", "members", "reliefs") if at(name, "HJ1") in page] == [], address


@pytest.mark.parametrize(
    ("name", "own", "foreign"),
    [
        ("collections", "511.11", "522.22"),
        ("payments", "511.11", "522.22"),
        ("remittances", "44.44", "33.33"),
        ("reliefs", "王师傅", "陈玉梅"),
        ("members", "王师傅", "陈玉梅"),
    ],
)
def test_a_list_of_a_branch_has_no_row_of_another_branch(books, name, own, foreign):
    page = read(books.secretary, at(name, "HJ1"))
    assert (own in page, foreign in page) == (True, False)


def test_a_members_page_has_no_payment_or_relief_of_another_member(books):
    page = read(books.recorder, at("own"))
    assert [text for text in ("511.11", "522.22", "家庭困难", "40.00") if text in page] == []


def test_the_list_of_people_shows_dues_only_to_those_who_collect_them(books):
    rows = [
        SimpleNamespace(person_id=account.person_id, org_path=placement(branch, TODAY).path)
        for account, branch in ((books.member, books.first), (books.other_secretary, books.second))
    ]
    requests = [SimpleNamespace(account=row, on=TODAY, today=TODAY) for row in (books.secretary, books.street_officer)]
    assert [list(read_dues(request, rows)) for request in requests] == [[books.member.person_id], []]


@pytest.mark.parametrize(
    ("model", "changes"),
    [
        (Assessment, [{"amount": "-0.01"}, {"starts_on": date(2018, 1, 2)}]),
        (Payment, [{"amount": 0}, {"month": date(2018, 1, 2)}]),
        (Relief, [{"amount": "-0.01"}, {"last_month": date(2018, 4, 1)}]),
        (Remittance, [{"amount": 0}, {"central": "-0.01"}, {"amount": 1, "central": "1.01"}]),
    ],
)
def test_the_database_refuses_impossible_amounts_and_months(books, model, changes):
    for change in changes:
        with pytest.raises(IntegrityError, match="check constraint"), transaction.atomic():
            model.objects.update(**change)
