"""Receive signals: follow the changes of records to which steps point."""

from collections.abc import Sequence
from typing import Any

from django.dispatch import receiver

from taizhang.core.actions import Note, action_finishing
from taizhang.core.actor import Actor
from taizhang.domain.records.models import Activity
from taizhang.domain.records.signals import false_records_changed
from taizhang.domain.registers.actions.steps.meetings import follow_records

VERBS = ("records.revise", "records.withdraw", "records.return", "records.recall")


@receiver(action_finishing, dispatch_uid="taizhang.meetings-of-steps")
def follow_changed_records(notes: Sequence[Note], **more: Any) -> None:
    """Compare steps with the records that an action has changed."""
    if keys := {note.subject.pk for note in notes if note.subject and note.verb in VERBS}:
        follow_records(keys, notes[-1].by)


@receiver(false_records_changed, dispatch_uid="taizhang.false-meetings-of-steps")
def follow_named_records(records: Sequence[Activity], by: Actor, **more: Any) -> None:
    """Compare steps with the records that a finding has named or cleared."""
    follow_records({record.pk for record in records}, by)
