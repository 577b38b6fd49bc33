"""The stored data matches its audit trail, and a backup restores to the same numbers."""

import os
import shutil
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from django.conf import settings
from django.core.cache import caches

from taizhang.config.postgres.server import OWNER_ROLE, SERVING_ROLE
from taizhang.core.comparisons import find_discrepancies
from taizhang.core.verification.audit_trail import verify_audit_trail
from taizhang.core.verification.witness import witness_path
from tests.journeys.simulation.checks import Problems, balances, locks
from tests.journeys.simulation.district import District
from tests.support import databases

BACKUP_ONE_IN = 10  # The commands take as long as a simulated year, so only seeds that are multiples of this run them.
AFTER_RESTORING = (
    balances.check_members,
    balances.check_money,
    balances.check_hours,
    balances.check_return,
    balances.check_points,
    locks.check_all_printouts,
)


def check_audit_trail(_district: District) -> Problems:
    """Do what `taizhang verify` does."""
    if broken := verify_audit_trail().broken:
        yield "chain", str(broken)
    yield from (("stored rows", str(discrepancy)) for discrepancy in find_discrepancies())


def check_backup(district: District) -> Problems:
    if district.seed % BACKUP_ONE_IN:
        return
    original = settings.DATABASES["default"]["NAME"]
    restored = f"{original}_restored"
    databases.create(restored)
    try:
        _copy_through_backup(original, restored)
        databases.use(restored)
        caches["counts"].clear()
        for check in AFTER_RESTORING:
            yield from check(district)
    finally:
        databases.use(original)
        databases.drop(restored)


def _copy_through_backup(original: str, restored: str) -> None:
    with TemporaryDirectory() as name:
        folder = Path(name)
        files = (folder / "district.backup", "--keys", folder / "district.keys")
        # The tests keep their uploads apart from the data folder, so the command gets a folder with the usual layout.
        home = folder / "original"
        shutil.copytree(databases.HOME / "keys", home / "keys")
        shutil.copytree(witness_path().parent, home / witness_path().parent.name)
        if settings.MEDIA_ROOT.exists():
            shutil.copytree(settings.MEDIA_ROOT, home / "files")
        _run(original, home, "backup", *files)
        _run(restored, folder / "restored", "restore", *files, "--replace")


def _run(database: str, home: Path, *words: str | Path) -> None:
    environment = os.environ | {
        "DJANGO_SETTINGS_MODULE": "taizhang.config.settings",
        "TAIZHANG_HOME": str(home),
        "TAIZHANG_DATABASE_URL": databases.server().dsn(SERVING_ROLE, database),
        "TAIZHANG_OWNER_URL": databases.server().dsn(OWNER_ROLE, database),
    }
    command = [sys.executable, "-m", "taizhang.config.cli", *words]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
