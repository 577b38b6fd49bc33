"""Define of whom and when a document speaks, and the numbers that it may name."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from enum import StrEnum
from typing import NamedTuple, TypeAlias
from uuid import UUID

from django.db.models import F, Q, Value
from django.db.models.functions import Least
from django.utils.functional import cached_property

from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.explanations import accounted_for
from taizhang.domain.duties.measures import counted_to_date
from taizhang.domain.duties.models import Duty, met, met_in_time, waived
from taizhang.domain.duties.packfile.pack import PackFile
from taizhang.domain.duties.packs import find_pack
from taizhang.domain.orgs.models import Placement
from taizhang.domain.reports.typesetting.document import Chart
from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period

DOCUMENT_LANGUAGE = "zh-hans"  # of official documents, for every reader
NUMBER_PATTERN = re.compile(r"[+-]?[\d,.]+(%|/\d+)?|不适用")  # how numbers are written, a rate of nothing among them


class ReportedDuty(NamedTuple):
    """A duty as documents count it; `path` is where its organisation stood when it was due."""

    key: UUID
    institution: str
    category: str
    path: str
    due_on: date
    done: bool
    in_time: bool
    waived: bool
    overdue: bool


def find_reported_duties(path: str, period: Period, on: date) -> Sequence[ReportedDuty]:
    """Find institutions' duties of a period at or below a path, as the ledger counts them on a day; one query."""
    due = Duty.objects.filter(standard__isnull=False).in_period(period).placed(Least(F("due_on"), Value(on)))
    rows = due.under(path).filter(counted_to_date(period, on, due.under(path))).order_by("due_on", "pk")
    is_overdue = Q(grace_until__lt=on) & ~met(on) & ~waived(on) & ~accounted_for(on)
    rows = rows.annotate(done=met(on), in_time=met_in_time(on), off=waived(on), is_overdue=is_overdue)
    columns = ("pk", "institution", "org_category", "org_path", "due_on", "done", "in_time", "off", "is_overdue")
    return [ReportedDuty(*row) for row in rows.values_list(*columns)]


class Subject(StrEnum):
    """What a document is about: a period of an office, or one thing whose printout anybody who sees it may have."""

    OFFICE = "office"
    GATHERING = "gathering"
    MEMBER = "member"
    ORGANIZATION = "organization"


@dataclass(frozen=True)
class Scope:
    """An organisation with all below it, a period, and the day as of which records count.

    `about` is the gathering or the person of a printout, and `held_on` the day of that gathering.
    """

    place: Placement
    period: Period
    on: date
    of: Subject = Subject.OFFICE
    about: UUID | None = None
    held_on: date | None = None
    written_on: date | None = None  # later than `on` in a report about a locked period

    @property
    def tree_on(self) -> date:
        """The day whose organisations, members and rules count: the last of the period that the organisation saw."""
        return self.held_on or min(self.period.last, self.on, self.place.ends_on or date.max)

    @cached_property
    def pack(self) -> PackFile | None:
        """The rules of the last day of the period."""
        return find_pack(self.tree_on)

    @cached_property
    def duties(self) -> Sequence[ReportedDuty]:
        """The duties due in the period."""
        return find_reported_duties(self.place.path, self.period, self.on)


@dataclass(frozen=True, slots=True)
class CountedNumber:
    """A number of a document: its text, what it counts, and the identifiers of the counted rows.

    `noun` is the model of the rows, as "duty". A rate counts the rows of its whole.
    """

    text: str
    what: str
    noun: str
    rows: tuple[UUID, ...]


FieldValue: TypeAlias = str | CountedNumber | Chart
FieldValues: TypeAlias = Mapping[str, FieldValue]


@dataclass(frozen=True, slots=True)
class FieldGroup:
    """Fields that are computed together: `parts` names each in Chinese and English; `many` repeats its line.

    Those `of` a gathering or a member can be named only where the document is about one.
    """

    zh: str
    en: str
    parts: Mapping[str, tuple[str, str]]
    load: Callable[[Scope], FieldValues | Sequence[FieldValues]]
    many: bool = False
    of: Subject | None = None
    # By part: the permission for listing the counted rows, if being counted tells more than the rows themselves.
    row_permissions: Mapping[str, Permission] = field(default_factory=dict)


def count_rows(what: str, noun: str, rows: Iterable[UUID]) -> CountedNumber:
    """Count rows, with a thousands separator."""
    found = tuple(rows)
    return CountedNumber(f"{len(found):,}", what, noun, found)


def rate_of_rows(what: str, noun: str, part: int, whole: Sequence[UUID]) -> CountedNumber:
    """So many of a whole, in per cent; 不适用 of nothing."""
    return CountedNumber(Measure(part, len(whole)).percent(DOCUMENT_LANGUAGE), what, noun, tuple(whole))
