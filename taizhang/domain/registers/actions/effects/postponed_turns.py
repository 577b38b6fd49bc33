"""Leave the turns (who must act next) of a large import's new entries to a job, so that its user need not wait.

The job is queued in the import's transaction, so it survives a restart. Only imports through a page are concerned:
a program that calls the API or a command may read the to-do lists as soon as its import is done.
"""

from collections.abc import Sequence

from django.conf import settings
from procrastinate.contrib.django import app
from procrastinate.contrib.django.models import ProcrastinateJob
from procrastinate.jobs import Status

from taizhang.core.actions import Note
from taizhang.core.actor import Channel
from taizhang.core.tracking import Changes
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.models import Entry

JOB = "taizhang.config.jobs.store_imported_turns"
FEWEST_ENTRIES = 1000  # The turns of fewer entries take less than half a second.


def postpone_turns(changes: Changes, notes: Sequence[Note]) -> set[str]:
    """Queue the job if the action is a large import through a page, and return the ids of the entries left to it.

    Existing entries are never left to the job, because their stored turns would be wrong in the meantime.
    """
    entries = changes.get(Entry._meta.db_table)
    applied = next(filter(_is_import_through_page, notes), None)
    # A demo runs no jobs.
    if entries is None or applied is None or applied.subject is None or settings.DEMO_MARK.exists():
        return set()
    added = entries.before.keys() - entries.earlier.keys()
    if len(added) < FEWEST_ENTRIES:
        return set()
    app.configure_task(JOB).defer(run=str(applied.subject.pk), added_at=applied.by.at.isoformat())
    return added


def has_postponed_turns(run: ImportRun) -> bool:
    """Check whether the to-do items of the entries that `run` imported are still to come."""
    unfinished = (Status.TODO.value, Status.DOING.value)
    return bool(ProcrastinateJob.objects.filter(task_name=JOB, status__in=unfinished, args__run=str(run.pk)).exists())


def _is_import_through_page(note: Note) -> bool:
    return note.verb == "imports.apply" and note.details["kind"] == "register" and note.by.channel == Channel.WEB
