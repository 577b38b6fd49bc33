"""Expenses and the opening balance: no day is overdrawn, and only the keeper learns who received a grant."""

import re
from datetime import date, timedelta
from decimal import Decimal
from functools import partial

import pytest
from django.db.models import Q
from django.urls import reverse

from taizhang.core.safeguards.doubts import Doubt, listen_for_doubts
from taizhang.domain.orgs.actions.placements import merge_organizations
from taizhang.domain.orgs.names import placement
from taizhang.kernel.errors import Refused
from taizhang.modules.dues.accounts import find_opening, load_accounts
from taizhang.modules.dues.actions import cash, payments, remittances
from taizhang.modules.dues.entries import RemittanceEntry
from taizhang.modules.dues.models import CashEntry, Payment
from taizhang.modules.dues.overdrafts import find_overdrafts
from taizhang.modules.dues.queries import find_left_over
from tests.domain.records.actions_concurrency_helpers import at_once
from tests.modules.dues.rows import APRIL, JANUARY, MARCH, QUARTER_END, store_lock, store_remittance
from tests.modules.dues.steps import (
    BY,
    TODAY,
    acting_on,
    build_expense,
    confirm,
    decline,
    earn,
    find_refusal,
    give,
    import_sheet,
    load_total,
    may,
    open_account,
    send,
    spend,
)
from tests.support.factories import orgs
from tests.support.scenarios.district import actor, browser_of

pytestmark = pytest.mark.slow


def receive(town, amount: int, day: date):
    """Let the first branch hand money in to the street on a day."""
    give(town.member.person, amount, day)
    return confirm(send(town.first, amount, day), day)


def withdraw(cash_entry: CashEntry) -> None:
    cash.withdraw_cash_entry(cash_entry=cash_entry, by=BY)


def list_doubts(act, *arguments, **values) -> list[Doubt]:
    doubts = []
    with listen_for_doubts(doubts.extend):
        act(*arguments, **values)
    return doubts


def test_a_backdated_outgoing_must_fit_every_later_day(town):
    open_account(town.street, 100, may(1))
    spend(town.street, 70, may(10))
    receive(town, 500, may(12))
    assert find_refusal(spend, town.street, 1, APRIL) == "more-than-held"
    assert find_refusal(spend, town.street, "30.01", may(5)) == "more-than-held"
    assert find_refusal(send, town.street, "30.01", may(5)) == "more-than-held"
    assert find_refusal(send, town.street, "30.01", may(5), town.first) == "more-than-held"
    spend(town.street, 30, may(5))
    assert [load_total(town.street, may(day)).held for day in (5, 10, 12)] == [70, 0, 500]


def test_nothing_that_an_expense_was_paid_from_is_undone_although_later_money_would_cover_it(town):
    opening = open_account(town.street, 100, may(1))
    earned = earn(town.street, 1, may(2))
    received = receive(town, 50, may(3))
    expense = spend(town.street, 101, may(4))
    send(town.street, 50, may(4))
    receive(town, 900, may(5))
    with pytest.raises(Refused, match=r"100\.00.*/expenses/"):
        withdraw(opening)
    assert find_refusal(withdraw, earned) == "overdrawn"
    assert find_refusal(remittances.reopen_remittance, remittance=received, by=BY) == "overdrawn"
    for amount, day in (("99.99", may(1)), (100, may(5))):
        assert find_refusal(open_account, town.street, amount, day, replaces_id=opening.pk) == "overdrawn"
    withdraw(expense)
    withdraw(opening)
    assert load_total(town.street).held == 901


def test_a_payment_or_an_import_is_not_withdrawn_if_a_day_in_between_would_be_negative(town):
    sheet = import_sheet(town.first, "姓名,月交纳额,1月", "李小川,40,40")
    gift = give(town.member.person, 10, may(1))
    send(town.first, 50, may(2))
    give(town.member.person, 400, may(3))
    assert find_refusal(payments.withdraw_collection, collection=sheet, by=BY) == "overdrawn"
    assert find_refusal(payments.withdraw_payment, payment=gift.payments.get(), by=BY) == "overdrawn"


def test_an_expense_and_the_undoing_of_its_receipt_at_once_do_not_both_succeed(own_database):
    street = orgs.street()
    district = placement(street, TODAY).parent
    for amount in range(101, 105):
        earn(district, amount)
        received = confirm(send(district, amount, to=street))
        undoing = partial(remittances.reopen_remittance, remittance=received, by=BY)
        ends = at_once(undoing, partial(spend, street, amount))
        assert ends in (["done", "dues.more-than-held"], ["done", "dues.overdrawn"])
    assert load_total(street).held == 0


def test_a_day_that_an_earlier_release_left_negative_does_not_stop_later_entries(town):
    give(town.member.person, 50, may(1))
    send(town.first, 50, may(2))
    Payment.objects.update(withdrawn_at=BY.at)
    give(town.member.person, 80, may(9))
    assert [(row.shortfall.first_day, row.shortfall.last_day) for row in find_overdrafts(Q())] == [(may(2), may(8))]
    assert send(town.first, 30, may(9)).amount == 30


def test_a_branch_spends_only_what_was_returned_and_nobody_the_share_of_the_central_committee(town):
    receive(town, 1000, may(1))
    receive(town, 60, may(1))
    confirm(send(town.street, 1060))
    assert find_refusal(spend, town.district, "60.01") == "more-than-held"
    confirm(send(town.district, 60, to=town.street))
    assert (load_total(town.district).held, load_total(town.district).to_pass_on) == (1000, 1000)
    give(town.member.person, 200)
    returned = confirm(send(town.street, 40, to=town.first))
    assert find_refusal(spend, town.first, "40.01") == "more-than-held"
    spend(town.first, 30)
    assert (load_total(town.first).held, load_total(town.first).to_pass_on) == (210, 200)
    assert find_refusal(remittances.reopen_remittance, remittance=returned, by=BY) == "owed-upward"
    assert find_refusal(open_account, town.first, 10) == "no-committee"


def test_an_expense_needs_a_purpose_a_meeting_and_a_voucher_and_is_stored_once(town):
    open_account(town.street, 100)
    assert find_refusal(spend, town.street, 5, purpose="opening") == "purpose"
    assert find_refusal(spend, town.street, 5, decided_on=may(18)) == "undecided"
    assert find_refusal(spend, town.street, 5, voucher=" ") == "voucher"
    assert find_refusal(spend, town.street, 5, recipient_id=town.member.person_id) == "no-grant"
    entry = build_expense(town.street, 5)
    assert cash.spend_dues(entry=entry, by=BY) == cash.spend_dues(entry=entry, by=BY)


def test_money_that_is_owed_upward_is_neither_spent_nor_returned(town, settings):
    settings.TODAY = TODAY
    open_account(town.street, 500, may(1))
    receive(town, 200, may(2))
    office = browser_of(town.street_officer)
    for page in ("spending", "returning"):
        assert "可用500.00元，另有200.00元待上缴" in office.get(reverse(f"dues:{page}", args=[town.street.code])).text
    with pytest.raises(Refused, match=r"500\.00"):
        spend(town.street, "500.01")
    assert find_refusal(send, town.street, "500.01", to=town.first) == "more-than-held"
    declined = decline(send(town.street, 100, to=town.first))
    spend(town.street, 500)
    assert find_refusal(remittances.reopen_remittance, remittance=declined, by=BY) == "more-than-held"
    assert find_refusal(send, town.street, 1, may(1)) == "more-than-held"
    assert (load_total(town.street).held, load_total(town.street).to_pass_on) == (200, 200)


def test_no_correction_or_undoing_makes_owed_money_pay_for_an_outgoing(town):
    receive(town, 900, may(2))
    opening = open_account(town.street, 100, may(1))
    earned = earn(town.street, 5, may(2))
    earn(town.district, 30)
    returned = confirm(send(town.district, 30, to=town.street))
    spend(town.street, 35)
    send(town.street, 100, to=town.first)
    assert [find_refusal(withdraw, entry) for entry in (opening, earned)] == ["owed-upward"] * 2
    assert find_refusal(open_account, town.street, 99, may(1), replaces_id=opening.pk) == "owed-upward"
    assert find_refusal(remittances.reopen_remittance, remittance=returned, by=BY) == "owed-upward"
    assert load_total(town.street).to_pass_on == 900


def test_a_return_of_an_earlier_release_holds_up_no_remittance(town):
    receive(town, 300, MARCH)
    store_remittance(town.street, town.first, APRIL, is_return=True)
    confirm(send(town.street, 200))
    assert confirm(send(town.district, 40, to=town.street)).amount == 40


def test_an_opening_balance_below_what_is_owed_is_questioned_and_later_money_is_spendable(town):
    receive(town, 900, MARCH)
    (doubt,) = list_doubts(open_account, town.street, 300, APRIL)
    assert (doubt.values["before"], doubt.values["after"]) == ("900.00", "300.00")
    confirm(send(town.street, 300))
    confirm(send(town.district, 50, to=town.street))
    total = load_total(town.street)
    assert (total.to_pass_on, total.remittable, total.spendable) == (0, 0, 50)
    assert list_doubts(open_account, town.street, 1000, APRIL, replaces_id=find_opening(town.street.pk).pk) == []
    assert load_total(town.street).to_pass_on == 600


def test_a_voucher_or_a_day_of_interest_that_is_recorded_already_is_questioned(town):
    earn(town.street, 100, may(1))
    earn(town.unit, 100, may(1))
    withdraw(spend(town.street, 5, voucher="记-1"))
    assert list_doubts(spend, town.street, 6, voucher="记-1") == list_doubts(spend, town.unit, 6, voucher="记-1") == []
    (doubt,) = list_doubts(spend, town.street, 7, may(2), purpose="materials", voucher="记－ 1")
    assert (doubt.values["amount"], doubt.values["day"]) == ("6.00", TODAY)
    assert [len(list_doubts(earn, town.street, 3, may(day))) for day in (1, 2)] == [1, 0]


def test_a_withdrawn_expense_is_corrected_only_once(town, settings):
    settings.TODAY = TODAY
    open_account(town.street, 900, JANUARY)
    mistaken, retyped = spend(town.street, 50), spend(town.street, 60)
    withdraw(mistaken)
    withdraw(retyped)
    office = browser_of(town.street_officer)
    listed = f"/dues/accounts/{town.street.code}/expenses/"
    again = f"{listed}new/?again={mistaken.pk}"
    first, second = (
        re.search(r'<input(?=[^>]*name="id")[^>]*value="([^"]+)', office.get(again).text)[1] for _tab in range(2)
    )
    typed = {"purpose": "training", "dated_on": TODAY, "decided_on": TODAY}
    assert office.post(again, {"id": first, "amount": 5, "voucher": "记-5", **typed}).status_code == 303
    assert office.post(again, {"id": second, "amount": 6, "voucher": "记-6", **typed}).status_code != 303
    spend(town.street, 66, voucher=retyped.voucher)
    page = office.get(listed).text
    assert ("?again=" in page, page.count("已重新登记"), load_total(town.street).spent) == (False, 2, 71)
    assert "已重新登记" in office.get(again).text


def test_the_opening_balance_is_entered_once_and_corrected_in_one_step(town):
    mistaken = open_account(town.street, 5000, JANUARY)
    spend(town.street, 400)
    assert find_refusal(open_account, town.street, 500, JANUARY) == "opened"
    open_account(town.street, 500, JANUARY, replaces_id=mistaken.pk)
    assert find_refusal(open_account, town.street, 600, JANUARY, replaces_id=mistaken.pk) == "opened"
    total = load_total(town.street)
    assert (total.opening, total.held, total.to_pass_on, total.remittable) == (500, 100, 0, 100)


@pytest.mark.parametrize("source", ["opening", "interest"])
def test_what_is_remitted_from_own_funds_does_not_count_towards_later_receipts(town, source):
    if source == "opening":
        open_account(town.street, 500, may(1))
    else:
        earn(town.street, 500, may(1))
    receive(town, 40, may(2))
    send(town.street, 340, may(2))
    receive(town, 100, may(3))
    send(town.street, 30, may(4))
    assert [load_total(town.street, may(day)).to_pass_on for day in (2, 3, 4)] == [0, 100, 70]


@pytest.mark.parametrize("is_locked", [False, True])
def test_a_receipt_that_is_undone_and_confirmed_again_is_not_due_twice(town, is_locked):
    open_account(town.street, 500, JANUARY)
    received = receive(town, 100, MARCH)
    send(town.street, 100, MARCH)
    if is_locked:
        store_lock(town.district, "2018-Q1", date(2018, 4, 10))
    remittances.reopen_remittance(remittance=received, by=BY)
    assert load_total(town.street).to_pass_on == -100
    confirm(received)
    assert (load_total(town.street).held, load_total(town.street).to_pass_on) == (500, 0)


@pytest.mark.parametrize("ending", ["withdrawn", "declined", "locked"])
@pytest.mark.parametrize("day", [MARCH, may(5)])
def test_a_remittance_that_is_entered_again_is_owed_once_whatever_its_day(town, ending, day):
    open_account(town.street, 500, JANUARY)
    received = receive(town, 100, MARCH)
    send(town.street, 130, MARCH)
    if ending == "locked":
        store_lock(town.district, "2018-Q1", date(2018, 4, 10))
    remittances.reopen_remittance(remittance=received, by=BY)
    if ending == "declined":
        decline(received)
    else:
        remittances.withdraw_remittance(remittance=received, by=BY)
    confirm(send(town.first, 100, day))
    receive(town, 40, TODAY)
    total = load_total(town.street)
    assert (total.held, total.to_pass_on, total.spendable) == (510, 40, 470)


def test_what_was_withdrawn_or_declined_before_a_remittance_from_own_funds_does_not_make_it_an_advance(town):
    open_account(town.street, 500, JANUARY)
    give(town.member.person, 100, MARCH)
    remittances.withdraw_remittance(remittance=send(town.first, 100, MARCH), by=BY)
    decline(send(town.first, 100, MARCH))
    entry = RemittanceEntry(organization_id=town.street.pk, amount=Decimal(130), sent_on=APRIL)
    remittances.remit_dues(entry=entry, by=BY.later(BY.at + timedelta(minutes=1)))
    confirm(send(town.first, 100))
    assert load_total(town.street).to_pass_on == 100


def test_undoing_a_receipt_that_was_passed_on_is_questioned_and_leaves_an_advance(town, settings):
    settings.TODAY = TODAY
    open_account(town.street, 500, JANUARY)
    received = receive(town, 100, MARCH)
    send(town.street, 70, APRIL)
    kept = receive(town, 40, may(1))
    assert list_doubts(remittances.reopen_remittance, remittance=kept, by=BY) == []
    office = browser_of(town.street_officer)
    question = office.post(reverse("dues:remittance_reopening", args=[received.pk]), follow=True)
    assert "这笔100.00元中，已有70.00元上缴" in question.text
    assert load_total(town.street).to_pass_on == 30
    remittances.reopen_remittance(remittance=received, by=BY)
    assert load_total(town.street).held == 430
    assert "多70.00元，可在下次上缴时抵扣" in office.get("/dues/").text


def test_a_takeover_that_is_undone_and_repeated_is_not_due_twice(town):
    open_account(town.street, 500, JANUARY)
    give(town.member.person, 100, MARCH)
    merge_organizations(organization=town.first, into=town.second, on=may(1), because="合并", by=BY)
    take_over = partial(remittances.take_over_dues, organization_id=town.street.pk, sender_code=town.first.code)
    taken = take_over(by=acting_on(may(2)))
    send(town.street, 100, may(3))
    remittances.reopen_remittance(remittance=taken, by=BY)
    take_over(by=BY)
    assert (load_total(town.street).held, load_total(town.street).to_pass_on, load_total(town.first).held) == (
        500,
        0,
        0,
    )


def test_money_that_is_passed_on_before_its_receipt_is_confirmed_is_not_due_twice(town):
    open_account(town.street, 500, JANUARY)
    give(town.member.person, 100, may(1))
    waiting = send(town.first, 100, may(1))
    send(town.street, 130, may(2))
    receive(town, 40, may(3))
    assert load_total(town.street).to_pass_on == -60
    confirm(waiting, may(4))
    assert (load_total(town.street).held, load_total(town.street).to_pass_on) == (510, 40)


def test_the_real_balance_still_contains_a_receipt_that_is_confirmed_again(town):
    received = receive(town, 100, MARCH)
    send(town.street, 100, MARCH)
    receive(town, 100, MARCH)
    open_account(town.street, 500, APRIL)
    before = load_total(town.street)
    remittances.reopen_remittance(remittance=received, by=BY)
    confirm(received)
    assert (load_total(town.street).held, load_total(town.street).to_pass_on) == (500, before.to_pass_on)


def test_the_real_balance_contains_all_earlier_entries_whenever_they_are_made(town):
    earn(town.street, 900, date(2017, 6, 1))
    open_account(town.street, 300, JANUARY)

    def read_year() -> tuple[Decimal, ...]:
        account = load_accounts([town.street.pk], TODAY)[town.street.pk]
        return account.before.held, account.year.adjustment, account.total.held

    assert read_year() == (900, -600, 300)
    spend(town.street, 500, date(2017, 7, 1))
    assert read_year() == (400, -100, 300)
    store_lock(town.district, "2017", date(2018, 1, 10))
    spend(town.street, 100, date(2017, 8, 1))
    assert read_year() == (400, 0, 300)


def test_a_locked_period_keeps_its_opening_balance_and_expenses(town):
    mistaken = open_account(town.street, 5000, JANUARY, by=acting_on(MARCH))
    expense = spend(town.street, 400, MARCH, by=acting_on(MARCH))
    store_lock(town.district, "2018-Q1", date(2018, 4, 10))
    locked = load_total(town.street, QUARTER_END)
    withdraw(expense)
    spend(town.street, 40, MARCH)
    assert load_total(town.street, APRIL).held == 4960
    assert find_refusal(open_account, town.street, 500, JANUARY, replaces_id=mistaken.pk) == "periods.locked"
    withdrawn_later = open_account(town.street, 460, APRIL, replaces_id=mistaken.pk)
    assert (load_total(town.street, QUARTER_END), load_total(town.street).held) == (locked, 460)
    assert find_refusal(withdraw, withdrawn_later) == "overdrawn"


def test_the_district_takes_over_what_a_merged_committee_really_holds(town):
    store_remittance(town.first, town.unit, MARCH, amount=30, state="accepted", decided_on=MARCH)
    open_account(town.unit, 70, APRIL)
    spend(town.unit, 25, may(2))
    merge_organizations(organization=town.unit, into=town.street, on=TODAY, because="合并", by=BY)
    (left_over,) = find_left_over(placement(town.district, TODAY).path, TODAY, is_district=True)
    taken = remittances.take_over_dues(organization_id=town.district.pk, sender_code=town.unit.code, by=BY)
    assert (left_over.held, taken.amount, load_total(town.unit).held) == (45, 45, 0)


def test_only_the_keeper_names_and_sees_the_recipient_of_a_grant(town, settings):
    settings.TODAY = TODAY
    member = town.member.person
    account = f"/dues/accounts/{town.street.code}/"
    keeper, above = browser_of(town.street_officer), browser_of(town.district_officer)
    open_account(town.street, 900, JANUARY)
    typed = {"purpose": "hardship", "amount": "500元", "dated_on": TODAY, "decided_on": may(3), "voucher": "记-5"}
    saved = keeper.post(account + "expenses/new/", {"id": member.pk, "recipient": member.name, **typed})
    assert (saved.status_code, CashEntry.objects.get(kind="hardship").recipient) == (303, member)
    assert member.name in keeper.get(account + "expenses/").text
    for address in ("expenses/", "expenses/?format=print", "cash-book/"):
        page = above.get(account + address).text
        assert ("记-5" in page, member.name in page) == (True, False)
    stored = CashEntry.objects.get(kind="hardship")
    withdraw(stored)
    again = f"{account}expenses/new/?again={stored.pk}"
    assert again in keeper.get(account + "expenses/").text
    form = keeper.get(again).text
    assert all(f'value="{value}"' in form for value in ("500.00", "记-5", may(3), member.name))
    assert re.search(rf'value="{member.pk}"[^>]*checked', form) and re.search('value="hardship"[^>]*selected', form)
    assert member.name not in above.get(again).text
    grant = {"purpose": "hardship", "recipient_id": member.pk}
    assert find_refusal(spend, town.street, 5, by=actor(town.district_officer), **grant) == "no-grant"
    assert find_refusal(spend, town.unit, 5, **grant) == "recipient"
