"""Show what others owe the reader's office."""

from django.http import HttpResponse

from taizhang.web.home.inbox import read_inbox
from taizhang.web.inbox.tabs import render_tab
from taizhang.web.ui.desk import desks
from taizhang.web.ui.pages import PageRequest, page


@page(signed_in=True)
def waiting_for_others(request: PageRequest) -> HttpResponse:
    """List what only others can finish."""
    inbox = read_inbox(request, desks(request))
    return render_tab(request, inbox, "inbox/waiting_for.html", {"others": inbox.others})
