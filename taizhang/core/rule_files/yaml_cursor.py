"""Read and validate the values of a YAML rule file through a `Cursor`, which logs every problem."""

import re
from collections import Counter
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from taizhang.core.rule_files.yaml_syntax import FileRefused, ProblemLog, YamlItem, read_yaml
from taizhang.kernel.errors import N_, Refused, Word
from taizhang.kernel.text.suggestions import choose_remedy, find_nearest

_WHOLE = re.compile(r"[-+]?[0-9]{1,18}")
# Optional texts, end dates and lists, for which an empty value simply means none. Every other key has a default, so an
# empty value would be ambiguous: it might mean the default, or have been forgotten.
_TEXTS = ("valid_to", "note", "issued", "url", "quote", "article", "clause")
_LISTS = ("proposed", "vetoes", "parts", "marks", "bonuses", "deductions", "variants", "combines_with", "checklists")
MAY_BE_EMPTY = frozenset(_TEXTS + _LISTS)


@dataclass(frozen=True)
class Cursor:
    """A position in a YAML rule file, with methods that read its value and log problems instead of raising.

    `item` is None if the file has no value at `path`.
    """

    item: YamlItem | None
    path: str
    log: ProblemLog
    above: int = 0

    @property
    def line(self) -> int:
        """The line number of the value, or of the enclosing mapping if the value is missing."""
        return self.item.line if self.item else self.above

    @property
    def given(self) -> bool:
        """Whether the file has a value other than null at this position."""
        return self.item is not None and self.item.value is not None

    def problem(self, rule: str, remedy: str, *, code: str, **values: Any) -> None:
        """Log a problem with this cursor's line and path."""
        self.log.say(self.line, self.path, rule, remedy, code=code, **values)

    def at(self, key: str) -> Cursor:
        """Return the cursor for `key` in this mapping, whether or not the file has that key."""
        entries = self.item.value if self.item and isinstance(self.item.value, dict) else {}
        return Cursor(entries.get(key), f"{self.path}.{key}" if self.path else key, self.log, self.line)

    def keys(self, *required: str, optional: Collection[str] = ()) -> Cursor:
        """Check that the value is a mapping with the given keys, and return this cursor.

        Unknown, missing and empty keys are logged as problems.
        """
        entries = self._value(dict, N_("a mapping of keys and values"), {})
        if not self._is(dict):
            return self
        known = [*required, *optional]
        for key in entries:
            if key not in known:
                _unlisted(self.at(key), key, known, N_("The key “{name}” is not allowed here."), "unknown_key")
            elif entries[key].left_empty and (key in required or key not in MAY_BE_EMPTY):
                _empty(self.at(key))
        for key in (key for key in required if key not in entries):
            self.at(key).problem(N_("“{key}” is missing."), N_("Add it."), code="missing_key", key=key)
        return self

    def entries(self) -> dict[str, Cursor]:
        """Read the value as a mapping with any keys, and return a cursor for each key."""
        return {key: self.at(key) for key in self._value(dict, N_("a mapping of keys and values"), {})}

    def items(self, least: int = 0) -> list[Cursor]:
        """Read the value as a list of at least `least` items, and return a cursor for each."""
        items = self._value(list, N_("a list"), [])
        if len(items) < least and self._is(list):
            rule = N_("Enter at least {least} items here. There are {count}.")
            remedy = N_("Complete the list.")
            self.problem(rule, remedy, code="too_few", least=least, count=len(items))
        return [Cursor(item, f"{self.path}[{index}]", self.log, self.line) for index, item in enumerate(items)]

    def text(self, longest: int = 400) -> str:
        """Read the value as text of 1 to `longest` characters. A whole number is read as its digits."""
        if self.item is not None and type(self.item.value) is int:
            return replace(self, item=replace(self.item, value=str(self.item.value))).text(longest)
        text = self._value(str, N_("some text"), "").strip()
        if self._is(str) and not 0 < len(text) <= longest:
            _wrong_length(self, longest)
        return text

    def flag(self) -> bool:
        """Read the value as a boolean. A missing value is False."""
        return self._value(bool, N_("true or false"), False)

    def whole(self, least: int, most: int) -> int:
        """Read the value as a whole number, and log a problem unless it is from `least` to `most`."""
        if self.item is not None and _WHOLE.fullmatch(str(self.item.value)) and isinstance(self.item.value, str):
            _quoted(self, self.item.value)
            return least
        number = self._value(int, N_("a whole number"), least)
        if not least <= number <= most:
            _out_of_bounds(self, number, least, most)
        return number

    def choice(self, known: Collection[str]) -> str:
        """Read the value as a code, and log a problem unless it is one of `known`."""
        code = self._value(str, N_("a code"), "")
        if code and code not in known:
            _unlisted(self, code, known, N_("“{name}” is not a known code."), "unknown_code")
        return code

    def choices(self, known: Collection[str], least: int = 1) -> tuple[str, ...]:
        """Read the value as a list of distinct codes from `known`."""
        codes = [cursor.choice(known) for cursor in self.items(least)]
        for code in (code for code, times in Counter(codes).items() if times > 1):
            self.problem(N_("“{name}” appears here twice."), N_("Keep one of them."), code="twice", name=code)
        return tuple(codes)

    def plain(self) -> Any:
        """Return the value as plain Python data, without line numbers or validation."""
        return self.item.plain() if self.item else None

    def mapping(self) -> Mapping[str, object]:
        """Return the value as a plain dict without line numbers, as the parsers in `taizhang.kernel` expect."""
        return {key: cursor.plain() for key, cursor in self.entries().items()}

    def by[T](self, read: Callable[[], T]) -> T | None:
        """Call the parser `read` and return its result. Return None if the value is missing or the parser refuses.

        A refusal is logged at this cursor's position.
        """
        try:
            return read() if self.given else None
        except Refused as refused:
            self.log.add(self.line, self.path, refused)
            return None

    def _is(self, kind: type) -> bool:
        return self.item is not None and isinstance(self.item.value, kind)

    def _value[T](self, kind: type[T], expected: str, otherwise: T) -> T:
        """Return the value if it has the type `kind`, and else `otherwise`.

        A wrong type is logged here. A missing value has already been logged by `keys`.
        """
        value = self.item.value if self.item else None
        if isinstance(value, kind) and (kind is bool or not isinstance(value, bool)):
            return value
        if self.item is not None and self.item.left_empty and not self.path.endswith("]"):
            _empty(self)
        elif self.item is not None:
            self.problem(N_("This must be {wanted}."), N_("Correct the value."), code="type", wanted=Word(expected))
        return otherwise


def _empty(cursor: Cursor) -> None:
    """Log that a key has no value."""
    rule = N_("There is nothing after “{key}”.")
    remedy = N_("Enter a value. If it is optional, you can delete the line.")
    cursor.problem(rule, remedy, code="empty", key=cursor.path.rpartition(".")[2])


def _wrong_length(cursor: Cursor, longest: int) -> None:
    """Log that a text is empty or too long."""
    rule = N_("The text must have 1 to {longest} characters.")
    remedy = N_("Enter some text, or make it shorter.")
    cursor.problem(rule, remedy, code="text_length", longest=longest)


def _out_of_bounds(cursor: Cursor, number: int, least: int, most: int) -> None:
    """Log that a number is out of range."""
    rule = N_("“{number}” is out of range.")
    remedy = N_("Enter a whole number from {least} to {most}.")
    cursor.problem(rule, remedy, code="number_bounds", number=number, least=least, most=most)


def _quoted(cursor: Cursor, number: str) -> None:
    """Log that a number is in quotation marks."""
    rule = N_("“{number}” is text here, not a number.")
    remedy = N_("Remove the quotation marks.")
    cursor.problem(rule, remedy, code="type", number=number)


def _unlisted(cursor: Cursor, name: str, known: Collection[str], rule: str, code: str) -> None:
    """Log that `name` is not among `known`, and suggest the most similar known name."""
    if cursor.log.full:
        return  # Searching for a similar name is slow, and the problem would be dropped anyway.
    near = find_nearest(name, known)
    cursor.problem(rule, choose_remedy(near, known), code=code, name=name, near=near, known=list(known))


def read_file[T](path: Path, read: Callable[[Cursor], T | None], refusal: type[FileRefused]) -> T:
    """Parse a YAML rule file with `read`. If it has problems, raise `refusal` with the line and path of each."""
    log = ProblemLog(str(path), kind=refusal.kind)
    item = read_yaml(path, log)
    result = read(Cursor(item, "", log)) if item else None
    if result is None or log.problems:
        raise refusal(log.file, log.sorted())
    return result
