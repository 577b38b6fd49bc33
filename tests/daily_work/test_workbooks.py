"""An office's workbook becomes a register, and next month's finds it again."""

import pytest

from tests.daily_work.hand import Hand

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def send(hand: Hand, name: str, text: str) -> None:
    """Go from the home page to the registers, and give them a file."""
    hand.become("lijiayan")
    hand.open_from_menu("专项台账")
    hand.page.wait_for_load_state("networkidle")  # the script that sends a chosen file
    hand.attach(hand.page.get_by_label("现有 Excel 表格"), name, text.encode())


def make_register(hand: Hand, name: str, text: str, document: str) -> None:
    send(hand, name, text)
    hand.write("依据文件", document)
    hand.tap("建立台账并导入2行")
    hand.expect_text("导入了2行")


def test_a_register_is_made_out_of_a_workbook(hand):
    rows = "序号,工地名称,等次,开工日期\n1,一号工地,甲,2018-03-01\n2,二号工地,乙,2018-04-01\n"
    make_register(hand, "建筑工地.csv", rows, "建筑工地管理办法")
    hand.expect_text("二号工地")
    hand.took_at_most(clicks=5, characters=8)


def test_next_months_workbook_is_brought_into_its_register(hand):
    rows = "序号,公厕名称,等次,启用日期\n1,一号公厕,甲,2018-03-01\n2,二号公厕,{},2018-04-01\n"
    make_register(hand, "公厕改造.csv", rows.format("乙"), "公厕管理办法")
    hand.start_counting()
    send(hand, "6月.csv", rows.format("甲"))
    hand.expect_text("乙 → 甲")
    hand.tap("确认导入1项")
    hand.expect_text("文件内容已全部导入")
    hand.took_at_most(clicks=5)
