"""Colour the rates of a table that lie below a threshold."""

from collections.abc import Sequence
from decimal import Decimal, InvalidOperation
from typing import NamedTuple

from django.utils.translation import gettext

from taizhang.domain.indicators.due_days import looks_ahead
from taizhang.domain.indicators.numbers import Number
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period

PARAMETER = "below"
UNCOLOURED = "none"
AMBER = "amber"
RED = "red"
LONGEST_THRESHOLD = 5  # In characters, as in 99.95.


class Thresholds(NamedTuple):
    """The percentages below which a rate is coloured amber or red.

    If the user chose them (`are_chosen`), they also apply to neutral shares.
    """

    amber: Decimal = Decimal(90)
    red: Decimal = Decimal(80)
    are_chosen: bool = False

    @property
    def legend(self) -> dict[str, str]:
        """The meaning of each colour."""
        text = gettext("Below {number}%")
        return {AMBER: text.format(number=self.amber), RED: text.format(number=self.red)}

    def applies_to(self, number: Number) -> bool:
        """Check whether `number` is a rate that should be coloured if it is below a threshold.

        A rate without a target, such as the share of women, is coloured only if the user chose the thresholds.
        """
        term = number.term
        if not term.unit.is_rate or not (self.are_chosen or term.is_achievement):
            return False
        if number.column.elapsed is not None:  # In May, two fifths of a yearly target are no shortfall.
            return False
        # On 5 May nearly all duties of May are still open, which is no shortfall.
        extent = number.extent
        is_early = (
            extent.on < extent.days.last and extent.days.first >= Period.containing(extent.on, PeriodKind.MONTH).first
        )
        return not (is_early and looks_ahead(term.subject))

    def find_mark(self, number: Number) -> str:
        """Return "red" or "amber" if the rounded `number` lies below a threshold, or else ""."""
        rounded = number.rounded
        if rounded is None or rounded >= self.amber or not self.applies_to(number):
            return ""
        return RED if rounded < self.red else AMBER


def read_thresholds(texts: Sequence[str]) -> Thresholds | None:
    """Parse the two colour thresholds of a URL, in either order. Return None if it asks for no colours."""
    texts = [text.strip().removesuffix("%") for text in texts if text.strip()]
    if not texts:
        return Thresholds()
    if texts == [UNCOLOURED]:
        return None
    try:
        red, amber = sorted(Decimal(text) for text in texts)
        is_valid = 0 <= red <= amber <= 100 and all(len(text) <= LONGEST_THRESHOLD for text in texts)
    except InvalidOperation, ValueError:
        is_valid = False
    if not is_valid:
        raise Refused(
            N_("The colours need two percentages between 0 and 100."),
            N_("Enter the thresholds of amber and of red, such as 90 and 80."),
            code="indicators.colours",
        )
    return Thresholds(amber, red, are_chosen=True)
