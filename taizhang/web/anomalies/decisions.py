"""The anomalies that their organisation has explained, as decisions on the to-do page of the office above."""

from collections.abc import Iterator, Sequence
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.domain.access.roles import Permission
from taizhang.domain.anomalies.actions import MAX_REMARK_LENGTH
from taizhang.domain.anomalies.models import Anomaly, Clarification, Says
from taizhang.domain.orgs.models import Membership
from taizhang.web.anomalies.labels import KIND_LABELS, STATE_LABELS, describe_anomaly
from taizhang.web.decision_kinds import Decider, DecisionKind, find_full_names, register_kind
from taizhang.web.decisions import AnswerButton, AnswerForm, Decision
from taizhang.web.responsible_offices import is_nearest_office
from taizhang.web.ui.pages import PageRequest


def register_anomalies() -> None:
    """Put explained anomalies on the to-do list."""
    permissions = (Permission.RECORDS_REVIEW,)
    register_kind(DecisionKind("anomalies", _("Explained anomalies"), permissions, _select_explained, _describe))


def _select_explained(decider: Decider) -> QuerySet[Any, Any]:
    """Select the latest explanation of each anomaly that is open, or was explained after it was found unclear."""
    remarks = Clarification.objects.filter(oddity=OuterRef("pk")).order_by("-id")
    memberships = Membership.objects.on(decider.on).filter(person=decider.person_id)
    anomalies = Anomaly.objects.active().exclude(organization__in=memberships.values("organization"))
    anomalies = (
        anomalies.with_state()
        .placed(decider.on)
        .alias(
            last_remark=Subquery(remarks.values("says")[:1]),
            judge=Subquery(remarks.exclude(says=Says.EXPLAINED).values("person")[:1]),
        )
    )
    is_open = Q(is_nearest_office(decider), state=Says.OPEN)
    # A lower office may not replace a judgement, so the answer to one goes back to its author.
    is_answered = Q(state=Says.UNCLEAR, last_remark=Says.EXPLAINED, judge=decider.person_id)
    waiting = anomalies.under(decider.path).filter(is_open | is_answered, pk=OuterRef("oddity"))
    explanations = Clarification.objects.filter(says=Says.EXPLAINED)
    is_replaced = Exists(explanations.filter(oddity=OuterRef("oddity"), id__gt=OuterRef("id")))
    latest = explanations.filter(~is_replaced, Exists(waiting))
    return latest.select_related("oddity__other", "person").annotate(since=F("at"))


def _describe(_request: PageRequest, explanations: Sequence[Clarification]) -> Iterator[Decision]:
    anomalies = [explanation.oddity for explanation in explanations]
    other_ids = [anomaly.other.organization_id for anomaly in anomalies if anomaly.other]
    names = find_full_names([*(anomaly.organization_id for anomaly in anomalies), *other_ids])
    answers = [
        AnswerButton(str(STATE_LABELS[says]).capitalize(), says.value) for says in (Says.ALL_RIGHT, Says.UNCLEAR)
    ]
    for explanation, anomaly in zip(explanations, anomalies, strict=True):
        judgement = reverse("oddities:judgement", args=[anomaly.pk])
        yield Decision(
            who=names[anomaly.organization_id],
            what=str(KIND_LABELS[anomaly.kind]),
            url=reverse("oddities:oddity", args=[anomaly.pk]),
            effect=gettext("The records count as they are."),
            since=explanation.at,
            form=AnswerForm(judgement, answers, reason_name="words", max_length=MAX_REMARK_LENGTH, answer_name="says"),
            text=explanation.words,
            author=explanation.person.name,
            remarks=[describe_anomaly(anomaly, names[anomaly.other.organization_id] if anomaly.other else "")],
        )
