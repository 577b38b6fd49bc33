"""Note the repairs that a district needs before it is migrated, and run them afterwards.

Once the migrations have run, nothing else shows how old the data was. The pending repairs are therefore stored in a
table, from which an interrupted upgrade continues. That table exists only during an upgrade.
"""

from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from taizhang.config.repairs.catalogue import REPAIRS
from taizhang.core.actor import system_actor
from taizhang.web.ui.clock import now

TABLE = "config_pending_repair"


def note_pending_repairs() -> None:
    """Store the name of each repair whose migration the data has not had yet. A new installation needs none."""
    applied = MigrationRecorder(connection).applied_migrations()
    names = [repair.name for repair in REPAIRS if repair.before not in applied]
    if not applied or not names:
        return
    with connection.cursor() as cursor:
        cursor.execute(f"CREATE TABLE IF NOT EXISTS {TABLE} (name text PRIMARY KEY)")
        cursor.execute(f"INSERT INTO {TABLE} SELECT unnest(%s::text[]) ON CONFLICT DO NOTHING", [names])


def run_pending_repairs() -> None:
    """Run the repairs that this upgrade or an interrupted one has noted."""
    if TABLE not in connection.introspection.table_names():
        return
    with connection.cursor() as cursor:
        pending = {name for (name,) in cursor.execute(f"SELECT name FROM {TABLE}").fetchall()}
        for repair in REPAIRS:
            if repair.name in pending:
                repair.function(by=system_actor(now()))
                cursor.execute(f"DELETE FROM {TABLE} WHERE name = %s", [repair.name])
        cursor.execute(f"DROP TABLE {TABLE}")
