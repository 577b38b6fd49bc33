"""Views that submit, withdraw, confirm, return or revoke the result of an election."""

from uuid import UUID

from django.http import HttpResponse
from django.utils.translation import gettext

from taizhang.domain.records.actions.evidence import store_evidence
from taizhang.modules.elections.actions import confirmation
from taizhang.modules.elections.lookups import REVIEW, WRITE, find_election
from taizhang.modules.elections.views.sheets import return_to_election
from taizhang.web.ui.pages import PageRequest, page


@page(WRITE, methods=("POST",))
def result_submission(request: PageRequest, key: UUID) -> HttpResponse:
    """Submit an election's result, together with the record of the meeting and its files."""
    election = find_election(request, key)
    files = election.activity.evidence.all() if election.activity else ()
    dropped = [file.pk for file in files if str(file.pk) in request.POST.getlist("drop")]
    added = [
        store_evidence(upload=upload, organization=election.organization, draft_id=election.pk, by=request.by).pk
        for upload in request.FILES.getlist("files")
    ]
    confirmation.submit_election(election=election, added=added, dropped=dropped, by=request.by)
    message = gettext("Submitted. The meeting has been recorded too, so you need not enter it again.")
    return return_to_election(request, key, message, "withdrawal")


@page(WRITE, methods=("POST",))
def result_withdrawal(request: PageRequest, key: UUID) -> HttpResponse:
    """Withdraw a submitted election result."""
    confirmation.withdraw_election(election=find_election(request, key), by=request.by)
    return return_to_election(request, key, gettext("Withdrawn."))


@page(REVIEW, methods=("POST",))
def result_confirmation(request: PageRequest, key: UUID) -> HttpResponse:
    """Confirm a submitted election result, as a reviewer of the office above."""
    confirmation.confirm_election(election=find_election(request, key), by=request.by)
    return return_to_election(request, key, gettext("Approved. The elected members now hold the posts."))


@page(REVIEW, methods=("POST",))
def result_return(request: PageRequest, key: UUID) -> HttpResponse:
    """Send a submitted election result back, with a reason."""
    election = find_election(request, key)
    because = request.POST.get("because", "")
    confirmation.return_election(election=election, because=because, by=request.by)
    return return_to_election(request, key, gettext("The result has been returned with your reason."))


@page(REVIEW, methods=("POST",))
def confirmation_revocation(request: PageRequest, key: UUID) -> HttpResponse:
    """Revoke the confirmation of an election's result, with a reason."""
    election = find_election(request, key)
    because = request.POST.get("because", "")
    confirmation.revoke_confirmation(election=election, because=because, by=request.by)
    return return_to_election(request, key, gettext("Revoked. The posts are as they were before."))
