"""Past decisions about complaints, suggestions and requests for help."""

from collections.abc import Iterator, Sequence

from django.db.models import Q
from django.urls import reverse

from taizhang.core.models import AuditEntry
from taizhang.domain.cases.actions.cases import UNDO_PERIOD
from taizhang.domain.cases.kinds import CaseState
from taizhang.domain.cases.models import Case
from taizhang.web.cases.views.office import find_visible_cases
from taizhang.web.past_decisions import ANSWERED, CLOSED, Matter, Outcome, PastKind, UndoLink, is_about, load_subjects
from taizhang.web.ui.pages import PageRequest

OUTCOMES = {
    "cases.answer": Outcome(ANSWERED, "cases.take-back"),
    "cases.close": Outcome(CLOSED, "cases.take-back"),
}


def build_kind() -> PastKind:
    """Build the `PastKind` for cases that the user answered or closed."""
    return PastKind(OUTCOMES, _select, _describe)


def _select(request: PageRequest) -> Q:
    return is_about(find_visible_cases(request))


def _describe(request: PageRequest, entries: Sequence[AuditEntry]) -> Iterator[Matter]:
    for entry, case in load_subjects(Case.objects.with_state(), entries):
        is_last = case.state is not CaseState.OPEN and case.last_at == entry.at
        is_undoable = is_last and case.satisfied is None and request.by.at - entry.at <= UNDO_PERIOD
        undoing = UndoLink(reverse("case_taking_back", args=[case.pk])) if is_undoable else None
        yield Matter(f"{case.number} {case.subject or case.term}", reverse("case", args=[case.pk]), undoing=undoing)
