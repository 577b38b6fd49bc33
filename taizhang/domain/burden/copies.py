"""One organisation's copy of a form: its rows, and the value of each field.

A value is a text or a whole number. One from a file's source may be a dictionary, with what is shown in `text`.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple, Self

from django.utils.translation import gettext

from taizhang.domain.burden.fields import load_known_values
from taizhang.domain.burden.models import Answer, Question
from taizhang.domain.burden.values import read_value

BETWEEN = "_"  # the order of a question, and the key of a row


class CopyLine(NamedTuple):
    """A row of a copy. That of the organisation itself has no key."""

    table: str = ""
    key: str = ""  # the code of a lower organisation, or the identifier of a record
    name: str = ""
    path: str = ""
    number: int | None = None  # of the row in which the sender has named it


class Field(NamedTuple):
    """A question in one row."""

    question: Question
    line: CopyLine

    @property
    def key(self) -> str:
        """The key of its value."""
        return _build_key(self.question, self.line.key)

    @property
    def label(self) -> str:
        """Its label, with the name of its row."""
        return f"{self.line.name} · {self.question.label}" if self.line.key else self.question.label

    @property
    def is_own_input(self) -> bool:
        """Whether it is typed, and about the organisation itself."""
        return self.question.typed and not self.line.key

    def read(self, text: str, today: date) -> Any:
        """Parse what was typed into it."""
        asked = self.question
        return read_value(
            Question(label=self.label, type=asked.type, unit=asked.unit, choices=asked.choices), text, today
        )

    def show(self, value: Any) -> str:
        """Format one of its values."""
        text = value["text"] if isinstance(value, dict) else value
        if text is None or text == "":
            return "—"
        if self.question.type == Question.Type.YES_NO:
            return gettext("yes") if text == "yes" else gettext("no")
        return f"{text}{self.question.unit}"


@dataclass(frozen=True, slots=True)
class Copy:
    """The values of an organisation as of a day, or the part of them that a reader may see."""

    values: dict[str, Any]
    lines: Sequence[CopyLine] = (CopyLine(),)
    day: date | None = None
    whole: "Copy | None" = None  # from which something was withheld; it is stored, but never shown
    withheld: frozenset[Field] = frozenset()

    @classmethod
    def of(cls, answer: Answer) -> Self:
        """Return the stored copy of an answer."""
        return cls(answer.values, [CopyLine(*line) for line in answer.lines] or [CopyLine()], answer.counted_on)

    @property
    def is_partial(self) -> bool:
        """Whether it lacks a row or a value of the whole."""
        whole = self.whole or self
        lacks_value = any(whole.values.get(field.key) is not None for field in self.withheld)
        return lacks_value or len(self.lines) < len(whole.lines)

    def withhold(self, lines: Collection[CopyLine], fields: Collection[Field], questions: Sequence[Question]) -> "Copy":
        """Return it without some rows, and without the values of some fields."""
        withheld = frozenset(field for field in fields if field.line not in lines)
        hidden = {field.key for field in self.list_fields(questions) if field.line in lines or field in withheld}
        values = {key: value for key, value in self.values.items() if key not in hidden}
        return Copy(values, [line for line in self.lines if line not in lines], self.day, self, withheld)

    def store(self, answer: Answer) -> None:
        """Put it into an answer, without saving that."""
        answer.values = self.values
        answer.lines = [list(line) for line in self.lines]
        answer.counted_on = self.day

    def list_fields(self, questions: Sequence[Question]) -> Iterator[Field]:
        """Yield its fields, row by row."""
        return (Field(question, line) for line in self.lines for question in questions if question.table == line.table)

    def list_inputs(self, questions: Sequence[Question]) -> list[Field]:
        """List the fields that are typed."""
        return list(self.list_fields([question for question in questions if question.typed]))


def fill_fields(answer: Answer, questions: Sequence[Question], on: date) -> Copy:
    """Fill the copy of a form that has no file from the records."""
    if answer.sending.form.file_name:
        raise TypeError("The copy of a form with a file is made by the app that fills files.")
    period = answer.sending.when
    known = load_known_values({one.source for one in questions if one.source}, answer.organization_id, period, on)
    return Copy({str(one.pk): known[one.source] for one in questions if one.source}, day=min(period.last, on))


def list_changes(before: Copy, after: Copy, questions: Sequence[Question]) -> list[tuple[Field, Any, Any]]:
    """List the fields that two copies show differently, with both values."""
    fields = {field.key: field for copy in (before, after) for field in copy.list_fields(questions)}
    pairs = ((field, before.values.get(key), after.values.get(key)) for key, field in fields.items())
    return [(field, old, new) for field, old, new in pairs if field.show(old) != field.show(new)]


def find_question(key: str, questions: Iterable[Question]) -> Question | None:
    """Find the question to which the key of a value belongs."""
    return next((one for one in questions if key == _build_key(one, key.partition(BETWEEN)[2])), None)


def list_values(answer: Answer, question: Question) -> list[Any]:
    """List what a submitted answer says to a question, in all its rows that the organisation could see."""
    fields = Copy.of(answer).list_fields([question]) if answer.submitted_at else ()
    return [answer.values[field.key] for field in fields if field.key in answer.values]


def carry_over(typed: Mapping[str, Any], earlier: Sequence[Question], questions: Sequence[Question]) -> dict[str, str]:
    """Return what was typed for one version of a form as a draft for the same columns of the next."""
    by_column = {question.key: question for question in questions if question.typed}
    pairs = ((key, find_question(key, earlier)) for key in typed)
    return {
        _build_key(by_column[old.key], key.partition(BETWEEN)[2]): str(typed[key])
        for key, old in pairs
        if old and old.key in by_column
    }


def describe_missing(asked: int, missing: int) -> str:
    """Say how many organisations a total lacks; nothing if it is complete."""
    text = gettext("{missing} of {count} organisations have not answered")
    return text.format(missing=missing, count=asked) if missing else ""


def _build_key(question: Question, row: str) -> str:
    return f"{question.order}{BETWEEN}{row}" if row else str(question.pk)
