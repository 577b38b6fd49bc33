"""A higher office's decision counts in nothing until it is approved, and only those who decide it can read it."""

from datetime import date

import pytest
from openpyxl import load_workbook

from taizhang.domain.duties.models import Duty
from taizhang.domain.notices.models import Notice
from taizhang.domain.registers.actions.entries.entries import change_entry
from taizhang.domain.registers.actions.steps.steps import confirm_step, return_step, take_step, undo_step
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.indicators.measures import measure_register
from taizhang.domain.registers.models import Entry
from taizhang.modules.filling.context import Clerk, Context
from taizhang.modules.filling.sources.registers import RegisterSources
from tests.domain.refusals import refused
from tests.domain.registers.offices import Offices, acting
from tests.support.factories.orgs import DAY
from tests.support.factories.registers import entry, register
from tests.support.scenarios.district import browser_of
from tests.web.api.programs import program_of
from tests.web.registers.helpers import APRIL, MAY, at, downloaded, history, offered, read, said, workbook

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
GRANTS = """
register: grants
version: 1
title: {zh: 活动室奖补}
basis: {document: 活动室建设办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [street]
key: name
columns: [name, grade, subsidy]
fields:
  name: {type: text, required: true, label: {zh: 名称}}
  grade: {type: choice, filled_by: district, label: {zh: 等次}, options: {good: {zh: 优良}, poor: {zh: 欠佳}}}
  cost: {type: money, filled_by: district, label: {zh: 审定造价}}
  subsidy: {type: money, formula: cost / 2, label: {zh: 奖补}}
  remark: {type: text, label: {zh: 评语}}
  due_on: {type: day, filled_by: district, label: {zh: 整改期限}}
steps:
  graded: {label: {zh: 定级}, filled_by: district, review: district, fields: [grade, cost, remark, due_on]}
  repaired: {label: {zh: 整改}, due: due_on, closes: true}
lights:
  red: {if: cost > 1000}
measures:
  granted: {label: {zh: 奖补合计}, sum: subsidy}
  large: {label: {zh: 大额奖补}, count: true, where: cost > 1000}
"""
SMALL = {"grade": "good", "cost": 200, "remark": "予以肯定", "due_on": "2018-12-01"}
LARGE = {"grade": "poor", "cost": 987654, "remark": "限期整改", "due_on": "2018-05-20"}
INDICATOR = "indicators/table?i=register.grants.granted"
QUERIES = ("", "light=red", "due=late", "measure=large", "field_grade=poor", "q=限期", "sort=-subsidy", "view=board")


@pytest.fixture
def offices(town) -> Offices:
    return Offices.of(town)


@pytest.fixture
def hall(town) -> Entry:
    grants = register(text=GRANTS)
    first = entry(grants, town.street, APRIL, name="甲室")
    entry(grants, town.street, APRIL, name="乙室")
    return first


def read_everything(offices: Offices, hall: Entry) -> dict[str, object]:
    """What the street can learn about its entry, by the way in which it asks."""
    browser = browser_of(offices.street)
    program = program_of(offices.street)
    listed = at("entries", "grants")
    pages = (*(f"{listed}?{query}" for query in QUERIES), at("entry", hall.pk), at("registers"))
    answers = ("registers/grants/entries", f"registers/entries/{hall.pk}", INDICATOR)
    files = (f"{listed}?format=xlsx", at("workbook", "grants"))
    clerk = Clerk(acting(offices.street), offices.street)
    form = RegisterSources(
        Context(clerk, offices.cast.street.placements.get(), DAY, DAY, None), hall.register.definition
    )
    return {
        "form": [source.read(row) for source in form.list_sources() for row in form.rows],
        **{address: read(browser.get(address)) for address in pages},
        **{address: program.get(address).json() for address in answers},
        **{address: list(load_workbook(downloaded(browser.get(address))).active.values) for address in files},
        "duties": list(Duty.objects.filter(source_id__in=hall.deadlines.values("pk")).values_list("due_on")),
    }


def count_subsidy(on: date = DAY) -> tuple[object, object]:
    """The subsidy as the database adds it up, and as Python calculates it."""
    [state] = load_states([Entry.objects.get(name="甲室")], on)
    return measure_register("grants", on).values["granted"] or None, state.value("subsidy")


def test_the_owner_learns_nothing_of_a_decision_until_it_is_approved(offices, hall):
    district = acting(offices.district)
    change_entry(entry=hall, values=SMALL, by=district)
    submitted = take_step(entry=hall, step="graded", on=MAY, by=district)
    with_small = read_everything(offices, hall)
    change_entry(entry=hall, values=LARGE, by=district)
    assert read_everything(offices, hall) == with_small

    street = browser_of(offices.street)
    preview = offered(street, "grants", workbook(["名称", "审定造价"], ["甲室", 5]), offices.cast.street)
    for address in (history(hall), at("grid", "grants"), f"/imports/{preview.pk}/"):
        assert "987654" not in said(street.get(address)).replace(",", ""), address
    assert "（审核通过后显示）" in said(street.get(history(hall)))
    with refused("registers.closed"):  # A right guess is refused like a wrong one.
        change_entry(entry=hall, values={"grade": "poor"}, by=acting(offices.street))

    # The approver reads the proposal in its row and on its page, but it is in no total or filter.
    approver = browser_of(offices.district_colleague)
    assert read(approver.get(at("entries", "grants"))).count("49.38") == 1
    assert "限期整改" in read(approver.get(at("entry", hall.pk)))
    assert "甲室" not in read(approver.get(at("entries", "grants"), {"light": "red"}))

    confirm_step(step=submitted, by=acting(offices.district_colleague))
    approved = read_everything(offices, hall)
    assert [way for way in approved if approved[way] == with_small[way]] == []
    assert "493827" in str(approved["form"]) and "493827" in str(approved[INDICATOR])


def test_a_decision_counts_only_on_the_days_on_which_it_stands_approved(offices, hall):
    def submit(day: int):
        on = MAY.replace(day=day)
        return take_step(entry=hall, step="graded", on=on, because="已核实", by=acting(offices.district, on))

    def approver(day: int):
        return acting(offices.district_colleague, MAY.replace(day=day))

    change_entry(entry=hall, values=LARGE, by=acting(offices.district, MAY))
    undo_step(step=submit(2), because="误报", by=acting(offices.district, MAY.replace(day=3)))
    return_step(step=submit(4), because="依据不足", by=approver(5))
    approved = submit(6)
    confirm_step(step=approved, by=approver(7))
    revocation = undo_step(step=approved, because="重新核定", by=approver(8))
    confirm_step(step=revocation, by=acting(offices.district, MAY.replace(day=9)))

    counted = {day: count_subsidy(MAY.replace(day=day)) for day in (*range(1, 10), DAY.day)}
    assert counted == dict.fromkeys(counted, (None, None)) | dict.fromkeys((7, 8), (493827, 493827))
    # The street may write remarks too, so this one is a decision only once it has been submitted.
    [withdrawn] = load_states([Entry.objects.get(pk=hall.pk)], MAY.replace(day=3))
    assert withdrawn.entry.values == {"name": "甲室"}
    assert Entry.objects.get(pk=hall.pk).values["cost"] == "987654"


def test_an_unapproved_decision_admits_no_party_and_meets_no_condition(offices, town):
    text = GRANTS.replace("key: name", "key: name\nany_order: true").replace("due_on]}", "due_on, partner]}")
    text = text.replace("due: due_on, closes: true", "requires: cost > 1000")
    partner = "  partner: {type: organization, filled_by: district, party: reads, label: {zh: 帮建单位}}\n"
    hall = entry(register(text=text.replace("steps:\n", f"{partner}steps:\n")), town.street, APRIL, name="甲室")
    district = acting(offices.district)
    secretary = browser_of(town.secretary)
    notices = Notice.objects.filter(person=town.secretary.person, link__contains=str(hall.pk))
    change_entry(entry=hall, values=LARGE | {"partner": town.first.code}, by=district)

    assert secretary.get(at("entry", hall.pk)).status_code == 404
    assert not notices.exists()
    with refused("registers.requires"):
        take_step(entry=hall, step="repaired", on=MAY, by=acting(offices.street))

    confirm_step(step=take_step(entry=hall, step="graded", on=MAY, by=district), by=acting(offices.district_colleague))
    assert secretary.get(at("entry", hall.pk)).status_code == 200
    assert notices.exists()
    assert take_step(entry=hall, step="repaired", on=MAY, by=acting(offices.street)).confirmed
