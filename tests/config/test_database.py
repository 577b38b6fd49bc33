"""What a connection asks for at its start: a pooler in between refuses whatever it does not keep track of."""

import re
from pathlib import Path

import pytest
from django.db import connection

from taizhang.config.postgres import database


def test_the_only_start_up_parameters_are_the_search_path_and_a_name(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TAIZHANG_DATABASE_URL", "postgresql://taizhang_app:word@pooler:6432/taizhang")
    monkeypatch.setenv("TAIZHANG_SCHEMA", "d2")
    made = database.database_settings(Path("/nowhere"), "app", pool=True)
    assert made["OPTIONS"].keys() == {"options", "pool", "fallback_application_name"}  # which PgBouncer passes on
    assert re.findall(r"-c (\w+)=(\S+)", made["OPTIONS"]["options"]) == [("search_path", "d2,extensions")]


@pytest.mark.django_db
def test_postgresql_reports_the_search_path_from_version_18_on_so_that_a_pooler_can_keep_it() -> None:
    connection.ensure_connection()
    told = connection.connection.info.parameter_status("search_path")
    assert told == ("public,extensions" if connection.pg_version >= 180_000 else None)
