"""A balance separates what must go up, what belongs to the Central Committee and what may be returned."""

from datetime import date
from decimal import Decimal

import pytest

from taizhang.modules.dues.calculation.balances import NOTHING, Balance
from taizhang.modules.dues.calculation.cash import Movement, list_own_remittances


def build(**amounts: int) -> Balance:
    return Balance(**{name: Decimal(amount) for name, amount in amounts.items()})


def test_an_organisation_holds_all_that_came_in_less_all_that_left():
    balance = build(monthly=1000, voluntary=200, received=30, refunded=4, passed_on=500, returned=60, in_transit=7)
    assert (balance.collected, balance.taken_in, balance.held) == (1200, 1230, 674)


@pytest.mark.parametrize("outgoing", ["returned", "training"])
def test_what_is_owed_upward_is_not_spendable_and_is_unchanged_by_an_outgoing(outgoing):
    balance = build(opening=500, received=100, refunded=30, **{outgoing: 520})
    assert (balance.to_pass_on, balance.spendable, balance.uncovered) == (100, 10, 0)


def test_no_more_is_to_pass_on_than_an_earlier_release_left_after_a_return():
    balance = build(received=100, returned=30)
    assert (balance.to_pass_on, balance.spendable, balance.uncovered) == (70, 0, 30)


def test_a_reversed_remittance_goes_back_to_the_opening_balance():
    first, later = date(2018, 3, 1), date(2018, 4, 1)
    sent = Movement(first, first, build(passed_on=340))
    movements = [sent, sent.reverse(later), Movement(first, first, build(opening=500, received=40))]
    movements += list(list_own_remittances(movements))
    assert sum((movement.balance for movement in movements), NOTHING).to_pass_on == 40


def test_too_much_passed_on_is_a_negative_balance():
    assert build(monthly=40, passed_on=50).to_pass_on == -10


@pytest.mark.parametrize(("central_out", "central"), [(0, 1000), (400, 600), (1000, 0), (1200, 0)])
def test_the_share_of_the_central_committee_falls_to_zero_as_it_is_passed_on(central_out, central):
    assert build(central_in=1000, central_out=central_out).central == central


def test_the_share_of_the_central_committee_cannot_be_returned():
    assert build(received=1300, retained=300, central_in=1000).spendable == 300


def test_balances_are_added_sum_by_sum():
    assert Balance(*map(Decimal, range(1, 10))) + Balance(*map(Decimal, range(10, 100, 10))) == Balance(
        *map(Decimal, range(11, 100, 11))
    )
