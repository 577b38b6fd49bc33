"""Undo an action's changes to rows, unless later changes depend on them."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, cast

from django.apps import apps
from django.db import IntegrityError, connection, models, transaction
from django.db.models.expressions import RawSQL
from django.utils.timezone import localdate
from psycopg import sql

from taizhang.core.cache_states import LOOKS
from taizhang.core.models import AppendOnly, AuditEntry, AuditSubject
from taizhang.core.undo.obstacles import MOST_NAMED, Obstacle, label_model
from taizhang.core.undo.row_log import Changes, read_stored_rows
from taizhang.kernel.errors import N_, Refused, Word, name_with_address

Keys = defaultdict[type[models.Model], set[str]]

# Models whose rows the system generates, and which are deleted together with the row that they refer to.
CONSEQUENCES = ("duties.duty", "burden.effort")
# Audit verbs that do not change their subject, and so do not prevent undoing.
HARMLESS_VERBS = (*LOOKS, "accounts.codes", "duties.issue", "imports.apply")


@dataclass(slots=True)
class _Undoing:
    """One undo operation, which deletes the rows that an action added and restores those it changed or deleted."""

    changes: Changes
    since: int  # The number of the audit entry of the action to undo.
    removed: Keys = field(default_factory=lambda: defaultdict(set))

    def run(self) -> None:
        """Refuse if later changes depend on the rows. Otherwise delete the added rows and restore the others."""
        for label, model_changes in self.changes.items():
            self.removed[apps.get_model(label)] |= set(model_changes["added"])
        blocking = defaultdict[type[models.Model], set[str]](set)
        for model, keys in self._find_blocking_rows():
            blocking[model] |= keys
        if acts := _name_later_acts({key for keys in self.removed.values() for key in keys}, self.since):
            raise _build_worked_on_error(acts)
        if blocking:
            raise build_built_on_error(_describe_obstacles(blocking, self.since))
        for model, keys in self.removed.items():
            _delete(model, keys)
        for label, model_changes in self.changes.items():
            _insert(apps.get_model(label), model_changes["deleted"])
            _restore(apps.get_model(label), model_changes["changed"])

    def _find_blocking_rows(self) -> Iterator[tuple[type[models.Model], set[str]]]:
        """Yield the IDs of the rows that prevent the undo with their model, and add dependent rows to `removed`."""
        for label, model_changes in self.changes.items():
            model = apps.get_model(label)
            if issubclass(model, AppendOnly):
                yield model, {key for keys in model_changes.values() for key in keys}
            if differing := find_changed_rows(model, model_changes["changed"]):
                yield model, differing
        unchecked_models = list(self.removed)
        while unchecked_models:
            model = unchecked_models.pop()
            for relation in _list_relations(model):
                rows = self._find_references(relation, self.removed[model])
                if rows and _is_deleted_along(relation):
                    self.removed[relation.related_model] |= rows
                    unchecked_models.append(relation.related_model)
                elif rows:
                    yield relation.related_model, rows

    def _find_references(self, relation: Any, keys: Iterable[str]) -> set[str]:
        """Return the IDs of the rows that would still refer to the deleted rows `keys` through `relation`.

        Rows that the undo deletes too, or whose reference it restores, are left out.
        """
        rows = relation.related_model._base_manager.filter(**{f"{relation.field.name}__in": _select(keys)})
        label = relation.related_model._meta.label_lower
        column = relation.field.column
        restored = {key for key, row in self.changes.get(label, {}).get("changed", {}).items() if column in row}
        return (
            {str(key) for key in rows.values_list("pk", flat=True)}
            - self.removed.get(relation.related_model, set())
            - restored
        )


def undo_changes(changes: Changes, since: int) -> None:
    """Undo the row `changes` of an earlier action, or refuse and name the later changes that depend on them.

    `since` is the number of that action's audit entry. Call this inside an action.
    """
    try:
        with transaction.atomic():
            _Undoing(changes, since).run()
            with connection.cursor() as cursor:
                cursor.execute("SET CONSTRAINTS ALL IMMEDIATE; SET CONSTRAINTS ALL DEFERRED")
    except IntegrityError as error:
        clash = Word(N_("an entry that now has the same name, number or dates"))
        raise build_built_on_error([clash]) from error


def refuse_later_acts(act: AuditEntry, verbs: Collection[str]) -> None:
    """Refuse to undo the audit entry `act` if a later entry with one of `verbs` concerns one of the same rows."""
    subjects = AuditSubject.objects.filter(entry=act.number).values("subject_id")
    later = AuditEntry.objects.filter(number__gt=act.number, verb__in=verbs, subject_id__in=subjects)
    if named := [_name_act(entry) for entry in later[:MOST_NAMED]]:
        raise _build_worked_on_error(named)


def _name_act(act: AuditEntry) -> str:
    """Name an audit entry, with a link to the history of its subject, from which that can be opened."""
    name = f"{act.subject_label or act.actor_name}（{act.actor_name}，{localdate(act.at)}）"
    if act.subject_id is None:
        return name
    return name_with_address(name, f"/history/?subject={act.subject_id}")


def _select(keys: Iterable[str]) -> RawSQL:
    """Return a subquery that passes any number of IDs as one parameter."""
    return RawSQL("SELECT unnest(%s::uuid[])", [list(keys)])


def _list_relations(model: type[models.Model]) -> list[Any]:
    fields = model._meta.get_fields(include_hidden=True)
    return [field for field in fields if (field.one_to_many or field.one_to_one) and field.auto_created]


def _is_deleted_along(relation: Any) -> bool:
    return relation.on_delete is models.CASCADE or relation.related_model._meta.label_lower in CONSEQUENCES


def find_changed_rows(model: type[models.Model], changed: Mapping[str, Any]) -> set[str]:
    """Return the IDs of the rows in `changed` that no longer have the values that the action gave them."""
    now = read_stored_rows(model, changed)
    return {
        key
        for key, columns in changed.items()
        if key not in now or any(now[key].get(column) != new for column, (_old, new) in columns.items())
    }


def _describe_obstacles(blocking: Keys, since: int) -> list[Obstacle]:
    """Describe the `blocking` rows by their kind, each with the actions that wrote them after the entry `since`."""
    by_kind = defaultdict[str, set[str]](set)
    for model, keys in blocking.items():
        by_kind[label_model(model)] |= keys
    return [Obstacle(what, len(keys), _name_later_acts(keys, since)) for what, keys in by_kind.items()]


def _name_later_acts(keys: set[str], since: int) -> list[str]:
    """List, for an error message, the actions that changed the rows `keys` after the audit entry number `since`."""
    many = AuditSubject.objects.filter(subject_id__in=_select(keys), entry__gt=since).values("entry")
    later = AuditEntry.objects.filter(number__gt=since).exclude(verb__in=HARMLESS_VERBS)
    acts = later.filter(models.Q(subject_id__in=_select(keys)) | models.Q(number__in=many))[:MOST_NAMED]
    return list(dict.fromkeys(map(_name_act, acts)))


def build_built_on_error(named: Sequence[str | Obstacle]) -> Refused:
    """Build the refusal of an undo on which the things `named` are built."""
    return Refused(
        N_("This can no longer be undone, as later entries build on it: {things}."),
        N_("Undo or delete those first, or correct single rows on their pages."),
        code="undo.built-on",
        things=list(named),
    )


def _build_worked_on_error(acts: list[str]) -> Refused:
    """Build the refusal to delete rows that have a history of their own, which no later undoing takes away."""
    return Refused(
        N_("This can no longer be undone as a whole, because people have since worked on its rows: {things}."),
        N_("Correct or withdraw the wrong rows on their pages."),
        code="undo.built-on",
        things=acts,
    )


def _delete(model: type[models.Model], keys: Iterable[str]) -> None:
    _run("DELETE FROM {table} WHERE id = ANY(%s::uuid[])", model, [list(keys)])


def _insert(model: type[models.Model], rows: Mapping[str, Mapping[str, str | None]]) -> None:
    """Insert deleted rows again with their stored values."""
    for row in rows.values():
        columns = {column: sql.Identifier(column) for column in row}
        casts = [sql.SQL("%s::{}").format(_type_of(model, column)) for column in columns]
        _run(
            "INSERT INTO {table} ({columns}) VALUES ({casts})",
            model,
            list(row.values()),
            columns=sql.SQL(", ").join(columns.values()),
            casts=sql.SQL(", ").join(casts),
        )


def _restore(model: type[models.Model], changed: Mapping[str, Mapping[str, list[str | None]]]) -> None:
    """Restore the old values of changed columns.

    The columns of one row are updated together, because a constraint may relate them.
    """
    groups = defaultdict[tuple[str, ...], list[list[str | None]]](list)
    for key, row in changed.items():
        if old_values := {column: old for column, (old, new) in sorted(row.items()) if old != new}:
            groups[tuple(old_values)].append([key, *old_values.values()])
    for columns, rows in groups.items():
        assignments = [
            sql.SQL("{0} = earlier.{0}::{1}").format(sql.Identifier(column), _type_of(model, column))
            for column in columns
        ]
        _run(
            "UPDATE {table} SET {assignments} FROM unnest(%s::uuid[], {arrays}) AS earlier (row_id, {columns})"
            " WHERE id = earlier.row_id",
            model,
            [list(values) for values in zip(*rows, strict=True)],
            assignments=sql.SQL(", ").join(assignments),
            arrays=sql.SQL(", ").join([sql.SQL("%s::text[]")] * len(columns)),
            columns=sql.SQL(", ").join(map(sql.Identifier, columns)),
        )


def _type_of(model: type[models.Model], column: str) -> sql.SQL:
    field = next(field for field in model._meta.concrete_fields if field.column == column)
    return sql.SQL(cast("Any", field.rel_db_type(connection) if field.is_relation else field.db_type(connection)))


def _run(statement: str, model: type[models.Model], values: list[Any], **parts: sql.Composable) -> None:
    text = sql.SQL(cast("Any", statement)).format(table=sql.Identifier(model._meta.db_table), **parts)
    with connection.cursor() as cursor:
        cursor.execute(text.as_string(), values)
