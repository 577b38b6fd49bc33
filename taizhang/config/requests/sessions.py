"""Django's sessions in the database, read with a prepared statement because every request begins with one.

With Django's own store, a secretary's pages take 5% more processor time.
"""

from typing import Any

from django.contrib.sessions.backends import db
from django.contrib.sessions.backends.base import UpdateError
from django.db import DatabaseError, connection
from django.utils import timezone

from taizhang.core.statements import bind_moment, bind_text, prepare_all

UPDATE = "UPDATE django_session SET session_data = %s, expire_date = %s WHERE session_key = %s"


class SessionStore(db.SessionStore):
    """Django's database session store, with faster queries.

    The class's name is part of the signature of stored sessions, so it must not change.
    """

    def load(self) -> dict[str, Any]:
        """Read a valid session's data with a prepared statement. Any other case is left to Django."""
        key = self.session_key or ""
        if key.isascii() and key.isalnum():
            sessions = prepare_all(self.model).filter(pk=bind_text(key), expire_date__gt=bind_moment(timezone.now()))
            for data in sessions.fetch_column("session_data"):
                return self.decode(data)
        return super().load()

    def save(self, must_create: bool = False) -> None:
        """Save the session, updating it in one round trip instead of Django's three.

        This matters because a user's first page in each minute updates the session.
        """
        if must_create or self.session_key is None:
            super().save(must_create)
            return
        data = self.encode(dict(self.items()))
        try:
            with connection.cursor() as cursor:
                cursor.execute(UPDATE, [data, self.get_expiry_date(), self.session_key])
                is_updated = cursor.rowcount
        except DatabaseError as error:
            raise UpdateError from error
        if not is_updated:  # Another request has ended the session.
            raise UpdateError
