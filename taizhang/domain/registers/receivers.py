"""Receive signals: keep duties, turns and the meetings of steps up to date."""

from collections.abc import Sequence
from typing import Any

from django.dispatch import receiver

from taizhang.core.actions import Note, action_finishing
from taizhang.core.actor import Actor
from taizhang.core.tracking import Changes
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.signals import duty_closing
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.signals import day_begun, import_undone, tree_changed
from taizhang.domain.procedures.roster.actions.entries import follow_everybody, follow_organizations, follow_roster
from taizhang.domain.procedures.transfers.actions.roster_transfers import follow_transfers
from taizhang.domain.records.models import Activity
from taizhang.domain.records.signals import false_records_changed
from taizhang.domain.registers.actions.effects.turns import follow_changes
from taizhang.domain.registers.actions.steps.meetings import follow_records
from taizhang.domain.registers.actions.upkeep import follow_all_turns, follow_day, follow_tree
from taizhang.domain.registers.imports.writing import get_register_import
from taizhang.domain.registers.models import Deadline
from taizhang.domain.registers.steps.duty_facts import follow_all_register_facts
from taizhang.kernel.errors import N_, Refused

VERBS = ("records.revise", "records.withdraw", "records.return", "records.recall")


@receiver(import_undone, dispatch_uid="taizhang.duties-of-undone-registers")
def follow_undone_import(run: ImportRun, by: Actor, **more: Any) -> None:
    """Reopen the duties that the steps and log rows of a register's import had met."""
    if run.kind == get_register_import().key:
        follow_all_register_facts(by)
    else:
        follow_organizations(by)
        follow_all_turns(by=by)  # The tree may be another again.


@receiver(action_finishing, dispatch_uid="taizhang.turns-of-changed-entries")
def follow_action(changes: Changes, notes: list[Note], **_signal: Any) -> None:
    """Let entries and turns follow every action, so that none has to remember them."""
    if notes:
        follow_roster(changes, notes)
        follow_transfers(changes, notes)
        follow_changes(changes, notes)


@receiver(tree_changed, dispatch_uid="taizhang.turns-in-a-changed-tree")
def follow_changed_tree(by: Actor, **_signal: Any) -> None:
    """Pass turns and deadlines to their new owners."""
    follow_organizations(by)
    follow_tree(by)


@receiver(day_begun, dispatch_uid="taizhang.turns-of-a-new-day")
def follow_new_day(by: Actor, **_signal: Any) -> None:
    """Let lights ask for what time alone has made necessary."""
    follow_everybody(by)
    follow_day(by)


@receiver(duty_closing, dispatch_uid="taizhang.deadlines-need-steps")
def refuse_closing_deadline(duty: Duty, **more: Any) -> None:
    """Refuse to close the duty of a register's deadline by hand."""
    if duty.source_id and Deadline.objects.filter(pk=duty.source_id).exists():
        raise Refused(
            N_("This duty is met by a step in a register."), N_("Take the step there."), code="duties.register"
        )


@receiver(action_finishing, dispatch_uid="taizhang.meetings-of-steps")
def follow_changed_records(notes: Sequence[Note], **more: Any) -> None:
    """Compare steps with the records that an action has changed."""
    if keys := {note.subject.pk for note in notes if note.subject and note.verb in VERBS}:
        follow_records(keys, notes[-1].by)


@receiver(false_records_changed, dispatch_uid="taizhang.false-meetings-of-steps")
def follow_named_records(records: Sequence[Activity], by: Actor, **more: Any) -> None:
    """Compare steps with the records that a finding has named or cleared."""
    follow_records({record.pk for record in records}, by)
