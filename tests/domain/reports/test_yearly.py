"""The yearly report, and the circulars about the results of a year."""

from datetime import UTC, date, datetime

import pytest

from taizhang.domain.orgs.actions.memberships import end_membership, transfer_member
from taizhang.domain.orgs.models import Organization
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.reports.actions.reports import approve_report, sign_report
from taizhang.domain.reports.documents import compose_printout, find_kind
from taizhang.domain.reports.files import count_changed_numbers
from taizhang.domain.reports.schedule import list_periods
from taizhang.domain.reports.typesetting.document import unpack_document
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Period
from tests.domain.reports.helpers import JANUARY, publish, read, write
from tests.domain.reports.texts import list_texts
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


@pytest.mark.parametrize("kind", ["year-book", "roster"])
def test_a_printout_of_a_past_year_lists_the_members_of_its_last_day(kind):
    duties.pack()
    branch = orgs.branch()
    left = orgs.person(branch, name="周守义")
    came = orgs.person(name="孙新民")
    end_membership(person=left, on=date(2019, 1, 5), ground=Ending.MOVED_OUT, by=hand(at=JANUARY))
    transfer_member(person=came, to=branch, on=date(2019, 1, 5), because="工作调动", by=hand(at=JANUARY))
    text = "".join(list_texts(compose_printout(find_kind(kind), branch, Period.of_year(2018), JANUARY.date())))
    assert "周守义" in text and "孙新民" not in text


def test_a_roster_that_was_first_entered_in_the_year_is_not_compared_with_the_year_before():
    orgs.person(orgs.branch(), starts_on=date(2018, 3, 1))
    text = read(write(orgs.district()))
    assert "共有党员1名" in text and "上年" not in text


def test_it_is_written_from_december_and_notices_what_then_happens_for_the_first_time():
    street = orgs.street()
    with pytest.raises(Refused) as refusal:
        write(street, at=datetime(2018, 11, 30, 2, tzinfo=UTC))
    assert refusal.value.values["day"] == date(2018, 12, 1)

    report = write(street, at=DECEMBER)
    assert "截至2018年12月16日" in read(report)
    assert count_changed_numbers(report, JANUARY.date()) == 0
    registers.entry(organization=street)
    assert count_changed_numbers(report, JANUARY.date()) == 2  # of its register: all entries, and the new ones


def test_it_counts_targets_and_the_results_of_its_own_organisations_only():
    street = orgs.street()
    publish("2018", orgs.branch(street), orgs.branch())
    registers.entry(registers.register("annual-targets"), orgs.district(), name="建成服务中心", owner="组织部")
    assert write(street).citations.get(key="grades[1].count").text == "1"
    assert "年度目标任务1项，完成率0.0%" in read(write(orgs.district()))


def test_a_circular_announces_every_scheme_of_its_period():
    branch = orgs.branch()
    publish("2018", branch, code="stars", title_zh="评星办法", overlay=True)
    publish("2018", branch, title_zh="年度办法")
    text = read(write(orgs.district(), "yearly-assessment-circular"))
    assert "按照《年度办法》《评星办法》" in text and "按《年度办法》，二七区共有1个党组织参加考核" in text
    assert "《评星办法》好" in text


def test_a_circular_signed_without_a_number_is_numbered_in_the_series_of_its_kind_and_year():
    kinds = {"2018-Q4": "", "2018-H2": "half-year-", "2018": "yearly-"}
    branch = orgs.branch()
    numbers = []
    for version, (period, prefix) in enumerate(kinds.items(), 1):
        publish(period, branch, version=version, period_kind=Period.parse(period).kind.value)
        checked = approve_report(report=write(orgs.district(), f"{prefix}assessment-circular", period), by=hand())
        numbers.append(unpack_document(sign_report(report=checked, by=hand(at=JANUARY)).content).number)
    assert numbers == [f"二七党建{kind}〔2019〕1号" for kind in ("考核", "半年考", "年考")]


def test_the_periods_of_a_kind_begin_with_the_latest_that_can_be_written():
    publish("2018-Q2", orgs.branch())

    def list_first(kind: str, at: datetime) -> list[str]:
        return [str(period) for period in list_periods(find_kind(kind), [orgs.district().code], at.date())[:2]]

    assert list_first("monthly-report", JANUARY) == []  # Nothing was owed or held.
    assert list_first("key-items", DECEMBER) == ["2018-M12", "2019-M01"]
    assert find_kind("yearly-report").due(DECEMBER.date()) == find_kind("yearly-report").due(JANUARY.date())
    assert list_first("assessment-circular", JANUARY) == ["2018-Q2"]
    assert list_first("yearly-assessment-circular", JANUARY) == []


def test_it_reports_the_programme_against_its_targets_and_plans_what_is_open():
    duties.pack()
    registers.entry(registers.register("annual-targets"), orgs.district(), name="建成服务中心", owner="组织部")
    branch = inspections.closed().organization
    Organization.objects.filter(pk=branch.pk).update(elected_on=date(2016, 5, 9))
    report = write(orgs.district(), at=DECEMBER)
    text = read(report)
    assert "以“基层党建全面提升年”为主题" in text and "督导考评机制。问题整改共1个，已完成1个。" in text
    assert "2018年的1项年度目标任务尚未登记完成" in text and "2019年有1个党组织任期届满" in text
    sign_report(report=approve_report(report=report, by=hand()), by=hand(at=DECEMBER))
    next_year = read(write(orgs.district(), period="2019", at=DECEMBER.replace(year=2019)))
    assert "2018年安排换届的党组织共1个，目前仍未登记换届。" in next_year
