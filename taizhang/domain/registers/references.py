"""Name the people and organisations to which the values of entries refer, on pages and in workbooks."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import F, Q
from django.utils import translation

from taizhang.domain.orgs.models import Membership, Organization, Person, Placement
from taizhang.domain.orgs.queries import NAME_COLUMNS, distinguish_names
from taizhang.domain.registers.definitions import RegisterDefinition
from taizhang.domain.registers.field_definitions import FieldDefinition, FieldType
from taizhang.domain.registers.models import Entry

PEOPLE = frozenset({FieldType.PERSON, FieldType.PEOPLE})
REFERENCES = PEOPLE | {FieldType.ORGANIZATION}
ZH = "zh-hans"  # workbooks of offices are in Chinese, whatever the reader's language

Names = Mapping[str, str]  # by stored value


def find_names(fields: Iterable[FieldDefinition], rows: Sequence[Mapping[str, Any]], on: date) -> dict[str, str]:
    """Return the names by the stored values; at most one query for people and one for organisations."""
    people, codes = _collect(fields, rows)
    names: dict[str, str] = {}
    if people:
        names |= {str(key): name for key, name in Person.objects.filter(pk__in=people).values_list("pk", "name")}
    if codes:
        places = Placement.objects.on(on).filter(organization__code__in=codes)
        names |= dict(places.values_list("organization__code", "short_name"))
    return names


def _collect(fields: Iterable[FieldDefinition], rows: Sequence[Mapping[str, Any]]) -> tuple[set[str], set[str]]:
    """Return the people and the codes of organisations that stand in some values."""
    people, codes = set[str](), set[str]()
    for field in fields:
        if field.type in REFERENCES:
            values = [row[field.code] for row in rows if row.get(field.code)]
            (people if field.type in PEOPLE else codes).update(_flatten(values))
    return people, codes


def _flatten(values: Iterable[Any]) -> Iterable[str]:
    return (each for value in values for each in (value if isinstance(value, list) else [value]))


def name_organizations(codes: Iterable[str], on: date) -> dict[str, str]:
    """Return by their codes what organisations are called in a workbook: no other one has that name."""
    names = ("short_name", "name")
    called = {code: each for code, *each in _find_places(Q(organization__code__in=set(codes)), on, *names)}
    sought = {name for each in called.values() for name in each}
    alike = Counter[str]()
    for _code, *each in _find_places(Q(short_name__in=sought) | Q(name__in=sought), on, *names):
        alike.update(set(each))
    return {code: next((name for name in each if alike[name] == 1), code) for code, each in called.items()}


def _find_places(condition: Q, on: date, *columns: str) -> Iterable[tuple[str, ...]]:
    return Placement.objects.on(on).filter(condition).values_list("organization__code", *columns)


def write_names(definition: RegisterDefinition, entries: Sequence[Entry], on: date) -> Mapping[UUID, Names]:
    """Return by organisation how a workbook names those to whom its entries refer, each unlike the others there.

    Whoever moved away keeps the name; of two people called alike each has the year of birth and last digits.
    """
    fields = [each for each in definition.typed_fields.values() if each.type in REFERENCES]
    referred: defaultdict[UUID, set[str]] = defaultdict(set)
    codes = set[str]()
    for entry in entries if fields else ():
        people, organizations = _collect(fields, [entry.values])
        referred[entry.organization_id] |= people
        codes |= organizations
    called = name_organizations(codes, on) if codes else {}
    return {key: {**called, **names} for key, names in _name_people(referred, on).items()}


def _name_people(referred: Mapping[UUID, set[str]], on: date) -> Mapping[UUID, Names]:
    """Tell the people of each organisation apart from its members, and from each other."""
    known = _load_people({key for people in referred.values() for key in people})
    alike = defaultdict[str, list[Mapping[str, Any]]](list)
    names = {row["person__name"] for row in known.values()}
    members = Membership.objects.on(on).placed(on).filter(person__name__in=names)
    for row in members.values("org_path", *NAME_COLUMNS) if known else ():
        alike[row["person__name"]].append(row)
    paths = dict(Placement.objects.on(on).filter(organization__in=referred).values_list("organization_id", "path"))
    found = {}
    for organization, people in referred.items():
        rows, path = [known[key] for key in people if key in known], paths.get(organization)
        same = (row for name in {row["person__name"] for row in rows} for row in alike[name])
        here = [row for row in same if path and row["org_path"].startswith(path)]
        with translation.override(ZH):
            told = distinguish_names([*rows, *here])
        found[organization] = {str(row["person_id"]): told[row["person_id"]] for row in rows}
    return found


def _load_people(keys: Iterable[str]) -> Mapping[str, Mapping[str, Any]]:
    """Return what tells people apart, by identifier."""
    columns = {name: F(name.removeprefix("person__")) for name in NAME_COLUMNS if name != "person_id"}
    rows = Person.objects.filter(pk__in=keys).annotate(person_id=F("pk"), **columns).values(*NAME_COLUMNS)
    return {str(row["person_id"]): row for row in rows}


def find_known_names(
    definition: RegisterDefinition, organizations: Iterable[Organization], on: date
) -> Mapping[UUID, Mapping[str, str]]:
    """Return by organisation the stored values of the names that our workbook of its entries has."""
    entries = list(Entry.objects.of(definition.code).standing().filter(organization__in=organizations))
    return {
        organization: {name: key for key, name in names.items()}
        for organization, names in write_names(definition, entries, on).items()
    }
