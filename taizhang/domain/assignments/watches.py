"""The kinds of row that a demand can be about, and when each is dealt with."""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import F, Model, QuerySet

from taizhang.core.statements import Keys, bind_keys, prepare
from taizhang.domain.duties.models import Duty, Seal
from taizhang.domain.duties.states import build_state_filters
from taizhang.domain.orgs.models import Membership
from taizhang.domain.orgs.models.person import Standing
from taizhang.domain.orgs.models.placement import on_day
from taizhang.domain.orgs.names import prepare_places
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import N_

WATCHES: dict[str, "Watch"] = {}


@dataclass(frozen=True, slots=True)
class Watch:
    """A kind of row.

    `select_open` gets ids and a day. For each row that is not dealt with, it returns the id, the row's organisation,
    and the organisation that has to act. A row is checked again after each action that leaves a note about its
    organisation, and after each that writes to the tree or to one of the tracked models `changes_with`.

    The rows of `model` have an `organization`, and `holder` is the lookup of the organisation that has to act.
    """

    code: str
    noun: str  # what the audit trail calls such a row
    model: type[Model]
    select_open: Callable[[Collection[UUID], date], Iterable[tuple[UUID, UUID, UUID]]]
    changes_with: tuple[type[Model], ...] = ()
    holder: str = "organization_id"
    title: str = N_("Demand of a document")  # the action, by which lists name the demand
    needs_answer: bool = False  # whether its unit ends it by hand, like an assignment


class PlacedRow(NamedTuple):
    """The organisation of a row, and the path of the one that has to act."""

    organization_id: UUID
    path: str


def register_watch(watch: Watch) -> None:
    """Add a kind of row; higher apps and modules call this in `ready()`."""
    WATCHES[watch.code] = watch


def find_open_rows(code: str, keys: Collection[UUID], on: date) -> dict[UUID, PlacedRow]:
    """Find those of some rows that an existing organisation has still to deal with."""
    return find_open_rows_by_watch({code: keys}, on)[code]


def find_open_rows_by_watch(keys: Mapping[str, Collection[UUID]], on: date) -> dict[str, dict[UUID, PlacedRow]]:
    """Do what `find_open_rows` does for the rows of several watches, with one query for the places of all."""
    return _place_rows({code: list(WATCHES[code].select_open(own, on)) for code, own in keys.items()}, on)


def find_rows(code: str, keys: Collection[UUID], on: date) -> dict[UUID, PlacedRow]:
    """Find those of some rows that lie with an existing organisation, whether they are dealt with or not."""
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
    """Use a prepared statement, because this follows each record of a branch that is behind."""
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
    """Follow the person: a change of the Party group continues a membership in a new row."""
    memberships = Membership.objects.filter(
        on_day(on, "person__memberships__"),
        pk__in=keys,
        person__memberships__organization=F("organization"),
        person__memberships__standing=Standing.PROBATIONARY,
    )
    return memberships.values_list("pk", "organization_id", "organization_id")


register_watch(Watch("duties", "duty", Duty, _find_to_do, (Seal,), title=N_("Record the missing duties")))
register_watch(Watch("doubts", "duty", Duty, _find_to_do, (Seal,), title=N_("Complete the doubted records")))
register_watch(Watch("false_records", "duty", Duty, _find_to_do, (Seal,), title=N_("Make good the false records")))
register_watch(
    Watch(
        "reviews",
        "activity",
        Activity,
        _select_unreviewed,
        holder="submission__reviewer_id",
        title=N_("Clear the backlog of reviews"),
    )
)
register_watch(
    Watch(
        "probations",
        "membership",
        Membership,
        _select_probationary,
        (Membership,),
        title=N_("Decide on the ended probations"),
    )
)
