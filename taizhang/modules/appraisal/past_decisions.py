"""List the user's past decisions about appraisals and members' scores on the to-do page."""

from typing import Any

from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.models import AuditEntry
from taizhang.modules.appraisal.lookups import VIEW, find_appraisals, find_kept_rounds
from taizhang.modules.appraisal.models import Appraisal, ScoreRound
from taizhang.web.past_decisions import (
    COMPLETED,
    OBJECTION_ANSWERED,
    VOTING_CLOSED,
    VOTING_OPENED,
    Matter,
    Outcome,
    build_plain_kind,
    register_past_kind,
)
from taizhang.web.ui.formats import format_period
from taizhang.web.ui.pages import PageRequest


def register() -> None:
    """Register votes, announced grades, answered objections and closed scores as kinds of past decision."""
    sheets = {
        "appraisals.announce": Outcome(COMPLETED),
        "appraisals.start-voting": Outcome(VOTING_OPENED),
        "appraisals.close-voting": Outcome(VOTING_CLOSED),
    }
    register_past_kind("appraisals", build_plain_kind(sheets, _find_appraisals, _describe_appraisal))
    rounds = {"member-scores.answer": Outcome(OBJECTION_ANSWERED), "member-scores.close": Outcome(COMPLETED)}
    register_past_kind("member scores", build_plain_kind(rounds, find_kept_rounds, _describe_round))


def _find_appraisals(request: PageRequest) -> Any:
    return find_appraisals(request, VIEW)


def _describe_appraisal(_entry: AuditEntry, appraisal: Appraisal) -> Matter:
    return Matter(str(appraisal), reverse("appraisal:appraisal", args=[appraisal.pk]), appraisal.organization_id)


def _describe_round(_entry: AuditEntry, score_round: ScoreRound) -> Matter:
    name = gettext("Members' scores for {period}").format(period=format_period(score_round.period))
    url = reverse("appraisal:branch_scores", args=[score_round.organization.code], query={"period": score_round.period})
    return Matter(name, url, score_round.organization_id)
