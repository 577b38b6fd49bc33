"""Count all that awaits a user's decision, and show the decisions of one kind.

The counts are those of the home page's lines, so the two pages cannot disagree.
"""

from collections import Counter
from dataclasses import dataclass
from typing import Any

from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.web.additions import FACTS, ToDo, home_page
from taizhang.web.reviews.decisions import Decider, DecisionKind
from taizhang.web.reviews.kinds import KINDS
from taizhang.web.reviews.lists import REVIEW
from taizhang.web.ui.desk import Desk, desks
from taizhang.web.ui.pages import PageRequest, render_page

RECORDS = "records"
PAGE_SIZE = 20


@dataclass(frozen=True, slots=True)
class Overview:
    """A user's offices and kinds of decision, the count of each kind, and what is decided on other pages."""

    desks: list[Desk]
    kinds: list[DecisionKind]
    counts: Counter[str]
    others: list[ToDo]

    @property
    def total(self) -> int:
        """The number of all waiting decisions."""
        return self.counts.total() + sum(line.decisions for line in self.others)

    @property
    def first_code(self) -> str:
        """The code of the first kind of which something waits."""
        return next((code for code in (RECORDS, *(kind.code for kind in self.kinds)) if self.counts[code]), RECORDS)

    def build_tabs(self, current: str, is_filtered: bool = False) -> list[dict[str, object]]:
        """Build the tabs, without those of kinds that have nothing to show. A filtered list is not what they count."""
        query = {} if self.first_code == RECORDS else {"kind": RECORDS}
        tabs = [(RECORDS, gettext("Records"), reverse("reviews:queue", query=query))]
        shown = (kind for kind in self.kinds if self.counts[kind.code] or kind.browse or kind.code == current)
        tabs += [(kind.code, str(kind.label), kind.url) for kind in shown]
        counts = {code: self.counts[code] for code, _label, _url in tabs if not (is_filtered and code == current)}
        return [
            {"label": label, "url": url, "count": counts.get(code), "current": code == current}
            for code, label, url in tabs
        ]


def read_overview(request: PageRequest) -> Overview:
    """Read the lines of the user's offices, and sort those that stand for decisions by kind."""
    offices = [desk for desk in desks(request) if desk.may(REVIEW)]
    kinds = [kind for kind in KINDS if any(map(kind.is_for, offices))]
    codes = {reverse("reviews:queue"): RECORDS} | {kind.url: kind.code for kind in kinds}
    overview = Overview(offices, kinds, Counter(), [])
    for desk in offices:
        for line in home_page.read(request, desk, ("home", desk.code), FACTS):
            if line.url in codes:
                overview.counts[codes[line.url]] += line.decisions
            elif line.decisions:
                overview.others.append(line)
    return overview


def render_decisions(request: PageRequest, overview: Overview, code: str) -> HttpResponse:
    """Show the decisions of one kind, the longest waiting first. A kind that is not the user's has none."""
    kind = next((kind for kind in KINDS if kind.code == code), None)
    if kind is None:
        raise Http404
    browse = kind.browse if {"all", "period"} & request.GET.keys() and kind in overview.kinds else None
    rows = browse(request) if browse else _list_waiting(request, overview, kind)
    part = Paginator(rows, PAGE_SIZE).get_page(request.GET.get("page"))
    decisions = list(kind.describe(request, list(part))) if part else []
    context = {"overview": overview, "kind": kind, "part": part, "decisions": decisions, "is_all": bool(browse)}
    return render_page(request, "reviews/decisions.html", context)


def _list_waiting(request: PageRequest, overview: Overview, kind: DecisionKind) -> list[Any]:
    deciders = (Decider.at(request, desk) for desk in overview.desks if kind.is_for(desk))
    return [row for decider in deciders for row in kind.select(decider).order_by("since")]
