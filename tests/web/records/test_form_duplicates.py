"""Whoever begins to record hears before typing that the gathering may be recorded already."""

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.records.models import Activity
from taizhang.domain.reviews.models import Submission
from tests.support.scenarios.district import gathering
from tests.web.records.helpers import NEW, opened, typed

pytestmark = pytest.mark.slow
SAID = "当天已由李小川登记"


@pytest.fixture
def theme_day(cast) -> Activity:
    """The theme day of the 16th, handed in by the recorder."""
    return gathering(cast, "L05", by=cast.recorder)


def test_the_form_of_a_duty_says_it_as_it_opens(signed_in, cast, theme_day):
    duty = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    page = opened(signed_in("secretary"), f"{NEW}&duty={duty.pk}").content.decode()
    above = page.split('id="topics"')[0]
    assert SAID in above
    assert f'href="/records/{theme_day.pk}/"' in above
    other = Duty.objects.get(organization=cast.first, institution="L02", occurrence="2018-M05")
    assert SAID not in opened(signed_in("secretary"), f"{NEW}&duty={other.pk}").content.decode()


def test_what_was_sent_back_is_opened_and_mended_and_not_typed_anew(signed_in, theme_day):
    Submission.objects.filter(pk=theme_day.submission_id).update(state="returned")
    page = signed_in("secretary").post("/records/preview/", typed()).content.decode()
    assert SAID in page
    assert "退回" in page.split(SAID)[1]

    for changes in ({"institutions": ["L02"]}, {"held_on": "2018-05-15"}):
        assert SAID not in signed_in("secretary").post("/records/preview/", typed(**changes)).text, changes


def test_of_two_the_one_sent_back_is_withdrawn_from_its_form(signed_in, cast, theme_day):
    again = gathering(cast, "L05")
    client = signed_in("secretary")
    signed_in("street_officer").post(f"/reviews/{again.submission_id}/return/", {"because": "重复登记"})
    page = client.get(f"/records/{again.pk}/revision/").content.decode()
    assert SAID in page
    assert f'action="/records/{again.pk}/withdrawal/"' in page.split("重复登记")[1].split('class="tz-record"')[0]
    client.post(f"/records/{again.pk}/withdrawal/")
    assert "重复登记" not in client.get("/").content.decode()
