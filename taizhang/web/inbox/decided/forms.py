"""The collection forms that the user has answered."""

from typing import Any

from django.db.models import QuerySet
from django.urls import reverse

from taizhang.core.models import AuditEntry
from taizhang.domain.access.roles import Permission
from taizhang.domain.forms.models import Answer
from taizhang.web.past_decisions import SUBMITTED, Matter, Outcome, PastKind, build_plain_kind
from taizhang.web.ui.pages import PageRequest, within


def build_kind() -> PastKind:
    """Build the `PastKind` for answers to collection forms."""
    return build_plain_kind({"forms.answer": Outcome(SUBMITTED)}, _find_answers, _describe)


def _find_answers(request: PageRequest) -> QuerySet[Any]:
    return within(request, Answer.objects.defer("values", "lines", "corrections"), Permission.FORMS_FILL)


def _describe(entry: AuditEntry, answer: Answer) -> Matter:
    return Matter(entry.subject_label, reverse("form_answer", args=[answer.pk]), answer.organization_id)
