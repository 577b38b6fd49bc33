"""Drafts are saved as one types."""

from datetime import timedelta

import pytest

from taizhang.domain.records.actions.drafts import discard_draft, find_drafts, save_draft
from taizhang.domain.records.actions.records import submit_record, withdraw_record
from taizhang.domain.records.models import Draft
from taizhang.kernel.ids import uuid7
from tests.domain.refusals import refused
from tests.support.factories import records
from tests.support.factories.records import EVENING

pytestmark = pytest.mark.django_db


def save(branch, key, title, seconds=0, who=0):
    """What is typed by somebody of the branch after some seconds."""
    person = branch.members[who]
    at = EVENING + timedelta(seconds=seconds)
    return save_draft(id=key, organization=branch.organization, person=person, body={"title": title}, at=at)


def test_saving_again_changes_the_same_draft_and_a_latecomer_changes_nothing():
    branch = records.branch(2)
    key = uuid7()
    save(branch, key, "学", 0)
    save(branch, key, "学习党章", 2)
    save(branch, key, "学习", 1)
    assert Draft.objects.get().body == {"title": "学习党章"}
    assert [draft.pk for draft in find_drafts(branch.members[0])] == [key]


def test_a_draft_is_its_writers_own():
    branch = records.branch(2)
    key = uuid7()
    draft = save(branch, key, "学习")
    assert [list(find_drafts(member)) for member in branch.members] == [[draft], []]
    with refused("records.draft-not-yours"):
        save(branch, key, "别的", 1, who=1)
    with refused("records.draft-not-yours"):
        discard_draft(draft=draft, person=branch.members[1])
    discard_draft(draft=draft, person=branch.members[0])
    assert not Draft.objects.exists()


def test_a_draft_is_gone_once_handed_in_and_does_not_come_back():
    branch = records.branch(2)
    key = uuid7()
    save(branch, key, "学习")
    record = submit_record(entry=branch.entry(id=key), by=branch.recorder)
    assert not Draft.objects.exists()
    with refused("records.draft-handed-in"):
        save(branch, key, "学习党章", 1)

    # Other drafts are still saved, and so is this one once its record is withdrawn.
    save(branch, uuid7(), "别的")
    withdraw_record(activity=record, by=branch.recorder)
    assert save(branch, key, "学习党章", 2).pk == record.pk


def test_a_draft_has_a_size():
    branch = records.branch(2)
    with refused("records.draft-size"):
        save(branch, uuid7(), "长" * 100_000)
