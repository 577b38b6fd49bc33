"""The yearly report, and the circulars about the results of a year."""

from datetime import UTC, date, datetime

import pytest

from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.models import Organization
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.reports.actions.reports import approve_report, sign_report
from tests.domain.refusals import refused
from tests.domain.reports.helpers import JANUARY, publish, read, write
from tests.support.factories import duties, inspections, orgs, registers
from tests.support.factories.reports import hand

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DECEMBER = datetime(2018, 12, 16, 2, tzinfo=UTC)


def test_the_year_is_counted_at_its_end_and_what_did_not_occur_is_not_printed():
    street = orgs.street()
    branch = orgs.branch(street)
    orgs.branch(street, founded_on=date(2018, 3, 1))
    _stays, dies, leaves_later = (orgs.person(branch) for _number in range(3))
    end_membership(person=dies, on=date(2018, 5, 1), ground=Ending.DIED, by=hand(at=JANUARY))
    end_membership(person=leaves_later, on=date(2019, 1, 5), ground=Ending.MOVED_OUT, by=hand(at=JANUARY))

    report = write(street)

    text = read(report)
    assert "截至2018年12月31日" in text and "下辖党组织2个，其中党支部2个。共有党员2名" in text
    assert "本年新建或划入党组织1个。本年去世1名。" in text
    assert [report.citations.get(key=f"comparison[2].{part}").text for part in ("now", "before")] == ["2", "3"]
    assert not [word for word in ("如有", "选填", "不适用", "督查", "台账", "考核", "培训") if word in text]


def test_it_counts_the_results_of_its_own_organisations_only():
    street = orgs.street()
    publish("2018", orgs.branch(street), orgs.branch())
    assert write(street).citations.get(key="grades[1].count").text == "1"


def test_a_circular_announces_every_scheme_of_its_period():
    branch = orgs.branch()
    publish("2018", branch, code="stars", title_zh="评星办法", overlay=True)
    publish("2018", branch, title_zh="年度办法")
    text = read(write(orgs.district(), "yearly-assessment-circular"))
    assert "按照《年度办法》《评星办法》" in text and "按《年度办法》，二七区共有1个党组织参加考核" in text
    assert "《评星办法》好" in text


def test_it_reports_the_programme_against_its_targets_and_plans_what_is_open():
    duties.pack()
    registers.entry(registers.register("annual-targets"), orgs.district(), name="建成服务中心", owner="组织部")
    branch = inspections.closed().organization
    Organization.objects.filter(pk=branch.pk).update(elected_on=date(2016, 5, 9))
    with refused("reports.not-over") as refusal:
        write(orgs.district(), at=datetime(2018, 11, 30, 2, tzinfo=UTC))
    assert refusal.value.values["day"] == date(2018, 12, 1)

    report = write(orgs.district(), at=DECEMBER)
    text = read(report)
    assert "截至2018年12月16日" in text
    assert "以“基层党建全面提升年”为主题" in text and "督导考评机制。问题整改共1个，已完成1个。" in text
    assert "年度目标任务1项" in text
    assert "2018年的1项年度目标任务尚未登记完成" in text and "2019年有1个党组织任期届满" in text
    sign_report(report=approve_report(report=report, by=hand()), by=hand(at=DECEMBER))
    next_year = read(write(orgs.district(), period="2019", at=DECEMBER.replace(year=2019)))
    assert "2018年安排换届的党组织共1个，目前仍未登记换届。" in next_year
