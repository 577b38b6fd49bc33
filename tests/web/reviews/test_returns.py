"""A returned record opens at the part in question, and its reason stays in sight."""

import re

import pytest
from django.utils.translation import override

from taizhang.domain.records.models import Activity
from taizhang.web.records.returns import build_reason, find_part
from tests.support.scenarios.district import browser_of, gathering

pytestmark = pytest.mark.slow
REASON = "与实际不符，请核对。"


def send_back(town, **values):
    record = gathering(town)
    browser_of(town.street_officer).post(f"/reviews/{record.submission_id}/return/", {"because": REASON, **values})
    return record, f"/records/{record.pk}/revision/"


def test_the_form_opens_at_the_chosen_part_and_the_reason_stays_in_sight(town):
    record, address = send_back(town, part="place")
    secretary = browser_of(town.secretary)
    before, following = secretary.get(address).text.split('id="questioned"')
    assert REASON in before.split("data-record")[0]  # What precedes the form is on each of its screens.
    assert re.findall(r' id="(?:id_)?(\w+)"', following)[0] == "place"

    assert secretary.post(address, {"institutions": "L05", "held_on": "2018-05-16"}).status_code == 303
    review = browser_of(town.street_officer).get(f"/reviews/{record.submission_id}/").text
    assert review.index(REASON) < review.index("tz-difference")


@pytest.mark.parametrize("language", ["en", "zh-hans"])
def test_the_chosen_part_goes_before_one_that_the_reason_mentions(language):
    with override(language):
        reason = build_reason("minutes", "与议题不符")
    assert (find_part(reason), find_part("与议题不符"), find_part(REASON)) == ("minutes", "topics", "")


def test_a_reason_about_the_time_leads_to_the_times():
    assert find_part("开始时间应为19:30") == "times"


def test_a_part_is_no_reason(town):
    record, _address = send_back(town, part="topics", because=" ")
    assert list(Activity.objects.waiting()) == [record]
