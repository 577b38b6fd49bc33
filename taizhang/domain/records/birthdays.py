"""Whose political birthday falls in a month, and who had it at a gathering; once a year for each member."""

from collections.abc import Collection, Iterator
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery

from taizhang.domain.duties.packs import find_pack
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.models.person import Registration, Standing
from taizhang.domain.records.attendance import BIRTHDAYS
from taizhang.domain.records.false_records import is_false
from taizhang.domain.records.models import STANDING_STATES, Activity, Mention, MentionQuerySet
from taizhang.kernel.errors import N_, Refused

WITHOUT_RIGHTS = (Registration.SUSPENDED, Registration.EXPELLED)


class Honoured(NamedTuple):
    """Those whom a gathering names for their birthday."""

    activity_id: UUID
    held_on: date
    codes: Collection[str]  # of the institutions that ask for them
    people: Collection[UUID]


def list_birthday_codes(on: date) -> list[str]:
    """List the institutions of the pack in force that name those whose birthday it is."""
    pack = find_pack(on)
    return [rule.code for rule in pack.institutions if rule.asks == BIRTHDAYS] if pack else []


def find_mentions(on: date) -> MentionQuerySet:
    """Find who was named for a birthday in the year, as known on a day; some may be named twice."""
    activities = Activity.objects.standing().known_on(on).filter(~is_false(on), held_on__gte=date(on.year, 1, 1))
    return Mention.objects.filter(institution__in=list_birthday_codes(on), activity__in=activities.values("pk"))


def find_members(on: date) -> QuerySet[Any]:
    """Find the memberships of a day whose rights are not suspended."""
    members: QuerySet[Any] = Membership.objects.on(on).exclude(person__registration__in=WITHOUT_RIGHTS)
    return members


def has_birthday(year: int, month: int | None = None) -> Q:
    """Build the condition that a membership has a birthday in a year, or in one month of it; probation has none."""
    in_month = Q(person__joined_on__month=month) if month else Q()
    return Q(standing=Standing.FORMAL, person__joined_on__lt=date(year, 1, 1)) & in_month


def annotate_held(members: QuerySet[Any], on: date) -> QuerySet[Any]:
    """Add `held_on` and `held_at`: the day and the gathering of a member's first birthday of the year, or None."""
    own = find_mentions(on).filter(person=OuterRef("person")).order_by("activity__held_on", "id")
    held: QuerySet[Any] = members.annotate(
        held_on=Subquery(own.values("activity__held_on")[:1]), held_at=Subquery(own.values("activity_id")[:1])
    )
    return held


def find_waiting_members(organization_id: UUID, month: date, on: date) -> QuerySet[Any]:
    """Find those of an organisation whose birthday is in the month of a day, and was not held as known `on` a day."""
    members = find_members(month).filter(has_birthday(month.year, month.month), organization=organization_id)
    known_on = min(on, date(month.year, 12, 31))
    return members.exclude(Exists(find_mentions(known_on).filter(person=OuterRef("person"))))


def find_birthday_warnings(honoured: Honoured) -> Iterator[Refused]:
    """Find what is odd about those named; one query if there are any."""
    if not honoured.people:
        return
    others = Mention.objects.filter(
        ~is_false(None, "activity"),
        person=OuterRef("pk"),
        institution__in=honoured.codes,
        activity__held_on__year=honoured.held_on.year,
        activity__submission__state__in=STANDING_STATES,
    ).exclude(activity=honoured.activity_id)
    probation = Membership.objects.on(honoured.held_on).filter(person=OuterRef("pk"), standing=Standing.PROBATIONARY)
    people = Person.objects.filter(pk__in=honoured.people).order_by("sort_key")
    rows = list(people.values_list("name", "joined_on", Exists(others), Exists(probation)))
    if names := [name for name, _joined_on, is_named, _on_probation in rows if is_named]:
        yield Refused(
            N_("A political birthday has already been recorded this year for {names}."),
            N_("They may take part again; each member is counted once a year."),
            code="records.birthday-twice",
            names=names,
        )
    if names := [name for name, _joined_on, _is_named, on_probation in rows if on_probation]:
        yield Refused(
            N_("Still on probation: {names}. Political birthdays begin once a member is confirmed."),
            N_("Remove the tick, or record the confirmation first."),
            code="records.birthday-probation",
            names=names,
        )
    if names := [name for name, joined_on, _is_named, _on_probation in rows if joined_on is None]:
        yield Refused(
            N_("The day of admission is not known for {names}."),
            N_("The birthday counts all the same. Add the day on the member's page to be reminded next year."),
            code="records.birthday-unknown",
            names=names,
        )
