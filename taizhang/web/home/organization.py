"""Build the home page of one organisation."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from uuid import UUID

from django.db.models import Q, QuerySet

from taizhang.core.statements import Keys, bind_keys, prepare
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties import queries
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.packs import PackRules
from taizhang.domain.orgs.models import Placement
from taizhang.domain.points import balances
from taizhang.domain.points.models import PointEntry
from taizhang.domain.records.context import PacksByDay
from taizhang.domain.records.models import Activity
from taizhang.domain.records.queries import award_gatherings, load_gatherings
from taizhang.kernel.workflow import State
from taizhang.web.duties.labels import DutyDetail, LightDetail
from taizhang.web.duties.ledger.grid.months import build_year
from taizhang.web.home.duty_lines import list_duties
from taizhang.web.points.lists import find_balance_day
from taizhang.web.records.calendar.views.next_month import find_cached_card
from taizhang.web.ui.desk import Desk, may_record
from taizhang.web.ui.pages import PageRequest, cached_for_user

MOST_ENTRIES = 400  # of one organisation and year; rules with caps bring about a hundred


@dataclass(frozen=True, slots=True)
class Done:
    """A finished duty with what the gathering came to."""

    told: DutyDetail
    activity: Activity | None
    points: int


def build_organization_home(request: PageRequest, desk: Desk) -> dict[str, object]:
    """Build everything the page shows, in a fixed number of queries."""
    packs = PacksByDay.load()
    rules = packs.on(request.on)
    if rules is None:
        return {"rules": None}
    place = desk.place
    listed = list_duties(request, desk)
    limits = rules.lights.green_up_to, rules.lights.yellow_up_to
    line = queries.calculate_light([detail.duty for detail in listed], request.on, limits)
    read = partial(_read_results, request, place, packs, rules, listed)
    results = cached_for_user(request, ("own results", desk.code), read, (place.path,))
    return {
        **results,
        "rules": rules,
        "lamp": LightDetail(line, rules, listed),
        "next_month": find_cached_card(request, place),
        "may_see_score": desk.may(Permission.SCORES_VIEW),
        "may_record": may_record(request, desk),
    }


def _read_results(
    request: PageRequest, place: Placement, packs: PacksByDay, rules: PackRules, listed: Sequence[DutyDetail]
) -> dict[str, object]:
    """Read what the organisation's own records have come to; the records of others change none of it."""
    key = place.organization_id
    on = request.on
    entries = _list_entries(key, on.year, find_balance_day(request))
    activities = _activities(key, [detail.duty for detail in listed])
    return {
        "done": [_done(detail, activities, entries) for detail in listed if detail.finished],
        "year": build_year(request, place, rules),
        "balance": balances.organization_balance(key, on.year, find_balance_day(request)),
        "pending": _pending(activities.values(), packs, on.year) if on == request.today else 0,
        "has_points": bool(entries),
    }


def _activities(organization_id: UUID, duties: Iterable[Duty]) -> dict[UUID, Activity]:
    """Find the gatherings mentioned: those of finished duties, and waiting ones; one query."""
    sources = {duty.fulfilment.source_id for duty in duties if hasattr(duty, "fulfilment")}
    gathered = prepare(_gathered, organization_id, bind_keys(sources)).select_related("submission")
    return {activity.pk: activity for activity in gathered.fetch()}


def _gathered(organization_id: UUID, sources: Keys) -> QuerySet[Activity]:
    wanted = Q(submission__state=State.SUBMITTED) | Q(pk__in=sources)
    return Activity.objects.filter(wanted, organization_id=organization_id)


def _list_entries(organization_id: UUID, year: int, on: date | None) -> list[PointEntry]:
    return prepare(balances.find_organization_entries, organization_id, year, on).limit(MOST_ENTRIES).fetch()


def _done(detail: DutyDetail, activities: dict[UUID, Activity], entries: Iterable[PointEntry]) -> Done:
    """Return the result of a finished duty: who came, and the valid points."""
    source = detail.waits or getattr(getattr(detail.duty, "fulfilment", None), "source_id", None)
    matching = (entry for entry in entries if entry.institution == detail.duty.institution)
    points = sum(entry.amount for entry in matching if source is not None and entry.source_id == source)
    return Done(detail, activities.get(source) if source else None, points)


def _pending(activities: Iterable[Activity], packs: PacksByDay, year: int) -> int:
    """Calculate the points that what waits for review would bring the organisation, before caps."""
    waiting = [
        activity.submission_id
        for activity in activities
        if activity.submission.state == State.SUBMITTED and activity.held_on.year == year
    ]
    awards = award_gatherings(load_gatherings(waiting), packs) if waiting else ()
    return sum(award.amount for award in awards if award.person_id is None)
