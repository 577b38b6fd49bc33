"""The unit of an indicator, which decides how its values are rounded and written."""

from dataclasses import dataclass, replace
from decimal import ROUND_HALF_UP, Decimal
from typing import Self

from django_stubs_ext import StrOrPromise

Amount = int | Decimal
RATE_CODE = "rate"
ALMOST_ALL = Decimal("99.9")


@dataclass(frozen=True, slots=True)
class Unit:
    """The unit of an indicator's values.

    Values are written with up to `places` decimals, or with exactly that many if `is_padded`.
    """

    code: str
    word: StrOrPromise  # Follows the number. It is empty for a rate, whose text has the per cent sign.
    places: int = 0
    is_padded: bool = False
    singular: StrOrPromise = ""  # Follows the number 1, if the word has a singular form.

    @property
    def is_rate(self) -> bool:
        """Whether a value is a fraction that is shown in per cent."""
        return self.code == RATE_CODE

    def for_mean(self) -> Self:
        """Return this unit with at least one fixed decimal place, for writing a mean."""
        return replace(self, places=max(self.places, 1), is_padded=True)

    def round(self, value: Amount) -> Amount:
        """Round `value` for display, converting a rate to per cent. Only a complete rate is shown as 100 %."""
        if isinstance(value, int) and not self.is_padded:
            return value
        exact = Decimal(value) * 100 if self.is_rate else Decimal(value)
        rounded = exact.quantize(Decimal(1).scaleb(-self.places), ROUND_HALF_UP)
        return min(rounded, ALMOST_ALL) if self.is_rate and value < 1 else rounded

    def format(self, value: Amount) -> str:
        """Format `value` with thousands separators and, for a rate, a per cent sign, but without the unit's word."""
        return self._trim(f"{self.round(value):,}") + ("%" if self.is_rate else "")

    def word_after(self, number: str) -> str:
        """Return the unit's word for the formatted `number`, in the singular after "1"."""
        return str(self.singular if number == "1" and self.singular else self.word)

    def format_change(self, change: Amount) -> str:
        """Write the difference of two rounded values with its sign; that of rates is in percentage points."""
        return self._trim(f"{change:+,}" if change else f"{abs(change)}")

    def _trim(self, text: str) -> str:
        return text.rstrip("0").rstrip(".") if "." in text and not self.is_padded else text
