"""What the to-do page shows of a decision: the matter to be judged, its effect in a sentence, and the answers.

A line of the to-do list (`additions.ToDo`) becomes a decision in one of two ways. A line about one matter has `decide`,
which builds its `Decision` when the reader opens it. A line that only counts several matters has `split`, which gives
a line for each. `decision_kinds.py` builds both from a query and a function that describes its rows.

The form posts to the view that the matter's own page uses. That view needs no change: `ui/onward.py` leads from it to
the next matter.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any

from django.http import HttpRequest
from django.template.loader import render_to_string
from django.utils.translation import gettext, pgettext
from markupsafe import Markup


@dataclass(frozen=True, slots=True)
class Act:
    """A button or a link."""

    label: str
    url: str


@dataclass(frozen=True, slots=True)
class Part:
    """A template that shows what only one kind of decision has."""

    template: str
    context: Mapping[str, Any]

    def render(self, request: HttpRequest, **more: object) -> Markup:
        """Render the template, which escapes its values."""
        return Markup(render_to_string(self.template, {**self.context, **more}, request))  # noqa: S704


@dataclass(frozen=True, slots=True)
class Answer:
    """A button of a decision's form, which posts its value."""

    label: str
    value: str
    url: str = ""  # if it differs from the form's
    needs_reason: bool = True

    @classmethod
    def approve(cls, value: str, url: str = "", *, needs_reason: bool = False) -> "Answer":
        """Build the usual first answer."""
        return cls(pgettext("decision", "Approve"), value, url, needs_reason)

    @classmethod
    def send_back(cls, value: str, url: str = "") -> "Answer":
        """Build the usual second answer."""
        return cls(gettext("Send back"), value, url)


@dataclass(frozen=True, slots=True)
class AnswerForm:
    """One input for the reason, and a button for each answer. The first answer is the page's main button.

    If there are two answers and only the second needs a reason, the input opens when that answer is chosen.
    """

    url: str
    answers: Sequence[Answer]
    hidden: Mapping[str, object] = field(default_factory=dict)
    reason_name: str = "because"  # empty if the view takes no reason
    max_length: int = 400
    choices: Sequence[tuple[str, str]] = ()  # ticked boxes named "id", for an answer to only a part
    answer_name: str = "verdict"
    reason_help: str = ""
    reason: str = ""  # as it was typed, if the form is shown again
    fields: Part | None = None  # further inputs, which are always shown and are required only for the first answer
    are_fields_optional: bool = False  # then the browser can insist on the reason of another answer
    reason_fields: Part | None = None  # further inputs that stand with the reason
    has_files: bool = False
    further: Part | None = None  # a rare outcome with a form of its own, below the answers; it gets `came_from`


@dataclass(frozen=True, slots=True)
class Decision:
    """One waiting decision, with all that is needed to take it."""

    who: str  # the organisation that it concerns
    what: str
    url: str  # of the page with the details
    effect: str  # of the first answer; without a form, why the reader cannot answer
    since: datetime | None
    form: AnswerForm | None
    text: str = ""  # the words to be judged, as they were typed
    author: str = ""  # of the text
    due_on: date | None = None
    facts: Sequence[tuple[str, str]] = ()  # labels with their values
    content: Part | None = None
    parts: Sequence[Act] = ()  # the duties, records or members that it covers; an address may be empty
    remarks: Sequence[str] = ()
