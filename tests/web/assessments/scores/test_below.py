"""What stands below, and beside it what a branch sees of its own months."""

from datetime import date

import pytest

from taizhang.domain.assessments.scores import summarize_scores
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.names import placement
from taizhang.kernel.periods import Period
from tests.support.factories.duties import fulfilment
from tests.support.scenarios.district import browser_of

pytestmark = pytest.mark.slow


@pytest.fixture
def secretary(schemed):
    return browser_of(schemed.secretary)


def read(client, address: str) -> str:
    answer = client.get(address)
    assert answer.status_code == 200, answer.status_code
    return answer.content.decode()


def test_the_choice_of_the_period_says_which_one_is_shown(schemed):
    page = read(browser_of(schemed.street_officer), "/scores/?view=below&organization=410103010")
    assert 'aria-current="page">2018年第2季度</a>' in page


def test_grades_of_which_a_group_has_only_a_share_say_that_they_are_those_of_a_close_today(with_share):
    street = browser_of(with_share.street_officer)
    said = "按今日汇总测算"
    assert said in read(street, "/scores/?view=below&organization=410103010&period=2018")
    assert said not in read(street, "/scores/?view=below&organization=410103010")


def test_a_requirement_that_was_only_met_early_has_no_rate(schemed):
    lecture = Duty.objects.get(organization=schemed.first, institution="L04", due_on=date(2018, 6, 30))
    fulfilment(lecture, held_on=date(2018, 5, 2))
    for day, has_rate in ((date(2018, 5, 31), False), (date(2018, 6, 30), True)):
        summary = summarize_scores(placement(schemed.street, day).path, Period.parse("2018-Q2"), day)
        assert any(code == "L04" for _path, code in summary.rates) == has_rate


def test_a_branch_without_anybody_below_reads_one_sentence(secretary):
    page = read(secretary, "/scores/?view=below")
    assert "本组织没有下级组织" in page
    assert "目前的等次分布" not in page


def test_the_scores_of_the_top_open_the_level_below_because_nobody_judges_it(schemed):
    leader = browser_of(schemed.leader)
    page = read(leader, "/scores/")
    assert "/scores/?organization=410103010&amp;period=2018-Q2" in page
    assert "等次提升建议" not in page


def test_a_branch_sees_its_months_so_far(secretary):
    page = read(secretary, "/scores/")
    assert "逐月得分" in page
    assert "2018年1月" in page
    assert "2018年6月" not in page.split("逐月得分")[1].split("</table>")[0]
