"""What the ledger, the points and the light say about a branch."""

from collections import Counter
from dataclasses import dataclass

from django.utils import timezone

from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.outcomes import MET_OUTCOMES, with_outcome
from taizhang.domain.duties.queries import calculate_lights_of
from taizhang.domain.orgs.models import Organization
from taizhang.domain.points.balances import organization_balance
from taizhang.kernel.periods import Period


@dataclass(frozen=True)
class Standing:
    outcomes: Counter[str]
    points: int
    light: str

    @property
    def met(self) -> int:
        return sum(self.outcomes[outcome] for outcome in MET_OUTCOMES)


def read_standing(code: str, year: int) -> Standing:
    """Read the ledger and the points of a year as they are now, and the light of its last day."""
    key = Organization.objects.get(code=code).pk
    period = Period.of_year(year)
    duties = Duty.objects.filter(organization=key, standard__isnull=False).in_period(period)
    outcomes = Counter(with_outcome(duties, timezone.localdate()).values_list("outcome", flat=True))
    light = calculate_lights_of([key], period.last)[key].light
    return Standing(outcomes, organization_balance(key, year).total, light.value)
