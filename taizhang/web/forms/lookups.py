"""Find the forms, requests and answers a reader may see or change."""

from typing import Any
from uuid import UUID

from django.db.models import Exists, OuterRef, Q, QuerySet

from taizhang.core.time_limits import extend_time_limit
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.filling.context import Clerk
from taizhang.domain.filling.returns import Returns
from taizhang.domain.forms.models import Answer, CollectionForm, Sending
from taizhang.kernel.errors import N_, Refused
from taizhang.web.ui.pages import PageRequest, within
from taizhang.web.ui.shortcuts import first_or_refuse

VIEW = Permission.FORMS_VIEW
ISSUE = Permission.FORMS_ISSUE
FILL = Permission.FORMS_FILL


def find_readable_forms(request: PageRequest) -> QuerySet[Any]:
    """Find the registered forms, open to all staff, and the drafts of the reader's own office."""
    offices = policy.reached(request.account, ISSUE, on=request.today)
    rows = CollectionForm.objects.placed(request.today)
    if not policy.may(request.account, VIEW, on=request.today):
        return rows.none()
    return rows.filter(Q(registered_at__isnull=False) | Q(organization__in=offices)).select_related("organization")


def find_form(request: PageRequest, key: UUID) -> CollectionForm:
    """Find a form that the reader may read; else 404."""
    rows = find_readable_forms(request).prefetch_related("questions").filter(pk=key)
    form: CollectionForm = first_or_refuse(rows, unknown_form())
    return form


def find_own_form(request: PageRequest, key: UUID) -> CollectionForm:
    """Find a form of an office for which the reader may issue; else 404."""
    form = find_form(request, key)
    if not may_issue(request, form):
        raise unknown_form()
    return form


def may_issue(request: PageRequest, form: CollectionForm) -> bool:
    """Return whether the reader issues for the office that owns a form."""
    path = getattr(form, "org_path", None)  # a form from a lookup has the path of its office, unless that closed
    if path:
        return policy.scope(request.account, ISSUE, on=request.today).covers(path)
    return policy.may(request.account, ISSUE, form.organization_id, on=request.today)


def has_answers(request: PageRequest) -> Exists:
    """Return whether the reader may read an answer to a sending."""
    return Exists(within(request, Answer.objects.all(), VIEW).filter(sending=OuterRef("pk")))


def find_sending(request: PageRequest, key: UUID) -> Sending:
    """Find a sending of which the reader may read at least one answer; else 404."""
    rows = Sending.objects.select_related("form__organization").filter(has_answers(request), pk=key)
    return first_or_refuse(rows, unknown_form())


def find_own_answers(request: PageRequest) -> QuerySet[Any]:
    """Find the open answers of the organisations in which the reader holds a post, without their values."""
    own = {held.organization_id for held in policy.held(request.account, request.today)}
    answers = Answer.objects.open(request.today).filter(organization__in=own).defer("values", "lines", "corrections")
    return within(request, answers, FILL).select_related("sending__form")


def find_answer(request: PageRequest, key: UUID) -> Answer:
    """Find an answer that the reader reaches with the permission of the page; else 404."""
    request.no_store = True
    rows = within(request, Answer.objects.all())
    answers = rows.filter(pk=key).select_related("organization", "sending__form__organization")
    return first_or_refuse(answers, unknown_form())


def get_clerk(request: PageRequest) -> Clerk:
    """Return the user of a request. A program has decided by its request that certain headings are right."""
    return Clerk(request.by, request.account, is_on_page=not request.path.startswith("/api/"))


def get_returns(request: PageRequest, sending: Sending, answer: Answer | None = None) -> Returns:
    """Return the copies of a sending for the reader. A file takes the time of an export to fill."""
    if sending.form.file_name:
        extend_time_limit()
    return Returns(sending, get_clerk(request), answer)


def unknown_form() -> Refused:
    """Return the refusal of a missing or inaccessible form."""
    return Refused(
        N_("You do not have access to such a form."),
        N_("Look for it in the register of forms."),
        code="burden.unknown",
    )
