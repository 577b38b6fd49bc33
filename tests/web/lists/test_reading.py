"""Lists for readers: chips with their counts, what is late first, and which rows a page shows."""

import re
from datetime import date
from html import unescape
from io import BytesIO

import openpyxl
import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.domain.orgs.actions.placements import rename_organization
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import placement
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.web.ui.lists.paging import slice_rows
from taizhang.web.ui.lists.tables import Count, count_together
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import actor, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CHIP = re.compile(r'class="tz-chip[^"]*" href="([^"]+)"( aria-current)?[^>]*>([^<]+) <b>([^<]+)</b>')


def page(client, address: str) -> str:
    return client.get(address).content.decode()


def chips(text: str) -> list[tuple[str, str, str]]:
    return [(unescape(url), "*" * bool(current) + label, count) for url, current, label, count in CHIP.findall(text)]


def test_a_chip_keeps_the_other_conditions_and_counts_what_it_opens(cast, signed_in):
    approved = gathering(cast, title="四月学习", held_on=date(2018, 4, 16))
    approve_records(submission_ids=[approved.submission_id], by=actor(cast.district_officer))
    gathering(cast, title="五月学习")
    gathering(cast, "L03", title="支委会")
    shown = page(signed_in("district_officer"), "/ledger/?view=records&q=学习&state=approved")
    asked = "?view=records&q=%E5%AD%A6%E4%B9%A0"
    assert [(url, count) for url, _label, count in chips(shown)] == [
        (asked, "2"),
        (asked + "&state=submitted", "1"),
        (asked + "&state=approved", "1"),
    ]
    assert [label[0] == "*" for _url, label, _count in chips(shown)] == [False, False, True]


def test_selections_are_counted_in_one_query_each_up_to_its_limit(tree):
    places = Placement.objects.all()
    with CaptureQueriesContext(connection) as queries:
        counts = count_together([(places, 9), (places, 4), (places.none(), 9), (places.filter(parent=None), 9)])
    assert (counts, len(queries)) == ([Count(6), Count(4, more=True), Count(0), Count(1)], 1)


def test_pages_know_their_first_row_forwards_and_backwards(tree):
    def turn(**query):
        return slice_rows(Placement.objects.all(), ("path", "id"), query, 2)

    second = turn(after=turn().after)
    third = turn(after=second.after)
    back = turn(before=third.before)
    assert [part.first for part in (second, third, back, turn(before=back.before))] == [3, 5, 3, 1]
    unnumbered = turn(after=second.after.partition(".")[0])
    assert (unnumbered.rows, unnumbered.first) == (third.rows, None)


def test_the_ledger_of_a_branch_begins_with_what_is_late_and_offers_the_booklet(cast, signed_in):
    done = gathering(cast)
    approve_records(submission_ids=[done.submission_id], by=actor(cast.district_officer))
    client = signed_in("secretary")
    address = "/ledger/?view=duties&period=2018&counted=month"
    shown = page(client, address)
    rows = shown.partition('id="list"')[2]
    kinds = re.findall(r"tz-badge-(\w+)", rows)
    assert kinds == sorted(kinds, key={"wrong": 0, "warn": 1, "plain": 1, "good": 2}.get)
    assert {"wrong", "good"} <= set(kinds)
    assert (address.removeprefix("/ledger/") + "&state=overdue", "已逾期", str(kinds.count("wrong"))) in chips(rows)
    assert 'data-label="组织"' not in rows
    assert 'data-label="组织"' in page(signed_in("district_officer"), address)
    booklet = re.search(r'href="([^"]+/book\.pdf[^"]+)"', shown)[1]
    assert client.get(booklet.replace(".pdf", ".docx")).status_code == 200


def test_namesakes_are_told_apart_on_the_page_and_keep_their_short_name_in_the_workbook(cast, signed_in):
    for branch in (cast.first, cast.unit_branch):
        name = placement(branch, date(2018, 5, 1)).name
        rename_organization(
            organization=branch, name=name, short_name="一支部", on=date(2018, 5, 1), because="简称调整", by=SEED
        )
    office = signed_in("district_officer")
    assert ">汇金社区一支部<" in page(office, "/appraisals/talks/")
    assert ">一支部<" in page(signed_in("street_officer"), "/appraisals/talks/")
    sheet = openpyxl.load_workbook(BytesIO(office.get("/appraisals/talks/?format=xlsx").getvalue())).active
    assert "一支部" in [cell.value for cell in sheet["B"]]


def test_the_tools_stand_below_a_short_list_and_above_a_long_one(cast, signed_in, monkeypatch):
    def find_above_and_below(address: str) -> list[list[str]]:
        main = page(client, address).partition("<main")[2]
        tools = ('type="search"', "data-export=", "tz-tool-menu")
        return [[tool for tool in tools if tool in part] for part in main.split("<table")]

    client = signed_in("district_officer")
    everything = ['type="search"', "data-export=", "tz-tool-menu"]
    assert find_above_and_below("/people/") == [[], everything]
    assert find_above_and_below("/people/?q=王") == [everything[:1], everything[1:]]
    monkeypatch.setattr("taizhang.web.ui.lists.filter_bar.SHORT_LIST", 2)
    assert find_above_and_below("/people/") == [everything, []]
