"""Views that open, cancel or restore an election, and edit its details, exclusions and candidates."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.inputs import serialize_inputs
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Placement, Post
from taizhang.domain.orgs.tree.committees import COMMITTEE_FROM
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.voting.elections import SMALLEST_COMMITTEE, count_least_candidates
from taizhang.modules.elections.actions import preparation
from taizhang.modules.elections.entries import ElectionEntry
from taizhang.modules.elections.forms import CandidatesForm, ElectionForm, ExclusionsForm, OrderForm
from taizhang.modules.elections.grounds import list_basis
from taizhang.modules.elections.lookups import WRITE, find_election, find_proceedings
from taizhang.modules.elections.members import find_committee_posts, find_sitting, find_term, load_members
from taizhang.modules.elections.models import Election
from taizhang.modules.elections.vacancies.lines import build_by_election_url
from taizhang.modules.elections.vacancies.rules import list_seat_choices
from taizhang.modules.elections.vacancies.seats import Seats, load_seats
from taizhang.modules.elections.views.sheets import get_data, render_sheet, return_to_election, try_saving
from taizhang.modules.elections.voting.officers import find_away
from taizhang.web.ui.areas import find_area
from taizhang.web.ui.editing import edits, merge_form
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest, page
from taizhang.web.ui.shortcuts import render_form

METHODS = ("GET", "POST")


@page(WRITE, methods=METHODS)
def new_election(request: PageRequest) -> HttpResponse:
    """Show the prefilled form that opens an election or a by-election, or redirect to the one that is under way."""
    place = find_area(request, request.GET.get("organization", ""))
    is_by_election = "by_election" in request.GET
    under_way = Election.objects.under_way().filter(organization=place.organization_id)
    if election := under_way.first():
        if election.is_by_election != is_by_election:
            show_message(request, gettext("This election is under way. Finish or cancel it before you open another."))
        return see_other(reverse("elections:election", args=[election.pk]))
    members = load_members(place, request.today)
    preparation.require_meeting_of_members(place, members)
    committee = list(find_committee_posts(place.organization_id, request.today))
    voters = sum(member.has_vote for member in members.values())
    term = find_term(place)
    sizes = preparation.list_committee_sizes(place.kind)
    if is_by_election:
        seats = load_seats(place.organization_id, request.today)
        sitting = find_sitting(place.organization_id)
        sizes = list_seat_choices(place, sizes, sitting, request.today)
        initial = _propose_by_election(place, sizes, seats, sitting, request.today)
    else:
        day = max(request.today, term.ends_on) if term and term.allows(request.today) else request.today
        initial = _propose(place, committee, voters, day)
    form = ElectionForm(get_data(request), sizes, members.values(), initial=initial)
    if is_by_election:
        form.word_for_by_election()
    save = partial(preparation.open_election, organization=place.organization, is_by_election=is_by_election)
    if try_saving(form, lambda: save(entry=form.entry, by=request.by)):
        message = gettext("The by-election is opened.") if is_by_election else gettext("The election is opened.")
        return return_to_election(request, under_way.get().pk, message, "cancellation")
    context = {
        "place": place,
        "term": term,
        "committee": committee,
        "members": members,
        "voters": voters,
        "is_by_election": is_by_election,
        "cancelled": None if is_by_election else _find_cancelled(place),
        "by_election_url": build_by_election_url(place.organization.code),
    }
    return render_form(request, "elections/new.html", form, context)


def _find_cancelled(place: Placement) -> Election | None:
    """Find a general election of this term that was cancelled, for example to hold a by-election first."""
    since = place.organization.elected_on or date.min
    elections = Election.objects.general().filter(organization=place.organization_id, held_on__gt=since)
    return elections.filter(cancelled_on__gt=since).order_by("-cancelled_on", "-id").first()


def _propose_by_election(
    place: Placement, choices: Sequence[int], seats: Seats, sitting: Mapping[UUID, PostKind], day: date
) -> dict[str, Any]:
    """Return the initial form values for a by-election, which fills all vacant seats. Refuse if it could fill none."""
    if not choices:
        raise Refused(
            N_("With {sitting} members in office, a by-election cannot fill this number of seats."),
            N_("If somebody has left the committee, have their post ended first."),
            code="elections.seats",
            sitting=len(sitting),
        )
    is_direct = 0 in choices
    return {
        "held_on": day,
        "seats": seats.vacant if seats.vacant in choices and not is_direct else choices[0],
        "with_deputy": is_direct and (seats.vacant > 1 or PostKind.SECRETARY in sitting.values()),
        "place": place.organization.meeting_place,
    }


def _propose(place: Placement, committee: Collection[Post], voters: int, day: date) -> dict[str, Any]:
    """Return the initial form values for a new election.

    The number of seats follows the size of the current committee. It is zero for a branch with too few voters to have a
    committee.
    """
    largest = preparation.list_committee_sizes(place.kind)[-1]
    seats = min(max(len({post.person_id for post in committee}), SMALLEST_COMMITTEE), largest)
    is_small = place.kind in BRANCHES and voters < COMMITTEE_FROM
    return {"held_on": day, "seats": 0 if is_small else seats, "place": place.organization.meeting_place}


@page(WRITE, methods=METHODS)
@edits
def election_details(request: PageRequest, key: UUID) -> HttpResponse:
    """Correct the day, the seats and the other facts of the meeting."""
    proceedings = find_proceedings(request, key)
    election = proceedings.election
    members = proceedings.members.values()
    initial = serialize_inputs(ElectionEntry, election)
    sizes = preparation.list_committee_sizes(proceedings.place.kind)
    if election.is_by_election:
        choices = list_seat_choices(proceedings.place, sizes, proceedings.sitting, request.today)
        sizes = sorted({election.seats, *choices})
    form = ElectionForm(get_data(request), sizes, members, find_away(proceedings), initial=initial)
    if election.is_by_election:
        form.word_for_by_election()
    merge_form(request, form, election)
    if try_saving(form, lambda: preparation.change_election(election=election, entry=form.entry, by=request.by)):
        return return_to_election(request, key)
    return render_sheet(request, "details", proceedings, form)


@page(WRITE, methods=METHODS)
@edits
def exclusions(request: PageRequest, key: UUID) -> HttpResponse:
    """Edit which members are not counted or have no vote in an election, and on which ground."""
    proceedings = find_proceedings(request, key)
    form = ExclusionsForm(get_data(request), proceedings)
    merge_form(request, form, proceedings.election)
    save = partial(preparation.leave_out, election=proceedings.election, by=request.by)
    if try_saving(form, lambda: save(grounds=form.grounds, consent=form.cleaned_data["consent"])):
        return return_to_election(request, key)
    return render_sheet(request, "exclusions", proceedings, form, basis=list_basis())


@page(WRITE, methods=METHODS)
@edits
def candidates(request: PageRequest, key: UUID) -> HttpResponse:
    """Edit the candidates of an election. The holders of committee posts are listed first."""
    proceedings = find_proceedings(request, key)
    election = proceedings.election
    posts = {post.person_id: str(post) for post in find_committee_posts(election.organization_id, request.today)}
    form = CandidatesForm(get_data(request), proceedings, posts)
    merge_form(request, form, election)
    if try_saving(form, lambda: preparation.nominate(election=election, candidates=form.candidates, by=request.by)):
        return return_to_election(request, key)
    return render_sheet(request, "candidates", proceedings, form, least=count_least_candidates(election.seats))


@page(WRITE, methods=("POST",))
def candidate_order(request: PageRequest, key: UUID) -> HttpResponse:
    """Move a candidate up on the ballot paper, or sort the candidates by the strokes of their names again."""
    election = find_election(request, key)
    form = OrderForm(request.POST)
    if form.is_valid():
        contest = form.cleaned_data["contest"]
        person = form.cleaned_data["person"]
        preparation.move_candidate(election=election, contest=contest, person_id=person, by=request.by)
    return see_other(reverse("elections:election", args=[key]) + "#candidates")


@page(WRITE, methods=("POST",))
def cancellation(request: PageRequest, key: UUID) -> HttpResponse:
    """Cancel an election."""
    preparation.cancel_election(election=find_election(request, key), by=request.by)
    return return_to_election(request, key, gettext("The election has been cancelled."), "restoration")


@page(WRITE, methods=("POST",))
def restoration(request: PageRequest, key: UUID) -> HttpResponse:
    """Restore a cancelled election."""
    preparation.restore_election(election=find_election(request, key), by=request.by)
    return return_to_election(request, key)
