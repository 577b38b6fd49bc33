"""What will be owed: exactly what is issued when its month comes."""

from datetime import date

import pytest

from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.issuing.forecast import forecast_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Exemption, Group, Organization, Placement, Post
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period, Span
from tests.support.factories import duties

pytestmark = pytest.mark.slow
TODAY = date(2018, 5, 31)
JUNE = Period.parse("2018-M06")
YEAR = Period.parse("2018")
COLUMNS = ("organization_id", "institution", "occurrence", "needed", "first_on", "last_on")
DAYS = ("starts_on", "warn_on", "due_on", "grace_until", "closes_on")


def describe(rows) -> list[tuple]:
    return sorted(tuple(getattr(row, name) for name in (*COLUMNS, *DAYS)) for row in rows)


def publish_rules_that_ask_for_exemptions() -> None:
    """From October on only organisations without exempt members owe a theme day, on the 20th."""
    changed = {"applies_if": "exempt_members == 0", "rhythm": {"every": "month", "on_day": 20}}
    rules = [rule | changed if rule["code"] == "L05" else rule for rule in duties.pack_file().content["institutions"]]
    duties.pack(version=2, valid_from="2018-10-01", institutions=rules)


def enter_changes_to_come(cast) -> Placement:
    """A seat falls vacant, a group is formed, a member is exempt, a term runs out, one branch ends and one begins."""
    Post.objects.filter(organization=cast.first, kind="publicity").update(ends_on=date(2018, 8, 15))
    Group.objects.create(organization=cast.second, name="第一党小组", starts_on=date(2018, 7, 1))
    approval = {"ground": "abroad", "approved_at": duties.MOMENT, "approved_by_name": "周建华"}
    Exemption.objects.create(
        person=cast.member.person, starts_on=date(2018, 11, 1), ends_on=date(2018, 11, 30), **approval
    )
    Organization.objects.filter(pk=cast.second.pk).update(elected_on=date(2016, 1, 20))
    Placement.objects.filter(organization=cast.joint).update(ends_on=date(2018, 9, 10))
    founded = duties.stand("NEW", under=Placement.objects.get(organization=cast.street), since=date(2018, 6, 15))
    duties.people(founded, 3)
    return founded


def test_the_forecast_is_what_the_nights_issue_across_the_ends_of_quarter_half_year_and_year(
    cast, django_assert_max_num_queries
):
    duties.pack()
    issue_duties(period=duties.MAY, on=duties.MAY.first, by=duties.actor())
    publish_rules_that_ask_for_exemptions()
    founded = enter_changes_to_come(cast)
    span = Span(JUNE.first, date(2019, 1, 31))
    everyone = list(Organization.objects.values_list("pk", flat=True))
    before = list(Duty.objects.all())
    months = [*YEAR.split(PeriodKind.MONTH)[5:], Period.parse("2019-M01")]

    forecast = forecast_duties(everyone, span, TODAY)
    december = forecast_duties(everyone, months[-2], TODAY)
    with django_assert_max_num_queries(4):
        forecast_duties([cast.first.pk], JUNE, TODAY)
    assert Duty.objects.count() == len(before)
    for month in months:
        issue_duties(period=month, on=month.first, by=duties.actor())

    issued = Duty.objects.exclude(pk__in=[duty.pk for duty in before])
    assert describe(forecast) == describe(issued.in_period(span))
    assert describe(december) == describe(issued.in_period(months[-2]))
    assert forecast_duties(everyone, span, TODAY) == []

    def list_months(organization: Organization, code: str) -> list[int]:
        return [
            duty.due_on.month
            for duty in forecast
            if (duty.organization_id, duty.institution) == (organization.pk, code)
        ]

    assert list_months(cast.first, "L02") == [6, 7, 8, 9, 10, 11, 12, 1]  # A vacancy ends no committee.
    assert list_months(cast.first, "L05") == [6, 7, 8, 9, 10, 12, 1]
    assert list_months(cast.second, "L03")[0] == list_months(founded.organization, "L05")[0] == 7
    assert list_months(cast.joint, "L05") == [6, 7, 8, 9]
    assert list_months(cast.second, "L15") == [1]


def test_the_running_month_the_past_and_the_far_future_have_none(cast, django_assert_num_queries):
    for period in ["2018-M05", "2018-Q1", "2019-M07"]:
        with django_assert_num_queries(0):
            assert forecast_duties([cast.first.pk], Period.parse(period), TODAY) == []
