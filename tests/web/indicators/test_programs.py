"""The API and the command give the numbers of the page, and the manual lists the whole catalogue."""

import json

import pytest

from taizhang.domain.access.roles import Permission
from taizhang.kernel.errors import Refused
from tests.web.api.programs import Program, key_of, problem
from tests.web.indicators.gatherings import life as life
from tests.web.indicators.helpers import run_count
from tests.web.indicators.reading import list_api_rows, read_table

pytestmark = pytest.mark.slow
QUERY = "i=members&i=gatherings.attendance&by=branches&period=2018-M05"


def test_the_page_the_api_and_the_command_agree(life, signed_in, capsys):
    client = signed_in("district_officer")
    answer = client.get(f"/api/v1/indicators/table?{QUERY}").json()
    texts = {row["key"]: [value["text"] for value in row["values"]] for row in (answer["total"], *answer["items"])}
    assert texts == {
        key: [number.text for number in row] for key, row in read_table(client, f"/indicators/?{QUERY}").items()
    }
    run_count("党员数 gatherings.attendance --by branches --period 2018年5月 --json")
    assert json.loads(capsys.readouterr().out) == answer
    run_count("members gatherings.attendance --organization HJ1")
    printed = capsys.readouterr()
    assert printed.out == "组织\t党员数（人）\t到会率\n合计\t9\t94.4%\n"
    assert "待审核" in printed.err


def test_the_rows_of_the_api_come_in_parts_and_add_up(life, signed_in):
    client = signed_in("street_officer")
    rate = client.get(f"/api/v1/indicators/table?{QUERY}").json()["total"]["values"][1]
    for address, total in ((rate["rows"], rate["part"]), (rate["whole_rows"], rate["whole"])):
        rows = list_api_rows(client, f"{address}&limit=2")
        assert (len(rows), sum(row["amount"] for row in rows)) == (3, total)
    first = client.get(f"{rate['rows']}&limit=2").json()
    assert client.get(client.get(first["next"]).json()["previous"]).json() == first


def test_a_key_opens_only_the_subjects_of_its_permissions(cast):
    program = Program(key_of(cast.street_officer, Permission.ORGS_VIEW, Permission.DUTIES_VIEW))
    codes = {line["code"] for line in program.get("indicators").json()["items"]}
    assert codes & {"duties.rate", "members", "dues.paid"} == {"duties.rate"}
    assert {line["subject"] for line in program.get("indicators/table?table=life").json()["indicators"]} == {"duties"}
    for address in ("table?i=members", "table?table=dues", "rows?i=members", "rows?i=duties.met+per:member"):
        assert problem(program.get(f"indicators/{address}")) == (422, "indicators.forbidden")


@pytest.mark.parametrize(
    "words", ["", "nothing", "members --period 四月", "members --organization X", "members --as-of x"]
)
def test_the_command_refuses_bad_input_without_a_number(cast, capsys, words):
    with pytest.raises(Refused):
        run_count(words)
    assert capsys.readouterr().out == ""
