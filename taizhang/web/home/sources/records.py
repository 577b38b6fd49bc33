"""Records that came back or were not handed in."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any
from urllib.parse import quote
from uuid import UUID

from django.db.models import Exists, OuterRef, QuerySet
from django.utils.translation import gettext

from taizhang.core.statements import prepare, prepare_all
from taizhang.domain.duties.seals import Seal
from taizhang.domain.records.models import Activity, Draft
from taizhang.domain.reviews.models import last_return_reason
from taizhang.kernel.workflow import State
from taizhang.web.additions import Addition, Lookup, Section, ToDo
from taizhang.web.ui.desk import Desk, may_record
from taizhang.web.ui.formats import format_day, format_moment, shorten_reason
from taizhang.web.ui.pages import PageRequest

MOST_DRAFTS = 3


@dataclass(frozen=True, slots=True)
class Returned:
    """A record that an office sent back."""

    pk: UUID
    title: str
    because: str | None
    submission__decided_by_name: str
    submission__decided_at: datetime


@dataclass(frozen=True, slots=True)
class Begun:
    """A record that was not handed in."""

    pk: UUID
    body: dict[str, Any]
    updated_at: datetime


def list_returned_records(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the records that an office sent back, for those who may correct them: first why, then which."""
    if may_record(request, desk):
        yield Lookup(prepare(_select_returned, desk.place.organization_id), Returned, _describe_returned)


def _select_returned(organization_id: UUID) -> QuerySet[Any, Any]:
    """Select those that can still count: a locked year no longer asks for its records, as for its duties."""
    years = Seal.objects.standing().of(organization_id).filter(first_on__month=1, last_on__month=12)
    is_locked = Exists(years.filter(first_on__lte=OuterRef("held_on"), last_on__gte=OuterRef("held_on")))
    records = Activity.objects.filter(~is_locked, organization=organization_id, submission__state=State.RETURNED)
    return records.annotate(because=last_return_reason("submission"))


def _describe_returned(records: list[Returned]) -> Iterator[ToDo]:
    for record in records:
        note = gettext("%(title)s · sent back by %(name)s on %(day)s: change it and submit it again") % {
            "title": record.title,
            "name": record.submission__decided_by_name,
            "day": format_day(record.submission__decided_at, "short"),
        }
        why = shorten_reason(record.because or record.title)
        url = f"/records/{record.pk}/revision/"
        yield ToDo(why, note, url, "undo", gettext("Fix it"), urgent=True, section=Section.ALERT, about=record.pk)


def list_drafts(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the records that the reader has begun."""
    if may_record(request, desk):
        drafts = prepare_all(Draft).filter(person=request.account.person_id, organization=desk.place.organization_id)
        yield Lookup(drafts.limit(MOST_DRAFTS), Begun, partial(_describe_drafts, desk))


def _describe_drafts(desk: Desk, drafts: list[Begun]) -> Iterator[ToDo]:
    for draft in drafts:
        what = _read_title(draft.body.get("title")) or gettext("A record without a title yet")
        note = gettext("Started but not submitted; saved %(at)s") % {"at": format_moment(draft.updated_at, "short")}
        url = f"/records/new/?organization={quote(desk.code)}&draft={draft.pk}"
        yield ToDo(what, note, url, "edit", gettext("Go on filling in"), about=draft.pk, is_draft=True)


def _read_title(title: object) -> str:
    """Return the title entered; drafts store each input as entered, one value or several."""
    first = title[0] if isinstance(title, list) and title else title
    return str(first or "").strip()
