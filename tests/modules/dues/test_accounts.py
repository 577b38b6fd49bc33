"""An account counts each amount once: for its own organisation, in its own year, and from its own day."""

from datetime import date
from types import SimpleNamespace

import pytest

from taizhang.domain.orgs.actions.placements import rename_organization
from taizhang.domain.orgs.names import placement
from taizhang.modules.dues.accounts import Account, find_senders, load_accounts, load_with_lower, select_name
from taizhang.modules.dues.actions import payments, remittances
from taizhang.modules.dues.lookups import find_last_day
from taizhang.modules.dues.models import Collection
from taizhang.modules.dues.papers.statements import compose_statement, list_items
from tests.modules.dues.steps import BY, TODAY, confirm, decline, earn, give, load_total, may, merge_first_branch, send

OLD_YEAR = date(2017, 12, 31)
NEW_YEAR = date(2018, 1, 1)
NEXT_YEAR = date(2019, 6, 1)


def load_account(organization) -> Account:
    return load_accounts([organization.pk], TODAY)[organization.pk]


def list_senders(office) -> list[str]:
    return sorted(row.organization.code for row in find_senders(placement(office, TODAY), TODAY))


def is_first_branch_listed(town, on: date) -> bool:
    place = placement(town.street, on)
    return town.first in [row.organization for row, _account in load_with_lower(place, find_senders(place, on), on)]


def test_a_payment_belongs_to_the_year_of_its_day(town):
    give(town.member.person, 100, OLD_YEAR)
    give(town.member.person, 20, NEW_YEAR)
    account = load_account(town.first)
    assert (account.before.voluntary, account.year.voluntary, account.year.monthly) == (100, 20, 0)


def test_a_payment_counts_from_its_day_for_its_own_branch_unless_it_is_withdrawn(town):
    give(town.member.person, 100, may(10))
    give(town.other_secretary.person, 20, may(10))
    payments.withdraw_payment(payment=give(town.member.person, 3, may(10)).payments.get(), by=BY)
    assert [load_total(town.first, may(day)).held for day in (9, 10)] == [0, 100]


def test_a_remittance_leaves_in_the_year_of_sending_and_arrives_in_that_of_confirmation(town):
    give(town.member.person, 200, OLD_YEAR)
    confirm(send(town.first, 100, OLD_YEAR), OLD_YEAR)
    confirm(send(town.first, 20, OLD_YEAR), NEW_YEAR)
    confirm(send(town.first, 3, NEW_YEAR), NEW_YEAR)
    sender = load_account(town.first)
    receiver = load_account(town.street)
    assert (sender.before.passed_on, sender.year.passed_on) == (120, 3)
    assert (receiver.before.received, receiver.year.received) == (100, 23)


def test_money_is_in_transit_from_the_day_of_sending_until_that_of_confirmation(town):
    give(town.member.person, 100, may(1))
    confirm(send(town.first, 30, may(10)), may(12))
    totals = [(load_total(town.first, may(day)), load_total(town.street, may(day))) for day in (9, 10, 11, 12)]
    assert [(sender.held, sender.in_transit, receiver.held) for sender, receiver in totals] == [
        (100, 0, 0),
        (70, 30, 0),
        (70, 30, 0),
        (70, 0, 30),
    ]


def test_declined_and_withdrawn_remittances_stay_with_the_sender(town):
    give(town.member.person, 100)
    decline(send(town.first, 30))
    remittances.withdraw_remittance(remittance=send(town.first, 4), by=BY)
    sender = load_total(town.first)
    assert (sender.held, sender.in_transit, load_total(town.street).held) == (100, 0, 0)


def test_branches_pass_dues_to_their_street_or_unit_and_these_to_the_district(town):
    assert list_senders(town.street) == ["DXL", "HJ1", "HJ2"]
    assert list_senders(town.district) == ["410103010", "JYJ"]
    assert list_senders(town.community) == []


def test_a_renamed_branch_is_listed_once_under_the_name_of_the_day(town):
    rename_organization(organization=town.second, name="新支部", short_name="新支部", on=TODAY, because="更名", by=BY)
    for account in (town.member, town.other_secretary):
        give(account.person, 1)
    names = [set(Collection.objects.values_list(select_name("organization", may(day)), flat=True)) for day in (16, 17)]
    assert names == [{"汇金社区第一支部", "汇金社区第二支部"}, {"汇金社区第一支部", "新支部"}]
    assert list_senders(town.street) == ["DXL", "HJ1", "HJ2"]


@pytest.mark.parametrize(("passed_on", "is_listed_next_year"), [(99, True), (100, False)])
def test_an_ended_branch_is_listed_in_its_last_year_and_while_it_holds_money(town, passed_on, is_listed_next_year):
    give(town.member.person, 100)
    send(town.first, passed_on)
    merge_first_branch(town)
    assert [is_first_branch_listed(town, on) for on in (TODAY, NEXT_YEAR)] == [True, is_listed_next_year]


def test_an_ended_branch_without_money_has_only_its_own_account(town):
    place = placement(town.first, TODAY)
    merge_first_branch(town)
    place.refresh_from_db()
    assert not is_first_branch_listed(town, TODAY)
    assert load_with_lower(place, [], TODAY) == [(place, Account())]


def test_the_lines_of_a_statement_add_up_to_its_balance(town):
    give(town.member.person, 100, OLD_YEAR)
    give(town.member.person, 20)
    confirm(send(town.first, 70))
    earn(town.street, 9)
    confirm(send(town.street, 4, to=town.first))
    branch, street = (list_items(placement(row, TODAY), load_account(row)) for row in (town.first, town.street))
    # Brought forward, monthly, voluntary, returned from above, passed on, held.
    assert [item.amount for item in branch] == [100, 0, 20, 4, 70, 54]
    # Brought forward, received, interest, passed on, returned to those below, spent, held.
    assert [item.amount for item in street] == [0, 70, 9, 0, 4, 0, 75]

    # The second branch has recorded nothing, which is not the same as having collected nothing.
    assert {item.amount for item in list_items(placement(town.second, TODAY), load_account(town.second))} == {None}
    rows = compose_statement(placement(town.street, TODAY), TODAY).blocks[-2].rows
    assert [row[1:] for row in rows[:2]] == [(("20.00",), ("4.00",), ("70.00",), ("54.00",)), (("未登记",),) * 4]

    send(town.first, 50)
    assert "有50.00元尚待接收方确认" in str(compose_statement(placement(town.street, TODAY), TODAY).blocks[-3])


@pytest.mark.parametrize(("year", "day"), [(2017, OLD_YEAR), (2018, TODAY), (2019, date(2019, 1, 1))])
def test_a_year_is_shown_as_of_its_day_that_is_nearest_to_today(year, day):
    assert find_last_day(SimpleNamespace(on=TODAY), year) == day
