"""Lead from a form to the next matter of the to-do page, if the reader has come from there.

The to-do page adds `?todo=` to the addresses of its matters. A form on such a page is answered with a redirect to the
to-do page, which names the view's own destination as `next`. The to-do page knows whether the matter is finished: if so
it opens the following one, and otherwise it passes the reader on. Nothing is stored about the reader's way.

`js/onward.js` hands the mark from such a page to its forms, and to its links to other pages of the same matter.
"""

from collections.abc import Mapping
from urllib.parse import urlsplit

from django.http import HttpRequest, HttpResponseBase, HttpResponseRedirect, QueryDict
from django.urls import reverse

from taizhang.web.ui.http import find_origin, is_htmx

MARK = "todo"
NEXT = "next"


def lead_onward(request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
    """Redirect the answer to a form through the to-do page, if the form's page has the mark."""
    if request.method != "POST" or not isinstance(response, HttpResponseRedirect) or is_htmx(request):
        return response
    origin = urlsplit(find_origin(request))
    mark = QueryDict(origin.query).get(MARK) or request.GET.get(MARK)
    if mark and not urlsplit(response.url).netloc.removeprefix(request.get_host()):
        inbox = reverse("inbox")
        address = f"{inbox}?{origin.query}" if origin.path == inbox else inbox
        response["Location"] = set_parameters(address, {MARK: mark, NEXT: response.url})
    return response


def set_parameters(address: str, parameters: Mapping[str, str | None]) -> str:
    """Return an address with some parameters set; None removes one."""
    parts = urlsplit(address)
    query = QueryDict(parts.query, mutable=True)
    for name, value in parameters.items():
        if value is None:
            query.pop(name, None)
        else:
            query[name] = value
    return parts._replace(query=query.urlencode()).geturl()
