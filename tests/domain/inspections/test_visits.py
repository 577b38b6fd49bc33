"""Nobody is visited twice within the months of the pack, whoever comes; what is cancelled stands no longer."""

from datetime import date, timedelta

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.inspections.findings.actions.findings import withdraw_finding
from taizhang.domain.inspections.models import Cancellation, RoundKind, Visit
from taizhang.domain.inspections.visits.actions.visits import (
    VisitEntry,
    cancel_visit,
    plan_visit,
    restore_visit,
)
from taizhang.domain.inspections.visits.rules import DayRequest, find_day_conflicts, find_free_day, is_too_close
from taizhang.domain.orgs.actions.placements import close_organization, move_organization, rename_organization
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.names import placement
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Period, Span
from tests.support.factories import duties
from tests.support.factories.inspections import JUNE, cancellation, finding, plan, round, visit
from tests.support.factories.orgs import DAY, SEED, branch, district, street

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def pack():
    return duties.pack()


def refused(code: str, act, **values) -> Refused:
    with pytest.raises(Refused) as refusal:
        act(**values, by=SEED)
    assert refusal.value.code == code
    return refusal.value


def entry(of, on: date) -> VisitEntry:
    return VisitEntry(of, on, "王科长等三人", "查看台账")


def test_a_second_visit_within_three_months_is_refused_with_whose_the_other_is_and_when(pack):
    east = street(name="东街")
    of = branch(east)
    visit(of, within=plan())
    refusal = refused("inspections.too-close", plan_visit, plan=plan(east), entry=entry(of, date(2018, 9, 11)))
    said = refusal.sentence()
    assert placement(district(), DAY).short_name in said
    assert "June 12, 2018" in said
    assert "September 12, 2018" in said  # the day that is free
    assert Visit.objects.count() == 1

    # The day that is offered is free, and an earlier visit keeps its distance from it too.
    free = find_day_conflicts(of.pk, JUNE, DayRequest(district().pk, DAY)).free_on
    assert free == date(2018, 9, 12)
    first = Visit.objects.get()
    second = visit(of, free)
    assert [list(Visit.objects.in_period(Period.parse(key))) for key in ("2018-Q2", "2018-Q3")] == [[first], [second]]
    cancel_visit(visit=first, because="防汛值守", by=SEED)
    assert list(Visit.objects.active()) == [second]
    refused("inspections.too-close", plan_visit, plan=plan(), entry=entry(of, JUNE + timedelta(days=1)))

    # A cancelled visit cannot come back where another stands.
    visit(of, JUNE - timedelta(days=1))
    refused("inspections.too-close", restore_visit, visit=first)


def test_without_a_rule_in_the_pack_only_the_same_day_is_taken():
    of = branch()
    visit(of)
    refusal = refused("inspections.too-close", plan_visit, plan=plan(), entry=entry(of, JUNE))
    assert "months" not in refusal.sentence()
    visit(of, JUNE + timedelta(days=1))


@pytest.mark.parametrize(
    ("one", "other", "close"),
    [
        (date(2018, 1, 31), date(2018, 4, 29), True),
        (date(2018, 1, 31), date(2018, 4, 30), False),
        (date(2018, 4, 30), date(2018, 1, 31), False),
        (date(2018, 6, 12), date(2018, 6, 12), True),
    ],
)
def test_months_are_those_of_the_calendar(one, other, close):
    assert is_too_close(Span(one, one), other, 3) is close


def test_the_free_day_jumps_over_everything_that_is_taken():
    taken = [Span(day, day) for day in (date(2018, 6, 1), date(2018, 10, 1))]
    assert find_free_day(taken, date(2018, 7, 1), 3) == date(2019, 1, 1)
    assert find_free_day(taken, date(2018, 6, 1), 0) == date(2018, 6, 2)


def test_cancelling_and_restoring_twice_is_once():
    one = cancellation().visit
    assert cancel_visit(visit=one, because="防汛值守", by=SEED).because == "防汛值守"
    refused("entries.saved-already", cancel_visit, visit=one, because="又说一遍")
    restore_visit(visit=one, by=SEED)
    restore_visit(visit=one, by=SEED)
    assert AuditEntry.objects.filter(verb="visits.restore").count() == 1
    cancel_visit(visit=one, because="第二次", by=SEED)
    assert Cancellation.objects.count() == 2
    assert Visit.objects.known().get().times == 2
    assert Visit.objects.cancelled().get() == one


def test_the_same_visit_sent_twice_is_one_and_another_under_its_identifier_is_refused():
    of = branch()
    within = plan()
    sent = entry(of, JUNE)
    assert plan_visit(plan=within, entry=sent, by=SEED) == plan_visit(plan=within, entry=sent, by=SEED)
    other = VisitEntry(branch(), JUNE, "他人", "别的", sent.id)
    refused("inspections.sent-twice", plan_visit, plan=within, entry=other)


def test_an_organisation_of_another_district_is_out_of_reach():
    within = plan()
    of = duties.stand("Z1", under=duties.stand("Z", Kind.DISTRICT)).organization
    refused("inspections.not-below", plan_visit, plan=within, entry=entry(of, JUNE))


def test_a_visit_lies_ahead_in_the_year_of_its_plan_goes_below_and_says_who_comes_and_why():
    east = street()
    within = plan(east)
    of = branch(east)
    refused("inspections.past", plan_visit, plan=within, entry=entry(of, date(2018, 5, 30)))
    refused("inspections.other-year", plan_visit, plan=within, entry=entry(of, date(2019, 1, 1)))
    for other in (branch(), district(), east):
        refused("inspections.not-below", plan_visit, plan=within, entry=entry(other, JUNE))
    for visitors, purpose in (("", "查看"), ("张三", " "), ("张" * 201, "查看")):
        refused("inspections.text", plan_visit, plan=within, entry=VisitEntry(of, JUNE, visitors, purpose))


LATER = SEED.later(SEED.at + timedelta(days=30))


def test_what_was_cancelled_does_not_come_back_once_its_day_is_past():
    one = visit()
    cancel_visit(visit=one, because="下雨", by=SEED)
    refused_later("inspections.over", restore_visit, visit=one)


def test_a_visit_that_was_not_made_needs_a_reason_which_can_be_taken_back():
    one = visit()
    refused_later("orgs.reason", cancel_visit, visit=one, because=" ")
    cancel_visit(visit=one, because="支部当天外出支援", by=LATER)
    assert not Visit.objects.active().exists()
    restore_visit(visit=one, by=LATER)
    assert Visit.objects.active().exists()


def test_a_visit_of_a_round_stays_within_it():
    june = round()
    late = VisitEntry(branch(), date(2018, 7, 1), "二人", "查看", round=june)
    refused("inspections.outside-round", plan_visit, plan=june.plan, entry=late)
    bad = VisitEntry(branch(), JUNE, "二人", "查看", round=june)
    refused("inspections.other-plan", plan_visit, plan=plan(street()), entry=bad)

    # A visit outside any round is a regular one.
    alone = visit()
    assert list(Visit.objects.of_kind(RoundKind.REGULAR)) == [alone]
    assert not Visit.objects.of_kind(RoundKind.RANDOM).exists()


def test_a_coming_visit_is_cancelled_only_if_its_organisation_or_its_office_ends_before_its_day():
    east = street()
    west = street()
    closed, renamed, moved = branch(west), branch(west), branch(east)
    july = date(2018, 7, 10)
    before_closure = visit(closed)
    after_closure = visit(closed, july)
    after_renaming = visit(renamed, july)
    of_closed_office = visit(moved, july, plan(east))

    change = {"on": date(2018, 7, 1), "because": "区划调整", "by": SEED}
    rename_organization(organization=renamed, name="新华支部", short_name="新华支部", **change)
    move_organization(organization=moved, under=west, **change)
    close_organization(organization=closed, **change)
    close_organization(organization=east, **change)
    assert set(Visit.objects.cancelled()) == {after_closure, of_closed_office}
    assert set(Visit.objects.active()) == {before_closure, after_renaming}


def refused_later(code: str, act, **values) -> None:
    with pytest.raises(Refused) as refusal:
        act(**values, by=LATER)
    assert refusal.value.code == code


def test_a_visit_is_cancelled_only_after_its_findings_are_withdrawn():
    found = finding()
    with pytest.raises(Refused, match=f"/findings/{found.pk}/"):
        cancel_visit(visit=found.visit, because="登记有误", by=SEED)
    withdraw_finding(finding=found, because="登记有误", by=SEED)
    assert cancel_visit(visit=found.visit, because="登记有误", by=SEED).visit == found.visit
