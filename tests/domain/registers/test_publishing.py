"""Nothing is lost by publishing: what is stored is read by the new version before anything changes."""

from typing import Any

import pytest

from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from taizhang.domain.registers.actions.publishing import find_open_entries, publish_register
from taizhang.domain.registers.actions.succession import StoredValuesRefused
from taizhang.domain.registers.measures import measure_register
from taizhang.domain.registers.models import Entry, Register
from taizhang.domain.registers.reader.files import parse_definition
from taizhang.kernel.errors import Refused
from tests.domain.registers.helpers import COUNTED, GOODS, listing, second, values_of
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.registers import entry, register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def kept(**values: Any) -> Entry:
    found = Register.objects.first() or register(text=GOODS)
    return entry(found, Entry.objects.first() and Entry.objects.first().organization, **values)


def test_values_that_a_new_version_cannot_hold_are_named_and_nothing_changes():
    some = kept(name="救生衣", count="若干")
    sandbags = kept(name="沙袋", count="300")
    with pytest.raises(StoredValuesRefused, match="2018-0001 救生衣 · 库存: 若干") as refused:
        register(text=second(COUNTED))
    assert [(each.entry, each.field, each.value) for each in refused.value.misfits] == [(some, "库存", "若干")]
    assert (Register.objects.count(), values_of(sandbags)["count"]) == (1, "300")
    found = find_open_entries(parse_definition(second(COUNTED).encode(), "second"))
    assert (found.count, found.unfit, len(found.misfits)) == (2, 1, 1)


def test_rows_of_logs_are_read_too():
    made = kept(name="沙袋")
    row = add_log_rows(entry=made, log="issued", rows=[LogInput(DAY, {"amount": "一些"})], by=SEED)[0]
    numbers = ("amount: {type: text", "amount: {type: whole")
    with pytest.raises(StoredValuesRefused, match="发放 · 数额: 一些"):
        register(text=second(numbers))
    row.values = {"amount": "12"}
    row.save()
    register(text=second(numbers))
    row.refresh_from_db()
    assert row.values == {"amount": 12}


def test_values_are_stored_as_the_new_version_reads_them():
    made = kept(name="沙袋", count="300.5", kind="o1", checked="yes")
    register(text=second(COUNTED, ("checked: {type: flag", "checked: {type: text")))
    assert values_of(made) == {"name": "沙袋", "count": "300.5", "kind": "o1", "checked": "是"}
    assert made.register.version == 2


def test_options_that_change_places_keep_their_meaning():
    sandbags = kept(name="甲", kind="沙袋")
    pump = kept(name="乙", kind="水泵")
    register(text=second(("{o1: {zh: 沙袋}, o2: {zh: 水泵}}", "{o1: {zh: 水泵}, o2: {zh: 沙袋}, o3: {zh: 绳索}}")))
    assert (values_of(sandbags)["kind"], values_of(pump)["kind"]) == ("o2", "o1")
    third = second(("version: 2", "version: 3"), ("{o1: {zh: 沙袋}, o2: {zh: 水泵}}", "{o1: {zh: 沙袋}}"))
    with pytest.raises(StoredValuesRefused, match="乙 · 种类: 水泵"):
        register(text=third)


def test_a_field_with_another_code_keeps_its_values_and_one_that_is_left_out_is_named():
    made = kept(name="沙袋", count="300", kind="o1")
    checked = "  checked: {type: flag, label: {zh: 已检查}}\n"
    renamed = second(("  count: {type: text", "  stock: {type: whole"), (checked, ""))
    register(text=renamed)
    assert values_of(made) == {"name": "沙袋", "stock": 300, "kind": "o1"}
    third = renamed.replace("version: 2", "version: 3").replace("  stock: {type: whole, label: {zh: 库存}}\n", "")
    assert [each.zh for each in find_open_entries(parse_definition(third.encode(), "third")).hidden] == ["库存"]
    register(text=third)
    register(text=renamed.replace("version: 2", "version: 4"))
    assert values_of(made)["stock"] == 300


def test_a_number_follows_the_unit_of_its_label():
    stock = "count: {type: text, label: {zh: 库存}}"
    register(text=GOODS.replace(stock, "count: {type: decimal, label: {zh: 价值（万元）}}"))
    made = kept(name="沙袋", count="3.5")
    register(text=second((stock, "count: {type: money, label: {zh: 价值（元）}}")))
    assert values_of(made)["count"] == "35000"


def test_rows_of_a_log_that_a_version_does_not_have_are_not_lost():
    made = kept(name="沙袋")
    add_log_rows(entry=made, log="issued", rows=[LogInput(DAY, {"amount": "12"})], by=SEED)
    without = second().partition("logs:")[0]
    with pytest.raises(Refused, match=r"rows in logs that version 2 does not have: \w+ \(issued\)"):
        register(text=without)
    register(text=second(("  issued: {label", "  handed: {label")))
    assert made.log_rows.get().log == "handed"


def test_another_list_does_not_become_the_next_version():
    kept(name="沙袋")
    boards = listing("goods", "户外广告牌", "点位编号", "路段", "库存").replace("version: 1", "version: 2")
    with pytest.raises(
        Refused, match=r"almost no fields in common\. Publish this one with the code “goods-2” and version 1"
    ):
        register(text=boards)
    register(text=boards.replace("register: goods", "register: goods-2").replace("version: 2", "version: 1"))


def test_entries_that_keep_their_version_stay_as_they_are():
    made = kept(name="救生衣", count="若干")
    publish_register(definition=parse_definition(second(COUNTED).encode(), "second"), follow=False, by=SEED)
    assert (values_of(made)["count"], made.register.version) == ("若干", 1)
    assert measure_register("goods", DAY).values == {}
