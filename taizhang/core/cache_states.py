"""Read the states with which cached values are stored: of all facts, of a part of the tree, and of single tables.

Every change leaves an audit entry, whose hash covers all before it, so the last entry that concerns some facts names
their state. In the same way the last digests of a tracked table name the state of that table.
"""

import json
from typing import Any
from uuid import UUID

from django.db import connection
from django.db.models import JSONField
from django.db.models.expressions import RawSQL

from taizhang.kernel import trees

States = dict[str, str | None]  # by table, or by the path of a subtree

ALL_FACTS = ""  # in place of a table
LOOKS = ("people.reveal", "registers.look")  # verbs of the audit trail that change no fact
# The verbs of a record's way. They change the records, duties and points of their own organisation only.
LOCAL_VERBS = (
    *("records.submit", "records.revise", "records.withdraw", "records.return", "records.approve"),
    *("reviews.submit", "reviews.withdraw", "reviews.return", "reviews.approve"),
)
SEARCHED_ENTRIES = 1000  # one entry in so many changes every subtree, which bounds the search for its last change

_CHANGES_FACTS = "verb NOT LIKE 'access.%%' AND verb <> ALL(%s)"  # signing in and looking do not
_IS_GENERAL = "(verb <> ALL(%s) OR organization_id IS NULL)"
# With = for BETWEEN, PostgreSQL would read the digests of all tables backwards.
_STATES = f"""
SELECT jsonb_object_agg(name, state) FROM (
    (SELECT '', number || ' ' || hash FROM audit_auditentry WHERE {_CHANGES_FACTS} ORDER BY number DESC LIMIT 1)
    UNION ALL SELECT name, (
        SELECT signature FROM audit_auditdigest WHERE "table" BETWEEN name AND name
        ORDER BY "table" DESC, number DESC LIMIT 1
    ) FROM unnest(%s::text[]) name {{subtree}}
) states (name, state)
"""  # noqa: S608  # constants
# An organisation counts for every place that it has ever had, since its past stays with its former office.
_SUBTREE_STATE = f"""
SELECT number || ' ' || hash FROM audit_auditentry
WHERE mod(number, %s) = 0 OR {_CHANGES_FACTS} AND (
    {_IS_GENERAL} OR organization_id IN (
        WITH RECURSIVE subtree (id) AS (
            SELECT id FROM orgs_organization WHERE label = %s
            UNION SELECT place.organization_id FROM subtree JOIN orgs_placement place ON place.parent_id = subtree.id
        ) SELECT id FROM subtree
    )
)
ORDER BY number DESC LIMIT 1
"""  # noqa: S608  # constants
_ONLY_OTHERS_RECORDS = f"""
SELECT EXISTS (SELECT FROM audit_auditentry WHERE number = %s AND hash = %s) AND NOT EXISTS (
    SELECT FROM audit_auditentry WHERE number > %s AND {_CHANGES_FACTS} AND ({_IS_GENERAL} OR actor_id = %s)
)
"""  # noqa: S608  # constants

_watched_tables: set[str] = set()


def watch_tables(*tables: str) -> tuple[str, ...]:
    """Let every request read the state of these tracked tables; returns them."""
    _watched_tables.update(tables)
    return tables


def list_watched_tables() -> frozenset[str]:
    """Return the tables whose state every request reads."""
    return frozenset(_watched_tables)


def select_states(tables: frozenset[str], path: str = "") -> RawSQL:
    """Within another query: the state of all facts, that of each of some tables, and that of a subtree."""
    query = _STATES.format(subtree=f"UNION ALL SELECT %s::text, ({_SUBTREE_STATE})" if path else "")
    values = [list(LOOKS), sorted(tables), *((path, *_list_subtree_values(path)) if path else ())]
    return RawSQL(query, values, output_field=JSONField())  # noqa: S611  # constants


def read_states(tables: frozenset[str]) -> States:
    """Read the same in a query of its own."""
    states: States = json.loads(_read(_STATES.format(subtree=""), list(LOOKS), sorted(tables)) or "{}")
    return states


def read_subtree_state(path: str) -> str | None:
    """Read the state of the facts at and below a path; the records of other organisations do not change it."""
    state: str | None = _read(_SUBTREE_STATE, *_list_subtree_values(path))
    return state


def has_only_others_records_since(state: str, person_id: UUID) -> bool:
    """Check that nothing has happened since a state of facts but the records and reviews of other people."""
    number, entry_hash = state.split()
    return bool(_read(_ONLY_OTHERS_RECORDS, number, entry_hash, number, list(LOOKS), list(LOCAL_VERBS), person_id))


def _list_subtree_values(path: str) -> tuple[object, ...]:
    return SEARCHED_ENTRIES, list(LOOKS), list(LOCAL_VERBS), trees.label(path)


def _read(query: str, *values: Any) -> Any:
    with connection.cursor() as cursor:
        row = cursor.execute(query, values).fetchone()
    return row and row[0]
