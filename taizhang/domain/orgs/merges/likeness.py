"""Find the records that are likely to be of the same person."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import date
from itertools import combinations
from typing import NamedTuple
from uuid import UUID

from django.db.models import Exists, OuterRef, QuerySet

from taizhang.core.models import AuditSubject
from taizhang.domain.orgs.merges.survivors import find_current_records, map_records
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.models.person import Sex

Pair = tuple[Person, Person]

TELL_APART = "people.tell-apart"  # the verb of the audit entry that two records are of two people
KNOWN_SEXES = {Sex.MALE, Sex.FEMALE}


class Traits(NamedTuple):
    """What tells people apart, for a row of a file that has no record yet."""

    name: str
    id_index: str | None
    sex: int
    born_on: date | None
    joined_on: date | None


def are_alike(one: Person | Traits, other: Person | Traits) -> bool:
    """Check that two records have the same name, and that nothing in them says that they are two people."""
    return (
        one.name == other.name
        and not (one.id_index and other.id_index)
        and {one.sex, other.sex} != KNOWN_SEXES
        and _may_agree(one.born_on, other.born_on)
        and _may_agree(one.joined_on, other.joined_on)
    )


def find_alike(person: Person) -> list[Person]:
    """Find the other records that are alike, wherever they belong; the person need not be saved."""
    return [other for _person, other in pair_with_alike([person])]


def pair_with_alike(people: Collection[Person]) -> list[Pair]:
    """Pair each of some people with each other record that is alike."""
    namesakes = _group_by_name(find_namesakes(person.name for person in people))
    return _filter_alike((person, other) for person in people for other in namesakes[person.name] if other != person)


def find_namesakes(names: Iterable[str]) -> QuerySet[Person]:
    """Find the records with some names in their normal form, those of former members included."""
    return find_current_records().filter(name__in=set(names))


def list_alike_pairs() -> list[Pair]:
    """List all pairs of records that are alike. At least one of each pair has no identity number."""
    unnumbered = find_current_records().filter(id_index=None, name=OuterRef("name"))
    namesakes = _group_by_name(find_current_records().filter(Exists(unnumbered)))
    return _filter_alike(pair for people in namesakes.values() for pair in combinations(people, 2))


def find_told_apart(people: Collection[UUID]) -> set[frozenset[UUID]]:
    """Find the pairs among some people that a user has told apart, also under records that were merged into theirs."""
    records = map_records(people)
    statements = AuditSubject.objects.filter(
        subject_id__in=records, entry__subject_id__in=records, entry__verb=TELL_APART
    )
    pairs = statements.values_list("subject_id", "entry__subject_id")
    return {frozenset(records[key] for key in pair if key) for pair in pairs}


def _group_by_name(people: Iterable[Person]) -> defaultdict[str, list[Person]]:
    groups = defaultdict[str, list[Person]](list)
    for person in people:
        groups[person.name].append(person)
    return groups


def _filter_alike(pairs: Iterable[Pair]) -> list[Pair]:
    """Leave out the pairs that differ, and those of which a user has said that they are two people."""
    alike = [pair for pair in pairs if are_alike(*pair)]
    told_apart = find_told_apart({person.pk for pair in alike for person in pair})
    return [(one, other) for one, other in alike if frozenset((one.pk, other.pk)) not in told_apart]


def _may_agree(day: date | None, other: date | None) -> bool:
    """Check whether two days may mean the same. Lists often know only the month, and write its first day."""
    return day is None or other is None or (day.year, day.month) == (other.year, other.month)
