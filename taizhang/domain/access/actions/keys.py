"""Create, find and revoke API keys, and remember the idempotency keys of their requests."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from uuid import UUID

from django.db import IntegrityError, connection

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.cache_states import select_states
from taizhang.core.database.bulk import insert_many
from taizhang.domain.access import policy
from taizhang.domain.access.key_secrets import create_secret, hash_secret
from taizhang.domain.access.models import LONGEST_LIFE, Account, Instruction, Key
from taizhang.domain.access.policy import require_permission
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import Organization
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.ids import uuid7

MOST_KEYS = 20  # The most valid keys that an account may have at the same time.
LONGEST_NAME = 60


@dataclass(frozen=True, slots=True, kw_only=True)
class KeyEntry:
    """The input for creating an API key: its name, permissions, expiry and optional organisation."""

    name: str
    permissions: Collection[Permission]
    expires_on: date
    organization: Organization | None = None


@dataclass(frozen=True, slots=True)
class CreatedKey:
    """A new key with its secret, which cannot be read again."""

    key: Key
    secret: str


@action
def create_key(*, account: Account, entry: KeyEntry, by: Actor) -> CreatedKey:
    """Create an API key for the actor's own account, with some of its permissions, for up to a year."""
    _refuse_other(account, by)
    # The lock stops two simultaneous requests from exceeding the limit.
    Account.objects.select_for_update(of=("self",)).get(pk=account.pk)
    name = _name(entry.name)
    _refuse_days(entry.expires_on, by.on)
    _refuse_permissions(account, entry, by.on)
    _refuse_many(account, by.on)
    secret = create_secret()
    key = Key.objects.create(
        id=uuid7(),
        account=account,
        name=name,
        digest=hash_secret(secret),
        hint=secret[-4:],
        permissions=sorted(permission.value for permission in entry.permissions),
        organization=entry.organization,
        made_at=by.at,
        expires_on=entry.expires_on,
    )
    note(_note("keys.make", key, by, permissions=key.permissions, expires_on=key.expires_on))
    return CreatedKey(key, secret)


@action
def revoke_key(*, key: Key, by: Actor) -> Key:
    """Revoke an API key immediately. Only a security administrator may revoke another person's key."""
    key = Key.objects.select_for_update(of=("self",)).select_related("account__person").get(pk=key.pk)
    if not by.is_one_of(key.account.person_id):
        require_permission(Permission.GRANTS_MANAGE, by, first=False)
    return key if key.revoked_at is not None else _revoke(key, by)


def revoke_all_keys(account: Account, by: Actor) -> None:
    """Revoke all valid API keys of `account`. The calling action checks the permission."""
    keys = Key.objects.in_force(by.on).filter(account=account).select_related("account__person", "organization")
    for key in keys.select_for_update(of=("self",)):
        _revoke(key, by)


def _revoke(key: Key, by: Actor) -> Key:
    key.revoked_at = by.at
    key.revoked_by_id = by.person_id
    key.revoked_by_name = by.name
    key.save(update_fields=["revoked_at", "revoked_by_id", "revoked_by_name"])
    note(_note("keys.revoke", key, by))
    return key


def find_key(secret: str, *, on: date) -> Key | None:
    """Return the API key with `secret`, or None. The key is also assigned to `key.account.key`.

    If the key is valid, the day of its use is stored, but not the time or the IP address.
    """
    keys = Key.objects.select_related("account__person").filter(digest=hash_secret(secret))
    key = keys.annotate(cache_states=select_states(frozenset())).first()
    if key is None:
        return None
    key.account.key = key
    vars(key.account)["cache_states"] = vars(key)["cache_states"]  # The API tells its caller this version of the data.
    if key.opens(on) and key.account.is_active and key.last_used_on != on:
        Key.objects.filter(pk=key.pk).update(last_used_on=on)
    return key


def latest_expiry(made_at: datetime | date) -> date:
    """Return the last possible expiry day of a key created at a given time."""
    day = made_at.date() if isinstance(made_at, datetime) else made_at
    return day + LONGEST_LIFE - timedelta(days=1)


def _refuse_other(account: Account, by: Actor) -> None:
    if not by.is_one_of(account.person_id) or account.key is not None:
        raise Refused(
            N_("You can only create a key for yourself, on your program keys page."),
            N_("Sign in and create it on that page."),
            code="keys.not-yours",
        )


def _name(name: str) -> str:
    name = name.strip()
    if not name or len(name) > LONGEST_NAME or not name.isprintable():
        raise Refused(
            N_("The name of a key must have 1 to {most} characters."),
            N_("Enter the program that will use it."),
            code="keys.name",
            most=LONGEST_NAME,
        )
    return name


def _refuse_days(expires_on: date, today: date) -> None:
    last = latest_expiry(today)
    if not today <= expires_on <= last:
        raise Refused(
            N_("A key must end between {first} and {last}, not on {day}."),
            N_("Choose a day within a year. You can create a new key when this one expires."),
            code="keys.days",
            first=today,
            last=last,
            day=expires_on,
        )


def _refuse_permissions(account: Account, entry: KeyEntry, on: date) -> None:
    """Refuse a new API key that has no permissions, or any that `account` does not hold."""
    place = entry.organization.pk if entry.organization else None
    missing = [permission for permission in entry.permissions if not policy.may(account, permission, on=on)]
    if place and not missing:
        missing = [permission for permission in entry.permissions if not _reaches(account, permission, entry, on)]
    if not entry.permissions or missing:
        raise Refused(
            N_("A key can only have some of your own permissions: at least one, and no others."),
            N_("Choose from the permissions of your current posts."),
            code="keys.permissions",
        )


def _reaches(account: Account, permission: Permission, entry: KeyEntry, on: date) -> bool:
    """Check whether `account` has `permission` at or below the organisation of the API key `entry`."""
    account.key = Key(permissions=[permission.value], organization=entry.organization)
    try:
        return bool(policy.scope(account, permission, on=on))
    finally:
        account.key = None
        account.key_paths.clear()


def _refuse_many(account: Account, on: date) -> None:
    count = Key.objects.in_force(on).filter(account=account).count()
    if count >= MOST_KEYS:
        raise Refused(
            N_("You already have {held} keys, which is the maximum."),
            N_("Revoke a key you no longer use first."),
            code="keys.many",
            held=count,
        )


def _note(verb: str, key: Key, by: Actor, **details: object) -> Note:
    label = f"{key.account.person.name} {key.name}"
    return Note(verb, key, by, label=label, details=details)


def lock_idempotency_keys(keys: Iterable[UUID]) -> None:
    """Lock the idempotency `keys` until this transaction ends, so that concurrent requests with the same keys wait."""
    with connection.cursor() as cursor:
        for key in sorted(keys):
            cursor.execute("SELECT pg_advisory_xact_lock(hashtextextended(%s, 1))", [str(key)])


def find_idempotency_keys(contents: Mapping[UUID, str], account: Account) -> dict[UUID, bool]:
    """Find the idempotency keys in `contents` that were used before, and say for each whether this request is a repeat.

    `contents` maps each key to the hash of its request's content. A request is a repeat if both the account and that
    hash match the earlier use.
    """
    rows = Instruction.objects.filter(pk__in=list(contents)).values_list("pk", "account_id", "digest")
    return {pk: (owner, digest) == (account.pk, contents[pk]) for pk, owner, digest in rows}


def save_idempotency_keys(contents: Mapping[UUID, str], account: Account, at: datetime) -> None:
    """Store the idempotency keys in `contents` with their hashes, in the request's own transaction."""
    rows = [Instruction(id=key, account=account, digest=digest, at=at) for key, digest in contents.items()]
    try:
        insert_many(Instruction, rows)
    except IntegrityError as used:  # A simultaneous request has used the key for something else.
        raise other_content_error() from used


def other_content_error() -> Refused:
    """Build the error for an API request that reuses an idempotency key with different content."""
    return Refused(
        N_("This identifier has already been used to send different content."),
        N_("Create a new identifier for new content. Use the old one only to send the same content again."),
        code="api.other-content",
    )
