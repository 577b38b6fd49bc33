"""What the rule pack says of appraisals and talks."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from taizhang.domain.duties.packs import find_pack_or_first
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.quorum import ONE_THIRD, most_allowed
from taizhang.kernel.share import Share
from taizhang.modules.appraisal.models import AppraisalLine, Grade

LAST_MONTH_FOR_LAST_YEAR = 3  # until the end of March an appraisal usually looks back on the year before


@dataclass(frozen=True, slots=True)
class Quota:
    """How many took part, how many of them are excellent, and the share that may be."""

    taking_part: int
    excellent: int
    share: Share

    @property
    def most(self) -> int:
        """How many may be excellent."""
        return most_allowed(self.taking_part, self.share)

    @property
    def fraction(self) -> str:
        """The share as written: 1/3."""
        return f"{self.share.num}/{self.share.den}"

    def require(self) -> None:
        """Refuse more excellent grades than the share allows."""
        if self.excellent > self.most:
            raise Refused(
                N_("At most {share} of the {taking_part} who took part can be excellent: {most}, not {excellent}."),
                N_("Give another grade to {surplus} of them, as the meeting decides."),
                code="appraisal.too-many-excellent",
                share=self.fraction,
                taking_part=self.taking_part,
                most=self.most,
                excellent=self.excellent,
                surplus=self.excellent - self.most,
            )


def find_appraisal_shares(on: date) -> dict[str, Share]:
    """Return the institutions that are appraisals, each with the share that may be excellent."""
    pack = find_pack_or_first(on)
    rules = pack.institutions if pack else ()
    return {rule.code: rule.attendance.ceiling for rule in rules if rule.attendance.ceiling}


def is_appraisal(activity: Activity) -> bool:
    """Check whether a gathering was recorded as an appraisal."""
    return not find_appraisal_shares(activity.held_on).keys().isdisjoint(activity.institutions)


def count_quota(activity: Activity, lines: Sequence[AppraisalLine]) -> Quota:
    """Count the lines of a gathering against the share of its day; probationary members take part too."""
    shares = find_appraisal_shares(activity.held_on)
    share = next((shares[code] for code in activity.institutions if code in shares), ONE_THIRD)
    return Quota(sum(line.takes_part for line in lines), sum(line.grade == Grade.EXCELLENT for line in lines), share)


def list_years(held_on: date) -> list[int]:
    """List the years that an appraisal on a day can be for, the likelier first."""
    years = [held_on.year, held_on.year - 1]
    return years[::-1] if held_on.month <= LAST_MONTH_FOR_LAST_YEAR else years
