"""Pages about a member leave out what was entered after their day, and "my data" keeps branches that have ended."""

from datetime import date
from io import BytesIO

from openpyxl import load_workbook

from taizhang.domain.orgs.actions.people import update_person
from taizhang.domain.orgs.actions.placements import merge_organizations
from tests.support.factories.orgs import DAY, SEED
from tests.support.scenarios.district import browser_of, gathering


def test_lists_of_gatherings_as_of_a_day_leave_out_a_later_entry(town):
    gathering(town, "L05", title="补录的党日", held_on=date(2018, 4, 16))
    for account, address in ((town.member, "/me/attendances/?"), (town.secretary, "/ledger/?view=records&")):
        client = browser_of(account)
        shown = ["补录的党日" in client.get(f"{address}on={day}").text for day in ("2018-05-16", "2018-05-17")]
        assert shown == [False, True], address


def test_a_history_as_of_a_day_ends_on_that_day(town):
    update_person(person=town.member.person, changes={"job": "电工"}, because="换了岗位", by=SEED)
    client = browser_of(town.secretary)
    address = f"/people/{town.member.person_id}/history/"
    assert ["换了岗位" in client.get(address, {"on": day}).text for day in ("2018-05-30", DAY)] == [False, True]


def test_my_data_names_a_branch_that_was_merged(town):
    merge_organizations(organization=town.first, into=town.second, on=date(2018, 5, 20), because="合并", by=SEED)
    sheet = load_workbook(BytesIO(browser_of(town.member).post("/me/data/export/").content))["组织关系"]
    assert [sheet["A2"].value, sheet["A3"].value] == ["汇金社区第一支部", "汇金社区第二支部"]
