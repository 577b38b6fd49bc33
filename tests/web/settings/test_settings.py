"""The one page of settings: its rows, its place in the menu, and lists that are views of a page."""

from datetime import date

import pytest
from lxml import html

from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.orgs.models import Placement
from taizhang.web.ui.page_views import _views
from tests.support.factories import duties
from tests.support.scenarios.district import browser_of
from tests.support.site_routes import addresses
from tests.web.cast import hold

pytestmark = pytest.mark.slow
SIDE_ENTRY = "//ul[@class='tz-nav']/li/a[@href='/settings/']"


def read(account, address: str) -> html.HtmlElement:
    response = browser_of(account).get(address)
    assert response.status_code == 200, address
    return html.fromstring(response.text)


def read_rows(account) -> dict[str, str]:
    rows = read(account, "/settings/").find_class("tz-item")
    return {row.findtext(".//a"): row.text_content() for row in rows}


def add_recorder_for_all(town) -> None:
    hold(town.recorder, Role.RECORDER, Placement.objects.get(organization=town.street), Reach.SUBTREE)


def test_the_tabs_ask_for_the_permissions_of_their_views():
    gates = {f"/{route.pattern}": route.gate.permission for route in addresses() if route.gate}
    tabs = {view.url: view.permission for view in _views}
    assert tabs == {url: gates[url] for url in tabs}
    assert {url for url in gates if url.startswith(("/settings/?", "/filling/?", "/assignments/?"))} <= tabs.keys()


def test_a_user_has_the_rows_of_the_subjects_that_they_may_open(town):
    assert list(read_rows(town.secretary)) == ["制度清单", "考核办法", "减负设置"]
    assert " ".join(read_rows(town.street_officer)) == "制度清单 考核办法 导入 人员和账号 年终结转 减负设置"
    assert browser_of(town.secretary).get("/settings/?view=imports").status_code == 403
    assert browser_of(town.secretary).get("/settings/?view=nothing").status_code == 404


def test_an_action_is_due_in_its_season_and_only_for_a_user_who_may_take_it(town, settings):
    rows = read_rows(town.district_officer)
    assert "12月1日起" in rows["年终结转"]
    assert "选用" in rows["考核办法"]
    assert "选用" not in read_rows(town.street_officer)["考核办法"]
    settings.TODAY = date(2018, 12, 1)
    assert "2018年尚未结转" in read_rows(town.district_officer)["年终结转"]


def test_the_side_menu_has_the_settings_for_offices_and_for_others_only_on_their_own_pages(town):
    assert read(town.street_officer, "/help/").xpath(SIDE_ENTRY)
    assert not read(town.secretary, "/help/").xpath(SIDE_ENTRY)
    assert read(town.secretary, "/help/").xpath("//*[@class='tz-menu-box']//a[@href='/settings/']")
    assert read(town.secretary, "/packs/editions/").xpath(f"{SIDE_ENTRY}[@aria-current]")


def test_the_settings_say_while_nobody_can_record_a_duty(town):
    assert "有任务但无人负责登记的党组织" in read_rows(town.street_officer)["人员和账号"]
    add_recorder_for_all(town)
    assert "有任务但无人负责登记的党组织" not in read_rows(town.street_officer)["人员和账号"]


def test_the_settings_say_while_there_is_no_rule_pack(sign_in):
    office = sign_in(Role.DISTRICT_OFFICE)
    assert "目前没有施行中的制度清单" in office.get("/settings/").text
    duties.pack()
    assert "目前没有施行中的制度清单" not in office.get("/settings/").text


def test_a_filter_stays_within_its_view(town):
    page = read(town.street_officer, "/filling/?view=burden&q=汇金")
    forms = page.xpath("//main//form[@method='get']")
    assert {form.fields["view"] for form in forms} == {"burden"}
    assert page.xpath("//*[@id='filter-chips']//a/@href") == ["/filling/?view=burden&show=all"]
