"""Each condition of a register's list keeps the entries that meet it, and only those."""

from datetime import date

import pytest
from lxml import html

from taizhang.domain.registers.models import Turn, TurnKind
from taizhang.web.registers.lists import selection
from taizhang.web.registers.lists.row_notes import describe_exported_turns
from taizhang.web.ui.lists.filter_bar import SHORT_LIST
from tests.support.factories.orgs import DAY, NOW
from tests.support.factories.registers import as_imported, entry
from tests.support.scenarios.district import browser_of
from tests.web.registers.helpers import APRIL, MAY, publish
from tests.web.registers.lookup_helpers import name_all, publish_wells, select, store_entry, store_step

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def wells(town):
    return publish_wells()


def test_a_field_is_filtered_by_its_type_and_a_measure_by_its_condition(town, wells):
    store_entry(wells, town.street, "east", {"kind": "deep", "depth": 100, "due": "2018-06-01", "site": "东村"})
    store_entry(wells, town.street, "west", {"kind": "shallow", "depth": 99, "due": "2018-05-31", "site": "西村"})
    for query in (
        {"q": "east"},
        {"field_kind": "deep"},
        {"field_depth": "100"},
        {"field_due": "2018-06-01"},
        {"field_site": "东"},
        {"measure": "deep"},
    ):
        assert name_all(select(town.street_officer, wells, **query).rows) == {"east"}, query


def test_a_marked_text_is_found_in_one_field_or_in_any(town, wells):
    for name, cells in (("depth", {"depth": "待测"}), ("cost", {"cost": "待定"}), ("neither", {"depth": 5})):
        entry(wells, town.street, name=name, **as_imported(wells.definition.fields, cells))
    assert name_all(select(town.street_officer, wells, marked="depth").rows) == {"depth"}
    assert name_all(select(town.street_officer, wells, marked="*").rows) == {"depth", "cost"}


def test_a_step_counts_as_taken_once_it_is_confirmed_and_in_a_year_only_with_a_known_day(town, wells):
    for name, on, columns in (
        ("in May", MAY, {}),
        ("in April", APRIL, {}),
        ("last year", date(2017, 5, 1), {}),
        ("on an unknown day", APRIL, {"day_unknown": True}),
        ("waiting", MAY, {"confirmed": False}),
    ):
        store_step(store_entry(wells, town.street, name), "drilled", on, **columns)
    store_step(store_entry(wells, town.street, "only listed", step="listed", step_on=MAY), "listed", MAY)

    def find(**query) -> set[str]:
        return name_all(select(town.street_officer, wells, **query).rows)

    assert find(taken="drilled", taken_since="2018-05-01") == {"in May"}
    assert find(not_taken="drilled") == {"waiting", "only listed"}
    assert find(year_of_drilled="2018") == {"in May", "in April"}
    assert find(step="listed") == {"only listed"}


@pytest.mark.parametrize("most_ranked", [selection.MOST_RANKED, 0], ids=["ranked", "too many to rank"])
def test_the_worse_light_hides_the_other_and_an_ended_entry_has_none(town, wells, monkeypatch, most_ranked):
    monkeypatch.setattr(selection, "MOST_RANKED", most_ranked)
    for name, depth in (("red", 901), ("yellow", 501), ("green", 500)):
        store_entry(wells, town.street, name, {"depth": depth})
    store_entry(wells, town.street, "ended", {"depth": 901}, ending="duplicate", ended_on=DAY, ended_at=NOW)
    for light, names in (("red", {"red"}), ("yellow", {"yellow"}), ("green", {"green", "ended"})):
        assert name_all(select(town.street_officer, wells, light=light).rows) == names


def test_a_long_list_shows_its_rows_first_and_then_its_chips_and_totals(town, wells, monkeypatch):
    monkeypatch.setattr(selection, "MOST_RANKED", 1)
    entry(wells, town.first, name="东井", cost=700)
    for number in range(SHORT_LIST):
        store_entry(wells, town.first, f"西井{number}", {"cost": "1"})
    browser = browser_of(town.secretary)

    def read(address: str, **headers: str) -> tuple[bool, list[str], list[str]]:
        page = html.fromstring(browser.get(address, headers=headers).text)
        numbers = page.xpath("//*[@id='filter-chips']//b/text()"), page.xpath("//*[@class='tz-entries-sum']/b/text()")
        return "东井" in page.text_content(), *numbers

    [later] = html.fromstring(browser.get("/registers/wells/").text).xpath("//*[@id='totals']")
    chips, totals = [f"{SHORT_LIST + 1}", "1"], [f"{700 + SHORT_LIST}元"]
    assert read("/registers/wells/") == (True, [], [])
    assert read(later.get("hx-get"), HX_Target=later.get("id")) == (False, chips, totals)
    assert read(f"/registers/wells/{later.find('.//a').get('href')}") == (True, chips, totals)
    assert read("/registers/wells/?q=东井")[2] == ["700元"]


def test_a_list_is_narrowed_to_the_readers_turns_or_to_what_was_returned(town, wells):
    _mine, returned = (entry(wells, town.first, name=name) for name in ("mine", "returned"))
    store_entry(wells, town.first, "nobody's")
    Turn.objects.filter(entry=returned).update(kind=TurnKind.RETURNED_STEP)
    assert name_all(select(town.secretary, wells, turn="mine").rows) == {"mine", "returned"}
    assert name_all(select(town.secretary, wells, turn="returned").rows) == {"returned"}
    listed = select(town.secretary, wells)
    turns = describe_exported_turns(listed.request, listed.load_states(list(listed.rows)))
    assert [key for key, turn in turns.items() if turn.startswith("已退回")] == [returned.pk]


def test_a_list_by_period_offers_the_periods_that_entries_have_and_shows_one_of_them(town):
    monthly = publish("month: {type: month, label: {zh: 月份}}", rest="period: month")
    for name, values in (("April", {"month": "2018-04"}), ("May", {"month": "2018-05"}), ("undated", {})):
        store_entry(monthly, town.street, name, values)
    april = select(town.street_officer, monthly, field_month="2018-04")
    assert [period for period, _words in april.periods] == ["2018-05", "2018-04"]
    assert name_all(april.rows) == {"April"}
