"""The balance of an organisation's dues: money received, passed up, returned, spent and still held."""

from dataclasses import dataclass
from decimal import Decimal

from taizhang.modules.dues.calculation.amounts import ZERO

# What dues may be spent on (中组发〔2008〕3号, article 19). Each is a sum of `Balance`.
PURPOSES = ("training", "materials", "commendation", "hardship", "disaster")


@dataclass(frozen=True, slots=True)
class Balance:
    """The sums of dues, in yuan, that an organisation has received and paid out.

    Money leaves when it is sent and arrives when it is confirmed. In between it is in transit.
    """

    monthly: Decimal = ZERO  # Monthly dues paid by the organisation's own members.
    voluntary: Decimal = ZERO
    received: Decimal = ZERO  # Received from lower organisations.
    refunded: Decimal = ZERO  # Returned by a higher organisation, for this organisation's own use.
    passed_on: Decimal = ZERO
    returned: Decimal = ZERO  # Returned to lower organisations.
    central_in: Decimal = ZERO  # The part of `voluntary` and `received` that belongs to the Central Committee.
    central_out: Decimal = ZERO
    in_transit: Decimal = ZERO  # The part of `passed_on` and `returned` that is not yet confirmed.
    repaid: Decimal = ZERO  # Refunded to the organisation's own members, who had paid too much.
    opening: Decimal = ZERO  # The real balance with which an empty account began.
    adjustment: Decimal = ZERO  # What brought an account with earlier entries to its real balance.
    interest: Decimal = ZERO
    training: Decimal = ZERO
    materials: Decimal = ZERO
    commendation: Decimal = ZERO
    hardship: Decimal = ZERO
    disaster: Decimal = ZERO
    own_out: Decimal = ZERO  # The part of `passed_on` that was paid from the opening balance or interest.
    settled: Decimal = ZERO  # What seemed to be owed upward, but is missing from the real balance.
    retained: Decimal = ZERO  # The part of `received` of which the district itself decides how much goes up.

    def __add__(self, other: Balance) -> Balance:
        return Balance(*(getattr(self, name) + getattr(other, name) for name in self.__match_args__))

    def __neg__(self) -> Balance:
        return Balance(*(-getattr(self, name) for name in self.__match_args__))

    @property
    def collected(self) -> Decimal:
        """The amount that the organisation's own members paid, less their refunds."""
        return self.monthly + self.voluntary - self.repaid

    @property
    def taken_in(self) -> Decimal:
        """The amount that members and lower organisations paid in."""
        return self.collected + self.received

    @property
    def spent(self) -> Decimal:
        """The expenses for all purposes."""
        return sum((getattr(self, purpose) for purpose in PURPOSES), ZERO)

    @property
    def own_funds(self) -> Decimal:
        """The opening balance and the interest, less what was passed up from them."""
        return self.opening + self.adjustment + self.settled + self.interest - self.own_out

    @property
    def held(self) -> Decimal:
        """The amount that the organisation has received and not yet paid out."""
        came_in = self.opening + self.adjustment + self.taken_in + self.interest + self.refunded
        return came_in - self.passed_on - self.returned - self.spent

    @property
    def remittable(self) -> Decimal:
        """The largest amount that can be passed up: all but what is left of the money returned for own use.

        That money must be used for its purpose (article 21). Expenses are paid from it first, and so were those that
        a negative adjustment stands for.
        """
        unrecorded = min(self.adjustment + self.settled, ZERO)
        return self.held - max(self.refunded - self.returned - self.spent + unrecorded, ZERO)

    @property
    def unremitted(self) -> Decimal:
        """The amount that was paid in from below and not passed up. It is negative if more was passed up."""
        return self.taken_in - self.settled - self.passed_on + self.own_out

    @property
    def owed(self) -> Decimal:
        """The amount that belongs to those above. No expense and no return enters into it."""
        owed = self.unremitted - min(self.retained, max(self.unremitted, ZERO))
        return max(owed, self.central) if self.central else owed

    @property
    def to_pass_on(self) -> Decimal:
        """The amount still to be passed up, which is negative if too much was.

        It is less than `owed` only where an earlier release let a committee return money that it owed.
        """
        return min(self.owed, self.remittable)

    @property
    def central(self) -> Decimal:
        """The amount of dues that the organisation holds for the Central Committee."""
        return max(self.central_in - self.central_out, ZERO)

    @property
    def spendable(self) -> Decimal:
        """The largest amount that can be spent or returned to lower organisations: what is held, and not owed."""
        return max(self.held - max(self.owed, ZERO), ZERO)

    @property
    def overdrawn(self) -> Decimal:
        """The amount by which the cash is negative."""
        return max(-self.held, ZERO)

    @property
    def uncovered(self) -> Decimal:
        """The part of what is owed upward that the organisation no longer holds."""
        return max(self.owed - self.held, ZERO)


NOTHING = Balance()
