"""Registers on their pages: from the workbook of an office to entries with steps, logs and totals."""

import re
from io import BytesIO

import pytest
from django.urls import reverse
from lxml import html
from openpyxl import load_workbook

from taizhang.domain.duties.models import Duty, Fulfilment
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.models import Entry
from tests.support.factories.registers import entry, log_row, register, step_taken
from tests.support.scenarios.district import browser_of
from tests.web.registers.helpers import at, said

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def officer(town):
    return browser_of(town.district_officer)


@pytest.fixture
def street(town):
    return browser_of(town.street_officer)


def test_an_entry_is_added_corrected_and_taken_through_its_steps(town, street, officer):
    register()
    form = {"id": "0190a0a0-0000-7000-8000-000000000001", "organization": town.street.code, "opened_on": "2018-05-02"}
    form |= {"name": "产业园", "tier": "provincial", "investment": "很多"}
    assert "“很多”" in said(street.post(at("new", "investment-projects"), form), 422)
    street.post(at("new", "investment-projects"), form | {"investment": "9,000"})
    made = Entry.objects.get()
    assert made.values["investment"] == "9000"
    assert "招商签约" in said(street.get(at("entry", made.pk)))
    assert street.post(at("steps", made.pk), {"step": "signed", "on": "2018-05-03"}).status_code == 303
    log = {"progress-pasted": "2018-04-01\t100\t很多"}
    assert "“很多”" in said(street.post(at("logs", made.pk, "progress"), log), 422)
    log = {"progress-pasted": "2018-04-01\t100\t90\n2018-05-01\t200\t100"}
    assert street.post(at("logs", made.pk, "progress"), log).status_code == 303
    page = said(officer.get(at("entries", "investment-projects")))
    assert "产业园" in page and "9,000" in page
    assert "产业园" in said(officer.get(at("entries", "investment-projects") + "?view=board"))
    assert "每月投资" in said(officer.get(at("entries", "investment-projects") + "?view=chart"))


def test_a_step_is_confirmed_by_the_office_above_and_by_nobody_else(town, street, officer):
    made = entry(register(), town.street)
    for step in ("signed", "planned", "land"):
        step_taken(made, step)
    street.post(at("steps", made.pk), {"step": "started", "on": "2018-05-31"})
    waiting = made.steps_taken.get(step="started")
    assert "confirmation" not in said(street.get(at("entry", made.pk)))
    assert at("confirmation", waiting.pk) in said(officer.get(at("entry", made.pk)))
    assert "智能终端产业园" in said(officer.get(at("waiting")))
    assert at("waiting") in said(officer.get("/reviews/"))
    assert officer.post(at("confirmation", waiting.pk)).status_code == 303
    assert at("waiting") not in said(officer.get("/reviews/"))
    assert Entry.objects.get().step == "started"


def test_whoever_entered_the_values_is_not_offered_to_confirm_them(town, street, officer):
    form = {"id": "0190a0a0-0000-7000-8000-000000000001", "organization": town.street.code, "opened_on": "2018-05-02"}
    officer.post(at("new", register().code), form | {"name": "产业园", "tier": "provincial", "investment": "9000"})
    made = Entry.objects.get()
    for step in ("signed", "planned", "land"):
        step_taken(made, step)
    street.post(at("steps", made.pk), {"step": "started", "on": "2018-05-31"})
    waiting = made.steps_taken.get(step="started")
    page = said(officer.get(at("entry", made.pk)))
    assert (at("confirmation", waiting.pk) in page, at("return", waiting.pk) in page) == (False, True)
    assert "其他审核人员" in page


def test_the_figures_above_a_list_and_their_links_follow_the_chosen_organisation(town, officer):
    found = register()
    for keeper in (town.street, town.district, town.district):
        entry(found, keeper, name=f"产业园{Entry.objects.count()}", tier="provincial", investment=5)
    for query, count in (({}, "3"), ({"organization": town.street.code}, "1")):
        page = html.fromstring(officer.get(at("entries", found.code), query).text)
        [card] = page.xpath("//a[contains(@href, 'measure=key_provincial')]")
        assert re.findall(r"\d+", card.text_content()) == [count]
        assert said(officer.get(card.get("href"))).count(">产业园") == int(count)


def test_filters_find_by_field_step_light_and_measure(town, officer):
    found = register()
    late = entry(found, town.street, name="甲园", tier="provincial", kind="industry", investment=5)
    entry(found, town.street, name="乙园", tier="district", investment=50)
    step_taken(late)
    log_row(late, planned=100, actual=1)
    list_ = at("entries", found.code)
    for query in ("field_tier=provincial", "step=signed", "light=red", "measure=signed", "q=甲"):
        page = said(officer.get(f"{list_}?{query}"))
        assert ("甲园" in page, "乙园" in page) == (True, False), query
    page = said(officer.get(f"{list_}?field_investment=50"))
    assert ("甲园" in page, "乙园" in page) == (False, True)
    exported = load_workbook(BytesIO(b"".join(officer.get(f"{list_}?format=xlsx").streaming_content)))
    assert [cell.value for cell in exported.active["B"]] == ["项目名称", "乙园", "甲园"]


def test_the_exported_workbook_can_be_imported_again(town, officer):
    found = register()
    entry(found, town.street, name="甲园", tier="provincial", kind="industry", investment=5, starts_on="2018-06-01")
    exported = officer.get(f"{at('entries', found.code)}?format=xlsx")
    file = BytesIO(b"".join(exported.streaming_content))
    file.name = "重大产业项目.xlsx"
    officer.post(at("upload", found.code), {"file": file, "organization": town.district.code})
    run = ImportRun.objects.latest("offered_at")
    assert (run.refused, run.added, run.changed, run.unchanged) == ([], 0, 0, 1)


def test_whoever_may_not_see_personal_details_learns_no_name_of_an_applicant(town):
    made = entry(register("joining-the-party"), town.first, name="刘新", born_on="1995-03-04")
    step_taken(made, "applied")
    duty = Duty.objects.get(title__endswith="党组织派人谈话")
    assert duty.title == "发展党员 2018-0001 · 党组织派人谈话"
    recorder = browser_of(town.recorder)
    secretary = browser_of(town.secretary)
    history = f"{reverse('history')}?subject={made.pk}&kind=entry"
    for address in (at("entry", made.pk), at("entries", "joining-the-party"), history):
        assert "刘新" not in recorder.get(address).content.decode(), address
        assert "刘新" in secretary.get(address).content.decode(), address


def test_the_duty_of_a_deadline_leads_to_its_entry_and_is_met_there(town, street):
    made = entry(register(), town.street)
    step_taken(made, "signed")
    duty = Duty.objects.get(title="智能终端产业园 · 规划实施")
    assert at("entry", made.pk) in said(street.get(f"/duties/{duty.pk}/"))
    closing = {"done_on": "2018-05-31", "words": "已经办了"}
    assert "台账" in street.post(reverse("duties:closing", args=[duty.pk]), closing).content.decode()
    assert not Fulfilment.objects.exists()
    street.post(at("steps", made.pk), {"step": "planned", "on": "2018-05-31"})
    assert Fulfilment.objects.get().duty == duty
