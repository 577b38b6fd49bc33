"""Short forms of the actions on dues, by default on 17 May 2018 and in the name of nobody in the cast."""

from dataclasses import replace
from datetime import UTC, date, datetime, time
from decimal import Decimal

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from taizhang.core.actor import Actor
from taizhang.domain.orgs.actions.placements import merge_organizations
from taizhang.domain.orgs.models import Organization, Person
from taizhang.kernel.errors import Refused
from taizhang.kernel.tables.cells import Sheet
from taizhang.modules.dues.accounts import load_accounts
from taizhang.modules.dues.actions import assessments, cash, payments, remittances
from taizhang.modules.dues.calculation.balances import Balance
from taizhang.modules.dues.calculation.bands import find_table
from taizhang.modules.dues.calculation.payers import Payer
from taizhang.modules.dues.calculation.sheets import read_dues
from taizhang.modules.dues.entries import (
    AssessmentEntry,
    ExpenseEntry,
    InterestEntry,
    OpeningEntry,
    PaymentEntry,
    RefundEntry,
    RemittanceEntry,
    RollEntry,
    VoluntaryEntry,
)
from taizhang.modules.dues.members import load_member
from taizhang.modules.dues.models import Assessment, CashEntry, Collection, Remittance
from taizhang.modules.dues.sheets.plan import DuesSheetEntry
from tests.support.factories.orgs import SEED
from tests.support.scenarios.people import Cast

TODAY = date(2018, 5, 17)


def may(day: int) -> date:
    """Return a day of May 2018."""
    return date(2018, 5, day)


def acting_on(day: date) -> Actor:
    """Return an actor on a day who is no person, and so may decide on any entry."""
    return replace(SEED, at=datetime.combine(day, time(2), UTC))


BY = acting_on(TODAY)


def find_refusal(act, *arguments, **values) -> str:
    """Return the code with which an act is refused, without its prefix."""
    with pytest.raises(Refused) as refusal:
        act(*arguments, **values)
    return refusal.value.code.removeprefix("dues.")


def assess(person: Person, income: int = 4000, on: date = TODAY, **values) -> Assessment:
    """Assess somebody on a salary; 4,000 yuan give dues of 40."""
    entry = AssessmentEntry(person_id=person.pk, kind=Payer.EMPLOYED, income=Decimal(income), **values)
    return assessments.assess_dues(entries=[entry], by=acting_on(on))[0]


def pay(branch: Organization, person: Person, through: date, day: date = TODAY, on: date | None = None) -> Collection:
    """Record, by default on the day of payment, that a member paid all that is open up to a month."""
    entry = RollEntry(organization_id=branch.pk, paid_on=day, payments=(PaymentEntry(person.pk, through),))
    return payments.collect_dues(entry=entry, by=acting_on(on or day))


def refund(branch: Organization, person: Person, amount: int | str, day: date = TODAY) -> Collection:
    """Record a refund."""
    entry = RefundEntry(organization_id=branch.pk, person_id=person.pk, amount=Decimal(amount), paid_on=day)
    return payments.refund_dues(entry=entry, by=BY)


def read_sheet(branch: Organization, *lines: str, on: date = TODAY) -> DuesSheetEntry:
    """Read a sheet of dues whose cells are separated by commas."""
    reading = read_dues([Sheet("Sheet1", [line.split(",") for line in lines])], on, find_table, {"year": str(on.year)})
    return DuesSheetEntry(organization_id=branch.pk, rows=reading.rows)


def import_sheet(branch: Organization, *lines: str, on: date = TODAY) -> Collection:
    """Import such a sheet."""
    return payments.import_sheet(entry=read_sheet(branch, *lines, on=on), by=acting_on(on))


def find_balance(person: Person, on: date = TODAY) -> Decimal:
    """Return a member's credit as of a day, or what is owed as a negative amount."""
    schedule = load_member(person.pk, on).schedule
    return schedule.find_credit(on) - sum(month.owed for month in schedule.list_owed(on))


def give(person: Person, amount: int | str, day: date = TODAY) -> Collection:
    """Record a voluntary payment."""
    entry = VoluntaryEntry(person_id=person.pk, amount=Decimal(amount), paid_on=day)
    return payments.pay_voluntarily(entry=entry, by=BY)


def send(sender: Organization, amount: int | str, day: date = TODAY, to: Organization | None = None) -> Remittance:
    """Pass money up, or return it to an organisation below."""
    entry = RemittanceEntry(organization_id=sender.pk, amount=Decimal(amount), sent_on=day, return_to=to and to.pk)
    return remittances.remit_dues(entry=entry, by=BY)


def confirm(remittance: Remittance, day: date = TODAY) -> Remittance:
    """Confirm that money arrived."""
    remittances.decide_remittance(remittance=remittance, accept=True, by=acting_on(day))
    return remittance


def decline(remittance: Remittance, answer: str = "金额不符") -> Remittance:
    """Say that money did not arrive."""
    remittances.decide_remittance(remittance=remittance, accept=False, answer=answer, by=BY)
    return remittance


def build_expense(keeper: Organization, amount: int | str, day: date = TODAY, **values) -> ExpenseEntry:
    """Describe an expense, by default for training, that was decided on its own day."""
    values = {"purpose": "training", "decided_on": day, "voucher": f"记-{amount}", **values}
    return ExpenseEntry(organization_id=keeper.pk, amount=Decimal(amount), dated_on=day, **values)


def spend(keeper: Organization, amount: int | str, day: date = TODAY, by: Actor = BY, **values) -> CashEntry:
    """Record such an expense."""
    return cash.spend_dues(entry=build_expense(keeper, amount, day, **values), by=by)


def open_account(keeper: Organization, amount: int | str, day: date = TODAY, by: Actor = BY, **values) -> CashEntry:
    """Enter an opening balance."""
    entry = OpeningEntry(organization_id=keeper.pk, amount=Decimal(amount), dated_on=day, **values)
    return cash.enter_opening_balance(entry=entry, by=by)


def earn(keeper: Organization, amount: int | str, day: date = TODAY) -> CashEntry:
    """Record interest, which is a committee's own money."""
    entry = InterestEntry(organization_id=keeper.pk, amount=Decimal(amount), dated_on=day)
    return cash.record_interest(entry=entry, by=BY)


def merge_first_branch(town: Cast) -> None:
    """Merge the first branch into the second."""
    merge_organizations(organization=town.first, into=town.second, on=TODAY, because="合并", by=BY)


def load_total(organization: Organization, day: date = TODAY) -> Balance:
    """Load the balance of an organisation over all years up to a day."""
    return load_accounts([organization.pk], day)[organization.pk].total


def upload_sheet(client: Client, text: str) -> str:
    """Upload a sheet for the first branch, and return the address of its preview."""
    file = SimpleUploadedFile("党费.csv", text.encode("gb18030"))
    return client.post(reverse("dues:upload", args=["HJ1"]), {"file": file})["Location"]
