"""Define how the to-do page lists the user's past decisions, which come from their audit entries."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, TypeVar
from uuid import UUID

from django.db.models import Exists, Model, OuterRef, Q, QuerySet
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy
from django_stubs_ext import StrPromise

from taizhang.core.inputs import Reason
from taizhang.core.models import AuditEntry
from taizhang.web.ui.pages import PageRequest

M = TypeVar("M", bound=Model)
APPROVED = pgettext_lazy("decided", "Approved")
SENT_BACK = pgettext_lazy("decided", "Sent back")
OBJECTION_ANSWERED = _("Answer to an objection")
KINDS: dict[str, "PastKind"] = {}


@dataclass(frozen=True, slots=True)
class Outcome:
    """The label under which the to-do page lists past decisions that were logged with one audit verb.

    `undone_by` is the audit verb that undoes such a decision. An undone decision is pending again, so it is no longer
    listed.
    """

    label: StrPromise
    undone_by: str = ""  # The audit verb that undoes the decision.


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
    decides_records: bool = False  # Whether a decision also approves or returns records, which are then not listed.


def register_past_kind(code: str, kind: PastKind) -> None:
    """Register a kind of past decision for the to-do page."""
    KINDS[code] = kind


def is_about(subjects: QuerySet[Any, Any], field: str = "pk") -> Q:
    """Build the condition that an audit entry's `subject_id` equals `field` of a row in `subjects`."""
    return Q(Exists(subjects.filter(**{field: OuterRef("subject_id")})))


def load_subjects(subjects: QuerySet[M, Any], entries: Sequence[AuditEntry]) -> list[tuple[AuditEntry, Any]]:
    """Pair each audit entry with the row of `subjects` that it is about."""
    rows = subjects.in_bulk({entry.subject_id for entry in entries})
    return [(entry, rows[entry.subject_id]) for entry in entries]


def describe_objection(upheld: bool | None) -> str:
    """Return the label for an upheld or dismissed objection, or "" if `upheld` is None."""
    if upheld is None:
        return ""
    return str(_("Objection upheld") if upheld else _("Objection not upheld"))
