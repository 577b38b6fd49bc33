"""Run an action as one transaction and write its audit entries last, under one lock."""

import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import partial, wraps
from hashlib import sha256
from itertools import compress
from types import EllipsisType
from typing import Any, ParamSpec, TypeVar
from uuid import UUID

from django.core.serializers.json import DjangoJSONEncoder
from django.db import connection, models, transaction
from django.dispatch import Signal
from django.utils import timezone

from taizhang.core.actor import Actor
from taizhang.core.bulk import insert_many, uuid_array
from taizhang.core.deferred import collect_deferred, set_deferred_aside
from taizhang.core.models import AuditEntry
from taizhang.core.planner import discard_outdated_plans
from taizhang.core.tracking import Changes, track_changes
from taizhang.core.verification import witness
from taizhang.core.verification.audit_trail import Probe, hash_entry, lock_chain, lock_chain_and_probe, read_chain_head
from taizhang.core.verification.digests import write_digests
from taizhang.core.waiting_requests import collect_waiting
from taizhang.kernel.identity import mask_numbers

P = ParamSpec("P")
R = TypeVar("R")

# Sent with the `changes` and `notes` of the outermost action. A receiver may add `consequences`, or raise to undo it.
action_finishing = Signal()
action_committing = Signal()  # sent when an action has changed something and is about to commit

NOTES_AT_ONCE = 2000  # An import notes every row, and the entries of all rows would fill the memory.

_JSON = DjangoJSONEncoder(allow_nan=False, ensure_ascii=False)
_INSERT_SUBJECTS = "INSERT INTO audit_auditsubject (entry_id, subject_id) SELECT %s, unnest(%s::uuid[])"


@dataclass(slots=True)
class Note:
    """What an action records about one subject; `subjects` names others whose history includes it."""

    verb: str
    subject: models.Model | None
    by: Actor
    organization_id: UUID | EllipsisType | None = ...  # by default that of the subject, if it has one
    label: str = ""
    details: dict[str, Any] = field(default_factory=dict)
    subjects: Sequence[UUID] = ()

    def find_organization_id(self) -> UUID | None:
        """Return the organisation that it concerns."""
        if isinstance(self.organization_id, EllipsisType):
            return getattr(self.subject, "organization_id", None)
        return self.organization_id


@dataclass(frozen=True, slots=True)
class Follower:
    """Work that must follow any action on certain rows, and costs other actions no query.

    `probe` builds the condition that an action concerns it, which is evaluated when the audit chain is locked. If it
    holds, `follow` runs as part of the action and returns its own notes. It must not wait for any other lock.
    """

    probe: Callable[[Sequence[Note], Changes], Probe | None]
    follow: Callable[[Sequence[Note], Changes], list[Note]]


_followers: list[Follower] = []
_pending: ContextVar[list[Note] | None] = ContextVar("pending audit notes", default=None)


def action(function: Callable[P, R]) -> Callable[P, R]:
    """Run a function as one act: all or nothing, its notes chained in the same transaction.

    Actions may call actions; the outermost writes the notes of all just before it commits, so that the lock
    on the chain's head is held only for the last inserts. With them it writes the digests of the tracked rows.
    """

    @wraps(function)
    def act(*args: P.args, **values: P.kwargs) -> R:
        return run_action(function, *args, **values)

    return act


def run_action(function: Callable[P, R], /, *args: P.args, **values: P.kwargs) -> R:
    """Run the body of an action, within the outermost action if there is one."""
    if _pending.get() is not None:
        with transaction.atomic(savepoint=False):  # a refusal inside dooms the whole act
            return function(*args, **values)
    notes: list[Note] = []
    token = _pending.set(notes)
    try:
        with collect_waiting(), transaction.atomic():
            with collect_deferred():
                with track_changes() as changes:
                    result = function(*args, **values)
                action_finishing.send(sender=None, changes=changes, notes=notes)
            _finish(notes, changes)
        return result
    finally:
        _pending.reset(token)


@contextmanager
def attempt() -> Iterator[None]:
    """Do something as one act, and take it back with its notes, whatever surrounds it."""
    token = _pending.set([])
    try:
        with collect_waiting() as reports, transaction.atomic(), set_deferred_aside():
            yield
            transaction.set_rollback(True)
            reports.clear()
    finally:
        _pending.reset(token)


@contextmanager
def consequences(changes: Changes, notes: list[Note]) -> Iterator[None]:
    """Add what a receiver of `action_finishing` does meanwhile to the changes and notes of the finishing action.

    The new notes come before all earlier ones, because what is undone later must be the last entry of its action.
    """
    count = len(notes)
    with track_changes(changes):
        yield
    notes[:] = [*notes[count:], *notes[:count]]


def note(notes: Note) -> None:
    """Remember what was done; only inside an action."""
    pending = _pending.get()
    if pending is None:
        raise RuntimeError("An audit note was left outside an action.")
    pending.append(notes)


def list_pending_notes(verb: str) -> list[Note]:
    """List the running action's notes with a verb, which are not in the audit trail yet."""
    return [pending for pending in _pending.get() or () if pending.verb == verb]


def register_follower(follower: Follower) -> None:
    """Let a follower see every action that leaves a note; an app calls this in `ready()`."""
    if follower not in _followers:
        _followers.append(follower)


def audit_kind(subject: models.Model | type[models.Model]) -> str:
    """Return what the trail calls rows of a model: its name, or its `audit_kind` if it was renamed."""
    return str(getattr(subject, "audit_kind", subject._meta.model_name))


def last_entry_number() -> int:
    """Return the number of the last committed action: while it stays the same, no fact has changed."""
    return read_chain_head()[0]


def lock_audit_trail() -> int:
    """Block all other actions from committing until this one ends; return the number of the last committed.

    Only for the end of an action whose result depends on many facts: all others wait meanwhile.
    """
    return lock_chain()[0]


def _finish(notes: list[Note], changes: Changes) -> None:
    """Write the entries and the digests of one act, and tell the witness once they are committed."""
    written_rows = sum(len(table.before) for table in changes.values())
    if not notes and not written_rows:
        return
    discard_outdated_plans(written_rows)  # Locking the chain checks the foreign keys.
    head = _write(notes, _lock_and_follow(notes, changes))
    digests = write_digests(changes, head)
    at = notes[-1].by.at if notes else timezone.now()
    transaction.on_commit(partial(witness.add_line, at, head, digests[-1] if digests else None))
    action_committing.send(sender=None)


def _lock_and_follow(notes: list[Note], changes: Changes) -> tuple[int, str]:
    """Lock the chain, run the followers that the act concerns, and return the head of the chain."""
    probes = {follower: probe for follower in _followers if notes and (probe := follower.probe(notes, changes))}
    head, answers = lock_chain_and_probe(list(probes.values()))
    for follower in compress(probes, answers):
        with track_changes(changes):
            # They come first, because what is undone later must be the last entry of its action.
            notes[:0] = follower.follow(notes, changes)
    return head


def _write(notes: list[Note], head: tuple[int, str]) -> tuple[int, str]:
    """Number, chain and insert the notes of one act; return the number and the hash of the last entry."""
    for start in range(0, len(notes), NOTES_AT_ONCE):
        head = _write_batch(notes[start : start + NOTES_AT_ONCE], head)
    return head


def _write_batch(notes: list[Note], head: tuple[int, str]) -> tuple[int, str]:
    number, previous = head
    entries = []
    for place, note_ in enumerate(notes, start=1):
        entry = _entry(number + place, note_)
        entry.previous_hash = previous
        entry.hash = hash_entry(entry, previous)
        previous = entry.hash
        entries.append(entry)
    insert_many(AuditEntry, entries)
    for entry, note_ in zip(entries, notes, strict=True):
        if note_.subjects:
            with connection.cursor() as cursor:
                cursor.execute(_INSERT_SUBJECTS, [entry.number, uuid_array(note_.subjects)])
    return number + len(notes), previous


def _entry(number: int, note_: Note) -> AuditEntry:
    """Build the entry of a note, not chained yet."""
    subject = note_.subject
    return AuditEntry(
        number=number,
        at=note_.by.at,
        actor_id=note_.by.person_id,
        actor_name=note_.by.name,
        channel=note_.by.channel.value,
        verb=note_.verb,
        subject_kind=audit_kind(subject) if subject is not None else "",
        subject_id=subject.pk if subject is not None and isinstance(subject.pk, UUID) else None,
        subject_label=mask_numbers(note_.label or (str(subject) if subject is not None else ""))[:300],
        organization_id=note_.find_organization_id(),
        details=_normalize_details(
            note_.details | _hash_subjects(note_.subjects) | ({"key": note_.by.key} if note_.by.key else {})
        ),
    )


def _hash_subjects(subjects: Sequence[UUID]) -> dict[str, str]:
    """Hash the other records an entry is about, stored in rows that no hash of the chain covers."""
    text = " ".join(sorted(str(subject) for subject in subjects))
    return {"subjects_sha256": sha256(text.encode()).hexdigest()} if subjects else {}


def _normalize_details(details: dict[str, Any]) -> dict[str, Any]:
    """Return details as the database returns them, so that their hash stays valid: text keys, no binary fractions.

    Identity and telephone numbers typed within other text are masked in what is kept permanently.
    """
    text = _JSON.encode(details)
    plain: dict[str, Any] = json.loads(text, parse_float=str)
    return _masked(plain) if mask_numbers(text) != text else plain


def _masked(value: Any) -> Any:
    if isinstance(value, dict):
        return {mask_numbers(name): _masked(part) for name, part in value.items()}
    if isinstance(value, list):
        return [_masked(part) for part in value]
    return mask_numbers(value) if isinstance(value, str) else value
