"""A visit is concluded from what inspectors saw, by somebody from outside, and not while they differ."""

import pytest

from taizhang.core.actor import Actor, Channel
from taizhang.domain.duties.actions.seals import JudgedScope, seal_duties
from taizhang.domain.inspections.models import Conclusion
from taizhang.domain.inspections.visits.actions.observations import conclude_visit, reopen_visit
from taizhang.domain.inspections.visits.actions.visits import cancel_visit, restore_visit
from taizhang.domain.inspections.visits.observations import load_concluded_observations, load_observations
from taizhang.kernel.errors import Refused
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from tests.support.factories import duties
from tests.support.factories.inspections import JUNE, assignment, cancellation, conclusion, observation, visit
from tests.support.factories.orgs import SEED, person
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
AFTERWARDS = Actor("检查组", SEED.at.replace(year=2018, month=6, day=13), None, Channel.SEED)


@pytest.fixture(autouse=True)
@built_once
def earlier():
    """The conclusion of a visit to another branch, which counts for no other visit."""
    duties.pack()
    return conclusion(observation(item="K2.1", seen="unmet").visit)


@pytest.fixture
@built_once
def made():
    """A visit with two inspectors who saw three things."""
    found = visit()
    assignment(found)
    observation(found, "K1.1", "met")
    observation(found, "K1.3", "n/a")
    observation(found, "K2.2", "partly")
    return found


def refused(code: str, act, **values) -> Refused:
    with pytest.raises(Refused) as refusal:
        act(**{"by": AFTERWARDS, **values})
    assert refusal.value.code == code
    return refusal.value


def test_it_comes_to_what_was_seen(made):
    refused("inspections.to-come", conclude_visit, visit=made, by=SEED)
    cancellation(made)
    refused("inspections.cancelled", conclude_visit, visit=made)
    restore_visit(visit=made, by=SEED)

    found = conclude_visit(visit=made, words="记录规范，决议落实情况再跟一跟", by=AFTERWARDS)
    assert (found.earned, found.possible, found.held_on) == (600 + 200, 600 + 400, JUNE)
    assert len(found.rests_on) == 3
    assert conclude_visit(visit=made, words=found.words, by=AFTERWARDS) == found
    refused("entries.saved-already", conclude_visit, visit=made, words="再送一次")
    refused("inspections.concluded", cancel_visit, visit=made, because="没去")


def test_what_comes_later_counts_only_when_it_is_concluded_anew(made):
    found = conclude_visit(visit=made, by=AFTERWARDS)
    first = made.observations.get(item="K2.2")
    observation(made, "K2.2", "met", replaces=(first.pk,))
    assert load_concluded_observations(found).score.earned == found.earned == 800
    assert load_observations(made).score.earned == 1000
    reopen_visit(conclusion=found, by=AFTERWARDS)
    reopen_visit(conclusion=found, by=AFTERWARDS)
    assert conclude_visit(visit=made, by=AFTERWARDS).earned == 1000


def test_inspectors_who_differ_settle_it_first(made):
    observation(made, "K1.1", "unmet", who=assignment(made, person(), leads=False))
    refusal = refused("inspections.disputed", conclude_visit, visit=made)
    assert "K1.1" in refusal.sentence() and "K2.2" not in refusal.sentence()
    standing = made.observations.filter(item="K1.1").values_list("pk", flat=True)
    observation(made, "K1.1", "partly", replaces=tuple(standing))
    assert conclude_visit(visit=made, by=AFTERWARDS).earned == 300 + 200


def test_a_visit_without_answers_is_concluded_in_words_and_marks_nothing():
    only = visit()
    refused("inspections.nothing-seen", conclude_visit, visit=only)
    found = conclude_visit(visit=only, words="帮助完善了党员大会记录", by=AFTERWARDS)
    assert (found.earned, found.possible) == (0, 0)


def test_nobody_of_the_visited_organisation_concludes_or_takes_back(made):
    own = person(made.organization)
    by = Actor(own.name, AFTERWARDS.at, own.pk, Channel.WEB)
    refused("inspections.own", conclude_visit, visit=made, by=by)
    found = conclude_visit(visit=made, by=AFTERWARDS)
    refused("inspections.own", reopen_visit, conclusion=found, by=by)


def test_a_conclusion_on_which_locked_results_rest_is_not_taken_back(made, earlier):
    found = conclude_visit(visit=made, by=AFTERWARDS)
    values = {"office": made.plan.organization, "label": "季度考核（2018年第二季度）", "source_id": uuid7()}
    lock = seal_duties(**values, period=Period.parse("2018-Q2"), judged=JudgedScope(visits="ABCD"), by=AFTERWARDS)
    refusal = refused("duties.sealed", reopen_visit, conclusion=found)
    assert "季度考核（2018年第二季度）" in refusal.sentence()
    lock.visited = ""
    lock.save()
    reopen_visit(conclusion=found, by=AFTERWARDS)  # duties were judged, visits were not
    assert Conclusion.objects.get() == earlier
