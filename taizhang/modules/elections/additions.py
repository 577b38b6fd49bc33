"""What elections add to other pages: reminders on home pages, links, and a member's own page and data."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import Any
from urllib.parse import urlencode
from uuid import UUID

from django.db.models import Count, F, QuerySet, Value
from django.urls import reverse
from django.utils.translation import gettext, pgettext

from taizhang.core.language import active_language
from taizhang.core.statements import prepare
from taizhang.domain.access import policy
from taizhang.domain.duties.packs.in_force import find_pack
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.models import Activity
from taizhang.domain.reviews.models import last_return_reason
from taizhang.kernel.recurrence.occurrence import Every
from taizhang.modules.elections import wording
from taizhang.modules.elections.choices import Contest, ElectionStage
from taizhang.modules.elections.grounds import list_grounds
from taizhang.modules.elections.lookups import REVIEW, VIEW, WRITE, find_own_elections, may
from taizhang.modules.elections.models import Candidate, Election, Exclusion
from taizhang.modules.elections.terms_of_office.terms import is_due, is_overdue, with_terms
from taizhang.modules.elections.voting.phones import is_asked_as_scrutineer
from taizhang.web.additions import Addition, Lookup, OfficeYear, Section, ToDo
from taizhang.web.me.cards import Sheet
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.status_lines import Line
from taizhang.web.ui.desk import Desk, DeskView
from taizhang.web.ui.formats import format_day, shorten_reason
from taizhang.web.ui.pages import PageRequest, within

ICON = "people"


@dataclass(frozen=True, slots=True)
class ElectionRow:
    """The fields of an election that a to-do line needs."""

    id: UUID
    held_on: date
    stage: ElectionStage
    is_by_election: bool


@dataclass(frozen=True, slots=True)
class RunningRow(ElectionRow):
    """An election that the user's own organisation has under way."""

    activity_id: UUID | None
    returned_because: str | None  # Why the result was last sent back.


@dataclass(frozen=True, slots=True)
class TermRow:
    """A lower organisation that is due for an election, with the election's stage if one is under way."""

    election_stage: ElectionStage | None


@dataclass(frozen=True, slots=True)
class OwnTermRow:
    """The end of the term of the user's own organisation, which has yet to open its election."""

    term_ends_on: date


@dataclass(frozen=True, slots=True)
class EndingTerms:
    """The number of terms of office that end by the end of next year, and how many of those have already ended."""

    count: int
    ended: int


def add_to_home(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Add reminders of elections due within six months to the home page of a secretary or an office."""
    if desk.may(WRITE):
        yield Lookup(prepare(_select_running, desk.place.organization_id), RunningRow, _describe_running)
        own = prepare(_select_own_term, desk.place.pk, request.on)
        yield Lookup(own, OwnTermRow, partial(_describe_own, request, desk.place))
    if desk.may(REVIEW) and desk.view is not DeskView.OWN:
        yield Lookup(prepare(_select_terms_below, desk.place.path, request.on), TermRow, _describe_below)


def add_to_handover(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Add the elections that a branch has under way to its handover list."""
    if has_permission_over(request, VIEW, place):
        yield Lookup(_select_running(place.organization_id), ElectionRow, _describe_elections)


def _select_own_term(place_id: UUID, on: date) -> QuerySet[Any, Any]:
    return with_terms(Placement.objects.filter(pk=place_id)).filter(is_due(on), election_id=None)


def _select_running(organization_id: UUID) -> QuerySet[Any, Any]:
    elections = Election.objects.under_way().with_stage().filter(organization=organization_id)
    return elections.annotate(returned_because=last_return_reason("activity__submission"))


def _select_terms_below(path: str, on: date) -> QuerySet[Any, Any]:
    return with_terms(Placement.objects.on(on).under(path)).filter(is_due(on))


def add_to_year_end(request: PageRequest, closing: OfficeYear) -> Iterator[Addition]:
    """Add to an office's year-end page the number of terms of office that end by the end of next year."""
    last_on = closing.period.next.last
    places = with_terms(within(request, Placement.objects.all(), VIEW)).filter(term_ends_on__lte=last_on)
    counts = {"count": Count("pk"), "ended": Count("pk", filter=is_overdue(request.today))}
    yield Lookup(
        places.order_by().values(all=Value(1)).annotate(**counts), EndingTerms, partial(_describe_terms, last_on)
    )


def _describe_terms(last_on: date, rows: list[EndingTerms]) -> Iterator[ToDo]:
    for terms in rows:
        if terms.count:
            title = gettext("Terms of office that end by the end of {year}: {number}")
            note = (
                gettext("Of these, {number} have ended already.")
                if terms.ended
                else gettext("Each secretary is reminded six months before.")
            )
            url = reverse("elections:terms", query={"until": last_on.isoformat()})
            action = gettext("See who they are")
            yield ToDo(
                title.format(year=last_on.year, number=terms.count), note.format(number=terms.ended), url, ICON, action
            )


def add_to_organization(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Add links to its latest election, and to the latest by-election since, to the page of an organisation."""
    if may(request, VIEW, place.path):
        elections = Election.objects.with_stage().filter(organization=place.organization_id, cancelled_on=None)
        in_term = elections.exclude(held_on__lt=place.organization.elected_on or date.min, confirmed_on__isnull=False)
        yield Lookup(in_term.filter(is_by_election=True)[:1], ElectionRow, _describe_elections)
        yield Lookup(elections.general()[:1], ElectionRow, _describe_elections)


def add_to_gathering(request: PageRequest, activity: Activity) -> Iterator[Addition]:
    """Add a link to the election held at a gathering to the page of its record."""
    if policy.may(request.account, VIEW, on=request.today):
        yield Lookup(prepare(_select_held_at, activity.pk), ElectionRow, _describe_elections)


def _select_held_at(activity_id: UUID) -> QuerySet[Any, Any]:
    return Election.objects.with_stage().filter(activity=activity_id)


def build_opening_url(code: str) -> str:
    """Return the URL of the page that starts a new election for the organisation `code`."""
    return f"{reverse('elections:new')}?{urlencode({'organization': code})}"


def _list_term_codes(on: date) -> tuple[str, ...]:
    """List the codes of the requirements that recur once a term, and that an election therefore fulfils."""
    rules = find_pack(on)
    return tuple(rule.code for rule in rules.institutions if rule.rhythm.every is Every.TERM) if rules else ()


def _describe_elections(elections: list[ElectionRow]) -> Iterator[ToDo]:
    for election in elections:
        day = election.held_on
        title = wording.name_election(format_day(day), election.is_by_election)
        line = ToDo(title, str(election.stage.label), reverse("elections:election", args=[election.id]), ICON)
        meets = () if election.is_by_election else _list_term_codes(day)
        yield replace(line, due_on=day, is_appointment=True, meets=meets, about=election.id)


def _describe_running(elections: list[RunningRow]) -> Iterator[ToDo]:
    for election in elections:
        [line] = _describe_elections([election])
        yield _show_whose_turn(replace(line, about=election.activity_id or line.about), election)


def _describe_own(request: PageRequest, place: Placement, terms: list[OwnTermRow]) -> Iterator[ToDo]:
    for term in terms:
        ends_on = term.term_ends_on
        title = gettext("The term ended on {day}") if ends_on < request.on else gettext("The term ends on {day}")
        note = gettext("It is time to prepare the election.")
        url = build_opening_url(place.organization.code)
        line = ToDo(title.format(day=format_day(ends_on)), note, url, ICON, gettext("Prepare the election"))
        yield replace(line, due_on=ends_on, meets=_list_term_codes(request.on))


def _show_whose_turn(line: ToDo, election: RunningRow) -> ToDo:
    """Move the line of a submitted election off its organisation's list, and give a returned one its reason."""
    if election.stage is ElectionStage.SUBMITTED:
        return replace(line, section=Section.OTHERS)
    if election.stage is ElectionStage.RETURNED:
        note = gettext("Sent back: %(because)s") % {"because": shorten_reason(election.returned_because or "")}
        return replace(line, note=note, action=gettext("Revise"), urgent=True, section=Section.ALERT)
    return line


def _describe_below(terms: list[TermRow]) -> Iterator[ToDo]:
    stages = [term.election_stage for term in terms]
    url = reverse("elections:terms")
    if unprepared := stages.count(None):
        title = gettext("Elections due within six months and not yet opened: {number}").format(number=unprepared)
        yield ToDo(
            title, gettext("Their secretaries see a reminder."), f"{url}?state=unprepared", ICON, section=Section.NEWS
        )


def list_own_lines(request: PageRequest) -> Iterator[Line]:
    """Yield the lines of the user's own page for their organisations' elections and any open phone vote."""
    for election in prepare(find_own_elections, request).fetch():
        label = gettext("By-election") if election.is_by_election else pgettext("my page", "Election")
        if election.awaits_vote_of(request.account.person_id):
            yield _build_vote_line(label)
        note = str(ElectionStage(election.stage).label)
        is_done = election.confirmed_on is not None
        day = format_day(election.held_on)
        url = f"{reverse('elections:own')}?election={election.pk}"
        near = request.on if election.has_open_vote else election.confirmed_on or election.held_on
        line = Line(label, day, url, note, is_done=is_done, day=near)
        has_vote = election.has_open_vote or election.has_printed_codes
        if has_vote and is_asked_as_scrutineer(election, request.account.person, request.today):
            action = pgettext("ballot", "Close voting") if election.has_open_vote else pgettext("ballot", "Open voting")
            line = replace(line, action=action, is_urgent=True)
        yield line


def _build_vote_line(label: str) -> Line:
    note = gettext("Codes are handed out in the meeting room. Each votes once.")
    action = gettext("Enter the voting code")
    return Line(label, gettext("Voting now"), reverse("ballots:code"), note, action=action, is_urgent=True)


def list_own_sheets(request: PageRequest) -> Iterator[Sheet]:
    """Yield the sheet of the user's personal data that lists their candidacies and exclusions in elections."""
    person = request.account.person_id
    day = F("election__held_on")
    stood = Candidate.objects.filter(person=person).order_by().values_list(day, "contest", Value(False), Value(True))
    left_out = Exclusion.objects.filter(person=person).values_list(day, "ground", Value(True), "has_vote")
    grounds = list_grounds()
    rows = []
    for held_on, code, is_left_out, has_vote in sorted(stood.union(left_out, all=True).order_by()):
        if is_left_out:
            part = gettext("Not counted") if has_vote else gettext("Without a vote")
            rows.append((held_on, part, grounds[code].name.words(active_language())))
        else:
            rows.append((held_on, gettext("Candidates"), str(Contest(code).label)))
    yield Sheet(
        gettext("Elections"),
        (gettext("Day of the election"), gettext("Part in the election"), gettext("Details")),
        rows,
    )
