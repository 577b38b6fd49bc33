"""Hours of study, from the history that each member's own page reads, and from single minutes."""

from datetime import timedelta
from decimal import Decimal
from fractions import Fraction

import pytest

from taizhang.core.days import end_of_day
from taizhang.domain.orgs.models import Membership
from taizhang.modules.learning.calculation import calculate_progress
from taizhang.modules.learning.hours import find_hours_rule, load_histories
from taizhang.modules.learning.models import SessionAttendance


def count(case):
    members = {
        row.person_id: row.person
        for row in Membership.objects.select_related("person")
        if row.holds(case.day) and case.locate(row.organization_id, case.day)
    }
    rule = find_hours_rule(case.day)
    histories = load_histories(list(members), rule, case.day, case.on) if rule else {}
    progresses = {key: calculate_progress(history, rule.norm, case.day) for key, history in histories.items()}
    outcomes = {key: progress.outcome for key, progress in progresses.items()}
    expected = [key for key, outcome in outcomes.items() if outcome != "not_applicable"]
    met = sum(outcome == "met" for outcome in outcomes.values())
    exact = sum(Decimal(count_minutes(case, histories[key])) / rule.norm.hour_minutes for key in expected)
    hours = pytest.approx(Decimal(exact), abs=Decimal("0.0001"))
    targets = {key: progresses[key].requirement.hours for key in expected}
    credited = sum(min(progresses[key].exact_hours, Fraction(target)) for key, target in targets.items())
    credited_hours = pytest.approx(Decimal(float(credited)), abs=Decimal("0.0001"))
    return count_courses(case, members) | {
        "study.hours": hours,
        "study.mean": (hours, len(expected)),
        "study.expected": len(expected),
        "study.expected+female": sum(members[key].sex == 2 for key in expected),
        "study.met": met,
        "study.open": len(expected) - met,
        "study.exempt": len(outcomes) - len(expected),
        "study.rate": (met, len(expected)),
        "study.progress": (credited_hours, sum(targets.values())),
    }


def count_minutes(case, history):
    minutes = set()
    for starts, ends in (*history.lessons, *history.courses):
        if case.has(starts.date()):
            first = starts.toordinal() * 1440 + starts.hour * 60 + starts.minute
            minutes.update(range(first, first + (ends - starts) // timedelta(minutes=1)))
    return len(minutes)


def count_courses(case, members):
    trained = set()
    first_days = {}
    for row in SessionAttendance.objects.select_related("session__course__entry").order_by("session__held_on"):
        session = row.session
        removed_at = session.course.entry.removed_at
        is_known = not session.recorded_at or session.recorded_at < end_of_day(case.on)
        stands = not removed_at or removed_at >= end_of_day(case.day)
        if is_known and stands and case.days.first <= session.held_on <= case.day:
            trained.add(row.person_id)
            first_days.setdefault(session.course, session.held_on)
    return {
        "study.trained": len(trained & members.keys()),
        "study.courses": sum(bool(case.locate(course.organization_id, day)) for course, day in first_days.items()),
    }
