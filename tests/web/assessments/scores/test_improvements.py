"""What would change the grade: everything still possible until the period ends counts, what is not issued yet too."""

import re
from datetime import date

import pytest
from django.utils.translation import override

from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.models import Duty
from taizhang.kernel.periods import Period
from taizhang.web.assessments.scores.views.improvements import deadline_text
from tests.support.factories import duties
from tests.support.scenarios.district import browser_of, gathering
from tests.web.assessments.scores.helpers import read

pytestmark = pytest.mark.slow
TODAY = date(2018, 5, 31)


@pytest.fixture
def office(schemed):
    return browser_of(schemed.street_officer)


def test_the_ways_of_a_quarter_count_the_coming_month_once_whether_it_is_issued_or_not(office):
    page = read(office, "/scores/ways/?organization=HJ1")
    best, worst = re.findall(r"期末得分为([\d.]+)分", page)
    start, reached = re.search(r"在([\d.]+)分的基础上，.*?得([\d.]+)分", page).groups()
    assert float(worst) == float(start) < float(reached) <= float(best)

    issue_duties(period=Period.parse("2018-M06"), on=TODAY, by=duties.actor())
    assert re.findall(r"期末得分为([\d.]+)分", read(office, "/scores/ways/?organization=HJ1")) == [best, worst]


def test_an_office_without_a_mark_reads_that_nothing_lifts_it(schemed):
    address = "/scores/ways/?organization=410103010&kind=month&on=2018-05-02"
    assert "完成后，等次" in read(browser_of(schemed.street_officer), address)


def test_a_committee_is_lifted_by_the_duties_of_its_branches(schemed):
    page = read(browser_of(schemed.street_officer), "/scores/ways/?organization=410103010&kind=month")
    assert "下级党组织完成剩余任务后" in page


def test_a_visit_that_was_marked_is_no_longer_open_and_is_named_as_given(office, schemed):
    address = "/scores/ways/?organization=HJ1&kind=quarter"
    assert "由督查人员评定" in read(office, address)
    given = {"organization": "HJ1", "measure": "mark:visit", "period": "2018-Q2", "numerator": "92"}
    office.post("/scores/marks/new/", {**given, "denominator": "100", "because": "现场查看"})
    after = read(office, address)
    assert "由督查人员评定" not in after
    assert "已评定且不再变动的项目：实地督查 92.00。" in after


def test_a_step_says_which_of_its_duties_are_late_and_names_another_year(demo_day):
    late = Duty(due_on=date(2018, 5, 16), grace_until=date(2018, 5, 16), closes_on=date(2019, 3, 31))
    june = Duty(due_on=date(2018, 6, 16), grace_until=date(2018, 6, 16), closes_on=date(2019, 3, 31))
    with override("zh-hans"):
        assert deadline_text([late], TODAY) == "已逾期，2019年3月31日前可补录"
        assert deadline_text([late, june], TODAY) == "其中1次已逾期，2019年3月31日前可补录；6月16日前完成"
        assert deadline_text([june, june], TODAY) == "首次6月16日前完成"


def test_a_step_has_the_deadline_of_the_home_page_and_calls_the_grace_by_its_name(demo_day):
    duty = Duty(due_on=date(2018, 6, 30), grace_until=date(2018, 7, 15))
    with override("zh-hans"):
        assert deadline_text([duty], date(2018, 6, 30)) == "6月30日前完成；最迟7月15日"
        assert deadline_text([duty], date(2018, 7, 1)) == "最迟7月15日"


def test_a_duty_that_awaits_review_is_given_no_deadline(schemed):
    record = gathering(schemed, "L05")
    duty = Duty.objects.known(TODAY).get(claims__activity=record)
    with override("zh-hans"):
        assert deadline_text([duty], TODAY) == "1次已提交，审核通过后计分"
