"""Decide which notices appear on a user's to-do list: the unread ones that still need the user to act.

A kind of notice is listed only if a condition is registered for it with `listed_while`, in the `waiting.py` of the app
that it concerns. The condition is checked whenever the list is read, so a notice reappears if its matter is reopened.
Other kinds only inform, or announce work that has its own to-do item.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from functools import reduce
from operator import or_
from typing import Any
from uuid import UUID

from django.db.models import Case, DateField, Exists, OuterRef, Q, QuerySet, Subquery, When
from django.utils import timezone

from taizhang.core.app_hooks import RECEIVERS, run_hook
from taizhang.core.statements import Statement, bind_moment, prepare
from taizhang.domain.access import policy
from taizhang.domain.access.actions.recoveries import CONFIRMING_ROLES
from taizhang.domain.access.models import Account, Grant, Recovery, has_left, not_ended
from taizhang.domain.access.rights import ADMINISTRATORS, ROLES
from taizhang.domain.access.roles import Permission, Role
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models.notice import Notice, NoticeQuerySet, Recall

LISTED_FOR = timedelta(days=30)  # Nobody has to read a notice. An older one appears only in the list of all notices.
# These kinds only inform or invite. Until their subject is over they are listed as news, and no badge counts them.
NEWS = (Kind.CIRCULAR, Kind.COURSE_INVITATION, Kind.COURSE_CHANGED, Kind.COURSE_CANCELLED, Kind.COURSE_UNINVITED)
WANTING_AN_ACT: dict[Kind, list[Condition]] = {}
DAYS: dict[Kind, DaySource] = {}


@dataclass(frozen=True, slots=True)
class Recipient:
    """The user whose to-do list is being built, with the roles that they hold today."""

    person_id: UUID
    on: date
    now: Any  # The current time, as a parameter of the prepared statement.
    grants: tuple[tuple[Role, policy.GrantedArea], ...]

    def find_reached(self, permission: Permission) -> QuerySet[Any, Any]:
        """Return a subquery for the IDs of the organisations over which the user holds `permission`."""
        parts = tuple(part for role, part in self.grants if permission in ROLES[role].permissions)
        return policy.select_organization_ids_in(policy.Scope(parts), on=self.on)

    def has_role(self, *roles: Role) -> Q:
        """Build a filter that matches every row if the user holds any of `roles`, and otherwise none."""
        return Q() if any(role in roles for role, _part in self.grants) else Q(pk__in=())


Condition = Callable[[Recipient], Q]
DaySource = Callable[[], Subquery]


def listed_while(*kinds: Kind) -> Callable[[Condition], Condition]:
    """Return a decorator that registers the condition under which notices of `kinds` are on the to-do list.

    The decorated function builds a `Q` for a `Recipient`, and must run no query.
    """

    def register(condition: Condition) -> Condition:
        for kind in kinds:
            WANTING_AN_ACT.setdefault(kind, []).append(condition)
        return condition

    return register


def dated_by(*kinds: Kind) -> Callable[[DaySource], DaySource]:
    """Return a decorator that registers a subquery for the date of the event that notices of `kinds` are about."""

    def register(source: DaySource) -> DaySource:
        DAYS.update(dict.fromkeys(kinds, source))
        return source

    return register


def annotate_days(notices: NoticeQuerySet) -> QuerySet[Any, Any]:
    """Annotate each notice with `day`, the date of the event it is about, if its kind registers one."""
    run_hook(RECEIVERS)
    cases = (When(kind=kind, then=select_day()) for kind, select_day in DAYS.items())
    return notices.annotate(day=Case(*cases, output_field=DateField()))


def is_about(subjects: QuerySet[Any, Any], field: str = "pk") -> Q:
    """Build the condition that a notice's `about_id` equals `field` in one of the rows `subjects`."""
    return Q(Exists(subjects.filter(**{field: OuterRef("about_id")})))


def find_unopened_notices(person_id: UUID, now: datetime) -> Statement:
    """Find a person's recent unread notices of the kinds that can appear on the to-do list.

    This does not check whether the notices still need action.
    """
    return prepare(_select_unopened, person_id).filter(at__gte=bind_moment(now - LISTED_FOR))


def find_notices_to_act_on(account: Account, now: datetime) -> Statement:
    """Find the user's recent unread notices that still need the user to act, for the to-do list."""
    today = timezone.localdate(now)
    grants = tuple((held.role, held.part) for held in policy.held(account, today))
    recipient = Recipient(account.person_id, today, bind_moment(now), grants)
    return find_unopened_notices(account.person_id, now).then(_filter_waiting, recipient)


def count_notices_to_act_on(account: Account, now: datetime) -> int:
    """Count the notices on the user's to-do list, except the kinds in `NEWS`, which only inform."""
    return find_notices_to_act_on(account, now).then(_exclude_news).count()


def _exclude_news(notices: NoticeQuerySet) -> NoticeQuerySet:
    return notices.exclude(kind__in=NEWS)


def _select_unopened(person_id: UUID) -> NoticeQuerySet:
    run_hook(RECEIVERS)
    return Notice.objects.of(person_id).unread().filter(kind__in=sorted(WANTING_AN_ACT))


def _filter_waiting(notices: NoticeQuerySet, recipient: Recipient) -> NoticeQuerySet:
    run_hook(RECEIVERS)
    conditions = (Q(kind=kind) & build(recipient) for kind, builders in WANTING_AN_ACT.items() for build in builders)
    return notices.filter(reduce(or_, conditions))


@listed_while(Kind.CIRCULAR)
def _is_not_recalled(_recipient: Recipient) -> Q:
    return ~is_about(Recall.objects.all(), "circular")


@listed_while(Kind.SIGN_IN_CHANGED, Kind.FACTOR_REMOVED, Kind.IDENTITY_LINKED, Kind.KEY_REVOKED)
def _is_unread_warning(_recipient: Recipient) -> Q:
    """Return a filter that keeps an account security warning on the to-do list until it is read.

    An intruder must not be able to hide the warning by undoing the change to the account.
    """
    return Q()


@listed_while(Kind.RECOVERY_REQUESTED)
def _awaits_confirmation(recipient: Recipient) -> Q:
    requests = Recovery.objects.current(recipient.now).filter(confirmed_by_id=None, account__is_active=True)
    return recipient.has_role(*CONFIRMING_ROLES) & is_about(requests, "account")


@listed_while(Kind.STEP_RETURNED)
def _is_recovery_still_rejected(recipient: Recipient) -> Q:
    is_open = is_about(Account.objects.filter(is_active=True))
    is_repeated = is_about(Recovery.objects.filter(requested_at__gte=OuterRef("at")), "account")
    return recipient.has_role(Role.SYSTEM_ADMIN) & is_open & ~is_repeated


@listed_while(Kind.ADMINISTRATOR_LEFT)
def _has_role_after_leaving(recipient: Recipient) -> Q:
    grants = Grant.objects.filter(not_ended(recipient.on), has_left(recipient.on))
    return recipient.has_role(*ADMINISTRATORS) & is_about(grants)
