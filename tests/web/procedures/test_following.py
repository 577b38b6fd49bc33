"""Entries follow their people and organisations, and agree with the roster whichever is changed first."""

from datetime import date

import pytest
from django.urls import reverse

from taizhang.core.safeguards.doubts import collect_doubts
from taizhang.domain.duties.models import Duty
from taizhang.domain.imports.actions.import_runs import apply_in_transaction
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.admissions import admit_person, undo_membership_change
from taizhang.domain.orgs.actions.memberships import confirm_member, end_membership, transfer_member
from taizhang.domain.orgs.actions.merges import merge_people, undo_merge
from taizhang.domain.orgs.actions.people import update_person
from taizhang.domain.orgs.actions.placements import close_organization, merge_organizations
from taizhang.domain.orgs.actions.waiting import update_pending_work
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Person
from taizhang.domain.procedures.roster.disagreements import list_disagreements
from taizhang.domain.registers.actions.entries.entries import EntryInput, change_entry
from taizhang.domain.registers.actions.steps.steps import take_step, undo_step
from taizhang.domain.registers.actions.steps.takeover import EntryHistory, take_over_entries
from taizhang.domain.registers.entries.keepers import find_keeper
from taizhang.domain.registers.indicators.measures import measure_register
from taizhang.domain.registers.models import Entry, Turn
from taizhang.domain.registers.steps.closures import find_closures
from taizhang.kernel.errors import Refused
from tests.domain.imports import offering
from tests.domain.registers.helpers import at, state, take
from tests.domain.registers.offices import acting, standing
from tests.support.factories.orgs import DAY, SEED, branch, organization, person
from tests.support.factories.registers import entry, register
from tests.support.scenarios.district import browser_of
from tests.support.scenarios.people import assemble
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CODE = "joining-the-party"
JOINED = date(2017, 4, 20)
MOVED = date(2018, 5, 18)
BEFORE = date(2018, 5, 17)
NOW = {"because": "经核实", "by": at(DAY)}


def add_case(home, name, days, **values):
    order = register(CODE).definition.order
    given = EntryInput(home, {"name": name, "born_on": "1990-03-04", **values}, date(2017, 3, 1))
    history = EntryHistory(given, days, before_start=frozenset(order[: max(map(order.index, days)) + 1]))
    return take_over_entries(register=register(CODE), entries=[history], by=at(date(2018, 5, 1)))[0]


@built_once
def build_cases():
    cast = assemble()
    mentors = [person(cast.first, name=name).name for name in ("甲一", "乙二")]
    add_case(cast.first, "周积极", {"chosen": JOINED, "contacts_named": JOINED}, contacts=mentors)
    case = add_case(cast.first, "刘新", {"admitted": JOINED, "interviewed": JOINED}, contacts=mentors, sponsors=mentors)
    admit_person(person=case.person, organization=cast.first, on=JOINED, by=at(DAY))
    for step in ("approved", "filed", "placed", "sworn", "observed", "asked", "reviewed"):
        take(case, step, date(2017, 5, 2))
    return cast


@pytest.fixture
def admitting(settings):
    """The cast, whose first branch has an activist and a probationer."""
    settings.TODAY = DAY
    return build_cases()


def find(name="刘新"):
    return Entry.objects.get(name=name)


def show(account, case, query=""):
    return browser_of(account).get(reverse("registers:entry", args=[case.pk]) + query)


def post(account, case, data):
    return browser_of(account).post(reverse("procedures:people", args=[case.pk]), data)


def count(measure, organization, on=DAY):
    return measure_register(CODE, on, organization.placements.get().path).values[measure]


def list_debtors(case):
    owed = Duty.objects.filter(source_id__in=case.deadlines.values("pk"), fulfilment=None, waiver=None)
    return set(owed.values_list("organization", flat=True))


def test_a_transfer_takes_the_case_along_and_leaves_the_past(admitting, django_assert_max_num_queries):
    register("transfers")
    probationer = find().person
    with django_assert_max_num_queries(62):
        transfer_member(person=probationer, to=admitting.second, on=MOVED, **NOW)
    assert Entry.objects.of("transfers").get().step == "received"
    case = find()
    assert list_debtors(case) == set(case.turns.values_list("owner_id", flat=True)) == {admitting.second.pk}
    assert find_keeper(state(case, DAY), "admitted") == admitting.first.pk
    assert (count("admitted", admitting.first, BEFORE), count("admitted", admitting.second, BEFORE)) == (1, 0)
    assert Notice.objects.get(kind="entry-arrived").person_id == admitting.other_secretary.person_id
    assert [show(admitting.secretary, case, query).status_code for query in ("", f"?on={BEFORE}")] == [404, 200]
    foreign = add_case(admitting.second, "吴申请", {"applied": JOINED})
    page = browser_of(admitting.secretary).get(f"/registers/{CODE}/?on={BEFORE}").text
    assert "刘新" in page and foreign.name not in page
    assert show(admitting.recorder, case, f"?on={BEFORE}").status_code in (403, 404)
    undo_membership_change(person=case.person, on=MOVED, **NOW)
    assert list_debtors(case) == {admitting.first.pk} and not case.moves.exists()
    assert list_disagreements(DAY) == []
    Entry.objects.update(organization=admitting.second)
    assert len(list_disagreements(DAY)) == 1


def test_full_membership_counts_from_the_end_of_probation_and_leaves_earlier_rolls(admitting):
    take(find(), "confirmed", date(2018, 5, 15))
    transfer_member(person=find().person, to=admitting.second, on=MOVED, **NOW)
    take(find(), "confirmation_approved", MOVED)
    rows = find().person.memberships.order_by("starts_on").values_list("organization", "standing")
    assert find().person.confirmed_on == date(2018, 4, 20)
    assert list(rows.all()) == [(admitting.first.pk, "probationary"), (admitting.second.pk, "formal")]
    with pytest.raises(Refused, match="would contradict"):
        undo_membership_change(person=find().person, on=MOVED, **NOW)
    undo_step(step=standing(find(), "confirmation_approved"), **NOW)
    assert rows.last() == (admitting.second.pk, "probationary")
    change_entry(entry=find(), values={"confirmed_from": "2018-04-19"}, by=at(DAY))
    with pytest.raises(Refused, match="cannot count from"):
        take(find(), "confirmation_approved", DAY)
    change_entry(entry=find(), values={"confirmed_from": "2018-05-15"}, by=at(DAY))
    take(find(), "confirmation_approved", DAY)
    assert find().person.confirmed_on == date(2018, 5, 15)


def test_a_confirmation_on_the_roster_satisfies_the_step_and_keeps_its_day(admitting):
    confirm_member(person=find().person, on=BEFORE, by=at(DAY))
    with pytest.raises(Refused, match="roster already has"):
        take(find(), "cancelled", DAY)
    take(find(), "confirmed", MOVED)
    with collect_doubts() as doubts:
        take(find(), "confirmation_approved", DAY)
    assert [doubt.code for doubt in doubts] == ["registers.roster-day"]
    undo_step(step=standing(find(), "confirmation_approved"), **NOW)
    assert find().person.confirmed_on == BEFORE
    assert find().turns.filter(kind="catch_up").exists()
    post(admitting.secretary, find(), {"do": "catch-up"})
    take(find(), "archived", DAY)
    assert "党员名册中的转正日期为2018年5月17日" in show(admitting.secretary, find()).text


def test_an_activist_is_passed_on_closed_and_continued(admitting):
    case = find("周积极")
    sent = {"departure-ground": "inside", "departure-to": admitting.second.code, "departure-on": MOVED}
    assert post(admitting.secretary, case, sent | {"departure-to": ""}).status_code == 422
    post(admitting.secretary, case, sent)
    assert Person.objects.get(name="周积极").applicant_of == admitting.second
    post(admitting.other_secretary, case, {"departure-ground": "moved_out", "departure-on": DAY})
    assert [count("activists", admitting.second, day) for day in (BEFORE, MOVED, DAY)] == [0, 1, 0]
    assert "已于2018年5月31日终止" in show(admitting.other_secretary, case).text
    post(admitting.other_secretary, case, {"do": "reopen"})
    assert count("activists", admitting.second) == 1


def test_mentors_are_replaced_and_sponsors_of_an_admission_are_succeeded(admitting):
    sponsors = find().values["sponsors"]
    transfer_member(person=Person.objects.get(name="甲一"), to=admitting.second, on=MOVED, **NOW)
    asked = Turn.objects.filter(kind="replace").values_list("entry__name", "code")
    assert set(asked.all()) == {("刘新", "sponsors")}
    end_membership(person=Person.objects.get(name="乙二"), on=MOVED, ground="died", by=at(DAY))
    assert set(asked.all()) == {("刘新", "sponsors"), ("周积极", "contacts")}
    assert "乙二：已去世" in show(admitting.secretary, find()).text
    names = f"{admitting.secretary.person.name}、{admitting.member.person.name}"
    for name, code in asked.all():
        post(admitting.secretary, find(name), {"field": code, f"new-{code}-{code}": names})
    assert not asked.exists() and find().values["sponsors"] == sponsors
    assert find().successors["sponsors"]["people"] == find("周积极").values["contacts"] != sponsors


def test_of_two_cases_of_merged_people_the_more_advanced_continues(admitting):
    second = find("周积极")
    merge = merge_people(duplicate=second.person, survivor=find().person, **NOW)
    assert (state(second, DAY).ending, count("activists", admitting.first), list_disagreements(DAY)) == (
        "duplicate",
        0,
        [],
    )
    undo_merge(merge=merge, by=at(DAY))
    assert count("activists", admitting.first) == 1


def test_entries_pass_to_the_successor_on_the_day_of_a_merger(admitting):
    merge_organizations(organization=admitting.first, into=admitting.second, on=DAY, because="合并", by=at(MOVED))
    assert find().organization == admitting.first
    update_pending_work(by=at(DAY))
    assert set(Entry.objects.values_list("organization", "moves__on")) == {(admitting.second.pk, DAY)}


def test_the_office_above_takes_over_the_entry_of_a_closed_branch_and_of_a_newcomer(admitting):
    case = add_case(branch(admitting.street), "吴申请", {"applied": JOINED})
    close_organization(organization=case.organization, on=MOVED, **NOW)
    assert [show(account, case).status_code for account in (admitting.street_officer, admitting.secretary)] == [
        200,
        404,
    ]

    # The office of a new branch answers for what the former one confirmed.
    transfer_member(person=find().person, to=admitting.unit_branch, on=MOVED, **NOW)
    assert {closure.office_id for closure in find_closures([state(find(), DAY)], DAY)[find().pk]} == {admitting.unit.pk}


def test_the_entry_of_a_floating_member_follows_too(admitting):
    away = entry(register("floating-members"), admitting.first, JOINED, member="甲一", where="深圳市")
    take(away, "left", JOINED)
    transfer_member(person=away.person, to=admitting.second, on=MOVED, **NOW)
    assert state(away, DAY).light == "red"
    end_membership(person=away.person, on=DAY, ground="moved_out", by=at(DAY))
    assert (find("甲一").organization, find("甲一").ending) == (admitting.second, "moved_out")
    assert state(away, DAY).light == "green" and not away.turns.exists()


def test_the_case_follows_an_import_of_the_roster_and_its_undoing(admitting):
    number = "990101199003040019"
    update_person(person=find().person, changes={"id_number": number}, because="补录", by=SEED, allow_fictional=True)
    rows = [["姓名", "身份证号", "所在党支部", "党籍状态"], ["刘新", number, admitting.first.code, "2018年5月18日去世"]]
    run = apply_in_transaction(run=offering.offer(offering.sheet(rows)).run, where=WholeTree(), fictional=True, by=SEED)
    assert (find().ending, list_debtors(find())) == ("died", set())
    undo_import(run=run, by=SEED)
    assert (list_debtors(find()), list_disagreements(DAY)) == ({admitting.first.pk}, [])


def test_the_filing_stays_with_the_committee_that_approved_the_admission(admitting):
    elsewhere = organization(Kind.STREET, admitting.district)
    destination = branch(elsewhere)
    mentors = {"contacts": ["甲一", "乙二"], "sponsors": ["甲一", "乙二"]}
    days = {"admitted": date(2018, 4, 20), "interviewed": date(2018, 4, 25)}
    cases = [add_case(admitting.first, name, days, **mentors) for name in ("甲迁", "乙迁", "丙迁", "丁迁")]
    for case in cases:
        take_step(entry=case, step="approved", on=date(2018, 5, 2), by=acting(admitting.street_officer))
        transfer_member(person=case.person, to=destination, on=MOVED, **NOW)
    case = find("甲迁")
    assert case.turns.get(code="filed").owner_id == admitting.street.pk
    office = browser_of(admitting.street_officer)
    todo = office.get("/inbox/").text
    assert all(reverse("registers:entry", args=[moved.pk]) in todo for moved in cases)
    page = show(admitting.street_officer, case).text
    assert "仍由原审批党委办理" in page and f"?on={BEFORE}" in page and destination.placements.get().name not in page
    assert "上级党委审批" in show(admitting.street_officer, case, f"?on={BEFORE}").text

    address = reverse("registers:completion", args=[case.pk])
    assert browser_of(admitting.secretary).post(address, {"on": DAY}).status_code == 404
    assert office.post(address, {"on": "2018-04-01"}).status_code == 422
    assert office.post(address, {"on": DAY}).status_code == 303
    assert "filed" in state(case, DAY).taken and not case.turns.filter(code="filed").exists()
    assert "撤销" in show(admitting.street_officer, case).text
    assert office.post(address, {"because": "日期有误"}).status_code == 303
    assert case.turns.get(code="filed").owner_id == admitting.street.pk
