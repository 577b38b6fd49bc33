"""The ledger: every number opens its rows, and what the address says the workbook holds."""

import re
from datetime import UTC, date, datetime
from io import BytesIO

import openpyxl
import pytest
from lxml import html

from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.models import Duty
from taizhang.domain.preferences.models import SavedFilter
from taizhang.domain.records.actions.reviews import approve_records, undo_approvals
from taizhang.domain.records.models import Activity
from tests.support.scenarios.district import actor, gathering

pytestmark = pytest.mark.slow
YEAR = "/ledger/?view=duties&period=2018&counted=month"


@pytest.fixture
def kept(cast) -> Activity:
    """The first branch's theme day of May, approved on the 17th."""
    activity = gathering(cast, "L05", "L04", title="五月主题党日")
    approve_records(submission_ids=[activity.submission_id], by=actor(cast.street_officer))
    return activity


def rows(page: str) -> int:
    """Count the rows of the list."""
    return len(html.fromstring(page).xpath("//*[@id='list']//tbody/tr"))


def read_workbook(client, address: str) -> list[tuple]:
    return list(openpyxl.load_workbook(BytesIO(client.get(address).getvalue())).active.values)


def test_everybody_sees_the_part_of_the_tree_he_may_see(signed_in, cast, kept):
    for address in ("/ledger/", YEAR):
        assert "二支部" not in signed_in("secretary").get(address).text, address
        assert "教育局" not in signed_in("street_officer").get(address).text, address
        assert "教育局" in signed_in("leader").get(address).text, address
        assert signed_in("member").get(address).status_code == 403, address


def test_an_organisation_outside_the_scope_is_not_found(signed_in, cast):
    for view in ("grid", "duties", "records"):
        assert signed_in("secretary").get(f"/ledger/?view={view}&organization=HJ2").status_code == 404, view


def test_every_number_below_the_heading_opens_exactly_its_rows(signed_in, cast, kept):
    gathering(cast, "L02")
    client = signed_in("secretary")
    links = html.fromstring(client.get("/ledger/").text).find_class("tz-sum")[0].findall("ul//a")
    numbers = [int(re.search(r"\d+", link.text_content())[0]) for link in links]
    assert numbers[:2] == [2, 1]
    assert [rows(client.get(link.get("href")).text) for link in links] == numbers


def test_the_tabs_keep_the_organisation_the_month_and_the_day(signed_in, cast):
    page = html.fromstring(signed_in("street_officer").get("/ledger/?organization=HJ1&month=4&on=2018-05-10").text)
    shared = "organization=HJ1&on=2018-05-10"
    assert page.xpath("//main//*[@class='tz-tabs']//@href") == [
        f"/ledger/?month=4&{shared}",
        f"/ledger/?view=duties&period=2018-M04&{shared}",
        f"/ledger/?view=records&period=2018-M04&{shared}",
    ]


def test_a_row_tells_when_it_was_held_and_when_we_learnt_of_it(signed_in, cast, kept):
    address = f"{YEAR}&institution=L05&state=done"
    page = signed_in("secretary").get(address).text
    assert f"/records/{kept.pk}/" in page
    assert "5月17日 09:00" in signed_in("secretary").get(f"{address}&columns=learnt_at").text


def test_the_ledger_as_of_an_earlier_day_does_not_know_what_came_later(signed_in, cast, kept):
    assert f"/records/{kept.pk}/" not in signed_in("secretary").get(f"{YEAR}&on=2018-05-16").text
    assert "五月主题党日" in signed_in("secretary").get(f"{YEAR}&on=2018-05-17").text


def test_what_waits_for_review_opens_its_record(signed_in, cast):
    activity = gathering(cast, "L05")
    page = signed_in("secretary").get(f"{YEAR}&state=submitted").text
    assert f"/records/{activity.pk}/" in page
    assert rows(page) == 1


def test_an_address_without_a_view_has_the_same_rows_in_the_list_and_the_workbook(signed_in, cast, kept):
    duty = Duty.objects.get(organization=cast.first, institution="L02", occurrence="2018-M05")
    waive_duty(duty=duty, because="全体赴外地", by=actor(cast.street_officer))
    client = signed_in("secretary")
    for query, count in (
        ("institution=L05&sort=-org_name", 2),
        ("institution=L05&since=2018-05-01&until=2018-05-31", 1),
        ("institution=L05&since=2018-05-01&until=2018-05-31&category=B", 0),
        ("institution=L05&state=on_time", 1),
        ("institution=L05&state=overdue", 1),
        ("institution=L05&state=not_on_time", 1),
        ("institution=L05&state=unfinished", 1),
        ("state=waived", 1),
        ("institution=L05|L02&since=2018-05-01", 2),
        ("q=huijin&institution=L05", 2),
        ("q=hjsq&institution=L05", 2),
        ("q=五月主题&state=met", 2),
        ("late=1", 0),
    ):
        assert rows(client.get(f"/ledger/?{query}", follow=True).text) == count, query
        assert len(read_workbook(client, f"/ledger/?{query}&format=xlsx")) - 1 == count, query


def test_days_that_cannot_be_read_are_refused(signed_in, cast):
    for query in ("since=soon", "view=duties&since=2018-05-02&until=2018-05-01"):
        assert signed_in("secretary").get(f"/ledger/?{query}").status_code == 422, query


def test_the_workbook_of_the_whole_ledger_names_the_record_of_each_duty(signed_in, cast, kept):
    lines = read_workbook(signed_in("district_officer"), "/ledger/?institution=L05&sort=due_on&format=xlsx")
    assert len(lines) - 1 == 8
    assert lines[0] == ("组织", "制度", "周期", "到期日", "状态", "记录", "活动日期", "入账时间")
    done = next(line for line in lines if line[5] == "五月主题党日")
    assert (done[4], done[6]) == ("按期完成", datetime(2018, 5, 16))


def test_each_list_has_its_own_saved_filters_and_clears_to_itself(signed_in, cast, kept):
    client = signed_in("secretary")
    client.post("/me/filters/", {"address": "/ledger/?view=duties", "query": "state=done", "name": "做完的"})
    SavedFilter.objects.update(is_default=True)
    assert client.get("/ledger/?view=duties").url == "/ledger/?view=duties&state=done"
    assert 'href="/ledger/?view=duties&amp;show=all"' in client.get("/ledger/?view=duties&q=x").text
    assert "做完的" not in client.get("/ledger/?view=records").text
    assert client.get("/ledger/").status_code == 200


def test_the_year_of_a_branch_has_the_institutions_of_the_last_quarter(signed_in, cast):
    page = signed_in("secretary").get("/").text
    assert "institution=L06" in page
    assert "institution=L07" in page
    assert "institution=L10" not in page


def test_who_does_not_owe_an_institution_is_told_with_the_reason(signed_in, cast, kept):
    client = signed_in("street_officer")
    (address,) = html.fromstring(client.get("/ledger/?institution=L02").text).xpath("//a[.='不适用的党组织']/@href")
    listed = client.get(address).text
    assert "汇金社区第二支部" in listed
    assert "汇金社区第一支部" not in listed


def test_the_ledger_of_an_organisation_has_an_address_of_its_own(signed_in, cast):
    assert signed_in("leader").get("/organizations/HJ1/ledger/").url == "/ledger/?organization=HJ1"


def test_everybody_sees_his_own_ledger(signed_in, cast, kept):
    page = signed_in("member").get("/me/ledger/").content.decode()
    assert "五月主题党日" in page
    assert "到会" in page


def test_a_persons_ledger_is_for_himself_and_those_above(signed_in, cast, kept):
    address = f"/people/{cast.member.person_id}/ledger/"
    assert signed_in("member").get(address).status_code == 200
    assert signed_in("secretary").get(address).status_code == 200
    assert signed_in("street_officer").get(address).status_code == 200
    assert signed_in("other_secretary").get(address).status_code == 404
    assert signed_in("audit_admin").get(address).status_code == 404
    assert signed_in("member").get(f"/people/{cast.secretary.person_id}/ledger/").status_code == 404


def test_points_of_a_person_follow_the_approval(signed_in, cast):
    activity = gathering(cast, "L05")
    before = signed_in("member").get("/me/ledger/").content.decode()
    approve_records(
        submission_ids=[activity.submission_id], by=actor(cast.street_officer, datetime(2018, 5, 17, 2, tzinfo=UTC))
    )
    after = signed_in("member").get("/me/ledger/").content.decode()
    assert "<b>+2</b>" not in before
    assert "<b>+2</b>" in after


def test_the_ledgers_cost_the_same_at_ten_times_the_rows(signed_in, cast, django_assert_max_num_queries):
    client = signed_in("district_officer")
    gathering(cast, "L05")
    pages = ("/ledger/", "/ledger/?by=institution", YEAR, "/ledger/not-applicable/?institution=L02")
    for address in (*pages, f"/people/{cast.member.person_id}/ledger/"):
        with django_assert_max_num_queries(15):
            assert client.get(address).status_code == 200
    _grow(cast)
    for address in (*pages, f"/people/{cast.member.person_id}/ledger/"):
        with django_assert_max_num_queries(15):
            assert client.get(address).status_code == 200


def _grow(cast) -> None:
    """Two years of duties and a month of gatherings more."""
    from taizhang.domain.duties.actions.issue import issue_duties
    from taizhang.kernel.periods import Period
    from tests.support.factories import duties

    for month in range(6, 13):
        period = Period.parse(f"2018-M{month:02d}")
        issue_duties(period=period, on=period.first, by=duties.actor())
    for day in range(1, 16):
        gathering(cast, "L05", held_on=date(2018, 5, day))


def test_a_day_before_an_undoing_shows_what_stood_then(signed_in, cast, kept):
    client = signed_in("secretary")
    met = f"{YEAR}&state=done"
    late = actor(cast.street_officer, at=datetime(2018, 5, 21, 2, tzinfo=UTC))
    undo_approvals(submission_ids=[kept.submission_id], because="附件有误", by=late)
    after = client.get(f"{met}&on=2018-05-20").text
    assert (rows(after), after.count("五月主题党日")) == (2, 2)
    assert rows(client.get(f"{met}&on=2018-05-22").text) == 0


def test_a_persons_ledger_is_narrowed_sorted_and_taken_along_as_any_list(signed_in, cast, kept):
    client = signed_in("member")
    assert "五月主题党日" in client.get("/me/ledger/?presence=present&year=2018").content.decode()
    assert "五月主题党日" not in client.get("/me/ledger/?q=没有这次").content.decode()
    book = openpyxl.load_workbook(BytesIO(client.get("/me/ledger/?format=xlsx").getvalue())).active
    assert book.cell(2, 1).value == "五月主题党日"
    assert "五月主题党日" in client.get("/me/ledger/?format=print").content.decode()


def test_a_duty_of_next_year_that_was_met_early_is_not_in_this_year(signed_in, cast, kept):
    days = dict.fromkeys(("last_on", "due_on", "grace_until", "closes_on"), date(2019, 1, 1))
    Duty.objects.met().filter(organization=cast.first, institution="L04").update(**days)
    assert rows(signed_in("secretary").get("/ledger/?state=met", follow=True).text) == 1
