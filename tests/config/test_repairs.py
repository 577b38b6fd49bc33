"""An upgrade runs the repairs that the data needs, once, even if it is interrupted.

tests/operation/releases/test_releases.py shows their results in restored backups.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import partial

import pytest
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

from taizhang.config.postgres import schema
from taizhang.config.postgres.server import OWNER_ROLE, SERVING_ROLE
from taizhang.config.repairs import pending
from taizhang.config.repairs.catalogue import REPAIRS
from taizhang.config.repairs.definitions import Repair
from taizhang.core.actor import Actor

pytestmark = pytest.mark.slow
APPLIED = ("sessions", "0001_initial")
NEW = ("sessions", "0002_new")


class Interrupted(Exception):
    pass


@dataclass
class Upgrade:
    """An upgrade with one new migration, two repairs of the data before it, and one repair of still older data."""

    repaired: list[str] = field(default_factory=list)
    interrupted_at: str = ""

    def migrate(self, *_arguments: object, **_options: object) -> None:
        if NEW not in MigrationRecorder(connection).applied_migrations():
            MigrationRecorder(connection).record_applied(*NEW)
        if self.interrupted_at == "migrations":
            raise Interrupted

    def repair(self, name: str, *, by: Actor) -> None:
        if self.interrupted_at == name:
            raise Interrupted
        self.repaired.append(name)

    def run(self, interrupted_at: str = "") -> None:
        self.interrupted_at = interrupted_at
        schema.migrate(SERVING_ROLE, verbosity=0)


@pytest.fixture
def upgrade(own_database: str, monkeypatch: pytest.MonkeyPatch) -> Iterator[Upgrade]:
    upgrade = Upgrade()
    migrations = {"older": APPLIED, "first": NEW, "second": NEW}
    repairs = [Repair(name, partial(upgrade.repair, name), before) for name, before in migrations.items()]
    monkeypatch.setattr(pending, "REPAIRS", repairs)
    monkeypatch.setattr(schema, "call_command", upgrade.migrate)
    with pytest.MonkeyPatch.context() as patch:
        patch.setitem(connection.settings_dict, "USER", OWNER_ROLE)
        connection.close()
        yield upgrade
        connection.close()


def test_each_repair_has_its_own_name_and_an_existing_migration() -> None:
    assert len({repair.name for repair in REPAIRS}) == len(REPAIRS)
    assert {repair.before for repair in REPAIRS} <= MigrationLoader(None).graph.nodes.keys()


def test_only_the_repairs_of_new_migrations_run_and_only_once(upgrade: Upgrade) -> None:
    upgrade.run()
    upgrade.run()
    assert upgrade.repaired == ["first", "second"]
    assert pending.TABLE not in connection.introspection.table_names()


@pytest.mark.parametrize("step", ["migrations", "second"])
def test_the_next_run_finishes_the_repairs_of_an_interrupted_upgrade(upgrade: Upgrade, step: str) -> None:
    with pytest.raises(Interrupted):
        upgrade.run(interrupted_at=step)
    connection.close()
    upgrade.run()
    assert upgrade.repaired == ["first", "second"]


def test_a_new_installation_needs_no_repair(upgrade: Upgrade) -> None:
    MigrationRecorder(connection).flush()
    pending.note_pending_repairs()
    pending.run_pending_repairs()
    assert upgrade.repaired == []
