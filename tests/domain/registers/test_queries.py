"""Names in workbooks: each means one person or organisation when the workbook comes back."""

import pytest

from taizhang.domain.registers.definitions.reader.files import load_definition
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.values.queries import find_known_names, name_organizations, write_names
from taizhang.packs import REGISTERS
from tests.domain.registers.stored_rows import store_entry
from tests.support.factories.orgs import DAY, branch, id_number, person
from tests.support.factories.registers import entry, register

pytestmark = pytest.mark.django_db


def test_an_organisation_has_its_short_name_unless_another_one_is_called_so():
    alone = branch(code="A1", name="梅园社区第一支部", short_name="梅园一支部")
    here = branch(code="B2", name="兰园社区第二支部", short_name="第二支部")
    there = branch(code="C2", name="竹园社区第二支部", short_name="第二支部")
    twins = [branch(code=f"D{number}", name="第三支部", short_name="第三支部") for number in range(2)]
    names = name_organizations([each.code for each in (alone, here, there, *twins)], DAY)
    assert names == {"A1": "梅园一支部", "B2": "兰园社区第二支部", "C2": "竹园社区第二支部", "D0": "D0", "D1": "D1"}


def test_people_called_alike_are_told_apart_and_whoever_left_keeps_the_name():
    register("transfers")
    here = branch()
    elsewhere = branch()
    one, other = (person(here, name="王伟", id_number=id_number(serial)) for serial in (401, 402))
    moved = person(elsewhere, name="李静")
    same_name_elsewhere = person(elsewhere, name="王伟")
    definition = load_definition(REGISTERS / "transfers.yaml")
    rows = [Entry(organization=here, values={"member": str(each.pk)}) for each in (one, moved)]
    names = write_names(definition, rows, DAY)[here.pk]
    assert names[str(moved.pk)] == "李静"
    assert names[str(one.pk)].startswith("王伟（1970年生")
    assert str(same_name_elsewhere.pk) not in names and str(other.pk) not in names


def test_the_names_of_a_workbook_lead_back_to_the_people():
    transfers = register("transfers")
    here = branch()
    who = person(here, name="张敏")
    entry(transfers, here, name="2018-1", member=str(who.pk), to="省外某支部")
    store_entry(transfers, branch(), "2018-2", {"member": str(who.pk)})
    assert find_known_names(transfers.definition, [here], DAY) == {here.pk: {"张敏": str(who.pk)}}
