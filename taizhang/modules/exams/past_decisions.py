"""List the short answers that the user has marked on the to-do page."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from taizhang.core.models import AuditEntry
from taizhang.modules.exams.models import Exam
from taizhang.modules.exams.sitting_lookups import find_visible_exams
from taizhang.web.past_decisions import (
    Matter,
    Outcome,
    build_plain_kind,
    register_past_kind,
)


def register() -> None:
    """Register the marking of short answers as a kind of past decision."""
    outcomes = {"exams.judge": Outcome(_("Mark short answers"))}
    register_past_kind("exams", build_plain_kind(outcomes, find_visible_exams, _describe))


def _describe(_entry: AuditEntry, exam: Exam) -> Matter:
    return Matter(exam.title, reverse("exams:exam", args=[exam.pk]))
