"""What a visit finds of a record stands beside what was reported; it is a measure of its own and changes nothing."""

from datetime import date, timedelta

import pytest

from taizhang.core.actor import Actor
from taizhang.domain.assessments import facts
from taizhang.domain.inspections.models import Recount, Visit
from taizhang.domain.inspections.visits.actions.recounts import RecountEntry, store_recount, withdraw_recount
from taizhang.domain.inspections.visits.actions.visits import cancel_visit
from taizhang.domain.inspections.visits.recounts import draw_records, find_visit_seed, sum_recounts
from taizhang.domain.records.models import Activity
from taizhang.kernel.drawing import smallest
from taizhang.kernel.errors import Refused
from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period
from tests.support.factories import records
from tests.support.factories.inspections import recount, recounter, visit
from tests.support.factories.orgs import DAY, SEED

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
WHY = "两人晚到，未在签到表上"
MAY = Period.parse("2018-M05")
QUARTER = Period.parse("2018-Q2")


def refused(code: str, act, **values) -> str:
    with pytest.raises(Refused) as refusal:
        act(**values)
    assert refusal.value.code == code
    return refusal.value.sentence()


def test_people_found_beyond_a_report_make_up_for_nobody_missing_elsewhere():
    where = records.branch()
    one = where.submit()
    other = where.submit(held_on=date(2018, 5, 15))
    of = visit(where.organization, DAY)
    by = recounter()
    for activity, found in ((one, 12), (other, 5)):
        store_recount(visit=of, entry=RecountEntry(activity.pk, found, words=WHY), by=by)
    assert sum_recounts(Recount.objects.active()).present == Measure(14, 18)


def test_the_same_sent_twice_is_one_and_another_under_its_identifier_is_refused():
    where = records.branch()
    by = recounter()
    first = recount(where, by=by)
    again = RecountEntry(first.activity_id, 9, id=first.pk)
    assert store_recount(visit=first.visit, entry=again, by=by) == first
    other = RecountEntry(first.activity_id, 8, words=WHY, id=first.pk)
    refused("recounts.sent-twice", store_recount, visit=first.visit, entry=other, by=by)
    assert Recount.objects.count() == 1


def test_of_two_inspectors_the_second_sees_what_the_first_found_before_correcting_it():
    first = recount(found=7, words=WHY)
    assert (first.reported, first.found, first.words, first.agrees) == (9, 7, WHY, False)
    Activity.objects.update(present=7)  # the record is revised after the visit
    entry = RecountEntry(first.activity_id, 8, words="又找到一份签到")
    said = refused("recounts.recounted", store_recount, visit=first.visit, entry=entry, by=recounter())
    assert first.person.name in said
    assert "7" in said
    known = RecountEntry(first.activity_id, 8, words="又找到一份签到", replaces=first.pk)
    second = store_recount(visit=first.visit, entry=known, by=recounter())
    assert list(Recount.objects.active()) == [second]
    assert Recount.objects.count() == 2  # the first stays beside it
    assert second.reported == 9
    assert Recount.objects.in_period(MAY).count() == 2
    assert not Recount.objects.in_period(MAY.previous).exists()
    assert not Recount.objects.in_period(Period.parse("2018-M06")).exists()


def test_taking_back_lets_stand_what_was_said_before():
    where = records.branch()
    by = recounter()
    first = recount(where, found=7, words=WHY, by=by)
    entry = RecountEntry(first.activity_id, 9, replaces=first.pk)
    second = store_recount(visit=first.visit, entry=entry, by=by)
    back = withdraw_recount(made=second, by=by)
    assert (back.found, back.words) == (7, WHY)
    alone = withdraw_recount(made=recount(records.branch(code="B2", street=where.street), by=by), by=by)
    assert alone.found is None
    assert list(Recount.objects.active()) == [back]
    assert not Recount.objects.active(DAY - timedelta(days=1)).exists()
    assert list(Recount.objects.active(DAY)) == [back]


def test_nobody_recounts_his_own_organisation():
    where = records.branch()
    member = Actor("某", SEED.at, where.members[3].pk)
    for by in (member, where.recorder.later(SEED.at), SEED):
        refused("recounts.own", recount, where=where, by=by)


def test_a_visit_that_is_to_come_or_was_cancelled_recounts_nothing():
    where = records.branch()
    activity = where.submit()
    entry = RecountEntry(where.organization.activities.get().pk, 9)
    visit()  # to another branch, and not cancelled
    coming = visit(where.organization, DAY + timedelta(days=1))
    refused("recounts.no-visit", store_recount, visit=coming, entry=entry, by=recounter())
    cancel_visit(visit=coming, because="防汛值守", by=SEED)
    later = recounter().later(SEED.at + timedelta(days=2))
    refused("recounts.no-visit", store_recount, visit=coming, entry=entry, by=later)
    assert not activity.recounts.exists()


def test_a_visit_is_cancelled_only_after_its_recounts_are_withdrawn():
    made = recount(where=records.branch())
    refused("inspections.visit-has-recounts", cancel_visit, visit=made.visit, because="防汛值守", by=SEED)
    withdraw_recount(made=made, by=recounter())
    assert cancel_visit(visit=made.visit, because="防汛值守", by=SEED)


def test_impossible_numbers_and_differences_without_words_are_refused():
    where = records.branch()
    by = recounter()
    for found, held in ((-1, True), (10_000, True), (3, False)):
        refused("recounts.count", recount, where=where, found=found, held=held, words=WHY, by=by)
    for found, held in ((7, True), (0, False)):
        refused("recounts.words", recount, where=where, found=found, held=held, by=by)
    assert recount(where, found=9, by=by).agrees


def test_a_later_visit_recounts_a_record_afresh_and_a_correction_counts_from_its_own_day():
    where = records.branch()
    by = recounter()
    first = recount(where, found=7, words=WHY, by=by)
    tomorrow = by.later(SEED.at + timedelta(days=1))
    correction = store_recount(
        visit=first.visit, entry=RecountEntry(first.activity_id, 9, replaces=first.pk), by=tomorrow
    )
    assert list(Recount.objects.active(DAY)) == [first]

    autumn = by.later(SEED.at.replace(month=10))
    again = store_recount(
        visit=visit(where.organization, autumn.on), entry=RecountEntry(first.activity_id, 9), by=autumn
    )
    assert again.replaces is None
    assert set(Recount.objects.active()) == {correction, again}


def test_a_record_of_others_or_of_years_ago_is_not_there():
    where = records.branch()
    other = records.branch(code="B2", street=where.street)
    of = visit(where.organization, DAY)
    theirs = other.submit()
    old = where.submit()
    Activity.objects.filter(pk=old.pk).update(held_on=date(2016, 5, 1))
    future = where.submit(held_on=date(2018, 5, 15))
    Activity.objects.filter(pk=future.pk).update(held_on=DAY + timedelta(days=1))
    for activity in (theirs, old, future):
        entry = RecountEntry(activity.pk, 9)
        refused("recounts.record.unknown", store_recount, visit=of, entry=entry, by=recounter())


def test_three_records_are_drawn_by_a_seed_that_nobody_knows_before_the_day():
    where = records.branch()
    made = [where.submit(held_on=date(2018, 5, day)) for day in range(7, 11)]
    late = where.submit(held_on=date(2018, 5, 14))
    Activity.objects.filter(pk=late.pk).update(recorded_at=SEED.at)  # entered on the day of the visit
    of = visit(where.organization, DAY)
    seed = find_visit_seed(of)
    drawn = [each.pk for each in draw_records(of)]
    assert [str(key) for key in drawn] == smallest(seed, [str(each.pk) for each in made], 3)
    where.reviewer = where.reviewer.later(SEED.at)
    where.approve(made[0])  # what is done on the day itself and later changes neither
    assert find_visit_seed(Visit.objects.get()) == seed
    by = recounter()
    for activity in made:
        kept = store_recount(visit=of, entry=RecountEntry(activity.pk, 9), by=by)
        assert kept.drawn is (activity.pk in drawn)


def test_schemes_may_read_it_and_it_is_unknown_where_nobody_looked():
    where = records.branch()
    other = records.branch(code="B2", street=where.street)
    other.submit()
    by = recounter()
    made = recount(where, found=6, words=WHY, by=by)
    fact_table = facts.load("/", 2018, DAY)
    ours, theirs = (fact_table.facts(fact_table.places[each.id]) for each in (where, other))
    assert ours.read("recount:attendance", QUARTER) == Measure(6, 9)
    assert ours.read("recount:held", MAY) == Measure(1, 1)
    assert theirs.read("recount:held", QUARTER) is None
    assert ours.read("attendance", MAY) == theirs.read("attendance", MAY) == Measure(9, 9)  # what was reported stays
    withdraw_recount(made=made, by=by.later(SEED.at + timedelta(days=1)))
    assert facts.load("/", 2018, DAY).to_parquet() == fact_table.to_parquet()  # as it was known on the day
    later = facts.load("/", 2018, DAY + timedelta(days=1))
    assert later.facts(later.places[where.id]).read("recount:held", QUARTER) is None
