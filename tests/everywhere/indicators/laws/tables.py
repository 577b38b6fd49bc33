"""Build the tables with which the laws enumerate the catalogue."""

from taizhang.domain.indicators.access import Access
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.indicators.layouts import MOST_TERMS, can_count
from taizhang.domain.indicators.places import LEVELS, list_places
from taizhang.domain.indicators.query import Query


def list_queries(place, days, today):
    """List ungrouped queries that together have every indicator, each with those of one subject."""
    access = Access(view_all(today), place)
    terms = Catalogue(today).list_terms()
    queries = []
    for subject in dict.fromkeys(term.subject for term in terms):
        own = [term for term in terms if term.subject is subject]
        queries += [Query(tuple(own[at : at + MOST_TERMS]), place, days) for at in range(0, len(own), MOST_TERMS)]
    return [query for query in queries if can_count(query, "", access, today)]


def list_offered_groupings(query, today):
    """List the groupings that the page offers for a query."""
    access = Access(view_all(today), query.place)
    return [
        code
        for code in query.list_groupings()
        if can_count(query, code, access, today)
        and (code not in LEVELS or list_places(query.place, code, query.days, today))
    ]


def view_all(today):
    return Viewer(None, today, today)
