"""The form of a revision keeps what the record already has, and its preview knows the record."""

import re
from datetime import date

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Membership
from taizhang.domain.records.actions.reviews import send_back_record
from tests.support.factories import duties
from tests.support.scenarios.district import actor, gathering
from tests.web.records.helpers import typed

pytestmark = [pytest.mark.usefixtures("demo_day"), pytest.mark.slow]


def open_revision(client, activity) -> tuple[list[str], str]:
    """Return the chosen duties of the form, and the address of its preview."""
    page = client.get(f"/records/{activity.pk}/revision/").text
    return re.findall(r'name="duties" value="([^"]+)"', page), re.findall(r'hx-post="(/records/preview/[^"]*)"', page)[
        0
    ]


def test_a_revision_keeps_the_chosen_duties_but_not_those_that_follow_from_the_day(signed_in, cast):
    april = Duty.objects.get(organization=cast.first, institution="L02", occurrence="2018-M04")
    decided = duties.decision_duty(cast.first.placements.get(), decided_on=date(2018, 5, 2))
    activity = gathering(cast, "L02", "L05", decision_duty_ids=(april.pk, decided.pk))
    assert activity.claims.count() == 3
    chosen, _address = open_revision(signed_in("secretary"), activity)
    assert set(chosen) == {str(april.pk), str(decided.pk)}


def test_the_reviewer_reads_for_which_period_a_revised_record_counted_before(signed_in, cast):
    april = Duty.objects.get(organization=cast.first, institution="L02", occurrence="2018-M04")
    activity = gathering(cast, "L02", decision_duty_ids=(april.pk,))
    send_back_record(submission_id=activity.submission_id, because="请改计5月", by=actor(cast.street_officer))
    signed_in("secretary").post(f"/records/{activity.pk}/revision/", typed(activity.pk, institutions=["L02"]))
    page = signed_in("street_officer").get(f"/reviews/{activity.submission_id}/").text
    assert "支委会 · 2018年4月" in page
    assert "支委会 · 2018年5月" in page


def test_the_preview_of_a_revision_keeps_the_guests(signed_in, cast):
    guest = Membership.objects.filter(organization=cast.unit_branch).first().person
    activity = gathering(cast, guests=frozenset([guest.pk]))
    client = signed_in("secretary")
    _chosen, address = open_revision(client, activity)
    preview = client.post(address, typed(activity.pk, came=[guest.pk])).text
    assert guest.name in preview
    assert signed_in("other_secretary").post(address, typed(activity.pk, organization="HJ2")).status_code == 404
