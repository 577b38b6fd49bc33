"""The rows of the year-end page: what each says, and its buttons."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db import models
from django.utils.translation import gettext, pgettext_lazy

from taizhang.domain.years.facts import DecisionRow
from taizhang.web.additions import OfficeYear, ToDo
from taizhang.web.ui.formats import format_day


class State(models.TextChoices):
    """Where a row stands."""

    OPEN = "open", pgettext_lazy("year end", "To do")
    LATER = "later", pgettext_lazy("year end", "Not yet")
    ABOVE = "above", pgettext_lazy("year end", "Done by the office above")
    DONE = "done", pgettext_lazy("year end", "Done")
    SKIPPED = "skipped", pgettext_lazy("year end", "Left out")


@dataclass(frozen=True, slots=True)
class Button:
    """A link that looks like a button or, with hidden fields, a form of one button."""

    label: str
    url: str
    post: Mapping[str, object] | None = None


@dataclass(frozen=True, slots=True)
class Row:
    """One thing that ends, or one step. Of an open row, the first button is the proposed action."""

    anchor: str
    title: str
    state: State
    note: str
    buttons: Sequence[Button] = ()
    url: str = ""
    counts: Sequence[ToDo] = ()  # each opens its rows


def add_author(sentence: str, name: str, at: datetime | None) -> str:
    """Add to a sentence who did what it says, and when."""
    return gettext("{sentence} ({name}, {day})").format(sentence=sentence, name=name, day=format_day(at, "short"))


def offer_revocation(closing: OfficeYear, decision: DecisionRow) -> Button:
    """Offer to revoke a decision."""
    return Button(gettext("Undo"), closing.build_url("years:revocation", decision.id), {})
