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
        return self.opening + self.adjustment + self.interest - self.own_out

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
        return self.held - max(self.refunded - self.returned - self.spent + min(self.adjustment, ZERO), ZERO)

    @property
    def to_pass_on(self) -> Decimal:
        """The amount still to be passed up, which the opening balance and interest are no part of.

        It is negative if a correction shows that too much was passed up.
        """
        own = self.own_funds + self.refunded - self.returned - self.spent
        return min(self.remittable, max(self.held - own, self.central))

    @property
    def central(self) -> Decimal:
        """The amount of dues that the organisation holds for the Central Committee."""
        return max(self.central_in - self.central_out, ZERO)

    @property
    def returnable(self) -> Decimal:
        """The largest amount that the organisation can return to lower organisations."""
        return self.held - self.central

    def find_spendable(self, *, is_committee: bool) -> Decimal:
        """Return the largest possible expense. A branch spends only what was returned to it."""
        return self.returnable if is_committee else min(self.returnable, self.refunded - self.spent)

    def find_shortage(self, *, is_committee: bool) -> Decimal:
        """Return the amount by which the cash is negative, or a branch has spent what it has to pass on."""
        return max(-self.held, ZERO if is_committee else self.spent - self.refunded, ZERO)


NOTHING = Balance()
