"""Receive signals: let duties follow the undoing of an import, and let only its step meet a deadline."""

from typing import Any

from django.dispatch import receiver

from taizhang.core.actor import Actor
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.signals import duty_closing
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.signals import import_undone
from taizhang.domain.registers.duty_facts import follow_all_register_facts
from taizhang.domain.registers.imports.writing import get_register_import
from taizhang.domain.registers.models import Deadline
from taizhang.kernel.errors import N_, Refused


@receiver(import_undone, dispatch_uid="taizhang.duties-of-undone-registers")
def follow_undone_import(run: ImportRun, by: Actor, **more: Any) -> None:
    """Reopen the duties that the steps and log rows of a register's import had met."""
    if run.kind == get_register_import().key:
        follow_all_register_facts(by)


@receiver(duty_closing, dispatch_uid="taizhang.deadlines-need-steps")
def refuse_closing_deadline(duty: Duty, **more: Any) -> None:
    """Refuse to close the duty of a register's deadline by hand."""
    if duty.source_id and Deadline.objects.filter(pk=duty.source_id).exists():
        raise Refused(
            N_("This duty is met by a step in a register."), N_("Take the step there."), code="duties.register"
        )
