"""Confirm or reject the recovery of accounts, for the security and audit administrators."""

from uuid import UUID

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.actions.recoveries import CONFIRMING_ROLES
from taizhang.domain.access.models import Recovery
from taizhang.domain.access.roles import Permission
from taizhang.domain.notices.actions.recoveries import answer_recovery
from taizhang.web.access.labels import LOSS_LABELS
from taizhang.web.ui.http import forbidden_response, see_other, show_message
from taizhang.web.ui.pages import PageRequest, page, render_page


@page(signed_in=True)
def recoveries(request: PageRequest) -> HttpResponse:
    """List the account recovery requests that wait for a second administrator's approval."""
    if not _may_answer(request):
        return forbidden_response(request, Permission.GRANTS_MANAGE)
    waiting = Recovery.objects.current(request.by.at).filter(confirmed_by_id=None).select_related("account__person")
    return render_page(request, "access/recoveries.html", {"waiting": waiting, "labels": LOSS_LABELS})


@page(signed_in=True, methods=("POST",))
def answer(request: PageRequest, key: UUID) -> HttpResponse:
    """Approve or reject a request to recover an account."""
    if not _may_answer(request):
        return forbidden_response(request, Permission.GRANTS_MANAGE)
    confirm = "confirm" in request.POST
    recovery = answer_recovery(recovery_id=key, confirm=confirm, because=request.POST.get("because", ""), by=request.by)
    if confirm:
        sentence = gettext("Approved. %(name)s has been notified.")
    else:
        sentence = gettext("Rejected. %(name)s has been notified.")
    show_message(request, sentence % {"name": recovery.requested_by_name})
    return see_other(reverse("access_recoveries"))


def _may_answer(request: PageRequest) -> bool:
    """Check that the user is a security or audit administrator, who may decide on account recoveries.

    Roles are checked because these two administrators share no permission.
    """
    return not CONFIRMING_ROLES.isdisjoint(policy.roles(request.account, request.today))
