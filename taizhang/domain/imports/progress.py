"""Report how far an import has come, and stop it when it was cancelled, on a connection of its own."""

from collections.abc import Callable
from dataclasses import dataclass
from time import monotonic
from typing import Any
from uuid import UUID

from django.db import connection
from psycopg.types.json import Jsonb

from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState

SECONDS_BETWEEN_REPORTS = 0.25  # seconds between two tellings
STEPS_BETWEEN_REPORTS = 100  # steps between two checks of the time
RUN_LOCK = "hashtextextended(current_schema()::text || %s::text, 0)"

ReportProgress = Callable[[int, int], None]


class ImportCancelled(Exception):
    """The import was cancelled while it was applied."""


class Progress:
    """The second connection of one import that is applied."""

    def __init__(self, run: ImportRun, tell: ReportProgress | None = None) -> None:
        own_connection = connection.copy()
        own_connection.settings_dict["OPTIONS"].pop("pool", None)
        self._link: Any = own_connection.get_new_connection(own_connection.get_connection_params())
        self._link.autocommit = True
        self.run = run
        self._tell = tell
        self._done = 0
        self._told_at = 0.0

    def claim(self) -> bool:
        """Begin; false when the run is not waiting to be applied."""
        is_locked = self._link.execute(f"SELECT pg_try_advisory_lock({RUN_LOCK})", [str(self.run.pk)]).fetchone()[0]
        return is_locked and self._update("state = %s, done = 0", ImportState.APPLYING, of=ImportState.PREVIEWED)

    def step(self) -> None:
        """Count one more written row; stop the import when it was cancelled."""
        self._done += 1
        if self._done % STEPS_BETWEEN_REPORTS == 0 and monotonic() - self._told_at > SECONDS_BETWEEN_REPORTS:
            self._told_at = monotonic()
            if not self._update("done = %s", self._done, of=ImportState.APPLYING):
                raise ImportCancelled
            if self._tell is not None:
                self._tell(self._done, self.run.rows)

    def fail(self, because: str, at: Any) -> None:
        """Say why nothing was imported."""
        columns = self.run.build_ending(ImportState.FAILED, at, because[:400])
        values = [Jsonb(value) if isinstance(value, dict | list) else value for value in columns.values()]
        self._update(", ".join(f"{name} = %s" for name in columns), *values)

    def close(self) -> None:
        """Let the lock go."""
        self._link.close()

    def _update(self, setting: str, *values: Any, of: str = ImportState.APPLYING) -> bool:
        table = ImportRun._meta.db_table
        statement = f"UPDATE {table} SET {setting} WHERE id = %s AND state = %s"  # noqa: S608  # no stranger's words
        plain = [value.value if isinstance(value, ImportState) else value for value in values]
        return bool(self._link.execute(statement, [*plain, self.run.pk, ImportState(of).value]).rowcount)


def is_abandoned(run_id: UUID) -> bool:
    """Check that no process works on a run; within a transaction this also keeps others from starting."""
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT pg_try_advisory_xact_lock({RUN_LOCK})", [str(run_id)])
        return bool(cursor.fetchone()[0])


@dataclass(frozen=True, slots=True)
class SilentProgress:
    """The progress of an import without an observer."""

    run: ImportRun

    def step(self) -> None:
        """Do nothing for a written row."""
