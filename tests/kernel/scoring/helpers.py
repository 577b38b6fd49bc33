"""Constants and steps that several test files share."""

from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import Label

Q1 = Period.parse("2018-Q1")
Q2 = Period.parse("2018-Q2")
NAME = Label("指标", "indicator")


class Table:
    """Facts given as {(measure, period code) or measure: (numerator, denominator)}."""

    def __init__(self, given):
        self.given = given

    def read(self, measure, period):
        found = self.given.get((measure, str(period)), self.given.get(measure))
        return None if found is None else Measure(*found)
