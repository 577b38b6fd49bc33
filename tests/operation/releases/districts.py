"""Restore a stored district, and let the code of the tests' own process use it."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from pathlib import Path
from tempfile import TemporaryDirectory

import psycopg
import pytest
from django.conf import settings
from django.test import override_settings

from taizhang.config.backups.restoring import restore
from taizhang.config.backups.sources import Source, open_source
from taizhang.config.data_folder import load_key
from taizhang.config.postgres.server import OWNER_ROLE, SERVING_ROLE
from tests.operation.releases.servers import create_empty_database
from tests.operation.releases.stored import unpack_backup
from tests.settings import REAL_CACHES
from tests.support import databases
from tests.support.plugins.page_cache import clear_caches

DAY = date(2018, 5, 31)  # on which the districts live


@contextmanager
def open_district(number: int, home: Path) -> Iterator[None]:
    """Restore the district of a stored format into an empty data folder, and bring it up to date."""
    with TemporaryDirectory() as folder:
        source = open_source(unpack_backup(number, Path(folder)), None, home)
        with open_backup(source, f"format_{number}", home):
            yield


@contextmanager
def open_backup(source: Source, label: str, home: Path) -> Iterator[None]:
    """Restore a backup with its files and keys into an empty data folder, and a database named after `label`."""
    name = f"of_{label}_{os.environ.get('PYTEST_XDIST_WORKER', 'main')}"
    with pytest.MonkeyPatch.context() as patch:
        for variable, address in create_empty_database(name).items():
            patch.setenv(variable, address)
        patch.delenv("DJANGO_SETTINGS_MODULE")  # With the tests' settings, the migration would not find the files.
        restore(home, source, replace=False)
    with psycopg.connect(databases.server().dsn(OWNER_ROLE, name)) as owner:  # as in every database of the tests
        owner.execute(f"GRANT TRUNCATE ON ALL TABLES IN SCHEMA public TO {SERVING_ROLE}")
    keys = {
        "FIELD_KEY": load_key(home, "field"),
        "INDEX_KEY": load_key(home, "index"),
        "SECRET_KEY": load_key(home, "secret").hex(),
    }
    before = settings.DATABASES["default"]["NAME"]
    with override_settings(**keys, MEDIA_ROOT=home / "files", TODAY=DAY, CACHES={**settings.CACHES, **REAL_CACHES}):
        clear_caches()
        databases.use(name)
        try:
            yield
        finally:
            databases.use(before)
            databases.drop(name)
