"""Follow the cash of an organisation from day to day, and let an opening balance replace what came before it."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from uuid import UUID

from taizhang.modules.dues.calculation.amounts import ZERO
from taizhang.modules.dues.calculation.balances import NOTHING, Balance


@dataclass(frozen=True, slots=True)
class Movement:
    """What an entry changes in an account on one day.

    `dated_on` is the day on which the money moved. It is earlier than `day` for a receipt that was confirmed later,
    and for a late entry or a reversal, which are booked after a locked period.
    """

    day: date
    dated_on: date
    balance: Balance
    source_id: UUID | None = None  # The collection, remittance or cash entry. None for the sum of several.
    is_reversal: bool = False
    # For a remittance, all that lower organisations had reported as sent up to its day, at the time it was recorded.
    reported: Decimal = ZERO

    def reverse(self, day: date) -> Movement:
        """Return the movement that takes this one back on `day`."""
        return Movement(day, self.dated_on, -self.balance, self.source_id, is_reversal=True)


@dataclass(frozen=True, slots=True)
class Opening:
    """The money that a committee really held when `day` began.

    One that was withdrawn while its day was locked stays in force until `reversed_on`.
    """

    id: UUID
    day: date
    amount: Decimal
    reversed_on: date | None = None


def list_opening_movements(opening: Opening, movements: Sequence[Movement]) -> Iterator[Movement]:
    """Yield the movements that bring an account with `movements` to its real balance.

    The real balance contains all that is dated before it. Such an entry is therefore offset, and changes nothing from
    the opening day on, even if it is entered or withdrawn later. No more of it can be owed upward than
    the real balance.
    """
    contained = [movement for movement in movements if movement.dated_on < opening.day]
    is_first_entry = all(movement.day > opening.day for movement in contained)
    held = settled = ZERO
    for day, total in list_totals_from(contained, opening.day):
        amount = opening.amount - total.held - held
        missing = max(total.unremitted - opening.amount, ZERO) - settled
        held += amount
        settled += missing
        adjustment = Balance(adjustment=amount, settled=missing)
        balance = Balance(opening=amount) if is_first_entry and day == opening.day else adjustment
        # The earliest date makes any later opening balance contain this one.
        yield Movement(day, date.min, balance, opening.id)
        if opening.reversed_on:
            yield Movement(max(day, opening.reversed_on), date.min, -adjustment, opening.id)


def list_own_remittances(movements: Sequence[Movement]) -> Iterator[Movement]:
    """Yield movements that mark what an account with `movements` passed up from its opening balance or interest.

    That is what exceeds all that was paid or sent to it up to the same day. It does not count towards later receipts.
    Only the days on which the money moved matter, so the result is the same whenever a receipt is confirmed or booked.
    What was reported as sent when a remittance was recorded still counts after it is undone. The remittance is then an
    advance, so that the money is not owed again if it is entered with a later day.
    """
    reported = defaultdict[date, Decimal](Decimal)
    for movement in movements:
        reported[movement.dated_on] = max(reported[movement.dated_on], movement.reported)
    before = NOTHING
    marked = ZERO
    for day, total in list_daily_totals(replace(movement, day=movement.dated_on) for movement in movements):
        sent = total.passed_on - before.passed_on
        undone = max(reported[day] - total.received, ZERO)
        excess = -total.unremitted - undone - marked
        part = min(sent, excess, total.own_funds - marked)
        if part > 0:
            marked += part
            yield Movement(day, day, Balance(own_out=part))
        before = total


def list_daily_totals(movements: Iterable[Movement]) -> list[tuple[date, Balance]]:
    """List each day that has movements, in order, with the account's sums at its end."""
    changes: dict[date, Balance] = {}
    for movement in movements:
        changes[movement.day] = changes.get(movement.day, NOTHING) + movement.balance
    totals = []
    total = NOTHING
    for day in sorted(changes):
        total += changes[day]
        totals.append((day, total))
    return totals


def list_totals_from(movements: Iterable[Movement], first_day: date) -> list[tuple[date, Balance]]:
    """List the account's sums at the end of `first_day`, and of each later day that has movements."""
    totals = list_daily_totals([*movements, Movement(first_day, first_day, NOTHING)])
    return [(day, total) for day, total in totals if day >= first_day]
