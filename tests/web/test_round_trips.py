"""What goes out comes in: the workbook of every list changes nothing when it is taken back, or is refused by its name.

The lists are found through the addresses of the site, so that a new one cannot be forgotten.
"""

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest
from django.db import transaction
from django.test import Client
from django.utils.translation import override
from openpyxl import load_workbook

from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.actions.import_runs import IMPORT_KINDS
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.imports.naming import parse_category
from taizhang.domain.orgs.imports.storage import pack_files
from taizhang.domain.orgs.kinds import Category
from taizhang.domain.orgs.models import ImportRun
from taizhang.kernel.errors import Refused
from taizhang.kernel.origins import Origin, read_origin
from tests.everywhere.authorization import cheap_requests
from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.authorization.rights import BELOW, OWN, ROLES
from tests.everywhere.authorization.routes import LIBRARY, enter
from tests.everywhere.authorization.world import World, world
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of, seen_lately
from tests.support.site_routes import Address, addresses, locate

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
enter()
READERS = {"D": BELOW, "S": OWN, "A": BELOW, "C": BELOW, "Y": BELOW}  # roles, and where the first branch is for them
SHEET = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


def test_no_exported_list_is_misread(settings, caplog, monkeypatch, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = date(2018, 5, 18)
    there = world()
    wrong = []
    lists = 0
    cheap_requests.enable(settings, caplog, monkeypatch)
    clients = {letter: seen_lately(browser_of(there.account(ROLES[letter]))) for letter in READERS}
    for name, file in export_all(there, clients, tmp_path):
        origin = read_origin(file)
        lists += origin is not None
        kinds = choose_kinds(name, origin, lists)
        wrong += [f"{name}, {kind}: {fault}" for kind in kinds if (fault := misread(file, kind, origin))]
    assert not wrong, "\n".join(wrong)
    assert lists > 50


def choose_kinds(name: str, origin: Origin | None, turn: int) -> list[str]:
    """Choose the imports that get a file. One check refuses a list that no kind takes back, so they take turns."""
    may_be_questions = origin is None or name == "exams:bank"  # and all are new to another bank
    kinds = [kind for kind in IMPORT_KINDS if kind != "questions" or not may_be_questions]
    if origin is None or origin.taken_by:
        return kinds
    refusing = [kind for kind in kinds if not IMPORT_KINDS[kind].takes_any_export]
    return [refusing[turn % len(refusing)], *(kind for kind in kinds if kind not in refusing)]


def export_all(there: World, clients: dict[str, Client], folder: Path) -> Iterator[tuple[str, Path]]:
    """The workbook of every page that has one, taken out by somebody who may."""
    for one in addresses():
        right = ROWS[one.name].right if one.name in ROWS else None
        reader = next((each for each, place in READERS.items() if right and right.allows(each, place)), None)
        if reader and one.name not in LIBRARY and one.gate and "GET" in one.gate.methods:
            address = find_address(there, one)
            with transaction.atomic():  # what a look at a page did is taken back
                answer = clients[reader].get(address, headers={"Accept": "application/json"})
                transaction.set_rollback(True)
            if answer.status_code == 200 and answer.headers["Content-Type"] == SHEET:
                file = folder / "exported.xlsx"
                file.write_bytes(answer.getvalue())
                yield one.name, file


def find_address(there: World, one: Address) -> str:
    """The address of a page for the first branch, as a workbook."""
    row = ROWS[one.name]
    at = there.places["first"]
    query = row.query(at) if callable(row.query) else row.query
    return locate(one.name, row.keys(there, at) if row.keys else None, f"{query}{'&' if query else '?'}format=xlsx")


def misread(file: Path, kind: str, origin: Origin | None) -> str:
    """What an import of a kind does wrong with a file; nothing is right."""
    try:
        run = look(file, kind)
    except Refused as refused:
        if origin is None:  # a form to fill in, or a workbook with its own way back
            return ""
        return "" if refused.values.get("name") == origin.name and refused.values["page"] == origin.page else "refused"
    return f"{run.added} new, {run.changed} changed" if run.added or run.changed else ""


def look(file: Path, kind: str) -> ImportRun:
    """What an import would do with a file."""
    if kind == "district":  # takes several files at once
        with file.open("rb") as one:
            file = file.with_suffix(".pack")
            file.write_bytes(pack_files([("台账.xlsx", one)]).read())
    return import_runs.look(run=ImportRun(kind=kind), path=file, where=WholeTree(), by=SEED, fictional=True).run


TAKEN = {"/people/": ("people", "district"), "/organizations/": ("organizations", "district")}


@pytest.mark.parametrize("part", ["district_officer", "street_officer", "secretary", "leader"])
def test_people_and_organisations_come_back_without_a_change(town, tmp_path, part):
    browser = browser_of(getattr(town, part))
    file = tmp_path / "名单.xlsx"
    for page, kinds in TAKEN.items():
        file.write_bytes(browser.get(f"{page}?format=xlsx").getvalue())
        for kind in kinds:
            run = look(file, kind)
            assert (run.refused, run.questions, run.added, run.changed) == ([], [], 0, 0), (page, kind)
            assert run.unchanged >= load_workbook(file).active.max_row - 1


@pytest.mark.parametrize(
    ("page", "sent"),
    [("/people/exchange/export/", {"organization": "HJ1"}), ("/people/disclosure/?organization=HJ1", {})],
)
def test_lists_with_whole_numbers_come_back_without_a_change(town, tmp_path, page, sent):
    file = tmp_path / "名册.xlsx"
    answer = browser_of(town.secretary).post(page, {**sent, "because": "与全国系统核对"})
    file.write_bytes(answer.content)
    for kind in ("people", "district"):
        run = look(file, kind)
        assert (run.refused, run.questions, run.added, run.changed) == ([], [], 0, 0), kind
        assert run.unchanged >= 9


@pytest.mark.parametrize(
    ("page", "row", "heading", "value"),
    [
        ("/people/", "周建华", "入党日期", "1995-07-01"),
        ("/organizations/", "大学路商圈联合支部", "类别", "街道社区"),
        ("/organizations/", "汇金社区第一支部", "书记", "李小川"),
        ("/organizations/", "汇金社区第一支部", "名称", "汇金社区第九支部"),
    ],
)
def test_one_changed_cell_is_one_change(town, tmp_path, page, row, heading, value):
    file = tmp_path / "名单.xlsx"
    file.write_bytes(browser_of(town.district_officer).get(f"{page}?format=xlsx").getvalue())
    book = load_workbook(file)
    heads = [cell.value for cell in book.active[1]]
    place = next(cells[0].row for cells in book.active.iter_rows() if cells[0].value == row)
    book.active.cell(place, heads.index(heading) + 1).value = value
    book.save(file)
    for kind in TAKEN[page]:
        run = look(file, kind)
        assert (run.refused, run.questions, run.added, run.changed) == ([], [], 0, 1), kind


@pytest.mark.parametrize("category", Category)
def test_the_category_is_read_by_the_name_that_lists_have(category):
    with override("zh-hans"):
        assert parse_category(str(category.label)) is category
