"""Define of whom and when a document speaks, and the numbers that it may name."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum
from typing import Any, NamedTuple, TypeAlias, TypeVar
from uuid import UUID

from django.utils.functional import cached_property
from django.utils.timezone import localdate

from taizhang.core.days import cut_off_after
from taizhang.domain.duties.packfile.pack import PackFile
from taizhang.domain.duties.packs import find_pack
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Days, Viewer
from taizhang.domain.indicators.listings import ListingCalculation
from taizhang.domain.indicators.numbers import Number
from taizhang.domain.indicators.places import Area
from taizhang.domain.indicators.terms import Term
from taizhang.domain.orgs.models import Placement
from taizhang.domain.reports.fields.gatherings import GatheringRows
from taizhang.domain.reports.typesetting.document import Chart
from taizhang.kernel.periods import Period, Span

DOCUMENT_LANGUAGE = "zh-hans"  # of official documents, for every reader
NO_VALUE = ("暂无数据", "不适用")  # how a number without a value is written
NUMBER_PATTERN = re.compile("|".join((r"[+-]?[\d,.]+(%|/\d+)?", *NO_VALUE)))
T = TypeVar("T")


class Subject(StrEnum):
    """What a document is about: a period of an office, or one thing whose printout anybody who sees it may have."""

    OFFICE = "office"
    GATHERING = "gathering"
    MEMBER = "member"
    ORGANIZATION = "organization"


@dataclass(frozen=True)
class Scope:
    """An organisation with all below it, a period, and the day as of which records count.

    `about` is the report, or the person of a printout; minutes have a `gathering` instead.
    """

    place: Placement
    period: Period
    on: date
    of: Subject = Subject.OFFICE
    about: UUID | None = None
    gathering: GatheringRows | None = field(default=None, repr=False, compare=False)
    written_on: date | None = None  # later than `on` in a report about a locked period or about results
    user: Viewer | None = field(default=None, compare=False)  # who writes or prints it; None for the operator
    published_at: datetime | None = None  # of the results that a circular announces; nothing later counts

    @property
    def tree_on(self) -> date:
        """The day whose organisations, members and rules count: the last of the period that the organisation saw."""
        if self.gathering:
            return self.gathering.activity.held_on
        return min(self.period.last, self.on, self.place.ends_on or date.max)

    @cached_property
    def pack(self) -> PackFile | None:
        """The rules of the last day of the period."""
        return find_pack(self.tree_on)

    @cached_property
    def viewer(self) -> Viewer:
        """The user, as of the publication or else the day of writing. A calculation finds each period's lock itself."""
        today = self.written_on or self.on
        on = cut_off_after(self.published_at) if self.published_at else today
        return replace(self.user, on=on) if self.user else Viewer(None, today, on)

    @cached_property
    def catalogue(self) -> Catalogue:
        """The indicators of that day."""
        return Catalogue(localdate(self.published_at) if self.published_at else self.viewer.on)

    @cached_property
    def calculation(self) -> ListingCalculation:
        """The numbers of the supplied fields, which everybody who may have the document may read."""
        return ListingCalculation(replace(self.viewer, account=None), self.place, by_place=True)

    def build_once(self, build: Callable[[Scope], T]) -> T:
        """Build something about this scope once, so that drafting and composing a document share what it has read."""
        if build not in self._built:
            self._built[build] = build(self)
        built: T = self._built[build]
        return built

    @cached_property
    def _built(self) -> dict[object, Any]:
        return {}

    def find_days(self, term: Term) -> Days:
        """Return the days of a term. A printout counts stocks on the day of its lists."""
        is_earlier = self.of is not Subject.OFFICE and self.tree_on < min(self.period.last, self.on)
        return Span(self.tree_on, self.tree_on) if is_earlier and term.subject.is_stock else self.period


@dataclass(frozen=True, slots=True)
class CountedNumber:
    """A number of a document: its text, what it counts, and the identifiers of the counted rows.

    `noun` is the model of the rows, as "duty". A rate counts the rows of its whole.
    """

    text: str
    what: str
    noun: str
    rows: tuple[UUID, ...]
    noted: Number | None = field(default=None, compare=False)  # whose notes the document must give with it


class Portion(NamedTuple):
    """What one line of a group counts: the rows that meet a condition, or those of an area."""

    name: str
    condition: str = ""
    area: Area | None = None


FieldValue: TypeAlias = str | CountedNumber | Chart
FieldValues: TypeAlias = Mapping[str, FieldValue]


@dataclass(frozen=True, slots=True)
class FieldGroup:
    """Fields that are computed together: `parts` names each in Chinese and English; `many` repeats its line.

    A group has either a function that will `load` its values, or the code of a term for each number.
    Those `of` a gathering or a member can be named only where the document is about one.
    """

    zh: str
    en: str
    parts: Mapping[str, tuple[str, str]]
    load: Callable[[Scope], FieldValues | Sequence[FieldValues]] | None = None
    many: bool = False
    of: Subject | None = None
    terms: Mapping[str, str] = field(default_factory=dict)
    split: Callable[[Scope], Iterable[Portion]] | None = None  # lists the lines in which its terms repeat
    shown_if: tuple[str, ...] = ()  # the parts of which one must count something for a line to be printed
    is_kept: Callable[[Scope], bool] | None = None  # whether its rates mean enough for a conditional paragraph
    find_guard: Callable[[Scope, str], Term | None] | None = None  # the term that a user must see to get a part
    is_offered: bool = True  # in the editor; not where its fields are among the indicators too


def build_counted_group(
    zh: str, en: str, parts: Mapping[str, tuple[str, str]], pattern: str, **codes: str
) -> FieldGroup:
    """Build a group whose terms are a pattern such as `duties.{}` filled with each part, unless `codes` names one."""
    return FieldGroup(zh, en, parts, terms={part: pattern.format(part) for part in parts} | codes)


def repeat_group(group: FieldGroup, split: Callable[[Scope], Iterable[Portion]], *shown_if: str) -> FieldGroup:
    """Return such a group with a named line for each portion."""
    return replace(group, parts={"name": ("名称", "name"), **group.parts}, many=True, split=split, shown_if=shown_if)
