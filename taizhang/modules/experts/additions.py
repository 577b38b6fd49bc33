"""Add the consultations, the panel and its meetings to the page of requests for help, and to the to-do list."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.db.models import Count, Q
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.statements import prepare
from taizhang.domain.access import policy
from taizhang.modules.experts.lookups import ASK, LEAD, STAGE_BADGES, STAGE_LABELS, VIEW, find_visible_consultations
from taizhang.modules.experts.models import Conference, Consultation, ConsultationQuerySet, Expert, Stage
from taizhang.web.additions import Addition, Counted, Lookup, ToDo
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.pages import PageRequest

MOST_CONSULTATIONS = 4
MOST_CONFERENCES = 40  # ten years of one a quarter


@dataclass(frozen=True, slots=True)
class PanelCard:
    """The first consultations, each with the label and tone of its stage, and the panel that answers them."""

    consultations: list[tuple[Consultation, str, str]]
    experts: int
    meetings: list[Conference]
    may_ask: bool
    may_lead: bool

    @property
    def is_used(self) -> bool:
        """Whether there is anything to show besides an offer to begin."""
        return bool(self.consultations or self.experts or self.meetings)


def read_panel_card(request: PageRequest) -> PanelCard | None:
    """Read the card for a reader who has something to see or to begin; those without an expert come first."""
    permissions = policy.permissions(request.account, request.today)
    if VIEW not in permissions:
        return None
    consultations = find_visible_consultations(request).alias(waits=Q(stage=Stage.ASKED))
    first = consultations.order_by("-waits", "-asked_on", "-id")[:MOST_CONSULTATIONS]
    card = PanelCard(
        [(row, str(STAGE_LABELS[row.stage]), STAGE_BADGES[row.stage]) for row in first],
        Expert.objects.on(request.on).count(),
        list(Conference.objects.annotate(cases=Count("consultations")).order_by("-held_on")[:MOST_CONFERENCES]),
        may_ask=ASK in permissions,
        may_lead=LEAD in permissions,
    )
    return card if card.is_used or card.may_ask else None


def list_requests(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield one line about the requests to which the leader of the panel has yet to assign an expert."""
    if desk.may(LEAD) and request.on == request.today:
        yield Lookup(prepare(_select_unassigned, request, desk.place.path), Counted, _describe_requests)


def _select_unassigned(request: PageRequest, path: str) -> ConsultationQuerySet:
    scope = policy.scope(request.account, LEAD, on=request.today)
    asked = Consultation.objects.known().filter(stage=Stage.ASKED)
    return asked.placed(request.today).under(path).filter(scope.condition("org_path"))


def _describe_requests(rows: list[Counted]) -> Iterator[ToDo]:
    if not rows:
        return
    what = gettext("Requests that are waiting for an expert: %(count)s")
    if len(rows) == 1:
        address = reverse("experts:consultation", args=[rows[0].id])
    else:
        address = reverse("experts:consultations", query={"stage": Stage.ASKED.value})
    yield ToDo(
        what % {"count": len(rows)},
        "",
        address,
        "review",
        gettext("Assign an expert"),
        urgent=True,
        decisions=len(rows),
    )
