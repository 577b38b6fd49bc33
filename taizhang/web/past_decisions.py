"""What the to-do page shows of the reader's past decisions. They are read from the reader's own audit entries."""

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
    """What an audit verb means for the reader. A decision that was undone waits again, and is no longer listed."""

    label: StrPromise
    undone_by: str = ""  # a verb


@dataclass(frozen=True, slots=True)
class Undoing:
    """The address of the existing view that undoes a decision, and the reason that it asks for."""

    url: str
    reason: Reason | None = None


@dataclass(frozen=True, slots=True)
class Matter:
    """The subject of one audit entry, as it stands now."""

    name: str
    url: str
    organization_id: UUID | None = None  # if the name does not say whose it is
    undoing: Undoing | None = None
    undoing_of_all: Undoing | None = None  # of all that the same form decided, if that was more than this
    outcome: str = ""  # if the verb alone does not tell it


@dataclass(frozen=True, slots=True)
class PastKind:
    """The decisions about one model.

    `outcomes` maps audit verbs. If a form left several about one subject, the first of them names the decision.
    `select` builds the condition that the reader may still open the subject of an entry. `describe` gives a matter
    for each of some entries, in their order, and may run a fixed number of queries.
    """

    outcomes: Mapping[str, Outcome]
    select: Callable[[PageRequest], Q]
    describe: Callable[[PageRequest, Sequence[AuditEntry]], Iterable[Matter]]


def register_past_kind(code: str, kind: PastKind) -> None:
    """Add the decisions of a module."""
    KINDS[code] = kind


def is_about(subjects: QuerySet[Any, Any], field: str = "pk") -> Q:
    """Build the condition that an audit entry is about one of some rows, or about what one of their fields names."""
    return Q(Exists(subjects.filter(**{field: OuterRef("subject_id")})))


def load_subjects(subjects: QuerySet[M, Any], entries: Sequence[AuditEntry]) -> list[tuple[AuditEntry, Any]]:
    """Pair each entry with its subject."""
    rows = subjects.in_bulk({entry.subject_id for entry in entries})
    return [(entry, rows[entry.subject_id]) for entry in entries]


def describe_objection(upheld: bool | None) -> str:
    """Say how an objection was answered."""
    if upheld is None:
        return ""
    return str(_("Objection upheld") if upheld else _("Objection not upheld"))
