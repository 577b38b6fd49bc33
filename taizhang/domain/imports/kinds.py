"""What a kind of import gives the engine, and the kinds that are registered."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path
from typing import Any
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.import_questions import Answers
from taizhang.domain.imports.cells import ImportScope
from taizhang.domain.imports.table_views import Options, Protection, TableView
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import BLANK_FORM
from taizhang.kernel.errors import N_, Refused

Step = Callable[[], None]  # `write` calls it for each row, which reports progress and notices a cancellation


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
    combines: tuple[str, ...] = ()  # the kinds whose files it takes together, as one archive made by `pack_files`


# The kinds by their keys. An app adds its own in `ready()`.
IMPORT_KINDS: dict[str, ImportKind] = {}


def get_import_kind(kind: str) -> ImportKind:
    """Return the import kind with a key; refuse an unknown one."""
    if kind not in IMPORT_KINDS:
        raise unknown_kind_error(kind)
    return IMPORT_KINDS[kind]


def unknown_kind_error(kind: str) -> Refused:
    """Return the refusal of a kind of file that cannot be imported here.

    It names the private kinds apart from the others, because the general page and the API do not take them.
    """
    return Refused(
        N_("You cannot import files of the kind “{kind}”."),
        N_("Choose one of these: {kinds}. These are imported on their own pages: {private_kinds}."),
        code="imports.kind",
        kind=kind,
        kinds=sorted(key for key in IMPORT_KINDS if not IMPORT_KINDS[key].private),
        private_kinds=sorted(key for key in IMPORT_KINDS if IMPORT_KINDS[key].private),
    )


def list_private_kinds() -> list[str]:
    """Return the keys of the kinds whose runs only their uploaders see, on pages of their own."""
    return [BLANK_FORM, *(key for key, kind in IMPORT_KINDS.items() if kind.private)]


def is_packed(run: ImportRun) -> bool:
    """Return whether the stored file of a run is an archive of the files that were uploaded together."""
    return run.kind in IMPORT_KINDS and bool(IMPORT_KINDS[run.kind].combines)
