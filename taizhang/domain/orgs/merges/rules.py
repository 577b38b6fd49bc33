"""Declare what a merge or a withdrawal does to each column that may refer to a person.

An app does so in a file named `merging.py`. A test fails for a foreign key to a person, a UUID, an array of UUIDs or a
JSON value that no file declares.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cache
from typing import Any, NamedTuple, Protocol

from django.db.models import Model, QuerySet
from django.utils.module_loading import autodiscover_modules

from taizhang.domain.orgs.merges.merge import Merge, Undoing

Rule = Callable[[Merge], None]
UndoRule = Callable[[Undoing], None]
Columns = Mapping[type[Model], str]  # the names of fields, separated by spaces


class ColumnRule(Protocol):
    """A rule that knows its own columns, like those in `references.py`."""

    @property
    def columns(self) -> Columns:
        """The columns that it covers."""

    def __call__(self, merge: Merge) -> None:
        """Carry it out."""


class Events(NamedTuple):
    """Rows that can be read only while their organisation exists on the day in one of their columns."""

    what: str
    find: Callable[[], QuerySet[Any]]
    day: str


@dataclass(slots=True)
class Rules:
    """The rules of all apps, and the columns that they cover."""

    columns: set[tuple[type[Model], str]] = field(default_factory=set)
    merging: list[Rule] = field(default_factory=list)
    after_merge: list[Rule] = field(default_factory=list)
    before_undo: list[UndoRule] = field(default_factory=list)
    after_undo: list[UndoRule] = field(default_factory=list)
    seats: list[type[Model]] = field(default_factory=list)
    events: list[Events] = field(default_factory=list)


_rules = Rules()


@cache
def load_rules() -> Rules:
    """Return the rules of all apps."""
    autodiscover_modules("merging")
    return _rules


def declare(*rules: ColumnRule) -> None:
    """Declare ready-made rules."""
    for rule in rules:
        merge_rule(rule.columns)(rule)


def declare_seat(model: type[Model]) -> None:
    """Declare a dated table that gives its person rights, which only a user above its organisation may then merge."""
    _rules.seats.append(model)


def declare_events(what: str, find: Callable[[], QuerySet[Any]], day: str) -> None:
    """Declare rows before whose day their organisation can be neither merged nor closed."""
    _rules.events.append(Events(what, find, day))


def merge_rule(columns: Columns) -> Callable[[Rule], Rule]:
    """Mark a function that merges some columns. It writes through the journal, so that it can be undone."""

    def register(rule: Rule) -> Rule:
        leave_unchanged(columns)
        _rules.merging.append(rule)
        return rule

    return register


def leave_unchanged(columns: Columns) -> None:
    """Declare columns that may name the duplicate afterwards, because they record what was so at the time."""
    _rules.columns.update((model, name) for model, names in columns.items() for name in names.split())


def name_no_person(columns: Columns) -> None:
    """Declare columns that never hold the identifier of a person."""
    leave_unchanged(columns)


def after_merge(rule: Rule) -> Rule:
    """Mark a function that runs when all rows have moved."""
    _rules.after_merge.append(rule)
    return rule


def before_undo(rule: UndoRule) -> UndoRule:
    """Mark a function that refuses to undo a merge when something of its app has happened since."""
    _rules.before_undo.append(rule)
    return rule


def after_undo(rule: UndoRule) -> UndoRule:
    """Mark a function that undoes what the journal cannot."""
    _rules.after_undo.append(rule)
    return rule
