"""Show users their own recent decisions, with links to undo them."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import groupby
from operator import attrgetter
from typing import Any

from django.db.models import Case, Count, Exists, F, OuterRef, QuerySet, Value, When, Window
from django.db.models.functions import RowNumber
from django.http import HttpResponse

from taizhang.core.days import end_of_day
from taizhang.core.models import AuditEntry
from taizhang.web.decision_kinds import find_full_names
from taizhang.web.home.inbox import read_inbox
from taizhang.web.inbox.decided import CORE_KINDS
from taizhang.web.inbox.tabs import render_tab
from taizhang.web.past_decisions import KINDS, Matter, PastKind, UndoLink
from taizhang.web.ui.desk import desks
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.pages import PageRequest, page

RECENT = timedelta(days=30)
MOST_LINES = 50
MOST_NAMED = 10  # The most matters listed for one submission that decided several.


@dataclass(frozen=True, slots=True)
class PastDecision:
    """A decision that the user made in one form submission, possibly about many items.

    `matters` holds the first few of those items, and `count` is their total number.
    """

    outcome: str
    at: datetime
    number: int  # The number of its last audit entry.
    matters: list[Matter]
    count: int
    reason: str

    @property
    def undoing(self) -> UndoLink | None:
        """The link that undoes the whole decision, or None if that is no longer possible."""
        undoings = (matter.undoing if self.count == 1 else matter.undoing_of_all for matter in self.matters)
        return next(filter(None, undoings), None)


@page(signed_in=True)
def done(request: PageRequest) -> HttpResponse:
    """List the user's recent decisions, newest first."""
    decisions = list_past_decisions(request)
    owners = (matter.organization_id for decision in decisions for matter in decision.matters)
    context = {"decisions": decisions, "names": find_full_names(filter(None, owners)), "days": RECENT.days}
    return render_tab(request, read_inbox(request, desks(request)), "inbox/done.html", context)


def list_past_decisions(request: PageRequest) -> list[PastDecision]:
    """List the user's decisions of the last 30 days, newest first, with a few queries per kind that occurs."""
    load_extensions()
    end = end_of_day(request.on)
    own_entries = AuditEntry.objects.filter(actor_id=request.account.person_id, at__gte=end - RECENT, at__lt=end)
    all_kinds = (*CORE_KINDS, *KINDS.values())
    covering = [verb for kind in all_kinds for verb, outcome in kind.outcomes.items() if outcome.covers_records]
    covered_moments = own_entries.filter(verb__in=covering).values("at")
    own_entries = own_entries.exclude(verb__startswith="records.", at__in=covered_moments)
    verbs = set(own_entries.order_by().values_list("verb", flat=True).distinct())
    kinds = [kind for kind in all_kinds if verbs & kind.outcomes.keys()]
    decisions = [decision for kind in kinds for decision in _read_kind(request, kind, own_entries)]
    return sorted(decisions, key=attrgetter("at", "number"), reverse=True)[:MOST_LINES]


def _read_kind(request: PageRequest, kind: PastKind, own: QuerySet[AuditEntry]) -> Iterator[PastDecision]:
    entries = _select_current_decisions(kind, own).filter(kind.select(request))
    one_form = [F("at"), F("verb")]
    numbered = entries.annotate(
        count=Window(Count("pk"), partition_by=one_form),
        position=Window(RowNumber(), partition_by=one_form, order_by="-number"),
    )
    named = numbered.filter(position__lte=MOST_NAMED).order_by("-at", "verb", "-number")[: MOST_LINES * MOST_NAMED]
    forms = [list(form) for _key, form in groupby(named, attrgetter("at", "verb"))][:MOST_LINES]
    if not forms:
        return
    matters = iter(kind.describe(request, [entry for form in forms for entry in form]))
    for form in forms:
        yield _build_decision(kind, form[0], [next(matters) for _entry in form])


def _select_current_decisions(kind: PastKind, own: QuerySet[AuditEntry]) -> QuerySet[AuditEntry]:
    """Select the audit entries in `own` that record a decision of `kind`.

    Decisions that were later undone are left out, as are entries that are only a side effect of another decision.
    """
    verbs = list(kind.outcomes)
    rank = Case(*(When(verb=verb, then=position) for position, verb in enumerate(verbs)))
    undoing = Case(*(When(verb=verb, then=Value(outcome.undone_by)) for verb, outcome in kind.outcomes.items()))
    same_subject = AuditEntry.objects.filter(subject_id=OuterRef("subject_id"))
    undoings = same_subject.filter(verb=OuterRef("undoing"), number__gt=OuterRef("number"))
    wholes = same_subject.alias(rank=rank).filter(at=OuterRef("at"), rank__lt=OuterRef("rank"))
    return own.filter(verb__in=verbs).alias(rank=rank, undoing=undoing).filter(~Exists(undoings), ~Exists(wholes))


def _build_decision(kind: PastKind, entry: Any, matters: list[Matter]) -> PastDecision:
    outcome = matters[0].outcome or str(kind.outcomes[entry.verb].label)
    reason = entry.details.get("because") or entry.details.get("words", "")
    return PastDecision(outcome, entry.at, entry.number, matters, entry.count, reason)
