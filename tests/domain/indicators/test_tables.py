"""A table has rows and columns, totals both ways and shares, and it compares only like days."""

from datetime import date

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.domain.indicators import layouts
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.indicators.query import Query, format_days, parse_days
from taizhang.domain.indicators.table_notes import list_notes
from taizhang.domain.indicators.tables import build_table
from taizhang.domain.orgs.actions.memberships import end_membership, transfer_member
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.errors import Refused
from tests.domain.indicators.helpers import TODAY, list_texts
from tests.domain.indicators.helpers import detailed_town as detailed_town
from tests.support.factories import orgs
from tests.support.scenarios.district import actor, gathering
from tests.support.snapshots import built_once

pytestmark = pytest.mark.slow


@pytest.fixture
@built_once
def met(detailed_town):
    """The first branch met on 16 and 25 April and on 16 May, and the second one on 16 May."""
    for held_on in (date(2018, 4, 16), date(2018, 4, 25), date(2018, 5, 16)):
        gathering(detailed_town, held_on=held_on)
    gathering(detailed_town, of=detailed_town.second, by=detailed_town.other_secretary, held_on=date(2018, 5, 16))
    return detailed_town


def build(organization, codes, days="2018-Q2", on=TODAY, **layout):
    terms = tuple(map(Catalogue(on).parse, codes.split()))
    query = Query(terms, organization.placements.get(), parse_days(days), **layout)
    return build_table(query, Viewer(None, on, on))


def test_members_have_no_share_of_a_total_over_time(detailed_town):
    assert not build(detailed_town.community, "members", by="month", shares="column").has_share(0)


def test_a_terms_own_period_ends_with_its_row(met):
    for code, days, by, expected in (
        ("in:year", "2018-Q2", "month", ["2", "4"]),
        ("in:M05", "2018-Q2", "month", ["暂无数据", "2"]),
        ("in:quarter", "2018-M04", "branches", ["2", "0"]),
    ):
        numbers = [row.numbers[0] for row in build(met.community, f"gatherings.held+{code}", days, by=by).rows]
        assert [number.text for number in numbers] == expected
        assert [len(number.list_rows()) for number in numbers] == [number.part for number in numbers]


@pytest.mark.parametrize(("compare", "earlier"), [("previous", "2018-M01"), ("last_year", "2017-M04")])
def test_a_running_total_is_compared_with_the_same_part_of_an_earlier_period(detailed_town, compare, earlier):
    april = build(detailed_town.community, "gatherings.held+in:quarter", by="month", compare=compare).rows[0]
    assert format_days(april.earlier[0].extent.days) == earlier


def test_a_running_total_that_cannot_end_with_its_row_has_no_value_and_says_why(detailed_town):
    [number] = build(detailed_town.community, "dues.paid+in:year", "2018-W16").totals
    assert (number.value, "2018年4月22日" in number.notes[0].text) == (None, True)


def test_members_who_come_or_go_outside_the_listed_level_have_a_row(detailed_town):
    by = actor(detailed_town.district_officer)
    moves = {"on": date(2018, 5, 10), "because": "工作调动", "by": by}
    transfer_member(person=detailed_town.member.person, to=detailed_town.unit_branch, **moves)
    end_membership(person=detailed_town.recorder.person, ground=Ending.DIED, **moves)
    end_membership(person=orgs.person(detailed_town.unit_branch), ground=Ending.DIED, **moves)
    table = build(detailed_town.district, "members.died members.net members.moved_in", by="streets")
    assert list_texts(table) == {"*": ["2", "-2", "0"], detailed_town.street.code: ["1", "-2", "0"]}
    assert [number.text for number in table.rest.numbers] == ["1", "0", "1"]
    assert [len(number.list_rows()) for number in table.rest.numbers] == [1, 2, 1]
    [note] = [note.text for note in list_notes(table) if note.kind == "total"]
    assert "转入党员" in note and "不计入合计" in note


def test_a_duty_that_was_met_early_has_a_row_of_its_own(detailed_town):
    approve_records(
        submission_ids=[gathering(detailed_town, "L01").submission_id], by=actor(detailed_town.street_officer)
    )
    table = build(detailed_town.community, "duties.met", by="month")
    assert list_texts(table) == {"*": ["1"], "2018-M04": ["0"], "2018-M05": ["0"], "*later": ["1"]}
    running = build(detailed_town.community, "duties.met duties.met+in:year", by="month")
    assert [row.numbers[1].text for row in running.rows] == ["0", "0", "1"]
    assert len(table.rows[-1].numbers[0].list_rows()) == 1
    across = build(detailed_town.community, "duties.met duties.rate", columns="month")
    assert [column.term.code for column in across.columns if column.group.key == "*later"] == ["duties.met"]


def test_an_indicator_that_conflicts_with_a_grouping_is_left_out_with_a_note(detailed_town):
    table = build(detailed_town.first, "members members+age:-35+share duties.rate", by="age")
    assert [term.code for term in table.query.terms] == ["members"]
    assert ["35岁及以下" in table.omissions[0], "任务完成率" in table.omissions[1]] == [True, True]


def test_two_groupings_have_totals_and_shares_both_ways_unless_the_columns_do_not_fit(met, monkeypatch):
    table = build(met.community, "gatherings.held", by="branches", columns="month")
    assert [column.group.key for column in table.columns] == ["2018-M04", "2018-M05", "*"]
    assert list_texts(table) == {"*": ["2", "2", "4"], "HJ1": ["2", "1", "3"], "HJ2": ["0", "1", "1"]}
    assert [[len(number.list_rows()) for number in row.numbers] for row in table.rows] == [[2, 1, 3], [0, 1, 1]]
    exchanged = build(met.community, "gatherings.held", by="month", columns="branches")
    assert list_texts(exchanged) == {"*": ["3", "1", "4"], "2018-M04": ["2", "0", "2"], "2018-M05": ["1", "1", "2"]}

    # A rate has no share.
    codes = "gatherings.held gatherings.attendance"
    for shares, expected in (("row", ["0.67", "0.33"]), ("column", ["1.00", "0.50", "0.75"])):
        table = build(met.community, codes, by="branches", columns="month", shares=shares)
        positions = filter(table.has_share, range(len(table.columns)))
        assert [f"{table.find_share(table.rows[0], position):.2f}" for position in positions] == expected

    # Columns that repeat the rows, do not apply or are too many leave the rows.
    monkeypatch.setattr(layouts, "MOST_COLUMNS", 1)
    for columns in ("children", "sex", "month"):
        table = build(met.community, "gatherings.held", by="branches", columns=columns)
        assert (list_texts(table)["HJ1"], len(table.columns), len(table.omissions)) == (["3"], 1, 1)


@pytest.mark.parametrize("layout", [{"by": "schooling"}, {"columns": "schooling"}])
def test_an_earlier_table_by_schooling_says_that_it_is_todays(detailed_town, layout):
    kinds = [
        [note.kind for note in list_notes(build(detailed_town.first, "members", days, **layout))]
        for days in ("2018-M04", "2018-M05")
    ]
    assert ["present" in listed for listed in kinds] == [True, False]


def test_unknown_shares_are_refused(detailed_town):
    with pytest.raises(Refused) as refused:
        build(detailed_town.first, "members", by="sex", shares="all")
    assert refused.value.code == "indicators.share"


def test_a_part_of_a_month_stands_beside_the_same_part_of_the_month_before(met):
    table = build(met.first, "gatherings.held", "2018-04-15..2018-05-15", by="month", compare="previous")
    earlier = [format_days(row.earlier[0].extent.days) for row in table.rows]
    assert earlier == ["2018-03-15..2018-03-30", "2018-04-01..2018-04-15"]

    # So does a running month. No change is given against days that the records cover only in part.
    running = build(met.first, "gatherings.held", "2018-M05", date(2018, 5, 20), compare="previous")
    [(earlier, change, _are_alike)] = running.total.comparisons
    assert (format_days(earlier.extent.days), earlier.value, change) == ("2018-04-01..2018-04-20", 1, 0)
    partial = build(met.first, "gatherings.held", "2018-04-21..2018-05-20", compare="previous")
    [(earlier, change, _are_alike)] = partial.total.comparisons
    assert (earlier.value, change) == (1, None)


@pytest.mark.parametrize(("codes", "compare"), [("study.hours", ""), ("study.hours gatherings.held", "previous")])
def test_earlier_days_that_cannot_be_counted_leave_what_can(detailed_town, codes, compare):
    table = build(detailed_town.first, codes, "2018-02-15..2018-05-15", compare="previous")
    assert (len(table.query.terms), table.query.compare, len(table.omissions)) == (1, compare, 1)


def test_the_open_duties_of_a_running_month_are_no_decline(detailed_town):
    table = build(detailed_town.community, "duties.met", "2018-M05", date(2018, 5, 20), compare="previous")
    [(earlier, change, _are_alike)] = table.total.comparisons
    assert (format_days(earlier.extent.days), change) == ("2018-M04", None)


def test_the_statements_do_not_grow_with_the_cells(met):
    def count_statements(organization, days):
        with CaptureQueriesContext(connection) as queries:
            build(organization, "gatherings.attendance duties.rate", days, by="branches", columns="month")
        return len(queries)

    assert count_statements(met.district, "2018") == count_statements(met.unit, "2018-M04")
