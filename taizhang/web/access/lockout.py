"""Recognise the browsers in which a user has signed in, so that strangers' failed attempts do not lock them out."""

from datetime import timedelta
from ipaddress import IPv4Address, ip_address, ip_network

from allauth.account.adapter import get_adapter
from django.conf import settings
from django.http import HttpRequest, HttpResponseBase

from taizhang.domain.access.attempts import hash_name

COOKIE_AGE = timedelta(days=180)
MOST_NAMES = 10  # The most usernames that one browser remembers. Offices share computers.
IPV6_PREFIX = 64  # One subscriber has all the addresses of a network of this size.


def find_source(request: HttpRequest, username: str) -> str | None:
    """Return the IP address or network under which a sign-in attempt is counted.

    Return None for a browser that has signed in as `username` before.
    """
    if hash_name(username) in _read_names(request):
        return None
    address = ip_address(get_adapter().get_client_ip(request))
    if isinstance(address, IPv4Address):
        return str(address)
    return str(address.ipv4_mapped or ip_network((address, IPV6_PREFIX), strict=False))


def remember_browser(request: HttpRequest, response: HttpResponseBase, username: str) -> None:
    """Set a cookie that marks this browser as one in which `username` has signed in. The name is hashed."""
    names = list(dict.fromkeys([hash_name(username), *_read_names(request)]))[:MOST_NAMES]
    response.set_signed_cookie(
        settings.BROWSER_COOKIE_NAME,
        "-".join(names),
        max_age=COOKIE_AGE,
        secure=settings.SESSION_COOKIE_SECURE,
        httponly=True,
        samesite="Lax",
    )


def _read_names(request: HttpRequest) -> list[str]:
    names = request.get_signed_cookie(settings.BROWSER_COOKIE_NAME, default="", max_age=COOKIE_AGE)
    return names.split("-") if names else []
