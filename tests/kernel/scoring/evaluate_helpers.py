"""What test_evaluate.py shares with other test files."""

from taizhang.kernel.measures import Measure


class Table:
    """Facts given as {measure: (numerator, denominator) or None} for the year, or {(measure, period code): …}."""

    def __init__(self, given):
        self.given = given

    def read(self, measure, period):
        found = self.given.get((measure, str(period)), self.given.get(measure))
        return None if found is None else Measure(*found)
