"""Keep a confirmed identity that is linked to no account while its person signs in with a password or slip."""

import time
from typing import NamedTuple

from django.http import HttpRequest

KEY = "outside_identity"  # in the session
LIFETIME = 15 * 60  # seconds: with a slip, a password must be chosen first


class PendingIdentity(NamedTuple):
    """An identity, and the page that its person wanted."""

    service: str
    uid: str
    next_url: str


def keep_identity(request: HttpRequest, identity: PendingIdentity) -> None:
    """Keep an identity in the session of a visitor."""
    request.session[KEY] = {"identity": identity, "until": time.time() + LIFETIME}


def find_identity(request: HttpRequest) -> PendingIdentity | None:
    """Return the identity that waits to be linked, unless it is too old."""
    kept = request.session.get(KEY)
    return PendingIdentity(*kept["identity"]) if kept and time.time() < kept["until"] else None


def forget_identity(request: HttpRequest) -> None:
    """Forget it."""
    request.session.pop(KEY, None)
