"""What phones send of a visit: kept once, in any order, at any hour, by those who go there; clocks decide nothing."""

from datetime import UTC, datetime, timedelta
from uuid import UUID

import pytest

from taizhang.core.actor import Actor
from taizhang.core.models import AuditEntry
from taizhang.domain.inspections.models import Observation, Visit
from taizhang.domain.inspections.visits.actions.observations import store_observations
from taizhang.domain.inspections.visits.observations import find_current_observations, observations_differ
from taizhang.kernel.ids import uuid7
from tests.domain.inspections.helpers import THERE, goes, saw, sent
from tests.domain.refusals import refused
from tests.support.factories import duties, inspections
from tests.support.factories.orgs import person

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def visit() -> Visit:
    duties.pack()
    return inspections.visit()


def stands(visit: Visit) -> dict[str, list[str]]:
    """What is seen now, by item."""
    return {
        item: [row.seen for row in rows] for item, rows in find_current_observations(visit.observations.all()).items()
    }


def test_what_is_sent_twice_is_kept_once_and_noted_once(visit):
    by = goes(visit)
    entries = [saw("K1.1"), saw("K1.3", words="  分工表贴在墙上 ")]
    assert sent(visit, by, *entries) == ["kept", "kept"]
    assert sent(visit, by, *entries) == ["known", "known"]
    assert [row.words for row in visit.observations.all()] == ["", "分工表贴在墙上"]
    assert AuditEntry.objects.filter(verb="visits.observe").count() == 1


def test_only_who_goes_there_may_send(visit):
    goes(visit)
    with refused("inspections.not-going"):
        sent(visit, Actor("路人", THERE, person(name="路人").pk), saw())
    with refused("inspections.not-going"):
        sent(visit, Actor("system", THERE), saw())
    assert not Observation.objects.exists()


def test_one_refused_answer_holds_no_other_back(visit):
    by = goes(visit)
    entries = saw("K9.9"), saw("K1.1", "gone"), saw("K1.1", "n/a"), saw("K1.1", words="字" * 1001), saw("K1.1")
    receipts = store_observations(visit=visit, entries=entries, sent_at=THERE, by=by)
    told = [one.refusal.code if one.refusal else one.received for one in receipts]
    answers = ["inspections.no-item", "inspections.no-answer", "inspections.no-answer", "cases.too-long", "kept"]
    assert told == answers


def test_an_identifier_of_something_else_is_refused_and_changes_nothing(visit):
    by = goes(visit)
    other = goes(visit, "孙丽", leads=False)
    first = saw()
    sent(visit, by, first)
    stolen = saw("K1.3", id=first.id)
    assert sent(visit, by, stolen) == sent(visit, other, first) == ["refused"]
    assert visit.observations.get().item == "K1.1"


def test_a_later_answer_follows_the_earlier_whatever_the_clock_says(visit):
    by = goes(visit)
    first = saw(seen="unmet", device_at=THERE)
    second = saw(seen="met", replaces=[first.id], device_at=THERE - timedelta(days=3))
    assert sent(visit, by, first, second) == ["kept", "kept"]
    assert stands(visit) == {"K1.1": ["met"]}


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


def test_no_two_answers_can_replace_each_other_and_both_be_gone(visit):
    by = goes(visit)
    one = uuid7()
    other = uuid7()
    sent(visit, by, saw(id=one, replaces=[other]), saw(id=other, seen="unmet", replaces=[one, one, UUID(int=7)]))
    assert stands(visit) == {"K1.1": ["unmet"]}


def test_a_visit_sent_a_month_late_by_a_clock_in_1970_is_taken_and_both_times_are_kept(visit):
    late = THERE + timedelta(days=31)
    wrong = datetime(1970, 1, 1, 0, 5, tzinfo=UTC)
    by = goes(visit, at=late)
    assert sent(visit, by, saw(device_at=wrong), at=wrong + timedelta(minutes=1)) == ["kept"]
    row = visit.observations.get()
    assert (row.made_at, row.received_at) == (wrong, late)
    assert row.made_at - timedelta(seconds=row.skew_seconds) == late - timedelta(minutes=1)


def test_what_comes_after_the_conclusion_is_kept(visit):
    by = goes(visit)
    inspections.conclusion(visit)
    assert sent(visit, by, saw()) == ["kept"]
