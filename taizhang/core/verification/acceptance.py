"""Accept rows that were changed past the program, once it is known why, so that later changes stand out again."""

from collections.abc import Sequence
from functools import partial
from uuid import UUID

from django.db import transaction

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.discrepancy import Discrepancy
from taizhang.core.verification import witness
from taizhang.core.verification.digests import restart_digests
from taizhang.kernel.errors import N_, Refused

UUID_LENGTH = 36


@action
def accept_rows(*, discrepancies: Sequence[Discrepancy], because: str, by: Actor) -> None:
    """Take the tracked rows and the end of the trail as they are; the entry is about the rows that differed."""
    if not because.strip():
        raise Refused(
            N_("Changes made directly in the database can only be accepted with a reason."),
            N_("Say who made them and why. The audit trail records the reason."),
            code="audit.no-reason",
        )
    restart_digests()
    transaction.on_commit(partial(witness.set_aside, by.at))
    keys = sorted({UUID(discrepancy.key) for discrepancy in discrepancies if len(discrepancy.key) == UUID_LENGTH})
    details = {"because": because.strip(), "count": len(discrepancies)}
    note(Note("audit.accept", None, by, details=details, subjects=keys))
