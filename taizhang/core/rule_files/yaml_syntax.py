"""Read YAML with its line numbers, and collect the problems of a file."""

from __future__ import annotations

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
_START = r"\s*(?:-\s+)*"
_COLON = re.compile(rf"{_START}(?:[{{].*?)?([A-Za-z_][\w-]*)\s*：")
_COMMA = re.compile(r".*[{\[].*，\s*([A-Za-z_][\w-]*)\s*:")
_WIDE = re.compile(r"[ -]*(\u3000)")
_INNER = re.compile(r".*?\b([A-Za-z_][\w-]*):\s+[^\s\"'\[{,}|>][^\"',}]*:(?:\s|$)")
_TIGHT = re.compile(rf"{_START}([A-Za-z_][\w-]*):[^\s:/]")
LARGEST = 1_000_000
DEEPEST = 24
_RESOLVER = yaml.resolver.Resolver()
_TAGS = "tag:yaml.org,2002:"
_CONTROL = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]")
_FULL_WIDTH_DIGITS = frozenset("０１２３４５６７８９")
_NUMBER = re.compile(r"[-+]?(0|[1-9][0-9]{0,17})")
Plain = None | bool | int | str | list[Any] | dict[str, Any]


@dataclass(frozen=True)
class Problem:
    """One problem: its place (line 0: no line of its own) and the refusal that explains it."""

    file: str
    line: int
    path: str
    refused: Refused

    @property
    def message(self) -> str:
        """The sentence in English, without its place."""
        return self.refused.sentence()

    @property
    def code(self) -> str:
        """The refusal's code, such as `pack.unknown_key`."""
        return self.refused.code

    def sentence(self, translate: Callable[[str], str] = str) -> str:
        """`file:line: path: sentence` in the language of the translation."""
        place = f"{self.file}:{self.line}" if self.line else self.file
        return ": ".join(part for part in (place, self.path, self.refused.sentence(translate)) if part)

    def plain(self, translate: Callable[[str], str] = str) -> dict[str, str | int]:
        """Return the problem for programs."""
        message = self.refused.sentence(translate)
        return {"file": self.file, "line": self.line, "path": self.path, "code": self.code, "message": message}

    def __str__(self) -> str:
        return self.sentence()


class FileRefused(Refused):
    """A file of rules that cannot be used, with every problem found in it."""

    heading = ""
    kind = ""

    def __init__(self, file: str, problems: Sequence[Problem]) -> None:
        super().__init__(self.heading, "", code=f"{self.kind}.problems", file=file, count=len(problems))
        self.problems = tuple(problems)

    def sentence(self, translate: Callable[[str], str] = str) -> str:
        """Return the problems, one on a line, under their heading."""
        return "\n".join([super().sentence(translate), *(problem.sentence(translate) for problem in self.problems)])


@dataclass
class ProblemLog:
    """Collects problems instead of stopping at the first; `kind` begins their codes."""

    file: str
    kind: str = field(kw_only=True)
    problems: list[Problem] = field(default_factory=list)
    _noted: set[tuple[int, str, str]] = field(default_factory=set, repr=False)

    @property
    def full(self) -> bool:
        """Whether there are too many problems to read: it is another file, or one mistake repeated."""
        return len(self.problems) >= MOST_PROBLEMS

    def add(self, line: int, path: str, refused: Refused) -> None:
        """Note a problem, once for a line and path."""
        problem = Problem(self.file, line, path, refused)
        key = (line, path, problem.message)
        if key not in self._noted and not self.full:
            self._noted.add(key)
            self.problems.append(problem)

    def say(self, line: int, path: str, rule: str, remedy: str, *, code: str, **values: Any) -> None:
        """Note a problem given as text."""
        self.add(line, path, Refused(rule, remedy, code=f"{self.kind}.{code}", **values))

    def sorted(self) -> list[Problem]:
        """Return the problems in the order of the file; a very long list ends with a note that there are more."""
        problems = sorted(self.problems, key=lambda problem: problem.line)
        if self.full:
            rule = N_("There are more problems than these.")
            remedy = N_("Check that it is the right file.")
            problems.append(Problem(self.file, 0, "", Refused(rule, remedy, code=f"{self.kind}.more")))
        return problems


def explain_yaml_error(error: Any, text: str, log: ProblemLog) -> None:
    """Note the parser's error: the mistake on its line or the one before, else the line alone."""
    context_mark = error.context_mark
    problem_mark = error.problem_mark or error.context_mark
    line = problem_mark.line + 1 if problem_mark else 0
    if context_mark and "quoted scalar" in str(error.context):
        rule = N_("The quotation marks opened on this line are not closed.")
        remedy = N_("Close them.")
        log.say(context_mark.line + 1, "", rule, remedy, code="syntax")
    elif not any(slip(text, log, near=line) for slip in (note_wide_colons, _commas, _wide, _inner, _tight)):
        rule = N_("This line cannot be read as YAML.")
        remedy = N_("Check the indentation, colons, quotation marks and brackets on this line and the line before.")
        log.say(line, "", rule, remedy, code="syntax")


def note_wide_colons(text: str, log: ProblemLog, near: int = 0) -> bool:
    """Note every key with a full-width colon, if there is one near a line (0: anywhere)."""
    found = _found(_COLON, text)
    if not any(near in (0, line, line + 1) for line in found):
        return False
    for line, key in found.items():
        rule = N_("The colon after “{key}” is full-width.")
        remedy = N_("Use a half-width colon and a space.")
        log.say(line, "", rule, remedy, code="colon", key=key)
    return True


def _commas(text: str, log: ProblemLog, near: int) -> bool:
    key = _found(_COMMA, text).get(near)
    if key:
        rule = N_("The comma before “{key}” is full-width.")
        remedy = N_("Use a half-width comma and a space.")
        log.say(near, "", rule, remedy, code="comma", key=key)
    return bool(key)


def _wide(text: str, log: ProblemLog, near: int) -> bool:
    line = max((line for line in _found(_WIDE, text) if line <= near), default=0)  # the parser may stumble later
    if line:
        rule = N_("This line begins with a full-width space.")
        remedy = N_("Use half-width spaces, two for each level.")
        log.say(line, "", rule, remedy, code="wide_space")
    return bool(line)


def _inner(text: str, log: ProblemLog, near: int) -> bool:
    key = _found(_INNER, text).get(near)
    if key:
        rule = N_("The text of “{key}” contains a colon followed by a space.")
        remedy = N_("Put the text in quotation marks.")
        log.say(near, "", rule, remedy, code="inner_colon", key=key)
    return bool(key)


def _tight(text: str, log: ProblemLog, near: int) -> bool:
    found = _found(_TIGHT, text)
    line = next((line for line in (near, near - 1) if line in found), 0)
    if line:
        rule = N_("There is no space after the colon of “{key}”.")
        remedy = N_("Type it.")
        log.say(line, "", rule, remedy, code="space", key=found[line])
    return bool(line)


def _found(pattern: re.Pattern[str], text: str) -> dict[int, str]:
    """Return the keys with a mistake, by their lines."""
    lines = enumerate(text.split("\n"), 1)
    return {number: match[1] for number, line in lines if (match := pattern.match(line))}


@dataclass(frozen=True)
class YamlItem:
    """A value of the file and the line of it or of its key."""

    value: bool | int | str | list[YamlItem] | dict[str, YamlItem] | None
    line: int = 0
    left_empty: bool = False  # nothing follows the colon, not even "null"

    @classmethod
    def of(cls, plain: object) -> YamlItem:
        """Create an item from stored content, which has no lines."""
        if isinstance(plain, Mapping):
            return cls({str(key): cls.of(value) for key, value in plain.items()})
        if isinstance(plain, list | tuple):
            return cls([cls.of(value) for value in plain])
        return cls(plain if isinstance(plain, bool | int | str) else None)

    def plain(self) -> Plain:
        """Return the value without its lines, as it is stored."""
        if isinstance(self.value, dict):
            return {key: item.plain() for key, item in self.value.items()}
        if isinstance(self.value, list):
            return [item.plain() for item in self.value]
        return self.value


def read_yaml(path: Path, log: ProblemLog) -> YamlItem | None:
    """Parse a file; note the problem and return None when it is not YAML that a file of rules may use."""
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
    """Parse the bytes of a file, likewise."""
    text = _text(raw, log)
    if text is None or not _indented_with_spaces(text, log):
        return None
    try:
        item = _Builder(yaml.parse(text, Loader=SAFE_LOADER), log).document()
        if isinstance(item.value, str):
            note_wide_colons(text, log)
        return (
            None if any(problem.code.endswith(".colon") for problem in log.problems) else item
        )  # the rest follows from it
    except yaml.MarkedYAMLError as error:
        explain_yaml_error(error, text, log)
    except _Stopped as stopped:
        log.add(stopped.line, "", stopped.refused)
    return None


def _text(raw: bytes, log: ProblemLog) -> str | None:
    """Decode these bytes; note when they are too many or not text."""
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
    return text.replace("\xa0", " ").replace(":\u3000", ": ")  # spaces of web pages and of a Chinese keyboard


def _indented_with_spaces(text: str, log: ProblemLog) -> bool:
    """Check that no line is indented with a tab, which YAML does not allow."""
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
    """Reading cannot go on from this line."""

    def __init__(self, line: int, refused: Refused) -> None:
        super().__init__(line, refused)
        self.line = line
        self.refused = refused


class _Builder:
    """Builds items from the events of the YAML parser."""

    def __init__(self, events: Iterator[Any], log: ProblemLog) -> None:
        self._events = (event for event in events if not isinstance(event, yaml.StreamStartEvent))
        self._log = log

    def document(self) -> YamlItem:
        """Return the one document of the file."""
        first = next(self._events)
        if isinstance(first, yaml.StreamEndEvent):
            return YamlItem(None, 1)
        item = self._item(next(self._events), "", 0)
        next(self._events)  # the end of the document
        after = next(self._events)
        if isinstance(after, yaml.DocumentStartEvent):
            rule = N_("A rules file can only contain one document. A second one begins here.")
            raise self._stopped(after, rule, N_("Save it as a separate file."), "documents")
        return item

    def _item(self, event: Any, path: str, depth: int) -> YamlItem:
        """Build the item that begins with this event."""
        self._check(event, depth)
        line = event.start_mark.line + 1
        if isinstance(event, yaml.MappingStartEvent):
            return YamlItem(self._mapping(path, depth), line)
        if isinstance(event, yaml.SequenceStartEvent):
            return YamlItem(self._list(path, depth), line)
        return YamlItem(_scalar(event), line, left_empty=event.implicit[0] and event.value == "")

    def _mapping(self, path: str, depth: int) -> dict[str, YamlItem]:
        """Build the entries of a mapping; each takes the line of its key."""
        entries: dict[str, YamlItem] = {}
        while not isinstance(key := next(self._events), yaml.MappingEndEvent):
            line = key.start_mark.line + 1
            if not isinstance(key, yaml.ScalarEvent):
                raise self._stopped(key, N_("A key must be a single word."), N_("Do not use brackets."), "key")
            self._check(key, depth)
            below = f"{path}.{key.value}" if path else key.value
            value = self._item(next(self._events), below, depth + 1)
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
        """Build the entries of a list."""
        entries: list[YamlItem] = []
        while not isinstance(event := next(self._events), yaml.SequenceEndEvent):
            entries.append(self._item(event, f"{path}[{len(entries)}]", depth + 1))
        return entries

    def _check(self, event: Any, depth: int) -> None:
        """Refuse what YAML allows and a file of rules does not need."""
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
    """Return the plain value of a scalar; all but numbers, true, false and null stays text, dates too."""
    text = str(event.value)
    if event.implicit[0] and text[:1] in _FULL_WIDTH_DIGITS and text.isdecimal():
        text = unicodedata.normalize("NFKC", text)
    tag = _RESOLVER.resolve(yaml.ScalarNode, text, event.implicit)  # type: ignore[no-untyped-call]
    if tag == f"{_TAGS}null":
        return None
    if tag == f"{_TAGS}bool" and text.lower() in ("true", "false"):
        return text.lower() == "true"
    if tag == f"{_TAGS}int" and _NUMBER.fullmatch(text):
        return int(text)
    return text
