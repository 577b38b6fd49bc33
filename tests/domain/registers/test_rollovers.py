"""Registers go on after their year, begin afresh, or end."""

from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal

import pytest

from taizhang.core.actor import Actor
from taizhang.core.row_comparison import compare_rows
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun, Organization, Placement
from taizhang.domain.registers.actions.entries import EntryInput, add_entry, change_entry, remove_entry
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from taizhang.domain.registers.actions.publishing import publish_register
from taizhang.domain.registers.actions.revising import revise_register, undo_revision
from taizhang.domain.registers.actions.rollovers import (
    continue_register,
    let_register_end,
    restart_register,
    undo_rollover,
)
from taizhang.domain.registers.actions.steps import confirm_step, take_step, undo_step
from taizhang.domain.registers.calculation import load_states
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.drafting.revisions import Revision
from taizhang.domain.registers.imports.earlier_lists import LIST_YEAR, PAST
from taizhang.domain.registers.links import find_links
from taizhang.domain.registers.measures import measure_register
from taizhang.domain.registers.models import Entry, Register, Rollover
from taizhang.domain.registers.queries import find_register
from taizhang.domain.registers.reader.files import load_definition, parse_definition
from taizhang.domain.registers.supplied import date_supplied, find_example, find_supplied
from taizhang.domain.registers.year_end import find_ending_registers, select_unsettled_registers
from taizhang.kernel.errors import Refused
from taizhang.packs import REGISTERS
from tests.domain.registers.imports.offering import workbook
from tests.support.factories import registers
from tests.support.factories.orgs import SEED, street
from tests.support.factories.register_lists import column, own_list

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CODE = "income"
NAME = {"name": column("名称", required=True)}
STEPS = {
    "begun": {"label": {"zh": "开工"}},
    "done": {"label": {"zh": "完工"}, "within": {"after": "begun", "days": 90}, "closes": True},
}
DONE = {"label": {"zh": "完工"}, "closes": True}
MEASURES = {"all": {"label": {"zh": "全部"}, "count": True}}
LAST_DAY = date(2018, 12, 31)
NEW_YEAR = date(2019, 1, 1)


def at(year: int, month: int, day: int) -> Actor:
    return replace(SEED, at=datetime(year, month, day, 2, tzinfo=UTC))


DECEMBER = at(2018, 12, 10)
EVE = at(2018, 12, 31)
JANUARY = at(2019, 1, 8)
MARCH = at(2019, 3, 5)


@pytest.fixture
def office() -> Organization:
    return street()


def add(office: Organization, name: str, by: Actor = SEED, *steps: str, **values: str) -> Entry:
    given = EntryInput(office, {"name": name, **values})
    entry = add_entry(register=find_register(CODE, by.on, ended=True), entry=given, by=by)
    for step in steps:
        take_step(entry=entry, step=step, on=by.on, by=by)
    return entry


def listed(on: date) -> list[str]:
    return list(Entry.objects.of(CODE).listed(on).order_by("year", "serial").values_list("name", flat=True))


def preview(office: Organization, by: Actor, *rows: list, **answers: str) -> ImportRun:
    given = {"register": CODE, "organization": office.code, **answers}
    rights = {"where": WholeTree(), "by": by}
    return import_runs.preview(kind="register", file=workbook(*rows), name="表.xlsx", answers=given, **rights).run


def upload(office: Organization, by: Actor, *rows: list, **answers: str) -> ImportRun:
    run = preview(office, by, *rows, **answers)
    assert (run.refused, run.open_questions) == ([], [])
    return import_runs.apply_in_transaction(run=run, where=WholeTree(), by=by)


def counts(year: int = 2018) -> list[tuple[str, int, int]]:
    top = Placement.objects.order_by("path").first()
    return [(ending.outcome, ending.open, ending.closed) for ending in find_ending_registers(top, year)]


@pytest.mark.parametrize("by", [DECEMBER, MARCH])
def test_a_continued_register_keeps_its_list_for_one_more_year(office, by):
    own_list(NAME, key="name")
    add(office, "东井")
    for _click in range(2):
        register = continue_register(code=CODE, year=2018, by=by)
    add(office, "西井", MARCH)
    assert (register.version, register.ends_on, listed(MARCH.on)) == (2, date(2019, 12, 31), ["东井", "西井"])
    assert [select_unsettled_registers(year).count() for year in (2018, 2019)] == [0, 1]


def test_the_new_year_has_the_entries_that_were_open_at_the_end_of_the_old_one(office):
    own_list(NAME, key="name", steps=STEPS, measures=MEASURES)
    add(office, "东井", SEED, "begun", "done")
    carried = add(office, "西井", DECEMBER, "begun")
    closed_later = add(office, "南井", DECEMBER, "begun")
    duties = set(Duty.objects.values_list("pk", "due_on"))
    assert counts() == [("", 2, 1)]
    restart_register(code=CODE, year=2018, by=DECEMBER)
    take_step(entry=closed_later, step="done", on=EVE.on, by=EVE)
    add(office, "北井", EVE)
    take_step(entry=carried, step="done", on=JANUARY.on, by=JANUARY)

    assert listed(LAST_DAY) == ["东井", "西井", "南井", "北井"]
    assert listed(NEW_YEAR) == listed(MARCH.on) == ["西井", "北井"]
    assert [measure_register(CODE, day).values["all"] for day in (LAST_DAY, MARCH.on)] == [4, 2]
    assert counts() == [("restarted", 2, 2)]
    assert set(Duty.objects.values_list("pk", "due_on")) == duties

    restart_register(code=CODE, year=2019, by=at(2020, 1, 8))
    assert (listed(date(2019, 12, 31)), listed(date(2020, 1, 8))) == (["西井", "北井"], ["北井"])
    assert not list(compare_rows())


def test_an_entry_goes_on_if_its_last_step_waited_for_review_or_is_undone(office):
    own_list(NAME, key="name", steps={"done": {"label": {"zh": "完工"}, "review": True, "closes": True}})
    waiting, mistaken = (add(office, name, DECEMBER, "done").steps_taken.get() for name in ("东井", "西井"))
    confirm_step(step=mistaken, by=DECEMBER)
    restart_register(code=CODE, year=2018, by=JANUARY)
    confirm_step(step=waiting, by=JANUARY)
    assert listed(JANUARY.on) == ["东井"]
    undo_step(step=mistaken, because="填错了", by=JANUARY)
    assert listed(JANUARY.on) == ["东井", "西井"]


def test_without_a_closing_step_the_last_one_finishes_an_entry(office):
    own_list(NAME, key="name", steps={"planned": {"label": {"zh": "计划"}}, "held": {"label": {"zh": "举办"}}})
    add(office, "春游", SEED, "planned", "held")
    add(office, "冬训", SEED, "planned")
    restart_register(code=CODE, year=2018, by=MARCH)
    assert listed(MARCH.on) == ["冬训"]


def test_a_list_without_steps_begins_empty_and_its_keys_are_free(office):
    own_list({**NAME, "note": column("情况")}, key="name")
    upload(office, SEED, ["名称", "情况"], ["东井", "旧"], ["西井", "旧"], ["南井", "旧"])
    restart_register(code=CODE, year=2018, by=JANUARY)
    assert listed(JANUARY.on) == []
    assert upload(office, JANUARY, ["名称", "情况"], ["东井", "旧"], ["西井", "新"]).added == 2
    add(office, "南井", JANUARY)
    with pytest.raises(Refused, match="already in this register"):
        add(office, "南井", JANUARY)
    change_entry(entry=Entry.objects.get(name="南井", year=2018), values={"note": "更正"}, by=JANUARY)
    assert Entry.objects.get(name="西井", year=2018).values["note"] == "旧"
    links = find_links(CODE, ["东井", "2018-0001"], JANUARY.on)
    assert [[link.number for link in links[text]] for text in ("东井", "2018-0001")] == [["2019-0001"], ["2018-0001"]]
    with pytest.raises(Refused, match="lists of both years"):
        continue_register(code=CODE, year=2018, by=JANUARY)


def test_a_period_of_the_new_year_goes_on_and_one_of_the_old_year_is_not_stored_twice(office):
    own_list({**NAME, "month": column("月份", "month")}, key="name", period="month")
    add(office, "东井", DECEMBER, month="2018-12")
    add(office, "东井", DECEMBER, month="2019-01")
    assert counts() == [("", 1, 1)]
    restart_register(code=CODE, year=2018, by=DECEMBER)
    assert upload(office, JANUARY, ["名称", "月份"], ["东井", "2018-12"], ["东井", "2019-01"]).added == 0
    assert [entry.values["month"] for entry in Entry.objects.listed(JANUARY.on)] == ["2019-01"]


@pytest.mark.parametrize(
    ("heading", "cells", "fields", "kind"),
    [
        ("月份", ("2018-12", "2019-01"), {"month": column("月份", "month")}, {"key": "name", "period": "month"}),
        ("日期", ("2018-12-28", "2019-01-03"), {"day": column("日期", "day")}, {"journal": True}),
        ("完工日期", ("2018-12-28", "2019-01-03"), {}, {"key": "name", "steps": {"done": DONE}}),
    ],
)
def test_decembers_rows_that_come_in_january_are_asked_about(office, heading, cells, fields, kind):
    own_list({**NAME, **fields}, **kind)
    restart_register(code=CODE, year=2018, by=DECEMBER)
    rows = [["名称", heading], ["东井", cells[0]], ["西井", cells[1]]]
    assert [question["rows"] for question in preview(office, JANUARY, *rows).open_questions] == [1]
    upload(office, JANUARY, *rows, **{LIST_YEAR: PAST})
    assert [[name[:2] for name in listed(day)] for day in (LAST_DAY, JANUARY.on)] == [["东井"], ["西井"]]
    assert upload(office, JANUARY, *rows).added == 0


def test_last_years_list_shows_later_corrections_only_of_the_entries_that_stayed_in_it(office):
    own_list({**NAME, "note": column("情况")}, key="name", steps={"done": DONE})
    entries = [add(office, name, DECEMBER, note="旧") for name in ("东井", "西井")]
    restart_register(code=CODE, year=2018, by=DECEMBER)
    take_step(entry=entries[0], step="done", on=EVE.on, by=JANUARY)
    changed = [change_entry(entry=entry, values={"note": "新"}, by=JANUARY) for entry in entries]
    assert listed(JANUARY.on) == ["西井"]
    notes = [[state.value("note") for state in load_states(changed, day)] for day in (DECEMBER.on, LAST_DAY)]
    assert notes == [["旧", "旧"], ["新", "旧"]]


@pytest.mark.parametrize(("kind", "cell", "added"), [("day", "2018-05-02", 0), ("text", "巡查", 1)])
def test_a_row_of_last_years_journal_is_recognised_only_by_its_day(office, kind, cell, added):
    own_list({**NAME, "other": column("记录", kind)}, journal=True)
    upload(office, SEED, ["名称", "记录"], ["东井", cell])
    restart_register(code=CODE, year=2018, by=JANUARY)
    assert upload(office, JANUARY, ["名称", "记录"], ["东井", cell]).added == added


def test_a_finished_entry_of_last_year_is_recognised_only_by_the_days_of_its_steps(office):
    own_list(NAME, key="name", steps=STEPS)
    add(office, "东井", DECEMBER, "begun", "done")
    restart_register(code=CODE, year=2018, by=JANUARY)
    assert upload(office, JANUARY, ["名称", "开工日期", "完工日期"], ["东井", "2018-12-10", "2018-12-10"]).added == 0
    assert upload(office, JANUARY, ["名称"], ["东井"]).added == 1


def test_settings_of_the_new_year_leave_last_years_name_and_columns(office):
    own_list(NAME, key="name")
    revision = Revision(restart_register(code=CODE, year=2018, by=DECEMBER).definition)
    revision.rename_field("name", "井名")
    revise_register(revision=revision, by=JANUARY)
    labels = [find_register(CODE, day).definition.fields["name"].label.zh for day in (LAST_DAY, NEW_YEAR)]
    assert labels == ["名称", "井名"]
    assert undo_rollover(code=CODE, year=2018, by=JANUARY).ends_on == LAST_DAY


def test_last_years_list_follows_a_column_whose_values_are_stored_in_another_way():
    own_list({**NAME, "note": column("情况")}, key="name")
    revision = Revision(restart_register(code=CODE, year=2018, by=JANUARY).definition)
    revision.set_type("note", FieldType.PHONE)
    revise_register(revision=revision, by=JANUARY)
    assert find_register(CODE, LAST_DAY).definition.fields["note"].type is FieldType.PHONE


def test_a_choice_is_undone_unless_the_new_year_has_entries(office):
    own_list(NAME, key="name")
    add(office, "东井")
    restart_register(code=CODE, year=2018, by=JANUARY)
    added = add(office, "西井", JANUARY)
    with pytest.raises(Refused, match="added after December 31, 2018: 1"):
        undo_rollover(code=CODE, year=2018, by=JANUARY)
    remove_entry(entry=added, because="试填", by=JANUARY)
    for _click in range(2):
        undo_rollover(code=CODE, year=2018, by=JANUARY)
    assert (counts(), listed(MARCH.on)) == ([("", 0, 1)], ["东井"])
    with pytest.raises(Refused, match=r"“村集体收入income” ended on December 31, 2018\. An office .* can continue it"):
        find_register(CODE, JANUARY.on)


def test_withdrawing_the_version_that_prolonged_a_register_takes_the_choice_with_it():
    own_list(NAME, key="name")
    restart_register(code=CODE, year=2018, by=DECEMBER)
    undo_revision(code=CODE, version=2, by=DECEMBER)
    assert not Rollover.objects.exists()


def test_a_register_that_is_let_end_can_still_be_continued():
    own_list(NAME, key="name")
    let_register_end(code=CODE, year=2018, by=DECEMBER)
    assert not select_unsettled_registers(2018).exists()
    assert continue_register(code=CODE, year=2018, by=MARCH).ends_on == date(2019, 12, 31)
    with pytest.raises(Refused, match="already been carried"):
        let_register_end(code=CODE, year=2018, by=MARCH)


@pytest.mark.parametrize("year", [2017, 2019, 10**9])
def test_only_the_year_with_which_a_register_ends_can_be_closed(year):
    own_list(NAME, key="name")
    with pytest.raises(Refused, match="cannot be carried over"):
        continue_register(code=CODE, year=year, by=DECEMBER)


def test_a_street_finds_the_registers_in_which_it_has_entries(office):
    own_list(NAME, key="name")
    own_list(NAME, "unused", key="name")
    add(office, "东井")
    endings = find_ending_registers(Placement.objects.get(organization=office), 2018)
    assert [ending.register.code for ending in endings] == [CODE]


def test_a_new_register_cannot_have_the_name_of_one_that_has_ended(office):
    own_list(NAME, key="name")
    answers = {"register": "", "new": "yes", "title": "村集体收入income", "document": "办法"}
    with pytest.raises(Refused, match="There is already a register"):
        upload(office, JANUARY, ["名称", "情况"], ["东井", "新"], ["西井", "旧"], **answers)


@pytest.mark.parametrize("function", ["year_total(", "total("], ids=["supplied", "supplied before"])
def test_a_project_that_goes_on_is_measured_against_the_plan_of_the_new_year(office, function):
    text = (REGISTERS / "investment-projects.yaml").read_text(encoding="utf-8").replace("year_total(", function)
    values = {"name": "物流园", "tier": "provincial", "investment": 900, "planned_year": 100}
    project = registers.entry(registers.register(text=text), office, **values)
    registers.log_row(project, planned=100, actual=100)
    restart_register(code=project.register_code, year=2018, by=JANUARY)
    project.refresh_from_db()
    add_log_rows(entry=project, log="progress", rows=[LogInput(NEW_YEAR, {"planned": 50, "actual": 20})], by=JANUARY)
    assert [load_states([project], day)[0].value("completion") for day in (LAST_DAY, JANUARY.on)] == [100, 20]
    assert measure_register(project.register_code, JANUARY.on).values["key_completion"] == Decimal("0.4")


def test_a_supplied_register_takes_the_year_of_its_adoption():
    by = at(2026, 6, 1)
    supplied = load_definition(REGISTERS / "annual-targets.yaml")
    own = parse_definition(supplied.text.replace("牵头单位", "责任单位").encode(), "own")
    assert (date_supplied(supplied, SEED.on), date_supplied(own, by.on)) == (supplied, own)
    register = publish_register(definition=date_supplied(supplied, by.on), by=by)
    assert (register.starts_on, register.ends_on) == (date(2026, 1, 1), date(2026, 12, 31))
    assert date_supplied(supplied, date(2027, 2, 1)).sha256 == register.sha256
    assert {row[-1].year for row in find_example(register.definition, by.on).rows} == {2026}


def test_every_supplied_register_is_in_force_whenever_it_is_adopted():
    day = date(2033, 3, 1)
    assert all(definition.starts_on <= day <= definition.ends_on for definition in find_supplied(day).values())


def test_a_register_that_was_adopted_with_2018_in_a_later_year_can_be_continued():
    by = at(2026, 6, 1)
    publish_register(definition=load_definition(REGISTERS / "annual-targets.yaml"), by=by)
    assert select_unsettled_registers(2025).count() == 1
    continue_register(code="annual-targets", year=2025, by=by)
    assert Register.objects.on(by.on).get().ends_on == date(2026, 12, 31)
