"""A required share of voters as an exact fraction, and the kinds of check that use one."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.language import localize

OPERATORS = {">=": False, ">": True}
FRACTION_NAMES = {
    (1, 1): ("全体人数", "all"),
    (1, 2): ("半数", "half"),
    (1, 3): ("三分之一", "one third"),
    (2, 3): ("三分之二", "two thirds"),
    (1, 4): ("四分之一", "one quarter"),
    (3, 4): ("四分之三", "three quarters"),
    (1, 5): ("五分之一", "one fifth"),
    (3, 5): ("五分之三", "three fifths"),
    (4, 5): ("五分之四", "four fifths"),
}


@dataclass(frozen=True)
class Share:
    """A required fraction `num`/`den` of voters. If `strict`, the fraction must be exceeded."""

    num: int
    den: int
    strict: bool = False

    def __post_init__(self) -> None:
        if not 0 < self.num <= self.den or (self.strict and self.num == self.den):
            raise Refused(
                N_("{num}/{den} is not a share that can be reached."),
                N_("Enter two whole numbers. The numerator must be above zero and no greater than the denominator."),
                code="quorum.share",
                num=self.num,
                den=self.den,
            )

    @classmethod
    def parse(cls, mapping: Mapping[str, object]) -> Share:
        """Build a share from a rule pack's `{num, den, op}`, where `op` is ">=" or ">", or refuse."""
        num = mapping.get("num")
        den = mapping.get("den")
        op = mapping.get("op", ">=")
        fits = type(num) is int and type(den) is int and op in OPERATORS and set(mapping) <= {"num", "den", "op"}
        if not (fits and isinstance(num, int) and isinstance(den, int)):
            raise Refused(
                N_("Write a share with the whole numbers “num” and “den” and an “op” of >= or >."),
                N_("Write for example num: 1, den: 2, op: '>'."),
                code="quorum.share_unreadable",
            )
        return cls(num, den, OPERATORS[str(op)])

    def reached(self, got: int, base: int) -> bool:
        """Check whether `got` out of `base` reaches this share."""
        actual = self.den * got
        required = self.num * base
        return actual > required if self.strict else actual >= required

    def needed(self, base: int) -> int:
        """Return the smallest count out of `base` that reaches this share."""
        required = self.num * base
        return required // self.den + 1 if self.strict else -(-required // self.den)

    def name_fraction(self, lang: str) -> str:
        """Name the fraction as people say it: “五分之四”. An unusual one stays in digits."""
        digits = f"{self.num}/{self.den}"
        zh, en = FRACTION_NAMES.get((self.num, self.den), (digits, digits))
        return localize(lang, zh=zh, en=en)

    def words(self, lang: str) -> str:
        """Describe the share in `lang`, such as “达到五分之四” or “more than half”."""
        fraction = self.name_fraction(lang)
        if self.strict:
            return localize(lang, zh=f"超过{fraction}", en=f"more than {fraction}")
        return localize(lang, zh=f"达到{fraction}", en=f"at least {fraction}")

    def __str__(self) -> str:
        return f"{'>' if self.strict else '≥'} {self.num}/{self.den}"


class Question(StrEnum):
    """The kind of check on a vote: a quorum is present, a motion passed, or a candidate is elected."""

    PRESENT = "present"
    PASSED = "passed"
    ELECTED = "elected"
