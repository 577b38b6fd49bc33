"""Whatever the page offers can be combined. What conflicts is left out with a note."""

from dataclasses import replace
from itertools import combinations

from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.query import OF_COLUMN, PREVIOUS, are_of_one_kind
from taizhang.domain.indicators.tables import build_table
from tests.everywhere.indicators.laws.tables import list_offered_groupings, view_all
from tests.everywhere.indicators.laws.totals import find_faults

FOREIGN = ("members+age:-35+share", "duties.rate+L05")  # Each conflicts with the groupings of most subjects.
OWN_TERMS = 3  # of one subject, so that no pair of groupings reaches the limits of a table


def check_combinations(query, today, choose=list):
    """Assert the law for the pairs of groupings that `choose` keeps; return how many terms were left out."""
    foreign = tuple(map(Catalogue(today).parse, FOREIGN))
    pairs = [pair for pair in combinations(list_offered_groupings(query, today), 2) if not are_of_one_kind(*pair)]
    query = replace(query, terms=(*query.terms[:OWN_TERMS], *foreign))
    plain = build_table(query, view_all(today))
    faults = []
    left_out = 0
    for by, columns in choose(pairs):
        table = build_table(replace(query, by=by, columns=columns, compare=PREVIOUS, shares=OF_COLUMN), view_all(today))
        omissions = " ".join(table.omissions)
        missing = [term for term in query.terms if term not in table.query.terms]
        left_out += len(missing)
        faults += [f"{by}, {columns}: no note names {term.code}" for term in missing if term.label not in omissions]
        if table.query.columns != columns and len(table.omissions) <= len(missing):
            faults.append(f"{by}, {columns}: the columns are missing without a reason")
        faults += find_faults(table, plain)
    assert not faults, "\n".join([f"{query.place.short_name}, {query.days}", *faults])
    return left_out
