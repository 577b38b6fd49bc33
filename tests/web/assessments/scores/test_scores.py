"""Scores: a sentence, a tree down to the rows, what lacks; each sees its own and what is below, nobody is ranked."""

from datetime import date

import pytest
from lxml import html

from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.models import Duty
from taizhang.kernel.periods import Period
from tests.domain.assessments.quarter import joined
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of

pytestmark = pytest.mark.slow


@pytest.fixture
def secretary(schemed):
    return browser_of(schemed.secretary)


def read(client, address: str) -> str:
    answer = client.get(address)
    assert answer.status_code == 200, answer.status_code
    return answer.content.decode()


def test_a_branch_sees_its_live_score_its_gaps_and_what_would_change_its_grade(secretary):
    page = read(secretary, "/scores/")
    assert "考核 · 2018年第2季度" in page
    assert "暂计" in page
    assert "等次提升建议" in page
    assert "主要失分项" in page
    assert "/scores/HJ1/2018-Q2/" in page


def test_the_month_the_quarter_and_the_year_stand_beside_each_other(secretary):
    for kind, period in (("month", "2018-M05"), ("quarter", "2018-Q2"), ("year", "2018")):
        assert f"/scores/HJ1/{period}/" in read(secretary, f"/scores/?kind={kind}"), kind


def test_a_tree_opens_down_to_duties_records_waivers_and_marks(secretary, schemed):
    street = browser_of(schemed.street_officer)
    given = {"organization": "HJ1", "measure": "mark:visit", "period": "2018-Q2", "numerator": "92"}
    street.post("/scores/marks/new/", {**given, "denominator": "100", "because": "现场查看"})
    page = read(secretary, "/scores/HJ1/2018-Q2/")
    assert "/ledger/?view=duties&amp;organization=HJ1&amp;period=2018-Q2&amp;institution=L05" in page
    assert "/ledger/?view=records&amp;organization=HJ1&amp;period=2018-Q2&amp;institution=L05" in page
    assert "institution=L05&amp;state=waived" in page
    assert "/scores/?view=marks&amp;organization=HJ1&amp;measure=mark%3Avisit&amp;period=2018-Q2" in page
    assert "得分率为92.0%" in page


def test_every_way_out_of_a_tree_leads_somewhere(secretary):
    page = read(secretary, "/scores/HJ1/2018-Q2/")
    opened = {part.split('"')[0].replace("&amp;", "&") for part in page.split('<a href="')[1:]}
    ways = sorted(
        address
        for address in opened
        if address.startswith(("/ledger/?view=duties&", "/ledger/?view=records&", "/points/?"))
    )
    assert ways
    for address in ways[:6]:
        read(secretary, address)


def test_a_committee_of_which_nothing_was_due_reads_why_it_has_no_mark_and_what_is_due_next(schemed):
    street = browser_of(schemed.street_officer)
    page = read(street, "/scores/410103010/2018-M05/?on=2018-05-02")
    assert "2018年5月至今，五里堡街道没有到期的考核事项，也没有登记评分。因此没有得分，不按零分计，也不定等次。" in page
    owed = Duty.objects.filter(organization=schemed.street, standard__isnull=False)
    first = owed.filter(due_on__gte=date(2018, 5, 1)).order_by("due_on", "institution").first()
    assert first is not None
    assert f"{first.due_on.month}月{first.due_on.day}日到期。" in page


def test_what_falls_due_later_in_the_period_is_not_said_not_to_apply(secretary, schemed):
    issue_duties(period=Period.parse("2018-M06"), on=date(2018, 5, 31), by=SEED)
    for address in ("/scores/HJ1/2018-Q2/", "/scores/HJ1/2018/"):
        page = read(secretary, address)
        rows = Duty.objects.filter(organization=schemed.first, standard__isnull=False, due_on__gt=date(2018, 5, 31))
        assert rows.exists(), address
        assert "尚未到期" in page, address
        later = page.partition("项尚未到期")[2].partition("</details>")[0]
        assert "尚未到期，暂不计分" in later and "不适用原因" not in later, address


def test_a_branch_sees_no_other_branch(secretary):
    assert secretary.get("/scores/HJ2/2018-Q2/").status_code == 404
    assert secretary.get("/scores/?organization=HJ2").status_code == 404


def test_a_period_that_is_none_is_refused_in_words(secretary):
    answer = secretary.get("/scores/HJ1/2018-Q9/")
    assert answer.status_code == 422
    assert "2018-Q9" in answer.content.decode()


def test_a_period_without_a_scheme_says_so(secretary):
    assert "暂无适用于本组织的考核办法" in read(secretary, "/scores/HJ1/2016-Q2/")


def test_an_office_sees_bands_and_a_list_and_no_order_by_marks(schemed):
    page = read(browser_of(schemed.street_officer), "/scores/?view=below&organization=410103010")
    assert "目前的等次分布" in page
    assert "逐月平均得分" in page
    assert "sort=mean" not in page
    address = "/indicators/?table=institutions&organization=410103010&period=2018-Q2"
    assert address.replace("&", "&amp;") in page
    rates = html.fromstring(read(browser_of(schemed.street_officer), address))
    assert "主题党日" in rates.xpath("string(//main//thead)")
    assert "汇金社区" in rates.xpath("string(//main//tbody)")


def test_the_list_can_be_taken_along(schemed):
    street = browser_of(schemed.street_officer)
    assert (
        street.get("/scores/?view=below&organization=410103010&format=xlsx").headers["Content-Type"].endswith("sheet")
    )
    assert "汇金社区" in read(street, "/scores/?view=below&organization=410103010&format=print")


def test_no_page_of_scores_asks_more_than_sixteen_times(secretary, django_assert_max_num_queries):
    for address in (
        "/scores/",
        "/scores/?kind=year",
        "/scores/HJ1/2018-Q2/",
        "/scores/HJ1/2018/",
        "/scores/?view=below",
        "/scores/?view=marks",
        "/scores/group/?period=2018",
    ):
        secretary.get(address)
        with django_assert_max_num_queries(16):
            read(secretary, address)


def test_score_pages_show_names_instead_of_codes(secretary):
    for address in ("/scores/?view=objections&organization=HJ1", "/scores/?view=results&organization=HJ1", "/scores/"):
        words = html.fromstring(read(secretary, address)).text_content()
        assert "HJ1" not in words and " v1" not in words, address
    assert "第1版" in words


@pytest.fixture
def compared(schemed):
    """Three more branches that owe something: a group of five is large enough to be told how it lies."""
    joined(schemed)
    issue_duties(period=Period.parse("2018-M05"), on=date(2018, 5, 1), by=SEED)
    return schemed


def test_a_live_score_fetches_how_its_group_lies_in_which_nobody_is_named(compared):
    secretary = browser_of(compared.secretary)
    for address in ("/scores/", "/scores/HJ1/2018-Q2/"):
        part = read(secretary, address).split("与上期及同类比较")[1].split('hx-get="')[1].split('"')[0]
        assert part.startswith("/scores/group/?organization=HJ1&amp;period=2018-Q2"), address
        told = read(secretary, part.replace("&amp;", "&"))
        assert "同类党组织5个" in told, address
        assert "汇金二支部" not in told, address


def test_a_small_group_is_not_told_for_there_each_would_be_known(secretary):
    told = read(secretary, "/scores/group/?organization=HJ1")
    assert "暂不比较" in told and "中位数" not in told


def test_a_live_score_stands_beside_the_period_before_though_that_was_never_closed(secretary):
    assert "2018年4月：" in read(secretary, "/scores/HJ1/2018-M05/").split("与上期及同类比较")[1]


def test_the_group_is_said_to_be_those_of_the_same_kind_as_shares_have_it(secretary):
    assert "同类别、同类型的党组织比" in read(secretary, "/scores/group/?period=2018")
