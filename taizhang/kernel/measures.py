"""`Measure`, a ratio that can be summed over organisations, and `Light`, the traffic light for unfinished work."""

from dataclasses import dataclass
from enum import StrEnum
from fractions import Fraction

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.language import localize


@dataclass(frozen=True)
class Measure:
    """A count out of a total, such as 17 of 20. Measures can be added, and the count may exceed the total."""

    numerator: int
    denominator: int

    def __post_init__(self) -> None:
        if self.numerator < 0 or self.denominator < 0:
            raise Refused(
                N_("{numerator}/{denominator} cannot be measured: counts cannot be negative."),
                N_("Check the records behind it."),
                code="measures.negative",
                numerator=self.numerator,
                denominator=self.denominator,
            )

    def __add__(self, other: Measure) -> Measure:
        return Measure(self.numerator + other.numerator, self.denominator + other.denominator)

    @property
    def rate(self) -> Fraction | None:
        """The exact ratio, or None if the denominator is zero."""
        return Fraction(self.numerator, self.denominator) if self.denominator else None

    @property
    def over(self) -> bool:
        """Whether the numerator exceeds the denominator, which suggests a miscount."""
        return self.numerator > self.denominator

    @property
    def share(self) -> float | None:
        """The percentage with one decimal for charts, or None if the denominator is zero.

        It never rounds up to 100.
        """
        if not self.denominator:
            return None
        percent = round(100 * self.numerator / self.denominator, 1)
        return min(percent, 99.9) if self.numerator < self.denominator else percent

    def percent(self, lang: str, places: int = 1) -> str:
        """Format the rate as a percentage, rounding halves up but never up to 100%. A zero denominator gives 不适用."""
        if not self.denominator:
            return localize(lang, zh="不适用", en="not applicable")
        scale = 10**places
        tenths = (200 * scale * self.numerator + self.denominator) // (2 * self.denominator)
        if self.numerator < self.denominator:
            tenths = min(tenths, 100 * scale - 1)
        whole, rest = divmod(tenths, scale)
        return f"{whole}.{rest:0{places}d}%" if places else f"{whole}%"

    def words(self, lang: str) -> str:
        """Return the measure with its parts: "17/20（85.0%）"."""
        if not self.denominator:
            return self.percent(lang)
        parts = f"{self.numerator}/{self.denominator}"
        return localize(lang, zh=f"{parts}（{self.percent(lang)}）", en=f"{parts} ({self.percent(lang)})")


class Light(StrEnum):
    """A green, yellow or red indicator of how much work is unfinished.

    It is expressly not an assessment result, following Qimen County's three-colour practice (祁门县 2025-04 三色管理).
    """

    GREEN = "green"
    YELLOW = "yellow"
    RED = "red"

    def words(self, lang: str) -> str:
        """Return the colour's name in the language `lang`, so that pages need not rely on colour alone."""
        zh = {Light.GREEN: "绿灯", Light.YELLOW: "黄灯", Light.RED: "红灯"}[self]
        return localize(lang, zh=zh, en=self.value.capitalize())


def light(unfinished: int, thresholds: tuple[int, int] = (2, 6)) -> Light:
    """Return the traffic light for a count: green up to the first threshold, yellow up to the second, else red."""
    most_green, most_yellow = thresholds
    if not 0 <= most_green <= most_yellow or unfinished < 0:
        raise Refused(
            N_("No light can be shown for {unfinished} unfinished items with the thresholds {thresholds}."),
            N_("Enter two thresholds in ascending order and a count. None of them can be negative."),
            code="measures.light",
            unfinished=unfinished,
            thresholds=thresholds,
        )
    if unfinished <= most_green:
        return Light.GREEN
    return Light.YELLOW if unfinished <= most_yellow else Light.RED
