"""A light says a sentence and asks for an action; a measure can count distinct things."""

from datetime import date, timedelta

import pytest

from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.definitions.reader.files import RegisterFileRefused, parse_definition
from taizhang.domain.registers.indicators.measures import measure_register
from taizhang.domain.registers.models import Entry, LogRow, StepTaken
from taizhang.domain.registers.turns.lights import list_alerts, list_shown_alerts
from tests.support.factories import registers
from tests.support.factories.orgs import SEED

TEXT = """
register: visits
version: 1
title: {zh: 外出联系}
basis: {document: 联系办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [street]
key: name
fields:
  name: {type: text, required: true, label: {zh: 名称}}
  city: {type: text, label: {zh: 城市}}
steps:
  left: {label: {zh: 外出}}
  filed: {label: {zh: 备案}, within: {after: left, days: 42}}
  back: {label: {zh: 返回}, expected: false}
logs:
  contacts:
    label: {zh: 联系记录}
    add_label: {zh: 登记联系}
    fields:
      result: {type: choice, label: {zh: 结果}, options: {fine: {zh: 正常}, lost: {zh: 未接通}}}
      words: {type: text, label: {zh: 说明}}
measures:
  keepers: {label: {zh: 单位}, count: true, distinct: organization}
  cities: {label: {zh: 城市数}, count: true, distinct: city}
  lost: {label: {zh: 未接通}, count: true, where: latest(contacts.result) == lost}
"""
SILENT = "{if: not done(back) and (days_since(contacts) > 183 or count(contacts) == 0 and days_since(left) > 183)}"
OWN_WORDS = (
    '[{if: done(back)}, {if: done(left), say: {zh: "已{n}天未联系"}, with: {n: days_since(left)}, do: contacts}]'
)


@pytest.mark.parametrize(
    ("rule", "is_contacted", "sentence", "button"),
    [
        (OWN_WORDS, False, "已242天未联系", "登记联系"),
        (SILENT, False, "尚未登记“联系记录”，距“外出”已242天", "登记联系"),
        (SILENT, True, "已211天未登记“联系记录”", "登记联系"),
        ("{if: late(days=30)}", False, "“备案”已逾期200天", "登记“备案”"),
        ("{if: not done(filed) and days_since(left) > 9}", False, "“备案”未完成，距“外出”已242天", "登记“备案”"),
        ("{if: latest(contacts.result) == lost, do: back}", True, "最近一次“联系记录”“结果”是“未接通”", None),
    ],
)
def test_a_light_is_a_sentence_with_an_action_that_is_possible(rule, is_contacted, sentence, button):
    definition = parse_definition(f"{TEXT}lights:\n  red: {rule}\n  yellow: {{if: done(left)}}".encode(), "visits")
    steps = [StepTaken(step="left", place=0, on=date(2017, 10, 1), confirmed=True)]
    rows = [LogRow(on=date(2017, 11, 1), values={"result": "lost"})] if is_contacted else []

    [alert] = list_alerts(EntryState(Entry(values={}), definition, date(2018, 5, 31), steps, {"contacts": rows}))

    assert (alert.colour, alert.sentence.zh) == ("red", sentence)
    assert (alert.action_label and alert.action_label.zh) == button


def test_a_page_names_the_review_instead_of_a_delay_that_the_approval_would_end():
    rules = "[{if: not done(filed), say: {zh: 未备案}}, {if: count(contacts) == 0, say: {zh: 未联系}}]"
    definition = parse_definition(f"{TEXT}lights:\n  red: {rules}".encode(), "visits")
    left = StepTaken(step="left", place=0, on=date(2018, 1, 2), confirmed=True)
    filed = StepTaken(step="filed", place=1, on=date(2018, 1, 15), confirmed=False, at=SEED.at)
    state = EntryState(Entry(values={}), definition, date(2018, 5, 31), [left, filed])

    shown = [alert.sentence.zh for alert in list_shown_alerts(state)]

    assert shown == ["未联系", "“备案”已提交，待审核；通过后此项预警解除"]
    assert [alert.sentence.zh for alert in list_alerts(state)] == ["未备案", "未联系"]


@pytest.mark.parametrize(
    ("addition", "path"),
    [
        ('lights: {red: {if: done(left), say: {zh: "已{days}天"}}}', "lights.red.with"),
        ("lights: {red: {if: done(left), do: city}}", "lights.red.do"),
        ("lights: {red: {if: latest(contacts.result) == gone}}", "lights.red.if"),
        ("stages: {all: {label: {zh: 全部}, steps: [left, back]}}", "stages"),
        ("  rows: {label: {zh: 次数}, sum: count(contacts), distinct: city}", "measures.rows.distinct"),
    ],
)
def test_a_mistake_in_the_definition_is_refused_at_its_place(addition, path):
    with pytest.raises(RegisterFileRefused) as refused:
        parse_definition((TEXT + addition).encode(), "visits")

    assert [problem.path for problem in refused.value.problems] == [path]


@pytest.mark.django_db
def test_measures_count_distinct_things_and_read_the_latest_option():
    register = registers.register("visits", text=TEXT)
    first = registers.entry(register, name="甲", city="洛阳")
    for name, city in (("乙", "洛阳"), ("丙", "开封"), ("丁", "")):
        registers.entry(register, first.organization, name=name, city=city)
    latest_first = ({"words": "留言"}, {"result": "lost"}, {"result": "fine"})
    rows = [LogInput(SEED.on - timedelta(days), values) for days, values in enumerate(latest_first)]
    add_log_rows(entry=first, log="contacts", rows=rows, by=SEED)

    assert measure_register("visits", SEED.on).values == {"keepers": 1, "cities": 2, "lost": 1}
    assert register.definition.measures["lost"].where.holds(load_states([first], SEED.on)[0])
