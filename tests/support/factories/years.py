"""Make decisions about the end of a year."""

from taizhang.domain.years.actions import skip_step
from taizhang.domain.years.models import Step, YearEndDecision
from tests.support.factories import orgs


def year_end_decision() -> YearEndDecision:
    """A street that makes no archive of 2018."""
    return skip_step(office=orgs.street(), step=Step.ARCHIVE, year=2018, by=orgs.SEED)
