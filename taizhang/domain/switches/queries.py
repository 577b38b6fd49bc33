"""Whether a switch is on, and on what basis."""

from datetime import date

from taizhang.core.cache import cached
from taizhang.domain.switches.definitions import Switch
from taizhang.domain.switches.models import LegalBasis


def is_on(switch: Switch, *, on: date) -> bool:
    """Check whether a switch is on, on a day; it is off without a basis recorded for that day."""
    return switch in find_bases(on=on)


def find_bases(*, on: date) -> dict[Switch, LegalBasis]:
    """Find the switches that are on, on a day, each with its basis."""
    return {Switch(basis.switch): basis for basis in _load_bases() if basis.holds(on)}


@cached(LegalBasis._meta.db_table)
def _load_bases() -> list[LegalBasis]:
    """Load every basis, past ones too: each rests on a document, so there are few; a page needs several switches."""
    return list(LegalBasis.objects.order_by())
