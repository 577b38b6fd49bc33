"""Records that came back or were not handed in, and duties that a branch has said it cannot make up."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime
from functools import partial
from typing import Any
from urllib.parse import quote
from uuid import UUID

from django.db.models import Exists, F, OuterRef, QuerySet
from django.utils.translation import gettext, ngettext

from taizhang.core.statements import prepare, prepare_all
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.seals import Seal
from taizhang.domain.duties.waiting import find_explanations_to_answer
from taizhang.domain.records.models import Activity, Draft
from taizhang.domain.reviews.models import last_return_reason
from taizhang.kernel.workflow import State
from taizhang.web.additions import Addition, Lookup, Section, ToDo
from taizhang.web.ui.desk import Desk, View, may_record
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


@dataclass(frozen=True, slots=True)
class Explained:
    """A duty that a branch cannot meet."""

    duty: UUID
    is_in_list: bool  # the office's list of this year's duties has it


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


def list_explanations(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield how many explained duties wait for an office's answer; the list of duties has one row for each."""
    if desk.view is not View.OWN and desk.may(Permission.RECORDS_REVIEW):
        explanations = prepare(_select_explanations, desk.place.organization_id, desk.place.path, request.on)
        yield Lookup(explanations, Explained, partial(_describe_explanations, desk, request.on.year))


def _select_explanations(office_id: UUID, path: str, on: date) -> QuerySet[Any, Any]:
    duties = Duty.objects.filter(pk=OuterRef("duty"), standard__isnull=False, due_on__year=on.year)
    is_in_list = Exists(duties.placed(F("due_on")).under(path))
    return find_explanations_to_answer(on).filter(office=office_id).annotate(is_in_list=is_in_list)


def _describe_explanations(desk: Desk, year: int, rows: list[Explained]) -> Iterator[ToDo]:
    if count := len(rows):
        what = ngettext(
            "%(count)s explanation of an unmet duty is waiting for your answer",
            "%(count)s explanations of unmet duties are waiting for your answer",
            count,
        )
        url = f"/ledger/?view=duties&state=explained&period={year}&organization={quote(desk.code)}"
        if unlisted := [row.duty for row in rows if not row.is_in_list]:
            url = f"/duties/{unlisted[0]}/"
        yield ToDo(what % {"count": count}, gettext("Duties"), url, "inbox", gettext("Answer"), urgent=True)
