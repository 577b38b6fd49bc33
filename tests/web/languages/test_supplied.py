"""The supplied files have English for every heading, and exports keep the names that programs know."""

from collections.abc import Iterator
from io import BytesIO
from pathlib import Path
from typing import Any

import openpyxl
import pytest

from taizhang.core.rule_files.yaml_files import load_yaml
from taizhang.packs import FOLDER, QUESTIONS
from taizhang.web.ui.lists.exports import workbook_response
from taizhang.web.ui.lists.tables import Column, Table
from tests.web.languages.reading import WIDE

HEADINGS = {"name", "short", "title", "label"}
# Exam questions and the text of official documents exist only in Chinese.
FILES = sorted(set(FOLDER.rglob("*.yaml")) - {QUESTIONS, *FOLDER.glob("documents/**/*.yaml")})


def list_untranslated(node: Any, key: str = "") -> Iterator[str]:
    """Yield the Chinese texts whose English is missing or Chinese, and the headings that are only a Chinese text."""
    if isinstance(node, dict) and "zh" in node:
        if WIDE.search(str(node.get("en") or node["zh"])):
            yield node["zh"]
    elif isinstance(node, dict):
        for name, child in node.items():
            yield from list_untranslated(child, name)
    elif isinstance(node, list):
        for child in node:
            yield from list_untranslated(child, key)
    elif key in HEADINGS and WIDE.search(str(node)):
        yield node


def test_every_supplied_file_has_english_for_each_heading():
    untranslated = {path.name: list(list_untranslated(load_yaml(path))) for path in FILES}
    ending_of_names = {"general.yaml": ["委"]}  # It follows the name of a district, which stays Chinese.
    assert {name: texts for name, texts in untranslated.items() if texts} == ending_of_names


@pytest.mark.parametrize("path", sorted(FOLDER.glob("documents/*.yaml")), ids=lambda path: path.stem)
def test_every_kind_of_document_has_an_english_name(path: Path):
    kind = load_yaml(path)
    assert list(list_untranslated([kind["name"], kind["about"]], "name")) == []


@pytest.mark.parametrize("label", ["党课", {"zh": "党课"}, {"zh": "党课", "en": "党课"}])
def test_the_check_finds_a_heading_without_english(label):
    assert list(list_untranslated({"steps": [{"label": label}]})) == ["党课"]


def test_an_export_keeps_the_first_english_names_of_supplied_headings():
    table = Table((Column("met", "Committee meeting"), Column("name", "Name")), order=("name",))
    response = workbook_response(table, [], "Community partnerships")
    sheet = openpyxl.load_workbook(BytesIO(response.getvalue())).active
    assert (sheet.title, [cell.value for cell in sheet[1]]) == ("Pairings", ["Committee", "Name"])
