"""Keep what sealed registers hold out of the audit trail, for readers who may not open them.

The trail cannot be changed, and it has reasons as they were typed, names of papers and, in earlier entries, names.
"""

import re
from collections.abc import Sequence
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet
from django.utils.translation import gettext

from taizhang.core.models import AuditEntry, AuditSubject
from taizhang.domain.duties.models import Duty
from taizhang.domain.procedures.admission.actions.expiry import CLEAR
from taizhang.domain.registers.actions.effects.deadlines import SUBJECT
from taizhang.domain.registers.catalogue.sealing import (
    BEFORE_STEP,
    NUMBERED_LABEL,
    find_sealed_versions,
    is_sealed,
    name_openly,
)
from taizhang.domain.registers.models import Deadline, Entry, StepTaken
from taizhang.domain.reviews.models import Submission
from taizhang.web.history.cleared import withhold_cleared_names
from taizhang.web.registers.lookups import find_readable_entries, note_look
from taizhang.web.ui.pages import PageRequest

# Kinds of subjects.
DUTY = "duty"
ENTRY = "entry"
PAPER = "evidence"
PERSON = "person"
SUBMISSION = "submission"
LAPSE = "duties.drop"
OPEN_DETAILS = frozenset(
    {
        *("count", "days", "fields", "files", "key", "kind", "log", "logs", "on", "registers", "step", "steps"),
        *("institution", "occurrence", "subject"),
    }
)


def seal(request: PageRequest, entries: Sequence[AuditEntry]) -> None:
    """Take names and typed words out of loaded audit entries that tell of what the reader may not open."""
    _withhold_expired(entries)
    withhold_cleared_names(entries)
    keys = _find_concerned(entries)
    if not keys or not find_sealed_versions():
        return
    rows = Entry.objects.select_related("register").in_bulk(set(keys.values()))
    sealed = [row for row in rows.values() if is_sealed(row.register_id)]
    readable = find_readable_entries(request).filter(pk__in=[each.pk for each in sealed if not each.cleared_on])
    opened = set(readable.values_list("pk", flat=True))
    note_look(request, [each for each in sealed if each.pk in opened])
    for entry in entries:
        key = keys.get(entry.number)
        if key is None or key in opened:
            continue
        if key not in rows:  # its import was undone, so nothing tells in which register it was
            _withhold(entry, gettext("An entry that no longer exists"))
        elif is_sealed(rows[key].register_id):
            _withhold(entry, name_openly(rows[key]))


def match_withheld() -> Q:
    """Return a condition for the audit entries whose labels are withheld, so that no search finds them by these."""
    sealed = list(find_sealed_versions())
    if not sealed:
        return Q(pk__in=[])
    steps = StepTaken.objects.filter(entry__register__in=sealed)
    papers = steps.filter(files__isnull=False).values("files")
    unsealed = Entry.objects.exclude(register__in=sealed).values("pk")
    duties = Duty.objects.filter(source_id__in=Deadline.objects.filter(entry__register__in=sealed).values("pk"))
    submissions = Submission.objects.filter(subject_id__in=steps.values("pk"))
    return (
        (Q(subject_kind=ENTRY) & ~Q(subject_id__in=unsealed))
        | Q(subject_kind=PAPER, subject_id__in=papers)
        | Q(subject_id__in=_find_expired().values("subject_id"))
        | Q(subject_kind=DUTY, subject_id__in=duties.values("pk"))
        | Q(subject_kind=SUBMISSION, subject_id__in=submissions.values("pk"))
    )


def _find_expired() -> QuerySet[AuditSubject]:
    return AuditSubject.objects.filter(entry__verb=CLEAR)


def _withhold_expired(entries: Sequence[AuditEntry]) -> None:
    """Withhold from every reader what the trail says about deleted applicants and their files."""
    keys = [entry.subject_id for entry in entries if entry.subject_id and entry.subject_kind in (PERSON, PAPER)]
    expired = set(_find_expired().filter(subject_id__in=keys).values_list("subject_id", flat=True))
    for entry in entries:
        if entry.subject_id in expired:
            _withhold(entry, gettext("Details cleared"))


def _may_name_entry(entry: AuditEntry) -> bool:
    """Check whether an audit entry is about a duty whose title began with a name, and not with a number."""
    label = entry.subject_label
    return entry.subject_kind == DUTY and BEFORE_STEP in label and not re.search(NUMBERED_LABEL, label)


def _withhold(entry: AuditEntry, label: str) -> None:
    if entry.subject_kind in (ENTRY, PAPER, PERSON) or entry.details.get("kind") == SUBJECT or _may_name_entry(entry):
        entry.subject_label = label
    entry.details = {name: value for name, value in entry.details.items() if name in OPEN_DETAILS or "sha256" in name}


def _find_concerned(entries: Sequence[AuditEntry]) -> dict[int, UUID]:
    """Return by their numbers of which entry of a register audit entries tell: itself, a step, a paper or a duty."""
    papers = {entry.number: entry.subject_id for entry in entries if entry.subject_kind == PAPER}
    duties = {entry.number: entry.subject_id for entry in entries if entry.verb == LAPSE or _may_name_entry(entry)}
    steps = {
        entry.number: UUID(entry.details["subject"])
        for entry in entries
        if entry.subject_kind == SUBMISSION and entry.details.get("kind") == SUBJECT
    }
    deadlines = _follow(duties, Duty.objects.exclude(source_id=None), "pk", "source_id")
    return {
        **{entry.number: entry.subject_id for entry in entries if entry.subject_kind == ENTRY and entry.subject_id},
        **_follow(papers, StepTaken.objects, "files", "entry_id"),
        **_follow(steps, StepTaken.objects, "pk", "entry_id"),
        **_follow(deadlines, Deadline.objects, "pk", "entry_id"),
    }


def _follow(keys: dict[int, Any], rows: Any, column: str, to: str) -> dict[int, UUID]:
    """Replace identifiers in one column of some rows by those in another; without any there is no query."""
    found = dict(rows.filter(**{f"{column}__in": list(keys.values())}).values_list(column, to))
    return {number: found[key] for number, key in keys.items() if key in found}
