"""Declare an input once, with its label and limit, on the field of an entry.

    lecturer: Annotated[str, Line(_("Lecturer"), 60)] = ""

Actions check and store by this declaration; `EntryForm` builds the form from it, and `build_body` the API's body.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import MISSING, dataclass, field, fields, replace
from datetime import date, time
from functools import cache
from typing import Any, get_type_hints
from uuid import UUID

from taizhang.kernel.errors import N_, Refused, Word

REQUIRED = ...  # in place of a default


@dataclass(frozen=True)
class Input:
    """Anything that a user enters. Of this class itself, forms and bodies declare the field; it lends the label."""

    label: str  # marked for translation, not translated
    name: str = field(default="", kw_only=True)  # `list_inputs` takes both from the entry's field
    default: Any = field(default=REQUIRED, kw_only=True)

    @property
    def key(self) -> str:
        """The name in forms and in the audit trail."""
        return self.name.removesuffix("_id")

    @property
    def required(self) -> bool:
        """Whether the entry has no default for it."""
        return self.default is REQUIRED

    def find_problems(self, value: Any, code: str) -> Iterator[Refused]:
        """Find what is wrong with a value, as refusals with this code."""
        yield from ()

    def check(self, value: Any, code: str) -> None:
        """Refuse a value with its first problem."""
        for problem in self.find_problems(value, code):
            raise problem

    def normalize(self, value: Any) -> Any:
        """Return a value as it is stored."""
        return value

    def serialize(self, value: Any) -> Any:
        """Return a stored value as JSON holds it."""
        return value


@dataclass(frozen=True)
class Text(Input):
    """A text with a limit, in characters."""

    max_length: int

    def find_problems(self, value: Any, code: str) -> Iterator[Refused]:
        """Find a text that is too long, or that the database cannot hold."""
        if len(value) > self.max_length or "\0" in value:
            yield Refused(
                N_("“{field}” has {length} characters. It can have up to {limit} and no control characters."),
                N_("Shorten it."),
                code=code,
                key=self.key,
                field=Word(self.label),
                length=len(value),
                limit=self.max_length,
            )


class Prose(Text):
    """Paragraphs, stored as they were typed."""


class Line(Text):
    """One line of text."""

    def normalize(self, value: str) -> str:
        """Return it without surrounding spaces."""
        return value.strip()


@dataclass(frozen=True)
class Reason(Line):
    """Why a user changes something. All reasons are declared in `taizhang.core.reasons`."""

    code: str  # of its refusals
    length_code: str = ""  # if one that is too long has a code of its own
    name: str = field(default="because", kw_only=True)

    def normalize(self, value: str) -> str:
        """Return it without surrounding spaces. A browser counts a line break as one character, but sends two."""
        return value.replace("\r\n", "\n").strip()

    def clean(self, value: str) -> str:
        """Return a reason that may be empty as it is stored; refuse one that breaks the limit."""
        value = self.normalize(value)
        self.check(value, self.length_code or self.code)
        return value

    def abridge(self, value: str) -> str:
        """Shorten visibly the copy of a reason that another row holds in full."""
        value = self.normalize(value)
        return value if len(value) <= self.max_length else value[: self.max_length - 1] + "…"


@dataclass(frozen=True)
class Lines(Text):
    """Several lines, each within the limit; too many are refused with a code and a remedy of their own."""

    max_items: int
    code: str
    remedy: str

    def find_problems(self, value: Sequence[str], code: str) -> Iterator[Refused]:
        """Find lines that are too long, or too many."""
        for line in value:
            yield from super().find_problems(line, code)
        if len(value) > self.max_items:
            yield Refused(
                N_("“{field}” has {number} lines. You can enter up to {limit}."),
                self.remedy,
                code=self.code,
                key=self.key,
                field=Word(self.label),
                number=len(value),
                limit=self.max_items,
            )

    def normalize(self, value: Sequence[str]) -> list[str]:
        """Return those that are not empty, without surrounding spaces."""
        return [line.strip() for line in value if line.strip()]


class Day(Input):
    """A date."""

    def serialize(self, value: date | None) -> str:
        """Return it as 2018-05-16."""
        return "" if value is None else value.isoformat()


class Hour(Input):
    """A time of day."""

    def serialize(self, value: time | None) -> str:
        """Return it as 19:30."""
        return "" if value is None else f"{value:%H:%M}"


class Reference(Input):
    """The identifier of a row."""

    def serialize(self, value: UUID | None) -> str:
        """Return it as text."""
        return str(value or "")


class Count(Input):
    """A whole number, zero or more."""

    def serialize(self, value: int | None) -> int | str:
        """Return it, or an empty text if it was not given."""
        return "" if value is None else value


class Flag(Input):
    """Yes or no."""


@dataclass(frozen=True)
class Choice(Input):
    """The code of one of some options, or an empty text."""

    options: Mapping[str, str]  # the word for each code
    also: Mapping[str, str] = field(default_factory=dict)  # the codes of other words that files use
    standard: str = ""  # that defines the codes

    def find_problems(self, value: str, code: str) -> Iterator[Refused]:
        """Find a code that no option has."""
        if value and value not in self.options:
            yield Refused(
                N_("“{field}” has no such option."),
                N_("Enter one of these: {words}."),
                code=code,
                key=self.key,
                field=Word(self.label),
                words=list(self.options),
            )


@cache
def list_inputs(entry_class: type) -> Mapping[str, Input]:
    """Return the inputs that a dataclass declares, by name and in its order."""
    hints = get_type_hints(entry_class, include_extras=True)
    return {
        item.name: replace(declared, name=item.name, default=REQUIRED if item.default is MISSING else item.default)
        for item in fields(entry_class)
        for declared in getattr(hints[item.name], "__metadata__", ())
        if isinstance(declared, Input)
    }


def list_labels(entry_class: type) -> dict[str, str]:
    """Return the untranslated labels of an entry's inputs, by key."""
    return {declared.key: declared.label for declared in list_inputs(entry_class).values()}


def find_input_problems(entry: Any, code: str) -> Iterator[Refused]:
    """Find the inputs of an entry that break their limits."""
    for name, declared in list_inputs(entry.__class__).items():
        yield from declared.find_problems(getattr(entry, name), code)


def read_inputs(entry_class: type, source: object) -> dict[str, Any]:
    """Return the inputs of an entry, or of its row, as they are stored; by name."""
    return {name: declared.normalize(getattr(source, name)) for name, declared in list_inputs(entry_class).items()}


def serialize_inputs(entry_class: type, row: object) -> dict[str, Any]:
    """Return the inputs of a stored row as JSON holds them; by key."""
    return {declared.key: declared.serialize(getattr(row, name)) for name, declared in list_inputs(entry_class).items()}
