"""Registers go on after their year, begin afresh, or end."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from taizhang.core.actor import Actor
from taizhang.core.verification.row_comparison import compare_rows
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun, Organization, Placement
from taizhang.domain.registers.actions.entries.entries import EntryInput, add_entry, change_entry, remove_entry
from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.registers.actions.versions.publication import publish_register
from taizhang.domain.registers.actions.versions.revisions import revise_register
from taizhang.domain.registers.actions.versions.rollovers import (
    continue_register,
    let_register_end,
    restart_register,
    undo_rollover,
)
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.catalogue.year_end import find_ending_registers, select_unsettled_registers
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.reader.files import load_definition, parse_definition
from taizhang.domain.registers.imports.changes.earlier_lists import LIST_YEAR, PAST
from taizhang.domain.registers.imports.examples import find_example
from taizhang.domain.registers.indicators.measures import measure_register
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.values.links import find_links
from taizhang.domain.registers.values.queries import find_register
from taizhang.domain.registers.versions.revisions.revisions import Revision
from taizhang.domain.registers.versions.supplied import date_supplied, find_supplied
from taizhang.kernel.errors import Refused
from taizhang.packs import REGISTERS
from tests.domain.registers.imports.offering import workbook
from tests.domain.registers.stored_rows import store_register
from tests.support.factories.orgs import SEED, street
from tests.support.factories.register_examples.definitions import define
from tests.support.factories.register_examples.register_lists import column, own_list

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CODE = "income"
NAME = {"name": column("名称", required=True)}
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


def test_decembers_rows_that_come_in_january_are_asked_about(office):
    own_list(NAME, key="name", steps={"done": DONE})
    restart_register(code=CODE, year=2018, by=DECEMBER)
    rows = [["名称", "完工日期"], ["东井", "2018-12-28"], ["西井", "2019-01-03"]]

    assert [question["rows"] for question in preview(office, JANUARY, *rows).open_questions] == [1]
    upload(office, JANUARY, *rows, **{LIST_YEAR: PAST})
    assert [listed(day) for day in (LAST_DAY, JANUARY.on)] == [["东井"], ["西井"]]
    assert preview(office, JANUARY, *rows).added == 0


def test_the_new_year_has_the_open_entries_and_last_years_list_the_corrections_of_the_others(office):
    own_list({**NAME, "note": column("情况")}, key="name", steps={"done": DONE}, measures=MEASURES)
    entries = [add(office, name, DECEMBER, note="旧") for name in ("东井", "西井")]
    assert counts() == [("", 2, 0)]

    restart_register(code=CODE, year=2018, by=DECEMBER)
    take_step(entry=entries[0], step="done", on=EVE.on, by=JANUARY)
    assert (listed(LAST_DAY), listed(NEW_YEAR), counts()) == (["东井", "西井"], ["西井"], [("restarted", 1, 1)])
    assert [measure_register(CODE, day).values["all"] for day in (LAST_DAY, MARCH.on)] == [2, 1]

    changed = [change_entry(entry=entry, values={"note": "新"}, by=JANUARY) for entry in entries]
    notes = [[state.value("note") for state in load_states(changed, day)] for day in (DECEMBER.on, LAST_DAY)]
    assert notes == [["旧", "旧"], ["新", "旧"]]
    assert not list(compare_rows())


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


def test_a_register_that_is_let_end_can_still_be_continued_with_its_list_for_one_more_year(office):
    own_list(NAME, key="name")
    own_list(NAME, "unused", key="name")
    add(office, "东井")
    endings = find_ending_registers(Placement.objects.get(organization=office), 2018)
    assert [ending.register.code for ending in endings] == [CODE]
    for year in (2017, 2019, 10**9):
        with pytest.raises(Refused, match="cannot be carried over"):
            continue_register(code=CODE, year=year, by=DECEMBER)

    let_register_end(code=CODE, year=2018, by=DECEMBER)
    assert [each.code for each in select_unsettled_registers(2018)] == ["unused"]

    for _click in range(2):
        register = continue_register(code=CODE, year=2018, by=MARCH)
    assert (register.version, register.ends_on, listed(MARCH.on)) == (2, date(2019, 12, 31), ["东井"])
    with pytest.raises(Refused, match="already been carried"):
        let_register_end(code=CODE, year=2018, by=MARCH)

    # At the end of the next year, neither the other register nor last year's choice is in the list.
    assert counts(2019) == [("", 0, 1)]


def test_a_new_register_cannot_have_the_name_of_one_that_has_ended(office):
    own_list(NAME, key="name")
    answers = {"register": "", "new": "yes", "title": "村集体收入income", "document": "办法"}
    with pytest.raises(Refused, match="There is already a register"):
        upload(office, JANUARY, ["名称", "情况"], ["东井", "新"], ["西井", "旧"], **answers)


def test_a_supplied_register_takes_the_year_of_its_adoption():
    by = at(2026, 6, 1)
    supplied = load_definition(REGISTERS / "annual-targets.yaml")
    store_register(define(version=supplied.version))  # another register, which ends in 2027
    own = parse_definition(supplied.text.replace("牵头单位", "责任单位").encode(), "own")
    assert (date_supplied(supplied, SEED.on), date_supplied(own, by.on)) == (supplied, own)
    register = publish_register(definition=date_supplied(supplied, by.on), by=by)
    assert (register.starts_on, register.ends_on) == (date(2026, 1, 1), date(2026, 12, 31))
    assert date_supplied(supplied, date(2027, 2, 1)).sha256 == register.sha256
    assert {row[-1].year for row in find_example(register.definition, by.on).rows} == {2026}


def test_every_supplied_register_is_in_force_whenever_it_is_adopted():
    day = date(2033, 3, 1)
    assert all(definition.starts_on <= day <= definition.ends_on for definition in find_supplied(day).values())
