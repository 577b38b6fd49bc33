"""Change a register on its page: each change is published as its next version, which all entries follow."""

from django.utils.translation import gettext

from taizhang.core.actions import action, lock_audit_trail
from taizhang.core.actor import Actor
from taizhang.domain.registers.actions.publishing import publish_register
from taizhang.domain.registers.actions.withdrawal import withdraw_register
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.drafting.revisions import Revision
from taizhang.domain.registers.models import Entry, Register, StepTaken
from taizhang.kernel.errors import N_, Refused


@action
def revise_register(*, revision: Revision, by: Actor) -> Register:
    """Publish the changes as the next version; without any, return the present one."""
    lock_audit_trail()  # neither another version nor an entry comes between
    latest = _require_latest(revision.earlier.code, revision.earlier.version)
    if not revision.has_changes:
        return latest
    if Entry.objects.of(latest.code).standing().exclude(register=latest).exists():
        raise Refused(
            N_("Some entries of this register keep an earlier version of it."),
            N_("Edit the definition directly: there you choose whether they follow the new one."),
            code="registers.kept-version",
        )
    definition = revision.build()
    _refuse_taken_steps(revision.earlier, definition)
    return publish_register(definition=definition, by=by)


@action
def undo_revision(*, code: str, version: int, by: Actor) -> None:
    """Let the version before count again, unless another one has followed."""
    lock_audit_trail()
    _require_latest(code, version)
    if not Register.objects.filter(code=code, version__lt=version).exists():
        raise Refused(
            N_("This is the first version of the register."),
            N_("Change its settings, or withdraw the register."),
            code="registers.first-version",
        )
    withdraw_register(code=code, because=gettext("The change of its settings was undone."), by=by)


def _require_latest(code: str, version: int) -> Register:
    latest = Register.objects.filter(code=code).order_by("-version").first()
    if latest is None or latest.version != version or latest.withdrawn_at is not None:
        raise Refused(
            N_("This register was withdrawn, or another version of it has been published."),
            N_("Open its settings again. A version that begins later is changed by editing the definition directly."),
            code="registers.overtaken",
        )
    return latest


def _refuse_taken_steps(earlier: RegisterDefinition, definition: RegisterDefinition) -> None:
    removed = earlier.steps.keys() - definition.steps.keys()
    entries = Entry.objects.of(earlier.code).standing()
    if taken := StepTaken.objects.standing().filter(entry__in=entries.values("pk"), step__in=removed).first():
        raise Refused(
            N_("“{step}” has been entered for some entries, so it cannot be removed."),
            N_("Keep the step; you can rename it."),
            code="registers.lost-steps",
            step=earlier.steps[taken.step].label,
        )
