"""Dues are assessed, paid, relieved and passed on by the rules, and every cent is somewhere."""

from contextlib import suppress
from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal
from random import Random

import pytest

from taizhang.core.retention import clear_expired
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.memberships import transfer_member
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import Refused
from taizhang.modules.dues.accounts import load_accounts
from taizhang.modules.dues.actions import assessments, payments, reliefs, remittances
from taizhang.modules.dues.calculation.bands import find_table
from taizhang.modules.dues.calculation.payers import Payer
from taizhang.modules.dues.entries import AssessmentEntry, PaymentEntry, ReliefEntry, RemittanceEntry, RollEntry
from taizhang.modules.dues.members import load_member
from taizhang.modules.dues.models import Payment, Relief, Remittance
from tests.modules.dues.steps import earn
from tests.support.factories.modules import dues
from tests.support.scenarios.district import actor, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
MAY = date(2018, 5, 16)


def at(account, month: int, year: int = 2018):
    return actor(account, datetime(year, month, 20, 2, tzinfo=UTC))


def roll(town, *paid: PaymentEntry, day: date = MAY) -> RollEntry:
    return RollEntry(organization_id=town.first.pk, paid_on=day, payments=paid)


def refused(act, **values) -> str:
    with pytest.raises(Refused) as refusal:
        act(**values)
    assert refusal.value.remedy
    return refusal.value.code.removeprefix("dues.")


def test_a_base_a_change_a_correction_a_new_year_and_new_bands(town):
    def assess(by, income: int, **more) -> str:
        entry = AssessmentEntry(person_id=town.member.person_id, kind=Payer.EMPLOYED, income=Decimal(income), **more)
        row = assessments.assess_dues(entries=[entry], by=by)[0]
        return f"{row} {row.amount}"

    assert assess(at(town.member, 3), 3000) == "2018-01 15.00"
    assert assess(at(town.member, 3), 3000) == "2018-01 15.00"  # a second click is no change
    assert assess(at(town.secretary, 6), 4000, changed_on=date(2018, 5, 10)) == "2018-05 40.00"
    assert refused(assess, by=at(town.secretary, 7), income=3500, changed_on=date(2018, 2, 1)) == "change-order"
    assert assess(at(town.secretary, 7), 4100, is_correction=True) == "2018-05 41.00"
    assert load_member(town.member.person_id).schedule.terms.find_amount(date(2019, 1, 1)) == 41
    assessments.withdraw_assessment(assessment=town.member.person.dues_assessments.last(), by=at(town.secretary, 7))
    assert load_member(town.member.person_id).schedule.terms.find_amount(MAY) == 40
    assert refused(assess, by=at(town.secretary, 7), income=1, changed_on=date(2018, 8, 1)) == "change-day"
    assert assess(at(town.secretary, 2, 2019), 4250) == "2019-01 42.50"
    rounded = replace(find_table(MAY), starts_on=date(2019, 7, 1), places=0)
    assert (
        len({assessments.publish_bands(table=rounded, by=at(town.district_officer, 6, 2019)) for _twice in "12"}) == 1
    )
    assert assess(at(town.secretary, 8, 2019), 4250) == "2019-07 43.00"


def test_one_roll_records_the_payments_and_fulfils_the_duty(town):
    by = actor(town.secretary)
    member = town.member.person
    for person in (member, town.recorder.person):
        dues.assessment(person, by=by)
    entry = roll(town, PaymentEntry(member.pk, MAY, Decimal(200)))
    payments.withdraw_collection(collection=payments.collect_dues(entry=entry, by=by), by=by)
    assert (Activity.objects.active().count(), Payment.objects.active().count()) == (0, 0)
    assert refused(payments.collect_dues, entry=entry, by=by) == "used"
    entry = roll(town, *entry.payments)
    record = payments.collect_dues(entry=entry, by=by).activity
    assert payments.collect_dues(entry=entry, by=by).payments.count() == 5
    assert (record.dues_owed, record.dues_paid, record.mentions.count()) == (400, 200, 0)
    approve_records(submission_ids=[record.submission_id], by=actor(town.street_officer))
    assert Duty.objects.filter(institution="L14", fulfilment__source_id=record.pk).count() == 1
    assert refused(payments.collect_dues, entry=roll(town, *entry.payments), by=by) == "changed"
    late = PaymentEntry(town.recorder.person_id, MAY)
    assert refused(payments.collect_dues, entry=roll(town, late, late), by=by) == "roll"
    assert refused(payments.collect_dues, entry=roll(town, late, day=date(2018, 6, 1)), by=by) == "day"
    assert payments.collect_dues(entry=roll(town, late), by=by).activity == record


def test_a_member_who_transfers_pays_each_branch_its_months(town):
    by = actor(town.secretary)
    member = town.member.person
    dues.assessment(member, by=by)
    transfer_member(person=member, to=town.second, on=date(2018, 3, 15), because="搬家", by=by)
    theme_day = gathering(town, "L05", "L14")
    collection = payments.collect_dues(entry=roll(town, PaymentEntry(member.pk, MAY)), by=by)
    assert (collection.activity, collection.payments.count()) == (theme_day, 3)
    owed = load_member(member.pk).schedule.list_owed(MAY)
    assert [(month.first.month, month.organization_id) for month in owed] == [(4, town.second.pk), (5, town.second.pk)]


def test_relief_counts_while_it_is_approved_above_and_its_reason_is_not_kept(town):
    by = actor(town.secretary)
    office = actor(town.street_officer)
    key = town.member.person_id
    dues.assessment(town.member.person, by=by)

    def ask(**changes) -> Relief:
        values = {"first_month": date(2018, 3, 1), "last_month": MAY, "amount": Decimal(1), "because": "家庭困难"}
        return reliefs.request_relief(entry=ReliefEntry(person_id=key, **values | changes), by=by)

    def owed() -> Decimal:
        return sum(month.owed for month in load_member(key).schedule.list_owed(MAY))

    assert refused(ask, amount=Decimal(40)) == "relief-amount"
    assert refused(ask, last_month=date(2019, 3, 1)) == "relief-months"
    assert refused(ask, first_month=date.max, last_month=date.max) == "relief-months"
    assert refused(ask, because=" ") == "relief-reason"
    relief = ask()
    assert (refused(ask), owed()) == ("relief-twice", 200)
    assert refused(reliefs.decide_relief, relief=relief, accept=True, by=by) == "own"
    assert refused(reliefs.decide_relief, relief=relief, accept=False, by=office) == "reason"
    reliefs.decide_relief(relief=relief, accept=True, by=office)
    assert (owed(), refused(reliefs.withdraw_relief, relief=relief, by=by)) == (83, "decided")
    reliefs.reopen_relief(relief=relief, by=office)
    assert owed() == 200
    clear_expired(by=at(town.district_officer, 6, 2019))
    assert Relief.objects.get().because == ""


def test_a_large_gift_goes_up_whole_and_returned_money_stays(town):
    by = actor(town.secretary)
    street = actor(town.street_officer)
    district = actor(town.district_officer)
    for amount in ("999.99", "1000"):
        dues.collection(town.member.person, amount, by)

    def send(organization, amount: str, by, to=None) -> Remittance:
        entry = RemittanceEntry(organization_id=organization.pk, amount=Decimal(amount), sent_on=by.on, return_to=to)
        return remittances.remit_dues(entry=entry, by=by)

    assert refused(send, organization=town.first, amount="2000", by=by) == "more-than-held"
    sent = send(town.first, "1999.99", by)
    assert (sent.receiver, sent.central) == (town.street, 1000)
    assert refused(send, organization=town.street, amount="1", by=street) == "more-than-held"
    remittances.decide_remittance(remittance=sent, accept=True, by=street)
    earn(town.street, "999.99", by.on)
    assert refused(send, organization=town.street, amount="1000", by=street, to=town.first.pk) == "more-than-held"
    assert refused(send, organization=town.street, amount="1", by=street, to=town.unit_branch.pk) == "receiver"
    remittances.decide_remittance(remittance=send(town.street, "999.99", street, town.first.pk), accept=True, by=by)
    remittances.decide_remittance(remittance=send(town.street, "1000", street), accept=True, by=district)
    assert send(town.district, "1000", district).central == 1000
    next_year = load_accounts([town.first.pk], date(2019, 1, 5))[town.first.pk]
    assert (next_year.before.held, next_year.year.taken_in, next_year.total.to_pass_on) == (Decimal("999.99"), 0, 0)


def test_after_any_acts_the_accounts_equal_purses_counted_by_hand(town):
    random = Random(7)
    by = actor(town.secretary)
    receivers = {town.first: town.recorder, town.street: town.street_officer, town.district: town.district_officer}
    chain = [town.first.pk, town.street.pk, town.district.pk]
    dues.collection(town.member.person, "900", by)
    purses = dict.fromkeys([*chain, None], Decimal(0)) | {chain[0]: Decimal(900)}
    travelling = []
    for _step in range(30):
        level = random.randrange(3)
        amount = Decimal(random.randrange(1, 12_000)) / 100
        below = chain[level - 1] if level and random.random() < 0.4 else None
        entry = RemittanceEntry(organization_id=chain[level], amount=amount, sent_on=by.on, return_to=below)
        with suppress(Refused):
            sent = remittances.remit_dues(entry=entry, by=by)
            purses[chain[level]] -= amount
            travelling += [sent] if sent.receiver_id else []
        if travelling and random.random() < 0.6:
            sent = travelling.pop(0)
            accept = random.random() < 0.8
            remittances.decide_remittance(
                remittance=sent, accept=accept, answer="金额不符", by=actor(receivers[sent.receiver])
            )
            purses[sent.receiver_id if accept else sent.organization_id] += sent.amount
        assert min(purses.values()) >= 0
    totals = [account.total for account in load_accounts(chain, by.on).values()]
    assert [total.held for total in totals] == [purses[key] for key in chain]
    assert sum(total.held + total.in_transit for total in totals) + totals[-1].passed_on == 900
    assert all(total.passed_on for total in totals)
