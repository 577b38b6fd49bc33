"""Birthdays and cards name only the members whom a user may see."""

import re
from dataclasses import dataclass
from datetime import date

import pytest

from taizhang.domain.access.roles import Permission, Reach, Role
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.names import placement
from taizhang.domain.records.models import Activity
from taizhang.modules.birthdays.additions import add_to_gathering, add_to_home, add_to_organization, list_own_lines
from taizhang.web.ui.desk import desks
from tests.modules.attempts import request_of
from tests.support.factories import access
from tests.support.factories.orgs import DAY, NOW
from tests.support.scenarios.district import browser_of, district, gathering
from tests.support.scenarios.people import Cast
from tests.support.snapshots import once_built
from tests.web.api.programs import program_of


@dataclass
class Birthdays:
    """The member, the recorder and the other secretary joined in May; only the member's birthday was held."""

    cast: Cast
    activity: Activity


def build_birthdays() -> Birthdays:
    cast = district()
    for account, day in ((cast.member, 2), (cast.recorder, 9), (cast.other_secretary, 20)):
        account.person.joined_on = date(1998, 5, day)
        Person.objects.filter(pk=account.person_id).update(joined_on=account.person.joined_on)
    return Birthdays(cast, gathering(cast, "L11", named={"L11": frozenset({cast.member.person_id})}))


@pytest.fixture
def birthdays(db, demo_day) -> Birthdays:
    return once_built("birthdays in May", build_birthdays)


def list_greeted(account, address: str) -> list[str]:
    response = browser_of(account).get(address)
    assert response.status_code == 200
    return re.findall(r"<b>(\w+)同志", response.text)


def test_a_branch_prints_cards_for_its_own_members_only(birthdays):
    assert list_greeted(birthdays.cast.secretary, "/birthdays/cards/") == ["王师傅", "李小川"]


def test_an_office_prints_the_cards_of_the_branch_that_it_chose(birthdays):
    assert list_greeted(birthdays.cast.street_officer, "/birthdays/cards/?organization=HJ2") == ["陈玉梅"]


def test_a_member_gets_only_their_own_card(birthdays):
    assert list_greeted(birthdays.cast.member, "/me/birthday/") == ["王师傅"]


def test_the_cards_of_a_gathering_are_for_those_named_and_hidden_from_another_branch(birthdays):
    address = f"/birthdays/cards/{birthdays.activity.pk}/"
    assert list_greeted(birthdays.cast.secretary, address) == ["王师傅"]
    assert browser_of(birthdays.cast.other_secretary).get(address).status_code == 404


def test_a_program_reads_only_the_birthdays_within_its_reach(birthdays):
    accounts = (birthdays.cast.secretary, birthdays.cast.other_secretary)
    answers = [program_of(account, Permission.RECORDS_VIEW).get("birthdays").json() for account in accounts]
    assert [len(answer["items"]) for answer in answers] == [1, 0]


def test_a_members_own_line_says_whether_that_members_birthday_was_held(birthdays):
    requests = [request_of(account, NOW) for account in (birthdays.cast.member, birthdays.cast.recorder)]
    assert [line.is_done for request in requests for line in list_own_lines(request)] == [True, False]


def test_only_users_who_record_for_a_branch_are_reminded_of_its_birthdays(town):
    access.grant(town.member, Role.LEADER, town.first, Reach.OWN)
    requests = [request_of(account, NOW) for account in (town.recorder, town.reloaded("member"), town.street_officer)]
    assert [len(list(add_to_home(request, desks(request)[0]))) for request in requests] == [1, 0, 0]


def test_the_links_to_birthdays_and_cards_are_offered_only_within_reach(birthdays):
    cast = birthdays.cast
    activity = Activity.objects.placed(DAY).get()
    requests = [request_of(account, NOW) for account in (cast.secretary, cast.other_secretary)]
    assert [len(list(add_to_gathering(request, activity))) for request in requests] == [1, 0]
    assert [len(list(add_to_organization(request, placement(cast.first, DAY)))) for request in requests] == [1, 0]
