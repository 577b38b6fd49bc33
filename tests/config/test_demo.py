"""The demo goes into an empty database only, never over a real district; an interrupted load starts over."""

import os
import subprocess
import sys
from datetime import date
from pathlib import Path

import psycopg
import pytest

from taizhang.config import demo
from taizhang.config.data_folder import demo_day, demo_mark, demo_mode, find_data_folder
from taizhang.config.postgres.server import OWNER_ROLE, SERVING_ROLE
from taizhang.domain.access.models import Account
from taizhang.domain.orgs.models import Organization, Person
from taizhang.seeds import TODAY
from tests.domain.refusals import refused
from tests.support import databases

pytestmark = pytest.mark.slow


@pytest.fixture
def district(own_database: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    """A database with one organisation in it, and a data folder of its own that is no demo."""
    for variable, role in (("TAIZHANG_DATABASE_URL", SERVING_ROLE), ("TAIZHANG_OWNER_URL", OWNER_ROLE)):
        monkeypatch.setenv(variable, databases.server().dsn(role, own_database))
    monkeypatch.setenv("TAIZHANG_HOME", str(tmp_path))
    Organization.objects.create(code="D1", label="aaa", founded_on=date(2000, 1, 1))
    return own_database


def test_a_real_district_is_never_overwritten(district: str) -> None:
    for again in (False, True):
        with refused("demo.not_empty"):
            demo.load(again=again)
    assert Organization.objects.count() == 1
    assert not demo_mode(find_data_folder())


def test_an_interrupted_load_is_due_again_and_starts_from_nothing(district: str, tmp_path: Path) -> None:
    assert not demo.may_load(tmp_path)
    (tmp_path / "demo.unfinished").touch()
    assert demo.may_load(tmp_path)
    demo._start_over(os.environ["TAIZHANG_OWNER_URL"])
    with psycopg.connect(databases.server().dsn(SERVING_ROLE, district)) as connection:
        assert connection.execute("SELECT count(*) FROM orgs_organization").fetchone() == (0,)
        with pytest.raises(psycopg.errors.InsufficientPrivilege):
            connection.execute("DELETE FROM audit_auditentry")


def test_a_database_without_tables_is_a_sentence(district: str) -> None:
    with psycopg.connect(os.environ["TAIZHANG_OWNER_URL"]) as connection:
        connection.execute("DROP SCHEMA public CASCADE")
        connection.execute("CREATE SCHEMA public")
        connection.execute(f"GRANT USAGE ON SCHEMA public TO {SERVING_ROLE}")
    done = subprocess.run([sys.executable, "-m", "taizhang.config.cli", "figures"], capture_output=True, text=True)
    assert done.returncode == 1
    assert "taizhang migrate" in done.stderr and "Traceback" not in done.stderr


def test_the_mark_of_a_demo_holds_its_day(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("TAIZHANG_DEMO", "TAIZHANG_TODAY"):
        monkeypatch.delenv(name, raising=False)
    assert (demo_mode(tmp_path), demo_day(tmp_path)) == (False, None)
    demo_mark(tmp_path).write_text("2018-05-31")
    assert (demo_mode(tmp_path), demo_day(tmp_path)) == (True, date(2018, 5, 31))
    monkeypatch.setenv("TAIZHANG_DEMO", "0")
    assert not demo_mode(tmp_path)


def test_a_demo_stays_one_where_its_backup_is_restored(district: str, tmp_path: Path) -> None:
    of = Person.objects.create(name="赵静", sort_key="zhaojing", search="赵静")
    account = Account.objects.create(username="zhaojing", person=of)
    demo.mark_restored_demo(tmp_path)
    assert not demo_mode(tmp_path)  # a real district
    Account.objects.filter(pk=account.pk).update(demo=True)  # everybody knows the password
    demo.mark_restored_demo(tmp_path)
    assert (demo_mode(tmp_path), demo_day(tmp_path)) == (True, TODAY)


def test_progress_is_one_line_a_step_where_there_is_no_terminal(capsys: pytest.CaptureFixture[str]) -> None:
    show = demo.progress_bar()
    for share, what in ((0.1, "支部"), (0.2, "支部"), (1.0, "完成")):
        show(share, what)
    assert capsys.readouterr().err == " 10% 支部\n100% 完成\n"
