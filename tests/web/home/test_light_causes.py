"""A light names what it counts, and tells slow reviewing from missing records."""

from datetime import date

import pytest
from lxml import html

from taizhang.domain.duties.actions.waivers import explain_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.queries import LightStatus
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.measures import Light
from taizhang.web.orgs import late_reviews
from taizhang.web.wall.tiles import Spread, describe_lights
from tests.support.scenarios.district import MOMENT, actor, gathering

pytestmark = pytest.mark.slow
STREET = "/organizations/410103010/"


def read(client, address: str = "/"):
    return html.fromstring(client.get(address).text)


@pytest.fixture
def late(cast, settings):
    """Seven records that a street without duties has let wait, and an eighth that is late only since today."""
    Duty.objects.filter(organization=cast.street).delete()
    records = [gathering(cast, "L14", held_on=date(2018, 5, day), title=f"第{day}次") for day in range(1, 8)]
    settings.TODAY = date(2018, 5, 31)
    gathering(cast, "L05", at=MOMENT.replace(day=23))
    return records


def test_a_slow_street_has_the_same_number_on_the_home_above_and_on_its_page(signed_in, late):
    home = read(signed_in("district_officer"), "/?insights=1")
    page = read(signed_in("leader"), STREET)
    assert "有8条记录尚未审核，其中7条" in home.text_content()
    assert "审核超时7项" in page.text_content()
    assert sorted(page.xpath("//*[@id='late']//a/@href")) == sorted(f"/records/{record.pk}/" for record in late)


def test_only_what_still_waits_has_a_button(signed_in, cast, late):
    duty = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M04")
    explain_duties(duty=duty, words="支委都在外地，会没有开成", by=actor(cast.secretary))
    approve_records(submission_ids=[late[0].submission_id], by=actor(cast.street_officer, MOMENT.replace(day=31)))
    office = signed_in("district_officer")
    card = read(office, STREET).get_element_by_id("late")
    buttons = {button.get("href") for button in card.find_class("tz-button")}
    assert buttons == {f"/duties/{duty.pk}/", *(f"/reviews/{record.submission_id}/" for record in late[1:])}
    assert card.text_content().count("现已办理") == 1
    assert office.get(max(buttons)).status_code == 200


def test_a_long_list_of_late_reviews_leads_to_the_rest(signed_in, late, monkeypatch):
    monkeypatch.setattr(late_reviews, "MOST_SHOWN", 3)
    office = signed_in("street_officer")
    (more,) = read(office, STREET).get_element_by_id("late").xpath(".//*[@class='tz-card-head']/a")
    assert more.text == "另有5项"
    assert len(read(office, STREET + more.get("href")).xpath("//*[@id='late']//li")) == 8


@pytest.mark.parametrize(("light", "tone"), [(Light.GREEN, "quiet"), (Light.YELLOW, "behind"), (Light.RED, "red")])
def test_a_tile_is_no_better_than_the_light_of_its_street(light, tone):
    lights = Spread([light, *[Light.GREEN] * 99])
    assert describe_lights(lights, LightStatus(0, 0, light), "", "").tone == tone
