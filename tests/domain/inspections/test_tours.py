"""An act on one observation tour leaves the others alone, and a tour counts where and when it was held."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest

from taizhang.domain.inspections.findings.actions.findings import FindingEntry
from taizhang.domain.inspections.models import Finding, ObservationTour, TourStop
from taizhang.domain.inspections.tours import actions
from taizhang.domain.inspections.tours.entries import Problem, StopEntry, TourEntry
from taizhang.domain.inspections.tours.queries import find_possible_stops, find_quarter_tour, select_stops
from taizhang.domain.orgs.actions.placements import close_organization, move_organization, rename_organization
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.names import placement
from taizhang.kernel.periods import Period
from tests.domain.inspections.helpers import read_indicators
from tests.domain.refusals import refused
from tests.support.factories import duties
from tests.support.factories.inspections import APRIL, JULY, JUNE, observation_tour
from tests.support.factories.orgs import DAY, SEED, branch, district, organization, street
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

MARCH = date(2018, 3, 27)
YESTERDAY = DAY - timedelta(days=1)
REORGANIZED = {"on": DAY, "because": "区划调整", "by": SEED}


@pytest.fixture
@built_once
def tours():
    """Three tours, entered on 31 May. Those of March and April have notes and a finding at their first stops."""
    duties.pack()
    east, west = street(), street()
    river, hill = (organization(Kind.COMMUNITY, east, name=name) for name in ("河东社区", "山前社区"))
    lake = organization(Kind.COMMUNITY, west, name="湖西社区")
    march = observation_tour(lake, on=MARCH)
    april = observation_tour(river, hill, on=APRIL)
    for tour in (march, april):
        stop = tour.stops.first()
        problem = Problem(stop.organization, FindingEntry(words="公开栏未更新", due_on=JULY, institution="L16"))
        actions.record_stop(stop=stop, entry=StopEntry(seen="党员分片联户", problem=problem), by=SEED)
    june = observation_tour(river, hill, on=JUNE)
    return SimpleNamespace(east=east, west=west, river=river, hill=hill, lake=lake, march=march, april=april, june=june)


def entry(day: date, *route) -> TourEntry:
    return TourEntry(held_on=day, participants="各街道书记", route=[stop.pk for stop in route])


def read_states(on: date = DAY) -> list[str]:
    """Return the states of all tours, in the order of their days."""
    return [tour.state for tour in ObservationTour.objects.with_state(on)]


def test_a_host_has_one_tour_a_day_and_only_the_very_same_plan_is_a_repetition(tours):
    def plan(office, host, day, *route) -> ObservationTour:
        return actions.plan_tour(office=office, host=host, entry=entry(day, *route), by=SEED)

    route = (tours.river, tours.hill)
    assert plan(district(), tours.east, JUNE, *route) == tours.june
    with refused("tours.same-day"):
        plan(tours.east, tours.east, JUNE, *route)
    with refused("tours.outside"):
        plan(district(), tours.west, JUNE, *route)
    assert plan(district(), tours.west, JUNE, tours.lake).organization == tours.west

    # A cancelled tour frees its day.
    actions.cancel_tour(tour=tours.june, because="暴雨", by=SEED)
    assert plan(district(), tours.east, JUNE, *route) != tours.june
    with refused("tours.same-day"):
        actions.restore_tour(tour=tours.june, by=SEED)


def test_cancelling_restoring_and_commenting_change_one_tour(tours):
    july = observation_tour(tours.lake, on=JULY)
    actions.cancel_tour(tour=tours.june, because="暴雨", by=SEED)
    assert read_states() == ["held", "held", "cancelled", "planned"]
    actions.cancel_tour(tour=july, because="高温", by=SEED)
    actions.restore_tour(tour=tours.june, by=SEED)
    assert read_states() == ["held", "held", "planned", "cancelled"]
    actions.change_comments(tour=tours.april, comments="以强带弱", by=SEED)
    assert [tour.comments for tour in ObservationTour.objects.all()] == ["", "以强带弱", "", ""]


def test_a_corrected_day_moves_the_findings_of_that_tour_and_a_recorded_stop_stays_on_its_route(tours):
    corrected = APRIL + timedelta(days=1)
    with refused("tours.recorded"):
        actions.change_tour(tour=tours.april, entry=entry(APRIL, tours.hill), by=SEED)
    actions.change_tour(tour=tours.april, entry=entry(APRIL, tours.hill, tours.river), by=SEED)
    assert [(stop.position, stop.organization) for stop in tours.april.stops.all()] == [
        (1, tours.hill),
        (2, tours.river),
    ]
    actions.change_tour(tour=tours.april, entry=entry(corrected, tours.river), by=SEED)
    assert tours.april.stops.get().seen == "党员分片联户"

    # A tour without notes may be postponed.
    actions.change_tour(tour=tours.june, entry=entry(JULY, tours.hill), by=SEED)
    assert [tour.held_on for tour in ObservationTour.objects.all()] == [MARCH, corrected, JULY]
    assert dict(Finding.objects.values_list("organization", "seen_on")) == {
        tours.lake.pk: MARCH,
        tours.river.pk: corrected,
    }


def test_notes_are_recorded_and_withdrawn_at_one_stop(tours):
    with_finding, second = tours.april.stops.all()
    actions.record_stop(stop=second, entry=StopEntry(seen="阵地闲置"), by=SEED)
    assert [stop.seen for stop in tours.april.stops.all()] == ["党员分片联户", "阵地闲置"]
    with refused("tours.has-findings"):
        actions.withdraw_stop(stop=with_finding, because="误登", by=SEED)
    actions.withdraw_stop(stop=second, because="误登", by=SEED)
    assert set(TourStop.objects.recorded()) == {tours.march.stops.get(), with_finding}


def test_the_possible_stops_are_the_villages_of_the_host_and_what_stands_directly_below_it(tours):
    direct = branch(tours.east, name="商圈支部")
    branch(tours.river, name="第一支部")
    possible = {place.organization for place in find_possible_stops(tours.east, DAY)}
    assert possible == {tours.river, tours.hill, direct}


def test_a_stop_has_the_name_and_the_host_of_the_day_of_its_tour(tours):
    rename_organization(organization=tours.river, name="新河社区", short_name="新河社区", **REORGANIZED)
    move_organization(organization=tours.hill, under=tours.west, **REORGANIZED)
    april, june = (
        list(select_stops().filter(tour=tour).values_list("name", "is_in_host")) for tour in (tours.april, tours.june)
    )
    assert april == [("河东社区", True), ("山前社区", True)]
    assert june == [("新河社区", True), ("山前社区", False)]


def test_the_tour_of_a_quarter_is_one_that_was_known_by_the_day_and_whose_host_still_exists(tours):
    def find(quarter: str, on: date = DAY):
        tour = find_quarter_tour(placement(district(), DAY), Period.parse(quarter), on)
        return tour and tour.pk

    july = observation_tour(tours.lake, on=JULY)
    assert [find(quarter) for quarter in ("2018-Q1", "2018-Q2", "2018-Q3")] == [tours.march.pk, tours.april.pk, july.pk]
    assert find("2018-Q2", YESTERDAY) is None
    assert read_states(YESTERDAY) == ["unrecorded", "unrecorded", "planned", "planned"]

    move_organization(organization=tours.lake, under=tours.east, **REORGANIZED)
    close_organization(organization=tours.west, **REORGANIZED)
    assert find("2018-Q3") is None
    assert read_states() == ["held", "held", "planned", "cancelled"]


def test_tours_and_their_villages_are_counted_by_place_and_period(tours):
    branch(tours.river, name="第一支部")
    codes = ("tours.held", "tours.villages", "tours.visited")
    assert read_indicators(district(), "2018-Q2", JULY, *codes) == [1, 3, 1]
    assert read_indicators(tours.west, "2018", JULY, *codes) == [1, 1, 1]
