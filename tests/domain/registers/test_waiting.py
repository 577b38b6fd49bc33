"""Reviews and notices follow the steps and log rows that they are about."""

from datetime import date

import pytest

from taizhang.core.actions import run_action
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models import Notice
from taizhang.domain.notices.waiting import find_notices_to_act_on
from taizhang.domain.orgs.models import Organization
from taizhang.domain.procedures.waiting import end_overtaken_steps
from taizhang.domain.registers.actions.effects.deadlines import SUBJECT
from taizhang.domain.registers.definitions.reader.files import parse_definition
from taizhang.domain.registers.models import Register, StepTaken, Turn, TurnKind
from taizhang.domain.registers.waiting import pass_on_steps, restore_reviews_and_notices
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.ids import uuid7
from taizhang.kernel.workflow import State
from tests.domain.registers.helpers import at
from tests.domain.registers.stored_rows import store_entry, store_register, store_row, store_step
from tests.support.factories.orgs import SEED

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
APRIL = date(2018, 4, 15)
MAY = date(2018, 5, 15)
CASES = """
register: cases
version: 1
title: {zh: 不合格党员处置}
basis: {document: 处置办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: person
kept_by: [branch]
key: member
fields:
  member: {type: person, required: true, label: {zh: 党员}}
steps:
  heard: {label: {zh: 听取申辩}, review: true, expected: false}
  struck_off: {label: {zh: 除名}, review: true, membership: {change: ends}, expected: false}
"""


@pytest.fixture
def cases(cast) -> Register:
    return store_register(parse_definition(CASES.encode(), "cases"))


def submit(taken: StepTaken, reviewer: Organization, state: State = State.SUBMITTED) -> Submission:
    about = {"subject_kind": SUBJECT, "subject_id": taken.pk, "organization": taken.entry.organization}
    return Submission.objects.create(reviewer=reviewer, state=state, submitted_at=SEED.at, **about)


def tell(cast, label: str, kind: Kind, about_id, link: str = "/registers/cases/") -> None:
    """Send the secretary a notice."""
    person = cast.secretary.person
    Notice.objects.create(person=person, kind=kind, about_id=about_id, about_label=label, link=link, at=SEED.at)


def test_only_a_waiting_step_whose_reviewer_is_not_above_its_entry_is_passed_on(cast, cases):
    def submit_to(name: str, reviewer: Organization, **columns) -> Submission:
        case = store_entry(cases, cast.first, name, **columns)
        return submit(store_step(case, "heard", confirmed=False), reviewer)

    misaddressed = submit_to("misaddressed", cast.unit)
    with_the_district = submit_to("with the district", cast.district)
    of_removed_entry = submit_to("removed", cast.unit, removed_at=SEED.at)

    run_action(pass_on_steps, by=SEED)
    assert dict(Submission.objects.values_list("pk", "reviewer")) == {
        misaddressed.pk: cast.street.pk,
        with_the_district.pk: cast.district.pk,
        of_removed_entry.pk: cast.unit.pk,
    }


def test_a_step_that_ends_a_membership_lapses_if_the_member_has_left_but_a_proposal_about_it_does_not(cast, cases):
    def strike_off(name: str, member, **columns) -> StepTaken:
        case = store_entry(cases, cast.first, name, {"member": str(member.person_id)}, person=member.person)
        return store_step(case, "struck_off", **columns)

    elsewhere = cast.other_secretary
    overtaken = strike_off("has left", elsewhere, confirmed=False)
    current = strike_off("still a member", cast.member, confirmed=False)
    confirmed = strike_off("struck off by mistake", elsewhere)
    revocation = store_step(confirmed.entry, "struck_off", confirmed=False, proposes="revocation", reopens=confirmed)
    for taken in (overtaken, current, revocation):
        submit(taken, cast.street)

    run_action(end_overtaken_steps, None, SEED)
    assert set(StepTaken.objects.waiting()) == {current, revocation}


def test_undoing_an_import_withdraws_the_reviews_of_deleted_steps_and_renews_those_of_restored_ones(cast, cases):
    deleted, restored, untouched = (
        store_step(store_entry(cases, cast.first, name), "heard", confirmed=False)
        for name in ("deleted", "restored", "untouched")
    )
    of_deleted = submit(deleted, cast.street)
    of_restored = submit(restored, cast.street, State.WITHDRAWN)
    of_untouched = submit(untouched, cast.street)
    of_a_record = submit(StepTaken(entry=untouched.entry), cast.street)
    Submission.objects.filter(pk=of_a_record.pk).update(subject_kind="activity")
    deleted.delete()

    run_action(restore_reviews_and_notices, by=SEED)
    assert dict(Submission.objects.values_list("pk", "state")) == {
        of_deleted.pk: State.WITHDRAWN,
        of_restored.pk: State.SUBMITTED,
        of_untouched.pk: State.SUBMITTED,
        of_a_record.pk: State.SUBMITTED,
    }


def test_undoing_an_import_deletes_its_notices_about_rows_that_are_gone_or_back(cast, cases):
    standing = store_entry(cases, cast.first, "standing")
    removed = store_entry(cases, cast.first, "removed", removed_at=SEED.at)
    tell(cast, "recorded", Kind.ENTRY_RECORDED, standing.pk)
    tell(cast, "removed", Kind.ENTRY_REMOVED, removed.pk)
    tell(cast, "recorded, and gone", Kind.ENTRY_RECORDED, uuid7())
    tell(cast, "removed, and back", Kind.ENTRY_REMOVED, standing.pk)
    tell(cast, "of another kind", Kind.STEP_RETURNED, uuid7())
    tell(cast, "of another module", Kind.TO_CONFIRM, uuid7(), link="/dues/")

    run_action(restore_reviews_and_notices, by=SEED)
    kept = set(Notice.objects.values_list("about_label", flat=True))
    assert kept == {"recorded", "removed", "of another kind", "of another module"}


def test_the_notice_of_a_return_is_listed_until_the_same_step_or_row_is_entered_again(cast, cases):
    def send_back(name: str, keeper: Organization = cast.first, **columns):
        """Add an entry with a returned step and a returned row, and their notices."""
        case = store_entry(cases, keeper, name, **columns)
        returned = {"confirmed": False, "returned_at": at(MAY).at, "removed_at": at(MAY).at}
        tell(cast, f"step: {name}", Kind.STEP_RETURNED, store_step(case, "heard", APRIL, **returned).pk)
        tell(cast, f"row: {name}", Kind.STEP_RETURNED, store_row(case, "talks", APRIL, **returned).pk)
        return case

    def add_turn(case, kind: TurnKind) -> None:
        about = {"entry": case, "version_id": cases.pk, "subject_id": case.steps_taken.get().pk}
        Turn.objects.create(owner_id=cast.first.pk, roles=[], kind=kind, **about)

    corrected = send_back("corrected")
    store_step(corrected, "heard", APRIL, at=SEED.at)
    store_row(corrected, "talks", APRIL, at=SEED.at)
    still_open = send_back("open")
    store_step(still_open, "struck_off", APRIL, at=SEED.at)
    store_row(still_open, "visits", APRIL, at=SEED.at)
    store_row(still_open, "talks", MAY, at=SEED.at)
    add_turn(send_back("with its own line"), TurnKind.RETURNED_STEP)
    send_back("removed", removed_at=SEED.at)
    send_back("of another branch", cast.second)

    listed = {notice.about_label for notice in find_notices_to_act_on(cast.secretary, SEED.at).fetch()}
    assert listed == {"step: open", "row: open", "row: with its own line"}
