"""Rounds within a plan: regular, random, unannounced; what rests on them holds them."""

from datetime import date

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.inspections.models import Round, RoundKind
from taizhang.domain.inspections.visits.actions.plans import (
    RoundEntry,
    change_round,
    open_round,
    withdraw_plan,
    withdraw_round,
)
from taizhang.domain.inspections.visits.actions.visits import VisitEntry, plan_visit
from taizhang.kernel.errors import Refused
from tests.support.factories.inspections import JUNE, draw, plan, round, visit
from tests.support.factories.orgs import SEED, branch

pytestmark = pytest.mark.django_db
FIRST = date(2018, 6, 1)
LAST = date(2018, 6, 30)


def refused(code: str, act, **values) -> Refused:
    with pytest.raises(Refused) as refusal:
        act(**values, by=SEED)
    assert refusal.value.code == code
    return refusal.value


def entry(first: date = FIRST, last: date = LAST, kind: RoundKind = RoundKind.REGULAR, **more) -> RoundEntry:
    return RoundEntry(kind, more.pop("title", "二季度督查"), first, last, **more)


def test_a_round_sent_twice_is_one():
    within = plan()
    sent = entry()
    assert open_round(plan=within, entry=sent, by=SEED) == open_round(plan=within, entry=sent, by=SEED)
    assert Round.objects.count() == 1


@pytest.mark.parametrize(
    ("first", "last", "code"),
    [
        (LAST, FIRST, "inspections.round.days"),
        (date(2018, 5, 1), date(2018, 5, 30), "inspections.round.days"),
        (date(2018, 12, 1), date(2019, 1, 10), "inspections.round.year"),
    ],
)
def test_a_round_lies_ahead_and_in_the_year_of_its_plan(first, last, code):
    refused(code, open_round, plan=plan(), entry=entry(first, last))


def test_a_round_needs_a_name():
    refused("inspections.text", open_round, plan=plan(), entry=entry(title=" "))


def test_a_round_is_changed_as_far_as_its_visits_allow():
    one = round()
    change_round(round=one, entry=entry(kind=RoundKind.UNANNOUNCED), by=SEED)
    change_round(round=one, entry=entry(), by=SEED)
    visit(round=one)
    refused("inspections.round.taken", change_round, round=one, entry=entry(kind=RoundKind.UNANNOUNCED))
    refused("inspections.round.taken", change_round, round=one, entry=entry(last=date(2018, 6, 11)))
    assert change_round(round=one, entry=entry(last=JUNE, title="六月督查"), by=SEED).last_on == JUNE


def test_what_a_published_frame_rests_on_stays_and_the_round_may_last_longer():
    one = draw().round
    for changed in ({"kind": RoundKind.UNANNOUNCED}, {"first": date(2018, 5, 31)}, {"last": date(2018, 6, 29)}):
        refused(
            "inspections.round.drawn", change_round, round=one, entry=entry(**{"kind": RoundKind.RANDOM, **changed})
        )
    longer = entry(kind=RoundKind.RANDOM, last=date(2018, 7, 6), title="六月随机抽查")
    assert change_round(round=one, entry=longer, by=SEED).last_on == longer.last_on


def test_changing_nothing_leaves_no_trace():
    change_round(round=round(), entry=entry(), by=SEED)
    assert not AuditEntry.objects.filter(verb="rounds.change").exists()


def test_an_empty_round_is_taken_back_and_its_plan_after_it():
    one = round()
    refused("inspections.has-visits", withdraw_plan, plan=one.plan)
    withdraw_round(round=one, by=SEED)
    refused("inspections.round.unknown", withdraw_round, round=one)
    withdraw_plan(plan=one.plan, by=SEED)
    refused("inspections.round.has-visits", withdraw_round, round=visit(round=round()).round)


def test_nobody_is_added_by_hand_to_a_round_that_is_drawn():
    drawn = round(kind="random")
    bad = VisitEntry(branch(), JUNE, "二人", "查看", round=drawn)
    refused("inspections.by-lot", plan_visit, plan=drawn.plan, entry=bad)
