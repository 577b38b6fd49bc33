"""List on the to-do page the assignments of experts that the user has made."""

from collections.abc import Iterator, Sequence

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from taizhang.core.models import AuditEntry
from taizhang.modules.experts.lookups import VIEW
from taizhang.modules.experts.models import Consultation
from taizhang.web.past_decisions import ANSWERED, Matter, Outcome, PastKind, is_about, load_subjects, register_past_kind
from taizhang.web.ui.formats import shorten_reason
from taizhang.web.ui.pages import PageRequest, within


def register_assignments() -> None:
    """Register assignments of experts, and their diagnoses, as a kind of past decision on the to-do page.

    An assignment cannot be undone, but the consultation's page offers to assign another expert.
    """
    outcomes = {
        "consultations.entrust": Outcome(_("Assign an expert")),
        "consultations.diagnose": Outcome(ANSWERED, "consultations.take-back"),
    }
    register_past_kind("consultations", PastKind(outcomes, _select, _describe))


def _select(request: PageRequest) -> Q:
    return is_about(within(request, Consultation.objects.all(), VIEW))


def _describe(_request: PageRequest, entries: Sequence[AuditEntry]) -> Iterator[Matter]:
    for entry, consultation in load_subjects(Consultation.objects.all(), entries):
        name = " · ".join(filter(None, (entry.details.get("expert"), shorten_reason(consultation.problem))))
        yield Matter(name, reverse("experts:consultation", args=[consultation.pk]), consultation.organization_id)
