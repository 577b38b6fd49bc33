"""Add a person's links to what they can export about themselves; the page of links shows them too."""

from collections.abc import Iterator

from allauth.socialaccount.models import SocialAccount
from django.utils import timezone
from django.utils.translation import gettext

from taizhang.web.access.outside.registry import name_service
from taizhang.web.me.cards import Sheet
from taizhang.web.ui.pages import PageRequest


def list_link_sheets(request: PageRequest) -> Iterator[Sheet]:
    """Yield the sheet of the links, if there are any."""
    rows = [
        (name_service(link.provider), timezone.localdate(link.date_joined), timezone.localdate(link.last_login))
        for link in SocialAccount.objects.filter(user=request.account).order_by("provider")
    ]
    if rows:
        headings = (gettext("Name"), gettext("Linked on"), gettext("Last used"))
        yield Sheet(gettext("Other ways to sign in"), headings, rows)
