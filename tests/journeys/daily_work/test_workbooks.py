"""An office's workbook becomes a register, and next month's finds it again."""

import pytest

from tests.journeys.daily_work.hand import Hand

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def send(hand: Hand, name: str, text: str) -> None:
    """Go from the home page to the registers, and give them a file."""
    hand.become("lijiayan")
    hand.open_from_menu("专项台账")
    hand.attach(hand.page.get_by_label("现有 Excel 表格"), name, text.encode())


def test_a_register_is_made_out_of_a_workbook_and_takes_next_months(hand):
    rows = "序号,公厕名称,等次,启用日期\n1,一号公厕,甲,2018-03-01\n2,二号公厕,{},2018-04-01\n"
    send(hand, "公厕改造.csv", rows.format("乙"))
    hand.write("依据文件", "公厕管理办法")
    hand.tap("建立台账并导入2行")
    hand.expect_text("导入了2行")
    hand.expect_text("二号公厕")
    hand.took_at_most(clicks=5, characters=6)

    hand.start_counting()
    send(hand, "6月.csv", rows.format("甲"))
    hand.expect_text("乙 → 甲")
    hand.tap("确认导入1项")
    hand.expect_text("文件内容已全部导入")
    hand.took_at_most(clicks=5)
