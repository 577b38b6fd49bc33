"""Steps that change memberships: joining over the years, transfers, and floating members."""

from datetime import date
from uuid import UUID

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.memberships import transfer_member
from taizhang.domain.orgs.actions.people import update_person
from taizhang.domain.orgs.actions.waiting import follow_waiting_work
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.models.person import Standing
from taizhang.domain.registers.actions.entries import change_entry, remove_entry
from taizhang.domain.registers.actions.steps import confirm_step, return_step, take_step, undo_step
from taizhang.domain.registers.actions.upkeep import follow_registers
from taizhang.domain.registers.measures import measure_register
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import Refused
from taizhang.packs import REGISTERS
from tests.domain.registers.helpers import ADMITTED, admit, at, send, state, take, take_all
from tests.domain.registers.offices import acting, standing
from tests.support.factories.orgs import DAY, SEED, branch, person
from tests.support.factories.registers import entry, register, step_taken
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
JUNE = date(2018, 6, 20)


def applicant(born_on: str = "1995-03-04", text: str = "") -> Entry:
    home = branch()
    mentors = [person(home).name, person(home).name]
    values = {"name": "刘新", "born_on": born_on, "contacts": mentors, "sponsors": mentors}
    return entry(register("joining-the-party", text=text), home, **values)


@built_once
def admitted() -> Entry:
    return admit(applicant())


def probationer() -> Entry:
    """The entry of a probationary member who has asked for confirmation."""
    return ask_for_confirmation(admitted().pk)


@built_once
def ask_for_confirmation(key: UUID) -> Entry:
    found = Entry.objects.get(pk=key)
    take_all(found, "asked", date(2019, 7, 1))
    return found


def test_an_applicant_becomes_a_member_on_the_day_of_the_branch_meeting():
    found = applicant()
    take_all(found, "contacts_named", date(2018, 6, 1))
    with pytest.raises(Refused, match="at the earliest"):
        take(found, "trained", date(2019, 5, 31))
    admit(found)
    assert not Membership.objects.filter(person__name="刘新").exists()
    with pytest.raises(Refused, match="was possible until December 20, 2019"):
        take(found, "approved", date(2019, 12, 21))
    take(found, "approved", date(2019, 7, 10))
    joined = Membership.objects.get(person__name="刘新")
    assert (joined.organization, joined.standing, joined.starts_on) == (found.organization, "probationary", ADMITTED)
    assert (joined.person.joined_on, joined.person.born_on) == (ADMITTED, date(1995, 3, 4))
    undo_step(step=standing(found, "approved"), because="填错", by=at(date(2019, 7, 11)))
    assert not Membership.objects.filter(person__name="刘新").exists()
    take_all(found, "asked", date(2019, 7, 12))
    take_all(found, "archived", date(2020, 6, 30))
    assert Membership.objects.get(person__name="刘新", ends_on=None).standing == Standing.FORMAL
    assert Person.objects.get(name="刘新").confirmed_on == date(2020, 6, 20)


def test_an_applicant_is_eighteen_and_has_papers_mentors_and_two_sponsors():
    found = applicant("2000-05-31")
    with pytest.raises(Refused, match="needs its papers: Application"):
        take_step(entry=found, step="applied", on=JUNE, by=at(JUNE))
    with pytest.raises(Refused, match="at least 18 years old"):
        take(found, "applied", date(2018, 5, 30))
    take(found, "applied", date(2018, 5, 31))
    three = [person(found.organization).name for _each in range(3)]
    for values in ({"born_on": "2005-01-01"}, {"born_on": ""}, {"contacts": three}, {"sponsors": three[:1]}):
        with pytest.raises(Refused):
            change_entry(entry=found, values=values, by=at(JUNE))


def test_no_definition_makes_a_child_a_member():
    lines = (REGISTERS / "joining-the-party.yaml").read_text("utf-8").splitlines()
    text = "\n".join(line for line in lines if not line.startswith(("checks:", "  age:")))
    with pytest.raises(Refused, match="not yet 18 years old"):
        take(admit(applicant("2005-01-01", text)), "approved", ADMITTED)


@pytest.mark.parametrize("end", ["withdrawn", "refused"])
def test_an_application_that_ends_owes_nothing(end):
    found = applicant()
    take_all(found, "chosen", date(2018, 6, 1))
    take(found, end, JUNE)
    later = state(found, date(2020, 1, 1))
    assert (later.entry.step, later.next_steps, later.light) == (end, [], "green")
    assert not Duty.objects.unfinished().exists()
    assert measure_register("joining-the-party", JUNE).values["activists"] == 0
    undo_step(step=standing(found, end), because="填错", by=at(JUNE))
    assert state(found, JUNE).entry.step == "chosen"


def test_probation_is_extended_once_by_six_months_to_a_year():
    found = probationer()
    year = date(2020, 6, 20)
    assert [step.code for step in state(found, year).next_steps] == ["confirmed", "extended", "cancelled"]
    with pytest.raises(Refused):
        change_entry(entry=found, values={"extension": 5}, by=at(year))
    change_entry(entry=found, values={"extension": 6}, by=at(year))
    assert Duty.objects.unfinished().get().due_on == date(2020, 7, 20)
    take(found, "extended", year)
    assert (Duty.objects.unfinished().get().due_on, state(found, year).entry.step) == (date(2021, 1, 20), "asked")
    with pytest.raises(Refused, match="from December 20, 2020 at the earliest"):
        take(found, "confirmed", date(2020, 12, 19))
    take_all(found, "archived", date(2020, 12, 21))
    assert Person.objects.get(name="刘新").confirmed_on == date(2020, 12, 20)


def test_a_cancelled_membership_ends():
    found = admitted()
    take(found, "approved", ADMITTED)
    take(found, "cancelled", date(2020, 3, 1))
    assert Membership.objects.get(person__name="刘新").ends_on == date(2020, 2, 29)
    assert Membership.objects.get(person__name="刘新").ending == "left_party"


def home(cast, on: date = JUNE) -> list:
    return [row.organization for row in Membership.objects.on(on).filter(person=cast.member.person)]


def test_a_member_moves_when_the_other_branch_receives_and_it_alone_undoes_that(cast):
    letter = send(cast, branch=cast.second.code)
    assert home(cast) == [cast.first]
    assert Notice.objects.get(kind="to-confirm").person_id == cast.other_secretary.person_id
    with pytest.raises(Refused, match="Another office confirms"):
        confirm_step(step=standing(letter, "received"), by=acting(cast.recorder))
    confirm_step(step=standing(letter, "received"), on=JUNE, by=acting(cast.other_secretary, JUNE))
    assert (home(cast, date(2018, 6, 19)), home(cast)) == ([cast.first], [cast.second])
    with pytest.raises(Refused, match="must undo that step first"):
        change_entry(entry=letter, values={"branch": cast.joint.code}, by=acting(cast.district_officer, JUNE))
    with pytest.raises(Refused, match="only they can undo it"):
        undo_step(step=standing(letter, "received"), because="点错", by=acting(cast.secretary, JUNE))
    undo_step(step=standing(letter, "received"), because="点错", by=acting(cast.other_secretary, JUNE))
    assert Membership.objects.get(person=cast.member.person, ends_on=None).organization == cast.first


def test_the_other_branch_refuses_with_a_reason_and_nothing_is_owed(cast):
    letter = send(cast, branch=cast.second.code)
    return_step(step=standing(letter, "received"), because="本人未来报到", by=acting(cast.other_secretary))
    assert (home(cast), standing(letter, "refused").note, state(letter).closed) == ([cast.first], "本人未来报到", True)
    assert not Duty.objects.unfinished().exists()


def test_a_member_leaves_the_district_when_the_office_above_has_seen_the_receipt(cast):
    letter = send(cast)
    assert home(cast) == [cast.first]
    confirm_step(step=standing(letter, "received"), by=acting(cast.street_officer))
    assert home(cast) == []
    assert Membership.objects.get(person=cast.member.person).ending == "moved_out"
    undo_step(step=standing(letter, "received"), because="回执是别人的", by=acting(cast.street_officer))
    assert home(cast) == [cast.first]


def test_a_letter_expires(cast):
    letter = send(cast, branch=cast.second.code)
    late = date(2018, 9, 3)
    with pytest.raises(Refused, match="was possible until August"):
        confirm_step(step=standing(letter, "received"), on=late, by=acting(cast.other_secretary, late))
    undo_step(step=standing(letter, "received"), because="过期", by=acting(cast.secretary, late))
    take_step(entry=letter, step="expired", on=late, by=acting(cast.secretary, late))
    assert (home(cast, late), Duty.objects.unfinished().count()) == ([cast.first], 0)


def test_a_letter_moves_nobody_who_belongs_elsewhere(cast):
    letter = entry(register("transfers"), cast.first, name="1号", member=str(cast.member.person_id), to="外区")
    step_taken(letter, "letter")
    transfer_member(person=cast.member.person, to=cast.second, on=DAY, because="调动", by=SEED)
    with pytest.raises(Refused, match="Nothing is left to do"):
        take_step(entry=letter, step="received", on=DAY, by=acting(cast.secretary))


def floating(of: Person) -> tuple:
    return Person.objects.values_list("floating_since", "floating_to").get(pk=of.pk)


def test_a_floating_member_is_entered_once():
    place = branch()
    away = person(place)
    gone = entry(register("floating-members"), place, member=str(away.pk), where="上海市")
    assert floating(away) == (DAY, "上海市")
    step_taken(gone, "left", date(2018, 1, 5))
    change_entry(entry=gone, values={"where": "苏州市"}, by=SEED)
    assert floating(away) == (date(2018, 1, 5), "苏州市")
    back = step_taken(gone, "back")
    assert floating(away) == (None, "")
    undo_step(step=back, because="还没回来", by=SEED)
    assert floating(away) == (date(2018, 1, 5), "苏州市")
    remove_entry(entry=gone, because="填错了人", by=SEED)
    assert floating(away) == (None, "")


def test_who_floats_by_the_list_of_members_comes_into_the_register():
    away = person(branch())
    changes = {"floating_since": date(2018, 2, 1), "floating_to": "深圳市"}
    register("floating-members")
    update_person(person=away, changes=changes, because="外出务工", by=SEED)
    for _night in range(2):
        follow_registers(by=SEED)
    found = Entry.objects.get()
    assert (found.person, found.values["where"], found.step_on) == (away, "深圳市", date(2018, 2, 1))


@pytest.mark.parametrize("code", ["confirmation_approved", "extended", "cancelled"])
def test_a_waiting_step_of_the_probation_goes_to_the_office_of_the_new_branch(code):
    found = probationer()
    year = date(2020, 6, 20)
    change_entry(entry=found, values={"extension": 6}, by=at(year))
    if code == "confirmation_approved":
        take(found, "confirmed", year)
    step = take_step(entry=found, step=code, on=year, words="存支部档案", by=at(year))
    follow_waiting_work(by=at(year))
    assert standing(found, code) == step
    later = date(2020, 6, 25)
    transfer_member(person=Person.objects.get(name="刘新"), to=branch(), on=later, because="迁居", by=at(later))
    confirm_step(step=step, by=at(date(2020, 6, 30)))
    found.refresh_from_db()
    assert standing(found, code).confirmed_for == found.moves.get().to.placements.get().parent
