"""Lines that modules add to the homes and to other pages, such as that of a gathering or an organisation.

A module registers a source in its `extensions.py`. A source checks the user's rights and runs no query: it yields
finished lines, or lookups. The lookups of all modules are sent to the database together. Those of the home page are
prepared statements.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, fields
from datetime import date
from enum import Enum, auto
from functools import cache
from itertools import chain
from typing import Any, Generic, TypeVar
from uuid import UUID

from django.db.models import Model, QuerySet
from django.db.models.functions import JSONObject
from django.urls import reverse
from pydantic import TypeAdapter

from taizhang.core.cache import ALL_FACTS, SUBTREE, Sources, cached_parts, watch_tables
from taizhang.core.statements import Statement, as_statement, fetch_each, prepare_all
from taizhang.domain.access.roles import Permission
from taizhang.domain.assignments.models import Assignment
from taizhang.domain.duties.models import HORIZON, Duty, Pack
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.models import Activity
from taizhang.domain.registers.models import Entry, Register
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import Scheme
from taizhang.web.decisions import Act as Act  # exported to the sources
from taizhang.web.decisions import Decision
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.pages import PageRequest, identify_reader

Row = TypeVar("Row")
Subject = TypeVar("Subject")
FACTS = (ALL_FACTS,)  # whatever only audited actions write; not drafts, notices, accounts or cases
OWN_FACTS = (SUBTREE,)  # the same, if no record or review of another organisation changes a branch's lines
ALWAYS_READ = (*TREE_TABLES, Pack._meta.db_table)


class Section(Enum):
    """Where a home page shows a line."""

    ALERT = auto()  # the to-do list, directly after today's lines
    WAITING = auto()  # the to-do list
    OTHERS = auto()  # what the reader waits for, because only others can finish it; it is never counted
    NEWS = auto()  # among the messages, because it only informs or invites
    SHORTCUT = auto()  # a link below the list


@dataclass(frozen=True)  # With slots, it would take several times as long to read from the cache.
class ToDo:
    """One thing to do or to open: a sentence, a note below it, and its page."""

    what: str
    note: str
    url: str
    icon: str
    action: str = ""  # the text of its button
    action_url: str = ""  # where the button leads, if not to `url`
    post: Mapping[str, str] | None = None  # hidden fields, with which the button posts a form
    due_on: date | None = None
    urgent: bool = False  # somebody is held up by it
    section: Section = Section.WAITING
    is_appointment: bool = False  # it takes place on `due_on`, which is then no deadline
    begins_on: date | None = None  # before this day it cannot be done, so it is later work
    when: str = ""  # words in place of its day
    links: tuple[Act, ...] = ()  # other ways to deal with it, after the note
    about: UUID | None = None  # of several lines about one row, the list shows the first
    meets: tuple[str, ...] = ()  # requirements for whose duties of its day, or of today, it stands in the list
    affects_light: bool = False
    can_wait: bool = False  # it has no day and nobody waits for it, so it is later work
    has_verb: bool = False  # `what` begins with a verb of its own, which need not be `action`
    is_draft: bool = False  # the reader has begun it and not yet sent it
    decisions: int = 0  # how many matters `split` lists or `decide` settles, if they are several
    kind: str = ""  # the code of its `DecisionKind`
    # A cached line may outlast its request, so these two get that of the to-do page (`decisions.py`).
    decide: Callable[[PageRequest], Decision | None] | None = field(default=None, compare=False, repr=False)
    split: Callable[[PageRequest, slice], list["ToDo"]] | None = field(default=None, compare=False, repr=False)

    @property
    def count(self) -> int:
        """What it adds to the badge: the number of matters that the to-do page shows for it."""
        return max(self.decisions, 1) if self.split or self.decide else 1

    def is_current(self, on: date) -> bool:
        """Check whether it belongs on the to-do list: work that is overdue, begun, or due within two weeks.

        Work without a day has been begun, by the reader or by somebody who now waits for them. What the light
        counts is always on the list, even if it is planned for a later day.
        """
        if self.section in (Section.OTHERS, Section.NEWS) or on < (self.begins_on or on):
            return False
        is_near = not self.can_wait and (self.due_on or on) <= on + HORIZON
        return self.is_draft or self.affects_light or self.is_pressing(on) or is_near

    def is_late(self, on: date) -> bool:
        """Check whether its deadline has passed."""
        return self.due_on is not None and self.due_on < on and not self.is_appointment

    def is_pressing(self, on: date) -> bool:
        """Check whether it cannot wait: its day has come, or somebody is held up."""
        if self.section in (Section.OTHERS, Section.NEWS):
            return False
        return self.urgent or self.section is Section.ALERT or (self.due_on or date.max) <= on


@dataclass(frozen=True, slots=True)
class Lookup(Generic[Row]):
    """A few rows, and the lines that they make.

    The fields of the dataclass `row_type` name columns or annotations of `rows`. `describe` gets all rows, or an
    empty list, and runs no query.
    """

    rows: Statement | QuerySet[Any, Any]
    row_type: type[Row]
    describe: Callable[[list[Row]], Iterable[ToDo]]


@dataclass(frozen=True, slots=True)
class Counted:
    """A row of a lookup that is only counted."""

    id: UUID


Addition = ToDo | Lookup[Any]
Source = Callable[[PageRequest, Subject], Iterable[Addition]]


@dataclass(slots=True)
class Slot(Generic[Subject]):
    """A place on a page, with the sources of its lines."""

    sources: dict[str, tuple[int, Source[Subject]]] = field(default_factory=dict)
    tables: dict[str, tuple[str, ...]] = field(default_factory=dict)

    def register(self, name: str, source: Source[Subject], *, order: int, reads: tuple[str, ...] = ()) -> None:
        """Add a source; lower orders come first.

        `reads` names the tracked tables that it reads besides the tree and the rules, or is FACTS or OWN_FACTS. Its
        lines are then cached until an action changes what it names: they must not depend on the hour.
        """
        self.sources[name] = (order, source)
        self.tables[name] = reads if reads in ((), FACTS, OWN_FACTS) else watch_tables(*reads, *ALWAYS_READ)

    def read(self, request: PageRequest, subject: Subject, key: object, own_facts: Sources) -> list[ToDo]:
        """Read the lines of all sources for a subject, which `key` names; one query for those that are not cached.

        `own_facts` is what OWN_FACTS means for this subject: its path, or all facts.
        """

        def read_anew(names: list[str]) -> list[list[ToDo]]:
            return read_groups(self.sources[name][1](request, subject) for name in names)

        load_extensions()
        tables = {name: self.tables.get(name, ()) for name in sorted(self.sources, key=lambda n: self.sources[n][0])}
        tables = {name: own_facts if reads == OWN_FACTS else reads for name, reads in tables.items()}
        lines = cached_parts(("lines", key, identify_reader(request)), tables, read_anew)
        return list(chain.from_iterable(lines.values()))

    def collect(self, request: PageRequest, subject: Subject) -> list[Addition]:
        """Ask all sources what they add for the subject of a page."""
        load_extensions()
        ordered = sorted(self.sources.values(), key=lambda entry: entry[0])
        return [addition for _order, source in ordered for addition in source(request, subject)]


@dataclass(frozen=True, slots=True)
class OfficeYear:
    """A year, and the desk of the office that closes it."""

    desk: Desk
    year: int

    @property
    def period(self) -> Period:
        """The year as a period."""
        return Period.of_year(self.year)

    @property
    def new_year_on(self) -> date:
        """The first day after it."""
        return self.period.next.first

    @property
    def is_district(self) -> bool:
        """Whether the office decides about rules and registers, assesses and locks."""
        return self.desk.may(Permission.SCORES_CLOSE)

    @property
    def query(self) -> Mapping[str, str]:
        """The parameters with which lists and forms open for this office and year."""
        return {"organization": self.desk.code, "period": str(self.period)}

    def build_url(self, route: str = "", *args: object, anchor: str | None = None) -> str:
        """Build an address of the year-end page, or of one of its actions, for this office and year."""
        query = {**({} if route else {"view": "year-end"}), "organization": self.desk.code, "year": str(self.year)}
        return reverse(route or "settings", args=args, query=query, fragment=anchor)


@dataclass(frozen=True, slots=True)
class AssessedPeriod:
    """A period whose results an office has yet to publish, and the scheme that judges it."""

    place: Placement
    period: Period
    scheme: Scheme

    def build_url(self, route: str, **conditions: object) -> str:
        """Build the address of a list of the rows at and below the office."""
        query = {name: str(value) for name, value in conditions.items()}
        return reverse(route, query={"organization": self.place.organization.code, **query})


home_page: Slot[Desk] = Slot()
gathering_page: Slot[Activity] = Slot()
organization_page: Slot[Placement] = Slot()
register_page: Slot[Register] = Slot()
entry_page: Slot[Entry] = Slot()
duty_page: Slot[Duty] = Slot()
assignment_page: Slot[Assignment] = Slot()  # links to where it was given
year_end_page: Slot[OfficeYear] = Slot()
assessment_page: Slot[AssessedPeriod] = Slot()  # what to settle before results are published


def offer_once_used(line: ToDo, model: type[Model]) -> Lookup[Counted]:
    """Offer a line only if the installation has a row of a model: a subject that nobody has begun stays off a home."""
    return Lookup(prepare_all(model).order_by().limit(1), Counted, lambda rows: [line] if rows else [])


def read_lines(additions: Iterable[Addition]) -> list[ToDo]:
    """Turn additions into lines, in their order; one query if there is a lookup."""
    return read_groups([additions])[0]


def read_groups(groups: Iterable[Iterable[Addition]]) -> list[list[ToDo]]:
    """Turn each group of additions into its lines; one query for all."""
    listed = [list(group) for group in groups]
    lookups = [addition for group in listed for addition in group if isinstance(addition, Lookup)]
    results = iter(fetch_each(as_statement(lookup.rows).then(_select_objects, lookup.row_type) for lookup in lookups))
    return [list(_describe(group, results)) for group in listed]


def _describe(additions: list[Addition], results: Iterator[Any]) -> Iterator[ToDo]:
    for addition in additions:
        if isinstance(addition, Lookup):
            row_type: Any = addition.row_type
            yield from addition.describe(_adapter(row_type).validate_python([row for (row,) in next(results)]))
        else:
            yield addition


def _select_objects(rows: QuerySet[Any, Any], row_type: Any) -> QuerySet[Any, Any]:
    return rows.values(as_json=JSONObject(**{column.name: column.name for column in fields(row_type)}))


@cache
def _adapter(row_type: Any) -> TypeAdapter[list[Any]]:
    return TypeAdapter(list[row_type])
