"""Two years of a street's dues, worked out by hand and compared with both statements.

                                                     2017          2018
Opening balance, brought forward                 5,000.00      4,562.35
Received from branches           900.00 + 700.50 = 1,600.50      830.00   (sent on 30 December, confirmed in 2018)
Returned from above                                300.00
Interest                                            12.35          9.80
Passed on                                          800.00        415.00
Returned to branches                               200.00
Training                                           650.50      1,200.00
Papers and materials                                             368.40   (after 386.40 was withdrawn)
Commendation                                                     600.00
Grants in hardship                                 700.00        500.00
After a disaster                                                 250.00
Closing balance                                  4,562.35      2,068.75
"""

import re
from datetime import date
from decimal import Decimal
from html import unescape

import pytest

from taizhang.domain.orgs.names import placement
from taizhang.modules.dues.actions import cash
from taizhang.modules.dues.entries import InterestEntry
from taizhang.modules.dues.papers.statements import compose_statement
from tests.modules.dues.steps import BY, TODAY, confirm, give, open_account, send, spend
from tests.support.scenarios.district import browser_of

pytestmark = pytest.mark.slow
STATEMENTS = {
    date(2017, 12, 31): {
        "期初结存": "5,000.00",
        "收到下级上缴": "1,600.50",
        "收到上级返还": "300.00",
        "党费利息": "12.35",
        "已上缴": "800.00",
        "已返还下级": "200.00",
        "党费支出": "1,350.50",
        "其中：培训党员": "650.50",
        "其中：补助生活困难的党员": "700.00",
        "结存": "4,562.35",
    },
    TODAY: {
        "上年结转": "4,562.35",
        "收到下级上缴": "830.00",
        "党费利息": "9.80",
        "已上缴": "415.00",
        "已返还下级": "0.00",
        "党费支出": "2,918.40",
        "其中：培训党员": "1,200.00",
        "其中：购买党员教育报刊、资料和设备": "368.40",
        "其中：表彰先进": "600.00",
        "其中：补助生活困难的党员": "500.00",
        "其中：补助受灾党员、修缮受灾教育设施": "250.00",
        "结存": "2,068.75",
    },
}


@pytest.fixture
def two_years(town, settings):
    settings.TODAY = TODAY
    street, branch = town.street, town.first
    open_account(street, 5000, date(2017, 1, 1))
    for amount, sent_on, confirmed_on in (
        ("900", date(2017, 3, 20), date(2017, 3, 21)),
        ("700.50", date(2017, 9, 20), date(2017, 9, 20)),
        ("830", date(2017, 12, 30), date(2018, 1, 2)),
    ):
        give(town.member.person, amount, sent_on)
        confirm(send(branch, amount, sent_on), confirmed_on)
    confirm(send(street, 800, date(2017, 10, 9)), date(2017, 10, 10))
    confirm(send(town.district, 300, date(2017, 11, 1), to=street), date(2017, 11, 2))
    confirm(send(street, 200, date(2017, 11, 6), to=branch), date(2017, 11, 6))
    spend(street, "650.50", date(2017, 6, 28))
    spend(street, 700, date(2017, 12, 31), purpose="hardship", recipient_id=town.member.person_id)
    for amount, day in (("12.35", date(2017, 12, 21)), ("9.80", date(2018, 3, 21))):
        cash.record_interest(
            entry=InterestEntry(organization_id=street.pk, amount=Decimal(amount), dated_on=day), by=BY
        )
    spend(street, 1200, date(2018, 1, 1))
    cash.withdraw_cash_entry(cash_entry=spend(street, "386.40", date(2018, 2, 5), purpose="materials"), by=BY)
    for purpose, amount in (("materials", "368.40"), ("commendation", 600), ("hardship", 500), ("disaster", 250)):
        spend(street, amount, date(2018, 2, 5), purpose=purpose)
    send(street, 415, date(2018, 4, 9))
    return town


def read_amounts(html: str) -> list[Decimal]:
    return [
        Decimal(text.replace(",", "")) for text in re.findall(r">\s*(-?[\d,]+\.\d\d)元?\s*<", html.replace("−", "-"))
    ]


def test_both_statements_equal_the_calculation_by_hand_and_each_amount_opens_its_entries(two_years):
    office = browser_of(two_years.street_officer)
    for on, expected in STATEMENTS.items():
        statement = compose_statement(placement(two_years.street, TODAY), on)
        table = next(block for block in statement.blocks if hasattr(block, "rows"))
        assert [(label, amount) for (label,), (amount,) in table.rows] == list(expected.items())
        signatures = statement.blocks[-1]
        assert signatures.heads == ("公布单位", "制表人（签字）", "负责人（签字、盖章）")
        assert signatures.rows[0][0] == (statement.signed_by,)

        page = office.get(f"/dues/?year={on.year}").text
        links = re.findall(r'<a class="tz-number" href="([^"]*cash-book[^"]*)"[^>]*>([^<]*)', page)
        assert [amount for _address, amount in links] == list(expected.values())
        for address, amount in links:
            head, _tag, lines = office.get(unescape(address)).text.partition("<tbody")
            *brought_forward, total = read_amounts(head)
            assert sum(brought_forward) + sum(read_amounts(lines)) == total == Decimal(amount.replace(",", ""))
