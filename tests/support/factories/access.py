"""Accounts and grants made through their own actions."""

import time
from datetime import timedelta
from itertools import count

from allauth.mfa.totp.internal.auth import TOTP, format_hotp_value, hotp_value

from taizhang.core.actor import Actor
from taizhang.domain.access.actions.accounts import open_account
from taizhang.domain.access.actions.grants import give_grant
from taizhang.domain.access.actions.keys import CreatedKey, KeyEntry, create_key
from taizhang.domain.access.attempts import begin_attempt
from taizhang.domain.access.models import Account, Attempt, Grant, Instruction, Key, Loss, Recovery
from taizhang.domain.access.rights import ADMINISTRATORS
from taizhang.domain.access.roles import Permission, Reach, Role
from taizhang.domain.access.second_factor import has_second_factor
from taizhang.domain.orgs.models import Organization, Person
from tests.support.factories import orgs

_numbers = count(1)
APP_SECRET = "JBSWY3DPEHPK3PXP"


def account(of: Person | None = None) -> Account:
    """The account of a person."""
    name = f"user{next(_numbers)}"
    return open_account(person=of or orgs.person(), username=name, password=None, by=orgs.SEED)


def grant(
    to: Account | None = None,
    role: Role = Role.SECRETARY,
    over: Organization | None = None,
    reach: Reach = Reach.SUBTREE,
) -> Grant:
    """A role given to the person of an account, for good."""
    to = to or account()
    if role in ADMINISTRATORS:
        second_factor(to)
    return give_grant(
        person=to.person,
        role=role,
        organization=over or orgs.district(),
        reach=reach,
        starts_on=orgs.FOUNDED,
        by=orgs.SEED,
    )


def actor(of: Account) -> Actor:
    """The account's person, acting through a page at the test's moment."""
    return Actor(name=of.person.name, at=orgs.NOW, person_id=of.person_id)


def key(of: Account | None = None, *permissions: Permission) -> Key:
    """A key of an account; without a choice it opens what a secretary may see of duties."""
    owner = of or grant().person.account
    return made_key(owner, *(permissions or (Permission.DUTIES_VIEW,))).key


def made_key(of: Account, *permissions: Permission, over: Organization | None = None) -> CreatedKey:
    """A key with its secret, made by its person for three months."""
    until = orgs.NOW.date() + timedelta(days=90)
    entry = KeyEntry(name="汇总程序", permissions=permissions, organization=over, expires_on=until)
    return create_key(account=of, entry=entry, by=actor(of))


def instruction(of: Account | None = None) -> Instruction:
    """Something that a program sent."""
    return Instruction.objects.create(account=of or account(), digest="0" * 64, at=orgs.NOW)


def second_factor(of: Account) -> None:
    """An authenticator app, as every administrator has."""
    if not has_second_factor(of):
        TOTP.activate(of, APP_SECRET)


def app_code(secret: str = APP_SECRET) -> str:
    """What an authenticator app shows now."""
    return format_hotp_value(hotp_value(secret, int(time.time()) // 30))


def attempt(username: str = "wang") -> Attempt:
    """A failed sign-in."""
    return begin_attempt(username=username, address="203.0.113.9", now=orgs.NOW)


def recovery(of: Account | None = None, loss: Loss = Loss.PASSWORD) -> Recovery:
    """A request that waits for a second person."""
    asking = {"requested_by_id": orgs.person().pk, "requested_by_name": "系统管理员甲", "requested_at": orgs.NOW}
    return Recovery.objects.create(account=of or account(), loss=loss, **asking)
