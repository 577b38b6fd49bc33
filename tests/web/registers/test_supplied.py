"""Supplied registers say where their document is a demo name, offer an example workbook, and tell who fills in what."""

import re
from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import load_workbook

from taizhang.domain.orgs.actions.import_runs import apply_in_transaction
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.reader.files import load_definition
from taizhang.domain.registers.supplied import find_demo_document
from taizhang.packs import REGISTERS
from tests.support.factories.orgs import SEED, id_number, person
from tests.support.factories.registers import register
from tests.support.scenarios.district import browser_of
from tests.web.registers.helpers import HARDSHIP, at, downloaded, offered, said

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
SUPPLIED = sorted(REGISTERS.glob("*.yaml"))
MEMBERS = ("林知远", "何晓岚", "邵立冬")  # whom the examples name as members
WARNING = "是演示用的名称"


def test_the_documents_that_are_demo_names_are_those_whose_source_says_so():
    for definition in map(load_definition, SUPPLIED):
        assert bool(find_demo_document(definition)) == ("演示" in definition.source.zh), definition.code


def test_the_page_warns_of_a_demo_name_until_the_office_names_its_own_document(town):
    officer = browser_of(town.district_officer)
    page = at("entries", "pairings")
    assert WARNING in said(officer.get(at("publication"), {"shipped": "pairings"}))
    text = register("pairings").text
    assert WARNING in said(officer.get(page)) and "请在“台账设置”中" in said(officer.get(page))
    assert WARNING in said(browser_of(town.leader).get(page))
    text = re.sub(r"document: [^,]*", "document: 结对共建实施意见", re.sub(r"version: \d+", "version: 9", text))
    register(text=text)
    assert WARNING not in said(officer.get(page))


def test_the_example_workbook_of_each_is_imported_without_a_question(town):
    officer = browser_of(town.district_officer)
    keepers = {"community": town.community, "branch": town.first, "unit": town.unit}
    keepers |= {"district": town.district, "street": town.street}
    for serial, name in enumerate(MEMBERS, start=401):
        person(town.first, name=name, id_number=id_number(serial))
    for path in SUPPLIED:
        code = path.stem
        address = f"{at('workbook', path.stem)}?example=1"
        definition = register(code).definition
        assert address in said(officer.get(at("upload", code))), code
        file = downloaded(officer.get(address))
        title, unit, *_rows, total = load_workbook(BytesIO(file.getvalue())).active.values
        assert (title[0][-2:], unit[0], total[0]) == ("台账", "填报单位：", "合计")
        run = offered(officer, code, file, keepers[definition.kept_by[0]])
        assert (run.refused, run.questions, run.added) == ([], [], 3), code
        apply_in_transaction(run=run, where=WholeTree(), by=SEED)
        assert [bool(entry.step) for entry in Entry.objects.of(code)] == [bool(definition.steps)] * 3, code
    assert Decimal(Entry.objects.get(name="青槐路小学扩建").values["investment"]) == 38_005_000


def test_a_register_of_an_office_has_no_example(town):
    register(text=HARDSHIP)
    officer = browser_of(town.district_officer)
    assert "example" not in said(officer.get(at("upload", "hardship")))
    assert officer.get(at("workbook", "hardship"), {"example": 1}).status_code == 404


def test_the_description_tells_who_fills_in_what(town):
    text = HARDSHIP.replace("{zh: 所需资金}", "{zh: 所需资金}, filled_by: above").replace(
        "months: 1}", "months: 1}, review: true"
    )
    register(text=text)
    page = said(browser_of(town.secretary).get(at("entries", "hardship"), {"view": "about"}))
    rows = [re.findall(r"<t[hd].*?>(.*?)</t[hd]>", row, re.DOTALL) for row in page.split("<tr")[2:]]
    cells = [[re.sub(r"<.*?>|\s", "", cell) for cell in row] for row in rows]
    assert cells[0] == ["事项：困难帮扶", "查看、添加", "—", "查看、添加", "查看、添加", "—"]
    assert ["输入项：所需资金", "—", "—", "填写", "填写", "—"] in cells
    assert ["环节：帮扶", "填写", "—", "填写、确认、撤销", "填写、确认、撤销", "—"] in cells
