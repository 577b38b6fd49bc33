"""The kinds of record by which a report's demand is tracked, and when each counts as dealt with."""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import F, Model, QuerySet

from taizhang.core.app_hooks import Registry
from taizhang.core.statements import Keys, bind_keys, prepare
from taizhang.domain.duties.models import Duty, Seal
from taizhang.domain.duties.states import build_state_filters
from taizhang.domain.orgs.models import Membership
from taizhang.domain.orgs.models.person import Standing
from taizhang.domain.orgs.models.placement import on_day
from taizhang.domain.orgs.names import prepare_places
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import N_

WATCHES: Registry[str, Watch] = Registry("provide_watches")


@dataclass(frozen=True, slots=True)
class Watch:
    """A kind of record that a report's demand can track, such as missing duties or unreviewed records.

    The records are rows of `model`, which must have an `organization` field. `holder` is the lookup of the organisation
    that has to act on a row. `select_open` takes row IDs and a day. For each row that is not dealt with yet, it returns
    the ID, the row's organisation, and the organisation that has to act.

    A row is checked again after each action that writes an audit entry about its organisation, changes the organisation
    tree, or writes to one of the models in `changes_with`.
    """

    code: str
    noun: str  # The audit trail's name for this kind of record.
    model: type[Model]
    select_open: Callable[[Collection[UUID], date], Iterable[tuple[UUID, UUID, UUID]]]
    changes_with: tuple[type[Model], ...] = ()
    holder: str = "organization_id"
    title: str = N_("Demand of a document")  # The action to take, which lists show as the demand's title.
    needs_answer: bool = False  # Whether the unit completes the demand by answering it, like an assignment.


class PlacedRow(NamedTuple):
    """The organisation of a record that a demand tracks, and the tree path of the organisation that must act."""

    organization_id: UUID
    path: str


def register_watch(watch: Watch) -> None:
    """Register a kind of record that demands can watch. Apps call this in `provide_watches`."""
    WATCHES[watch.code] = watch


def find_open_rows(code: str, keys: Collection[UUID], on: date) -> dict[UUID, PlacedRow]:
    """Return the records among `keys` that are not dealt with yet, keyed by ID. `code` names their kind (`Watch`).

    Records whose responsible organisation does not exist on the day `on` are omitted.
    """
    return find_open_rows_by_watch({code: keys}, on)[code]


def find_open_rows_by_watch(keys: Mapping[str, Collection[UUID]], on: date) -> dict[str, dict[UUID, PlacedRow]]:
    """Return the records that are not dealt with yet, keyed by the code of their kind (`Watch`) and then by ID.

    `keys` maps each such code to the IDs to check. One query finds the responsible organisations for all kinds.
    """
    return _place_rows({code: list(WATCHES[code].select_open(row_ids, on)) for code, row_ids in keys.items()}, on)


def find_rows(code: str, keys: Collection[UUID], on: date) -> dict[UUID, PlacedRow]:
    """Return the records with the IDs `keys` that demands of the kind `code` track, open or dealt with.

    Records whose responsible organisation does not exist on the day `on` are omitted.
    """
    watch = WATCHES[code]
    rows = watch.model._default_manager.filter(pk__in=keys).order_by()
    return _place_rows({code: list(rows.values_list("pk", "organization_id", F(watch.holder)))}, on)[code]


def _place_rows(
    by_watch: Mapping[str, Collection[tuple[UUID, UUID, UUID]]], on: date
) -> dict[str, dict[UUID, PlacedRow]]:
    holders = {holder_id for rows in by_watch.values() for _key, _own_id, holder_id in rows}
    places = prepare_places(on).filter(organization__in=bind_keys(holders))
    paths = dict(places.values_list("organization_id", "path").fetch_tuples()) if holders else {}
    placed = {}
    for code, rows in by_watch.items():
        placed[code] = {key: PlacedRow(own_id, paths[holder]) for key, own_id, holder in rows if holder in paths}
    return placed


def _find_to_do(keys: Collection[UUID], on: date) -> Iterable[tuple[UUID, UUID, UUID]]:
    """Return the ID and organisation of each duty in `keys` that is unrecorded, doubted or falsely recorded.

    It uses a prepared statement, because it runs after each record of a branch that is behind.
    """
    return prepare(_select_to_do, bind_keys(keys), on).fetch_tuples()


def _select_to_do(keys: Keys, on: date) -> QuerySet[Any, Any]:
    states = build_state_filters(on)
    duties = Duty.objects.filter(
        states["unrecorded"] | states["doubted"] | states["false_record"], pk__in=keys
    ).within_reach(on)
    return duties.order_by().values_list("pk", "organization_id", "organization_id")


def _select_unreviewed(keys: Collection[UUID], _on: date) -> Iterable[tuple[UUID, UUID, UUID]]:
    records = Activity.objects.waiting().filter(pk__in=keys)
    return records.order_by().values_list("pk", "organization_id", "submission__reviewer_id")


def _select_probationary(keys: Collection[UUID], on: date) -> Iterable[tuple[UUID, UUID, UUID]]:
    """Select the memberships among `keys` whose person is still on probation in that organisation.

    The lookup goes through the person, because a change of Party group starts a new membership row.
    """
    memberships = Membership.objects.filter(
        on_day(on, "person__memberships__"),
        pk__in=keys,
        person__memberships__organization=F("organization"),
        person__memberships__standing=Standing.PROBATIONARY,
    )
    return memberships.values_list("pk", "organization_id", "organization_id")


def build_general_watches() -> list[Watch]:
    """Build the `Watch`es with which demands track duties, reviews and probations.

    They are defined here because the apps of those records are in a lower layer, and cannot import this app.
    """
    return [
        Watch("duties", "duty", Duty, _find_to_do, (Seal,), title=N_("Record the missing duties")),
        Watch("doubts", "duty", Duty, _find_to_do, (Seal,), title=N_("Complete the doubted records")),
        Watch("false_records", "duty", Duty, _find_to_do, (Seal,), title=N_("Make good the false records")),
        Watch(
            "reviews",
            "activity",
            Activity,
            _select_unreviewed,
            holder="submission__reviewer_id",
            title=N_("Clear the backlog of reviews"),
        ),
        Watch(
            "probations",
            "membership",
            Membership,
            _select_probationary,
            (Membership,),
            title=N_("Decide on the ended probations"),
        ),
    ]
