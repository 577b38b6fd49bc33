"""A total does not depend on the grouping, and what belongs to no listed row has a row of its own."""

from dataclasses import replace
from fnmatch import fnmatch

from taizhang.domain.indicators.groupings import TOTAL
from taizhang.domain.indicators.query import PERIODS
from taizhang.domain.indicators.table_notes import list_notes
from taizhang.domain.indicators.tables import build_table
from tests.everywhere.indicators.laws.tables import list_offered_groupings, view_all

# These describe a state within their period, or the members at its end, so that periods do not add up.
STATES = (
    "*.before",
    "dues.unassessed",
    "elections.*",
    "key_items.*",
    "register.*.entries.kept",
    "scores.*",
    "study.*",
    "tours.villages",
    "tours.unvisited",
)
# These count a move between two groups, which the total does not.
TRANSFERS = ("moved_in", "moved_out", "added", "gone")


def check_totals(query, today, choose=list):
    """Assert the law for the groupings of a query that `choose` keeps; return how many totals were not zero."""
    plain = build_table(query, view_all(today))
    faults = []
    for grouping in choose(list_offered_groupings(query, today)):
        faults += find_faults(build_table(replace(query, by=grouping), view_all(today)), plain)
    assert not faults, "\n".join([f"{query.place.short_name}, {query.days}", *faults])
    return sum(bool(number.part) for number in plain.totals)


def find_faults(table, plain):
    """Yield the totals that differ from those of the ungrouped table, and those that their groups do not make up."""
    rights = {number.term.code: describe(number) for number in plain.totals}
    rows = [*table.rows, *filter(None, [table.rest])]
    for position in table.total_positions:
        total = table.total.numbers[position]
        if describe(total) != rights[total.term.code]:
            yield f"{total.term.code} by {table.query.by}: {describe(total)} instead of {rights[total.term.code]}"
        in_rows = [row.numbers[position] for row in rows]
        in_columns = [
            number
            for number, column in zip(table.total.numbers, table.columns, strict=True)
            if column.term is table.columns[position].term and column.group.key != TOTAL
        ]
        for grouping, numbers in ((table.query.by, in_rows), (table.query.columns, in_columns)):
            parts = [number.part for number in numbers if number.column.has_begun]
            has_own_locks = any(number.extent.on != total.extent.on for number in numbers)
            may_differ = has_own_locks or not is_additive(total.term, grouping)
            if parts and sum(parts) != total.part and not is_explained(table, total, may_differ=may_differ):
                yield f"{total.term.code} by {grouping}: {parts} do not make up {total.part}"


def describe(number):
    return number.part, number.whole, number.text, [note.text for note in number.notes]


def is_explained(table, total, *, may_differ):
    """Check whether the groups of a total may differ from it, and the reader of a count is told so."""
    if total.whole is not None:  # What is due later has no rate, and so no row in a table of rates.
        return may_differ or bool(table.later_from)
    return may_differ and any(note.kind == "total" and total.term.label in note.text for note in list_notes(table))


def is_additive(term, grouping):
    """Check whether each row of a term belongs to exactly one group."""
    aggregate = term.indicator.part
    if aggregate.distinct or aggregate.extreme:
        return False
    if not term.subject.adds_up and term.indicator.code.partition(".")[2] in TRANSFERS:
        return False
    if grouping in PERIODS:
        return not term.subject.is_stock and not any(fnmatch(term.indicator.code, state) for state in STATES)
    dimension = term.subject.find_dimension(grouping)
    return not (dimension and dimension.overlaps)
