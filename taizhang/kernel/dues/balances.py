"""Balance the dues of an organisation: what came in, what went up or back down, and what it holds."""

from dataclasses import dataclass
from decimal import Decimal

from taizhang.kernel.dues.amounts import ZERO


@dataclass(frozen=True, slots=True)
class Balance:
    """Sums in yuan. Money leaves when it is sent and arrives when it is confirmed; between the two it is in transit."""

    monthly: Decimal = ZERO  # paid by its own members
    voluntary: Decimal = ZERO
    received: Decimal = ZERO  # from below
    refunded: Decimal = ZERO  # from above, for its own use
    passed_on: Decimal = ZERO
    returned: Decimal = ZERO  # to those below
    central_in: Decimal = ZERO  # the part of `voluntary` and `received` that belongs to the Central Committee
    central_out: Decimal = ZERO
    in_transit: Decimal = ZERO  # the part of `passed_on` and `returned` that is not confirmed
    repaid: Decimal = ZERO  # to its own members, who had paid too much

    def __add__(self, other: "Balance") -> "Balance":
        return Balance(*(getattr(self, name) + getattr(other, name) for name in self.__match_args__))

    def __neg__(self) -> "Balance":
        return Balance(*(-getattr(self, name) for name in self.__match_args__))

    @property
    def collected(self) -> Decimal:
        """What its own members paid, less what was refunded to them."""
        return self.monthly + self.voluntary - self.repaid

    @property
    def taken_in(self) -> Decimal:
        """What members and the organisations below paid."""
        return self.collected + self.received

    @property
    def held(self) -> Decimal:
        """All that came in and has not left."""
        return self.taken_in + self.refunded - self.passed_on - self.returned

    @property
    def to_pass_on(self) -> Decimal:
        """What it holds, less what was returned to it to keep; negative if a correction shows that too much went up."""
        return self.held - max(self.refunded - self.returned, ZERO)

    @property
    def central(self) -> Decimal:
        """What it holds for the Central Committee."""
        return max(self.central_in - self.central_out, ZERO)

    @property
    def returnable(self) -> Decimal:
        """The most that it can return to those below."""
        return self.held - self.central
