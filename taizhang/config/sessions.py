"""Django's sessions in the database, read with a prepared statement because every request begins with one."""

from typing import Any

from django.contrib.sessions.backends import db
from django.utils import timezone

from taizhang.core.statements import bind_moment, bind_text, prepare_all


class SessionStore(db.SessionStore):
    """The name of this class is part of the signature of stored sessions."""

    def load(self) -> dict[str, Any]:
        """Read the data of a valid session; Django deals with any other."""
        key = self.session_key or ""
        if key.isascii() and key.isalnum():
            sessions = prepare_all(self.model).filter(pk=bind_text(key), expire_date__gt=bind_moment(timezone.now()))
            for data in sessions.fetch_column("session_data"):
                return self.decode(data)
        return super().load()
