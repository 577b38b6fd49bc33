"""The organisation sees what is listed of it and explains; the office above looks; nobody else sees anything."""

from datetime import time

import pytest
from django.urls import reverse

from taizhang.domain.anomalies.actions import detect_anomalies
from taizhang.domain.anomalies.models import Anomaly, Clarification
from taizhang.kernel.periods import Period
from tests.support.factories.oddities import MINUTES
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of, gathering
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
WHY = "两个支部一起开会，共用一份记录"


def at(name: str, *keys) -> str:
    return reverse(f"oddities:{name}", args=keys)


def said(response) -> str:
    return response.content.decode()


@pytest.fixture
@built_once
def listed(town) -> Anomaly:
    """The first and the second branch wrote the same; the row of the first."""
    gathering(town, title="整修活动室", place="二楼会议室", minutes=MINUTES)
    theirs = {"of": town.second, "by": town.other_secretary}
    gathering(town, title="屋顶漏雨", place="村委会院内", minutes=MINUTES, **theirs)
    detect_anomalies(month=Period.parse("2018-M05"), by=SEED)
    return Anomaly.objects.get(organization=town.first)


def test_the_branch_sees_its_own_row_and_of_the_other_record_no_more_than_the_sentence(town, listed):
    browser = browser_of(town.secretary)
    page = said(browser.get(at("oddities")))
    assert page.count("会议记录雷同</a>") == 1
    assert "汇金社区第二支部" in page
    page = said(browser.get(at("oddity", listed.pk)))
    assert page.count(MINUTES) == 1
    assert "整修活动室" in page and "二楼会议室" in page
    assert "屋顶漏雨" not in page and "村委会院内" not in page and "由其所在组织和上级组织查看" in page
    assert reverse("records:record", args=[listed.activity_id]) in page
    assert reverse("records:record", args=[listed.other_id]) not in page
    theirs = Anomaly.objects.exclude(pk=listed.pk).get()
    assert browser.get(at("oddity", theirs.pk)).status_code == 404


def test_the_branch_is_asked_for_a_reason_and_not_about_a_score(town, listed):
    page = said(browser_of(town.secretary).get(at("oddity", listed.pk)))
    assert "保存说明" in page
    assert "得分构成" not in page


def test_it_is_explained_looked_at_and_left_open_again(town, listed):
    branch = browser_of(town.secretary)
    street = browser_of(town.street_officer)
    assert branch.post(at("explanation", listed.pk), {"words": WHY}).status_code == 303
    page = said(street.get(at("oddity", listed.pk)))
    assert WHY in page
    assert page.count(MINUTES) == 2
    answer = street.post(at("judgement", listed.pk), {"says": "all_right", "words": "联合开展，情况属实"})
    assert answer.status_code == 303
    undo = at("reopening", listed.pk)
    assert undo in said(street.get(at("oddity", listed.pk)))
    for query, there in (("?state=all_right", 1), ("?state=open", 0), ("?kind=places", 0), ("?organization=HJ1", 1)):
        assert said(branch.get(at("oddities") + query)).count("会议记录雷同</a>") == there, query
    assert street.post(undo).status_code == 303
    assert said(branch.get(at("oddities") + "?state=open")).count("会议记录雷同</a>") == 1


def test_a_judgement_without_words_or_about_oneself_stands_again_with_what_is_wrong(town, listed):
    street = browser_of(town.street_officer)
    answer = street.post(at("judgement", listed.pk), {"says": "unclear"})
    assert answer.status_code == 422
    assert "checked" in said(answer)
    assert browser_of(town.secretary).post(at("judgement", listed.pk), {"says": "all_right"}).status_code == 403
    assert not Clarification.objects.exists()


def test_people_in_both_places_are_named_to_who_may_see_them(town):
    hours = {"starts_at": time(15), "ends_at": time(17)}
    gathering(town, place="二楼会议室", **hours)
    gathering(town, "L12", place="村部会议室", **hours)
    detect_anomalies(month=Period.parse("2018-M05"), by=SEED)
    page = said(browser_of(town.secretary).get(at("oddity", Anomaly.objects.get().pk)))
    assert "周建华" in page.split("参会时间冲突的人员")[1]
