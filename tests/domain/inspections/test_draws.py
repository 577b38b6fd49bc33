"""A draw: the frame is published, then a value nobody knew; who is drawn follows, and anybody can check it."""

from datetime import date, timedelta

import pytest
from django.utils import translation

from taizhang.core.models import AuditEntry
from taizhang.domain.inspections.draws.actions import (
    DrawEntry,
    end_exclusion,
    exclude_from_draws,
    publish_draw,
    run_draw,
)
from taizhang.domain.inspections.draws.sampling import DrawRequest, build_proof, is_list_public, list_drawn
from taizhang.domain.inspections.models import Draw, RoundKind, Visit
from taizhang.domain.inspections.visits.actions.plans import RoundEntry, change_round, withdraw_round
from taizhang.domain.inspections.visits.actions.visits import cancel_visit
from taizhang.domain.orgs.actions.placements import close_organization
from taizhang.domain.orgs.actions.posts import appoint_person
from taizhang.domain.orgs.kinds import Category, PostKind
from taizhang.domain.orgs.models import Organization
from taizhang.kernel.drawing import digest, verified
from taizhang.kernel.errors import Refused
from tests.domain.refusals import refused
from tests.support.factories.duties import pack
from tests.support.factories.inspections import draw, draw_result, inspector, plan, round, visit
from tests.support.factories.orgs import DAY, SEED, branch, person, street
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
AUGUST = SEED.later(SEED.at + timedelta(days=70))
TWO = DrawRequest({"A": 2}, each=0)


def lines(of: Draw, word: str) -> list[list[str]]:
    """The lines of a frame that begin with a word."""
    return [line.split("\t") for line in of.frame.splitlines() if line.startswith(word + "\t")]


@pytest.fixture
@built_once
def branches():
    east = street()
    return [branch(east) for _each in range(6)]


@pytest.mark.parametrize("kind", ["random", "unannounced"])
def test_whoever_is_drawn_is_visited_and_the_file_proves_it(branches, kind):
    june = round(kind=kind)
    made = draw(june, TWO)
    draw_result(made)
    made = Draw.objects.select_related("result", "round").get()
    drawn = list_drawn(made)
    assert verified(build_proof(made)) == drawn
    assert {each.organization.code for each in Visit.objects.all()} == {one.code for one in drawn}
    assert len(drawn) == 2
    days = list(june.visits.values_list("visits_on", flat=True))
    assert len(set(days)) == 2 and all(DAY < day <= june.last_on and day.weekday() < 5 for day in days)


def test_who_is_visited_without_notice_is_told_after_the_last_visit(branches):
    result = draw_result(draw(round(kind="unannounced"), TWO))
    last = Visit.objects.latest("visits_on").visits_on
    assert not Draw.objects.filter(is_list_public(last)).exists()
    assert Draw.objects.filter(is_list_public(last + timedelta(days=1))).get() == result.draw
    known = draw(round(kind="random"))
    assert not Draw.objects.filter(is_list_public(DAY)).exists()
    draw_result(known)
    assert Draw.objects.filter(is_list_public(DAY)).get() == known


def test_the_trail_keeps_what_was_published_but_no_secret(branches):
    made = draw(round(kind="unannounced"), TWO)
    draw_result(made)
    acts = AuditEntry.objects.filter(verb__regex="^(draws|visits)[.]")
    trail = str(list(acts.values_list("details", "subject_label", "organization_id")))
    assert made.frame_hash in trail and made.secret_hash in trail
    assert made.secret not in trail
    assert not any(str(each.pk) in trail or each.code in trail for each in branches)


def test_a_value_that_is_known_already_proves_nothing():
    with refused("draws.known-before"):
        draw(public_from=SEED.at)


def test_nobody_enters_the_value_before_it_is_there():
    made = draw()
    with refused("draws.too-early"):
        run_draw(draw=made, public="3 5 6", by=SEED)


def test_a_value_that_comes_when_the_round_is_over_draws_nobody_until_the_round_lasts_longer():
    made = draw()
    with refused("draws.no-day"):
        run_draw(draw=made, public="3 5 6", by=AUGUST)
    longer = RoundEntry(RoundKind.RANDOM, made.round.title, made.round.first_on, date(2018, 8, 31))
    change_round(round=made.round, entry=longer, by=AUGUST)
    run_draw(draw=made, public="3 5 6", by=AUGUST)
    assert Visit.objects.get().visits_on > AUGUST.on


def test_the_same_value_twice_is_one_draw_and_another_value_is_refused():
    result = draw_result()
    assert draw_result(result.draw) == result
    with refused("draws.drawn"):
        draw_result(result.draw, "1 1 1")
    assert Visit.objects.count() == 1


def test_an_inspector_never_goes_where_he_belongs(branches):
    own = [inspector(who=person(each)) for each in branches]
    made = draw(round(kind="random"), DrawRequest({"A": 6}, each=5))
    assert {line[2]: line[4] for line in lines(made, "unit")} == {
        each.code: str(one.number) for each, one in zip(branches, own, strict=True)
    }
    draw_result(made)
    for one in Visit.objects.all():
        going = {each.person_id for each in one.assignments.all()}
        assert going == {each.person_id for each in own} - {own[branches.index(one.organization)].person_id}


@pytest.mark.parametrize("starts_on", [DAY, date(2018, 6, 1)], ids=["now", "by the day of the visit"])
def test_who_came_to_belong_there_since_the_frame_stays_at_home(starts_on):
    june = round(kind="random")
    who = inspector()
    own = who.person.memberships.get().organization
    exclude_from_draws(round=june, organization=own, because="检查人所在支部", by=SEED)
    of = branch()
    made = draw(june, DrawRequest({"A": 1}, each=1))
    appoint_person(person=who.person, organization=of, kind=PostKind.SECRETARY, starts_on=starts_on, by=SEED)
    draw_result(made)
    assert not Visit.objects.get(organization=of).assignments.exists()


def test_who_is_left_out_stands_in_the_frame_with_the_reason(branches):
    pack()
    near, also = branches[:2]
    visit(near, date(2018, 6, 12))
    june = round(plan(), "random")
    out = exclude_from_draws(round=june, organization=also, because="正在换届", by=SEED)
    assert exclude_from_draws(round=june, organization=also, because="正在换届", by=SEED) == out
    with pytest.raises(Refused, match="saved with other content"):
        exclude_from_draws(round=june, organization=also, because="又一次", by=SEED)
    made = draw(june, TWO)
    reasons = {line[1]: line[2] for line in lines(made, "out")}
    assert reasons[also.code] == "正在换届"
    assert "2018-06-12" in reasons[near.code]
    with translation.override("en"):  # what is published is the same whoever publishes it
        again = draw(june, TWO, because="补抽")
    assert again.frame == made.frame
    assert len(reasons) == 2
    end_exclusion(omission=out, by=SEED)
    end_exclusion(omission=out, by=SEED)
    assert also.code in {line[2] for line in lines(draw(june, TWO, because="补抽"), "unit")}


def test_a_visit_without_notice_leaves_no_trace_in_a_frame(branches):
    pack()
    visit(branches[0], round=round(kind="unannounced"))
    theirs = draw(round(plan(branches[0].placements.get().parent), "random"), TWO)
    assert lines(theirs, "out") == []
    assert len(lines(theirs, "unit")) == 6


def test_whoever_was_not_visited_for_a_year_may_have_two_tickets(branches):
    visit(branches[0], date(2018, 6, 1))
    made = draw(round(kind="random"), DrawRequest({"A": 2}, 0, favour=True))
    assert {line[2]: line[3] for line in lines(made, "unit")}[branches[0].code] == "1"
    assert {line[3] for line in lines(made, "unit")} == {"1", "2"}


def test_a_round_is_drawn_again_with_a_reason_and_once_all_is_said_of_what_was_drawn_before(branches):
    june = round(kind="random")
    first = draw(june, TWO)
    with refused("orgs.reason"):
        draw(june, TWO)
    second = draw(june, TWO, because="骰子没有掷成")
    assert (first.number, second.number) == (1, 2)
    with refused("draws.replaced"):
        draw_result(first)
    draw_result(second)
    once_more = DrawEntry(TWO, "当众掷骰子", AUGUST.at + timedelta(hours=1), "补抽")
    with refused("draws.no-reason"):
        publish_draw(round=june, entry=once_more, by=AUGUST)
    for one in june.visits.all():
        cancel_visit(visit=one, because="防汛值守", by=AUGUST)
    with refused("draws.no-day"):
        publish_draw(round=june, entry=once_more, by=AUGUST)


def test_whom_somebody_else_visits_since_the_frame_is_not_visited_again():
    pack()
    of = branch()
    made = draw(wish=DrawRequest({"A": 1}, each=0))
    visit(of, date(2018, 6, 12), plan(of.placements.get().parent))
    draw_result(made)
    drawn = Visit.objects.get(round=made.round)
    assert "2018-06-12" in drawn.cancellations.get().because


def test_only_what_is_there_can_be_drawn():
    with refused("draws.too-few") as refusal:
        draw(wish=DrawRequest({"D": 1}, each=0))
    assert str(Category.NON_PUBLIC.label) in refusal.value.sentence()
    with refused("draws.nobody"):
        draw(wish=DrawRequest({"A": 0}, each=0))
    branch()
    with refused("draws.too-few"):
        draw(wish=DrawRequest({"A": 1}, each=1))  # nobody could go there


def test_whom_a_regular_inspection_visits_is_not_drawn():
    with refused("draws.regular"):
        draw(round())


def test_a_round_with_a_draw_stays():
    made = draw()
    with refused("inspections.round.has-visits"):
        withdraw_round(round=made.round, by=SEED)


def test_an_organisation_with_a_code_of_former_times_is_drawn_too(branches):
    for each, code in zip(branches, ["A#1", "B:2", "C\u30003", "D%4", "支部5", "E 6"], strict=True):
        Organization.objects.filter(pk=each.pk).update(code=code)
    made = draw(round(kind="random"), DrawRequest({"A": 6}, each=0))
    draw_result(made)
    assert {visit.organization_id for visit in Visit.objects.all()} == {each.pk for each in branches}
    assert len(verified(build_proof(Draw.objects.select_related("result", "round").get()))) == 6


@pytest.mark.parametrize("code", ["HH\u300004", "HH\u00a0 04", "HH%4104"])
def test_a_draw_that_an_earlier_version_published_is_finished_whatever_its_codes_hold(code):
    of = branch()
    made = draw(round(kind="random"), DrawRequest({"A": 1}, each=0))
    Organization.objects.filter(pk=of.pk).update(code=code)
    frame = made.frame.replace(of.code, " ".join(code.split()))  # as it was written before codes were escaped
    values = {each.attname: getattr(made, each.attname) for each in Draw._meta.fields if each.name != "id"}
    draw_result(Draw.add(**values | {"number": 2, "frame": frame, "frame_hash": digest(frame)}))
    assert Visit.objects.get().organization == of


@pytest.mark.parametrize("each", [0, 1])
def test_a_draw_is_finished_though_who_is_drawn_was_closed_since(branches, each):
    inspector(who=person(branch(category=Category.RURAL)))  # not of those that can be drawn, so all six are
    made = draw(round(kind="random"), DrawRequest({"A": 6}, each=each))
    close_organization(organization=branches[0], on=DAY, because="撤销", by=SEED)
    draw_result(made)
    assert Visit.objects.count() == 6
    assert Visit.objects.get(cancellations__because="公布名册后已撤销。").organization == branches[0]
