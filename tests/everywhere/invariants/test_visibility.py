"""A fact has one rule of who may see it: each user finds exactly the marks that `MARKS` allows them.

The routes, printouts, figures, sources of forms and parts of archives are taken from the code.
"""

from dataclasses import fields

import pytest
from django.test import Client

from taizhang.domain.access.models import Account
from tests.domain.archives.conftest import as_text as as_text
from tests.everywhere.authorization.moved_member import TODAY
from tests.everywhere.authorization.sweeps import list_reading_routes, read
from tests.everywhere.invariants.marked_facts import MARKS
from tests.everywhere.invariants.visibility_helpers import SIMILAR, list_wrong, read_pages
from tests.everywhere.invariants.visibility_helpers import district as district
from tests.support.scenarios.district import browser_of
from tests.support.scenarios.people import Cast

pytestmark = pytest.mark.slow
USERS = [field.name for field in fields(Cast) if field.type is Account and field.name not in SIMILAR]


@pytest.mark.usefixtures("as_text")
@pytest.mark.parametrize("user", USERS)
def test_a_user_finds_exactly_the_facts_that_their_rules_allow(district, user):
    wrong = list_wrong(district, user)
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize(
    "query", ["i=dues.payers&period=2018", "i=appraisal.graded+unqualified&period=2017", "i=study.expected"]
)
def test_only_the_branch_finds_a_member_among_the_rows_of_dues_grades_and_hours(district, query):
    cast = district.world.cast
    users = ("secretary", "recorder", "other_secretary", "street_officer", "district_officer", "leader")
    clients = {user: browser_of(district.world.account(user)) for user in users}
    for address in ("/indicators/rows/?", "/indicators/rows/?format=xlsx&", "/api/v1/indicators/rows?"):
        texts = {user: read(client, f"{address}{query}&organization=HJ1") for user, client in clients.items()}
        assert {user for user, text in texts.items() if cast.member.person.name in text} == {"secretary", "recorder"}


def test_a_visitor_finds_none_of_the_facts(district):
    public = [district.addresses[route.name] for route in list_reading_routes() if route.gate.public]
    texts = read_pages(Client(), public, [TODAY])
    assert [place for place, text in texts if any(mark.text in text for mark in MARKS.values())] == []
