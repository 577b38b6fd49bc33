"""Compare the catalogue with naive counts, and with the rows that its numbers open."""

import pkgutil
from importlib import import_module

from taizhang.domain.duties.seals import find_known_day
from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.indicators.numbers import WHOLE
from tests.everywhere.indicators import naive

NAIVE_FILES = [module.name for module in pkgutil.iter_modules(naive.__path__)]


def compare_with_naive(place, days, today, files=NAIVE_FILES):
    """Assert that each term of some naive files equals its naive count and its rows; return the numbers by code."""
    case = naive.Case(place, days, find_known_day(place.path, days, today))
    expected = {}
    for name in files:
        expected |= import_module(f"{naive.__name__}.{name}").count(case)
    catalogue = Catalogue(today)
    terms = {code: catalogue.parse(code) for code in expected}
    calculation = Calculation(Viewer(None, today, today), place)
    calculation.load((term, days) for term in terms.values())
    numbers = {code: calculation.read(term, days) for code, term in terms.items()}
    differences = {}
    for code, number in numbers.items():
        counted = number.part
        listed = sum(row.amount for row in number.list_rows())
        if number.whole is not None:
            counted = (counted, number.whole)
            listed = (listed, sum(row.amount for row in number.list_rows(WHOLE)))
        if not counted == listed == expected[code]:
            differences[code] = {"counted": counted, "listed": listed, "naive": expected[code]}
    assert not differences, f"{place.short_name}, {days}, known on {case.on!r}: {differences}"
    return numbers
