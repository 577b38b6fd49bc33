"""Labels for the stage and the result of a survey."""

from collections.abc import Mapping
from datetime import date

from django.utils.translation import pgettext_lazy
from django_stubs_ext import StrPromise

from taizhang.core.language import active_language
from taizhang.domain.ballots.models import BallotStage
from taizhang.kernel.measures import Measure
from taizhang.modules.surveys.models import Survey

STAGE_LABELS: Mapping[str, StrPromise] = {
    BallotStage.PREPARING: pgettext_lazy("survey", "being prepared"),
    BallotStage.OPEN: pgettext_lazy("survey", "taking answers"),
    BallotStage.CLOSED: pgettext_lazy("survey", "closed"),
    BallotStage.CANCELLED: pgettext_lazy("survey", "cancelled"),
}
WAITING = pgettext_lazy("survey", "waiting to be closed")


def describe_stage(survey: Survey, today: date) -> tuple[str, str]:
    """Return the label and badge style of a survey's stage. Only one waiting to be closed is coloured."""
    if survey.ballot.stage == BallotStage.OPEN and survey.last_day < today:
        return str(WAITING), "warn"
    return str(STAGE_LABELS[survey.ballot.stage]), "plain"


def format_share(share: Measure | None) -> str:
    """Format a share as a percentage, or return "" for None."""
    return "" if share is None else share.percent(active_language())
