"""Do what a file says in one transaction, which an import keeps and a preview takes back."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path
from typing import Any
from uuid import UUID

from django.db import IntegrityError, transaction

from taizhang.core.actor import Actor
from taizhang.core.import_questions import Answers
from taizhang.domain.imports.cells import ImportScope
from taizhang.domain.imports.table_views import Options, Protection, TableView
from taizhang.kernel.errors import N_, Refused

Step = Callable[[], None]
COUNTED = ("added", "changed", "unchanged")


@dataclass(frozen=True, slots=True)
class ImportSummary:
    """The details of an import for the audit trail, and the other subjects whose history includes it."""

    details: dict[str, Any] = field(default_factory=dict)
    about: list[UUID] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class ImportKind:
    """A kind of file, and the steps that import it.

    `read` gives a reading (rows, faults, questions, notes, layout), `plan` what it would do (added, changed,
    unchanged), `write` does that and returns what the audit trail keeps, and `show` says how each table was read.
    """

    key: str
    read: Callable[[Path, date, bool, Answers], Any]
    plan: Callable[[Any, ImportScope, Actor, bool], Any]
    write: Callable[[Any, Actor, Step], ImportSummary]
    show: Callable[[Any], Sequence[TableView]]
    built_on_by: tuple[str, ...] = ()  # verbs of acts that rest on what it wrote, and so end its undoing
    meanings: Callable[[Any], Options] | None = None  # by the reading: for columns of sheets without a table
    unread: Protection = Protection.USUAL  # of left-out columns and rows, and of sheets without a table
    takes_any_export: bool = False  # lists that this system exported are read like other files
    private: bool = False  # it has its own pages, only its uploader sees a run, and its file waits for one day
    undo: Callable[[Mapping[str, Any], Actor], object] | None = None  # by its summary's details; no rows are logged
    recall: Callable[[Actor], Answers] | None = None  # the answers that hold for an importer's files of any layout
    is_checked_by_plan: bool = False  # `write` can refuse nothing that `plan` has passed, so a preview leaves it out


@dataclass(frozen=True, slots=True)
class Written:
    """What writing a file has done: its numbers, its tables, and what the audit trail keeps."""

    reading: Any
    counts: dict[str, int]
    views: Sequence[TableView]
    summary: ImportSummary


class TakenBack(Exception):
    """Takes back what was written."""


def write_file(about: ImportKind, reading: Any, where: ImportScope, by: Actor, step: Step) -> Written:
    """Compare a file with the register and do what it says; a row that is refused meanwhile is a fault of the file."""
    plan = about.plan(reading, where, by, True)
    reading = getattr(plan, "reading", reading)
    summary = ImportSummary()
    faults = len(reading.faults)
    try:
        with transaction.atomic():
            summary = about.write(plan, by, step)
    except Refused:
        if len(reading.faults) == faults:  # it is about no single row
            raise
    except IntegrityError as error:
        raise _contradiction_error() from error
    counts = {key: len(getattr(plan, key)) for key in COUNTED}
    return Written(reading, counts, about.show(plan), summary)


def _contradiction_error() -> Refused:
    return Refused(
        N_("These rows contradict what the register already has, so the database did not take them."),
        N_(
            "Upload fewer rows to find the one that is wrong, or send the file to the operator: the log has the reason."
        ),
        code="imports.contradiction",
    )
