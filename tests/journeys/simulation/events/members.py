"""Members come, move, are excused and leave, often with an earlier date."""

from datetime import date, timedelta

from taizhang.domain.orgs.actions.memberships import exempt_person
from taizhang.domain.orgs.actions.people import update_person
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.models.person import Ground, Standing
from tests.journeys.simulation.district import District, NoSubject
from tests.journeys.simulation.events import Affected, event
from tests.journeys.simulation.events.dues import assess_members
from tests.journeys.simulation.model import ONE_DAY, Member, Span
from tests.journeys.simulation.users import BECAUSE, must_succeed

SURNAMES = "赵钱孙李周吴郑王冯陈褚卫蒋沈韩杨朱秦尤许何吕施张孔曹严华金魏陶姜"
GIVEN_NAMES = "禾远青岚松柏梅兰竹菊山川江河云霞晨曦春夏秋冬宁安康泰瑞祥雅静"
GROUNDS = ("moved_out", "died", "left_party", "suspended")


def invent_name(district: District) -> str:
    """Invent a name that nobody has."""
    name = district.random.choice(SURNAMES) + "".join(district.random.sample(GIVEN_NAMES, 2))
    return invent_name(district) if Person.objects.filter(name=name).exists() else name


def register_member(district: District, name: str, branch: str, since: date, joined_on: date) -> Member:
    secretary = district.secretary(branch)
    standing = Standing.PROBATIONARY if since - joined_on < timedelta(days=365) else Standing.FORMAL
    answer = secretary.send(
        "people", name=name, organization=branch, standing=standing, starts_on=since, joined_on=joined_on
    )
    member = Member(Person.objects.get(pk=answer["id"]), [Span(since, branch=branch)], joined_on)
    district.members[member.pk] = member
    district.note_correction(since)
    assess_members(district, [member], secretary.by)
    return member


def end_membership(district: District, member: Member, ground: str) -> None:
    day = district.choose_day(after=member.stays[-1].first)
    district.office(member.branch).change(f"people/{member.pk}", "departure", on=day, ground=ground, because=BECAUSE)
    member.leave(day, ground)
    district.note_correction(day)


def transfer_member(district: District, member: Member, to: str) -> None:
    day = district.choose_day(after=member.stays[-1].first - ONE_DAY)
    district.office().change(f"people/{member.pk}", "transfer", on=day, to=to, because=BECAUSE)
    member.move(to, day)
    district.note_correction(day)


@event(2)
def admit(district):
    day = district.choose_day()
    register_member(district, invent_name(district), district.choose_branch().code, day, joined_on=day)


@event(3)
def arrive(district):
    branch = district.choose_branch().code
    register_member(district, invent_name(district), branch, district.choose_day(), joined_on=date(2001, 7, 1))


@event(3)
def confirm(district):
    latest = district.today - timedelta(days=370)
    rows = Membership.objects.on(district.today).filter(standing=Standing.PROBATIONARY, person__joined_on__lt=latest)
    member = district.members[district.choose(rows).person_id]
    day = district.choose_day(after=max(member.joined_on + timedelta(days=365), member.stays[-1].first))
    district.secretary(member.branch).change(f"people/{member.pk}", "confirmation", on=day)
    member.move(member.branch, day)
    district.note_correction(day)


@event(4, then="change_details")
def transfer(district):
    member = district.choose_member()
    transfer_member(district, member, district.choose_branch(other_than=member.branch).code)


@event(0.5)
def look_for_transfer_as_secretary(district):
    """A secretary manages one branch, so a form that needs two of them must not be offered."""
    member = district.choose_member()
    to = district.choose_branch(other_than=member.branch).code
    secretary = district.secretary(member.branch)
    address = f"/people/{member.pk}/transfer/"
    is_linked = secretary.open(f"/people/{member.pk}/").xpath(f".//a[@href='{address}']")
    if is_linked and secretary.open(address).xpath(".//form//*[@name='to']"):
        with must_succeed():
            secretary.submit(address, to=to, on=district.today, because=BECAUSE)
        member.move(to, district.today)


@event(4, then="correct_ending readmit")
def leave(district):
    end_membership(district, district.choose_member(), district.random.choice(GROUNDS))


@event(0.5)
def correct_ending(district):
    member = district.choose_former_member()
    day = district.choose_day(after=member.stays[-1].first)
    ground = district.random.choice(GROUNDS)
    district.office().change(f"people/{member.pk}", "departure/correction", on=day, ground=ground, because=BECAUSE)
    district.note_correction(min(day, member.stays[-1].last + ONE_DAY))
    member.leave(day, ground)


@event(2)
def undo_ending(district):
    member = district.choose_former_member()
    district.office().change(f"people/{member.pk}", "departure/undoing", because=BECAUSE)
    district.note_correction(member.stays[-1].last + ONE_DAY)
    member.stays[-1] = Span(member.stays[-1].first, branch=member.branch)
    return Affected(f"/people/{member.pk}/", member.branch)


@event(1)
def readmit(district):
    member = district.choose(row for row in district.members.values() if row.ending in {"moved_out", "suspended"})
    to = district.choose_branch().code
    day = district.choose_day(after=member.stays[-1].last + ONE_DAY)
    district.office().change(f"people/{member.pk}", "return", on=day, to=to, because=BECAUSE)
    member.stays.append(Span(day, branch=to))
    district.note_correction(day)


@event(2)
def change_details(district):
    """Record marked details, which the check of visibility looks for."""
    member = district.choose_member(lambda member: len(member.stays) > 1)
    mark = district.random.randrange(10**7, 10**8)
    details = {"job": f"技师{mark}", "phone": f"139{mark}"}
    district.secretary(member.branch).change(f"people/{member.pk}", "amendment", **details, because=BECAUSE)
    member.person.refresh_from_db()
    member.details_changed_on = district.today
    district.note_correction(member.stays[0].first)  # An occupation has no history, and the yearly return counts it.


@event(1.5)
def exempt(district):
    member = district.choose_member(lambda member: member.is_expected(district.today))
    days = Span(district.choose_day(), district.today + timedelta(days=district.random.randrange(90)))
    by = district.secretary(member.branch).by
    exempt_person(person=member.person, ground=Ground.ABROAD, starts_on=days.first, ends_on=days.last, by=by)
    member.excused.append(days)
    district.note_correction(days.first)


@event(1.5)
def start_floating(district):
    member = district.choose_member(lambda member: member.is_expected(district.today))
    by = district.secretary(member.branch).by
    update_person(person=member.person, changes={"floating_since": district.today}, because=BECAUSE, by=by)
    member.excused.append(Span(district.today))


@event(3)
def come_back(district):
    member = district.choose_member(lambda member: any(days.last == date.max for days in member.excused))
    days = next(days for days in member.excused if days.last == date.max)
    if days.first == district.today:
        raise NoSubject
    by = district.secretary(member.branch).by
    update_person(person=member.person, changes={"floating_since": None}, because=BECAUSE, by=by)
    days.last = district.today - ONE_DAY
