"""No organisation passes on or returns money that it does not hold, and each remittance is decided once."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from taizhang.core.actions import last_entry_number
from taizhang.core.safeguards.unseen import UNSEEN
from taizhang.modules.dues.actions import payments, remittances
from taizhang.modules.dues.actions.checks import check_day, check_positive
from taizhang.modules.dues.entries import RemittanceEntry
from taizhang.modules.dues.models import Remittance
from taizhang.modules.dues.queries import find_disputed, find_remittances_to_confirm
from tests.modules.attempts import attempt
from tests.modules.dues.steps import (
    BY,
    TODAY,
    confirm,
    decline,
    earn,
    find_refusal,
    give,
    load_total,
    may,
    merge_first_branch,
    send,
)
from tests.support.scenarios.district import actor, browser_of
from tests.support.to_do import decide, list_rows

pytestmark = pytest.mark.slow


@pytest.fixture
def funded(town):
    """The cast, whose first branch has held 100 yuan since 10 May."""
    give(town.member.person, 100, may(10))
    return town


def take_over(town, office=None):
    return remittances.take_over_dues(organization_id=(office or town.street).pk, sender_code="HJ1", by=BY)


@pytest.mark.parametrize(("last", "beyond"), [(date(2017, 1, 1), date(2016, 12, 31)), (TODAY, may(18))])
def test_a_day_of_payment_lies_between_the_start_of_last_year_and_today(last, beyond):
    check_day(last, BY)
    assert find_refusal(check_day, beyond, BY) == "day"


@pytest.mark.parametrize("amount", ["0", "-0.01"])
def test_a_payment_is_at_least_a_cent(amount):
    check_positive(Decimal("0.01"))
    assert find_refusal(check_positive, Decimal(amount)) == "zero"


def test_a_remittance_of_nothing_or_of_tomorrow_is_refused(funded):
    assert find_refusal(send, funded.first, 0) == "zero"
    assert find_refusal(send, funded.first, 1, may(18)) == "day"


def test_money_cannot_be_passed_on_before_it_came_in(funded):
    assert find_refusal(send, funded.first, 1, may(9)) == "more-than-held"
    assert send(funded.first, 100, may(10)).amount == 100


def test_an_earlier_day_does_not_let_money_be_passed_on_twice(funded):
    send(funded.first, 60, may(12))
    assert find_refusal(send, funded.first, "40.01", may(11)) == "more-than-held"
    assert send(funded.first, 40, may(11)).amount == 40


def test_a_return_is_limited_to_what_was_held_on_its_day_and_is_still_held(funded):
    earn(funded.street, 100, may(11))
    send(funded.street, 60, may(13))
    assert find_refusal(send, funded.street, 1, may(10), funded.first) == "more-than-held"
    assert find_refusal(send, funded.street, "40.01", may(12), funded.first) == "more-than-held"
    assert send(funded.street, 40, may(12), funded.first).is_return


def test_returned_money_is_not_passed_on_again(funded):
    confirm(send(funded.first, 100))
    earn(funded.street, 30)
    confirm(send(funded.street, 30, to=funded.first))
    assert find_refusal(send, funded.first, "0.01") == "more-than-held"


def test_the_share_of_the_central_committee_goes_up_first_and_once(funded):
    give(funded.member.person, 1000, may(12))
    before_the_gift = send(funded.first, 10, may(11))
    first = send(funded.first, 950, may(14))
    backdated = send(funded.first, 80, may(13))
    assert (before_the_gift.central, first.central, backdated.central) == (0, 950, 50)


def test_a_return_carries_no_share_of_the_central_committee(funded):
    give(funded.member.person, 1000)
    confirm(send(funded.first, 1100))
    earn(funded.street, 100)
    assert send(funded.street, 100, to=funded.first).central == 0


def test_a_form_records_one_remittance_for_one_organisation(funded):
    entry = RemittanceEntry(organization_id=funded.first.pk, amount=Decimal(30), sent_on=TODAY)
    for _twice in range(2):
        remittances.remit_dues(entry=entry, by=BY)
    assert load_total(funded.first).held == 70
    assert find_refusal(remittances.remit_dues, entry=replace(entry, organization_id=funded.second.pk), by=BY) == "used"


def test_a_confirmed_remittance_can_be_neither_withdrawn_nor_declined(funded):
    sent = confirm(send(funded.first, 30))
    assert find_refusal(remittances.withdraw_remittance, remittance=sent, by=BY) == "decided"
    assert find_refusal(decline, sent) == "decided"


def test_a_withdrawn_remittance_cannot_be_confirmed(funded):
    sent = send(funded.first, 30)
    remittances.withdraw_remittance(remittance=sent, by=BY)
    assert find_refusal(confirm, sent) == "withdrawn"


def test_money_that_left_the_district_needs_no_confirmation_and_can_be_withdrawn(funded):
    for sender in (funded.first, funded.street):
        confirm(send(sender, 100))
    sent = send(funded.district, 30)
    assert (sent.state, load_total(funded.district).held, load_total(funded.district).in_transit) == ("accepted", 70, 0)
    remittances.withdraw_remittance(remittance=sent, by=BY)
    assert load_total(funded.district).held == 100


def test_declining_needs_a_reason_of_at_most_120_characters(funded):
    sent = send(funded.first, 30)
    assert find_refusal(decline, sent, " ") == "reason"
    assert find_refusal(decline, sent, "错" * 121).startswith("answer")
    assert decline(sent, "错" * 120).state == "declined"


def test_undoing_a_confirmation_puts_the_money_in_transit_again(funded):
    sent = confirm(send(funded.first, 100))
    remittances.reopen_remittance(remittance=sent, by=BY)
    assert (load_total(funded.first).in_transit, load_total(funded.street).held) == (100, 0)
    assert find_refusal(remittances.reopen_remittance, remittance=sent, by=BY) == "open"


def test_a_declined_remittance_waits_again_only_if_the_sender_still_holds_it(funded):
    too_much = decline(send(funded.first, "60.01"))
    exact = decline(send(funded.first, 60))
    send(funded.first, 40)
    assert find_refusal(remittances.reopen_remittance, remittance=too_much, by=BY) == "entered-again"
    remittances.reopen_remittance(remittance=exact, by=BY)
    assert load_total(funded.first).held == 0


def test_nothing_is_returned_to_a_branch_that_has_ended(funded):
    confirm(send(funded.first, 100))
    merge_first_branch(funded)
    assert find_refusal(send, funded.street, 1, to=funded.first) == "receiver"


def test_only_its_own_committee_takes_over_from_a_branch_once_after_it_has_ended(funded):
    assert find_refusal(take_over, funded) == "nothing-left"
    merge_first_branch(funded)
    assert find_refusal(take_over, funded, funded.unit) == "nothing-left"
    taken = take_over(funded)
    assert (taken.amount, taken.central) == (100, 0)
    assert find_refusal(take_over, funded) == "nothing-left"


def test_what_an_ended_branch_still_holds_is_a_line_of_its_committee_until_that_amount_is_taken_over(funded, settings):
    settings.TODAY = TODAY
    confirm(send(funded.first, 30))
    earn(funded.street, 5)
    confirm(send(funded.street, 5, to=funded.first))
    decline(send(funded.first, 7))
    payments.withdraw_collection(collection=give(funded.member.person, 11), by=BY)
    waiting = send(funded.first, 20)
    office, district = browser_of(funded.street_officer), browser_of(funded.district_officer)
    assert list_left_over(office) == []
    merge_first_branch(funded)
    assert (load_total(funded.first).held, list_left_over(district)) == (55, [])
    assert list_left_over(office) == ["确认收到：结存党费55.00元"]

    on_old_page = replace(actor(funded.district_officer), seen=last_entry_number())
    decline(waiting)
    takeover = {"organization_id": funded.street.pk, "sender_code": "HJ1"}
    assert attempt(remittances.take_over_dues, **takeover, by=on_old_page) == UNSEEN
    decide(office, "确认收到：结存党费75.00元", "确认收到")
    assert (load_total(funded.first).held, list_left_over(office)) == (0, [])


def list_left_over(browser) -> list[str]:
    return [title for title in list_rows(browser) if "结存" in title]


def test_undoing_a_takeover_withdraws_it_and_no_other_remittance(funded):
    earlier = confirm(send(funded.first, 30))
    merge_first_branch(funded)
    remittances.reopen_remittance(remittance=take_over(funded), by=BY)
    assert list(Remittance.objects.active()) == [earlier]


def test_the_share_of_the_central_committee_in_a_takeover_is_at_most_what_is_held(town):
    mistaken = give(town.member.person, 200)
    send(town.first, 200)
    give(town.member.person, 1000)
    payments.withdraw_collection(collection=mistaken, by=BY)
    merge_first_branch(town)
    taken = take_over(town)
    assert (taken.amount, taken.central) == (800, 800)


def test_a_remittance_counts_and_waits_only_for_its_own_receiver_from_its_own_days(town):
    give(town.member.person, 500, may(10))
    give(town.other_secretary.person, 500, may(10))
    confirmed = confirm(send(town.first, 100, may(12)), may(17))
    declined = decline(send(town.first, 30, may(13)))
    of_second = send(town.second, 40, may(15))
    receiver = confirmed.receiver

    assert [load_total(town.first, may(day)).passed_on for day in (11, 12)] == [0, 100]
    assert [load_total(receiver, may(day)).received for day in (16, 17)] == [0, 100]
    assert load_total(town.unit).received == 0

    def list_to_confirm(day):
        return list(find_remittances_to_confirm(receiver.pk, town.street_officer.person_id, may(day)))

    assert (list_to_confirm(14), list_to_confirm(15)) == ([], [of_second])
    Remittance.objects.filter(pk=of_second.pk).update(recorded_by_id=town.street_officer.person_id)
    assert list_to_confirm(15) == []

    # Declined money is disputed until its sender has sent some again.
    assert (list(find_disputed(town.first.pk)), list(find_disputed(town.second.pk))) == ([declined], [])
    send(town.first, 30)
    assert list(find_disputed(town.first.pk)) == []
