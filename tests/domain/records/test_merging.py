"""Merging or withdrawing a person corrects the records that name the person, and no others."""

from datetime import date

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.merges import merge_people, undo_merge, withdraw_person
from taizhang.domain.records.merging import CORRECT, NOT_PRESENT
from taizhang.domain.records.models import Activity, Attendance, Mention
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import Refused
from taizhang.kernel.workflow import State
from tests.domain.records.helpers import store_record
from tests.support.factories import orgs

pytestmark = pytest.mark.slow
BECAUSE = "重复登记"


def hold(town, title, *present, state=State.APPROVED, **columns):
    """Store a record at which some people were expected and came."""
    count = len(present)
    record = store_record(town.first, title, state, expected=count, present=count, attended=count, **columns)
    for person in present:
        record.attendances.create(person=person)
    return record


def read_numbers():
    return dict(Activity.objects.values_list("title", "present"))


def list_corrected():
    return sorted(AuditEntry.objects.filter(verb=CORRECT).values_list("subject_label", flat=True))


def test_a_merge_counts_a_person_once_on_each_roll_and_notes_the_records_that_it_changes(town):
    survivor, duplicate, other = orgs.person(town.first), orgs.person(town.first), town.member.person
    hold(town, "both", survivor, duplicate, other)
    moved = hold(town, "duplicate", duplicate, other)
    hold(town, "chaired", other, chair=duplicate)
    hold(town, "decided", other).decisions.create(order=1, text="Mend the lamp", owner=duplicate)
    unrelated = hold(town, "unrelated", survivor, other, chair=other)
    unrelated.decisions.create(order=1, text="Sweep the yard", owner=other)

    merge = merge_people(duplicate=duplicate, survivor=survivor, because=BECAUSE, by=orgs.SEED)
    assert read_numbers() == {"both": 2, "duplicate": 2, "chaired": 1, "decided": 1, "unrelated": 2}
    assert {line.person for line in moved.attendances.all()} == {survivor, other}
    assert list_corrected() == ["both", "chaired", "decided", "duplicate"]

    # The review of a record that the merge did not touch is no obstacle to undoing it.
    Submission.objects.filter(activity=unrelated).update(state=State.RETURNED)
    undo_merge(merge=merge, by=orgs.SEED)
    assert read_numbers()["both"] == 3


def test_withdrawing_a_person_needs_consent_only_for_presence_at_a_record_that_stands(town):
    absent, present, other = orgs.person(town.first), orgs.person(town.first), town.member.person
    record = hold(town, "standing", present, other)
    record.attendances.create(person=absent, presence="absent")
    Activity.objects.update(expected=3)
    hold(town, "withdrawn", absent, state=State.WITHDRAWN, held_on=date(2018, 5, 2))
    withdraw_person(person=absent, because=BECAUSE, by=orgs.SEED)
    assert {line.person for line in Attendance.objects.all()} == {present, other}

    # A birthday follows from the register and goes with the person; a talk is a real fact.
    record.mentions.create(institution="L11", person=present)
    with pytest.raises(Refused):
        withdraw_person(person=present, because=BECAUSE, by=orgs.SEED)
    talk = record.mentions.create(institution="L08", person=present)
    with pytest.raises(Refused):
        withdraw_person(person=present, because=BECAUSE, accepted=[NOT_PRESENT], by=orgs.SEED)
    talk.delete()
    withdraw_person(person=present, because=BECAUSE, accepted=[NOT_PRESENT], by=orgs.SEED)
    assert (read_numbers()["standing"], Mention.objects.count()) == (1, 0)
