"""An absence is stored as what the recorder chose, and is refused if nothing was chosen."""

import pytest
from django.urls import reverse

from taizhang.domain.records.entry import Absence
from taizhang.domain.records.models import Activity, Attendance
from tests.support.scenarios.district import browser_of, gathering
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


@pytest.mark.parametrize(("words", "presence"), [("照顾孙女", "leave"), ("缺席", "absent")])
def test_typed_words_are_leave_unless_they_say_otherwise(town, words, presence):
    person = town.member.person
    browser_of(town.secretary).post(NEW, typed(absent=[person.pk], **{f"reason-{person.pk}": words}))
    assert find_stored(person) == (presence, words)


@pytest.mark.parametrize("stored", [Absence("leave", ""), Absence("leave", "其他请假"), Absence("absent", "")])
def test_a_revision_leaves_an_absence_from_paper_or_the_api_as_it_is(town, stored):
    person = town.member.person
    record = gathering(town, absences={person.pk: stored})
    tab = Tab(browser_of(town.secretary), reverse("records:revision", args=[record.pk]), "title")
    assert tab.save({"place": "活动室"}).status_code == 303
    assert find_stored(person) == stored
