"""What phones send of a visit: kept once, in any order, at any hour, by those who go there; clocks decide nothing."""

from datetime import UTC, datetime, timedelta
from uuid import UUID

import pytest

from taizhang.core.actor import Actor
from taizhang.core.models import AuditEntry
from taizhang.domain.inspections.models import Observation, Visit
from taizhang.domain.inspections.visits.actions.observations import store_observations
from taizhang.domain.inspections.visits.observations import (
    find_current_observations,
    has_offline_visits,
    observations_differ,
)
from taizhang.kernel.ids import uuid7
from tests.domain.inspections.helpers import THERE, goes, saw, sent
from tests.domain.refusals import refused
from tests.support.factories import duties, inspections
from tests.support.factories.orgs import person
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
@built_once
def visit() -> Visit:
    duties.pack()
    return inspections.visit()


def stands(visit: Visit) -> dict[str, list[str]]:
    """What is seen now, by item."""
    return {
        item: [row.seen for row in rows] for item, rows in find_current_observations(visit.observations.all()).items()
    }


def test_only_who_goes_there_may_send_and_what_is_sent_twice_is_kept_once(visit):
    by = goes(visit)
    with refused("inspections.not-going"):
        sent(visit, Actor("路人", THERE, person(name="路人").pk), saw())
    with refused("inspections.not-going"):
        sent(visit, Actor("system", THERE), saw())
    assert not Observation.objects.exists()

    # What is sent twice is kept once; its identifier serves for nothing else.
    entries = [saw("K1.1"), saw("K1.3", words="  分工表贴在墙上 ")]
    assert sent(visit, by, *entries) == ["kept", "kept"]
    assert sent(visit, by, *entries) == ["known", "known"]
    assert AuditEntry.objects.filter(verb="visits.observe").count() == 1
    assert sent(visit, by, saw("K1.3", id=entries[0].id)) == ["refused"]
    assert sent(visit, goes(visit, "孙丽", leads=False), entries[0]) == ["refused"]
    assert [row.words for row in visit.observations.all()] == ["", "分工表贴在墙上"]

    # The phone has the visit from two weeks before until two months after it.
    days = [visit.visits_on + timedelta(days=shift) for shift in (-15, -14, 60, 61)]
    assert [has_offline_visits(by.person_id, day) for day in days] == [False, True, True, False]
    inspections.conclusion(visit)
    assert not has_offline_visits(by.person_id, visit.visits_on)  # concluded more than a day before


def test_one_refused_answer_holds_no_other_back(visit):
    by = goes(visit)
    entries = saw("K9.9"), saw("K1.1", "gone"), saw("K1.1", "n/a"), saw("K1.1", words="字" * 1001), saw("K1.1")
    receipts = store_observations(visit=visit, entries=entries, sent_at=THERE, by=by)
    told = [one.refusal.code if one.refusal else one.received for one in receipts]
    answers = ["inspections.no-item", "inspections.no-answer", "inspections.no-answer", "cases.too-long", "kept"]
    assert told == answers


def test_an_item_answered_on_two_phones_keeps_both_until_the_leader_settles_it(visit):
    leader = goes(visit)
    other = goes(visit, "孙丽", leads=False)
    ours = saw(seen="met")
    theirs = saw(seen="unmet", words="没有看到记录")
    sent(visit, leader, ours), sent(visit, other, theirs)
    both = find_current_observations(visit.observations.all())["K1.1"]
    assert (len(both), observations_differ(both)) == (2, True)
    sent(visit, other, saw(seen="unmet", replaces=[ours.id, theirs.id]))  # he settles nothing but his own word
    assert sorted(stands(visit)["K1.1"]) == ["met", "unmet"]
    sent(
        visit,
        leader,
        saw(seen="partly", replaces=[row.pk for row in find_current_observations(visit.observations.all())["K1.1"]]),
    )
    assert stands(visit) == {"K1.1": ["partly"]}
    assert visit.observations.count() == 4  # nothing is ever lost


def test_answers_follow_each_other_without_circles_whatever_the_clock_says(visit):
    by = goes(visit)
    one = uuid7()
    other = uuid7()
    sent(visit, by, saw(id=one, replaces=[other]), saw(id=other, seen="unmet", replaces=[one, one, UUID(int=7)]))
    assert stands(visit) == {"K1.1": ["unmet"]}

    # A month after the conclusion, a phone whose clock says 1970 corrects its answer.
    inspections.conclusion(visit)
    late = THERE + timedelta(days=31)
    wrong = datetime(1970, 1, 1, 0, 5, tzinfo=UTC)
    last = saw(replaces=[other], device_at=wrong)
    assert sent(visit, by.later(late), last, at=wrong + timedelta(minutes=1)) == ["kept"]
    assert stands(visit) == {"K1.1": ["met"]}
    row = visit.observations.get(pk=last.id)
    assert (row.made_at, row.received_at) == (wrong, late)
    assert row.made_at - timedelta(seconds=row.skew_seconds) == late - timedelta(minutes=1)
