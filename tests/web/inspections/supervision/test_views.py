"""Everybody may know who supervises his unit; the district's office decides it, and nobody reads a draft."""

import re
from datetime import date

import pytest
from django.urls import reverse

from taizhang.domain.access.roles import Role
from taizhang.domain.inspections.models import Charge, Coverage, SupervisionGroup
from taizhang.domain.inspections.supervision.actions import (
    assign_organizations,
    discard_coverage,
    dissolve_group,
    publish_coverage,
)
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.names import placement
from tests.modules.indicator_steps import read_figure
from tests.support.factories.inspections import coverage, supervision_group
from tests.support.factories.orgs import DAY, SEED, organization
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once
from tests.web.cast import hold
from tests.web.inspections.helpers import list_links, open_page

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
JULY = date(2018, 7, 1)


def at(name: str, *keys) -> str:
    return reverse(f"supervision:{name}", args=keys)


def said(response) -> str:
    assert response.status_code == 200, response.status_code
    return response.content.decode().split("<main")[1]


@pytest.fixture
def officer(town):
    return browser_of(town.district_officer)


@pytest.fixture
@built_once
def published(town) -> Coverage:
    draft = coverage()
    assign_organizations(draft=draft, group=supervision_group(), organizations=[town.unit.pk], by=SEED)
    return publish_coverage(draft=draft, by=SEED)


def test_an_office_forms_a_group_puts_units_in_its_charge_and_publishes(town, officer):
    form = {"name": "派驻教育局纪检组", "phone": "0371-10000001", "starts_on": "2018-05-31"}
    assert officer.post(at("new_group"), form).status_code == 303
    group = SupervisionGroup.objects.get()
    officer.post(at("new_version"), {"starts_on": "2018-05-31", "basis": "《分工的通知》"})
    draft = Coverage.objects.draft()
    refused = said(officer.post(at("publication", draft.pk), follow=True, headers={"Referer": "http://testserver/"}))
    assert "无人负责：区教育局" in refused
    officer.post(at("charges", draft.pk), {"id": town.unit.pk, "to": group.pk})
    assert officer.post(at("publication", draft.pk)).status_code == 303
    assert read_figure("supervision.coverage_gaps", DAY) == 0
    assert "派驻教育局纪检组" in said(officer.get(at("supervised")))
    assert f"{at('supervised')}?group={group.pk}" in said(officer.get("/organizations/JYJ1/"))


def test_two_groups_that_claim_a_unit_stand_beside_each_other_and_one_is_taken_out(town, officer, published):
    draft = coverage(JULY)
    other = supervision_group("派驻民政局纪检组")
    officer.post(at("charges", draft.pk), {"all": "1", "to": other.pk})
    page = said(officer.get(at("version", draft.pk) + "?state=several"))
    assert "派驻民政局纪检组" in page
    assert "派驻教育局纪检组" in page
    claim = draft.charges.get(group=other)
    assert f'value="{claim.pk}"' in page
    officer.post(at("releases", draft.pk), {"charge": claim.pk})
    assert Charge.objects.of(draft, JULY).get().group != other


def test_what_was_done_to_many_is_undone_by_one_press(town, officer, published):
    draft = coverage(JULY)
    officer.post(at("releases", draft.pk), {"id": town.street.pk})
    assert Charge.objects.of(draft, JULY).exists()
    answer = officer.post(at("releases", draft.pk), {"id": town.unit.pk}, follow=True)
    assert not Charge.objects.of(draft, JULY).exists()
    undo = said(answer).split(f"{at('charges', draft.pk)}")[1].split('"')[0]
    officer.post(at("charges", draft.pk) + undo)
    assert Charge.objects.of(draft, JULY).exists()


def test_a_draft_is_seen_by_who_may_publish_it_and_nobody_else(town, published):
    draft = coverage(JULY)
    for part in ("secretary", "street_officer", "leader"):
        browser = browser_of(getattr(town, part))
        assert browser.get(at("version", draft.pk)).status_code == 404
        assert "2018年7月1日" not in said(browser.get(at("versions")))
        assert browser.get(f"/history/?subject={draft.pk}&kind=coverage").status_code == 404
        assert browser.post(at("publication", draft.pk)).status_code == 403
    assert browser.get(at("version", published.pk)).status_code == 200


def test_who_works_for_a_unit_hears_which_group_supervises_it(town, officer):
    draft = coverage()
    assign_organizations(draft=draft, group=supervision_group(), organizations=[town.unit.pk], by=SEED)
    hold(town.member, Role.OFFICE, placement(town.unit, DAY))
    officer.post(at("publication", draft.pk))
    line = Notice.objects.get(kind="supervised")
    assert (line.person, line.about_label) == (town.member.person, "区教育局")
    officer.post(at("withdrawal", draft.pk))
    assert not Notice.objects.filter(kind="supervised").exists()


def test_a_group_is_corrected_ended_and_goes_on(town, officer, published):
    group = SupervisionGroup.objects.get()
    officer.post(at("group", group.pk), {"name": "派驻教体局纪检组", "phone": ""})
    assert "派驻教体局纪检组" in said(officer.get(at("groups")))
    officer.post(at("dissolution", group.pk), {"on": "2018-05-31"})
    assert "无人负责" in said(officer.get(at("supervised") + "?state=none"))
    assert "已撤销的纪检组" in said(officer.get(at("groups")))
    officer.post(at("reinstatement", group.pk))
    assert read_figure("supervision.coverage_gaps", DAY) == 0


def test_the_list_is_searched_and_taken_along_and_a_branch_reads_only_its_reach(town, officer, published):
    for query, there in (("?q=jyj", True), ("?q=mzj", False), ("?format=print", True)):
        assert ("区教育局" in officer.get(at("supervised") + query).text) is there, query
    for query in ("?format=xlsx", "?group=nonsense", "?state=nonsense"):
        assert officer.get(at("supervised") + query).status_code == 200, query
    assert "区教育局" not in said(browser_of(town.secretary).get(at("supervised")))


def test_each_group_is_shown_with_its_own_units(town):
    education, civil_affairs, ended = (supervision_group(name) for name in ("教育组", "民政组", "档案组"))
    dissolve_group(group=ended, on=DAY, by=SEED)
    units = [organization(Kind.UNIT, town.district, name=name) for name in ("区民政局", "区档案局", "区大数据局")]
    draft = coverage()
    assign_organizations(draft=draft, group=education, organizations=[town.unit.pk], by=SEED)
    assign_organizations(draft=draft, group=civil_affairs, organizations=[unit.pk for unit in units], by=SEED)
    publish_coverage(draft=draft, by=SEED)

    page = open_page(town.district_officer, at("groups"))
    assert page.xpath(".//tbody//a[contains(@href, '?group=')]/text()") == ["1", "3"]
    assert [link for link in list_links(page) if link.endswith("/reinstatement/")] == [at("reinstatement", ended.pk)]
    page = open_page(town.district_officer, at("group", civil_affairs.pk))
    assert re.findall(r"\d+", page.findtext(f".//form[@action='{at('dissolution', civil_affairs.pk)}']/p")) == ["3"]

    for query, expected in ((f"?group={education.pk}", 1), ("?state=one", 4), ("?state=several", 0)):
        text = open_page(town.district_officer, at("supervised") + query).text_content()
        assert sum(name in text for name in ("区教育局", "区民政局", "区档案局", "区大数据局")) == expected, query


def test_neither_a_published_nor_a_discarded_version_counts_as_being_prepared(town, published):
    def list_versions(address: str) -> set[str]:
        links = list_links(open_page(town.district_officer, address))
        return {link for link in links if link.startswith("/supervision/versions/")}

    draft = coverage(JULY)
    assert list_versions("/visits/") == {at("version", draft.pk)}
    discard_coverage(draft=draft, by=SEED)
    assert list_versions(at("versions")) == {at("version", published.pk), at("new_version")}
    assert list_versions("/visits/") - {at("new_version")} == set()
