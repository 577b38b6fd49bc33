"""Count members and organisations for the columns of the annual return."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from django.db.models import Count
from django.utils.translation import gettext_lazy as _

from taizhang.core.editions import SuppliedRule
from taizhang.domain.access.visibility import PRESENT_DETAILS
from taizhang.domain.indicators.movements import BEFORE, RECRUITED, TOTAL, Change, CountedYear
from taizhang.domain.indicators.return_form import (
    ADMITTED_FACTS,
    UNKNOWN,
    FactValue,
    Numbers,
    Subject,
    find_columns,
    load_return_form,
)
from taizhang.domain.orgs.absences import is_absent
from taizhang.domain.orgs.code_lists import load_code_list
from taizhang.domain.orgs.models import Membership
from taizhang.domain.orgs.models.absence import AbsenceKind
from taizhang.domain.orgs.models.person import Sex
from taizhang.kernel.periods import full_years

HAN_CODE = "01"  # GB/T 3304
SEX_CODES: Mapping[int, str] = {Sex.MALE: "male", Sex.FEMALE: "female"}
# What the tables ask about members: where it is entered, and what that means on a day.
FACT_SOURCES: Mapping[str, tuple[str, Callable[[Any, date], FactValue]]] = {
    "standing": ("standing", lambda standing, _on: standing),
    "sex": ("person__sex", lambda sex, _on: SEX_CODES.get(sex, UNKNOWN)),
    "minority": ("person__ethnicity", lambda code, _on: {"": UNKNOWN, HAN_CODE: "han"}.get(code, "minority")),
    "floating": ("is_floating", lambda is_floating, _on: "floating" if is_floating else "resident"),
    "age": ("person__born_on", lambda born, on: full_years(born, on) if born else UNKNOWN),
    "schooling": ("person__education", lambda text, _on: load_code_list("schooling").classify(text) or UNKNOWN),
    "joined": ("person__joined_on", lambda joined, _on: joined.isoformat() if joined else UNKNOWN),
    "occupation": ("person__job", lambda text, _on: load_code_list("occupation").classify(text) or UNKNOWN),
}
PRESENT_FACTS = frozenset(
    fact for fact, (source, _convert) in FACT_SOURCES.items() if source.removeprefix("person__") in PRESENT_DETAILS
)
Tally = tuple[str, Sequence[str], int]  # the path of an organisation, codes of columns, and what each of them gains


def list_supplied_rules() -> Iterator[SuppliedRule]:
    """Yield the tables of the return with the editions that they follow."""
    yield SuppliedRule(_("Tables of the annual return"), load_return_form().editions)


def count_columns(year: CountedYear) -> Numbers:
    """Count every column, for an organisation and each directly below; omit empty ones.

    The two stocks and the changes are counted independently, so that their balance is a real check.
    """
    numbers = defaultdict[str, Counter[str]](Counter, {year.path: Counter()})

    def add(path: str, codes: Sequence[str], number: int) -> None:
        numbers[path].update(dict.fromkeys(codes, number))

    for unit, codes, number in (*_count_members(year), *_count_organizations(year)):
        for path in {year.path, unit}:
            add(path, codes, number)
    changes = list(year.list_member_changes())
    for tally in (
        *_count_changes(Subject.MEMBERS, changes),
        *_count_changes(Subject.ORGANIZATIONS, year.list_organization_changes()),
        *_count_admitted(year, [change for change in changes if change.movement == RECRUITED]),
    ):
        if tally[0] == year.find_unit(tally[0]):
            add(*tally)
    return {path: dict(counted) for path, counted in numbers.items()}


def find_members(path: str, on: date) -> Any:
    """Find the memberships at or below a path on a day, with their places."""
    return Membership.objects.on(on).placed(on).under(path).order_by()


def _count_members(year: CountedYear) -> Iterator[Tally]:
    """Count the opening stock, and the closing stock by each fact."""
    for path, number in find_members(year.path, year.opening).values_list("org_path").annotate(Count("pk")):
        yield year.find_unit(path), find_columns(Subject.MEMBERS, "movement", BEFORE), number
    members = find_members(year.path, year.closing).annotate(is_floating=is_absent(AbsenceKind.FLOATING, year.closing))
    rows = list(members.values_list("org_path", *(source for source, _convert in FACT_SOURCES.values())))
    unit_of = {path: year.find_unit(path) for path in {row[0] for row in rows}}
    units = [unit_of[row[0]] for row in rows]
    for unit, number in Counter(units).items():
        yield unit, find_columns(Subject.MEMBERS, "movement", TOTAL), number
    for position, fact in enumerate(FACT_SOURCES, start=1):
        yield from _count_fact(Subject.MEMBERS, fact, units, [row[position] for row in rows], year.closing)


def _count_admitted(year: CountedYear, admissions: Sequence[Change]) -> Iterator[Tally]:
    memberships = Membership.objects.filter(pk__in={change.row_id for change in admissions})
    sources = (FACT_SOURCES[fact][0] for fact in ADMITTED_FACTS)
    rows = {row[0]: row for row in memberships.values_list("pk", *sources)}
    paths = [change.path for change in admissions]
    for position, fact in enumerate(ADMITTED_FACTS, start=1):
        values = [rows[change.row_id][position] for change in admissions]
        yield from _count_fact(Subject.ADMITTED, fact, paths, values, year.closing)


def _count_fact(subject: Subject, fact: str, paths: Sequence[str], values: Sequence[Any], on: date) -> Iterator[Tally]:
    """Count people by their paths and stored values, each of which is classified once: there may be 100,000."""
    _source, convert = FACT_SOURCES[fact]
    columns = {value: find_columns(subject, fact, convert(value, on)) for value in set(values)}
    for (path, codes), number in Counter(zip(paths, map(columns.__getitem__, values), strict=True)).items():
        yield path, codes, number


def _count_organizations(year: CountedYear) -> Iterator[Tally]:
    for place in year.primary_places:
        facts = [("movement", BEFORE)] if place.starts_on <= year.opening else []
        if (place.ends_on or date.max) >= year.closing:
            facts += [("movement", TOTAL), ("kind", place.kind), ("category", place.category)]
        codes = [code for fact, value in facts for code in find_columns(Subject.ORGANIZATIONS, fact, value)]
        yield year.find_unit(place.path), codes, 1


def _count_changes(subject: Subject, changes: Iterable[Change]) -> Iterator[Tally]:
    for (path, movement), number in Counter((change.path, change.movement) for change in changes).items():
        yield path, find_columns(subject, "movement", movement), number
