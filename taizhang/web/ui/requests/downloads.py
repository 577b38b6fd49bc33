"""Tell a page that the file for which it waits has been made. Its side is js/kit/download-waiting.js."""

import re
from collections.abc import Callable

from django.http import HttpRequest, HttpResponse

ASKED = "download_asked"  # The cookie in which a page sends a random mark with its request.
BEGUN = "download_begun"  # The cookie that returns the mark with the file.
MARK = re.compile(r"[a-z0-9]{1,20}")


def announce_downloads(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HttpRequest], HttpResponse]:
    """Middleware that returns the mark of a waiting page with every file."""

    def answer(request: HttpRequest) -> HttpResponse:
        response = get_response(request)
        mark = request.COOKIES.get(ASKED, "")
        if "Content-Disposition" in response.headers and MARK.fullmatch(mark):
            response.set_cookie(BEGUN, mark, max_age=60, secure=request.is_secure(), samesite="Lax")
        return response

    return answer
