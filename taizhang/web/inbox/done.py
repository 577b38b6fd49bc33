"""Show readers their own recent decisions."""

from django.http import HttpResponse

from taizhang.web.home.inbox import read_inbox
from taizhang.web.inbox.tabs import render_tab
from taizhang.web.reviews.lists import REVIEW, find_approved_lately
from taizhang.web.ui.desk import desks
from taizhang.web.ui.pages import PageRequest, page


@page(signed_in=True)
def done(request: PageRequest) -> HttpResponse:
    """List the records that were approved last."""
    inbox = read_inbox(request, desks(request))
    approved = find_approved_lately(request) if any(desk.may(REVIEW) for desk in inbox.desks) else []
    return render_tab(request, inbox, "inbox/done.html", {"approved": approved})
