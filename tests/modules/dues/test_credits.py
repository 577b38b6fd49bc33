"""A member has one balance: a surplus settles other months, and the rest is carried on or refunded."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.memberships import end_membership, transfer_member
from taizhang.domain.orgs.actions.placements import close_organization
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.orgs.names import placement
from taizhang.kernel.ids import uuid7
from taizhang.modules.dues.accounts import load_accounts
from taizhang.modules.dues.actions import payments
from taizhang.modules.dues.members import load_member
from taizhang.modules.dues.papers.statements import list_items
from tests.domain.refusals import refused
from tests.modules.dues.steps import (
    BY,
    TODAY,
    assess,
    confirm,
    find_balance,
    find_refusal,
    give,
    import_sheet,
    load_total,
    may,
    merge_first_branch,
    pay,
    refund,
    send,
)
from tests.support.factories import orgs
from tests.support.factories.modules import dues
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once

pytestmark = pytest.mark.slow
MONTHS = "姓名,每月应交,1月,2月,3月,4月,5月"


@pytest.fixture
@built_once
def creditor(town) -> Person:
    """A member who paid five months of 90 yuan before the dues were corrected to 40: a credit of 250."""
    assess(town.member.person, 6000)
    pay(town.first, town.member.person, TODAY, may(10), on=TODAY)
    assess(town.member.person, is_correction=True)
    return town.member.person


@pytest.mark.parametrize(
    ("lines", "balance"),
    [
        ((MONTHS, "王师傅,40,120,,,40,40"), 0),
        ((MONTHS, "王师傅,40,,,120,40,40"), 0),
        ((MONTHS, "王师傅,40,120,√,√,√,√"), 0),
        (("2018年上半年党费", "姓名,每月应交,实交金额,交纳日期", "王师傅,40,240,2018-05-10"), 40),
        (("姓名,每月应交,实交金额,交纳月份", "王师傅,40,200,8-12月"), 0),
    ],
)
def test_a_member_who_paid_as_much_as_is_due_owes_no_month(town, lines, balance):
    import_sheet(town.first, *lines)
    assert load_member(town.member.person_id).schedule.list_owed(TODAY) == []
    assert find_balance(town.member.person) == balance


def test_a_credit_is_deducted_on_the_roll_and_carried_over_new_year(town, creditor):
    assess(creditor, 2000, changed_on=TODAY)  # 10 yuan from May, which leaves 280
    assert find_balance(creditor, date(2019, 1, 1)) == 200
    assert pay(town.first, creditor, date(2020, 10, 1), date(2020, 10, 1)).payments.get().amount == 10


def test_a_refund_leaves_the_cash_of_the_branch_and_is_a_line_of_its_statement(town, creditor):
    collection = refund(town.first, creditor, 200)
    account = load_accounts([town.first.pk], TODAY)[town.first.pk]
    # Brought forward, paid, refunded, passed on, held.
    assert [item.amount for item in list_items(placement(town.first, TODAY), account)] == [0, 450, 200, 0, 250]
    assert (find_balance(creditor), find_refusal(send, town.first, "250.01")) == (50, "more-than-held")
    assert AuditEntry.objects.about(collection.pk).get().verb == "dues.refund"


def test_no_more_is_refunded_than_the_credit_of_that_day(town, creditor):
    assert find_refusal(refund, town.first, creditor, "250.01") == "more-than-credit"
    assert find_refusal(refund, town.first, creditor, 1, may(9)) == "more-than-credit"
    refund(town.first, creditor, 250)
    assert find_refusal(refund, town.first, creditor, 1, may(11)) == "more-than-credit"


def test_a_mistaken_refund_is_withdrawn_and_before_the_payments_that_it_came_from(town, creditor):
    roll = town.first.dues_collections.get()
    refunded = refund(town.first, creditor, 250)
    assert find_refusal(payments.withdraw_collection, collection=roll, by=BY) == "refunded"
    payments.withdraw_payment(payment=refunded.payments.get(), by=BY)
    assert (find_balance(creditor), load_total(town.first).held) == (250, 450)
    assert find_refusal(payments.withdraw_collection, collection=refunded, by=BY) == "withdrawn"


def test_a_credit_moves_with_the_member(town, creditor):
    transfer_member(person=creditor, to=town.second, on=may(15), because="搬家", by=BY)
    assert load_member(creditor.pk).schedule.list_payable(date(2018, 7, 1), town.second.pk) == []
    assert find_refusal(refund, town.first, creditor, 250) == "credit-moved"
    assert find_refusal(refund, town.second, creditor, 250) == "overdrawn"
    confirm(send(town.first, 450))
    confirm(send(town.street, 450))
    confirm(send(town.district, 250, to=town.street))
    confirm(send(town.street, 250, to=town.second))
    refund(town.second, creditor, 250)
    assert [load_total(each).held for each in (town.first, town.street, town.second)] == [0, 0, 0]


def test_no_page_shows_a_member_with_a_credit_as_owing(town):
    import_sheet(town.first, MONTHS, "王师傅,40,240,,,,")
    secretary = browser_of(town.secretary)
    member = browser_of(town.member)
    pages = [secretary.get(address).text for address in ("/dues/accounts/HJ1/members/", "/dues/", "/")]
    pages += [member.get(address).text for address in ("/dues/mine/", "/me/")]
    assert [("待交" in page, "余额40.00元" in page) for page in pages] == [
        (False, True),
        (False, False),
        (False, False),
        (False, True),
        (False, True),
    ]
    assert 'href="/dues/accounts/HJ1/roll/"' not in pages[2]
    assert "应收0.00元" in secretary.get(reverse("dues:roll", args=["HJ1"])).text


def test_the_last_branch_refunds_what_was_paid_for_the_months_after_a_death(town, creditor):
    end_membership(person=creditor, on=date(2018, 3, 10), ground=Ending.DIED, by=BY)
    secretary = browser_of(town.secretary)
    address = reverse("dues:refund", args=["HJ1", creditor.pk])
    assert "1名已不在册的党员有余额待退还" in secretary.get("/dues/").text
    assert address in secretary.get(reverse("dues:members", args=["HJ1"])).text
    assert browser_of(town.other_secretary).get(reverse("dues:refund", args=["HJ2", creditor.pk])).status_code == 404
    page = secretary.post(address, {"id": uuid7(), "amount": "330", "paid_on": TODAY}, follow=True).text
    assert ("已登记退还330.00元" in page, "王师傅" in page, load_total(town.first).held) == (True, False, 120)


def test_a_branch_is_closed_only_after_it_has_refunded_its_former_members(town):
    branch = orgs.branch(town.street)
    member = orgs.person(branch)
    assess(member)
    dues.overpayment(member, branch, BY)
    end_membership(person=member, on=date(2018, 3, 10), ground=Ending.DIED, by=BY)
    closing = {"organization": branch, "on": TODAY + timedelta(days=1), "because": "无党员", "by": BY}
    with refused("dues.credits-left"):
        close_organization(**closing)

    refund(branch, member, find_balance(member))
    assert close_organization(**closing).ends_on == TODAY


def test_the_successor_of_a_merged_branch_refunds_the_credits_of_its_former_members(town, creditor):
    end_membership(person=creditor, on=date(2018, 3, 10), ground=Ending.DIED, by=BY)
    merge_first_branch(town)
    give(town.other_secretary.person, 330)
    secretary = browser_of(town.other_secretary)
    address = reverse("dues:refund", args=["HJ2", creditor.pk])
    assert "1名已不在册的党员有余额待退还" in secretary.get("/dues/").text
    assert address in secretary.get(reverse("dues:members", args=["HJ2"])).text
    assert find_refusal(refund, town.joint, creditor, 330) == "credit-moved"
    assert secretary.post(address, {"id": uuid7(), "amount": "330", "paid_on": TODAY}).status_code == 303
    assert find_balance(creditor) == 0
