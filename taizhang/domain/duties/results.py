"""Results that some duties need besides an approved record, such as the grades of an appraisal.

The app that stores a result registers it here. Without that app, the record alone meets the duty.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from typing import Any
from urllib.parse import quote
from uuid import UUID

from django.db.models import (
    Case,
    CharField,
    DateTimeField,
    JSONField,
    OuterRef,
    Q,
    QuerySet,
    Subquery,
    Value,
    When,
)
from django.db.models.functions import JSONObject

from taizhang.domain.duties.explanations import DUTY, is_judged_record
from taizhang.domain.duties.judgements import JudgementKind
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.workflow import State

RECORD_KIND = "activity"  # the source kind of the claims and fulfilments of records
_SOURCES: dict[str, "ResultSource"] = {}


@dataclass(frozen=True, kw_only=True, slots=True)
class ResultSource:
    """A kind of result, and the requirements that have it. Its conditions are on duties.

    `is_recorded` builds the condition that the result was recorded by the end of a day, or is now if that is None.
    `recorded_at` selects when the duty's organisation first recorded it; without it, the record alone dates the duty.
    `is_exempt` selects the duties whose result only another organisation can record; a record alone meets them.
    `missing` says what is left to do. The button `action` leads to `address`, with `{code}` for the organisation and
    `{record}` for the record.
    """

    name: str
    standards: QuerySet[Any]
    is_recorded: Callable[[date | None], Q]
    recorded_at: "Subquery[Any] | None" = None
    is_exempt: Q | None = None
    missing: str
    action: str
    address: str

    @property
    def applies(self) -> Q:
        """The condition that a duty has this result. One that needs several gatherings has none."""
        return Q(standard__in=self.standards, needed=1)

    @property
    def is_lacking(self) -> Q:
        """The condition that a duty cannot be met now for want of this result."""
        is_unrecorded = self.applies & ~self.is_recorded(None)
        return is_unrecorded if self.is_exempt is None else is_unrecorded & ~self.is_exempt

    def build_address(self, code: str, record_id: UUID) -> str:
        """Build the address at which an organisation enters the result of a record."""
        return self.address.format(code=quote(code), record=record_id)


@dataclass(frozen=True, slots=True)
class AwaitedResult:
    """The result for which an approved record waits."""

    source_name: str
    record_id: UUID

    @property
    def source(self) -> ResultSource:
        """Its kind."""
        return find_result_source(self.source_name)


def register_result(source: ResultSource) -> None:
    """Let the duties of some requirements wait for a result; apps call this when Django starts."""
    _SOURCES[source.name] = source


def find_result_source(name: str) -> ResultSource:
    """Find a registered kind of result."""
    return _SOURCES[name]


@lru_cache(maxsize=1)  # as those below: building subqueries takes longer than running them
def has_own_result() -> Q:
    """Return the condition that a duty's requirement has a result."""
    return Q(*(source.applies for source in _SOURCES.values()), _connector=Q.OR)


@lru_cache(maxsize=8)
def result_recorded(on: date | None) -> Q:
    """Return the condition that the result of a duty was recorded by the end of a day, or is now if that is None."""
    return Q(*(source.applies & source.is_recorded(on) for source in _SOURCES.values()), _connector=Q.OR)


@lru_cache(maxsize=1)
def select_lacking_result() -> Case:
    """Select the name of the result without which a duty cannot be met now; null if it lacks none."""
    lacking = (When(source.is_lacking, then=Value(source.name)) for source in _SOURCES.values())
    return Case(*lacking, output_field=CharField())


@lru_cache(maxsize=1)
def select_result_time() -> Case:
    """Select when the organisation of a duty recorded its result; null if the record alone dates the duty."""
    times = (When(source.applies, then=source.recorded_at) for source in _SOURCES.values() if source.recorded_at)
    return Case(*times, output_field=DateTimeField())


@lru_cache(maxsize=8)
def select_awaited_result(on: date) -> Case:
    """Select data for `parse_awaited_result`. They are meaningful only for a duty that was unmet on the day."""
    approved = Submission.objects.filter(**{DUTY: OuterRef("pk")}).in_states([State.APPROVED], on)
    approved = approved.exclude(is_judged_record(on, JudgementKind.DOUBTED, JudgementKind.FALSE))
    names = (When(source.applies, then=Value(source.name)) for source in _SOURCES.values())
    data = JSONObject(source=Case(*names), record=Subquery(approved.order_by("pk").values("subject_id")[:1]))
    return Case(When(has_own_result(), then=data), output_field=JSONField())


def parse_awaited_result(data: dict[str, Any] | None) -> AwaitedResult | None:
    """Parse the result that an unmet duty awaits; None unless a record has been approved for it."""
    return AwaitedResult(data["source"], UUID(data["record"])) if data and data["record"] else None
