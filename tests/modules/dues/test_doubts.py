"""A voluntary payment is questioned if it is far above what the same member has given before."""

from decimal import Decimal

import pytest

from taizhang.modules.dues.doubts import find_gift_doubts
from taizhang.modules.dues.members import load_member
from tests.modules.dues.rows import MARCH, store_payment
from tests.modules.dues.steps import TODAY

pytestmark = pytest.mark.slow


def test_a_gift_is_compared_neither_with_monthly_payments_nor_with_the_gifts_of_others(town):
    giver = town.member.person
    store_payment(giver, None, MARCH, 100)
    store_payment(giver, MARCH, MARCH, 600)
    store_payment(town.recorder.person, None, MARCH, 5000)
    member = load_member(giver.pk)
    codes = [[doubt.code for doubt in find_gift_doubts(member, Decimal(amount), TODAY)] for amount in (999, 1000)]
    assert codes == [[], ["dues.large-payment"]]
