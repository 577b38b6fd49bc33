"""List the surveys that the user has opened, closed or counted on the to-do page."""

from typing import Any

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from taizhang.core.models import AuditEntry
from taizhang.modules.surveys.lookups import VIEW, find_surveys
from taizhang.modules.surveys.models import Survey
from taizhang.web.past_decisions import (
    CLOSED,
    Matter,
    Outcome,
    build_plain_kind,
    register_past_kind,
)
from taizhang.web.ui.pages import PageRequest


def register() -> None:
    """Register the steps of surveys as a kind of past decision."""
    outcomes = {
        "surveys.open": Outcome(_("Open the survey")),
        "surveys.close": Outcome(CLOSED, "surveys.reopen"),
        "surveys.mark": Outcome(_("Count it in the assessment")),
    }
    register_past_kind("surveys", build_plain_kind(outcomes, _find_surveys, _describe))


def _find_surveys(request: PageRequest) -> Any:
    return find_surveys(request, VIEW)


def _describe(_entry: AuditEntry, survey: Survey) -> Matter:
    return Matter(str(survey), reverse("surveys:survey", args=[survey.pk]))
