"""Delete the files that were offered for import, their faults, and what undoing an import needs."""

from datetime import datetime

from taizhang.core.actor import Channel, system_actor
from taizhang.core.retention import find_retention_rule, retention_sweep
from taizhang.domain.imports.actions.import_runs import clear_waiting_files
from taizhang.domain.orgs.models import ImportRun, ImportUndo
from taizhang.domain.orgs.models.import_run import ImportState


@retention_sweep("import-files")
def import_files(at: datetime) -> int:
    """Give up what was offered and never applied, and delete its file and those that killed processes left."""
    before = find_retention_rule("import-files").before(at)
    return clear_waiting_files(before=before, by=system_actor(at, Channel.JOB))


@retention_sweep("import-faults")
def import_faults(at: datetime) -> int:
    """Clear the faults and warnings about the rows of files, which may hold personal input; the numbers stay."""
    runs = ImportRun.objects.filter(ended_at__lt=find_retention_rule("import-faults").before(at))
    failures = runs.filter(state=ImportState.FAILED).exclude(because="").update(because="")  # It may quote a row.
    return failures + runs.exclude(refused=[], questions=[]).update(refused=[], questions=[])


@retention_sweep("import-undo")
def import_undo(at: datetime) -> int:
    """Delete what an import would need to be undone, once it no longer can be."""
    expired = ImportUndo.objects.filter(run__ended_at__lt=find_retention_rule("import-undo").before(at))
    return expired.delete()[0]
