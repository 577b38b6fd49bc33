"""What the tests of merges share."""

from typing import Any

from django.db import connection

from taizhang.core.comparisons import load_comparisons
from taizhang.domain.orgs.actions.merges import merge_people, undo_merge, withdraw_person
from taizhang.domain.orgs.models import Person, PersonMerge
from tests.support.factories.orgs import SEED

# They keep the history of a merge that was undone.
HISTORY_TABLES = ("audit_", "orgs_personmerge", "points_", "procrastinate_")


def merge(duplicate: Person, survivor: Person, **more: Any) -> PersonMerge:
    return merge_people(**{"duplicate": duplicate, "survivor": survivor, "because": "重复登记", "by": SEED, **more})


def withdraw(person: Person, **more: Any) -> PersonMerge:
    return withdraw_person(**{"person": person, "because": "误登记", "by": SEED, **more})


def undo(done: PersonMerge) -> None:
    undo_merge(merge=done, by=SEED)


def read_rows() -> set[tuple[str, str]]:
    """Every row of every other table, as it is stored."""
    tables = [table for table in connection.introspection.table_names() if not table.startswith(HISTORY_TABLES)]
    with connection.cursor() as cursor:
        cursor.execute(" UNION ALL ".join(f"SELECT '{table}', each::text FROM \"{table}\" each" for table in tables))
        return set(cursor.fetchall())


def find_mentions(person: Person) -> set[str]:
    """The tables that have the identifier of a person in any column, apart from its own row."""
    return {table for table, row in read_rows() if str(person.pk) in row} - {"orgs_person", "orgs_mergeundo"}


def list_discrepancies() -> list[str]:
    """What `taizhang verify data` would report."""
    return [str(found) for key, compare in load_comparisons().items() if key != "files" for found in compare()]
