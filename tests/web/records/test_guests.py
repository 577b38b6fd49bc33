"""Guests: named in a line each, shown, printed, kept through drafts and revisions; they count nowhere."""

import pytest

from taizhang.domain.points.models import PointEntry
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.records.models import Activity
from tests.domain.refusals import refused
from tests.support.scenarios.district import actor, gathering
from tests.web.records.helpers import NEW, typed

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
GUESTS = "张华（街道党工委书记）\n居民代表5人\n\n  张华（街道党工委书记）"


def test_guests_are_shown_and_count_nowhere(signed_in, cast):
    sent = typed(guest_names=GUESTS)
    signed_in("secretary").post(NEW, sent)
    activity = Activity.objects.get(pk=sent["id"])
    assert activity.guest_names == ["张华（街道党工委书记）", "居民代表5人"]
    assert (activity.expected, activity.present, activity.attended) == (9, 9, 9)
    shown = signed_in("secretary").get(f"/records/{activity.pk}/").content.decode()
    assert "列席人员" in shown and "居民代表5人" in shown

    # A member does not read their names, and they hold no points.
    assert "张华" not in signed_in("member").get(f"/records/{activity.pk}/").text
    assert "居民代表5人" in signed_in("secretary").get(f"/records/{activity.pk}/revision/").text
    approve_records(submission_ids=[activity.submission_id], by=actor(cast.street_officer))
    assert PointEntry.objects.filter(source_id=activity.pk).exclude(person=None).count() == 9


@pytest.mark.parametrize(
    ("names", "code"), [(("长" * 81,), "records.text"), (tuple(f"客{n}" for n in range(101)), "records.guests")]
)
def test_too_long_a_name_and_too_many_guests_are_refused_in_a_sentence(cast, names, code):
    with refused(code):
        gathering(cast, guest_names=names)
