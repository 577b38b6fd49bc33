"""Visits and findings are offered where they are seen, with organisation and people filled in or to be chosen."""

import re

import pytest
from django.urls import reverse

from taizhang.domain.inspections.models import Finding, Inspector, Visit
from taizhang.kernel.ids import uuid7
from taizhang.web.inspections import choices
from tests.support.factories import inspections, orgs
from tests.support.scenarios.district import browser_of, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def read(browser, address: str) -> str:
    return browser.get(address, follow=True).content.decode()


def test_a_visit_proposes_its_planner_and_the_subject_of_the_plan(town):
    browser = browser_of(town.street_officer)
    me = town.street_officer.person
    inspections.plan(town.street, year=2019)
    inspections.plan(town.unit)
    assert "请先制定今年的计划" in read(browser, "/visits/new/")
    plan = inspections.plan(town.street)
    page = read(browser, "/visits/new/")
    assert f'type="radio" name="organization" value="{town.first.code}"' in page
    assert f'name="team" value="{me.name}"' in page
    assert f'name="purpose" value="{plan.subject}"' in page
    assert f'value="{town.first.code}" selected' in read(browser, f"/visits/new/?organization={town.first.code}")

    address = f"/visits/plans/{plan.pk}/visits/"
    form = {"id": uuid7(), "organization": town.first.code, "visits_on": "2018-09-20", "purpose": "查看"}
    assert "请选择或填写督查人员" in browser.post(address, form).content.decode()
    assert browser.post(address, form | {"team": town.secretary.person.name}).status_code == 422
    browser.post(address, form | {"team": f"{me.name}、", "visitors": "一名社区干部"})
    assert Visit.objects.get().assignments.get().person == me
    assert Visit.objects.get().visitors == f"{me.name}、一名社区干部"


def arrange(town, *people, visitors: str = ""):
    """Let the street's officer plan a visit to the first branch for today, with some people as its team."""
    form = {"id": uuid7(), "organization": town.first.code, "visits_on": orgs.DAY, "purpose": "查看"}
    address = reverse("inspections:arranging", args=[inspections.plan(town.street).pk])
    team = "、".join(person.name for person in people)
    return browser_of(town.street_officer).post(address, form | {"team": team, "visitors": visitors})


def test_staff_are_chosen_on_the_page_of_a_visit_without_being_listed_first(town):
    listed = inspections.inspector(town.street)
    arrange(town, listed.person, visitors="一名社区干部")
    visit = Visit.objects.get()
    browser = browser_of(town.street_officer)
    officer = town.street_officer.person
    checklist = reverse("inspections:observing", args=[visit.pk])
    assert browser.get(checklist).status_code == 404
    assert f'name="team" value="{listed.person.name}"' in read(browser, f"/visits/{visit.pk}/")
    offered = browser.get(reverse("inspections:staff", args=[visit.plan_id]), {"q": officer.name}).text
    assert re.findall('<button[^>]* value="(.*?)"', offered) == [officer.name]
    browser.post(reverse("inspections:assignment", args=[visit.pk]), {"team": officer.name})
    assert browser.get(checklist).status_code == 200
    assert Visit.objects.get().visitors == f"{officer.name}、一名社区干部"
    assert Inspector.objects.get() == listed  # The list from which inspectors are drawn is unchanged.


def test_no_visit_is_planned_with_an_inspector_of_the_visited_branch(town):
    inspections.inspector(town.street, town.member.person)
    answer = arrange(town, town.member.person)
    assert answer.status_code == 422
    assert "请另选督查人员" in answer.content.decode()
    assert not Visit.objects.exists()


def test_a_finding_is_raised_from_a_record_or_a_branch_and_its_secretary_is_proposed(town, monkeypatch):
    record = gathering(town, "L05", by=town.recorder)
    office = browser_of(town.street_officer)
    of_record = f"/findings/new/?record={record.pk}"
    of_branch = f"/findings/new/?organization={town.first.code}"
    assert of_record in read(office, f"/records/{record.pk}/")
    assert of_record not in read(browser_of(town.secretary), f"/records/{record.pk}/")
    assert of_branch in read(office, f"/organizations/{town.first.code}/")
    page = read(office, of_record)
    assert f'value="{town.first.code}" selected' in page
    assert re.search(r'value="L05"[^>]* checked', page)
    assert f"“{record.title}”时发现" in page
    assert not re.search(r'name="institution"[^>]* checked', read(office, "/findings/new/?record=nonsense"))
    monkeypatch.setattr(choices, "MOST_LISTED", 1)
    assert re.search(r'name="organization" value="[^"]*第一[^"]*"', read(office, of_branch))

    days = {"seen_on": "2018-05-31", "due_on": "2018-06-30"}
    texts = {"words": "没有写明议定事项", "account": "已电话核实", "seen_by": "街道党建办", "came_to_light": "records"}
    kinds = {"institution": "L05", "shortfall": "not-kept", "severity": "minor"}
    office.post("/findings/new/", {"id": uuid7(), "organization": town.first.code, **days, **texts, **kinds})
    page = read(browser_of(town.recorder), f"/findings/{Finding.objects.get().pk}/")
    assert f'value="{town.secretary.person_id}" selected' in page
