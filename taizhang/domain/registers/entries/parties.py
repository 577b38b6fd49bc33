"""Find the parties of register entries.

A party is another organisation that a field of the entry names, and that may take certain steps or report in certain
logs.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import Q, TextField
from django.db.models.fields.json import KeyTextTransform
from django.db.models.functions import Cast
from django.db.models.lookups import In

from taizhang.core.cache import cached
from taizhang.domain.access.policy import Scope
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.tree.successions import find_mergers
from taizhang.domain.orgs.tree.whole_tree import map_last_places
from taizhang.domain.registers.calculation.past_values import select_values
from taizhang.domain.registers.calculation.withholding import find_withheld_fields
from taizhang.domain.registers.catalogue.versions import list_all_versions
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import LogDefinition, RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import Entry, Register


class PartyPlace(NamedTuple):
    """The id, code and tree path of an organisation that takes part in a register entry which it does not own.

    For a closed organisation, `path` is its last path.
    """

    organization_id: UUID
    code: str
    path: str
    is_closed: bool


def find_party(entry: Entry, part: StepDefinition | LogDefinition) -> str:
    """Return the code of the organisation that `entry` names to take the step or write the log `part`, or ""."""
    return str(entry.values.get(part.party) or "")


def list_party_fields(definition: RegisterDefinition) -> list[str]:
    """Return the codes of the fields that name a party: another organisation that may act on the entry."""
    return [code for code, field in definition.fields.items() if field.party]


def list_parties(entry: Entry, on: date) -> list[str]:
    """Return the codes of the other organisations that are parties to `entry` on the day `on`."""
    withheld = find_withheld_parties(entry, on)
    codes = (code for code in list_party_fields(entry.register.definition) if code not in withheld)
    return [str(entry.values[code]) for code in codes if entry.values.get(code)]


def find_withheld_parties(entry: Entry, on: date) -> set[str]:
    """Return the codes of the party fields of `entry` that belong to a decision which is unapproved on the day `on`."""
    definition = entry.register.definition
    decided = definition.decided_codes.intersection(list_party_fields(definition))
    return find_withheld_fields([entry], on).get(entry.pk, set()) & decided if decided else set()


def map_parties(definition: RegisterDefinition, values: Mapping[str, Any], on: date) -> dict[UUID, FieldDefinition]:
    """Map the id of each organisation that an entry's `values` name as a party to the field that names it."""
    fields = [definition.fields[code] for code in list_party_fields(definition) if values.get(code)]
    places = locate_parties(on) if fields else {}
    return {places[values[field.code]].organization_id: field for field in fields if values[field.code] in places}


def list_party_steps(definition: RegisterDefinition, field: FieldDefinition) -> list[StepDefinition]:
    """Return the steps in which an organisation that takes part in an entry, but does not own it, may fill in `field`.

    Such an organisation can never fill in a key field, or a field that names a participating organisation.
    """
    if field.party or field.code in definition.keys:
        return []
    steps = (step for step in definition.steps.values() if step.party and field.code in step.fields)
    return [step for step in steps if field.filled_by in (None, step.filled_by)]


@cached(*TREE_TABLES)
def locate_parties(on: date) -> Mapping[str, PartyPlace]:
    """Map each organisation code to the organisation that acts for it on the day `on`.

    That is the organisation itself, or the one into which it was merged.
    """
    places = {
        place.code: PartyPlace(place.organization_id, place.code, place.path, is_closed=place.has_ended(on))
        for place in map_last_places(on).values()
    }
    mergers = find_mergers([place.organization_id for place in places.values() if place.is_closed])
    return {code: _follow_mergers(place, places, mergers) for code, place in places.items()}


def _follow_mergers(place: PartyPlace, places: Mapping[str, PartyPlace], mergers: Mapping[UUID, str]) -> PartyPlace:
    passed = set[str]()
    while place.code not in passed and mergers.get(place.organization_id) in places:
        passed.add(place.code)
        place = places[mergers[place.organization_id]]
    return place


@cached(Register._meta.db_table)
def find_party_versions() -> Mapping[UUID, tuple[str, Mapping[str, Collection[str]]]]:
    """Return the register versions in which a field can name another organisation that takes part in an entry.

    The result is keyed by version id. Each value holds the register's code and, for each such field, the logs in which
    the named organisation reports.
    """
    versions = {}
    for register in list_all_versions():
        fields = register.readable.fields.values() if register.readable else ()
        if parties := {field.code: field.party.reports for field in fields if field.party}:
            versions[register.pk] = (register.code, parties)
    return versions


def build_party_condition(scope: Scope, on: date, *, register: str = "", log: str = "") -> Q:
    """Return a filter for the entries that have a party organisation within `scope`.

    The result is an empty `Q` if no entry can have one. If `log` is given, only parties that report in that log count.
    """
    versions_by_field = defaultdict[tuple[str, str], list[UUID]](list)
    for version_id, (code, parties) in find_party_versions().items():
        for field, logs in parties.items():
            if register in ("", code) and log in ("", *logs):
                versions_by_field[code, field].append(version_id)
    if not versions_by_field:
        return Q()
    party_codes = [code for code, place in locate_parties(on).items() if scope.covers(place.path)]
    if not party_codes:
        return Q()
    condition = Q()
    for (code, field), version_ids in versions_by_field.items():
        stored_code = Cast(KeyTextTransform(field, select_values(code, on, field)), TextField())
        condition |= Q(In(stored_code, party_codes), register__in=version_ids)
    return condition
