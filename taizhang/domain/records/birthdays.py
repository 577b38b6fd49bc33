"""Queries and warnings for political birthdays, the anniversaries of admission to the Party.

Each member's birthday counts once a year.
"""

from collections.abc import Collection, Iterator
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery

from taizhang.domain.duties.packs.in_force import find_pack
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.models.person import Registration, Standing
from taizhang.domain.records.models import Activity, Mention
from taizhang.domain.records.models.activity import ACTIVE_STATES, MentionQuerySet
from taizhang.domain.records.models.false_record import is_false
from taizhang.domain.records.rolls.attendance import BIRTHDAYS
from taizhang.kernel.errors import N_, Refused

WITHOUT_RIGHTS = (Registration.SUSPENDED, Registration.EXPELLED)
ABSENT_BIRTHDAY = "records.birthday-absent"
UNNAMED_BIRTHDAY = "records.birthday-unnamed"


class BirthdayGathering(NamedTuple):
    """The members whose political birthday one gathering celebrates."""

    activity_id: UUID
    held_on: date
    codes: Collection[str]  # The codes of the gathering's requirements that ask for political birthdays.
    people: Collection[UUID]
    absent: Collection[UUID] = ()  # The people on the gathering's roll who were not there.
    has_headcount: bool = False  # Whether the record has only numbers of people, as one from an old list does.


def list_birthday_codes(on: date) -> list[str]:
    """List the codes of the requirements in force whose records name members for their political birthday."""
    pack = find_pack(on)
    return [rule.code for rule in pack.institutions if rule.asks == BIRTHDAYS] if pack else []


def find_mentions(on: date) -> MentionQuerySet:
    """Select the records' mentions of members on the anniversary of their joining the Party.

    It covers the year of `on`, as known on that day. A member may be mentioned more than once.
    """
    activities = Activity.objects.active().known_on(on).filter(~is_false(on), held_on__gte=date(on.year, 1, 1))
    return Mention.objects.filter(institution__in=list_birthday_codes(on), activity__in=activities.values("pk"))


def find_members(on: date) -> QuerySet[Any]:
    """Select the memberships on the day `on` of people who are neither suspended nor expelled."""
    members: QuerySet[Any] = Membership.objects.on(on).exclude(person__registration__in=WITHOUT_RIGHTS)
    return members


def has_birthday(year: int, month: int | None = None) -> Q:
    """Build the filter for memberships with a political birthday in `year`, or in one `month` of it.

    Probationary members have none.
    """
    in_month = Q(person__joined_on__month=month) if month else Q()
    return Q(standing=Standing.FORMAL, person__joined_on__lt=date(year, 1, 1)) & in_month


def annotate_held(members: QuerySet[Any], on: date) -> QuerySet[Any]:
    """Annotate memberships with the day and record of their first political birthday gathering of the year.

    The annotations are `held_on` and `held_at` (the record's id). Both are None if there was none.
    """
    mentions = find_mentions(on).filter(person=OuterRef("person")).order_by("activity__held_on", "id")
    held: QuerySet[Any] = members.annotate(
        held_on=Subquery(mentions.values("activity__held_on")[:1]), held_at=Subquery(mentions.values("activity_id")[:1])
    )
    return held


def find_waiting_members(organization_id: UUID, month: date, on: date) -> QuerySet[Any]:
    """Select an organisation's members whose political birthday in `month` was not celebrated by `on`.

    `month` is any day of that month.
    """
    members = find_members(month).filter(has_birthday(month.year, month.month), organization=organization_id)
    known_on = min(on, date(month.year, 12, 31))
    return members.exclude(Exists(find_mentions(known_on).filter(person=OuterRef("person"))))


def find_birthday_warnings(honoured: BirthdayGathering) -> Iterator[Refused]:
    """Yield warnings about the members whom a record names for their political birthday.

    They concern absence, a second birthday in one year, probation, or an unknown day of admission. A record that names
    nobody gets a warning too, unless it has only a headcount. This takes at most one query.
    """
    if not honoured.people:
        if honoured.codes and not honoured.has_headcount:
            yield Refused(
                N_("The record counts as a political birthday, but names nobody for it."),
                N_("Name the members or, if none was held, remove this type of activity."),
                code=UNNAMED_BIRTHDAY,
            )
        return
    others = Mention.objects.filter(
        ~is_false(None, "activity"),
        person=OuterRef("pk"),
        institution__in=honoured.codes,
        activity__held_on__year=honoured.held_on.year,
        activity__submission__state__in=ACTIVE_STATES,
    ).exclude(activity=honoured.activity_id)
    probation = Membership.objects.on(honoured.held_on).filter(person=OuterRef("pk"), standing=Standing.PROBATIONARY)
    people = Person.objects.filter(pk__in=honoured.people).order_by("sort_key")
    rows: list[Any] = list(
        people.annotate(is_named=Exists(others), on_probation=Exists(probation)).only("name", "joined_on")
    )
    if names := [person.name for person in rows if person.pk in honoured.absent]:
        yield Refused(
            N_("Not present, but named for a political birthday: {names}."),
            N_("Remove the tick, unless it was really held for them, such as at home."),
            code=ABSENT_BIRTHDAY,
            names=names,
        )
    if names := [person.name for person in rows if person.is_named]:
        yield Refused(
            N_("A political birthday has already been recorded this year for {names}."),
            N_("They may take part again; each member is counted once a year."),
            code="records.birthday-twice",
            names=names,
        )
    if names := [person.name for person in rows if person.on_probation]:
        yield Refused(
            N_("Still on probation: {names}. Political birthdays begin once a member is confirmed."),
            N_("Remove the tick, or record the confirmation first."),
            code="records.birthday-probation",
            names=names,
        )
    if names := [person.name for person in rows if person.joined_on is None]:
        yield Refused(
            N_("The day of admission is not known for {names}."),
            N_("The birthday counts all the same. Add the day on the member's page to be reminded next year."),
            code="records.birthday-unknown",
            names=names,
        )
