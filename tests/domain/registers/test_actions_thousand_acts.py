"""After a thousand acts, allowed or refused, every sum of the centres equals one made by hand, also for past days."""

from copy import deepcopy
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Decimal
from random import Random

import pytest

from taizhang.domain.registers.actions.entries.entries import change_entry, remove_entry, restore_entry
from taizhang.domain.registers.actions.logs.reviews import confirm_log_row, return_log_row
from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows, correct_log_row, remove_log_row
from taizhang.domain.registers.actions.steps.steps import confirm_step, return_step
from taizhang.domain.registers.calculation.filters import find_entries
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.indicators.measures import find_figure_sources, measure_register
from taizhang.domain.registers.models import Entry, LogRow
from taizhang.kernel.errors import Refused
from taizhang.kernel.trees import ROOT
from tests.domain.registers.offices import Offices, acting

pytestmark = [pytest.mark.django_db, pytest.mark.release]
RATIO = {"A": Decimal("0.75"), "B": Decimal("0.60"), "C": Decimal("0.50")}
CAP = {"community": 2_000_000, "non_public": 500_000}
FIRST = date(2018, 5, 31)
ACTS = 1000
A_DAY = 100


@dataclass
class Centre:
    """What an accountant would write down; `proposed` is a correction that nobody has confirmed."""

    key: object
    values: dict = field(default_factory=lambda: {"grade": "B", "audited": Decimal(1_200_000), "kind": "community"})
    proposed: dict | None = None
    rows: dict = field(default_factory=lambda: {"costs": {}, "payments": {}})
    removed: bool = False

    def subsidy(self, changes=None) -> Decimal:
        now = {**self.values, **(changes or {})}
        due = min(now["audited"] * RATIO[now["grade"]], Decimal(CAP[now["kind"]]))
        return due.quantize(Decimal("0.01"), ROUND_HALF_UP)

    def total(self, log: str) -> Decimal:
        return sum(self.rows[log].values(), Decimal(0))


class Clerks:
    """Does acts at random, expects each to be taken or refused by the rules, and keeps the book by hand."""

    def __init__(self) -> None:
        self.random = Random(27)
        self.offices = Offices.of()
        self.on = FIRST
        self.book = [Centre(self.offices.grade_centre(f"中心{number}").pk) for number in range(6)]
        self.moments = self.refusals = 0

    def by(self, account):
        self.moments += 1
        first = acting(account, self.on)
        return first.later(first.at + timedelta(seconds=self.moments))

    def tries(self, allowed: bool, act, account, **given):
        if allowed:
            return act(by=self.by(account), **given) or True
        with pytest.raises(Refused):
            act(by=self.by(account), **given)
        self.refusals += 1
        return None

    def amount(self, most: int) -> Decimal:
        return Decimal(self.random.randrange(1, most * 100)) / 100

    def somebody(self):
        return self.random.choice([self.offices.street, self.offices.district, self.offices.district])

    def correct(self, centre: Centre, entry: Entry) -> None:
        code = self.random.choice(list(centre.values))
        value = {"grade": self.random.choice("ABC"), "kind": self.random.choice(list(CAP))}.get(code)
        changes = {code: value or self.amount(4_000_000)}
        who = self.somebody()
        if changes[code] != centre.values[code]:
            proposed = {**(centre.proposed or {}), **changes}
            allowed = who == self.offices.district and centre.total("payments") <= centre.subsidy(proposed)
            if self.tries(allowed and not centre.removed, change_entry, who, entry=entry, values=changes):
                centre.proposed = proposed

    def decide(self, centre: Centre, entry: Entry) -> None:
        if centre.proposed is not None and not centre.removed:
            step = entry.steps_taken.proposals().get()
            second = self.offices.district_colleague
            self.tries(False, confirm_step, self.somebody(), step=step)
            is_covered = centre.total("payments") <= centre.subsidy(centre.proposed)
            if self.random.random() < 0.7 and self.tries(is_covered, confirm_step, second, step=step):
                centre.values |= centre.proposed
            else:
                return_step(step=step, because="不同意", by=self.by(second))
            centre.proposed = None

    def pay(self, centre: Centre, entry: Entry) -> None:
        amount = self.amount(300_000) * self.random.choice([1, 1, -1])
        who = self.somebody()
        paid = centre.total("payments") + amount
        second = self.offices.district_colleague
        allowed = who == self.offices.district and 0 <= paid <= centre.subsidy()
        rows = [LogInput(self.on, {"amount": amount})]
        if made := self.tries(
            allowed and not centre.removed, add_log_rows, who, entry=entry, log="payments", rows=rows
        ):
            self.tries(False, confirm_log_row, who, row=made[0])
            if self.random.random() < 0.8:
                confirm_log_row(row=made[0], by=self.by(second))
                centre.rows["payments"][made[0].pk] = amount
            else:
                return_log_row(row=made[0], because="金额不对", by=self.by(second))

    def spend(self, centre: Centre, entry: Entry) -> None:
        amount = self.amount(50_000)
        costs = centre.rows["costs"]
        rows = [LogInput(self.on, {"amount": amount})]
        if made := self.tries(not centre.removed, add_log_rows, self.somebody(), entry=entry, log="costs", rows=rows):
            costs[made[0].pk] = amount

    def mend_cost(self, centre: Centre, _entry: Entry) -> None:
        costs = centre.rows["costs"]
        if costs and not centre.removed:
            row = LogRow.objects.get(pk=self.random.choice(list(costs)))
            amount = self.amount(50_000)
            del costs[row.pk]
            if self.random.random() < 0.5:
                remove_log_row(row=row, because="重复", by=self.by(self.somebody()))
            else:
                given = LogInput(row.on, {"amount": amount})
                costs[correct_log_row(row=row, given=given, because="笔误", by=self.by(self.somebody())).pk] = amount

    def misplace(self, centre: Centre, entry: Entry) -> None:
        """Remove an entry by mistake, and put it back."""
        who = self.somebody()
        allowed = who == self.offices.district and centre.proposed is None and not centre.total("payments")
        if removal := self.tries(allowed, remove_entry, who, entry=entry, because="点错"):
            confirm_step(step=removal, by=self.by(self.offices.district_colleague))
            centre.removed = True
            self.spend(centre, entry)
            restore_entry(entry=entry, by=self.by(who))
            centre.removed = False

    def act(self) -> None:
        centre = self.random.choice(self.book)
        acts = [self.correct, self.decide, self.decide, self.pay, self.pay, self.spend, self.mend_cost, self.misplace]
        self.random.choice(acts)(centre, Entry.objects.get(pk=centre.key))


def compare(book: list[Centre], on: date) -> None:
    due = sum(each.subsidy() for each in book)
    paid = sum(each.total("payments") for each in book)
    invested = sum(each.total("costs") for each in book)
    measures = measure_register("building-sites", on).values
    assert [measures[name] for name in ("due", "paid", "unpaid", "invested")] == [due, paid, due - paid, invested]
    assert find_figure_sources(on)["sites.invested_yuan"].value(on, ROOT) == float(invested)
    states = load_states(list(find_entries("building-sites", on).select_related("register")), on)
    assert {state.entry.pk: (state.value("subsidy"), state.value("balance")) for state in states} == {
        each.key: (each.subsidy(), each.subsidy() - each.total("payments")) for each in book
    }


def test_every_sum_equals_a_naive_recalculation_and_past_days_keep_theirs():
    clerks = Clerks()
    evenings = {}
    for _day in range(ACTS // A_DAY):
        clerks.on += timedelta(days=1)
        for _act in range(A_DAY):
            clerks.act()
        evenings[clerks.on] = deepcopy(clerks.book)
    for day, book in evenings.items():
        compare(book, day)
    assert clerks.refusals > A_DAY
    assert all(centre.rows["payments"] for centre in clerks.book)
