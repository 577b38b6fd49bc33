"""Read YAML with its line numbers, and collect the problems of a file.

`read_yaml` and `parse_yaml` are the entries. They decode the text, and `_Builder` turns PyYAML's events into a tree of
`YamlItem`. Problems are added to a `ProblemLog` instead of being raised. After a syntax error, `explain_yaml_error`
looks for common typing mistakes, such as the full-width ("wide") punctuation of Chinese keyboards.
"""

import re
import unicodedata
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import yaml

from taizhang.core.rule_files.yaml_files import SAFE_LOADER
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.file_formats.files import decode_text

MOST_PROBLEMS = 1_000
# The following patterns find typing mistakes in a line. Group 1 is the key concerned, except in `_WIDE`. `_START` skips
# the indentation and the dashes of list items.
_START = r"\s*(?:-\s+)*"
# A full-width colon follows a key, as in `name：x`.
_COLON = re.compile(rf"{_START}(?:[{{].*?)?([A-Za-z_][\w-]*)\s*：")
# A full-width comma precedes a key inside brackets, as in `{a: 1，b: 2}`.
_COMMA = re.compile(r".*[{\[].*，\s*([A-Za-z_][\w-]*)\s*:")
# The indentation has a full-width space.
_WIDE = re.compile(r"[ -]*(\u3000)")
# An unquoted text has a colon of its own, as in `note: see: below`.
_INNER = re.compile(r".*?\b([A-Za-z_][\w-]*):\s+[^\s\"'\[{,}|>][^\"',}]*:(?:\s|$)")
# No space follows the colon of a key, as in `name:x`.
_TIGHT = re.compile(rf"{_START}([A-Za-z_][\w-]*):[^\s:/]")
# The largest file in bytes, and the deepest nesting.
LARGEST = 1_000_000
DEEPEST = 24
_RESOLVER = yaml.resolver.Resolver()
_TAGS = "tag:yaml.org,2002:"
_CONTROL = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]")
_FULL_WIDTH_DIGITS = frozenset("０１２３４５６７８９")
# Only plain decimal integers are numbers. YAML would also read 010 as octal, and 12:30 as 750.
_NUMBER = re.compile(r"[-+]?(0|[1-9][0-9]{0,17})")
Plain = None | bool | int | str | list[Any] | dict[str, Any]


@dataclass(frozen=True)
class Problem:
    """A problem in a rule file: its location and the refusal that explains it. `line` is 0 if it has no line."""

    file: str
    line: int
    path: str
    refused: Refused

    @property
    def message(self) -> str:
        """The problem's message in English, without its location."""
        return self.refused.sentence()

    @property
    def code(self) -> str:
        """The refusal's code, such as `pack.unknown_key`."""
        return self.refused.code

    def sentence(self, translate: Callable[[str], str] = str) -> str:
        """Format the problem as `file:line: path: message`, translating the message with `translate`."""
        location = f"{self.file}:{self.line}" if self.line else self.file
        return ": ".join(part for part in (location, self.path, self.refused.sentence(translate)) if part)

    def plain(self, translate: Callable[[str], str] = str) -> dict[str, str | int]:
        """Return the problem as a dict for JSON output."""
        message = self.refused.sentence(translate)
        return {"file": self.file, "line": self.line, "path": self.path, "code": self.code, "message": message}

    def __str__(self) -> str:
        return self.sentence()


class FileRefused(Refused):
    """The refusal of a rule file, which lists every problem found in it."""

    heading = ""
    kind = ""

    def __init__(self, file: str, problems: Sequence[Problem]) -> None:
        super().__init__(self.heading, "", code=f"{self.kind}.problems", file=file, count=len(problems))
        self.problems = tuple(problems)

    def sentence(self, translate: Callable[[str], str] = str) -> str:
        """Return the heading followed by the problems, one on each line."""
        return "\n".join([super().sentence(translate), *(problem.sentence(translate) for problem in self.problems)])


@dataclass
class ProblemLog:
    """A collector of all problems in one rule file. `kind` is the prefix of their codes."""

    file: str
    kind: str = field(kw_only=True)
    problems: list[Problem] = field(default_factory=list)
    _noted: set[tuple[int, str, str]] = field(default_factory=set, repr=False)

    @property
    def full(self) -> bool:
        """Whether the log has reached MOST_PROBLEMS, which suggests a wrong file or one repeated mistake."""
        return len(self.problems) >= MOST_PROBLEMS

    def add(self, line: int, path: str, refused: Refused) -> None:
        """Log a problem, unless the log is full or has the same message for this line and path."""
        problem = Problem(self.file, line, path, refused)
        key = (line, path, problem.message)
        if key not in self._noted and not self.full:
            self._noted.add(key)
            self.problems.append(problem)

    def say(self, line: int, path: str, rule: str, remedy: str, *, code: str, **values: Any) -> None:
        """Log a problem, building its refusal from the texts `rule` and `remedy`."""
        self.add(line, path, Refused(rule, remedy, code=f"{self.kind}.{code}", **values))

    def sorted(self) -> list[Problem]:
        """Return the problems in the order of their lines. A full log ends with a note that there are more."""
        problems = sorted(self.problems, key=lambda problem: problem.line)
        if self.full:
            rule = N_("There are more problems than these.")
            remedy = N_("Check that it is the right file.")
            problems.append(Problem(self.file, 0, "", Refused(rule, remedy, code=f"{self.kind}.more")))
        return problems


def explain_yaml_error(error: Any, text: str, log: ProblemLog) -> None:
    """Log a YAML syntax error, naming the typing mistake behind it if a common one is recognised."""
    context_mark = error.context_mark
    problem_mark = error.problem_mark or error.context_mark
    # PyYAML counts lines from 0.
    line = problem_mark.line + 1 if problem_mark else 0
    # An unclosed quotation is noticed much later, so the line on which it was opened is reported. Other errors are
    # explained by the first check that finds a mistake.
    if context_mark and "quoted scalar" in str(error.context):
        rule = N_("The quotation marks opened on this line are not closed.")
        remedy = N_("Close them.")
        log.say(context_mark.line + 1, "", rule, remedy, code="syntax")
    elif not any(
        check(text, log, near=line)
        for check in (note_wide_colons, _note_wide_comma, _note_wide_indent, _note_colon_in_text, _note_missing_space)
    ):
        rule = N_("This line cannot be read as YAML.")
        remedy = N_("Check the indentation, colons, quotation marks and brackets on this line and the line before.")
        log.say(line, "", rule, remedy, code="syntax")


def note_wide_colons(text: str, log: ProblemLog, near: int = 0) -> bool:
    """Log every YAML key that is followed by a full-width (Chinese) colon, and return whether any was logged.

    If `near` is a line number, nothing is logged unless that line or the one before it has such a colon.
    """
    keys_by_line = _match_lines(_COLON, text)
    if not any(near in (0, line, line + 1) for line in keys_by_line):
        return False
    for line, key in keys_by_line.items():
        rule = N_("The colon after “{key}” is full-width.")
        remedy = N_("Use a half-width colon and a space.")
        log.say(line, "", rule, remedy, code="colon", key=key)
    return True


def _note_wide_comma(text: str, log: ProblemLog, near: int) -> bool:
    key = _match_lines(_COMMA, text).get(near)
    if key:
        rule = N_("The comma before “{key}” is full-width.")
        remedy = N_("Use a half-width comma and a space.")
        log.say(near, "", rule, remedy, code="comma", key=key)
    return bool(key)


def _note_wide_indent(text: str, log: ProblemLog, near: int) -> bool:
    # The parser may fail only on a later line.
    line = max((line for line in _match_lines(_WIDE, text) if line <= near), default=0)
    if line:
        rule = N_("This line begins with a full-width space.")
        remedy = N_("Use half-width spaces, two for each level.")
        log.say(line, "", rule, remedy, code="wide_space")
    return bool(line)


def _note_colon_in_text(text: str, log: ProblemLog, near: int) -> bool:
    key = _match_lines(_INNER, text).get(near)
    if key:
        rule = N_("The text of “{key}” contains a colon followed by a space.")
        remedy = N_("Put the text in quotation marks.")
        log.say(near, "", rule, remedy, code="inner_colon", key=key)
    return bool(key)


def _note_missing_space(text: str, log: ProblemLog, near: int) -> bool:
    keys_by_line = _match_lines(_TIGHT, text)
    line = next((line for line in (near, near - 1) if line in keys_by_line), 0)
    if line:
        rule = N_("There is no space after the colon of “{key}”.")
        remedy = N_("Type it.")
        log.say(line, "", rule, remedy, code="space", key=keys_by_line[line])
    return bool(line)


def _match_lines(pattern: re.Pattern[str], text: str) -> dict[int, str]:
    """Return the first group of `pattern` for each line of `text` that matches it, keyed by line number."""
    lines = enumerate(text.split("\n"), 1)
    return {number: match[1] for number, line in lines if (match := pattern.match(line))}


@dataclass(frozen=True)
class YamlItem:
    """A value in a YAML file, with its line number. A value in a mapping has the line number of its key."""

    value: bool | int | str | list[YamlItem] | dict[str, YamlItem] | None
    line: int = 0
    left_empty: bool = False  # True if nothing follows the colon, not even "null".

    @classmethod
    def of(cls, plain: object) -> YamlItem:
        """Build an item from plain stored data, which has no line numbers."""
        if isinstance(plain, Mapping):
            return cls({str(key): cls.of(value) for key, value in plain.items()})
        if isinstance(plain, list | tuple):
            return cls([cls.of(value) for value in plain])
        return cls(plain if isinstance(plain, bool | int | str) else None)

    def plain(self) -> Plain:
        """Return the value as plain Python data, without line numbers."""
        if isinstance(self.value, dict):
            return {key: item.plain() for key, item in self.value.items()}
        if isinstance(self.value, list):
            return [item.plain() for item in self.value]
        return self.value


def read_yaml(path: Path, log: ProblemLog) -> YamlItem | None:
    """Read and parse a rule file. If it is unreadable or not acceptable YAML, log why and return None."""
    try:
        with path.open("rb") as stream:
            raw = stream.read(LARGEST + 1)
    except OSError:
        log.say(
            0,
            "",
            N_("The file cannot be read."),
            N_("Check the file name and your permission to read it."),
            code="unreadable",
        )
        return None
    return parse_yaml(raw, log)


def parse_yaml(raw: bytes, log: ProblemLog) -> YamlItem | None:
    """Parse the bytes of a rule file. If they are not acceptable YAML, log why and return None."""
    text = _text(raw, log)
    if text is None or not _indented_with_spaces(text, log):
        return None
    try:
        item = _Builder(yaml.parse(text, Loader=SAFE_LOADER), log).document()
    except yaml.MarkedYAMLError as error:
        explain_yaml_error(error, text, log)
        return None
    except _Stopped as stopped:
        log.add(stopped.line, "", stopped.refused)
        return None

    # YAML reads a file in which all colons are full-width as one long string.
    if isinstance(item.value, str):
        note_wide_colons(text, log)
    # After a full-width colon, all further problems would only be its consequences.
    has_wide_colon = any(problem.code.endswith(".colon") for problem in log.problems)
    return None if has_wide_colon else item


def _text(raw: bytes, log: ProblemLog) -> str | None:
    """Decode the bytes of a rule file. If the file is too large or not text, log that and return None."""
    if len(raw) > LARGEST:
        log.say(
            0,
            "",
            N_("A rules file can be at most {limit} bytes. This one is larger."),
            N_("Check that it is the right file."),
            code="too_large",
            limit=LARGEST,
        )
        return None
    text = decode_text(raw)
    if text is None or _CONTROL.search(text):
        log.say(0, "", N_("This is not a text file."), N_("Check that it is the right file."), code="binary")
        return None
    # Replace the special spaces that come from web pages and Chinese keyboards.
    return text.replace("\xa0", " ").replace(":\u3000", ": ")


def _indented_with_spaces(text: str, log: ProblemLog) -> bool:
    """Log each line that is indented with a tab, which YAML forbids, and return whether there is none."""
    # The slice is the line's leading white space, which is all of a blank line.
    lines = [number for number, line in enumerate(text.split("\n"), 1) if "\t" in line[: -len(line.lstrip()) or None]]
    for number in lines:
        log.say(
            number,
            "",
            N_("This line is indented with a tab."),
            N_("Indent with spaces, two for each level."),
            code="tab",
        )
    return not lines


class _Stopped(Exception):
    """Raised when a problem on `line` makes further parsing impossible."""

    def __init__(self, line: int, refused: Refused) -> None:
        super().__init__(line, refused)
        self.line = line
        self.refused = refused


class _Builder:
    """A builder of a tree of `YamlItem` from the events of PyYAML's parser."""

    def __init__(self, events: Iterator[Any], log: ProblemLog) -> None:
        self._events = (event for event in events if not isinstance(event, yaml.StreamStartEvent))
        self._log = log

    def document(self) -> YamlItem:
        """Build the root item of the file, and refuse a second YAML document."""
        first = next(self._events)
        if isinstance(first, yaml.StreamEndEvent):
            return YamlItem(None, 1)
        item = self._item(next(self._events), "", 0)
        next(self._events)  # Skip the event that ends the document.
        after = next(self._events)
        if isinstance(after, yaml.DocumentStartEvent):
            rule = N_("A rules file can only contain one document. A second one begins here.")
            raise self._stopped(after, rule, N_("Save it as a separate file."), "documents")
        return item

    def _item(self, event: Any, path: str, depth: int) -> YamlItem:
        """Build the mapping, list or scalar that begins with the parser's `event`."""
        self._check(event, depth)
        line = event.start_mark.line + 1
        if isinstance(event, yaml.MappingStartEvent):
            return YamlItem(self._mapping(path, depth), line)
        if isinstance(event, yaml.SequenceStartEvent):
            return YamlItem(self._list(path, depth), line)
        # `implicit[0]` is true for a scalar without quotation marks, so "" does not count as left empty.
        return YamlItem(_scalar(event), line, left_empty=event.implicit[0] and event.value == "")

    def _mapping(self, path: str, depth: int) -> dict[str, YamlItem]:
        """Build the entries of a YAML mapping, each with the line number of its key."""
        entries: dict[str, YamlItem] = {}
        while not isinstance(key := next(self._events), yaml.MappingEndEvent):
            line = key.start_mark.line + 1
            if not isinstance(key, yaml.ScalarEvent):
                raise self._stopped(key, N_("A key must be a single word."), N_("Do not use brackets."), "key")
            self._check(key, depth)
            below = f"{path}.{key.value}" if path else key.value
            value = self._item(next(self._events), below, depth + 1)
            # Inside braces, YAML reads `name：x` as one key without a value.
            if "：" in key.value and value.left_empty:
                rule = N_("The colon after “{key}” is full-width.")
                remedy = N_("Use a half-width colon and a space.")
                self._log.say(line, path, rule, remedy, code="colon", key=key.value.partition("：")[0])
            elif key.value in entries:
                rule = N_("The key “{key}” appears twice, first on line {first}.")
                remedy = N_("Keep one of them.")
                first = entries[key.value].line
                self._log.say(line, below, rule, remedy, code="duplicate_key", key=key.value, first=first)
            else:
                entries[key.value] = replace(value, line=line)
        return entries

    def _list(self, path: str, depth: int) -> list[YamlItem]:
        """Build the items of a YAML list from the next events."""
        entries: list[YamlItem] = []
        while not isinstance(event := next(self._events), yaml.SequenceEndEvent):
            entries.append(self._item(event, f"{path}[{len(entries)}]", depth + 1))
        return entries

    def _check(self, event: Any, depth: int) -> None:
        """Stop at YAML that rule files may not use: anchors, aliases, tags and very deep nesting."""
        if isinstance(event, yaml.AliasEvent) or getattr(event, "anchor", None):
            rule = N_("You cannot use anchors (&) or aliases (*) in a rules file.")
            raise self._stopped(event, rule, N_("Write the value in full."), "alias")
        if getattr(event, "tag", None) not in (None, "!"):
            raise self._stopped(event, N_("You cannot use tags (!) in a rules file."), N_("Remove the tag."), "tag")
        if depth > DEEPEST:
            rule = N_("The file is nested more than {limit} levels deep here.")
            raise self._stopped(event, rule, N_("Check the indentation and brackets."), "too_deep")

    def _stopped(self, event: Any, rule: str, remedy: str, code: str) -> _Stopped:
        refused = Refused(rule, remedy, code=f"{self._log.kind}.{code}", limit=DEEPEST)
        return _Stopped(event.start_mark.line + 1, refused)


def _scalar(event: Any) -> bool | int | str | None:
    """Convert a YAML scalar to an int, a bool or None. Everything else stays text, including dates."""
    text = str(event.value)
    # An unquoted number in full-width digits is read as a number too.
    if event.implicit[0] and text[:1] in _FULL_WIDTH_DIGITS and text.isdecimal():
        text = unicodedata.normalize("NFKC", text)
    tag = _RESOLVER.resolve(yaml.ScalarNode, text, event.implicit)
    if tag == f"{_TAGS}null":
        return None
    # YAML would also take yes, no, on and off for booleans. They stay text.
    if tag == f"{_TAGS}bool" and text.lower() in ("true", "false"):
        return text.lower() == "true"
    if tag == f"{_TAGS}int" and _NUMBER.fullmatch(text):
        return int(text)
    return text
