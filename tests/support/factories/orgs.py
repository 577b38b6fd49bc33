"""Organisations and people made through their own actions; each model has a function of its name."""

from datetime import date, datetime
from itertools import count
from typing import Any
from zoneinfo import ZoneInfo

from taizhang.core.actor import Actor, Channel
from taizhang.domain.orgs import calendar
from taizhang.domain.orgs.actions.calendar import change_calendar
from taizhang.domain.orgs.actions.groups import create_group
from taizhang.domain.orgs.actions.memberships import exempt_person
from taizhang.domain.orgs.actions.merges import merge_people
from taizhang.domain.orgs.actions.organizations import OrganizationEntry, create_organization
from taizhang.domain.orgs.actions.people import PersonEntry, register_person, update_person
from taizhang.domain.orgs.actions.posts import appoint_person, open_office
from taizhang.domain.orgs.kinds import Category, Kind, PostKind
from taizhang.domain.orgs.models import (
    CalendarChange,
    CalendarDay,
    Exemption,
    ExemptionDecision,
    Group,
    ImportedRow,
    ImportRun,
    ImportUndo,
    Membership,
    MergeUndo,
    Office,
    Organization,
    PastAbsence,
    Person,
    PersonMerge,
    Placement,
    Post,
)
from taizhang.domain.orgs.models.person import Ground
from taizhang.domain.orgs.names import placement as placed
from taizhang.kernel.identity import IdNumber
from taizhang.kernel.identity import Sex as NumberSex

NOW = datetime(2018, 5, 31, 10, tzinfo=ZoneInfo("Asia/Shanghai"))
DAY = NOW.date()
FOUNDED = date(2010, 1, 1)
SEED = Actor(name="seed", at=NOW, channel=Channel.SEED)
_numbers = count(1)


def district() -> Organization:
    """The top of the tree, founded once a test."""
    top = Placement.objects.filter(parent__isnull=True).select_related("organization").first()
    return top.organization if top else organization(Kind.DISTRICT, code="410103", name="二七区委")


def street(under: Organization | None = None, **more: Any) -> Organization:
    """A street, under the district when no place is named."""
    return organization(Kind.STREET, under=under or district(), **more)


def branch(under: Organization | None = None, **more: Any) -> Organization:
    """A branch, under a new street when no place is named."""
    return organization(Kind.BRANCH, under=under or street(), **more)


def organization(kind: Kind = Kind.BRANCH, under: Organization | None = None, **more: Any) -> Organization:
    """An organisation of a kind."""
    number = next(_numbers)
    name = more.pop("name", f"{kind.value}{number}")
    values = {"code": f"T{number}", "short_name": name, "category": Category.COMMUNITY, "founded_on": FOUNDED, **more}
    return create_organization(entry=OrganizationEntry(name=name, kind=kind, parent=under, **values), by=SEED)


def placement(**more: Any) -> Placement:
    """The place of a new branch."""
    return placed(branch(**more), DAY)


def id_number(serial: int = 0, born_on: date = date(1970, 1, 1)) -> str:
    """An identity number that cannot be anyone's."""
    return IdNumber.fictional(born_on, serial, NumberSex.FEMALE).number


def person(of: Organization | None = None, **more: Any) -> Person:
    """A formal member of a branch."""
    values = {"name": f"党员{next(_numbers)}", "starts_on": FOUNDED, **more}
    if of is None:
        of = branch()
        values["starts_on"] = more.get("starts_on", of.placements.get().starts_on)  # later once a period is locked
    return register_person(entry=PersonEntry(organization=of, **values), by=SEED, allow_fictional=True)


def membership(**more: Any) -> Membership:
    """The membership of a new person."""
    return Membership.objects.get(person=person(**more))


def post(of: Organization | None = None, kind: PostKind = PostKind.SECRETARY) -> Post:
    """A post held by a new member."""
    of = of or branch()
    return appoint_person(person=person(of), organization=of, kind=kind, starts_on=FOUNDED, by=SEED)


def office() -> Office:
    """The office of a new street."""
    return open_office(organization=street(), name="党建办", starts_on=FOUNDED, by=SEED)


def group(of: Organization | None = None) -> Group:
    """A Party group of a branch."""
    return create_group(organization=of or branch(), name=f"第{next(_numbers)}党小组", starts_on=FOUNDED, by=SEED)


def exemption(of: Person | None = None) -> Exemption:
    """Somebody who need not attend."""
    return exempt_person(person=of or person(), ground=Ground.ARTICLE_23, starts_on=FOUNDED, ends_on=None, by=SEED)


def calendar_day() -> CalendarDay:
    """A public holiday."""
    return set_day(day=date(2018, 5, 1), is_workday=False, name="Labour Day")


def set_day(*, day: date, is_workday: bool, name: str) -> CalendarDay:
    """A day that is worked or free, whatever its weekday."""
    entry = calendar.DayEntry(day, is_workday, name)
    change_calendar(entries=[entry], because=name, source=SEED.name, by=SEED)
    return CalendarDay.objects.get(day=day)


def calendar_change() -> CalendarChange:
    """The change by which a public holiday was entered."""
    calendar_day()
    return CalendarChange.objects.latest("at")


def import_undo() -> ImportUndo:
    """What an import without rows needs to be undone."""
    return ImportUndo.objects.create(run=import_run())


def imported_row() -> ImportedRow:
    """What an import without values has brought for a person."""
    return ImportedRow.objects.create(run=import_run(), subject_id=person().pk, hashes={})


def import_run() -> ImportRun:
    """A file that was offered for import."""
    return ImportRun.objects.create(
        kind="people", file_name="名册.xlsx", sha256="0" * 64, stored="x", offered_at=NOW, offered_by_name="seed"
    )


def exemption_decision(of: Organization | None = None) -> ExemptionDecision:
    """A confirmation of three exempt members."""
    numbers = {"exempt": 3, "accepted": 3, "ceiling": 4}
    return ExemptionDecision.objects.create(
        organization=of or branch(), confirmed=True, at=SEED.at, by_name=SEED.name, **numbers
    )


def exempt_branch(parent: Organization) -> Organization:
    """A branch whose exempt members await confirmation."""
    made = branch(parent)
    for _member in range(3):
        exemption(person(made))
    return made


def past_absence(of: Person | None = None) -> PastAbsence:
    """Somebody who was floating from New Year until yesterday."""
    away = of or person()
    update_person(person=away, changes={"floating_since": date(2018, 1, 1)}, because="外出务工", by=SEED)
    return update_person(person=away, changes={"floating_since": None}, because="已返回", by=SEED).past_absences.get()


def person_merge() -> PersonMerge:
    """Two records of one member, merged."""
    of = branch()
    return merge_people(duplicate=person(of), survivor=person(of), because="重复登记", by=SEED)


def merge_undo() -> MergeUndo:
    """What such a merge changed."""
    return person_merge().undo
