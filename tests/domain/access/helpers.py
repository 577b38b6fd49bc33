"""Add people, posts, accounts and roles as plain rows, in states that would take many actions to reach."""

from datetime import date, datetime, timedelta
from typing import Any

from django.contrib.auth.hashers import make_password
from django.contrib.sessions.models import Session
from django.db.models import Model

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Membership, Organization, Person, Placement, Post
from taizhang.domain.orgs.models.person import Standing
from tests.support.factories import orgs
from tests.support.factories.orgs import DAY, FOUNDED, NOW

YESTERDAY = DAY - timedelta(days=1)
LAST_YEAR = date(2017, 12, 31)
CHOSEN_PASSWORD = "the hash of a chosen password"


def add_person(name: str, **values: Any) -> Person:
    """Add a person who belongs to no branch."""
    return Person.objects.create(name=name, sort_key=name, search=name, **values)


def add_user(name: str, **values: Any) -> Person:
    """Add a person with an account of the same name, by default without a password."""
    person = add_person(name)
    Account.objects.create(person=person, username=name, **{"password": make_password(None), **values})
    return person


def add_membership(
    person: Person, branch: Organization, starts_on: date = FOUNDED, ends_on: date | None = None
) -> Person:
    """Make a person a formal member, and return the person."""
    days = {"starts_on": starts_on, "ends_on": ends_on}
    Membership.objects.create(person=person, organization=branch, standing=Standing.FORMAL, **days)
    return person


def add_post(
    person: Person,
    organization: Organization,
    kind: PostKind = PostKind.SECRETARY,
    starts_on: date = FOUNDED,
    ends_on: date | None = None,
) -> Person:
    """Give a person a post, and return the person."""
    Post.objects.create(person=person, organization=organization, kind=kind, starts_on=starts_on, ends_on=ends_on)
    return person


def add_grant(person: Person, role: Role, over: Organization, **values: Any) -> Grant:
    """Give a person a role, by default for good and independent of any post."""
    values = {"reach": Reach.OWN, "starts_on": FOUNDED, "granted_at": NOW, "granted_by_name": "test", **values}
    return Grant.objects.create(person=person, role=role, organization=over, **values)


def add_closed_branch(under: Organization) -> Organization:
    """Add a branch whose last day was yesterday, without ending anything that is attached to it."""
    branch = orgs.branch(under)
    Placement.objects.filter(organization=branch).update(ends_on=YESTERDAY)
    return branch


def add_session(key: str, expires_at: datetime) -> None:
    """Add a session in which nobody is signed in."""
    Session.objects.create(session_key=key, session_data="", expire_date=expires_at)


@action
def add_audit_entry(verb: str, subject: Model, by: Actor, **details: Any) -> None:
    """Record an action without doing it."""
    note(Note(verb, subject, by, details=details))
