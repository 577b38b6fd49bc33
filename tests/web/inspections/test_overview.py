"""The page of inspections says what is next, and shows each way of checking only where it is in use."""

from datetime import date

import pytest
from lxml import html

from taizhang.domain.inspections.models import Round
from taizhang.domain.inspections.supervision.actions import assign_organizations, publish_coverage
from taizhang.domain.orgs.kinds import Kind
from tests.support.factories import inspections, orgs
from tests.support.factories.orgs import SEED
from tests.web.inspections.helpers import open_page

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def list_cards(account) -> list[str]:
    return open_page(account).xpath(".//section//h2/text()")


def list_visits(page: html.HtmlElement) -> list[str]:
    return page.xpath(".//*[@id='list']//tbody//th/a/@href")


def test_the_next_visits_come_first_and_each_key_number_opens_its_rows(town, settings):
    plan = inspections.plan(town.district)
    branches = [orgs.organization(Kind.BRANCH, town.street) for _ in range(7)]
    days = (25, 20, 5, 14, 4, 6, 12)
    last, later, missing, following, made, cancelled, coming = (
        inspections.visit(branch, date(2018, 6, day), plan) for branch, day in zip(branches, days, strict=True)
    )
    inspections.conclusion(made)
    inspections.cancellation(cancelled)
    settings.TODAY = date(2018, 6, 8)

    page = open_page(town.district_officer)
    assert page.findtext(".//h1") == "督查 · 下次在6月12日"
    expected = (missing, coming, following, later, last, cancelled, made)
    assert list_visits(page) == [f"/visits/{visit.pk}/" for visit in expected]
    keys = page.xpath(".//*[@class='tz-keys']//a")
    assert [key.text for key in keys] == ["4", "1", "1"]
    assert [len(list_visits(open_page(town.district_officer, key.get("href")))) for key in keys] == [4, 1, 1]
    assert open_page(town.secretary).findtext(".//h1") == "督查"


def test_rounds_and_supervision_appear_for_those_whom_they_concern(town):
    inspections.round(inspections.plan(town.district))
    draft = inspections.coverage()
    assign_organizations(draft=draft, group=inspections.supervision_group(), organizations=[town.unit.pk], by=SEED)
    assert "1个党组织无纪检组负责" in open_page(town.leader).text_content()
    publish_coverage(draft=draft, by=SEED)
    assert "无纪检组负责" not in open_page(town.leader).text_content()
    assert list_cards(town.leader) == ["督查安排", "监督分工"]
    assert list_cards(town.secretary) == []

    # A round that is over gives way to one that runs.
    over = inspections.round(inspections.plan(town.district), title="一季度督查")
    Round.objects.filter(pk=over.pk).update(first_on=date(2018, 3, 1), last_on=date(2018, 3, 30))
    text = open_page(town.leader).text_content()
    assert "二季度督查" in text and "一季度督查" not in text
