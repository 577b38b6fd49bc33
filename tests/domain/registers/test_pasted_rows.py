"""The rows of a log are pasted as they stand in a spreadsheet."""

from datetime import date
from decimal import Decimal

import pytest

from taizhang.domain.registers.definitions.reader.files import load_definition
from taizhang.domain.registers.definitions.register import LogDefinition
from taizhang.domain.registers.imports.pasted_rows import read_log_day, read_pasted_rows
from taizhang.kernel.errors import Refused
from taizhang.kernel.period_kind import PeriodKind
from taizhang.packs import REGISTERS

TODAY = date(2018, 5, 31)


@pytest.fixture(scope="module")
def progress() -> LogDefinition:
    """Planned and actual investment of each month."""
    return load_definition(REGISTERS / "investment-projects.yaml").logs["progress"]


def read(text: str, log: LogDefinition) -> list[tuple[date, dict[str, object]]]:
    return [(each.on, each.values) for each in read_pasted_rows(text, log, TODAY)]


def test_months_headings_totals_and_units_are_read_as_they_are_meant(progress):
    planned, actual = (each.label.zh.partition("（")[0] for each in progress.typed_fields.values())
    text = f"月份\t{actual}（万元）\t{planned}（万元）\n4月\t9\t10\n5月\t\t12.5万元\n6月\t\t\n合计\t9\t22.5"
    assert read(text, progress) == [
        (date(2018, 4, 1), {"actual": Decimal(90_000), "planned": Decimal(100_000)}),
        (date(2018, 5, 1), {"planned": Decimal(125_000)}),
    ]


def test_a_month_that_may_have_lost_its_zero_is_settled_by_its_neighbours(progress):
    days = [day for day, _values in read("2017.1\t1\t1\n2017.2\t1\t1\n2017.9\t1\t1\n2017.1\t1\t1", progress)]
    assert [day.month for day in days] == [1, 2, 9, 10]


def test_without_headings_the_fields_stand_in_their_order(progress):
    assert read("2018-04\t100\t90\n合计\t100\t90", progress) == [
        (date(2018, 4, 1), {"planned": Decimal(100), "actual": Decimal(90)})
    ]


def test_a_column_that_is_no_field_is_not_lost_without_a_word(progress):
    with pytest.raises(Refused, match=r"no field “天气” to fill in\. Leave this column out"):
        read("月份\t天气\n4月\t晴", progress)
    with pytest.raises(Refused, match=r"“2018-04” has more cells than there are columns\..*: Planned"):
        read("2018-04\t100\t90\t\t备注", progress)
    assert len(read("2018-04\t100\t90\t\t ", progress)) == 1


@pytest.mark.parametrize(
    ("text", "every", "day"),
    [
        ("4月", PeriodKind.MONTH, date(2018, 4, 1)),
        ("四月份", PeriodKind.MONTH, date(2018, 4, 1)),
        ("2018-04", PeriodKind.MONTH, date(2018, 4, 1)),
        ("2018年4月", PeriodKind.MONTH, date(2018, 4, 1)),
        ("2017年12月", PeriodKind.MONTH, date(2017, 12, 1)),
        ("第二季度", PeriodKind.QUARTER, date(2018, 4, 1)),
        ("2017年第4季度", PeriodKind.QUARTER, date(2017, 10, 1)),
        ("上半年", PeriodKind.HALF, date(2018, 1, 1)),
        ("2017年", PeriodKind.YEAR, date(2017, 1, 1)),
        ("4月5日", None, date(2018, 4, 5)),
        ("2018.4.5", None, date(2018, 4, 5)),
    ],
)
def test_a_period_is_enough_where_a_log_has_one_row_a_period(text, every, day):
    assert read_log_day(text, every, TODAY) == day


def test_no_sentence_sends_to_another_that_refuses():
    for text in ("4月", "2018-04", "昨天"):
        with pytest.raises(Refused, match=r"Write it as 2018-05-31\.$"):
            read_log_day(text, None, TODAY)
    with pytest.raises(Refused, match=r"“12月” lies ahead this year\. Write the year too: 2017-12\."):
        read_log_day("12月", PeriodKind.MONTH, TODAY)
