"""Show one-time codes as slips to print and cut."""

from collections.abc import Sequence

from django.http import HttpResponse
from django.urls import reverse

from taizhang.web.ballots.views import render_unstored
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.public_address import draw_qr_code, find_phone_address


def draw_slip_code(address: str, code: str) -> str:
    """Draw an address with a code behind its #, which stays in the telephone: no server ever sees it there."""
    return address and draw_qr_code(f"{address}#{code}", fluid=True)


def render_slips(request: PageRequest, title: str, codes: Sequence[str], back: str) -> HttpResponse:
    """Render the slips of a ballot, which cannot be shown again, and are all alike."""
    address = find_phone_address(request, reverse("ballots:code"))
    slips = [("", code, draw_slip_code(address, code)) for code in codes]
    context = {"subject": title, "slips": slips, "address": address, "back": back}
    return render_unstored(request, "ballots/slips.html", context)
