"""The collection forms that the user has answered, and the answers that they have sent back."""

from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.models import AuditEntry
from taizhang.domain.access.roles import Permission
from taizhang.domain.forms.models import Answer, Sending
from taizhang.web.forms.lookups import has_answers
from taizhang.web.past_decisions import SENT_BACK, SUBMITTED, Matter, Outcome, PastKind, build_plain_kind
from taizhang.web.ui.pages import PageRequest, within


def build_kind() -> PastKind:
    """Build the `PastKind` for answers to collection forms."""
    return build_plain_kind({"forms.answer": Outcome(SUBMITTED)}, _find_answers, _describe)


def build_return_kind() -> PastKind:
    """Build the `PastKind` for answers that were sent back, or whose deadline was extended."""
    return build_plain_kind({"forms.reopen": Outcome(SENT_BACK)}, _find_sendings, _describe_return)


def _find_answers(request: PageRequest) -> QuerySet[Any]:
    return within(request, Answer.objects.defer("values", "lines", "corrections"), Permission.FORMS_FILL)


def _describe(entry: AuditEntry, answer: Answer) -> Matter:
    return Matter(entry.subject_label, reverse("form_answer", args=[answer.pk]), answer.organization_id)


def _find_sendings(request: PageRequest) -> QuerySet[Sending]:
    return Sending.objects.filter(has_answers(request))


def _describe_return(entry: AuditEntry, sending: Sending) -> Matter:
    is_extension = entry.details.get("is_extension", False)
    outcome = gettext("Deadline extended") if is_extension else ""
    return Matter(entry.subject_label, reverse("form_answers", args=[sending.pk]), outcome=outcome)
