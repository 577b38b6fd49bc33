"""Calculate the fields of a yearly report: organisations, changes of members, and the year before."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from uuid import UUID

from taizhang.domain.indicators.movements import (
    ENDED,
    ENTERED,
    FOUNDED,
    MOVED_IN,
    RECRUITED,
    RESTORED,
    Change,
    CountedYear,
)
from taizhang.domain.orgs.kind_rules import KIND_RULES
from taizhang.domain.orgs.kinds import Kind, Level
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.orgs.past_places import find_nearest_place
from taizhang.domain.reports.fields.offices import all_duties, count_findings, count_gatherings
from taizhang.domain.reports.fields.scope import CountedNumber, FieldValues, Scope, count_rows

MEMBERSHIP_NOUN, PLACE_NOUN = "membership", "placement"
LEVELS = {"committees": Level.COMMITTEE, "general": Level.GENERAL_BRANCH, "branches": Level.BRANCH}
ORGANIZATION_PARTS = {
    "all": ("合计", "all"),
    "committees": ("党委", "committees"),
    "general": ("党总支", "general branches"),
    "branches": ("党支部", "branches"),
    "added": ("新建或划入", "founded or moved in"),
    "gone": ("撤并或划出", "closed, merged or moved out"),
}
MOVEMENT_PARTS = {
    RECRUITED: ("发展党员", "admitted"),
    MOVED_IN: ("转入", "transferred in"),
    RESTORED: ("恢复党籍", "restored"),
    ENTERED: ("补录", "entered from a roster"),
    Ending.MOVED_OUT.value: ("转出", "transferred out"),
    Ending.DIED.value: ("去世", "died"),
    Ending.LEFT_PARTY.value: ("出党", "left the Party"),
    Ending.SUSPENDED.value: ("停止党籍", "suspended"),
    Ending.UNSTATED.value: ("其他减少", "left without a ground"),
}


def count_organizations(scope: Scope) -> FieldValues:
    """Count the organisations below the office at the period's end, and those that came and went in it."""
    places, days = _find_places(scope, scope.tree_on), find_days(scope)
    changes = _sort_changes(days.list_organization_changes(), days.path)
    keys = {
        "all": [place.pk for place in places],
        **{
            part: [place.pk for place in places if KIND_RULES[Kind(place.kind)].level is level]
            for part, level in LEVELS.items()
        },
        "added": changes[FOUNDED] + changes[MOVED_IN],
        "gone": changes[ENDED] + changes[Ending.MOVED_OUT.value],
    }
    return {
        part: count_rows(f"下辖党组织：{zh}", PLACE_NOUN, keys[part]) for part, (zh, _en) in ORGANIZATION_PARTS.items()
    }


def count_movements(scope: Scope) -> FieldValues:
    """Count who came and left in the period, as the yearly return does."""
    days = find_days(scope)
    changes = _sort_changes(days.list_member_changes(), days.path)
    return {
        part: count_rows(f"党员变动：{zh}", MEMBERSHIP_NOUN, changes[part])
        for part, (zh, _en) in MOVEMENT_PARTS.items()
    }


def compare_with_previous(scope: Scope) -> Sequence[FieldValues]:
    """Return a line for each number that is known of the period before, beside that of this one."""
    opening, previous = find_days(scope).opening, scope.period.previous
    if opening > scope.period.first or not _find_memberships(scope, opening):
        return []
    earlier = replace(scope, period=previous, place=find_nearest_place(scope.place.organization_id, previous.last))
    is_whole = bool(_find_memberships(earlier, previous.first))  # totals of part of a year would mislead
    now, before = _count_totals(scope, scope.tree_on, is_whole), _count_totals(earlier, opening, is_whole)
    return [
        {
            "name": name,
            "now": replace(now[name], what=f"{name}：本期"),
            "before": replace(number, what=f"{name}：上期"),
        }
        for name, number in before.items()
        if number.rows
    ]


def _count_totals(scope: Scope, day: date, with_sums: bool) -> dict[str, CountedNumber]:
    totals = {
        "下辖党组织（个）": count_rows("", PLACE_NOUN, (place.pk for place in _find_places(scope, day))),
        "党员（名）": count_rows("", MEMBERSHIP_NOUN, _find_memberships(scope, day)),
        "组织生活完成率": all_duties(scope)["rate"],
    }
    if with_sums:
        totals |= {"开展活动（场）": count_gatherings(scope)["held"], "发现问题（个）": count_findings(scope)["found"]}
    return {name: number for name, number in totals.items() if isinstance(number, CountedNumber)}


def find_days(scope: Scope) -> CountedYear:
    """Find the days on which the period's opening and closing stocks are counted."""
    opening = CountedYear.of(scope.place.path, scope.period.first.year, scope.on).opening
    return CountedYear(scope.place.path, min(max(opening, scope.period.previous.last), scope.tree_on), scope.tree_on)


def _sort_changes(changes: Iterable[Change], path: str) -> defaultdict[str, list[UUID]]:
    """Sort the rows of the office's own changes by their kind."""
    keys = defaultdict[str, list[UUID]](list)
    for change in changes:
        if change.path == path:
            keys[change.movement].append(change.row_id)
    return keys


def _find_places(scope: Scope, on: date) -> list[Placement]:
    """Find the organisations below the office on a day."""
    path = find_nearest_place(scope.place.organization_id, on).path
    return list(Placement.objects.on(on).under(path).exclude(path=path).only("kind"))


def _find_memberships(scope: Scope, on: date) -> list[UUID]:
    """Find the memberships at or below the office on a day."""
    return list(Membership.objects.on(on).placed(on).under(scope.place.path).values_list("pk", flat=True))
