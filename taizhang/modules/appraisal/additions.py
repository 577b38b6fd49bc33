"""The to-do items and links that appraisals add to a branch's home page and to the pages of gatherings and duties."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime
from functools import partial
from typing import Any
from urllib.parse import urlencode
from uuid import UUID

from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.statements import prepare
from taizhang.domain.access import policy
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.models import Activity
from taizhang.domain.records.models.activity import ACTIVE_STATES
from taizhang.domain.records.rolls.talks import list_talk_codes
from taizhang.modules.appraisal.decisions import find_objection, name_objection
from taizhang.modules.appraisal.lookups import KEEP, VIEW, may_write_records
from taizhang.modules.appraisal.models import Appraisal, DiscardedSheet, MemberScore, ScoreRound
from taizhang.modules.appraisal.queries import find_talk_status, find_ungraded_gatherings
from taizhang.modules.appraisal.rules import is_appraisal
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.decision_kinds import begin_with_verb
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.ui.desk import Desk, DeskView
from taizhang.web.ui.pages import PageRequest


@dataclass(frozen=True, slots=True)
class Key:
    """The row type for a `Lookup` that needs only IDs."""

    id: UUID


@dataclass(frozen=True, slots=True)
class Sheet:
    """The row type for looking up a gathering's appraisal and whether it is announced."""

    id: UUID
    announced_at: datetime | None


@dataclass(frozen=True, slots=True)
class OpenRound:
    """A round of members' scores that has been shown to them and is not yet closed."""

    period: str
    objections_until: date
    is_disputed: bool


@dataclass(frozen=True, slots=True)
class DisputedScore:
    """A score whose member waits for the answer to an objection."""

    id: UUID
    person__name: str
    round__period: str


def add_to_home(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Add appraisal tasks to a branch's home page, if the user keeps the branch's records.

    The tasks are to announce grades, to close a round of members' scores, and to answer objections to scores.
    """
    if desk.view is not DeskView.OWN or not desk.may(KEEP):
        return
    branch = desk.place.organization_id
    day = request.on
    yield Lookup(prepare(find_ungraded_gatherings, branch, day).limit(1), Key, _describe_ungraded)
    rounds = prepare(_select_open_rounds, branch)
    yield Lookup(rounds, OpenRound, lambda rows: _describe_rounds(rows, desk.code, day))
    yield Lookup(prepare(_select_disputed, branch, request.account.person_id), DisputedScore, _describe_objections)


def add_to_handover(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Add a branch's unannounced grades and its open rounds of members' scores to its handover list."""
    if has_permission_over(request, VIEW, place):
        branch = place.organization_id
        yield Lookup(prepare(find_ungraded_gatherings, branch, request.today).limit(1), Key, _describe_ungraded)
        yield Lookup(_select_open_rounds(branch), OpenRound, _describe_unclosed)


def add_to_duty(request: PageRequest, duty: Duty) -> Iterator[Addition]:
    """Add to the page of a duty to hold talks with members the number who have had no talk this year."""
    day = request.on
    is_running = duty.due_on.year == day.year and duty.institution in list_talk_codes(day)
    if is_running and policy.may(request.account, KEEP, duty.organization_id, on=request.today):
        waiting = prepare(find_talk_status, day).filter(organization=duty.organization_id, has_talked=False)
        yield Lookup(waiting, Key, lambda rows: _describe_talks(len(rows), duty.organization.code))


def _select_open_rounds(branch_id: UUID) -> QuerySet[Any, Any]:
    disputed = MemberScore.objects.disputed().filter(round=OuterRef("pk"))
    rounds = ScoreRound.objects.filter(organization=branch_id, closed_at=None)
    return rounds.annotate(is_disputed=Exists(disputed))


def _select_disputed(branch_id: UUID, person_id: UUID) -> QuerySet[Any, Any]:
    """Select a branch's scores with open objections, except that of `person_id`, who may not answer their own."""
    scores = MemberScore.objects.disputed().filter(round__organization=branch_id, round__closed_at=None)
    return scores.exclude(person=person_id).order_by("id")


def add_to_gathering(request: PageRequest, activity: Activity) -> Iterator[Addition]:
    """Yield links on a gathering's page to its appraisal sheet or, for a talk, to the form for a note."""
    if activity.submission.state not in ACTIVE_STATES or not policy.may(request.account, VIEW, on=request.today):
        return
    if is_appraisal(activity):
        sheets = Appraisal.objects.filter(activity=activity)
        yield Lookup(sheets, Sheet, lambda rows: _describe_sheet(rows, activity, may_write_records(request)))
        yield Lookup(DiscardedSheet.objects.filter(activity=activity), Key, partial(_describe_discarded, activity.pk))
    if codes := set(list_talk_codes(activity.held_on)) & set(activity.institutions):
        own = activity.mentions.filter(institution__in=codes, person=request.account.person_id)
        url = reverse("appraisal:new_note", args=[activity.pk])
        line = ToDo(
            gettext("Write down what was said"), gettext("Optional. Only the two of you can read it."), url, "lock"
        )
        yield Lookup(own, Key, lambda rows: [line] if rows else [])


def _describe_unclosed(rounds: list[OpenRound]) -> Iterator[ToDo]:
    if rounds:
        yield ToDo(gettext("The members' scores are not closed yet"), "", "", "score")


def _describe_ungraded(gatherings: list[Key]) -> Iterator[ToDo]:
    for gathering in gatherings:
        yield _ask_for_grades(gathering.id)


def _ask_for_grades(activity_id: UUID) -> ToDo:
    what = gettext("The grades of the appraisal are not announced yet")
    note = gettext("They complete the duty, and members who have an account can then see their own grade.")
    return ToDo(
        what,
        note,
        reverse("appraisal:new", args=[activity_id]),
        "medal",
        gettext("Fill in the sheet"),
        about=activity_id,
    )


def _describe_sheet(sheets: list[Sheet], activity: Activity, is_keeper: bool) -> Iterator[ToDo]:
    if sheets and sheets[0].announced_at:
        yield ToDo(
            gettext("Results of the appraisal"), "", reverse("appraisal:appraisal", args=[sheets[0].id]), "medal"
        )
    elif is_keeper:
        yield _ask_for_grades(activity.pk)


def _describe_discarded(activity_id: UUID, sheets: list[Key]) -> Iterator[ToDo]:
    if sheets:
        what = gettext("Sheets discarded after their ballot was counted: {number}").format(number=len(sheets))
        yield ToDo(what, "", reverse("appraisal:dropped", args=[activity_id]), "medal")


def _describe_rounds(rounds: list[OpenRound], code: str, day: date) -> Iterator[ToDo]:
    for score_round in rounds:
        url = f"{reverse('appraisal:branch_scores', args=[code])}?period={score_round.period}"
        if day > score_round.objections_until and not score_round.is_disputed:
            yield ToDo(gettext("The members' scores can be closed"), "", url, "score")


def _describe_objections(scores: list[DisputedScore]) -> Iterator[ToDo]:
    action = gettext("Answer")
    for score in scores:
        what = begin_with_verb(action, name_objection(score.person__name, score.round__period))
        url = reverse("appraisal:member_score", args=[score.id])
        yield ToDo(what, "", url, "score", action, decide=partial(find_objection, score.id))


def _describe_talks(waiting: int, code: str) -> Iterator[ToDo]:
    if waiting:
        url = f"{reverse('people')}?{urlencode({'view': 'branch', 'concern': 'no_talk', 'organization': code})}"
        label = gettext("Members with no talk recorded this year: {count}").format(count=waiting)
        note = gettext("It counts as done once talks are recorded, even if not with everybody.")
        yield ToDo(label, note, url, "heart")
