"""Create, recognise and hash the secrets of API keys. This needs no models, so a starting server can use it."""

import hashlib
import secrets

PREFIX = "tz_"


def create_secret() -> str:
    """Create the secret of a new API key."""
    return PREFIX + secrets.token_urlsafe(32)


def read_secret(authorization: str) -> str:
    """Return the secret in the value of an Authorization header, or "" if that holds no API key.

    A gateway may put credentials of its own into this header of a browser's request.
    """
    scheme, _gap, secret = authorization.partition(" ")
    return secret.strip() if scheme.lower() == "bearer" and secret.startswith(PREFIX) else ""


def hash_secret(secret: str) -> str:
    """Hash a secret for storage; 256 random bits need neither salt nor a slow hash."""
    return hashlib.sha256(secret.encode("utf-8", "replace")).hexdigest()
