"""What goes out comes in: the workbook of every register changes nothing when it is taken back."""

from collections import deque
from functools import partial
from itertools import product
from pathlib import Path
from typing import Any

import pytest
from django.db import transaction
from openpyxl import load_workbook

from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.actions.memberships import end_membership, transfer_member
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.models import Organization, Person, Placement
from taizhang.domain.registers.actions.entries import EntryInput, add_entries
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import PROTECTED, FieldDefinition
from taizhang.domain.registers.models import Entry, Register
from taizhang.domain.registers.protected import open_protected
from taizhang.domain.registers.queries import ZH, write_names
from taizhang.domain.registers.written import field_code
from taizhang.kernel.tables.cells import cell_text
from taizhang.packs import REGISTERS
from tests.domain.registers.offices import acting
from tests.support.factories.entry_values import REST, choose, fill_in
from tests.support.factories.orgs import DAY, SEED, id_number, person
from tests.support.factories.registers import register, step_taken
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once
from tests.web.registers.helpers import PAGES, at, look, take_out

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
@built_once
def registers(town) -> list[Register]:
    """Every register that ships, with entries of each kind of organisation that keeps it, and people called alike."""
    for serial in (401, 402):
        person(town.first, name="王伟", id_number=id_number(serial))
    places = {each.kind: each.organization for each in Placement.objects.on(DAY).select_related("organization")}
    found = [register(path.stem) for path in sorted(REGISTERS.glob("*.yaml"))]
    found.append(register(text=REST))
    for each in found:
        keepers = [places[kind] for kind in each.definition.kept_by if kind in places]
        rows = [EntryInput(of, fill_in(each.definition, of, variant)) for of in keepers for variant in (0, 1)]
        made = add_entries(register=each, entries=rows, by=SEED)
        if each.definition.order:
            step_taken(made[0], each.definition.order[0])
    _let_people_go(town)
    return found


def _let_people_go(town) -> None:
    """Two whom entries name leave their branch: one for another, one for good."""
    readers = {str(account.person_id) for account in (town.district_officer, town.street_officer, town.secretary)}
    acts = partial(transfer_member, to=town.joint, because="转接组织关系"), partial(end_membership, because="转往外省")
    for act, entry in zip(acts, Entry.objects.of("transfers").order_by("serial")[:2], strict=True):
        if entry.values["member"] not in readers:  # whose roles would end with it
            act(person=Person.objects.get(pk=entry.values["member"]), on=DAY, by=SEED)


def test_every_register_comes_back_without_a_change_whoever_took_it_out(town, registers, tmp_path):
    """The roles take turns. One that gets no entries passes its turn on, so that every file is tried with some."""
    offices = {"district_officer": town.district, "street_officer": town.street, "secretary": town.first}
    browsers = {role: browser_of(getattr(town, role)) for role in offices}
    roles = deque(offices)
    wrong = []
    path = tmp_path / "台账.xlsx"
    tried = set()
    for each, (page, heads) in product(registers, PAGES.items()):
        roles.rotate()
        for role in roles:
            if not take_out(browsers[role], each.code, path, page):
                continue
            rows = load_workbook(path).active.max_row - heads
            if rows or (role, page) not in tried:
                tried.add((role, page))
                run = look(path, each.code, offices[role], acting(getattr(town, role)))
                if (run.refused, run.questions, run.added, run.changed, run.unchanged) != ([], [], 0, 0, rows):
                    wrong.append((role, each.code, page, rows, run.added, run.changed, run.questions, run.refused[:2]))
            if rows:
                break
        else:
            wrong.append((each.code, page, "Nobody got an entry."))
    assert not wrong, "\n".join(map(str, wrong))
    assert tried == set(product(offices, PAGES))


def test_the_example_in_the_empty_workbook_of_a_register_is_none_of_its_rows(town, registers, tmp_path):
    browser = browser_of(town.district_officer)
    path = tmp_path / "台账.xlsx"
    for each in registers:
        path.write_bytes(browser.get(at("workbook", each.code), {"empty": 1}).getvalue())
        assert load_workbook(path).active.max_row == 3, each.code
        run = look(path, each.code, town.district)
        assert (run.refused, run.rows) == ([], 0), each.code


def test_one_changed_cell_is_the_one_change_that_comes_in(town, registers, tmp_path):
    browser = browser_of(town.district_officer)
    path = tmp_path / "台账.xlsx"
    seen = set[FieldType]()
    wrong = []
    for each in registers:
        typed = each.definition.typed_fields.values()
        paired = {code for field in typed if field.filled_from for code in (field.code, field.filled_from)}
        identifying = {each.definition.key, "id_number"}  # Another number may mean another applicant.
        fields = [field for field in typed if field.code not in identifying | paired]
        for field in fields:
            if field.type not in seen and take_out(browser, each.code, path):
                seen.add(field.type)
                changed = change_cell(path, each, field)
                before = dict(Entry.objects.of(each.code).values_list("pk", "values"))
                after = take_in(path, each.code, town.district)
                found = {key: _differences(before.get(key, {}), values) for key, values in after.items()}
                if {key: codes for key, codes in found.items() if codes} != {changed: {field.code}}:
                    wrong.append((each.code, field.code, field.type, found))
    assert not wrong, "\n".join(map(str, wrong))
    assert seen == set(FieldType)


def change_cell(path: Path, of: Register, field: FieldDefinition) -> Any:
    """Write another value into the column of a field, in the first row; return whose entry that is."""
    book = load_workbook(path)
    heads = [str(cell.value) for cell in book.active[2]]
    first = Entry.objects.of(of.code).order_by("year", "serial").select_related("organization")[0]
    stored = open_protected(first.values.get(field.code))
    others = (choose(field, first.organization, variant) for variant in range(2, 9))
    value = next(each for each in others if each != stored and each not in (str(stored), cell_text(stored)))
    names = write_names(of.definition, [Entry(organization=first.organization, values={field.code: value})], DAY)
    said = value if field.type in PROTECTED else field.words(value, ZH, names.get(first.organization_id, {}))
    book.active.cell(3, heads.index(field.label.zh) + 1).value = said
    book.save(path)
    return first.pk


def take_in(path: Path, code: str, of: Organization) -> dict[Any, dict[str, Any]]:
    """Import a workbook, and return the values of all entries; afterwards nothing has happened."""
    with transaction.atomic(), path.open("rb") as file:
        given = {"where": WholeTree(), "by": SEED}
        answers = {"register": code, "organization": of.code}
        run = import_runs.preview(kind="register", file=file, name=path.name, answers=answers, **given).run
        assert (run.refused, run.questions) == ([], [])
        import_runs.apply_in_transaction(run=run, **given)
        found = dict(Entry.objects.of(code).values_list("pk", "values"))
        transaction.set_rollback(True)
    return found


def _differences(before: dict[str, Any], after: dict[str, Any]) -> set[str]:
    return {field_code(code) for code in before.keys() | after.keys() if before.get(code) != after.get(code)}
