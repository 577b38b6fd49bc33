"""The one outcome of each duty. The ledger, points, lights, scores and documents add up what is defined here."""

from collections.abc import Mapping
from datetime import date
from functools import lru_cache
from uuid import UUID

from django.db.models import Case, OuterRef, Q, Subquery, Value, When
from django.db.models.functions import JSONObject
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy
from django_stubs_ext import StrPromise

from taizhang.domain.duties.explanations import handed_in
from taizhang.domain.duties.fulfilments import met, waived
from taizhang.domain.duties.judgements import Judgement, JudgementKind, judged
from taizhang.domain.duties.outcome_codes import Outcome as Outcome
from taizhang.domain.duties.timeliness import Duties, Timeliness, build_timeliness_filters, recorded_in_time

OUTCOME_LABELS: Mapping[str, StrPromise] = {
    Outcome.ON_TIME: _("Met on time"),
    Outcome.MADE_UP: _("Made up for"),
    Outcome.ENTERED_LATE: _("Recorded after the deadline"),
    Outcome.EXCUSED: _("Lateness excused"),
    Outcome.WAITING: _("Waiting for review"),
    Outcome.DOUBTED: _("In doubt"),
    Outcome.FALSE: _("False record"),
    Outcome.WAIVED: _("Waived"),
    Outcome.WAIVER_PENDING: _("Waiver under review"),
    Outcome.UNRECORDED: _("No record yet"),
}
WORKBOOK_OUTCOME_LABELS: Mapping[str, StrPromise] = {
    **OUTCOME_LABELS,
    Outcome.WAIVER_PENDING: pgettext_lazy("workbook", "Waiver to be confirmed"),
}
MET_OUTCOMES = (Outcome.ON_TIME, Outcome.MADE_UP, Outcome.ENTERED_LATE, Outcome.EXCUSED)
# If several judgements apply to an unmet duty, the first of these gives its outcome.
UNMET_JUDGEMENTS = {
    JudgementKind.FALSE: Outcome.FALSE,
    JudgementKind.WAIVER_PENDING: Outcome.WAIVER_PENDING,
    JudgementKind.DOUBTED: Outcome.DOUBTED,
}
JUDGED_KINDS: Mapping[str, JudgementKind] = {  # the judgement that gives the reason for an outcome
    Outcome.EXCUSED: JudgementKind.EXCUSED,
    **{outcome: kind for kind, outcome in UNMET_JUDGEMENTS.items()},
}


@lru_cache(maxsize=8)  # as those below: building subqueries takes longer than running them
def build_outcome_filters(on: date) -> Mapping[Outcome, Q]:
    """Build the condition of each outcome at the end of a day."""
    owed = ~waived(on)
    unmet = ~met(on) & owed
    timeliness = build_timeliness_filters(on)
    is_excused = judged(on, JudgementKind.EXCUSED)
    filters = {
        Outcome.WAIVED: waived(on),
        Outcome.ON_TIME: timeliness[Timeliness.ON_TIME] & owed,
        Outcome.EXCUSED: is_excused & met(on) & ~timeliness[Timeliness.ON_TIME] & owed,
        Outcome.MADE_UP: timeliness[Timeliness.MADE_UP] & owed & ~is_excused,
        Outcome.ENTERED_LATE: timeliness[Timeliness.ENTERED_LATE] & owed & ~is_excused,
        Outcome.WAITING: unmet & handed_in(on),
        Outcome.UNRECORDED: unmet & ~handed_in(on) & ~judged(on, *UNMET_JUDGEMENTS),
    }
    remaining = unmet & ~handed_in(on)
    for kind, outcome in UNMET_JUDGEMENTS.items():
        filters[outcome] = judged(on, kind) & remaining
        remaining &= ~judged(on, kind)
    return filters


@lru_cache(maxsize=8)
def select_outcome(on: date) -> Case:
    """Select the same as a code. The first condition that holds decides, so none has to exclude the others."""
    return Case(*list_settled_cases(on), *list_unmet_cases(on), default=Value(Outcome.UNRECORDED.value))


def list_settled_cases(on: date) -> list[When]:
    """List the first cases of `select_outcome`: those of duties that are waived or met."""
    timeliness = build_timeliness_filters(on)
    late = Case(
        When(judged(on, JudgementKind.EXCUSED), then=Value(Outcome.EXCUSED.value)),
        When(timeliness[Timeliness.ENTERED_LATE], then=Value(Outcome.ENTERED_LATE.value)),
        default=Value(Outcome.MADE_UP.value),
    )
    return [
        When(waived(on), then=Value(Outcome.WAIVED.value)),
        When(timeliness[Timeliness.ON_TIME], then=Value(Outcome.ON_TIME.value)),
        When(met(on), then=late),
    ]


def list_unmet_cases(on: date) -> list[When]:
    """List its other cases. A duty that passes them all is unrecorded."""
    judgements = (When(judged(on, kind), then=Value(outcome.value)) for kind, outcome in UNMET_JUDGEMENTS.items())
    return [When(handed_in(on), then=Value(Outcome.WAITING.value)), *judgements]


@lru_cache(maxsize=8)
def select_judgement(on: date) -> Subquery:
    """Select `kind`, `source` and reason (`because`) of the judgement that keeps a duty from being met, or nothing."""
    rank = Case(*(When(kind=kind, then=number) for number, kind in enumerate(UNMET_JUDGEMENTS)))
    judgements = Judgement.objects.standing(on).filter(duty=OuterRef("pk"), kind__in=tuple(UNMET_JUDGEMENTS))
    data = JSONObject(kind="kind", source="source_id", because="because")
    return Subquery(judgements.order_by(rank, "-at", "-id").values(data=data)[:1])


def find_judgement(duty_id: UUID, outcome: str, on: date) -> Judgement | None:
    """Find the judgement from which a duty had its outcome at the end of a day. Most outcomes have none."""
    if outcome not in JUDGED_KINDS:
        return None
    return Judgement.objects.standing(on).filter(duty=duty_id, kind=JUDGED_KINDS[outcome]).last()


def with_outcome(duties: Duties, on: date) -> Duties:
    """Annotate duties with that code, as `outcome`."""
    return duties.annotate(outcome=select_outcome(on))


@lru_cache(maxsize=8)
def earns_credit(on: date) -> Q:
    """Return the condition that a duty earns anything in a score: that it is met.

    Stored formats up to 18 met doubted duties in the ledger without scoring them. Their locked periods and past days
    keep both numbers, and are the only place where a duty is both met and doubted.
    """
    return met(on) & ~judged(on, JudgementKind.DOUBTED)


@lru_cache(maxsize=8)
def earns_full_credit(on: date) -> Q:
    """Return the condition that a duty earns credit, and was held within grace and recorded in time, or is excused."""
    return earns_credit(on) & (recorded_in_time(on) | judged(on, JudgementKind.EXCUSED))
