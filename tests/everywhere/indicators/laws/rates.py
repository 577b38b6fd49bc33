"""A rate appears when it means something: not before its target is due, and not from hardly any data."""

from datetime import date
from decimal import Decimal

from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.indicators.numbers import BASIS, DUE
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Span

# The rates that are complete on any day, each with the reason. Every other achievement must declare a `target`.
WITHOUT_TARGET = {
    "gatherings.attendance": "It covers the gatherings that were held.",
    "duties.rate": "It leaves out the duties that are not yet due.",
    "duties.on_time_rate": "It leaves out the duties that are not yet due.",
    "duties.recorded_rate": "It leaves out the duties that are not yet due.",
    "dues.rate": "It covers the months that have begun.",
    "exams.rate": "It covers the sittings that are marked.",
    "findings.rate": "It covers the findings that were raised, each of which has a deadline of its own.",
}
# The remarks that count whole organisations without the data. A rate with such a remark needs enough of the others.
UNRECORDED = ("dues.unrecorded", "elections.unknown")
SHARES = ("members+female+share", "members+age:-35+share", "members+graduate+share", "members.age", "members.years")


def check_rates(place, days, today):
    """Assert the law for every ratio of the catalogue; return their numbers by code."""
    catalogue = Catalogue(today)
    calculation = Calculation(Viewer(None, today, today), place)
    numbers = {}
    for term in (*catalogue.list_terms(), *map(catalogue.parse, SHARES)):
        if not term.is_ratio:
            assert not (term.indicator.is_achievement or term.indicator.target), f"{term.code} is no ratio."
            continue
        check_declaration(term.indicator)
        try:
            number = numbers[term.code] = calculation.read(term, days)
        except Refused:  # The subject cannot be counted for these days.
            continue
        if number.value is None:
            assert any(note.kind == "gap" and note.text for note in number.notes), f"{term.code} does not say why."
        else:
            check_time(number)
            check_data(number, calculation)
    return numbers


def check_declaration(indicator):
    if indicator.is_achievement:
        assert indicator.unit.is_rate, f"{indicator.code} is no rate."
        assert bool(indicator.target) != (indicator.code in WITHOUT_TARGET), f"Decide when {indicator.code} is due."
    if any(remark.code in UNRECORDED for remark in indicator.remarks):
        assert indicator.basis.among, f"{indicator.code} must say how many organisations should have its data."


def check_time(number):
    """Assert that a target which is not yet due names the elapsed time, and that no other number does."""
    term = number.term
    day = number.extent.day
    days = Span(date(day.year, 1, 1), date(day.year, 12, 31)) if term.subject.is_stock else number.extent.days
    notes = [note.text for note in number.notes if note.kind == "elapsed"]
    if not term.indicator.target or day >= days.last:
        assert not notes, term.code
        return
    elapsed = Decimal(len(list(Span(days.first, day)))) / len(list(Span(days.first, days.last)))
    assert any(term.unit.format(elapsed) in text for text in notes), f"{term.code} does not name the elapsed time."
    if term.indicator.target.due:
        assert any(row.amount for row in number.list_rows(DUE)), f"{term.code} is given before anything is due."


def check_data(number, calculation):
    """Assert that at least a fifth of the organisations, or of the people, have the data of a ratio."""
    term = number.term
    for remark in term.indicator.remarks:
        if remark.code in UNRECORDED:
            recorded = {row.identity or row.key for row in number.list_rows(BASIS)}
            unrecorded = calculation.read(Catalogue(number.column.today).parse(remark.code), number.extent.days)
            lacking = {row.identity or row.key for row in unrecorded.list_rows()} - recorded
            assert 4 * len(recorded) >= len(lacking), f"{term.code} rests on {len(recorded)} organisations."
    if term.code in SHARES:
        members = calculation.read(Catalogue(number.column.today).parse("members"), number.extent.days).part
        assert 5 * number.unknown <= 4 * members, f"{term.code} rests on {members - number.unknown} members."
