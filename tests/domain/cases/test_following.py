"""Open cases and offers of help follow a reorganisation."""

from datetime import timedelta

import pytest

from taizhang.domain.cases.kinds import CaseMove
from taizhang.domain.cases.models import Case
from taizhang.domain.orgs.actions.placements import close_organization, move_organization
from tests.domain.cases.helpers import list_open, store_case, store_offer, store_step
from tests.support.factories import orgs
from tests.support.factories.cases import LATER
from tests.support.factories.orgs import DAY, SEED

pytestmark = pytest.mark.slow


def test_closing_a_branch_ends_its_offer_and_no_other_case(cast):
    closed = orgs.branch(cast.street)
    store_offer(closed, cast.street, "offer to the closed branch")
    store_offer(cast.first, cast.street, "offer to another branch")
    store_case(cast.street, "complaint about the closed branch", organization=closed)
    close_organization(organization=closed, on=DAY, because="撤销", by=SEED)
    assert list_open() == {"offer to another branch", "complaint about the closed branch"}


def test_an_offer_follows_its_branch_every_time_unless_a_user_has_chosen_its_office(cast):
    store_offer(cast.first, cast.street, "follows")
    chosen = store_offer(cast.second, cast.district, "chosen")
    store_step(chosen, CaseMove.FORWARDED, LATER, words="请区里帮扶")
    store_case(cast.street, "complaint", organization=cast.first)
    for day, street in ((DAY - timedelta(days=1), orgs.street()), (DAY, orgs.street())):
        move_organization(organization=cast.community, under=street, on=day, because="区划调整", by=SEED)
        offices = {case.subject: case.office for case in Case.objects.all()}
        assert offices == {"follows": street, "chosen": cast.district, "complaint": cast.street}
