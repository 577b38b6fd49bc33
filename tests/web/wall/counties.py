"""Counties without a programme, for the wall screen."""

from datetime import UTC, date, datetime

from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.actions.packs import publish_pack
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.packfile.pack import load_pack_file
from taizhang.kernel.periods import Period
from taizhang.packs import NATIONAL
from tests.support.factories import duties, orgs
from tests.support.factories.reports import hand
from tests.support.scenarios.people import Cast, assemble

JANUARY = date(2027, 1, 4)
FIRST_SIGNS = "东南西北上下"
NAMES = ("城关镇", "白沙镇", "金寨回族乡", "柳河镇", "大峪沟镇")


def build_county(townships: int, *months: str) -> Cast:
    """Build a county with the national rules, some further townships, and some months' duties, of which one is met."""
    cast = assemble()
    for number in range(townships):
        orgs.branch(
            orgs.street(
                cast.district,
                name=FIRST_SIGNS[number // len(NAMES)] + NAMES[number % len(NAMES)][1:],
                code=f"X{number:02d}",
            )
        )
    publish_pack(pack_file=load_pack_file(NATIONAL), by=hand(at=datetime(2026, 12, 1, tzinfo=UTC)))
    for month in map(Period.parse, months):
        night = datetime(month.year, month.first.month, 1, tzinfo=UTC)
        issue_duties(period=month, on=month.first, by=hand(at=night))
    duties.fulfilment(Duty.objects.filter(organization=cast.first, institution="L05").earliest("due_on"))
    return cast
