"""The table that offices keep: one mark a cell, every cell opens its duties, paper and workbook say the same."""

import re
from datetime import date
from html import unescape
from io import BytesIO

import openpyxl
import pytest
from django.utils.translation import override

from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.placements import move_organization
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.web.duties.ledger.grid import grid
from taizhang.web.duties.ledger.grid.cells import Cell, Counts
from tests.web.district import actor, browser_of, gathering

pytestmark = pytest.mark.slow


@pytest.fixture
def office(cast):
    """The first branch's theme day of May is approved, the second's waits; the second's of April is waived."""
    approve_records(submission_ids=[gathering(cast).submission_id], by=actor(cast.street_officer))
    gathering(cast, of=cast.second, by=cast.other_secretary)
    april = Duty.objects.get(organization=cast.second, institution="L05", occurrence="2018-M04")
    waive_duty(duty=april, because="全体赴外地", by=actor(cast.street_officer))
    return browser_of(cast.street_officer)


def read_cells(client, query="?institution=L05") -> dict[str, list[tuple[str, str]]]:
    """Sign and address of each cell, by the code or name that its row opens."""
    page = client.get(f"/ledger/{query}").content.decode()
    rows = re.findall(
        r'<th scope="row"[^>]*>(?:<a href="[^"]*?[/=]([\w-]+)/?(?:\?on=[\d-]+)?">)?(.*?)</tr>', page, re.DOTALL
    )
    cell = r'<td[^>]*><(?:a href="([^"]*)"|span)[^>]*>([^<]*)<'
    return {code: [(sign, unescape(url)) for url, sign in re.findall(cell, cells)] for code, cells in rows}


def count_rows(client, address) -> int:
    if address.startswith("/duties/"):
        return int(client.get(address).status_code == 200)
    return int(re.search(r'tz-tools-count">\D*(\d+)', client.get(address).content.decode())[1])


def test_each_month_has_its_mark_and_opens_its_duty(office, cast):
    cells = read_cells(office)
    assert [sign for sign, _url in cells[cast.first.code][2:6]] == ["–", "缺", "✓", "·"]
    assert [sign for sign, _url in cells[cast.second.code][2:6]] == ["–", "免", "待审", "·"]
    may = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    assert cells[cast.first.code][4][1] == f"/duties/{may.pk}/"
    assert cast.unit_branch.code not in cells


@pytest.mark.parametrize("query", ["?institution=all", "?month=5"])
@pytest.mark.parametrize("most", [0, 150], ids=["summed", "by branch"])
def test_every_share_opens_as_many_rows_as_it_counts(office, monkeypatch, query, most):
    monkeypatch.setattr(grid, "MOST_BRANCHES", most)
    may = slice(4, 5) if "all" in query else slice(0, 2)
    shares = [cell for cells in read_cells(office, query).values() for cell in cells[may] if "/" in cell[0]]
    assert shares
    assert [count_rows(office, url) for _sign, url in shares] == [int(sign.split("/")[1]) for sign, _url in shares]


def test_the_heading_counts_as_waiting_only_what_the_rate_counts(office, cast):
    gathering(cast, "L01", held_on=date(2018, 5, 17))  # Its duty is due at the end of the quarter.
    assert count_rows(office, "/ledger/?view=duties&period=2018&state=submitted") == 2
    address, count = re.search(r'href="([^"]*)">待审核(\d+)项', office.get("/ledger/").text).groups()
    assert int(count) == count_rows(office, unescape(address)) == 1


def test_a_branch_that_moved_away_keeps_its_row_for_the_months_before(office, cast):
    unit = cast.unit_branch.placements.get().parent
    by = actor(cast.district_officer)
    move_organization(organization=cast.first, under=unit, on=date(2018, 5, 1), because="划转", by=by)
    assert [sign for sign, _url in read_cells(office)[cast.first.code][3:5]] == ["缺", "–"]


def test_paper_and_workbook_list_every_branch_with_the_same_marks(office, cast, monkeypatch):
    monkeypatch.setattr(grid, "MOST_BRANCHES", 0)
    content = b"".join(office.get("/ledger/?view=grid&format=xlsx").streaming_content)
    head, *rows = openpyxl.load_workbook(BytesIO(content)).active.values
    assert head[2:4] == ("1月", "2月")
    assert {("缺", "✓"), ("免", "待审")} <= {row[5:7] for row in rows}
    assert (
        office.get("/ledger/?view=grid&format=print").text.replace("待审核", "").count("待审") == 2
    )  # the cell and the legend


def test_an_address_that_names_no_table_is_refused(signed_in):
    office = signed_in("street_officer")
    for query in ("month=13", "year=20180", "institution=L99"):
        assert office.get(f"/ledger/?{query}").status_code in (400, 422), query


def test_a_share_says_why_the_rest_is_not_done():
    def build(**counts: int) -> Cell:
        cell_counts = Counts(due=54, done=52, **counts)
        return Cell(cell_counts, cell_counts.choose_mark(is_ahead=False))

    with override("zh-hans"):
        assert (build(explained=2).sign, build(explained=2).reasons) == ("52/54", ["已说明2"])
        assert build(explained=1, overdue=1).reasons == ["逾期1", "已说明1"]
        assert build(waiting=1).reasons == ["待办1", "待审1"]


def test_the_ledger_of_a_branch_has_a_row_for_each_requirement(office, cast):
    secretary = browser_of(cast.secretary)
    cells = read_cells(secretary, "")
    assert [sign for sign, _url in cells["L05"][2:6]] == ["–", "缺", "✓", "·"]
    assert "L10" not in cells  # It does not apply to a branch.
    page = secretary.get("/ledger/").text
    assert "未到期：10月1日至12月31日开展。" in page
    address = unescape(re.search(r'href="(\?[^"]*format=xlsx[^"]*)"', page)[1])
    rows = openpyxl.load_workbook(BytesIO(secretary.get(f"/ledger/{address}").getvalue())).active.values
    assert ("主题党日", "缺", "✓") in [(row[0], *row[4:6]) for row in rows]


@pytest.mark.parametrize(("done", "is_usual"), [(160, True), (159, False)])
def test_a_share_is_an_exception_below_four_fifths(done, is_usual):
    counts = Counts(due=200, done=done, overdue=200 - done)
    assert Cell(counts, counts.choose_mark(is_ahead=False)).is_mostly_done is is_usual
