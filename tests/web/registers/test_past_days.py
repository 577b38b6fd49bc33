"""A correction today changes nothing that is shown of March, and a result that is too large stops no page."""

from dataclasses import replace
from datetime import date, datetime
from io import BytesIO

import pytest
from django.utils import timezone
from openpyxl import load_workbook

from taizhang.domain.registers.actions.entries.entries import change_entry
from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.indicators.measures import measure_register
from taizhang.domain.registers.models import Entry
from tests.domain.registers.helpers import HUGE, PRODUCTS
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
MARCH = date(2018, 3, 31)
LIST = "/registers/investment-projects/"
AT_MIDNIGHT = replace(SEED, at=timezone.make_aware(datetime(2018, 4, 1)))


@pytest.fixture
def project(town) -> Entry:
    """Signed in February; corrected as April began, and again today."""
    values = {"name": "旧名园", "kind": "industry", "tier": "provincial", "investment": 7100, "lead": "王主任"}
    made = entry(register(), town.street, date(2018, 1, 5), **values)
    step_taken(made, "signed", date(2018, 2, 1))
    step_taken(made, "planned", date(2018, 4, 20))
    change_entry(entry=made, values={"investment": 8200}, by=AT_MIDNIGHT)
    later = {"name": "新名园", "tier": "district", "investment": 930, "lead": "李主任"}
    return change_entry(entry=made, values=later, by=SEED)


def cells(response) -> list:
    sheet = load_workbook(BytesIO(response.getvalue())).active
    return [value for row in sheet.iter_rows(values_only=True) for value in row]


def test_figures_pages_workbooks_and_programs_show_a_past_day_as_it_ended(project, town):
    days = (MARCH, date(2018, 4, 1), DAY)
    assert [measure_register("investment-projects", day).values["signed_yuan"] for day in days] == [7100, 8200, 930]
    assert [load_states([project], day)[0].value("investment") for day in days] == [7100, 8200, 930]

    officer = browser_of(town.district_officer)
    for address in (f"{LIST}?field_tier=provincial&q=旧名&step=signed&", f"/registers/entries/{project.pk}/?"):
        page = officer.get(f"{address}on={MARCH}").text
        assert "7,100" in page and "旧名园" in page and "新名园" not in page and "4月20日" not in page, address
    assert {"旧名园", 7100} <= set(cells(officer.get(f"{LIST}workbook/?on={MARCH}")))
    [line] = officer.get(f"/api/v1{LIST}entries?on={MARCH}&name=旧名园&step=signed").json()["items"]
    assert (line["name"], line["values"]["investment"]) == ("旧名园", "7100")

    # An action of an earlier day does not bring the earlier values back.
    earlier = replace(SEED, at=timezone.make_aware(datetime(2018, 4, 25)))
    take_step(entry=project, step="land", on=earlier.on, by=earlier)
    project.refresh_from_db()
    assert (project.name, project.values["investment"], project.step) == ("新名园", "930", "land")


def test_a_result_that_is_too_large_is_named_in_its_own_cell(town):
    made = entry(register(text=f"{PRODUCTS}columns: [name, product]\n"), town.street, name="大")
    entry(made.register, town.street, name="小", a0=3, b=4)
    Entry.objects.filter(pk=made.pk).update(values={"name": "大", "a0": HUGE, "b": HUGE})
    officer = browser_of(town.district_officer)
    page = officer.get("/registers/towers/").content.decode()
    assert "过大，无法计算" in page and '<b title="12.00">' in page
    assert "过大，无法计算" in officer.get(f"/registers/entries/{made.pk}/").content.decode()
    for address in ("/registers/towers/?format=xlsx", "/registers/towers/workbook/"):
        assert {"过大，无法计算", 12} <= set(cells(officer.get(address))), address


def test_calculated_choices_and_flags_are_shown_in_words(town):
    fields = """\
  rank: {type: choice, label: {zh: 档}, options: {high: {zh: 高档}, low: {zh: 低档}}, formula: high if a0 > 9 else low}
  many: {type: flag, label: {zh: 较多}, formula: a0 > 9}
"""
    entry(
        register(text=PRODUCTS.replace("measures:", f"{fields}columns: [name, rank, many]\nmeasures:")),
        town.street,
        name="甲",
        a0=10,
    )
    exported = cells(browser_of(town.district_officer).get("/registers/towers/?format=xlsx"))
    assert {"高档", "是"} <= set(exported)
