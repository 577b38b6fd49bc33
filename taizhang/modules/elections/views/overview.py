"""Pages that list the terms of office, and show an election, its ballot papers and its documents."""

from dataclasses import replace
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Count, OuterRef, Q, Subquery
from django.http import HttpResponse, HttpResponseBase

from taizhang.domain.access.authority import Authority
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.reviews.returns import find_correction_day
from taizhang.domain.reviews.models import find_return
from taizhang.domain.reviews.rules import find_review_obstacle
from taizhang.kernel.errors import N_, Refused
from taizhang.modules.elections import wording
from taizhang.modules.elections.actions.locks import EDITABLE
from taizhang.modules.elections.actions.preparation import check_candidates
from taizhang.modules.elections.additions import build_opening_url
from taizhang.modules.elections.documents import compose_document, list_documents
from taizhang.modules.elections.grounds import list_grounds
from taizhang.modules.elections.lookups import REVIEW, VIEW, WRITE, find_own_elections, find_proceedings, may, may_act
from taizhang.modules.elections.members import find_committee_posts
from taizhang.modules.elections.models import Election
from taizhang.modules.elections.proceedings import Proceedings, load_proceedings
from taizhang.modules.elections.progress import (
    ElectionTask,
    find_progress,
    list_all_warnings,
    list_warnings,
)
from taizhang.modules.elections.results.decisions import describe_result
from taizhang.modules.elections.results.handover import awaits_access
from taizhang.modules.elections.terms_of_office.lists import TERM_LISTING, TermFilter
from taizhang.modules.elections.terms_of_office.terms import is_due, is_overdue, with_terms
from taizhang.modules.elections.vacancies.areas import load_vacancies
from taizhang.modules.elections.vacancies.lines import build_by_election_url
from taizhang.modules.elections.voting.ballot_paper import lay_out_paper
from taizhang.modules.elections.voting.dropped_rounds import find_dropped_rounds
from taizhang.modules.elections.voting.phones import find_phone_vote, find_supervisors
from taizhang.web.ui import clock
from taizhang.web.ui.documents import document_response
from taizhang.web.ui.lists.views import render_list
from taizhang.web.ui.pages import PageRequest, cached_for_user, page, render_page, within


@page(VIEW)
def term_list(request: PageRequest) -> HttpResponseBase:
    """List the organisations by the end of their term of office, the earliest first."""
    chosen = TermFilter.from_query(request.GET)
    places = with_terms(within(request, Placement.objects.all()))
    elections = Election.objects.filter(organization=OuterRef("organization"))
    rows = places.annotate(
        last_election_id=Subquery(elections.general().filter(confirmed_on__isnull=False).values("pk")[:1]),
        by_election_id=Subquery(elections.under_way().filter(is_by_election=True).values("pk")),
    )
    find_vacancies = partial(load_vacancies, places, request.on, request.today)
    context = {
        "numbers": places.aggregate(
            due=Count("pk", filter=is_due(request.on)),
            overdue=Count("pk", filter=is_overdue(request.on)),
            unknown=Count("pk", filter=Q(elected_on=None)),
        ),
        "may_open": lambda place: may(request, WRITE, place.path),
        "opening_url": build_opening_url,
        "vacancies": cached_for_user(request, ("vacancies",), find_vacancies),
        "by_election_url": build_by_election_url,
        "on": request.on,
    }
    listing = replace(TERM_LISTING, select=lambda rows, asked: asked.select(rows, request.on))
    return render_list(request, listing, chosen, rows, context=context)


@page(VIEW)
def election_page(request: PageRequest, key: UUID) -> HttpResponse:
    """Show the state of an election, and the next step to take."""
    proceedings = find_proceedings(request, key)
    election: Any = proceedings.election
    returned = find_return(election.activity.submission) if election.activity else None
    today = request.today
    reader = request.account.person_id
    progress = find_progress(proceedings, today)
    context = {
        "proceedings": proceedings,
        "election": election,
        "progress": progress,
        "warnings": list_all_warnings(proceedings, today),
        **_describe_rights(request, proceedings),
        "committee": [] if election.confirmed_on else find_committee_posts(election.organization_id, request.on),
        "returned": returned,
        "correction_day": find_correction_day(election.activity, today) if returned else None,
        "vote": find_phone_vote(proceedings, reader, today),
        "supervisors": find_supervisors(proceedings, reader, today) if progress.task == ElectionTask.VOTE else None,
        "dropped": find_dropped_rounds(proceedings) if election.may_have_dropped else [],
        "documents": list_documents(proceedings),
        "wording": wording,
    }
    if progress.task == ElectionTask.CONFIRM:
        context["decision"] = describe_result(request, proceedings, election, "", may_return=context["may_undo"])
    return render_page(request, "elections/election.html", context)


def _describe_rights(request: PageRequest, proceedings: Proceedings) -> dict[str, Any]:
    """Return the template context that says what the user may do in an election."""
    election: Any = proceedings.election
    may_write = may_act(request, WRITE, election)
    may_review = may_act(request, REVIEW, election)
    authority = Authority(request.by, REVIEW, request.account)
    submission = election.activity.submission if may_review and election.activity else None
    return {
        "may_write": may_write,
        "may_edit": may_write and election.stage in EDITABLE,
        "may_review": may_review,
        "may_confirm": may_review and not authority.is_own(election.organization_id),
        "may_undo": submission is not None and find_review_obstacle(submission, authority) is None,
        "grounds": list_grounds() if may_write or may_review else {},
        "awaits_access": may_review and awaits_access(proceedings, clock.now()),
    }


@page(VIEW)
def result_screen(request: PageRequest, key: UUID) -> HttpResponse:
    """Show an election's latest count for the meeting room's screen, without unrecognised write-ins."""
    proceedings = find_proceedings(request, key)
    has_result = proceedings.counted and not (proceedings.open_round or proceedings.election.cancelled_on)
    counted = replace(proceedings.counted[-1], unknown={}) if has_result else None
    context = {"proceedings": proceedings, "counted": counted, "wording": wording}
    return render_page(request, "elections/screen.html", context)


@page(signed_in=True)
def own_election(request: PageRequest) -> HttpResponse:
    """Show members their branch's election: its day, whether they may vote, the candidates and the confirmed result."""
    elections = {str(election.pk): election for election in find_own_elections(request)}
    election = elections.get(request.GET.get("election", "")) or next(iter(elections.values()), None)
    proceedings = load_proceedings(election) if election else None
    reader = request.account.person_id
    context: dict[str, Any] = {"proceedings": proceedings, "grounds": list_grounds(), "wording": wording}
    context["is_voting"] = election is not None and election.awaits_vote_of(reader)
    if proceedings and reader in proceedings.scrutineers:
        context |= {"is_scrutineer": True, "vote": find_phone_vote(proceedings, reader, request.today)}
    return render_page(request, "elections/own.html", context)


@page(WRITE)
def ballot_papers(request: PageRequest, key: UUID) -> HttpResponse:
    """Show the ballot papers of the next round for printing, one for each voter.

    They are all identical, because a serial number would reveal the voter.
    """
    proceedings = find_proceedings(request, key)
    due = proceedings.next_round
    if due is None:
        raise Refused(N_("The voting is over."), N_("To correct it, delete the last round."), code="elections.over")
    if not proceedings.rounds:
        check_candidates(proceedings, due.contest, proceedings.candidates.get(due.contest, ()))
    context = {"proceedings": proceedings, "due": due, "warnings": list(list_warnings(proceedings)), "wording": wording}
    return render_page(
        request, "elections/papers.html", context | {"layout": lay_out_paper(len(due.candidates), due.seats)}
    )


@page(VIEW)
def election_document(request: PageRequest, key: UUID, kind: str, ending: str) -> HttpResponse:
    """Download an election's request, result sheet, minutes or report as a PDF or Word file."""
    proceedings = find_proceedings(request, key)
    document = compose_document(proceedings, kind, request.today)
    return document_response(request, document, ending, f"{proceedings.place.name} {list_documents(proceedings)[kind]}")
