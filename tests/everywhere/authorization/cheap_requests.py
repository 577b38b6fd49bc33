"""Make requests cheap for the permission matrix, whose thousands of requests only ask whether they may pass.

Other tests check that every page renders, and that each request reads its session and account again.
"""

import logging
from copy import copy
from functools import cache
from typing import Any
from uuid import UUID

from django.template.backends.base import BaseEngine
from pytest import LogCaptureFixture, MonkeyPatch

from taizhang.config import signin
from taizhang.domain.access import sessions
from taizhang.domain.access.models import Account
from taizhang.domain.reports import files as report_files
from taizhang.domain.reports.actions import reports as report_actions
from taizhang.web.access import middleware

_sessions: dict[str, dict[str, Any]] = {}
_accounts: dict[UUID, Account | None] = {}


def enable(settings: Any, caplog: LogCaptureFixture, monkeypatch: MonkeyPatch) -> None:
    """From here on pages are blank and askers are looked up once; what requests do must be taken back."""
    _sessions.clear()
    _accounts.clear()
    settings.SESSION_ENGINE = __name__
    settings.AUTHENTICATION_BACKENDS = [f"{__name__}.Backend"]
    settings.TEMPLATES = [{"BACKEND": f"{__name__}.Blank"}]
    monkeypatch.setattr(middleware, "has_second_factor", cache(middleware.has_second_factor))
    caplog.set_level(logging.ERROR, "django.request")  # which else writes a line for each refusal


def omit_contents(settings: Any, monkeypatch: MonkeyPatch) -> None:
    """Leave out costly work that decides no rights: the points and comparisons of reports, and timeouts."""
    monkeypatch.setattr(report_actions, "draft_points", lambda wording, _outline, _scope: wording)
    monkeypatch.setattr(report_files, "find_differences", lambda *_arguments: [])
    settings.MIDDLEWARE = [name for name in settings.MIDDLEWARE if not name.endswith(".limit_time")]


class SessionStore(sessions.SessionStore):
    """A session whose row is read once."""

    def load(self) -> dict[str, Any]:
        """What the first request found."""
        if self.session_key not in _sessions:
            _sessions[self.session_key] = super().load()
        return dict(_sessions[self.session_key])


class Backend(signin.Backend):
    """Finds each account once."""

    def get_user(self, user_id: UUID) -> Account | None:
        """A copy, so that no request sees what another did to it."""
        if user_id not in _accounts:
            _accounts[user_id] = super().get_user(user_id)
        return copy(_accounts[user_id])


class Blank(BaseEngine):
    """Has every template, all of them empty."""

    def __init__(self, params: dict[str, Any]) -> None:
        super().__init__({name: given for name, given in params.items() if name != "OPTIONS"})

    def get_template(self, _name: str) -> Blank:
        """The one template."""
        return self

    def render(self, _context: dict[str, Any] | None = None, _request: Any = None) -> str:
        """Nothing."""
        return ""
