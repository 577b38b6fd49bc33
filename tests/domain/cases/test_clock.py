"""Correcting a wrong date undoes what happened to offers of help on the later days."""

from datetime import timedelta

import pytest

from taizhang.domain.cases.actions.clock import undo_future_offers
from taizhang.domain.cases.kinds import CaseMove
from taizhang.domain.cases.models import Case
from tests.domain.cases.helpers import list_open, list_subjects, store_case, store_offer, store_step
from tests.support.factories.orgs import NOW, SEED

pytestmark = pytest.mark.slow


def test_a_corrected_date_deletes_the_later_offers_on_which_no_user_has_acted(cast):
    tomorrow = NOW + timedelta(days=1)
    store_offer(cast.first, cast.street, "of today", NOW)
    store_offer(cast.first, cast.street, "of tomorrow", tomorrow)
    store_case(cast.street, "complaint of tomorrow", tomorrow)
    asked = store_offer(cast.second, cast.street, "asked for", tomorrow)
    store_step(asked, CaseMove.ASKED, tomorrow, by_person_id=cast.other_secretary.person_id)
    assert undo_future_offers(by=SEED) == 1
    assert list_subjects(Case.objects.all()) == {"of today", "complaint of tomorrow", "asked for"}


def test_a_corrected_date_reopens_only_the_offers_that_ended_by_themselves_on_a_later_day(cast):
    tomorrow = NOW + timedelta(days=1)
    store_step(store_offer(cast.first, cast.street, "ended tomorrow"), CaseMove.CLOSED, tomorrow)
    store_step(store_offer(cast.second, cast.street, "ended today"), CaseMove.CLOSED, NOW)
    declined = store_offer(cast.joint, cast.street, "declined")
    store_step(declined, CaseMove.CLOSED, tomorrow, by_person_id=cast.secretary.person_id)
    store_step(store_case(cast.street, "complaint"), CaseMove.CLOSED, tomorrow)
    assert undo_future_offers(by=SEED) == 1
    assert list_open() == {"ended tomorrow"}
