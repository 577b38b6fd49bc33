"""Define how the to-do page lists the user's past decisions, which come from their audit entries."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.db.models import Exists, Model, OuterRef, Q, QuerySet
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy
from django_stubs_ext import StrPromise

from taizhang.core.inputs import Reason
from taizhang.core.models import AuditEntry
from taizhang.web.ui.pages import PageRequest

APPROVED = pgettext_lazy("decided", "Approved")
SENT_BACK = pgettext_lazy("decided", "Sent back")
ANSWERED = pgettext_lazy("decided", "Answered")
CLOSED = pgettext_lazy("decided", "Closed")
COMPLETED = pgettext_lazy("decided", "Completed")
SUBMITTED = pgettext_lazy("decided", "Submitted")
VOTING_OPENED = pgettext_lazy("ballot", "Open voting")
VOTING_CLOSED = pgettext_lazy("ballot", "Close voting")
OBJECTION_ANSWERED = _("Answer to an objection")
KINDS: dict[str, PastKind] = {}


@dataclass(frozen=True, slots=True)
class Outcome:
    """The label under which the to-do page lists past decisions that were logged with one audit verb.

    `undone_by` is the audit verb that undoes such a decision. An undone decision is pending again, so it is no longer
    listed.
    """

    label: StrPromise
    undone_by: str = ""  # The audit verb that undoes the decision.
    # Whether the decision also approves, returns or corrects records. Those are then not listed by themselves.
    covers_records: bool = False


@dataclass(frozen=True, slots=True)
class UndoLink:
    """The URL of the view that undoes a decision, and the reason that the view asks for."""

    url: str
    reason: Reason | None = None


@dataclass(frozen=True, slots=True)
class Matter:
    """The current name, link and undo options of the record that a past decision was about."""

    name: str
    url: str
    organization_id: UUID | None = None  # Set if `name` does not identify the organisation.
    undoing: UndoLink | None = None
    # Undoes everything that the same form submission decided, if that was more than this matter.
    undoing_of_all: UndoLink | None = None
    outcome: str = ""  # A label for the outcome, if the audit verb alone does not give it.


@dataclass(frozen=True, slots=True)
class PastKind:
    """The definition of how the to-do page lists a user's past decisions about the objects of one model.

    `outcomes` maps audit verbs to their labels. If one submission logged several verbs about an object, the first verb
    names the decision. `select` builds a filter for the audit entries whose object the user may still open. `describe`
    returns a `Matter` for each audit entry, in order, and may run a fixed number of queries.
    """

    outcomes: Mapping[str, Outcome]
    select: Callable[[PageRequest], Q]
    describe: Callable[[PageRequest, Sequence[AuditEntry]], Iterable[Matter]]


def register_past_kind(code: str, kind: PastKind) -> None:
    """Register a kind of past decision for the to-do page."""
    KINDS[code] = kind


def build_plain_kind(
    outcomes: Mapping[str, Outcome],
    find_subjects: Callable[[PageRequest], QuerySet[Any, Any]],
    describe_one: Callable[[AuditEntry, Any], Matter],
) -> PastKind:
    """Build a `PastKind` whose decisions can each be described from the audit entry and its subject alone.

    `find_subjects` returns the rows that the user may open.
    """

    def describe(request: PageRequest, entries: Sequence[AuditEntry]) -> list[Matter]:
        return [describe_one(entry, row) for entry, row in load_subjects(find_subjects(request), entries)]

    return PastKind(outcomes, lambda request: is_about(find_subjects(request)), describe)


def is_about(subjects: QuerySet[Any, Any], field: str = "pk") -> Q:
    """Build the condition that an audit entry's `subject_id` equals `field` of a row in `subjects`."""
    return Q(Exists(subjects.filter(**{field: OuterRef("subject_id")})))


def load_subjects[M: Model](subjects: QuerySet[M, Any], entries: Sequence[AuditEntry]) -> list[tuple[AuditEntry, Any]]:
    """Pair each audit entry with the row of `subjects` that it is about."""
    rows = subjects.in_bulk({entry.subject_id for entry in entries})
    return [(entry, rows[entry.subject_id]) for entry in entries]


def describe_objection(upheld: bool | None) -> str:
    """Return the label for an upheld or dismissed objection, or "" if `upheld` is None."""
    if upheld is None:
        return ""
    return str(_("Objection upheld") if upheld else _("Objection not upheld"))
