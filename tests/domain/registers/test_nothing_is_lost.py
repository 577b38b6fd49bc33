"""Whatever a sheet holds and whatever is answered, a register gives back each cell, also after a change of type."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta
from decimal import Decimal
from random import Random
from string import ascii_uppercase
from typing import Any

import pytest

from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.registers.actions.revising import revise_register
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.drafting.revisions import Revision
from tests.domain.registers.converting import RIGHTS, apply_draft, list_values, preview_draft, print_rows
from tests.domain.registers.imports.offering import workbook
from tests.support.factories.orgs import SEED

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

YUAN = {"元": 1, "万元": 10_000, "亿元": 100_000_000}
TYPES = ("text", "number", "money", "percent", "day", "month", "moment", "time", "duration", "choice", "flag")
MISFITS = ("未报", "待定", "约30", "12-15", "见附件3", "2018年初", "—", "无")
STRAY_ROWS = (["注：数据以财政所核定为准。"], ["负责人：测甲", None, "填表人：测乙"], ["填报日期：2018年5月3日"])
SEEDS = range(12)


@dataclass(frozen=True)
class Made:
    """A cell as it is written, the text that a spreadsheet shows for it, and its number if it is a bare one."""

    cell: Any
    shown: str
    number: Decimal | None = None


def make_text(text: str) -> Made:
    return Made(text, text)


def make_number(random: Random, code: str, spec: str) -> Made:
    """Return a number with three decimals, whose last is below five, so that rounding leaves no doubt."""
    number = Decimal(random.randrange(-9_000, 900_000) * 10 + random.randrange(5)) / 1000
    return Made((float(number), code), format(number, spec), number)


def make_whole(random: Random) -> Made:
    number = random.randrange(100, 900)
    return Made(number, str(number), Decimal(number))


def make_share(random: Random) -> Made:
    share = random.randrange(1, 1000)
    return Made((share / 1000, "0.0%"), f"{share // 10}.{share % 10}%")


def make_day(random: Random, code: str, spec: str) -> Made:
    day = date(2017, 1, 1) + timedelta(days=random.randrange(400))
    return Made((day, code) if code else spec.format(day), spec.format(day))


def make_moment(random: Random) -> Made:
    moment = datetime(2018, 5, random.randint(1, 28), random.randrange(24), random.randrange(60))
    return Made((moment, "yyyy/m/d h:mm"), f"2018/5/{moment.day} {moment.hour}:{moment.minute:02}")


def make_duration(random: Random) -> Made:
    hours = random.randrange(1, 60)
    minutes = random.randrange(60)
    return Made(((hours * 60 + minutes) / 1440, "[h]:mm"), f"{hours}:{minutes:02}")


MAKERS = {
    "经营收入": lambda random: make_number(random, "#,##0.00", ",.2f"),
    "补助金额（万元）": lambda random: make_number(random, "0.000", ".3f"),
    "上年同期": lambda random: make_number(random, "0.00", ".2f"),
    "户数": make_whole,
    "完成率": make_share,
    "登记日期": lambda random: make_day(random, "yyyy-mm-dd", "{:%Y-%m-%d}"),
    "走访时间": lambda random: make_day(random, "", "{0.year}.{0.month}.{0.day}"),
    "入党年月": lambda random: make_day(random, "", "{0.year}.{0.month:02}"),
    "检查日期": lambda random: make_day(random, "", "{0.month}.{0.day}"),
    "开机时间": make_moment,
    "学习时长": make_duration,
    "软件版本": lambda random: make_text(random.choice(["2.1", "2.10", "3.0", "3"])),
    "点位编号": lambda random: make_text(f"{random.randrange(2000):06}"),
    "发放方式": lambda random: make_text(random.choice(["上门", "集中", "水、电代缴"])),
    "是否办结": lambda random: make_text(random.choice(["是", "否", "√"])),
}


def make_column(random: Random, heading: str, rows: int) -> list[Made]:
    """Return cells of one sort, with some that are empty or do not fit."""
    odd = [Made(None, ""), *map(make_text, MISFITS)]
    return [random.choice(odd) if row and random.random() < 0.15 else MAKERS[heading](random) for row in range(rows)]


def make_sheet(random: Random) -> tuple[list[list[Any]], dict[str, list[Made]]]:
    """Return the rows of a sheet with stray lines around its table, and the columns of that table."""
    count = random.randint(3, 9)
    columns = {"村名": [make_text(f"第{row + 1}村") for row in range(count)]}
    columns |= {heading: make_column(random, heading, count) for heading in random.sample(list(MAKERS), 5)}
    above = [["村级情况统计表"], [random.choice(["单位：万元", "单位：元", "单位：万元、%", None])]]
    rows = [[made.cell for made in row] for row in zip(*columns.values(), strict=True)]
    rows.insert(random.randrange(1, count), [])
    below = random.sample(STRAY_ROWS, random.randrange(3))
    return [*above[: random.randrange(3)], list(columns), *rows, *below], columns


def correct_at_random(random: Random, count: int) -> dict[str, str]:
    """Return types and units for some columns, and sometimes no key."""
    letters = ascii_uppercase[1:count]
    answers = {f"type:{letter}": random.choice(TYPES) for letter in random.sample(letters, random.randrange(4))}
    answers |= {f"unit:{letter}": random.choice(list(YUAN)) for letter in random.sample(letters, random.randrange(3))}
    return answers | random.choice([{}, {"key:A": "no"}])


def convert_with_any_answers(random: Random, rows: list[list[Any]], count: int):
    run = preview_draft(workbook(*rows), correct_at_random(random, count))
    while run.open_questions:
        answers = {question["key"]: random.choice(question["options"])[0] for question in run.open_questions}
        assert not answers.items() <= run.answers.items()
        run = import_runs.answer(run=run, answers=answers, **RIGHTS).run
    return apply_draft(run)


def check_numbers(register, columns: dict[str, list[Made]]) -> None:
    """Check that each bare number is stored with all its digits, and as money to the cent."""
    for field, cells in zip(register.definition.typed_fields.values(), columns.values(), strict=True):
        if field.type in (FieldType.MONEY, FieldType.DECIMAL):
            size, places = (YUAN[field.unit], 2) if field.type is FieldType.MONEY else (1, 6)
            pairs = [
                (values.get(field.code), made.number) for values, made in zip(list_values(register), cells, strict=True)
            ]
            known = [(stored, number) for stored, number in pairs if number is not None]
            assert [Decimal(stored) for stored, _number in known] == [
                round(number * size, places) for _stored, number in known
            ]


def change_type(register, code: str, field_type: FieldType, unit: str = ""):
    revision = Revision(register.definition)
    revision.set_type(code, field_type)
    if unit:
        revision.set_unit(code, unit)
    return revise_register(revision=revision, by=SEED)


def read_aloud(register) -> list[dict[str, str]]:
    """Return the typed values, with options by their words."""
    fields = register.definition.typed_fields
    rows = list_values(register)
    return [{code: field.words(row[code], "zh") for code, field in fields.items() if code in row} for row in rows]


@pytest.mark.parametrize("seed", SEEDS)
def test_no_cell_is_lost_or_changed_by_an_import_or_by_another_type(cast, seed):
    random = Random(seed)
    rows, columns = make_sheet(random)
    shown = [[made.shown for made in row] for row in zip(*columns.values(), strict=True)]
    register = convert_with_any_answers(random, rows, len(columns))
    assert print_rows(register) == shown
    check_numbers(register, columns)
    before = read_aloud(register)
    field = random.choice(list(register.definition.typed_fields.values())[1:])
    others = [FieldType({"number": "decimal"}.get(name, name)) for name in TYPES]
    register = change_type(register, field.code, random.choice([other for other in others if other is not field.type]))
    assert print_rows(register) == shown
    register = change_type(register, field.code, field.type, field.unit)
    assert (print_rows(register), read_aloud(register)) == (shown, before)
