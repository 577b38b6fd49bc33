"""Finding anything within one's reach: the page, and what the palette shows while one types."""

from django.http import HttpResponse

from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.packs import find_pack
from taizhang.domain.orgs.search import is_private_query
from taizhang.web.duties.labels import duty_name
from taizhang.web.search.answers import answer_question
from taizhang.web.search.results import SearchRequest, group_results, list_result_kinds
from taizhang.web.ui.pages import PageRequest, page, render_page

ON_THE_PAGE, AS_YOU_TYPE = 30, 5  # of each kind
LONGEST = 60


@page(Permission.ORGS_VIEW, methods=("GET", "POST"))
def search(request: PageRequest) -> HttpResponse:
    """Show everything that contains the words; sent by POST they appear in no URL and no log."""
    return _answer(request, "search/search.html", ON_THE_PAGE)


@page(Permission.ORGS_VIEW, methods=("GET", "POST"))
def suggestions(request: PageRequest) -> HttpResponse:
    """Return the first few of each kind, while typing."""
    return _answer(request, "search/suggestions.html", AS_YOU_TYPE)


def _answer(request: PageRequest, template: str, limit: int) -> HttpResponse:
    words = (request.POST if request.method == "POST" else request.GET).get("q", "").strip()[:LONGEST]
    groups = group_results(SearchRequest(request, words, limit), list_result_kinds())
    answer = answer_question(request, words, with_rows=limit == ON_THE_PAGE)
    context = {
        "answer": answer,
        "duty_name": lambda duty: duty_name(duty, find_pack(request.on)),
        "words": words,
        "groups": groups,
        "limit": limit,
        "private": is_private_query(words),
    }
    response = render_page(request, template, context, block="hits")
    if request.method == "POST":
        response.headers["Cache-Control"] = "no-store"
    return response
