"""Show the reader's news and messages."""

from django.http import HttpResponseBase

from taizhang.web.home.inbox import read_inbox
from taizhang.web.inbox.tabs import build_context
from taizhang.web.notices.views.notices import render_messages
from taizhang.web.ui.desk import desks
from taizhang.web.ui.pages import PageRequest, page


@page(signed_in=True)
def message_list(request: PageRequest) -> HttpResponseBase:
    """List the news and invitations, and all messages below them."""
    return render_messages(request, build_context(request, read_inbox(request, desks(request))))
