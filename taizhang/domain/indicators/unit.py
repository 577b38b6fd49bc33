"""The unit of an indicator, which decides how its values are rounded and written."""

from dataclasses import dataclass, replace
from decimal import ROUND_HALF_UP, Decimal
from typing import Self, TypeAlias

from django_stubs_ext import StrOrPromise

Amount: TypeAlias = int | Decimal
RATE_CODE = "rate"
ALMOST_ALL = Decimal("99.9")


@dataclass(frozen=True, slots=True)
class Unit:
    """What a value is measured in. It is written with up to `places` decimals, or with exactly these if padded."""

    code: str
    word: StrOrPromise  # follows the number; that of a rate is empty, since its text has the per cent sign
    places: int = 0
    is_padded: bool = False
    singular: StrOrPromise = ""  # follows the number 1, if the word has such a form

    @property
    def is_rate(self) -> bool:
        """Whether a value is a fraction that is shown in per cent."""
        return self.code == RATE_CODE

    def for_mean(self) -> Self:
        """Return the unit of a mean of such values."""
        return replace(self, places=max(self.places, 1), is_padded=True)

    def round(self, value: Amount) -> Amount:
        """Return a value as it is shown. A rate is in per cent, and is 100 only if it is complete."""
        if isinstance(value, int) and not self.is_padded:
            return value
        exact = Decimal(value) * 100 if self.is_rate else Decimal(value)
        rounded = exact.quantize(Decimal(1).scaleb(-self.places), ROUND_HALF_UP)
        return min(rounded, ALMOST_ALL) if self.is_rate and value < 1 else rounded

    def format(self, value: Amount) -> str:
        """Write a value with thousands separators, and without the word."""
        return self._trim(f"{self.round(value):,}") + ("%" if self.is_rate else "")

    def word_after(self, number: str) -> str:
        """Return the word that follows a written number."""
        return str(self.singular if number == "1" and self.singular else self.word)

    def format_change(self, change: Amount) -> str:
        """Write the difference of two rounded values with its sign; that of rates is in percentage points."""
        return self._trim(f"{change:+,}" if change else f"{abs(change)}")

    def _trim(self, text: str) -> str:
        return text.rstrip("0").rstrip(".") if "." in text and not self.is_padded else text
