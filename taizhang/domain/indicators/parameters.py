"""Read a query from the parameters that the page, the API and the command share."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Self

from django.utils.translation import gettext_lazy as _

from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.frames import Days
from taizhang.domain.indicators.query import UNTIL, parse_days
from taizhang.domain.indicators.terms import AND, Term
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.period_words import read_period
from taizhang.kernel.periods import Period

# The periods that follow the calendar.
RELATIVE_PERIODS = {
    "this_week": _("This week"),
    "last_week": _("Last week"),
    "this_month": _("This month"),
    "last_month": _("Last month"),
    "this_quarter": _("This quarter"),
    "last_quarter": _("Last quarter"),
    "this_year": _("This year"),
    "last_year": _("Last year"),
}
CODE = re.compile(r"[a-z]")  # Codes begin like this, and words do not.


@dataclass(frozen=True, slots=True)
class Parameters:
    """The texts of a query, under the names that they have in an address."""

    i: tuple[str, ...] = ()  # the code or the words of each indicator
    table: str = ""  # the code of a supplied table, which gives what is left out
    organization: str = ""
    period: str = ""
    by: str = ""
    compare: str = ""

    @classmethod
    def read(cls, lists: Mapping[str, Sequence[str]]) -> Self:
        """Read those of an address, where `since` and `until` may stand for the period."""
        texts = {name: values[-1].strip() for name, values in lists.items() if values}
        if texts.get("since") or texts.get("until"):
            texts["period"] = texts.get("since", "") + UNTIL + texts.get("until", "")
        indicators = tuple(filter(None, map(str.strip, lists.get("i", ()))))
        return cls(indicators, *(texts.get(name, "") for name in ("table", "organization", "period", "by", "compare")))

    def read_days(self, on: date) -> Days:
        """Return the days that are asked for."""
        return read_days(self.period or "this_month", on)


def read_days(text: str, on: date) -> Days:
    """Read a relative period, the code or the words of a period, a day, or a span of days."""
    if text in RELATIVE_PERIODS:
        which, kind = text.split("_")
        running = Period.containing(on, Kind(kind))
        return running if which == "this" else running.previous
    return parse_days(text) if text.count("-") > 1 else read_period(text)


def read_term(text: str, catalogue: Catalogue) -> Term:
    """Read the code of a term. An address turns a plus sign that is not encoded into a space."""
    return catalogue.parse(text.replace(" ", AND))
