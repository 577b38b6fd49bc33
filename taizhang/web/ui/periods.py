"""Read the period of a form or an address, so that every page shows the organisations and rules of that period."""

from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext

from taizhang.core.cache import cached
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.names import first_day
from taizhang.kernel.errors import Refused
from taizhang.kernel.period_words import read_period
from taizhang.kernel.periods import Period
from taizhang.web.ui.formats import format_period

PERIOD_PARAMETERS = ("period", "month", "year")  # each holds the code of a period, such as 2018-Q1 or 2018
LAST_DAY_PARAMETER = "until"


class PeriodField(forms.ChoiceField):
    """A period, chosen from a list of names; one that is not listed may be sent as a code or in words."""

    def offer(self, periods: Iterable[Period]) -> None:
        """Set the periods of the list."""
        self.choices = [(str(period), format_period(period)) for period in periods]

    def to_python(self, value: Any) -> Period | None:
        """Return the period that was sent, and None for an empty field."""
        try:
            return read_period(value) if value else None
        except Refused as refusal:
            raise forms.ValidationError(refusal.sentence(gettext), code=refusal.code) from None

    def prepare_value(self, value: Any) -> Any:
        """Return the code by which the list knows a period."""
        with suppress(Refused):
            return str(read_period(str(value)))
        return value

    def valid_value(self, value: str) -> bool:
        """Accept any period, since the action says which it can take."""
        return True


def read_period_end(query: QueryDict) -> date:
    """Return the last day of the period that an address names, or `date.max`; the page refuses unreadable values."""
    days = [date.max]
    for name in PERIOD_PARAMETERS:
        with suppress(Refused):
            days.append(read_period(query.get(name, "")).last)
    with suppress(ValueError):
        days.append(date.fromisoformat(query.get(LAST_DAY_PARAMETER, "")))
    return min(days)


def choose_tree_day(period_end: date, on: date) -> date:
    """Return the last day of a period, as far as it has come; before the register began, its first day."""
    if period_end >= on:
        return on
    return min(on, max(period_end, _find_first_day() or on))


@cached(*TREE_TABLES)
def _find_first_day() -> date | None:
    return first_day()
