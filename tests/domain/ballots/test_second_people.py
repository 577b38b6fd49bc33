"""Only somebody who can sign in is offered as the second person of a vote."""

import pytest

from taizhang.domain.access.models import Account
from taizhang.domain.ballots.second_people import find_second_people
from tests.support.factories.orgs import DAY

pytestmark = pytest.mark.slow


def test_a_scrutineer_whose_account_is_closed_is_no_second_person(town):
    def list_names() -> tuple[str, ...]:
        printer, scrutineer = town.secretary.person_id, town.member.person_id
        return find_second_people(town.first.pk, DAY, without=[printer], scrutineers=[scrutineer]).own

    assert list_names() == ("王师傅", "李小川")
    Account.objects.filter(pk=town.member.pk).update(is_active=False)
    assert list_names() == ("李小川",)
