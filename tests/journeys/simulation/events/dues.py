"""Dues are assessed, paid, refunded, remitted, spent and relieved, and each of these is sometimes withdrawn."""

from collections.abc import Iterable
from decimal import Decimal

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from taizhang.core.actor import Actor
from taizhang.domain.orgs.models import ImportRun
from taizhang.kernel.periods import add_months
from taizhang.modules.dues import entries
from taizhang.modules.dues.accounts import find_opening, load_accounts
from taizhang.modules.dues.actions import assessments, cash, payments, reliefs, remittances
from taizhang.modules.dues.calculation.balances import PURPOSES
from taizhang.modules.dues.calculation.payers import Payer
from taizhang.modules.dues.members import load_members
from taizhang.modules.dues.models import Assessment, CashEntry, Collection, Payment, Relief, Remittance, State
from tests.journeys.simulation.district import STREETS, District, NoSubject, load_organization
from tests.journeys.simulation.events import Affected, event
from tests.journeys.simulation.model import ONE_DAY, Member, Span, calculate_dues
from tests.journeys.simulation.to_do import from_to_do_page
from tests.journeys.simulation.users import write_csv

INCOMES = (2468, 2998, 3001, 4753, 4999, 5001, 8333, 10001)  # Their dues are unlike any other number on a page.


def assess_members(district: District, members: list[Member], by: Actor) -> None:
    """Assess new incomes. Earlier members have paid until the simulation begins."""
    incomes = {member.pk: district.random.choice(INCOMES) for member in members}
    is_founding = district.today == district.first_day and by.person_id is None
    values = {"kind": Payer.EMPLOYED, "paid_through": district.first_day - ONE_DAY if is_founding else None}
    typed = [entries.AssessmentEntry(person_id=key, income=Decimal(wage), **values) for key, wage in incomes.items()]
    for row in assessments.assess_dues(entries=typed, by=by):
        district.members[row.person_id].dues[row.starts_on] = calculate_dues(incomes[row.person_id])


@event(4)
def change_income(district):
    member = district.choose_member()
    assess_members(district, [member], district.secretary(member.branch).by)


@event(1.5)
def withdraw_assessment(district):
    member = district.choose_member(lambda member: len(member.dues) > 1)
    standing = Assessment.objects.active().filter(person=member.pk)
    district.secretary(member.branch).submit(f"/dues/assessments/{standing.last().pk}/withdrawal/")
    member.dues = dict(standing.values_list("starts_on", "amount"))
    return Affected(f"/dues/accounts/{member.branch}/", member.branch)


@event(4)
def collect_dues(district):
    branch = district.choose_branch()
    day = district.choose_day()
    through = add_months(day, district.random.choice([0, 0, 2]))
    absent = district.choose_member()
    present = [member.pk for member in district.list_members(branch.code, day) if member is not absent]
    ticked = tuple(
        entries.PaymentEntry(row.id, through)
        for row in load_members(present)
        if any(month.first <= through for month in row.schedule.list_payable(day, branch.pk))
    )
    if not ticked:
        raise NoSubject
    entry = entries.RollEntry(organization_id=branch.pk, paid_on=day, payments=ticked)
    _note_paid(district, payments.collect_dues(entry=entry, by=district.secretary(branch.code).by).payments.all())


@event(1)
def import_two_part_payments(district):
    """Import the two halves of a month's dues from two files, and then the second file again."""
    month = district.today.replace(day=1)
    member = district.choose_member(
        lambda member: (
            member.stays[-1].first < month < district.today - ONE_DAY
            and member.find_dues(month)
            and not Payment.objects.filter(person=member.pk, month=month).exists()
            and member.calculate_balance(district.first_day, month - ONE_DAY) <= 0
        )
    )
    half = round(member.find_dues(month) / 2, 1) - 1
    secretary = district.secretary(member.branch)
    for day, expected in ((month + ONE_DAY, half), (district.today, half), (district.today, 0)):
        row = (member.person.name, f"{month.year}年{month.month}月", half, day)
        file = SimpleUploadedFile("党费.csv", write_csv([("姓名", "党费月份", "实交金额（元）", "交纳日期"), row]))
        preview = secretary.submit(f"/dues/accounts/{member.branch}/import/", file=file)["Location"]
        run = ImportRun.objects.latest("id")
        if run.questions or run.refused:  # A namesake or an unusual amount needs an answer.
            raise NoSubject
        secretary.client.post(f"{preview}application/")
        stored = list(Payment.objects.filter(person=member.pk, month=month).exclude(pk__in=member.payments))
        _note_paid(district, stored)
        assert sum(row.amount for row in stored) == expected, f"The import stored {stored} of a payment of {expected}."


@event(1)
def pay_voluntarily(district):
    member = district.choose_member()
    amount = Decimal(district.random.choice([50, 1000]))
    entry = entries.VoluntaryEntry(person_id=member.pk, amount=amount, paid_on=district.choose_day())
    _note_paid(district, payments.pay_voluntarily(entry=entry, by=district.secretary(member.branch).by).payments.all())


@event(1.5)
def refund_credit(district):
    members = district.members.values()
    member = district.choose(row for row in members if row.calculate_balance(district.first_day, district.today) > 0)
    entry = entries.RefundEntry(
        organization_id=district.branches[member.branch].pk,
        person_id=member.pk,
        amount=member.calculate_balance(district.first_day, district.today),
        paid_on=district.choose_day(),
    )
    _note_paid(district, payments.refund_dues(entry=entry, by=district.secretary(member.branch).by).payments.all())


@event(2)
def withdraw_payment(district):
    payment = district.choose(Payment.objects.active())
    payments.withdraw_payment(payment=payment, by=district.secretary(payment.organization.code).by)
    note_withdrawn(district, [payment])
    return name_list(payment, "collections")


@event(1)
def withdraw_collection(district):
    collection = district.choose(Collection.objects.active())
    rows = list(collection.payments.active())
    payments.withdraw_collection(collection=collection, by=district.secretary(collection.organization.code).by)
    note_withdrawn(district, rows)
    return name_list(collection, "collections")


@event(3, then="leave decide_relief withdraw_relief")
def request_relief(district):
    member = district.choose_member()
    first = add_months(district.today.replace(day=1), district.random.choice([-2, 0, 1, 2]))
    values = {"first_month": first, "last_month": add_months(first, 2), "amount": "0", "because": "家庭困难"}
    district.secretary(member.branch).send(f"dues/members/{member.pk}/relief", **values)


@event(2)
def decide_relief(district):
    relief = district.choose(Relief.objects.active().filter(state=State.WAITING))
    accept = district.random.random() < 0.8
    member = district.members[relief.person_id]
    with from_to_do_page(district.office(relief.office.code), relief.pk) as user:
        user.send(f"dues/relief/{relief.pk}/decision", accept=accept, answer="已研究")
        if accept:
            member.reliefs[relief.pk] = Span(relief.first_month, relief.last_month)
    assert relief.first_month <= member.stays[-1].last, "Relief was decided for months after the membership."
    return name_list(relief, "reliefs")


@event(1)
def reopen_relief(district):
    relief = district.choose(Relief.objects.active().exclude(state=State.WAITING))
    reliefs.reopen_relief(relief=relief, by=district.office(relief.office.code).by)
    district.members[relief.person_id].reliefs.pop(relief.pk, None)
    return name_list(relief, "reliefs")


@event(1)
def withdraw_relief(district):
    relief = district.choose(Relief.objects.active())
    reliefs.withdraw_relief(relief=relief, by=district.secretary(relief.organization.code).by)
    district.members[relief.person_id].reliefs.pop(relief.pk, None)
    return name_list(relief, "reliefs")


@event(5, then="decide_remittance")
def remit_dues(district):
    senders = (*district.open_branches, *map(load_organization, STREETS))
    sender = district.choose(row for row in senders if district.cash[row.pk] > 1)
    amount = round(district.cash[sender.pk] / district.random.choice([1, 2]), 2)
    user = district.office(sender.code) if sender.code in STREETS else district.secretary(sender.code)
    user.send(f"dues/accounts/{sender.code}/remittances", amount=amount, sent_on=district.choose_day())
    district.cash[sender.pk] -= amount


@event(3)
def decide_remittance(district):
    row = district.choose(Remittance.objects.active().filter(state=State.WAITING))
    accept = district.random.random() < 0.7
    with from_to_do_page(district.office(row.receiver.code), row.pk) as user:
        user.send(f"dues/remittances/{row.pk}/decision", accept=accept, answer="已核对")
        district.cash[row.receiver_id if accept else row.organization_id] += row.amount
    return name_list(row, "remittances", "" if accept else "已核对")


@event(1.5)
def reopen_remittance(district):
    row = district.choose(Remittance.objects.active().exclude(state=State.WAITING))
    holder = row.receiver_id if row.state == State.ACCEPTED else row.organization_id
    remittances.reopen_remittance(remittance=row, by=district.office(row.receiver.code).by)
    district.cash[holder] -= row.amount
    sender = district.branches.get(row.organization.code)
    if sender and sender not in district.open_branches:  # It cannot wait again, but can be taken over.
        district.cash[sender.pk] += row.amount
    return name_list(row, "remittances")


@event(1.5)
def withdraw_remittance(district):
    row = district.choose(Remittance.objects.active().filter(state=State.WAITING))
    remittances.withdraw_remittance(remittance=row, by=district.secretary(row.organization.code).by)
    district.cash[row.organization_id] += row.amount
    return name_list(row, "remittances")


@event(1)
def take_over_dues(district):
    ended = (branch for branch in district.branches.values() if branch not in district.open_branches)
    branch = district.choose(branch for branch in ended if district.cash[branch.pk] > 0)
    street = load_organization(branch.street)
    remittances.take_over_dues(organization_id=street.pk, sender_code=branch.code, by=district.office(street.code).by)
    district.cash[street.pk] += district.cash.pop(branch.pk)


@event(1)
def enter_opening_balance(district):
    """Enter or correct the balance with which a street began, before all its other entries."""
    street = district.choose(map(load_organization, STREETS))
    current = find_opening(street.pk)
    entry = entries.OpeningEntry(
        organization_id=street.pk,
        dated_on=district.first_day - 60 * ONE_DAY,
        amount=Decimal(district.random.choice([310, 2170])),
        replaces_id=current and current.pk,
    )
    cash.enter_opening_balance(entry=entry, by=district.office(street.code).by)
    district.cash[street.pk] += entry.amount - (current.amount if current else 0)


@event(2, then="withdraw_expense")
def spend_dues(district):
    streets = list(map(load_organization, STREETS))
    accounts = load_accounts([row.pk for row in streets], district.today)
    street = district.choose(row for row in streets if accounts[row.pk].total.spendable > 1)
    before = accounts[street.pk].total
    day = district.choose_day()
    entry = entries.ExpenseEntry(
        organization_id=street.pk,
        purpose=district.random.choice(PURPOSES),
        amount=round(before.spendable / district.random.choice([1, 3]), 2),
        dated_on=day,
        decided_on=day,
        voucher=f"记-{CashEntry.objects.count()}",
    )
    cash.spend_dues(entry=entry, by=district.office(street.code).by)
    district.cash[street.pk] -= entry.amount
    after = load_accounts([street.pk], district.today)[street.pk].total
    assert after.to_pass_on == before.to_pass_on, "An expense changed what is still to be remitted."


@event(1)
def withdraw_expense(district):
    row = district.choose(CashEntry.objects.active().filter(kind__in=PURPOSES))
    cash.withdraw_cash_entry(cash_entry=row, by=district.office(row.organization.code).by)
    district.cash[row.organization_id] += row.amount
    return name_list(row, "expenses")


def _note_paid(district: District, rows: Iterable[Payment]) -> None:
    for payment in rows:
        district.cash[payment.organization_id] += payment.amount
        if payment.month:
            district.members[payment.person_id].payments[payment.pk] = payment.amount


def note_withdrawn(district: District, rows: Iterable[Payment]) -> None:
    for payment in rows:
        district.cash[payment.organization_id] -= payment.amount
        district.members[payment.person_id].payments.pop(payment.pk, None)


def name_list(row: CashEntry | Collection | Payment | Relief | Remittance, name: str, because: str = "") -> Affected:
    return Affected(reverse(f"dues:{name}", args=[row.organization.code]), row.organization.code, because)
