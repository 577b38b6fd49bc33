"""The page of a register's draft that a lower office has submitted, on which it is approved, returned or withdrawn."""

from dataclasses import replace
from datetime import timedelta
from uuid import UUID

from django.conf import settings
from django.http import HttpResponse
from django.urls import reverse
from django.utils.timezone import localdate
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.imports.actions.import_runs import PREVIEW_LIFETIME
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.domain.registers.drafting.actions import approve_draft, return_draft, withdraw_draft
from taizhang.domain.registers.drafting.basis import CAP_BASIS, CODE
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.versions.submitted_drafts import select_drafts
from taizhang.domain.reviews.models import Submission, find_return
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.workflow import State
from taizhang.web.imports.register_destinations import may_publish
from taizhang.web.register_lookups import IMPORT, PUBLISH
from taizhang.web.registers.submitted_drafts import APPROVE, describe_draft
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest, page, render_page, within_or_past
from taizhang.web.ui.shortcuts import first_or_refuse


def _get_submission(request: PageRequest, key: UUID) -> Submission:
    """Return the submission of the draft that the import `key` holds, if the user may import for its office."""
    refusal = Refused(
        N_("This import does not exist or you do not have access to it."),
        N_("Find it in the list of imports."),
        code="imports.unknown",
    )
    submission: Submission = first_or_refuse(
        within_or_past(request, select_drafts().filter(subject_id=key), IMPORT), refusal
    )
    return submission


@page(IMPORT)
def draft_review(request: PageRequest, key: UUID) -> HttpResponse:
    """Show what a submitted draft asks for, and what has become of it."""
    submission = _get_submission(request, key)
    run = ImportRun.objects.get(pk=key)
    is_waiting = submission.state == State.SUBMITTED
    may_decide = is_waiting and may_publish(request) and not request.by.is_one_of(submission.submitted_by_id)
    decision = describe_draft(request, submission)
    registers = Register.objects.filter(code=run.answers.get(CODE, ""))
    is_own = run.offered_by_id == request.account.person_id
    context = {
        "submission": submission,
        "decision": decision if may_decide else replace(decision, form=None, effect=""),
        "returned": find_return(submission),
        "correct_until": localdate(run.offered_at + PREVIEW_LIFETIME) - timedelta(days=1),
        "register": registers.first() if run.state == ImportState.APPLIED else None,
        "is_waiting": is_waiting,
        "may_withdraw": is_waiting and not may_decide,
        "may_correct": is_own and not is_waiting and run.state == ImportState.PREVIEWED,
        "is_discarded": run.state == ImportState.CANCELLED,
    }
    return render_page(request, "registers/settings/draft_review.html", context)


@page(PUBLISH, methods=("POST",))
def draft_decision(request: PageRequest, key: UUID) -> HttpResponse:
    """Approve a submitted draft, which publishes its register, or send it back."""
    submission = _get_submission(request, key)
    if request.POST.get("verdict") != APPROVE:
        return_draft(submission=submission, because=request.POST.get("because", ""), by=request.by)
        show_message(request, gettext("“%(title)s” has been sent back.") % {"title": submission.label})
        return see_other(reverse("registers:draft_review", args=[key]))
    path = find_nearest_place(submission.organization_id, request.today).path
    area = policy.scope(request.account, IMPORT, on=request.today).limit_to(path)
    cap_basis = request.POST.get(CAP_BASIS, "")
    register = approve_draft(
        submission=submission, where=area, cap_basis=cap_basis, fictional=settings.DEMO, by=request.by
    )
    show_message(request, gettext("“%(title)s” is published.") % {"title": register.title_zh})
    return see_other(reverse("registers:entries", args=[register.code]))


@page(IMPORT, methods=("POST",))
def draft_withdrawal(request: PageRequest, key: UUID) -> HttpResponse:
    """Withdraw a submitted draft."""
    submission = withdraw_draft(submission=_get_submission(request, key), by=request.by)
    show_message(request, gettext("“%(title)s” has been withdrawn.") % {"title": submission.label})
    return see_other(reverse("registers:draft_review", args=[key]))
