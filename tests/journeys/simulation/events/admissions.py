"""People apply and are admitted step by step, while the roster is changed beside their cases."""

from collections.abc import Callable, Iterable
from contextlib import nullcontext
from dataclasses import replace
from datetime import date, timedelta

from taizhang.domain.orgs.actions.people import PersonEntry, register_person
from taizhang.domain.orgs.models import ImportRun, Membership, Person, Placement
from taizhang.domain.orgs.models.person import Standing
from taizhang.domain.registers.models import Entry, StepTaken
from tests.journeys.simulation.cases import ADMISSION, TRANSFERS, Case, read_cases
from tests.journeys.simulation.district import District, NoSubject, load_organization
from tests.journeys.simulation.events import Affected, event
from tests.journeys.simulation.events.dues import assess_members
from tests.journeys.simulation.events.imports import apply_import, name_branch
from tests.journeys.simulation.events.members import (
    GROUNDS,
    end_membership,
    invent_name,
    register_member,
    transfer_member,
)
from tests.journeys.simulation.model import Member, Span
from tests.journeys.simulation.to_do import from_to_do_page
from tests.journeys.simulation.users import BECAUSE, User, must_succeed, write_csv
from tests.support.factories import registers

BORN_ON = date(1990, 3, 4)
YEAR = timedelta(days=366)
KEPT = "存支部档案"
LIST_NAME = "发展党员.csv"
FIRST_STEPS = ("applied", "talked", "chosen", "reported")
PROBATION = ("filed", "placed", "sworn", "observed", "asked", "reviewed", "confirmed")


@event(0)
def adopt_procedures(district):
    for code in (ADMISSION, TRANSFERS):
        registers.register(code)
    district.keeps_procedures = True


@event(2, then="take_first_steps withdraw_application")
def apply_to_join(district):
    steps = [{"step": "applied", "on": district.choose_day(), "note": KEPT}]
    _add_case(district, district.choose_branch().code, invent_name(district), steps=steps)


@event(2)
def take_first_steps(district):
    case = _choose_case(district, lambda case: not {"reported", "pre_examined", "approved"} & case.steps.keys())
    _take(district.secretary(case.branch), case, FIRST_STEPS, district.today)


@event(0.5)
def withdraw_application(district):
    case = _choose_case(district, lambda case: "admitted" not in case.steps)
    _take(district.secretary(case.branch), case, ["withdrawn"], district.today)
    return Affected(f"/{case.path}/", case.branch)


@event(4, then="admit_on_roster submit_approval approve_admission transfer_probationer")
def enter_admitted_applicant(district):
    """Begin a case after the branch's meeting, since the steps before it take more than a year."""
    day = district.choose_day()
    start = {"step": "interviewed", "days": {"pre_examined": day, "admitted": day}}
    _add_case(district, district.choose_branch().code, invent_name(district), start=start)


@event(1, then="return_approval")
def submit_approval(district):
    case = _choose_case(district, lambda case: _awaits_approval(case) and not case.waiting)
    _deliberate(district, case)
    _take(district.secretary(case.branch), case, ["interviewed", "approved"], district.today)


@event(1)
def return_approval(district):
    case = _choose_case(district, lambda case: case.waiting)
    step = case.find_step(case.waiting)
    # The approval is the committee's own step, so it is still to be taken.
    with from_to_do_page(district.office(case.branch), case.pk, has_next_step=True) as user:
        user.decide(f"registers/steps/{step.pk}/return", because=BECAUSE)
    return Affected(f"/{case.path}/", case.branch, BECAUSE)


@event(5, then="undo_approval")
def approve_admission(district):
    case = _choose_case(district, _awaits_approval)
    day = case.steps["admitted"]
    is_member = case.person_id in district.members
    with must_succeed() if is_member and district.today - day < timedelta(days=180) else nullcontext():
        _deliberate(district, case)
        _decide(district, case, ["interviewed", "approved"])
    if not is_member:
        _note_admission(district, case, day)


@event(1)
def undo_approval(district):
    case = _choose_case(district, lambda case: "approved" in case.steps and "filed" not in case.steps)
    member = district.members[case.person_id]
    if member.payments or member.is_merged:
        raise NoSubject
    revoke_step(district, case, "approved")
    if member.pk not in district.admitted_on_roster:
        district.unadmitted[member.pk] = district.members.pop(member.pk)
        district.note_correction(member.stays[0].first)
    return Affected(f"/{case.path}/", Entry.objects.get(pk=case.pk).organization.code)


@event(1.5, then="approve_admission")
def admit_on_roster(district):
    case = _choose_case(district, lambda case: _awaits_approval(case) and case.person_id not in district.members)
    person = Person.objects.get(pk=case.person_id)
    day = case.steps["admitted"]
    values = {"standing": Standing.PROBATIONARY, "starts_on": day, "joined_on": day, "same_as": person}
    entry = PersonEntry(person.name, load_organization(case.branch), **values)
    register_person(entry=entry, by=district.secretary(case.branch).by)
    district.admitted_on_roster.add(person.pk)
    _note_admission(district, case, day)


@event(2, then="transfer_probationer confirm approve_confirmation")
def enter_probationer(district):
    """A probationer arrives shortly before the end of probation, and the case is continued."""
    day = district.choose_day()
    joined_on = day - timedelta(days=360)
    member = register_member(district, invent_name(district), district.choose_branch().code, day, joined_on)
    district.admitted_on_roster.add(member.pk)
    district.secretary(member.branch).send(f"registers/{ADMISSION}/probationers", person=member.pk)


@event(4)
def approve_confirmation(district):
    """Whatever has happened on the roster, the present branch and its office can finish the case."""
    case = _choose_case(
        district, lambda case: "approved" in case.steps and case.steps["admitted"] + YEAR < district.today
    )
    member = district.members[case.person_id]
    was_probationer = Membership.objects.on(district.today).get(person=member.pk).standing == Standing.PROBATIONARY
    with must_succeed():
        _take(district.secretary(member.branch), case, PROBATION, district.today)
        _decide(district, case, ["confirmation_approved", "archived"])
    if was_probationer:
        member.move(member.branch, district.today)
        district.note_correction(case.steps["admitted"] + timedelta(days=365))


@event(2)
def transfer_probationer(district):
    member = _choose_probationer(district)
    transfer_member(district, member, district.choose_branch(other_than=member.branch).code)


@event(1.5, then="undo_ending readmit")
def lose_probationer(district):
    end_membership(district, _choose_probationer(district), district.random.choice(GROUNDS))


@event(1.5, then="merge_records undo_merge")
def register_twice_with_case(district):
    """Register once more somebody who has a case or a transfer."""
    people = {case.person_id for code in (ADMISSION, TRANSFERS) for case in read_cases(code)}
    member = district.choose_member(lambda member: member.pk in people)
    register_member(district, member.person.name, district.choose_branch().code, district.today, member.joined_on)


@event(1, then="undo_imported_applicant")
def import_applicant(district):
    name = invent_name(district)
    row = (name, name_branch(district, district.choose_branch().code), BORN_ON, district.choose_day())
    content = write_csv([("申请人姓名", "所在党支部", "申请人出生日期", "递交入党申请书"), row])
    office = district.office()
    preview = office.upload("imports", content, kind="register", name=LIST_NAME)
    apply_import(district, office.send(f"imports/{preview['id']}/answers", answers={"register": ADMISSION}))
    assert [case for case in read_cases(ADMISSION) if case.values["name"] == name], "The row was not imported."


@event(0)
def undo_imported_applicant(district):
    run = district.choose(ImportRun.objects.filter(file_name=LIST_NAME, state="applied"))
    before = read_cases(ADMISSION)
    district.office().send(f"imports/{run.pk}/undoing")
    after = read_cases(ADMISSION)
    [case] = [case for case in before if case not in after]
    assert not Person.objects.filter(pk=case.person_id).exists(), "The applicant has outlasted the import."
    return Affected(f"/registers/{ADMISSION}/", case.branch)


def revoke_step(district: District, case: Case, code: str) -> None:
    """Undo a confirmed step as the district office. A colleague agrees, or else the request is withdrawn."""
    district.office().send(f"registers/steps/{case.find_step(code).pk}/undoing", because=BECAUSE)
    proposals = StepTaken.objects.proposals().filter(entry=case.pk)
    try:
        for proposal in proposals.all():
            district.office(colleague=1).decide(f"registers/steps/{proposal.pk}/confirmation")
    finally:
        for proposal in proposals.all():
            district.office().send(f"registers/steps/{proposal.pk}/undoing", because=BECAUSE)


def _add_case(district: District, branch: str, name: str, **body: object) -> None:
    user = district.office(branch) if "start" in body else district.secretary(branch)
    user.send(f"registers/{ADMISSION}/entries", organization=branch, values={"name": name, "born_on": BORN_ON}, **body)


def _choose_case(district: District, condition: Callable[[Case], object]) -> Case:
    return district.choose(case for case in read_cases(ADMISSION) if case.is_open and condition(case))


def _choose_probationer(district: District) -> Member:
    return district.members[_choose_case(district, lambda case: case.person_id in district.members).person_id]


def _awaits_approval(case: Case) -> bool:
    return "admitted" in case.steps and "approved" not in case.steps


def _take(user: User, case: Case, codes: Iterable[str], day: date) -> None:
    """Take those of some steps that a case lacks, with one request."""
    if steps := [
        {"step": code, "on": day, "note": KEPT, "because": BECAUSE} for code in codes if code not in case.steps
    ]:
        user.send(f"{case.path}/steps", **steps[0], following=steps[1:])


def _deliberate(district: District, case: Case) -> None:
    """Let a general branch or a village committee consider the admission, if the branch is below one."""
    places = Placement.objects.on(district.today)
    parents = places.filter(organization__code=case.branch).values("parent")
    if not case.waiting and places.filter(organization__in=parents, kind__in=("general", "community")).exists():
        _take(district.office(case.branch), case, ["deliberated"], district.today)


def _decide(district: District, case: Case, codes: Iterable[str]) -> None:
    office = district.office(case.branch)
    if case.waiting:
        office.decide(f"registers/steps/{case.find_step(case.waiting).pk}/confirmation")
    else:
        _take(office, case, codes, district.today)


def _note_admission(district: District, case: Case, day: date) -> None:
    member = Member(Person.objects.get(pk=case.person_id), [Span(day, branch=case.branch)], day)
    if earlier := district.unadmitted.pop(member.pk, None):
        member = replace(earlier, stays=member.stays, reorganized=[], first_day_moves=[])
    district.members[member.pk] = member
    district.note_correction(day)
    assess_members(district, [member], district.office().by)
