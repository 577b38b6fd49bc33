"""List the user's past decisions on election results on the to-do page."""

from collections.abc import Iterator, Sequence

from django.db.models import F, Q
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.models import AuditEntry
from taizhang.domain.access.roles import Permission
from taizhang.modules.elections.models import Election
from taizhang.web.past_decisions import (
    APPROVED,
    SENT_BACK,
    VOTING_CLOSED,
    VOTING_OPENED,
    Matter,
    Outcome,
    PastKind,
    is_about,
    load_subjects,
    register_past_kind,
)
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest, within_or_past


def register() -> None:
    """Register the phone votes of elections, and their confirmed and returned results, as a kind of past decision.

    A confirmation is revoked only on the election's page, which explains the effect on the posts.
    """
    outcomes = {
        "elections.confirm": Outcome(APPROVED, "elections.revoke", covers_records=True),
        "elections.return": Outcome(SENT_BACK, covers_records=True),
        "elections.start-round": Outcome(VOTING_OPENED),
        "elections.count-round": Outcome(VOTING_CLOSED),
    }
    register_past_kind("elections", PastKind(outcomes, _select, _describe))


def _select(request: PageRequest) -> Q:
    return is_about(within_or_past(request, Election.objects.placed(F("held_on")), Permission.RECORDS_VIEW))


def _describe(_request: PageRequest, entries: Sequence[AuditEntry]) -> Iterator[Matter]:
    for entry, election in load_subjects(Election.objects.all(), entries):
        is_vote = entry.verb.endswith("-round")
        words = gettext("Election of {day}") if is_vote else gettext("Result of the election of {day}")
        name = words.format(day=format_day(election.held_on, "short"))
        yield Matter(name, reverse("elections:election", args=[election.pk]), election.organization_id)
