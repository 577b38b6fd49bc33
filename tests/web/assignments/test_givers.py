"""Only the office that gave an assignment changes it, on whichever way, and its own delay costs nobody else."""

from datetime import UTC, date, datetime

import pytest
from lxml import html

from taizhang.domain.assignments.actions.answers import answer_assignment, return_answer, withdraw_answer
from taizhang.domain.assignments.actions.assignments import add_recipients, extend_assignment, withdraw_assignment
from taizhang.domain.duties.actions.waivers import waive_duty, withdraw_waiver
from taizhang.domain.duties.models import Duty, Waiver
from taizhang.domain.duties.timeliness import with_timeliness
from tests.modules.attempts import ACCEPTED, attempt
from tests.support.factories.assignments import assignment, duty_of
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import actor, browser_of

pytestmark = [pytest.mark.usefixtures("demo_day"), pytest.mark.slow]
REFUSED = "duties.assigned-by-others"
DUE = date(2018, 6, 4)
JUNE_8 = datetime(2018, 6, 8, 2, tzinfo=UTC)


def read_timeliness(duty: Duty) -> str:
    return with_timeliness(Duty.objects.filter(pk=duty.pk), date(2018, 6, 30)).get().timeliness


def test_the_actions_refuse_an_office_below_the_giver(town):
    given = assignment(town.district, town.first, town.second)
    answer_assignment(duty=duty_of(given, town.first), by=SEED)
    waive_duty(duty=duty_of(given, town.second), because="整体外出", by=SEED)
    changes = (
        (withdraw_waiver, {"duty": duty_of(given, town.second), "because": "已返回"}),
        (waive_duty, {"duty": duty_of(assignment(town.district, town.joint), town.joint), "because": "人手不足"}),
        (return_answer, {"duty": duty_of(given, town.first), "because": "不全"}),
        (extend_assignment, {"assignment": given, "due_on": date(2018, 6, 30)}),
        (add_recipients, {"assignment": given, "organization_ids": [town.joint.pk]}),
        (withdraw_assignment, {"assignment": given, "because": "取消" * 200}),
    )
    for account, outcome in ((town.street_officer, REFUSED), (town.district_officer, ACCEPTED)):
        assert {attempt(change, **values, by=actor(account, SEED.at)) for change, values in changes} == {outcome}

    # Among many waivers, the street's own assignment is waived and the district's is not.
    foreign, own = (duty_of(assignment(office, town.first), town.first) for office in (town.district, town.street))
    browser_of(town.street_officer).post("/duties/waivers/", {"id": [foreign.pk, own.pk], "because": "人手不足"})
    assert Waiver.objects.get(duty__in=[foreign, own]).duty == own


def test_both_sides_open_a_returned_answer_which_can_be_corrected_in_time(town, settings):
    given = assignment(town.street, town.first, due_on=DUE)
    duty = duty_of(given, town.first)
    answer_assignment(duty=duty, by=SEED)
    assert "改为未完成" in browser_of(town.secretary).get(f"/duties/{duty.pk}/").text
    office_page = browser_of(town.street_officer).get(f"/duties/{duty.pk}/").text
    assert "/answer/return/" in office_page and "改为未完成" not in office_page
    assert attempt(withdraw_answer, duty=duty, by=actor(town.street_officer, SEED.at)) == "assignments.others-answer"
    return_answer(duty=duty, because="还差<两>户", by=SEED.later(JUNE_8))
    settings.TODAY = date(2018, 6, 9)
    for account in (town.secretary, town.street_officer):
        client = browser_of(account)
        page = client.get(f"/duties/{duty.pk}/").text
        assert "还差&lt;两&gt;户" in page and "请于6月15日前修改" in page
        assert str(given.pk) not in client.get("/assignments/?state=overdue&side=all").text
        assert "6月15日 星期五前" in page
    others = html.fromstring(client.get("/inbox/?view=others").text)
    [owed] = others.xpath(f"//li[span/a[contains(@href, '{given.pk}')]]")
    assert "6月15日前" in owed.text_content()
    answer_assignment(duty=duty, words="两户已补访", by=SEED.later(JUNE_8.replace(day=15)))
    assert read_timeliness(duty) == "on_time"


def test_a_late_answer_is_helped_by_an_extension_but_not_by_a_return(town):
    given = assignment(town.street, town.first, town.second, due_on=DUE)
    by = SEED.later(JUNE_8)
    returned, kept = (duty_of(given, branch) for branch in (town.first, town.second))
    for duty in (returned, kept):
        answer_assignment(duty=duty, by=by)
    return_answer(duty=returned, because="不全", by=by)
    assert (duty_of(given, town.first).due_on, read_timeliness(kept)) == (DUE, "made_up")
    extend_assignment(assignment=given, due_on=date(2018, 6, 12), by=by)
    assert read_timeliness(kept) == "on_time"
