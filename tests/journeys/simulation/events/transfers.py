"""Letters of transfer are issued and answered, while the roster is changed beside them."""

from collections.abc import Callable
from datetime import date
from uuid import UUID

from taizhang.domain.orgs.actions.people import PersonEntry
from taizhang.domain.orgs.models import ImportRun, Person
from taizhang.domain.procedures.transfers.actions.arrivals import IncomingLetter, register_arrival
from taizhang.domain.procedures.transfers.actions.letters import accept_member, refuse_member
from taizhang.domain.registers.models import Entry, Register
from tests.journeys.simulation.cases import TRANSFERS, Case, read_cases
from tests.journeys.simulation.checks.procedures import find_move_under_review
from tests.journeys.simulation.district import District, NoSubject, load_organization
from tests.journeys.simulation.events import Affected, event
from tests.journeys.simulation.events.admissions import revoke_step
from tests.journeys.simulation.events.dues import assess_members
from tests.journeys.simulation.events.imports import apply_import, name_branch, preview_row
from tests.journeys.simulation.events.members import GROUNDS, end_membership, invent_name, transfer_member
from tests.journeys.simulation.model import ONE_DAY, OUTSIDE, Member, Span
from tests.journeys.simulation.to_do import from_to_do_page
from tests.journeys.simulation.users import BECAUSE, User, must_succeed

FAR_AWAY = "洛阳市涧西区某厂党委"


@event(4, then="transfer_despite_letter accept_letter")
def issue_letter_inside(district):
    member = district.choose_member()
    to = district.choose_branch(other_than=member.branch).code
    _issue(district, member, to=name_branch(district, to), branch=to)


@event(2, then="enter_receipt import_departure confirm_receipt undo_ending")
def issue_letter_out(district):
    _issue(district, district.choose_member(), to=FAR_AWAY)


@event(4, then="undo_transfer")
def accept_letter(district):
    letter, member = choose_letter(district, lambda letter: "branch" in letter.values)
    to = district.find_successor(letter.values["branch"])
    day = district.choose_day(after=letter.steps["letter"] - ONE_DAY)
    with from_to_do_page(district.secretary(to), letter.pk) as user:
        by = user.by
        accept_member(entry=Entry.objects.get(pk=letter.pk), on=day, by=by)
    is_confirmed = letter.find_step("received").confirmed
    is_within_street = district.branches[to].street == district.branches[member.branch].street
    assert is_confirmed == is_within_street, "Only a transfer between streets waits for the committee."
    if not is_within_street:
        committee = district.office(to)
        with must_succeed(), from_to_do_page(committee, letter.pk):
            accept_member(entry=Entry.objects.get(pk=letter.pk), on=day, by=committee.by)
        _note_confirmer(district, letter, committee.by.name)
    elif by.person_id != letter.find_step("letter").by_person_id:
        _note_confirmer(district, letter, by.name)
    member.move(to, day)
    district.note_correction(day)


@event(1)
def refuse_letter(district):
    letter, _member = choose_letter(district, lambda letter: "branch" in letter.values)
    with from_to_do_page(find_answerer(district, letter), letter.pk) as user:
        refuse_member(entry=Entry.objects.get(pk=letter.pk), because=BECAUSE, by=user.by)


@event(2, then="confirm_receipt leave_despite_receipt")
def enter_receipt(district):
    letter, member = choose_letter(district, lambda letter: "branch" not in letter.values and not letter.waiting)
    submit_receipt(district, letter, member)


@event(2, then="correct_ending undo_ending")
def confirm_receipt(district):
    letter = district.choose(case for case in read_cases(TRANSFERS) if case.is_open and case.waiting)
    member = district.members[letter.person_id]
    with from_to_do_page(find_answerer(district, letter), letter.pk) as office:
        office.decide(f"registers/steps/{letter.find_step('received').pk}/confirmation")
    _note_confirmer(district, letter, office.by.name)
    if not find_move_under_review(letter, member):
        day = date.fromisoformat(letter.values["received_on"])
        member.leave(day, "moved_out")
        district.note_correction(day)


@event(1, then="confirm_receipt undo_ending")
def leave_despite_receipt(district):
    letter, member = choose_letter(district, lambda letter: letter.waiting)
    end_membership(district, member, "moved_out")
    assert not letter.find_step("received").confirmed, "The roster has confirmed a receipt that was waiting."


@event(1)
def undo_transfer(district):
    """Undo a transfer between two branches, with or without a letter, if it is the member's only one of its day."""
    done = [case for case in read_cases(TRANSFERS) if "received" in case.steps and "branch" in case.values]
    letter = district.choose(done)
    member = district.members[letter.person_id]
    is_latest = [stay.branch for stay in member.stays[-2:] if not stay.ending] == [
        letter.branch,
        letter.values["branch"],
    ]
    count = sum((case.person_id, case.steps["received"]) == (member.pk, member.stays[-1].first) for case in done)
    if not is_latest or count > 1:
        raise NoSubject
    revoke_step(district, letter, "received")
    district.note_correction(member.stays.pop().first)
    member.stays[-1].last = date.max
    return Affected(f"/{letter.path}/", letter.branch)


@event(2)
def transfer_despite_letter(district):
    """Transfer the member of an open letter on the roster, to its destination or to any other."""
    letter, member = choose_letter(district)
    other = district.choose_branch(other_than=member.branch).code
    transfer_member(district, member, district.random.choice([letter.values.get("branch", other), other]))


@event(1.5, then="correct_ending undo_ending")
def leave_despite_letter(district):
    end_membership(district, choose_letter(district)[1], district.random.choice(GROUNDS))


@event(2)
def arrive_with_letter(district):
    branch = district.choose_branch().code
    day = district.choose_day()
    by = district.secretary(branch).by
    person = PersonEntry(invent_name(district), load_organization(branch), starts_on=day, joined_on=date(2001, 7, 1))
    letter = IncomingLetter(invent_number(district), FAR_AWAY)
    register = Register.objects.filter(code=TRANSFERS).latest("version")
    district.letters.add(register_arrival(register=register, letter=letter, person=person, by=by).pk)
    member = Member(Person.objects.get(name=person.name), [Span(day, branch=branch)], person.joined_on)
    member.first_day_moves.append((day, OUTSIDE, branch))
    district.members[member.pk] = member
    district.note_correction(day)
    assess_members(district, [member], by)


@event(1, then="undo_imported_departure")
def import_departure(district):
    """Import a departure, preferably of somebody with an open letter."""
    names = [member.person.name for member in district.members.values()]
    people = {case.person_id for case in read_cases(TRANSFERS) if case.is_open} or district.members
    member = district.choose_member(lambda member: member.pk in people and names.count(member.person.name) == 1)
    day = district.choose_day(after=member.stays[-1].first)
    row = (member.person.name, day, "转出", name_branch(district, member.branch))
    preview = preview_row(district, ("姓名", "减员日期", "党籍状态", "所在党支部"), row)
    apply_import(district, preview)
    member.leave(day, "moved_out")
    district.imported_departures[UUID(preview["id"])] = member.pk
    district.note_correction(day)


@event(0)
def undo_imported_departure(district):
    run = district.choose(ImportRun.objects.filter(pk__in=district.imported_departures, state="applied"))
    member = district.members.get(district.imported_departures[run.pk])
    if member is None:
        raise NoSubject
    district.office().send(f"imports/{run.pk}/undoing")
    district.note_correction(member.stays[-1].last + ONE_DAY)
    member.stays[-1] = Span(member.stays[-1].first, branch=member.branch)
    return Affected(f"/people/{member.pk}/", member.branch)


def submit_receipt(district: District, letter: Case, member: Member) -> None:
    values = {"received_on": district.choose_day(after=letter.steps["letter"] - ONE_DAY)}
    district.secretary(member.branch).send(
        f"{letter.path}/steps", step="received", on=district.today, values=values, because=BECAUSE
    )


def find_answerer(district: District, letter: Case) -> User:
    """Return the receiving secretary, or the office that confirms a receipt from outside the district."""
    if "branch" in letter.values:
        return district.secretary(district.find_successor(letter.values["branch"]))
    return district.office(district.find_successor(letter.branch))


def _issue(district: District, member: Member, **values: str) -> None:
    values |= {"name": invent_number(district), "member": str(member.pk)}
    steps = [{"step": "letter", "on": district.choose_day(after=member.stays[-1].first - ONE_DAY)}]
    secretary = district.secretary(member.branch)
    answer = secretary.send(f"registers/{TRANSFERS}/entries", organization=member.branch, values=values, steps=steps)
    district.letters.add(UUID(answer["id"]))


def _note_confirmer(district: District, letter: Case, name: str) -> None:
    district.confirmers[letter.pk, letter.find_step("received").at] = name


def invent_number(district: District) -> str:
    return f"第{district.random.randrange(10**6)}号"


def choose_letter(district: District, condition: Callable[[Case], object] = bool) -> tuple[Case, Member]:
    letters = (case for case in read_cases(TRANSFERS) if case.is_open and condition(case))
    letter = district.choose(
        case for case in letters if not find_move_under_review(case, district.members[case.person_id])
    )
    return letter, district.members[letter.person_id]
