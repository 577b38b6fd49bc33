"""Withdraw a register, or its latest version, that was published by mistake."""

from django.utils.translation import gettext

from taizhang.core.actions import Note, action, lock_audit_trail, note
from taizhang.core.actor import Actor
from taizhang.core.reasons import REGISTER_REASON, require_reason
from taizhang.domain.duties.actions.decisions import drop_decisions
from taizhang.domain.duties.models import Duty
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.notices.actions.notifications import withdraw_notices
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.domain.registers.actions.effects.sealing import replace_sealed_names
from taizhang.domain.registers.actions.versions.publication import is_correction, refuse_losses, update_rollovers
from taizhang.domain.registers.actions.versions.succession import move_entries_to_version
from taizhang.domain.registers.models import Deadline, Entry, Layout, Register, Rollover, StepTaken
from taizhang.domain.registers.versions.stored_values import Succession
from taizhang.domain.reports.actions.templates import withdraw_template
from taizhang.domain.reports.models import Template
from taizhang.domain.reviews.actions.transitions import apply_moves
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.workflow import Move


@action
def withdraw_register(*, code: str, because: str, by: Actor) -> Register | None:
    """Withdraw the latest version of a register, with a reason, and return the version that remains.

    The previous version applies again, and values that the latest one converted are converted back. A first version
    without entries is deleted, which frees its code, and None is returned. A first version with entries ends today and
    stays readable.
    """
    lock_audit_trail()  # The lock prevents another version or entry from being saved in the meantime.
    because = require_reason(because, REGISTER_REASON)
    versions: list[Register] = list(Register.objects.select_for_update().filter(code=code).order_by("-version")[:2])
    if not versions or versions[0].withdrawn_at is not None:
        raise Refused(
            N_("There is no register “{name}” that could be withdrawn."),
            N_("Choose one from the list of registers."),
            code="registers.withdrawn",
            name=code,
        )
    latest = versions[0]
    earlier = versions[1] if len(versions) > 1 else None
    note(Note("registers.withdraw", latest, by, details={"code": code, "version": latest.version, "because": because}))
    if earlier is not None:
        _return_to(earlier, Succession(earlier.definition, [latest], by.on, is_correction(latest)), by)
        latest.delete()
        replace_sealed_names(by=by)
        update_rollovers(earlier, by.on)
        return earlier
    _cancel_imports(code, by)
    withdraw_notices(kind=Kind.REGISTER_ISSUED, about_ids=[latest.pk])
    Rollover.objects.filter(register_code=code).delete()
    if not Entry.objects.of(code).exists():
        Layout.objects.filter(register_code=code).delete()
        for template in Template.objects.of_register(code).in_use():
            withdraw_template(template=template, by=by)
        latest.delete()
        return None
    _end(latest, because, by)
    return latest


def _return_to(earlier: Register, succession: Succession, by: Actor) -> None:
    """Move all entries of a withdrawn version back to the version `earlier`, including newly added ones."""
    refuse_losses(succession)
    move_entries_to_version(earlier, succession, by)
    succession.entries.update(register=earlier)  # This also moves the removed entries whose values do not fit.


def _end(register: Register, because: str, by: Actor) -> None:
    """Mark a register as withdrawn and ended today, and cancel its open duties and waiting steps."""
    register.withdrawn_at = by.at
    register.withdrawn_by_name = by.name
    register.withdrawn_because = because
    register.starts_on = min(register.starts_on, by.on)
    register.ends_on = min(register.ends_on, by.on)
    register.save()
    deadlines = Deadline.objects.filter(entry__register_code=register.code).values("pk")
    owed = Duty.objects.filter(source_id__in=deadlines, waiver=None, fulfilment=None)
    drop_decisions(decision_ids=owed.source_ids(), because=because, by=by)
    waiting = StepTaken.objects.waiting().filter(entry__register_code=register.code)
    submissions = Submission.objects.filter(subject_id__in=waiting.values("pk")).values_list("pk", flat=True)
    apply_moves(submission_ids=list(submissions), move=Move.WITHDRAW, by=by)
    waiting.update(removed_at=by.at, removed_because=because)


def _cancel_imports(code: str, by: Actor) -> None:
    """Cancel the previewed imports into the register `code` that have not been applied yet."""
    for run in ImportRun.objects.filter(kind="register", state=ImportState.PREVIEWED, answers__register=code):
        import_runs.cancel(run=run, by=by)


def describe_withdrawal(code: str, remaining: Register | None) -> str:
    """Return the message that tells the user what remains after a register version was withdrawn."""
    if remaining is None:
        return gettext("The register has been withdrawn. The code “%(code)s” is free again.") % {"code": code}
    if remaining.withdrawn_at is not None:
        return gettext("“%(title)s” has ended. Its entries can still be read.") % {"title": remaining.title_zh}
    return gettext("Version %(version)s of “%(title)s” applies again.") % {
        "version": remaining.version,
        "title": remaining.title_zh,
    }
