"""Lay a scheme out as tables whose cells can be edited, and compare it with another version cell by cell."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from operator import attrgetter

from django.utils.functional import cached_property
from django.utils.translation import get_language, gettext, pgettext

from taizhang.core.rule_files.yaml_syntax import Problem
from taizhang.domain.assessments.schemefile.file import DEFAULT_FEWEST, DEFAULT_OBJECTION_DAYS
from taizhang.domain.assessments.schemefile.leaves import MEMBERS, NO_CAP
from taizhang.web.assessments.schemes import labels
from taizhang.web.assessments.schemes.content import Content, SchemeLine, entries, named, shared, trees, value_at

HEADING_KEYS = ("title.zh", "title.en", "valid_to", "fewest", "objection_days")
NOTE_KEYS = ("note.zh", "note.en")
NAME_KEYS = ("name.zh", "name.en", "clause")
ENTRY_KEYS = {"bands": ("from", "share", "name.zh", "name.en"), "vetoes": ("grade", "name.zh", "name.en", "measure")}
CELL_KEYS = ("weight", "from", "share", "grade")  # edited in the table itself; the others are behind “More”
CAP_KEYS = ("most", "most_bonus", "most_deducted")
DEFAULT_VALUES = {"fewest": str(DEFAULT_FEWEST), "objection_days": str(DEFAULT_OBJECTION_DAYS)}
WHOLE = 100  # what the weights of a group add up to, unless it names another sum
NUMBER = re.compile(r"\d+(?:\.\d+)?")
QUOTED_CODE = re.compile(r"(?<=“)[\w-]+(?=”)")


@dataclass(slots=True)
class SheetInput:
    """A value of a scheme as an input. `identity` finds the same value in another version, wherever it stands there."""

    path: str
    identity: str
    key: str
    text: str
    options: labels.Choices
    was: str | None = None  # in words, if the other version has another value
    wrong: list[str] = field(default_factory=list)

    @property
    def name(self) -> str:
        """Its name in the form."""
        return f"at:{self.path}"

    @property
    def id(self) -> str:
        """Its HTML id."""
        return anchor_id(self.identity)

    @property
    def label(self) -> str:
        """What it is called within its row."""
        return labels.key_label(self.key)

    @property
    def placeholder(self) -> str:
        """The value that applies while nothing is typed."""
        return DEFAULT_VALUES.get(self.key, "")

    @property
    def is_cell(self) -> bool:
        """Whether it stands in the table itself."""
        return self.key in CELL_KEYS

    @property
    def is_cap(self) -> bool:
        """Whether it may say that there is no cap."""
        return self.key in CAP_KEYS

    @property
    def is_prose(self) -> bool:
        """Whether it explains the scheme in sentences."""
        return self.key in ("clause", *NOTE_KEYS)

    def describe(self) -> str:
        """Return its value in words."""
        return dict(self.options).get(self.text, self.text) or self.placeholder or "—"


@dataclass(slots=True)
class SheetRow:
    """A row of a table: an indicator, a grade, a veto, or the heading of the scheme."""

    line: SchemeLine
    inputs: list[SheetInput]
    is_new: bool = False
    wrong: list[str] = field(default_factory=list)
    parts: list["SheetRow"] = field(default_factory=list)

    @property
    def id(self) -> str:
        """Its HTML id."""
        return anchor_id(self.line.identity)

    @property
    def cells(self) -> list[SheetInput]:
        """The inputs that stand in the table."""
        return [one for one in self.inputs if one.is_cell]

    @property
    def more(self) -> list[SheetInput]:
        """The inputs behind “More”."""
        return [one for one in self.inputs if not one.is_cell]

    @property
    def total(self) -> int | None:
        """The sum of its parts' weights, if that must come to a whole."""
        if self.line.kind not in ("weighted", "institutions"):
            return None
        weights = (part.line.node.get("weight") for part in self.parts)
        return sum(weight for weight in weights if isinstance(weight, int))

    @property
    def missing(self) -> int:
        """What the weights lack to make the whole; negative if they exceed it."""
        whole = self.line.node.get("of")
        return (whole if isinstance(whole, int) else WHOLE) - (self.total or 0)


@dataclass(frozen=True, slots=True)
class SchemeDifference:
    """One thing that differs: of what, which part of it, as the one says it and as the other does."""

    of: str
    part: str
    today: str
    then: str


class Sheet:
    """The content of a scheme as rows, with its problems, and with what differs from another version."""

    def __init__(self, content: Content, today: Content | None = None, problems: Sequence[Problem] = ()) -> None:
        self.content = content
        self.rows: dict[str, SheetRow] = {}  # by identity
        self._paths: set[str] = set()
        self._changed: list[SheetInput] = []
        minimum = () if content.get("judges") == MEMBERS else ("fewest_duties",)
        keys = HEADING_KEYS + minimum + (NOTE_KEYS if content.get("note") else ())
        self.heading = self._add_row(SchemeLine("", "scheme", 0, {"name": content.get("title")}, "", keys))
        self.trees = [(labels.categories(codes), self._add_rows(lines)) for codes, lines in trees(content)]
        self.shared = self._add_rows(shared(content))
        self.bands, self.vetoes = (self._add_rows(list(self._list_entries(key))) for key in ENTRY_KEYS)
        self.differences = list(dict.fromkeys(self._compare(Sheet(today)))) if today else []
        firsts = (next(same) for _path, same in groupby(problems, attrgetter("path")))  # the others follow from it
        self.problems = list(dict.fromkeys(self._place(problem) for problem in firsts))

    @cached_property
    def measures(self) -> dict[str, str]:
        """The names of what a part may read."""
        return dict(labels.list_measures(self.content))

    def list_inputs(self) -> Iterator[tuple[str, SheetInput]]:
        """Yield every input with a label that names its row too."""
        return ((f"{row.line.name()} · {one.label}", one) for row in self.rows.values() for one in row.inputs)

    def grows(self) -> set[str]:
        """Return the lists that accept new entries."""
        return {path for row in self.rows.values() for path in row.line.grows} | set(ENTRY_KEYS)

    def list_outdated(self, row: SheetRow) -> list[SheetInput]:
        """List the unchanged sentences of a row that still name a number that was changed in it or below it."""
        above = "" if row is self.heading else row.line.identity
        changed = (one for one in self._changed if one.identity.startswith(above))
        numbers = {one.was for one in changed}
        texts = (one for one in row.inputs if one.is_prose and one.was is None)
        return [one for one in texts if numbers.intersection(NUMBER.findall(one.text))]

    def _list_entries(self, key: str) -> Iterator[SchemeLine]:
        for number, entry in enumerate(entries(self.content, key)):
            yield SchemeLine(f"{key}[{number}]", f"{key}/{entry.get('code')}", 0, entry, key, ENTRY_KEYS[key], (), key)

    def _add_rows(self, lines: Sequence[SchemeLine]) -> list[SheetRow]:
        """Add the rows of some lines, each to the row above it; return those at the top."""
        rows = [self._add_row(line) for line in lines]
        for row in rows:
            if row.line.depth:
                self.rows[row.line.identity.rpartition("/")[0]].parts.append(row)
        return [row for row in rows if not row.line.depth]

    def _add_row(self, line: SchemeLine) -> SheetRow:
        has_name = line.kind not in ("", "institution", "use", *ENTRY_KEYS)
        name_keys = NAME_KEYS if has_name else ()
        keys = [key for key in (*line.keys, *name_keys) if get_language() == "en" or not key.endswith(".en")]
        inputs = [self._build_input(line, key) for key in keys]
        self.rows[line.identity] = row = SheetRow(line, [one for one in inputs if one.path not in self._paths])
        self._paths.update(one.path for one in inputs)  # the pack's weights may stand in several trees
        return row

    def _build_input(self, line: SchemeLine, key: str) -> SheetInput:
        path = f"{line.path}.{key}".lstrip(".")
        key = "weight" if line.kind == "institution" else key  # which may be stored under the institution's code
        value = value_at(self.content, path)
        text = "" if value is None else gettext("no cap") if value == NO_CAP and key in CAP_KEYS else str(value)
        return SheetInput(path, f"{line.identity}.{key}", key, text, labels.list_options(self.content, key, text))

    def _compare(self, before: "Sheet") -> Iterator[SchemeDifference]:
        """Mark what differs from another sheet, and yield it."""
        for identity, row in self.rows.items():
            old = before.rows.get(identity)
            name = row.line.name()
            kind = labels.kind(row.line)
            if old is None:
                row.is_new = True
                yield SchemeDifference(name, kind, "—", pgettext("scheme", "new"))
                continue
            if old.line.kind != row.line.kind:
                yield SchemeDifference(name, gettext("scoring method"), labels.kind(old.line), kind)
            old_inputs = {one.key: one for one in old.inputs}
            for one in row.inputs:
                if one.key in old_inputs and old_inputs[one.key].text != one.text:
                    one.was = old_inputs[one.key].describe()
                    self._changed.append(one)
                    yield SchemeDifference(name, one.label, one.was, one.describe())
        for line in (row.line for identity, row in before.rows.items() if identity not in self.rows):
            yield SchemeDifference(line.name(), labels.kind(line), gettext("in it"), gettext("dropped"))

    def _place(self, problem: Problem) -> tuple[str, str, str]:
        """Note a problem at its input, or else its row; return that place's id and name, and the sentence."""
        names = {key: str(label) for key, label in labels.KEY_LABELS.items()}
        names |= {str(band.get("code")): named(band) for band in entries(self.content, "bands")}
        sentence = QUOTED_CODE.sub(lambda code: names.get(code[0], code[0]), problem.refused.sentence(gettext))
        for row in self.rows.values():
            for one in (one for one in row.inputs if one.path == problem.path):
                one.wrong.append(sentence)
                if one.is_cell:  # a cell is too narrow for a sentence
                    row.wrong.append(sentence)
                return one.id, row.line.name(), sentence
        around = (row for row in self.rows.values() if f"{problem.path}.".startswith(f"{row.line.path}."))
        row = max(around, key=lambda row: (len(row.line.path), row.total is not None), default=self.heading)
        if problem.refused.code.endswith("weights"):  # the row of the sum says so already
            return f"{row.id}-sum", row.line.name(), sentence
        row.wrong.append(sentence)
        return row.id, row.line.name(), sentence


def anchor_id(identity: str) -> str:
    """Return the HTML id of a row or an input."""
    return "at-" + re.sub(r"[^\w]+", "-", identity).strip("-")
