"""The history of an entry of a register: its own name, and steps, logs and corrections by their labels."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest

from taizhang.domain.registers.actions.entries.entries import EntryInput, add_entries, change_entry
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import entry, log_row, register, step_taken
from tests.support.scenarios.district import browser_of
from tests.web.registers.helpers import HARDSHIP, history, said

pytestmark = pytest.mark.django_db
CHANGE = re.compile(r"<li>([^<]*)：<del>([^<]*)</del>.*?<ins>([^<]*)</ins>")


def test_an_entry_that_was_added_with_others_is_called_by_its_own_name(town):
    given = [
        EntryInput(town.street, {"name": name, "tier": "district", "investment": 500}) for name in ("甲园", "乙园")
    ]
    second = add_entries(register=register(), entries=given, by=SEED)[1]
    step_taken(second)
    log_row(second)
    page = said(browser_of(town.leader).get(history(second)))
    assert "乙园" in page and "甲园" not in page
    assert "：招商签约" in page and "：每月投资" in page


def test_corrections_say_old_and_new_values_by_label_to_those_who_may_open_the_entry(town):
    made = entry(register(), town.street, name="甲园", tier="district", investment=5)
    change_entry(entry=made, values={"investment": 6000}, by=replace(SEED, at=SEED.at - timedelta(days=2)))
    change_entry(entry=made, values={"investment": 7000}, by=SEED)
    change_entry(entry=made, values={"tier": "provincial", "lead": "赵敏"}, by=SEED)
    leader = browser_of(town.leader)
    assert CHANGE.findall(said(leader.get(history(made)))) == [
        ("项目级别", "区重点", "省重点"),
        ("责任领导", "—", "赵敏"),
        ("总投资（元）", "6,000.00", "7,000.00"),
        ("总投资（元）", "5.00", "6,000.00"),
    ]
    then = said(leader.get(f"{history(made)}&on={SEED.on - timedelta(days=1)}"))
    assert "<dt>总投资（元）</dt><dd>6,000.00</dd>" in then
    audited = said(browser_of(town.audit_admin).get(history(made)))
    assert "总投资（元）" in audited and "6,000" not in audited


def test_values_of_a_sealed_entry_are_masked_as_on_its_page(town):
    made = entry(register(text=HARDSHIP), town.first, name="刘新 13800138000")
    change_entry(entry=made, values={"name": "刘新", "helper": "王师傅"}, by=SEED)
    page = said(browser_of(town.secretary).get(history(made)))
    assert "13800138000" not in page
    assert [(label, after) for label, _before, after in CHANGE.findall(page)] == [
        ("帮扶对象", "刘新"),
        ("帮扶人", "王师傅"),
    ]


def test_a_corrected_telephone_number_is_neither_whole_nor_a_ciphertext(town):
    text = HARDSHIP.replace("steps:", "  phone: {type: phone, label: {zh: 本人电话}}\nsteps:")
    made = entry(register(text=text), town.first, name="刘新", phone="13800138000")
    change_entry(entry=made, values={"phone": "13900139001"}, by=SEED)
    [(label, before, after)] = CHANGE.findall(said(browser_of(town.secretary).get(history(made))))
    assert label == "本人电话"
    assert re.fullmatch(r"138\*+8000", before) and re.fullmatch(r"139\*+9001", after)
