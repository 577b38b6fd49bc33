"""Two records of one person become one, and two again."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.duties.seals import Seal
from taizhang.domain.orgs.actions.memberships import end_membership, transfer_member
from taizhang.domain.orgs.actions.merges import preview_merge, undo_merge
from taizhang.domain.orgs.actions.people import tell_people_apart
from taizhang.domain.orgs.endings import find_departure
from taizhang.domain.orgs.merges.likeness import find_alike
from taizhang.domain.orgs.merges.references import replace_identifier
from taizhang.domain.orgs.merges.survivors import find_merge
from taizhang.domain.orgs.models import Group, Membership, MergeUndo, Person
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.orgs.retention import merge_undo
from taizhang.domain.orgs.secrets import reveal
from taizhang.domain.points.balances import person_balance
from taizhang.domain.points.models import PointEntry
from taizhang.domain.records.actions.reviews import approve_records, undo_approvals
from taizhang.domain.records.models import Activity
from taizhang.domain.registers.models import Participation
from taizhang.kernel.ids import uuid7
from taizhang.modules.dues.actions.payments import collect_dues
from taizhang.modules.dues.entries import PaymentEntry, RollEntry
from taizhang.modules.dues.models import Assessment, Payment, Relief
from taizhang.modules.elections.models import Election
from taizhang.modules.learning.models import Invitation
from tests.domain.orgs.merges.merging import list_discrepancies, merge, read_rows, undo, withdraw
from tests.domain.refusals import refused
from tests.support.factories import appraisal, dues, duties, elections, inspections, learning, orgs, registers
from tests.support.factories.orgs import FOUNDED, SEED
from tests.support.scenarios.district import actor, district, gathering
from tests.support.snapshots import once_built

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
JANUARY = date(2018, 1, 1)
MARCH = date(2018, 3, 1)
MAY = date(2018, 5, 1)


def build_twins():
    """A member and her duplicate. Both came to one approved gathering, and only the duplicate to another."""
    cast = district()
    kept = orgs.person(cast.first, name="徐萍", education="大学本科", phone="12900000001")
    duplicate = orgs.person(cast.first, name="徐萍", starts_on=JANUARY, id_number=orgs.id_number(77), job="教师")
    both = gathering(cast)
    one = gathering(cast, held_on=date(2018, 4, 16), absences={kept.pk: ("absent", "")})
    approve_records(submission_ids=[both.submission_id, one.submission_id], by=actor(cast.street_officer))
    return cast, kept, duplicate, both, one


@pytest.fixture
def twins():
    return once_built("twins", build_twins)


def count_points(person: Person, on: date | None = None) -> int:
    return sum(part.raw for part in person_balance(person.pk, 2018, on).parts if part.kind.value != "base")


def list_spans(person: Person) -> list[tuple[date, date | None]]:
    return list(Membership.objects.filter(person=person).order_by("starts_on").values_list("starts_on", "ends_on"))


def test_attendance_and_points_come_along_and_count_once(twins):
    cast, kept, duplicate, both, one = twins
    points = count_points(duplicate)
    members = Membership.objects.on(MARCH).filter(organization=cast.first)
    assert count_points(kept) < points
    before = members.count()

    merge(duplicate, kept)

    assert members.count() == before - 1
    for record in (both, one):
        record.refresh_from_db()
        assert (record.expected, record.present, record.attended) == (before - 1,) * 3
    assert list(kept.attendances.values_list("presence", flat=True)) == ["present"] * 2
    assert (count_points(kept), count_points(duplicate)) == (points, 0)
    assert (count_points(kept, date(2018, 5, 20)), count_points(duplicate, date(2018, 5, 20))) == (points, 0)


def test_verification_accepts_a_merge_and_its_undoing_which_restores_every_row(twins):
    _cast, kept, duplicate, _both, _one = twins
    before = read_rows()
    points = (count_points(kept), count_points(duplicate))
    for _attempt in range(2):
        done = merge(duplicate, kept)
        assert list_discrepancies() == []
        undo(done)
        assert (read_rows(), (count_points(kept), count_points(duplicate))) == (before, points)
    assert list_discrepancies() == []
    verbs = AuditEntry.objects.telling(done.pk).values_list("verb", flat=True)
    assert list(verbs) == ["people.merge", "people.undo-merge"]


def test_presence_by_default_and_its_points_are_withdrawn_with_consent_and_come_back(twins):
    _cast, _kept, mistaken, both, _one = twins
    before = read_rows()
    points = count_points(mistaken)
    with refused("people.confirm-not-present"):
        withdraw(mistaken)
    done = withdraw(mistaken, accepted=["not-present"])
    assert Activity.objects.get(pk=both.pk).present == both.present - 1
    assert not PointEntry.objects.standing().filter(person=mistaken).exists()
    assert list_discrepancies() == []
    undo(done)
    assert (read_rows(), count_points(mistaken), list_discrepancies()) == (before, points, [])


def test_a_merge_does_not_hide_that_a_record_was_altered_in_the_database(twins):
    _cast, kept, duplicate, both, _one = twins
    Activity.objects.filter(pk=both.pk).update(minutes="补写")
    merge(duplicate, kept)
    assert len(list_discrepancies()) == 1


def test_the_preview_names_what_moves_and_each_conflict_and_changes_nothing(twins):
    _cast, kept, duplicate, _both, _one = twins
    before = read_rows()
    outcome = preview_merge(duplicate, kept, SEED)
    assert outcome.moves.keys() == {"Personal items", "Points"}
    for words in ("组织关系", "2018-04-16", "2018-05-16", "积分"):
        assert sum(words in conflict for conflict in outcome.conflicts) == 1
    assert read_rows() == before


def test_empty_items_are_filled_and_the_number_finds_the_survivor(twins):
    _cast, kept, duplicate, _both, _one = twins
    merge(duplicate, kept)
    found = Person.objects.numbered(orgs.id_number(77)).get()
    assert (found, found.job, found.education) == (kept, duplicate.job, kept.education)
    assert (reveal(found.id_number), reveal(found.phone)) == (orgs.id_number(77), "12900000001")
    assert Person.objects.filter(pk=duplicate.pk).values_list("id_number", "born_on", "job").get() == ("", None, "")


def test_undoing_an_approval_takes_carried_points_back_and_ends_the_undoing_of_the_merge(twins):
    cast, kept, duplicate, both, one = twins
    done = merge(duplicate, kept)
    undo_approvals(
        submission_ids=[both.submission_id, one.submission_id], because="有误", by=actor(cast.street_officer)
    )
    assert count_points(kept) == 0
    with refused("undo.built-on"):
        undo(done)


def test_a_later_transfer_ends_the_undoing(twins):
    cast, kept, duplicate, _both, _one = twins
    done = merge(duplicate, kept)
    transfer_member(person=kept, to=cast.second, on=SEED.on, because="搬家", by=SEED)
    with refused("undo.built-on"):
        undo(done)


def test_merges_in_a_row_lead_to_the_last_survivor_and_are_undone_in_reverse_order(twins):
    cast, kept, duplicate, _both, _one = twins
    third = orgs.person(cast.first, name="徐萍")
    before = read_rows()
    points = count_points(duplicate)
    first = merge(duplicate, kept)
    second = merge(kept, third)
    assert (find_merge(duplicate.pk).survivor, count_points(third)) == (third, points)
    with refused("people.merged"):
        merge(third, duplicate)
    with refused("people.merged-again"):
        undo(first)
    undo(second)
    undo(first)
    assert (read_rows(), count_points(duplicate), count_points(third)) == (before, points, 0)
    with refused("people.no-undo"):
        undo(first)


def test_after_undoing_the_records_can_be_merged_the_other_way_round(cast):
    one = orgs.person(cast.first)
    other = orgs.person(cast.first)
    undo(merge(one, other))
    merge(other, one)
    assert find_merge(other.pk).survivor == one


def test_different_identity_numbers_and_one_record_twice_are_refused(cast):
    with refused("people.two-numbers"):
        merge(cast.member.person, cast.recorder.person)
    with refused("people.merge-self"):
        merge(cast.member.person, cast.member.person)


def test_the_earlier_days_of_the_duplicate_become_the_survivors(cast):
    duplicate = orgs.person(cast.first)
    kept = orgs.person(cast.second, starts_on=MARCH)
    end_membership(person=duplicate, on=MAY, ground=Ending.MOVED_OUT, because="重复", by=SEED)
    merge(duplicate, kept, accepted=["status"])
    assert list_spans(kept) == [(FOUNDED, date(2018, 2, 28)), (MARCH, None)]
    assert not kept.memberships.exclude(ending="").exists()


def test_a_merge_does_not_bring_the_dead_back(cast):
    dead = orgs.person(cast.first)
    other = orgs.person(cast.first, starts_on=JANUARY)
    end_membership(person=dead, on=MAY, ground=Ending.DIED, because="病故", by=SEED)
    with refused("people.merge-deceased"):
        merge(dead, other)
    merge(other, dead, accepted=["status"])
    assert list_spans(dead) == [(FOUNDED, date(2018, 4, 30))]


@pytest.mark.parametrize(("accepted", "times"), [((), 1), (("paid-twice",), 2)])
def test_a_month_that_both_records_paid_counts_once_unless_the_money_came_twice(cast, accepted, times):
    kept = orgs.person(cast.first)
    duplicate = orgs.person(cast.first)
    amount = dues.assessment(kept).amount
    dues.assessment(duplicate)
    payments = (PaymentEntry(person_id=kept.pk, through=JANUARY), PaymentEntry(person_id=duplicate.pk, through=MARCH))
    collect_dues(entry=RollEntry(organization_id=cast.first.pk, paid_on=SEED.on, payments=payments), by=SEED)

    merge(duplicate, kept, accepted=accepted)

    paid = Payment.objects.standing().filter(person=kept).values_list("amount", flat=True)
    assert sum(paid, Decimal(0)) == amount * (2 + times)
    assert Assessment.objects.standing().filter(person=kept).count() == 1


def test_a_locked_period_is_corrected_only_with_consent(cast):
    kept, early, late = (orgs.person(cast.first, starts_on=day) for day in (FOUNDED, date(2018, 3, 31), MAY))
    duties.seal(cast.district.placements.get())  # the first quarter
    merge(late, kept)
    with refused("people.confirm-locked"):
        merge(early, kept)
    with refused("people.confirm-locked"):
        withdraw(early)
    merge(early, kept, accepted=["locked"])


def test_a_period_that_was_locked_since_ends_the_undoing(cast):
    done = merge(orgs.person(cast.first), orgs.person(cast.first))
    duties.seal(cast.district.placements.get())
    with refused("duties.sealed"):
        undo(done)


def test_an_election_that_counted_both_records_blocks_the_merge_while_it_is_under_way():
    election = Election.objects.get(rounds=elections.election_round())
    with refused("ballots.merge-running"):
        merge(*Person.objects.filter(pk__in=election.entitled[:2]))


def test_of_two_lines_of_an_appraisal_one_stays():
    sheet = appraisal.appraisal_line().appraisal
    excellent, qualified = (sheet.lines.filter(grade=grade).last().person for grade in ("excellent", "qualified"))
    merge(qualified, excellent)
    assert list(sheet.lines.filter(person__in=(excellent, qualified)).values_list("grade")) == [("excellent",)]


def test_after_ninety_days_the_earlier_values_are_deleted_and_nothing_can_be_undone(cast):
    done = merge(orgs.person(cast.first), orgs.person(cast.first))
    last = SEED.at + timedelta(days=90)
    too_late = SEED.at + timedelta(days=91)
    with refused("people.no-undo"):
        undo_merge(merge=done, by=SEED.later(too_late))
    assert (merge_undo(last), merge_undo(too_late), MergeUndo.objects.count()) == (0, 1, 0)


def test_a_list_or_an_object_that_names_both_records_names_the_survivor_once():
    old = uuid7()
    new = uuid7()
    other = uuid7()
    value = {"one": str(old), "many": [str(old), str(other), str(new)], "by key": {str(old): 1, str(new): 2}}
    expected = {"one": str(new), "many": [str(other), str(new)], "by key": {str(new): 2}}
    assert replace_identifier(value, old, new) == expected
    assert replace_identifier([old, other], old, new) == [new, other]


@pytest.mark.parametrize("ground", [ground for ground in Ending if ground not in (Ending.DIED, Ending.UNSTATED)])
@pytest.mark.parametrize("keeps_member", [True, False])
def test_a_member_and_a_former_member_are_merged_only_with_consent(cast, ground, keeps_member):
    member = orgs.person(cast.first)
    former = orgs.person(cast.second)
    end_membership(person=former, on=MAY, ground=ground, because="支部决议", by=SEED)
    duplicate, kept = (former, member) if keeps_member else (member, former)
    with refused("people.confirm-status") as refusal:
        merge(duplicate, kept)
    assert f"2018-05-01 {ground.label}" in refusal.value.values["text"]
    merge(duplicate, kept, accepted=["status"])
    assert (find_departure(kept) is None) == keeps_member


def test_a_suspension_without_a_day_needs_consent_too(cast):
    records = [orgs.person(cast.first), orgs.person(cast.first)]
    Person.objects.filter(pk=records[0].pk).update(registration="suspended")
    for pair in (records, records[::-1]):
        with refused("people.confirm-status"):
            merge(*pair)


@pytest.mark.parametrize(("ground", "asks"), [(Ending.MOVED_OUT, False), (Ending.LEFT_PARTY, True)])
def test_a_later_membership_contradicts_an_expulsion_but_not_a_move(cast, ground, asks):
    former = orgs.person(cast.first)
    end_membership(person=former, on=MARCH, ground=ground, because="支部决议", by=SEED)
    assert ("status" in preview_merge(former, orgs.person(cast.first, starts_on=MAY), SEED).options) == asks


def test_people_who_were_told_apart_stay_apart_until_the_merge_is_undone(cast):
    one, other, third = (orgs.person(cast.first, name="徐萍") for _record in range(3))
    tell_people_apart(person=one, others=[other], by=SEED)
    done = merge(other, third)
    assert find_alike(one) == []
    assert any("不是同一人" in conflict for conflict in preview_merge(one, third, SEED).conflicts)
    undo(done)
    assert find_alike(one) == [third]


def test_the_survivor_leads_no_group_of_another_branch(cast):
    duplicate = orgs.person(cast.second)
    group = Group.objects.filter(pk=orgs.group(cast.second).pk)
    group.update(leader=duplicate)
    merge(duplicate, orgs.person(cast.first))
    assert group.get().leader is None


def test_of_overlapping_service_only_the_shared_time_counts_once(cast):
    kept = registers.participation(orgs.person(cast.first))
    end = kept.during.upper + timedelta(hours=3)
    longer = Participation.objects.create(row=kept.row, person=orgs.person(cast.first), during=(kept.during.lower, end))
    merge(longer.person, kept.person)
    longer.refresh_from_db()
    assert (longer.person, longer.during.lower, longer.during.upper) == (kept.person, kept.during.upper, end)


@pytest.mark.parametrize("is_withdrawn", [False, True])
def test_points_stay_as_they_were_known_at_a_lock(twins, is_withdrawn):
    cast, kept, duplicate, _both, _one = twins
    locked = SEED.later(SEED.at.replace(month=7, day=5))
    later = locked.later(locked.at + timedelta(days=2))
    duties.seal(cast.district.placements.get())
    Seal.objects.update(first_on=date(2018, 4, 1), last_on=date(2018, 6, 30), at=locked.at)

    def read_points(on: date | None) -> list[int]:
        return [count_points(kept, on), count_points(duplicate, on)]

    before = read_points(locked.on)
    consent = {"accepted": ["locked", "not-present"], "by": later}
    done = withdraw(duplicate, **consent) if is_withdrawn else merge(duplicate, kept, **consent)
    assert read_points(locked.on) == before
    assert read_points(None) == [before[0] if is_withdrawn else before[1], 0]
    undo_merge(merge=done, by=later)
    assert read_points(locked.on) == read_points(None) == before


def test_a_later_lock_ends_the_undoing_even_if_the_memberships_did_not_overlap(cast):
    former = orgs.person(cast.first)
    end_membership(person=former, on=JANUARY + timedelta(days=20), ground=Ending.MOVED_OUT, because="外迁", by=SEED)
    done = merge(former, orgs.person(cast.first, starts_on=MARCH))
    duties.seal(cast.district.placements.get())
    with refused("duties.sealed"):
        undo(done)


def test_undoing_a_merge_into_a_former_member_restores_what_lapsed_with_it():
    invitation = learning.invitation()
    dues.relief(invitation.person)
    former = orgs.person(invitation.organization)
    end_membership(person=former, on=MARCH, ground=Ending.LEFT_PARTY, because="支部决议", by=SEED)
    undo(merge(invitation.person, former, accepted=["status"]))
    assert Invitation.objects.get(person=invitation.person).answer == "accepted"
    assert Relief.objects.get(person=invitation.person).is_waiting


def test_undoing_a_merge_into_a_former_member_gives_the_lead_of_a_visit_back():
    lead = inspections.assignment()
    inspections.assignment(lead.visit, leads=False)
    by = SEED.later(SEED.at - (SEED.on - lead.visit.visits_on))
    former = orgs.person()
    end_membership(person=former, on=JANUARY, ground=Ending.LEFT_PARTY, because="支部决议", by=SEED)
    before = read_rows()
    done = merge(lead.person, former, accepted=["status"], by=by)
    assert lead.visit.assignments.count() == 1
    undo_merge(merge=done, by=by)
    assert read_rows() == before
