"""Constants and steps that several test files share."""

from django.test import RequestFactory

from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Permission
from taizhang.web.ui.pages import Gate, PageRequest, prepare_request


def request_of(account: Account, **query: str) -> PageRequest:
    """A request as the pages of scores get it, for tests that need no whole page."""
    request = RequestFactory().get("/scores/", query)
    request.user = account
    return prepare_request(request, Gate(Permission.SCORES_VIEW))
