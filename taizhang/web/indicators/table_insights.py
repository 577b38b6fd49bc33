"""Choose the insight for the sentence above a table: the weightiest that is about rows of that table."""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from itertools import chain
from typing import NamedTuple

from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.indicators.places import LEVELS
from taizhang.domain.indicators.query import Query, name_days
from taizhang.domain.indicators.terms import Term
from taizhang.domain.insights.cells import Cell
from taizhang.domain.insights.insight import Insight, Section
from taizhang.domain.insights.selection import iterate_duty_insights, list_insights
from taizhang.domain.insights.survey import Situation
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period, Span
from taizhang.web.indicators.insights import ShownInsight, find_when_asked, present_insight
from taizhang.web.ui.pages import PageRequest

SECTIONS = (Section.PROBLEMS, Section.ACHIEVEMENTS)  # Their weights cannot be compared, so problems come first.


class Rows(NamedTuple):
    """The rows that a term counts, by the codes of its subject and its conditions."""

    subject: str
    conditions: frozenset[str]


class Candidate(NamedTuple):
    """An insight with the rows of its numbers."""

    rows: list[Rows]
    section: Section
    names_units: bool
    shown: ShownInsight


def find_table_insights(request: PageRequest, query: Query, viewer: Viewer) -> list[ShownInsight] | None:
    """Find the one insight of a table, if it has any; None if the page must ask for it."""
    period = query.days
    if not isinstance(period, Period) or period.first > viewer.on:
        return []
    key = ("insights of tables", str(period), viewer.ignores_locks)
    if [term.indicator.code for term in query.terms] == ["duties.owed"]:
        find = partial(_find_first_about_duties, viewer, query, period)
        return find_when_asked(request, query.place, (*key, query.terms[0].code, query.by), find)
    candidates = find_when_asked(request, query.place, key, partial(_list_candidates, viewer, query.place, period))
    return None if candidates is None else _choose(candidates, query)


def _find_first_about_duties(viewer: Viewer, query: Query, period: Period) -> list[ShownInsight]:
    """Find that of the ledger, which is opened too often to calculate the insights of all tables."""
    situation = Situation(viewer, query.place, period)
    for section, insights in iterate_duty_insights(situation) if situation.counter.has("duties.owed") else ():
        if chosen := _choose(list(_present_true_ones(situation, {section: insights})), query):
            return chosen
    return []


def _choose(candidates: list[Candidate], query: Query) -> list[ShownInsight]:
    fitting = [
        candidate
        for candidate in candidates
        if any(_includes(term, rows) for term in query.terms for rows in candidate.rows)
    ]
    # A table of places speaks of a place first, and any other of the office as a whole.
    fitting.sort(key=lambda found: (SECTIONS.index(found.section), found.names_units != (query.by in LEVELS)))
    return [candidate.shown for candidate in fitting[:1]]


def _list_candidates(viewer: Viewer, place: Placement, period: Period) -> list[Candidate]:
    """List those of all tables of a place and a period, so that a change of the columns finds them cached."""
    situation = Situation(viewer, place, period)
    if not situation.counter.has("duties.owed"):
        return []
    return list(_present_true_ones(situation, {section: list_insights(situation, section) for section in SECTIONS}))


def _present_true_ones(situation: Situation, by_section: dict[Section, list[Insight]]) -> Iterator[Candidate]:
    situation.load_cells(chain(*by_section.values()))
    for section, insights in by_section.items():
        for insight in insights:
            cells = [piece for piece in insight.list_pieces() if isinstance(piece, Cell)]
            if _are_of_period(situation, cells):
                terms = {
                    term.subject.code: term for term in reversed([situation.counter.read(cell).term for cell in cells])
                }
                rows = list(map(_find_rows, terms.values()))  # of the first number of each subject
                yield Candidate(rows, section, bool(insight.units), present_insight(situation, insight))


def _are_of_period(situation: Situation, cells: list[Cell]) -> bool:
    """Check that some numbers stay the same without the rows of other days, as a backlog may not."""
    shortened = []
    for cell in cells:
        days = cell.find_days(situation.on)
        first = max(days.first, situation.period.first)
        last = min(days.last, situation.period.last)
        if first > last:
            return False
        if (first, last) != (days.first, days.last):
            shortened.append((cell, replace(cell, days=name_days(Span(first, last)))))
    counter = situation.counter
    counter.load(short for _cell, short in shortened)
    return all(counter.format(short) == counter.format(cell) for cell, short in shortened)


def _includes(term: Term, rows: Rows) -> bool:
    """Check whether a column counts some rows. One of all members says nothing about a special kind of them."""
    own = _find_rows(term)
    if term.during or own.subject != rows.subject:
        return False
    return own.conditions <= rows.conditions if own.conditions or not term.subject.is_stock else not rows.conditions


def _find_rows(term: Term) -> Rows:
    return Rows(term.subject.code, frozenset(part.condition.code for part in term.filters))
