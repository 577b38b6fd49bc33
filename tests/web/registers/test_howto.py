"""A register written by following the guide alone: pages, import, API and a figure, in under thirty lines."""

import re
from pathlib import Path

import pytest
from openpyxl import Workbook

from taizhang.config.cli import main
from taizhang.domain.registers.models import Entry
from tests.support.scenarios.district import browser_of

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]
GUIDE = Path(__file__).parents[3] / "docs" / "configuring" / "register-files.md"


def test_lost_umbrellas_are_complete_after_the_guide(town, tmp_path, monkeypatch, capsys):
    [text] = re.findall(r"```yaml\n(.*?)```", GUIDE.read_text("utf-8"), re.DOTALL)
    assert len(text.splitlines()) < 30
    monkeypatch.chdir(tmp_path)
    Path("lost-umbrellas.yaml").write_text(text, "utf-8")
    book = Workbook()
    heads = ["雨伞", "颜色", "拾到日期", "归还日期"]
    for row in (heads, ["长柄伞", "黑", "2018-05-02", "2018-05-20"], ["折叠伞", "其他", "2018-05-03"]):
        book.active.append(row)
    book.save("umbrellas.xlsx")
    commands = re.findall(r"^    taizhang (.*)$", GUIDE.read_text("utf-8"), re.MULTILINE)
    for command in commands:
        assert main(command.replace("410103010", town.street.code).split()) == 0, capsys.readouterr()
    officer = browser_of(town.street_officer)
    page = officer.get("/registers/lost-umbrellas/").content.decode()
    assert "长柄伞" in page and "归还" in page
    form = {"id": "0190a0a0-0000-7000-8000-000000000001", "organization": town.street.code, "opened_on": "2018-05-02"}
    assert officer.post("/registers/lost-umbrellas/new/", form | {"name": "童伞", "colour": "other"}).status_code == 303
    lines = officer.get("/api/v1/registers/lost-umbrellas/entries").json()["items"]
    assert {line["name"] for line in lines} == {"长柄伞", "折叠伞", "童伞"}
    leader = browser_of(town.district_officer)
    [figure] = [each for each in read_all(leader, "/api/v1/figures") if each["id"] == "umbrellas.returned"]
    assert figure["least"] == 1
    assert [line["name"] for line in leader.get(figure["rows"]).json()["items"]] == ["长柄伞"]
    assert Entry.objects.count() == 3


def read_all(client, address: str) -> list[dict]:
    """Read a list of the API to its end."""
    items = []
    while address:
        answer = client.get(address).json()
        items = items + answer["items"]
        address = answer["next"]
    return items
