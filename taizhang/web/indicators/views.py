"""Show a table of indicators, the catalogue, and the rows behind a number."""

from django.http import HttpResponseBase, HttpResponseRedirect

from taizhang.domain.access.roles import Permission
from taizhang.web.indicators.addresses import TABLE_PATH
from taizhang.web.indicators.lookups import Inquiry
from taizhang.web.indicators.rows import render_rows
from taizhang.web.ui.pages import PageRequest, page

VIEW = Permission.ORGS_VIEW  # Each indicator also needs the permission of its subject.


@page(VIEW)
def row_list(request: PageRequest) -> HttpResponseBase:
    """List the rows behind one number."""
    if "i" not in request.GET:
        return HttpResponseRedirect(TABLE_PATH)
    return render_rows(request, *Inquiry(request).calculate_number())
