"""An absence is stored as what the recorder chose, and is refused if nothing was chosen."""

import pytest

from taizhang.domain.records.models import Activity, Attendance
from tests.support.scenarios.district import browser_of
from tests.web.editing.tabs import Tab
from tests.web.records.helpers import NEW, typed

pytestmark = pytest.mark.slow


def find_stored(person) -> tuple[str, str]:
    return Attendance.objects.values_list("presence", "reason").get(person=person)


def test_an_absence_without_a_reason_is_refused_by_name_and_stays_marked(town):
    person = town.member.person
    for more in ({}, {"reason": " 无 "}, {"why": "7"}, {"presence": "present"}):
        sent = typed(absent=[person.pk], **{f"{name}-{person.pk}": text for name, text in more.items()})
        response = browser_of(town.secretary).post(NEW, sent)
        assert response.status_code == 422, more
        assert f"尚未选择未到会的原因：{person.name}" in response.text, more
        assert f'id="absent-{person.pk}" data-counts data-votes checked' in response.text, more
        assert not Activity.objects.exists(), more


def test_a_reason_is_tapped_or_typed_and_a_revision_leaves_it_as_it_is(town):
    people = town.first.memberships.exclude(person=town.secretary.person).values_list("person", flat=True)[:5]
    sent = ({"why": "1"}, {"why": "9"}, {"reason": "照顾孙女"}, {"reason": "缺席"}, {"presence": "leave"})
    fields = {f"{name}-{key}": text for key, more in zip(people, sent, strict=True) for name, text in more.items()}
    stored = [("leave", "病假"), ("absent", ""), ("leave", "照顾孙女"), ("absent", "缺席"), ("leave", "")]
    browser = browser_of(town.secretary)
    address = browser.post(NEW, typed(absent=list(people), **fields)).url
    assert [find_stored(person) for person in people] == stored

    assert Tab(browser, f"{address}revision/", "title").save({"place": "活动室"}).status_code == 303
    assert [find_stored(person) for person in people] == stored
