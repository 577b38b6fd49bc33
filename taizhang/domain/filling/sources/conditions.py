"""The conditions of a count. Those about members and organisations are the columns of the yearly return."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache, partial
from operator import attrgetter
from typing import Any

from django.utils.functional import cached_property
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.access.visibility import PRESENT_DETAILS
from taizhang.domain.duties.packs import find_pack
from taizhang.domain.filling.sources.people import OUT_OF_SCOPE, People
from taizhang.domain.filling.sources.source import Missing, Row
from taizhang.domain.filling.words import list_words
from taizhang.domain.indicators.return_form import (
    UNKNOWN,
    FactValue,
    ReturnColumn,
    Subject,
    load_return_form,
)
from taizhang.domain.orgs.code_lists import load_code_list
from taizhang.domain.orgs.kind_rules import COMMITTEE_POSTS
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models.person import Sex
from taizhang.domain.reports.fields.scope import ReportedDuty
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

OF_MEMBERS, OF_ORGANIZATIONS, OF_GATHERINGS = "members", "organizations", "gatherings"
RANGE = re.compile(r"(age|years):([0-9]{1,3})?-([0-9]{1,3})?")
EITHER = "|"  # between the codes of conditions of which one must hold
OFFERED = ("age:-35", "age:60-", "years:50-", "college|bachelor|graduate", "bachelor|graduate", "primary|secondary")


@dataclass(frozen=True, slots=True)
class Condition:
    """A test of a row, which returns None if the detail that it needs is not recorded."""

    code: str
    label: str
    subject: str  # the rows to which it applies
    fact: str  # two conditions about one fact are alternatives rather than narrowing each other
    test: Callable[[Row], bool | None]
    words: tuple[str, ...] = ()


class Conditions:
    """All conditions on the day of a form."""

    def __init__(self, people: People) -> None:
        self._people, self._day = people, people.context.day

    @cached_property
    def named(self) -> Mapping[str, Condition]:
        """Those that have a code of their own."""
        conditions = (*self._list_return_columns(), *self._list_others(), *self._list_requirements())
        return {
            condition.code: replace(condition, words=(*condition.words, *list_words("conditions", condition.code)))
            for condition in conditions
        }

    def list_offered(self, subject: str) -> list[Condition]:
        """List the conditions that a page offers; those about one fact stand together."""
        conditions = filter(None, map(self.find, (*self.named, *OFFERED)))
        offered = [condition for condition in conditions if condition.subject == subject]
        facts = [condition.fact for condition in offered]
        return sorted(offered, key=lambda condition: facts.index(condition.fact))

    def find(self, code: str) -> Condition | None:
        """Find a condition by its code: female, college|bachelor or age:36-45."""
        if match := RANGE.fullmatch(code):
            least, most = (None if number is None else int(number) for number in match.groups()[1:])
            is_empty = least is None if most is None else most < (least or 0)
            return None if is_empty else self._build_range(code, least, most)
        codes = code.split(EITHER)
        parts = [self.named[part] for part in codes if part in self.named]
        if len(parts) < len(codes) or len({part.fact for part in parts}) > 1:
            return None
        if len(parts) == 1:
            return parts[0]
        label = " / ".join(part.label for part in parts)
        return Condition(code, label, parts[0].subject, parts[0].fact, partial(_test_either, parts))

    def test_named_row(self, conditions: Sequence[Condition], row: Row) -> bool | Missing | None:
        """Test a row that the form names. Unlike a count, a tick or a filter tells the details of one person."""
        if has_present_details(conditions) and row.item.person.id not in self._people.visible:
            return OUT_OF_SCOPE
        return meets_all(conditions, row)

    def _list_return_columns(self) -> Iterator[Condition]:
        form = load_return_form()
        for column in (column for table in form.tables if table.is_shown for column in table.columns):
            if column.subject is Subject.MEMBERS and column.fact in FACT_SOURCES:
                subject, test = OF_MEMBERS, self._build_test(column)
            elif column.fact == "category":
                subject, test = OF_ORGANIZATIONS, partial(_test_category, column)
            else:
                continue
            yield Condition(column.code, in_words(column.name), subject, column.fact, test, (column.name.zh,))
        han = replace(form.columns["minority"], values=frozenset({"han"}))
        yield Condition("han", gettext("Han"), OF_MEMBERS, han.fact, self._build_test(han))

    def _list_others(self) -> Iterator[Condition]:
        yield Condition("lost", gettext("Contact lost"), OF_MEMBERS, "lost", lambda row: bool(row.item.is_lost))
        for code, label, kinds in (
            ("committee", gettext("Member of a committee"), COMMITTEE_POSTS),
            ("secretary", gettext("Secretary"), (PostKind.SECRETARY,)),
        ):
            yield Condition(code, label, OF_MEMBERS, "post", partial(self._holds_post, kinds))
        yield Condition(
            "own_committee", gettext("Member of the office's own committee"), OF_MEMBERS, "post", self._leads
        )

    def _list_requirements(self) -> Iterator[Condition]:
        pack = find_pack(self._day)
        for rule in pack.institutions if pack else ():
            test, words = partial(_test_requirement, rule.code), (rule.short.zh, rule.name.zh)
            yield Condition(rule.code, in_words(rule.short), OF_GATHERINGS, "institution", test, words)

    def _holds_post(self, kinds: tuple[PostKind, ...], row: Row) -> bool:
        return any(post.kind in kinds for post in self._people.posts_by_person[row.item.person.id])

    def _leads(self, row: Row) -> bool:
        office = self._people.context.office.organization_id
        return any(post.organization_id == office for post in self._people.posts_by_person[row.item.person.id])

    def _build_test(self, column: ReturnColumn) -> Callable[[Row], bool | None]:
        """Build the test by which the return counts a member; each distinct value is classified once."""
        source, convert = FACT_SOURCES[column.fact]
        read = attrgetter(source.replace("__", "."))

        @cache
        def holds(stored: object) -> bool | None:
            value = convert(stored, self._day)
            return None if value == UNKNOWN and not column.is_unknown else column.holds(value)

        return lambda row: holds(read(row.item))

    def _build_range(self, code: str, least: int | None, most: int | None) -> Condition:
        fact = code.partition(":")[0]
        column = replace(load_return_form().columns["age_to30"], least=least, most=most)
        name = gettext("Age") if fact == "age" else gettext("Years since confirmation")
        limits = f"≤{most}" if least is None else f"≥{least}" if most is None else f"{least}–{most}"
        test = self._build_test(column) if fact == "age" else partial(self._test_years, column)
        return Condition(code, f"{name}\N{NO-BREAK SPACE}{limits}", OF_MEMBERS, fact, test)

    def _test_years(self, column: ReturnColumn, row: Row) -> bool | None:
        years = self._people.count_years(row.item.person.confirmed_on)
        return None if years is None else column.holds(years)


def has_present_details(conditions: Sequence[Condition]) -> bool:
    """Check whether any condition is about a detail that only those who reach the person today may see."""
    return any(condition.fact in PRESENT_FACTS for condition in conditions)


def meets_all(conditions: Sequence[Condition], row: Row) -> bool | None:
    """Check whether a row meets all conditions; None if that depends on a missing detail."""
    results = [condition.test(row) for condition in conditions]
    if False in results:
        return False
    return None if None in results else True


def _test_either(parts: list[Condition], row: Row) -> bool | None:
    results = [part.test(row) for part in parts]
    if True in results:
        return True
    return None if None in results else False


def _test_category(column: ReturnColumn, row: Row) -> bool:
    return column.holds(row.item.category)


def _test_requirement(code: str, row: Row) -> bool:
    """Check a duty, which has one requirement, or a gathering, which may count for several."""
    return code == row.item.institution if isinstance(row.item, ReportedDuty) else code in row.item.institutions
