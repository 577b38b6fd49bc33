"""The work of offices: the monthly report, a visit, a finding and its answer, the review meeting."""

import re
from urllib.parse import urljoin

import pytest

pytestmark = [pytest.mark.browser, pytest.mark.slow]
BRANCH = "亚新社区第一支部"


def test_the_monthly_report_is_issued_by_two_people(hand):
    title = "淮河路街道2018年4月基层党建工作情况"
    hand.become("liangdong")
    hand.tap(re.compile(f"^(草稿：)?{title}$"))  # on the to-do list, or else among the shortcuts
    hand.tap("送王辉核稿")
    hand.expect_text("已送王辉核稿")
    hand.become("wanghui")
    hand.expect_text(title)
    hand.tap(re.compile("^核稿"))
    hand.expect_text("印发给下级的书记")
    hand.tap("核稿无误，签发并印发")
    hand.expect_text("已印发")
    hand.took_at_most(clicks=4)


def test_the_signed_bulletins_are_close_to_the_ledger(hand):
    hand.sign_in("lijiayan")

    def fetch(address: str):
        return hand.page.request.get(urljoin(hand.address, address))

    checked = 0
    for kind in ("monthly-report", "regular-meeting", "quarterly-review"):
        for line in fetch(f"/api/v1/reports?kind={kind}&state=issued").json()["items"]:
            owed, met, waiting, unrecorded = read_duties(fetch(line["href"]).json()["text"])
            assert met + waiting + unrecorded == owed
            if owed >= 100:
                page = fetch(f"/indicators/rows/?i=duties.rate&period={line['period']}").text()
                rate_today = float(re.search(r'<data value="([\d.]+)%"', page)[1])
                assert 0 <= rate_today - round(100 * met / owed, 1) < 7, line["title"]
                assert waiting < owed / 10, line["title"]
                checked += 1
    assert checked == 9


def read_duties(text: str) -> list[int]:
    stated = re.search(r"应完成任务(\d+)项，已完成(\d+)项，待审核(\d+)项，未登记(\d+)项", text.replace(",", ""))
    return [int(number) for number in stated.groups()] if stated else [0] * 4  # Nothing is due in some weeks.


def test_a_visit_is_planned(hand):
    hand.become("liangdong")
    hand.tap(hand.find("安排实地督查", within=".tz-shortcuts"))
    hand.tap(hand.page.get_by_label(BRANCH, exact=True))
    hand.write("日期", "2018-09-20")
    hand.tap("安排实地督查")
    hand.expect_text(re.compile("9月20日.*已安排|已安排.*9月20日"))
    hand.took_at_most(clicks=4, characters=10)


def test_a_finding_is_raised(hand):
    hand.become("liangdong")
    hand.tap("登记问题")
    hand.tap(hand.page.get_by_label(BRANCH, exact=True))
    hand.tap(hand.page.get_by_label("支委会", exact=True))
    hand.write("存在问题", "四月支委会记录没有写明议定事项。")
    hand.write("核实经过和所见情况", "日常审核时发现，已电话核实。")
    hand.tap("登记问题")
    hand.expect_text("四月支委会记录没有写明议定事项")
    hand.expect_text("日常工作中发现")
    hand.took_at_most(clicks=4, characters=30)


def test_a_finding_is_answered(hand):
    hand.become("liuzhen")
    hand.tap("5月谈心谈话未覆盖全体支委")
    hand.write("整改措施", "六月十日前由书记与其余三名支委逐一谈心谈话。")
    hand.tap("保存")
    hand.expect_text(re.compile(r"六月十日前.*整改责任人\s*刘真", re.DOTALL))
    hand.took_at_most(clicks=2, characters=22)


def test_the_review_meeting_of_all_streets_and_units_is_called(hand):
    hand.become("lijiayan")
    hand.tap("召集述职评议会")
    hand.write("会议日期", "2018-12-10")
    hand.tap("召集")
    hand.expect_text("85个组织述职")
    hand.took_at_most(clicks=4, characters=8)
