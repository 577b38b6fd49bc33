"""Gatherings are planned, recorded, reviewed and withdrawn; duties are waived or explained; points are corrected."""

from datetime import timedelta
from uuid import UUID

from taizhang.domain.cases.models import SecondLook, Verdict
from taizhang.domain.duties.actions import waivers
from taizhang.domain.duties.models import Duty, Waiver
from taizhang.domain.duties.waiting import find_explanations_to_answer
from taizhang.domain.leaves.actions import ask_for_leave
from taizhang.domain.points.models import PointEntry
from taizhang.domain.records.actions import decisions, records, reviews
from taizhang.domain.records.models import Activity
from taizhang.domain.second_looks.actions import verdicts
from tests.journeys.simulation.district import STREETS, District, NoSubject
from tests.journeys.simulation.events import Affected, event
from tests.journeys.simulation.model import list_hours
from tests.journeys.simulation.to_do import from_to_do_page
from tests.journeys.simulation.users import BECAUSE, must_succeed

TOPICS = ("学习党章",)


@event(4)
def record_gathering(district):
    """Record a theme day or a lecture, at which one of the members is on leave."""
    branch = district.choose_branch().code
    day = district.choose_day()
    expected = [member for member in district.list_members(branch, day) if member.is_expected(day)]
    absent = district.choose(expected)
    starts = district.random.randrange(8, 12)
    ends = starts + district.random.randrange(2, 6)
    decision = {"text": "走访困难党员", "owner_id": absent.pk, "due_on": day + timedelta(days=40)}
    answer = district.secretary(branch).send(
        "activities",
        organization=branch,
        institutions=district.random.choice([["L05"], ["L04", "L05"]]),
        title=f"{day.month}月主题党日",
        held_on=day,
        starts_at=f"{starts:02d}:00",
        ends_at=f"{ends:02d}:00",
        absences=[{"person_id": absent.pk}],
        decisions=[decision] if district.random.random() < 0.2 else [],
        topics=TOPICS if district.random.random() < 0.8 else [],
    )
    for member in (member for member in expected if member is not absent):
        member.studied[UUID(answer["id"])] = list_hours(day, starts, ends)


@event(4)
def approve_records(district):
    """Approve what waits for a street, except for one record, which may thus still wait when its period is locked."""
    street = district.random.choice(STREETS)
    waiting = list(Activity.objects.waiting().filter(submission__reviewer__code=street, election=None))
    left = district.choose(waiting) if len(waiting) > 1 else None
    if not waiting:
        raise NoSubject
    keys = [activity.submission_id for activity in waiting if activity != left]
    first = next(activity for activity in waiting if activity != left)
    with must_succeed(), from_to_do_page(district.office(street), first.pk, first.submission_id) as user:
        reviews.approve_records(submission_ids=keys, by=user.by)


@event(1.5)
def return_record(district):
    activity = district.choose(Activity.objects.waiting())
    district.office().change(f"submissions/{activity.submission_id}", "return", because="请补充记录")
    district.withdrawn.add(activity.pk)
    return Affected(f"/records/{activity.pk}/", activity.organization.code, "请补充记录")


@event(2)
def reverse_approval(district):
    activity = district.choose(Activity.objects.approved())
    district.office().change(f"submissions/{activity.submission_id}", "reversal", because=BECAUSE)
    return Affected(f"/records/{activity.pk}/", activity.organization.code, BECAUSE)


@event(1.5, then="withdraw_verdict")
def give_verdict(district):
    activity = district.choose(Activity.objects.approved().filter(election=None))
    verdict = district.random.choice(list(Verdict))
    entry = verdicts.VerdictEntry(verdict, activity.submission.round, BECAUSE)
    verdicts.give_verdict(activity=activity, entry=entry, by=district.office().by)
    if verdict == Verdict.OVERTURNED:
        district.withdrawn.add(activity.pk)
    return Affected(
        f"/records/{activity.pk}/", activity.organization.code, BECAUSE if verdict == Verdict.OVERTURNED else ""
    )


@event(0.5)
def withdraw_verdict(district):
    look = district.choose(SecondLook.objects.active())
    verdicts.withdraw_verdict(look=look, by=district.office().by)
    if Activity.objects.active().filter(pk=look.activity_id).exists():
        district.withdrawn.discard(look.activity_id)
    return Affected(f"/records/{look.activity_id}/", look.activity.organization.code)


@event(2)
def withdraw_record(district):
    activity = district.choose(Activity.objects.filter(submission__state__in=("submitted", "returned")))
    records.withdraw_record(activity=activity, because=BECAUSE, by=district.secretary(activity.organization.code).by)
    district.withdrawn.add(activity.pk)
    return Affected(f"/records/{activity.pk}/", activity.organization.code)


@event(1.5)
def plan_gathering(district):
    member = district.choose_member()
    day = district.today + timedelta(days=district.random.randrange(1, 40))
    path = f"organizations/{member.branch}/gathering-plans"
    district.secretary(member.branch).send(path, day=day, institutions=["L05"])
    ask_for_leave(person=member.person, day=day, reason="2")


@event(2)
def close_decision(district):
    duty = district.choose(Duty.objects.exclude(assignee=None))
    by = district.secretary(duty.organization.code).by
    decisions.close_decision(duty=duty, done_on=district.choose_day(), words="已走访", by=by)


@event(2, then="withdraw_waiver")
def waive_duty(district):
    district.office().change(f"duties/{_choose_duty(district).pk}", "waiver", because="场地维修")


@event(1)
def withdraw_waiver(district):
    waiver = district.choose(Waiver.objects.all())
    district.office().change(f"duties/{waiver.duty_id}", "waiver/withdrawal", because=BECAUSE)
    return Affected(f"/duties/{waiver.duty_id}/", waiver.duty.organization.code)


@event(2, then="answer_explanation")
def explain_duty(district):
    duty = _choose_duty(district)
    waivers.explain_duties(duty=duty, words="党员都在防汛一线", by=district.secretary(duty.organization.code).by)


@event(1)
def answer_explanation(district):
    explanation = district.choose(find_explanations_to_answer(district.today))
    is_noted = district.random.random() < 0.5
    with from_to_do_page(district.office(explanation.office.code), explanation.duty_id) as user:
        waivers.answer_explanations(duties=[explanation.duty_id], words="已了解", noted=is_noted, by=user.by)
    return Affected(f"/duties/{explanation.duty_id}/", explanation.duty.organization.code)


@event(1.5)
def award_points(district):
    values = {"organization": district.choose_branch().code, "rule": "commendation", "because": "区委表彰"}
    district.office().send("points/entries", **values, happened_on=district.choose_day())


@event(1.5)
def reverse_points(district):
    entry = district.choose(PointEntry.objects.active().filter(person=None))
    district.office().change(f"points/entries/{entry.pk}", "reversal", because=BECAUSE)
    district.reversed.add(entry.source_id)
    return Affected(f"/points/?organization={entry.organization.code}", entry.organization.code)


def _choose_duty(district: District) -> Duty:
    day = district.choose_day() - timedelta(days=20)
    duties = Duty.objects.filter(organization=district.choose_branch().pk, first_on__lte=day, last_on__gte=day)
    return district.choose(duties.filter(institution__in=("L01", "L04", "L05")))
