"""Figures of organisational life, computed from the records as they were known on a day."""

from datetime import date

from django.db.models import Count, Q

from taizhang.domain.duties.packfile.definitions import STUDY_GROUP, InstitutionRule
from taizhang.domain.duties.packs import PackRules, find_pack
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import CalendarDay, Post
from taizhang.domain.records.models import Activity, ActivityQuerySet, Attendance, Presence
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.kernel.trees import ROOT

NOT_GATHERED = ("dues", "nothing")  # what the records of requirements ask for which nobody comes together
THEME_DAY = "L05"  # 主题党日（党员活动日）
DUAL_LIFE = "L09"  # 双重组织生活


def list_life_codes(on: date) -> list[str]:
    """List the institutions in force for which members gather, except the study group of a committee."""
    pack = find_pack(on)
    rules = pack.institutions if pack else ()
    return [rule.code for rule in rules if rule.attendees != STUDY_GROUP and rule.asks not in NOT_GATHERED]


def list_red_themes(on: date) -> list[str]:
    """List the codes of the red themes of the pack in force."""
    pack = find_pack(on)
    return [theme.code for theme in pack.themes if theme.red] if pack else []


def activity_day_members(on: date, path: str = ROOT) -> int:
    """Count the members who took part in an activity day, in the month with the fewest.

    For each finished month of the year with a theme day recorded at all: the different people present at theme days
    held on the fixed day of that month by the pack in force (每月16日). Guests count where they belong, not where
    they were guests. If that day is a public holiday, any day of the month counts. Zero if there is no such month.
    """
    pack = find_pack(on)
    recorded_months = {day.month for day in theme_days(on, path).dates("held_on", "month")}
    months = [month for month in _months(on) if month.last <= on and month.number in recorded_months]
    days = [_day_of(month, pack) for month in months]
    holidays = CalendarDay.objects.filter(day__in=days, is_workday=False).values("day__month")
    held = theme_days(on, path).filter(Q(held_on__in=days) | Q(held_on__month__in=holidays))
    came = held.filter(attendances__presence=Presence.PRESENT, attendances__guest=False)
    counts = {
        str(month): Count("attendances__person", distinct=True, filter=Q(held_on__range=(month.first, month.last)))
        for month in months
    }
    fewest: int = min(came.aggregate(**counts).values(), default=0)
    return fewest


def months_without_theme(on: date, path: str = ROOT, start: date = date.min) -> int:
    """Months of the year, up to the last activity day that has passed, without a theme day on a subject of its own.

    A subject of its own is a title that says more than the institution's name, or a topic. Nothing is known of the
    days before the records `start`.
    """
    pack = find_pack(on)
    with_subject = theme_days(on, path).filter(~Q(title__in=_names(pack)) | ~Q(topics=[]))
    covered_months = {day.month for day in with_subject.dates("held_on", "month")}
    return sum(month.number not in covered_months for month in _months(on) if start <= _day_of(month, pack) <= on)


def theme_days(on: date, path: str = ROOT) -> ActivityQuerySet:
    """Find the year's activity days up to a day."""
    return _of_year(on, path).of_institution(THEME_DAY)


def count_dual_cadres(on: date, path: str = ROOT) -> int:
    """Count the leading cadres of county level who took part in the life of their branch as ordinary members."""
    cadres = Post.objects.on(on).filter(kind=PostKind.COUNTY_CADRE).values("person")
    present = Attendance.objects.filter(activity__in=dual_life(on, path).values("pk"), presence=Presence.PRESENT)
    return present.filter(guest=False, person__in=cadres).values("person").distinct().count()


def dual_life(on: date, path: str = ROOT) -> ActivityQuerySet:
    """Find the year's gatherings that count as double organisational life."""
    return _of_year(on, path).of_institution(DUAL_LIFE)


def _of_year(on: date, path: str) -> ActivityQuerySet:
    return Activity.objects.standing_on(on).filter(held_on__gte=date(on.year, 1, 1)).within(path, on)


def _months(on: date) -> list[Period]:
    return [month for month in Period.of_year(on.year).split(Kind.MONTH) if month.first <= on]


def _theme_day(pack: PackRules | None) -> InstitutionRule | None:
    return (
        next((institution for institution in pack.institutions if institution.code == THEME_DAY), None)
        if pack
        else None
    )


def _names(pack: PackRules | None) -> list[str]:
    """Return the institution's own names, which are no subject."""
    rule = _theme_day(pack)
    return [rule.name.zh, rule.short.zh, rule.name.en, rule.short.en] if rule else []


def _day_of(month: Period, pack: PackRules | None) -> date:
    """Return the fixed day of a month by the pack; without one, the last day."""
    rule = _theme_day(pack)
    return month.first.replace(day=rule.rhythm.on_day) if rule and rule.rhythm.on_day else month.last
