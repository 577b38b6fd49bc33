"""Terms are read from their codes, calculated in few queries, and say what they cover."""

from datetime import date
from decimal import Decimal

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.domain.indicators import layouts, tables, units
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.indicators.query import Query, find_earlier, format_days, parse_days
from taizhang.domain.indicators.table_notes import list_notes
from taizhang.domain.orgs.actions.memberships import transfer_member
from taizhang.domain.orgs.actions.placements import move_organization
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.errors import Refused
from tests.domain.indicators.helpers import TODAY, list_texts
from tests.domain.indicators.helpers import detailed_town as detailed_town
from tests.domain.refusals import refused
from tests.support.scenarios.district import actor, gathering


def build(organization, codes, days="2018-M05", by="", account=None, **options):
    terms = tuple(map(Catalogue(TODAY).parse, codes.split()))
    query = Query(terms, organization.placements.get(), parse_days(days), by)
    return tables.build_table(query, Viewer(account, TODAY, TODAY), **options)


def read(*arguments, **options):
    return build(*arguments, **options).total.numbers[0]


def test_an_age_changes_on_the_birthday(detailed_town):
    assert read(detailed_town.first, "members+age:-35", "2018-05-30").value == 2
    assert read(detailed_town.first, "members+age:-35", "2018-05-31").value == 1
    assert read(detailed_town.first, "members+age:36-", "2018-05-31").value == 2
    assert read(detailed_town.first, "members.age").text == "46.3"  # the mean of 36, 35 and 68


def test_a_number_names_the_rows_that_lack_a_detail_and_opens_them(detailed_town):
    number = read(detailed_town.first, "members+female+age:-35")
    [note] = number.notes
    assert (number.value, note.text) == (1, "6人的年龄、性别信息不全，未计入。")
    assert len(read(detailed_town.first, note.term.code).list_rows()) == 6


def test_a_detail_that_nobody_has_recorded_is_not_zero(detailed_town):
    assert read(detailed_town.second, "members+female").value is None
    assert read(detailed_town.second, "members+female+share").text == "暂无数据"
    assert read(detailed_town.first, "members+college").value == 0


@pytest.mark.parametrize("days", ["2018-M06", "1999", "2017"])
def test_a_period_outside_the_records_has_no_number(detailed_town, days):
    assert read(detailed_town.first, "gatherings.held", days).value is None


def test_a_year_says_that_its_records_begin_later_and_that_it_is_running(detailed_town):
    assert [note.text for note in read(detailed_town.first, "gatherings.held", "2018").notes] == [
        "记录自2018年4月1日开始，此前的数据不完整。",
        "本期尚未结束，数据截至2018年5月31日。",
    ]


def test_a_table_about_one_category_lists_only_its_branches(detailed_town):
    Placement.objects.filter(kind="branch").update(category="A")
    detailed_town.second.placements.update(category="B")
    rural = build(detailed_town.community, "gatherings.attendance+org_b", by="branches")
    mixed = build(detailed_town.community, "gatherings.attendance+org_b gatherings.held", by="branches")
    assert [row.key for row in rural.rows] == [detailed_town.second.code]
    assert {detailed_town.first.code, detailed_town.second.code} <= {row.key for row in mixed.rows}


def test_a_rate_says_what_awaits_review(detailed_town):
    gathering(detailed_town, "L05")
    number = read(detailed_town.first, "duties.rate+L05")
    assert (number.text, [note.text for note in number.notes]) == ("0.0%", ["1项任务待审核，暂未计入已完成。"])


def test_a_duty_that_was_met_early_makes_no_rate(detailed_town):
    approve_records(
        submission_ids=[gathering(detailed_town, "L01").submission_id], by=actor(detailed_town.street_officer)
    )
    table = build(detailed_town.community, "duties.met+L01 duties.later+L01 duties.rate+L01", "2018-Q2")
    assert list_texts(table) == {"*": ["1", "1", "暂无数据"]}


def test_the_total_is_that_of_the_rows_and_its_share_is_not_averaged(detailed_town):
    assert list_texts(build(detailed_town.community, "members members+female+share", by="branches")) == {
        "*": ["13", "15.4%"],
        "HJ1": ["9", "22.2%"],
        "HJ2": ["4", "暂无数据"],
    }
    streets = build(detailed_town.district, "members", by="streets")
    assert [row.numbers[0].value for row in (*streets.rows, streets.rest, streets.total)] == [16, 3, 19]


def test_a_stock_is_not_added_up_over_time(detailed_town):
    assert list_texts(build(detailed_town.first, "members", "2018-Q2", "month")) == {
        "*": ["9"],
        "2018-M04": ["9"],
        "2018-M05": ["9"],
    }


def test_a_share_by_a_condition_is_taken_within_each_row(detailed_town):
    texts = list_texts(build(detailed_town.first, "members members+age:-35+share", by="sex"))
    assert texts == {
        "*": ["9", "11.1%"],
        "male": ["1", "0.0%"],
        "female": ["2", "50.0%"],
        "sex_unknown": ["6", "暂无数据"],
    }


def test_a_transfer_counts_only_where_it_crosses_a_border(detailed_town):
    transfer_member(
        person=detailed_town.member.person,
        to=detailed_town.second,
        on=date(2018, 5, 10),
        because="迁居",
        by=actor(detailed_town.street_officer),
    )
    table = build(detailed_town.community, "members.moved_in members.net", by="children")
    assert list_texts(table) == {"*": ["0", "0"], "HJ1": ["0", "-1"], "HJ2": ["1", "1"]}
    assert [note.kind for note in list_notes(table)] == ["total"]


def test_the_row_of_a_child_covers_the_time_when_it_stood_further_down(detailed_town):
    gathering(detailed_town, held_on=date(2018, 5, 16))
    by = actor(detailed_town.district_officer)
    move_organization(
        organization=detailed_town.first, under=detailed_town.street, on=date(2018, 5, 18), because="调整", by=by
    )
    assert list_texts(build(detailed_town.street, "gatherings.held", by="children"))[detailed_town.first.code] == ["1"]


def test_the_queries_do_not_grow_with_places_or_periods(detailed_town):
    def count_queries(organization, days, by):
        with CaptureQueriesContext(connection) as queries:
            build(organization, "members+graduate duties.rate gatherings.held+L05", days, by)
        return len(queries)

    assert count_queries(detailed_town.district, "2018-M04", "branches") == count_queries(
        detailed_town.unit, "2018-M04", "branches"
    )
    assert count_queries(detailed_town.district, "2018", "month") == count_queries(
        detailed_town.district, "2018-M04", "month"
    )


def test_a_user_gets_no_number_beyond_their_scope(detailed_town):
    for organization, allow_partial in ((detailed_town.second, True), (detailed_town.street, False)):
        with pytest.raises(Refused, match="do not have access"):
            read(organization, "members", account=detailed_town.secretary, allow_partial=allow_partial)
    table = build(detailed_town.street, "members", by="branches", account=detailed_town.secretary, allow_partial=True)
    assert list_texts(table) == {"*": ["9"], "HJ1": ["9"]}
    assert [note.kind for note in list_notes(table)] == ["partial"]


@pytest.mark.parametrize(
    ("code", "days"), [("members+age:68-68+graduate", "2018-M04"), ("members.moved_out+graduate", "2018")]
)
def test_conditions_do_not_tell_the_present_details_of_a_member_who_has_moved_away(detailed_town, code, days):
    transfer_member(
        person=detailed_town.member.person,
        to=detailed_town.second,
        on=date(2018, 5, 10),
        because="迁居",
        by=actor(detailed_town.street_officer),
    )
    assert read(detailed_town.first, code, days, account=detailed_town.street_officer).part == 1
    right, wrong = (
        read(detailed_town.first, guess, days, account=detailed_town.secretary)
        for guess in (code, code.replace("graduate", "college"))
    )
    assert (right.part, right.unknown) == (0, wrong.unknown)


def test_a_query_that_does_not_fit_together_is_refused(detailed_town):
    for codes, days, by, code in (
        ("member", "2018", "", "indicators.unknown"),
        ("gatherings.held+female", "2018", "", "indicators.condition"),
        ("members+age:40-30", "2018", "", "indicators.condition"),
        ("members+joined:2018-02-30..", "2018", "", "indicators.condition"),
        ("members+male+female", "2018", "", "indicators.conflict"),
        ("members+share", "2018", "", "indicators.share"),
        ("duties.rate+L05+share", "2018", "", "indicators.ratio"),
        ("members+in:M13", "2018", "", "periods.unreadable"),
        ("members", "2018-02-30", "", "periods.unreadable"),
        ("duties.rate", "2018", "sex", "indicators.condition"),
        ("members", "2018", "units", "indicators.level"),
        ("members", "2010-01-01..2018-05-31", "month", "indicators.too-large"),
        ("", "2018", "", "indicators.terms"),
    ):
        with refused(code):
            build(detailed_town.street, codes, days, by)


def test_a_table_with_too_many_cells_is_refused_before_it_is_counted(detailed_town, monkeypatch):
    monkeypatch.setattr(layouts, "MOST_CELLS", 5)
    with CaptureQueriesContext(connection) as queries, pytest.raises(Refused, match="the limit is 5"):
        build(detailed_town.street, "members members+female", by="branches")
    assert not any("COUNT(" in query["sql"] for query in queries)


def test_a_term_has_one_spelling_and_a_name_that_an_office_would_write(detailed_town):
    term = Catalogue(TODAY).parse("members+share+probationary+female+graduate|college|bachelor")
    assert term.code == "members+college|bachelor|graduate+female+probationary+share"
    assert term.label == "大专及以上女预备党员占比"


def test_no_two_indicators_or_conditions_of_a_subject_share_a_code(detailed_town):
    catalogue = Catalogue(TODAY)
    codes = [term.code for term in catalogue.list_terms()]
    for subject in catalogue:
        codes += [(subject.code, code) for dimension in subject.dimensions for code in dimension.conditions]
    assert len(codes) == len(set(codes))


@pytest.mark.parametrize(
    ("days", "comparison", "earlier"),
    [
        ("2018-M03", "previous", "2018-M02"),
        ("2018-W01", "previous", "2017-W52"),
        ("2018-03-01..2018-04-30", "previous", "2018-01-01..2018-02-28"),
        ("2017-M02", "last_year", "2016-M02"),
        ("2018", "last_year", "2017-01-01..2017-05-31"),
    ],
)
def test_a_comparison_takes_days_of_the_same_kind(days, comparison, earlier):
    assert format_days(find_earlier(parse_days(days), comparison, TODAY)) == earlier


def test_a_rate_is_a_hundred_per_cent_only_when_it_is_complete():
    assert [units.RATE.format(Decimal(value)) for value in ("0.9996", "1", "0.0625")] == ["99.9%", "100.0%", "6.3%"]
