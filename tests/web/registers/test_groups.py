"""The list of registers is grouped by subject, and a very short register is only a list."""

from pathlib import Path

import pytest
from lxml import html

from taizhang import packs
from taizhang.web.registers.groups import SUBJECTS
from tests.support.factories.registers import entry, register
from tests.support.scenarios.district import browser_of

pytestmark = pytest.mark.slow


def test_each_supplied_register_has_one_subject():
    grouped = [code for _label, codes in SUBJECTS for code in codes]
    assert sorted(grouped) == sorted(path.stem for path in Path(packs.__file__).with_name("registers").glob("*.yaml"))


def test_a_register_stands_under_its_subject_and_gets_a_board_with_its_fourth_entry(town):
    projects = register()
    office = browser_of(town.street_officer)
    for name in "甲乙丙":
        entry(projects, town.street, name=name, tier="provincial", investment=5)
    index = html.fromstring(office.get("/registers/").text)
    assert index.xpath("//section[.//li//*[@id='register-investment-projects']]//h2/text()") == ["项目建设与人才服务"]
    assert "view=board" not in office.get("/registers/investment-projects/").text
    entry(projects, town.street, name="丁", tier="provincial", investment=5)
    assert "view=board" in office.get("/registers/investment-projects/").text
