"""Let modules add lines (`ToDo`) to the home page and other pages, such as that of an organisation.

A module registers a source with a `Slot` in its `extensions.py`. A source checks the user's rights and runs no query:
it yields finished lines, or `Lookup`s. The lookups of all modules are sent to the database together. The home page's
lookups are prepared statements.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, fields
from datetime import date
from enum import Enum, auto
from functools import cache
from itertools import chain
from typing import Any
from uuid import UUID

from django.db.models import Model, QuerySet
from django.db.models.functions import JSONObject
from django.urls import reverse
from pydantic import TypeAdapter

from taizhang.core.cache import ALL_FACTS, SUBTREE, Sources, cached_parts, watch_tables
from taizhang.core.statements import Statement, as_statement, fetch_each, prepare_all
from taizhang.domain.access.roles import Permission
from taizhang.domain.assignments.models import Assignment
from taizhang.domain.duties.models import Duty, Pack
from taizhang.domain.duties.models.duty import HORIZON
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.models import Activity
from taizhang.domain.registers.models import Entry, Register
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import Scheme
from taizhang.web.decisions import Act as Act  # Re-exported for the sources.
from taizhang.web.decisions import Decision
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.pages import PageRequest, identify_reader

# For sources that read data written only by audited actions, which excludes drafts, notices, accounts and cases.
FACTS = (ALL_FACTS,)
# Like FACTS, for sources whose lines for a branch do not depend on other organisations' records or reviews.
OWN_FACTS = (SUBTREE,)
ALWAYS_READ = (*TREE_TABLES, Pack._meta.db_table)


class Section(Enum):
    """The section of the home page in which a line appears."""

    ALERT = auto()  # In the to-do list, directly after today's lines.
    WAITING = auto()  # In the to-do list.
    OTHERS = auto()  # Among the things that only others can finish. These are never counted.
    NEWS = auto()  # Among the messages, because the line only informs or invites.
    SHORTCUT = auto()  # As a link below the list.


@dataclass(frozen=True)  # With slots, it would take several times as long to read from the cache.
class ToDo:
    """A line of the to-do list, or of a list that apps add to another page: a title, a note and a link."""

    what: str
    note: str
    url: str
    icon: str
    action: str = ""  # The label of the line's button.
    action_url: str = ""  # The button's URL, if it differs from `url`.
    post: Mapping[str, str] | None = None  # If set, the button posts a form with these hidden fields.
    due_on: date | None = None
    urgent: bool = False  # Whether somebody is waiting for this work.
    section: Section = Section.WAITING
    is_appointment: bool = False  # Whether `due_on` is the day of an event rather than a deadline.
    begins_on: date | None = None  # Before this day the work cannot be done, and is listed as later work.
    when: str = ""  # Text to show instead of the day.
    links: tuple[Act, ...] = ()  # Other ways to deal with the line, shown after the note.
    earlier_act: Act | None = None  # A second button, for an optional step before that of `action`.
    # The ID of the line's subject. Of several lines about one subject, only the first is listed.
    about: UUID | None = None
    # The requirements whose duties (of `meets_on`, of the line's day, or of today) this line replaces in the list.
    meets: tuple[str, ...] = ()
    meets_on: date | None = None
    affects_light: bool = False
    can_wait: bool = False  # Whether it is later work because it has no day and nobody waits for it.
    is_prompt: bool = False  # Whether it has no day but should be done soon, and so comes before work with a later day.
    has_verb: bool = False  # Whether `what` begins with its own verb, which may differ from `action`.
    is_draft: bool = False  # Whether the user has begun the work but not yet submitted it.
    decisions: int = 0  # The number of matters that `split` lists or `decide` resolves, if there are several.
    kind: str = ""  # The code of the line's `DecisionKind`.
    # A cached line may outlive its request, so these two callbacks receive the to-do page's request (see
    # `decisions.py`).
    decide: Callable[[PageRequest], Decision | None] | None = field(default=None, compare=False, repr=False)
    split: Callable[[PageRequest, slice], list[ToDo]] | None = field(default=None, compare=False, repr=False)

    @property
    def count(self) -> int:
        """The number of items that this line adds to the to-do badge: one, or one for each decision that it covers."""
        return max(self.decisions, 1) if self.split or self.decide else 1

    def is_current(self, on: date) -> bool:
        """Check whether this line belongs on the to-do list on the day `on`.

        Drafts, pressing work and work that affects a branch's warning light are listed. So is work that is undated or
        due within two weeks, unless `can_wait` is set. News, other people's work and work that begins after `on` are
        never listed.
        """
        if self.section in (Section.OTHERS, Section.NEWS) or on < (self.begins_on or on):
            return False
        is_near = not self.can_wait and (self.due_on or on) <= on + HORIZON
        return self.is_draft or self.affects_light or self.is_pressing(on) or is_near

    def is_late(self, on: date) -> bool:
        """Check whether the deadline of this to-do line has passed by the day `on`."""
        return self.due_on is not None and self.due_on < on and not self.is_appointment

    def is_pressing(self, on: date) -> bool:
        """Check whether the line is pressing: it is due, is an alert, or somebody is waiting for it."""
        if self.section in (Section.OTHERS, Section.NEWS):
            return False
        return self.urgent or self.section is Section.ALERT or (self.due_on or date.max) <= on


@dataclass(frozen=True, slots=True)
class Lookup[Row]:
    """A small query, with a function that turns its rows into `ToDo` lines.

    The fields of the dataclass `row_type` name columns or annotations of `rows`. `describe` receives all rows, possibly
    none, and must not run a query.
    """

    rows: Statement | QuerySet[Any, Any]
    row_type: type[Row]
    describe: Callable[[list[Row]], Iterable[ToDo]]


@dataclass(frozen=True, slots=True)
class Counted:
    """The row type for a `Lookup` that only needs to count its rows."""

    id: UUID


Addition = ToDo | Lookup[Any]
type Source[Subject] = Callable[[PageRequest, Subject], Iterable[Addition]]


@dataclass(slots=True)
class Slot[Subject]:
    """An extension point on a page, with the registered sources of its lines."""

    sources: dict[str, tuple[int, Source[Subject]]] = field(default_factory=dict)
    tables: dict[str, tuple[str, ...]] = field(default_factory=dict)

    def register(self, name: str, source: Source[Subject], *, order: int, reads: tuple[str, ...] = ()) -> None:
        """Register `source`, a function that yields lines for this extension point. A lower `order` comes first.

        To have its lines cached, name in `reads` the tables that it reads apart from the organisation tree and the
        rules, or pass `FACTS` or `OWN_FACTS`. The cache lasts until an action changes that data, so the lines must not
        depend on the time of day.
        """
        self.sources[name] = (order, source)
        self.tables[name] = reads if reads in ((), FACTS, OWN_FACTS) else watch_tables(*reads, *ALWAYS_READ)

    def read(self, request: PageRequest, subject: Subject, key: object, own_facts: Sources) -> list[ToDo]:
        """Return the lines of all registered sources for `subject`, using one query for all uncached sources.

        `key` identifies the subject in the cache. `own_facts` is the cache dependency for sources registered with
        `OWN_FACTS`: either the subject's path in the tree, or all facts.
        """

        def read_uncached(names: list[str]) -> list[list[ToDo]]:
            return read_groups(self.sources[name][1](request, subject) for name in names)

        load_extensions()
        tables = {name: self.tables.get(name, ()) for name in sorted(self.sources, key=lambda n: self.sources[n][0])}
        tables = {name: own_facts if reads == OWN_FACTS else reads for name, reads in tables.items()}
        lines = cached_parts(("lines", key, identify_reader(request)), tables, read_uncached)
        return list(chain.from_iterable(lines.values()))

    def collect(self, request: PageRequest, subject: Subject) -> list[Addition]:
        """Return the lines and unevaluated lookups of all sources for `subject`, in order."""
        load_extensions()
        ordered = sorted(self.sources.values(), key=lambda entry: entry[0])
        return [addition for _order, source in ordered for addition in source(request, subject)]


@dataclass(frozen=True, slots=True)
class OfficeYear:
    """The subject of the year-end page: a year, and the `Desk` of the office that closes it."""

    desk: Desk
    year: int

    @property
    def period(self) -> Period:
        """The year as a period."""
        return Period.of_year(self.year)

    @property
    def new_year_on(self) -> date:
        """1 January of the following year."""
        return self.period.next.first

    @property
    def is_district(self) -> bool:
        """Whether this is the district office, which decides on rules and registers, assesses and locks the year."""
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
    """A period whose results an office has yet to publish, with its assessment scheme."""

    place: Placement
    period: Period
    scheme: Scheme

    def build_url(self, route: str, **conditions: object) -> str:
        """Build the URL of the list page `route`, filtered to this office and by `conditions`."""
        query = {name: str(value) for name, value in conditions.items()}
        return reverse(route, query={"organization": self.place.organization.code, **query})


@dataclass(frozen=True, slots=True)
class ComingGathering:
    """The subject of the planning form: an organisation, and the day and kinds that the form has so far."""

    place: Placement
    day: date
    kinds: tuple[str, ...]


home_page: Slot[Desk] = Slot()
members_without_post: Slot[None] = Slot()  # Its lines are the to-do list of a user who has no desk.
gathering_page: Slot[Activity] = Slot()
# Its lines are suggested for the agenda. A line with `meets` needs a gathering of one of those kinds.
planning_page: Slot[ComingGathering] = Slot()
organization_page: Slot[Placement] = Slot()
# Its lines are a branch's open work for its briefing and its signed handover list. Unlike those of `home_page`, they
# need only the right to view, are never limited in number, and hold nothing personal or secret.
handover_list: Slot[Placement] = Slot()
register_page: Slot[Register] = Slot()
entry_page: Slot[Entry] = Slot()
duty_page: Slot[Duty] = Slot()
assignment_page: Slot[Assignment] = Slot()  # Its lines link to the assignment's origin.
year_end_page: Slot[OfficeYear] = Slot()
assessment_page: Slot[AssessedPeriod] = Slot()  # Its lines are things to resolve before results are published.


def offer_once_used(line: ToDo, model: type[Model]) -> Lookup[Counted]:
    """Return a lookup that yields `line` only if `model` has any rows.

    This keeps unused features off the home page.
    """
    return Lookup(prepare_all(model).order_by().limit(1), Counted, lambda rows: [line] if rows else [])


def read_lines(additions: Iterable[Addition]) -> list[ToDo]:
    """Evaluate a mix of `ToDo` lines and `Lookup` queries into one ordered list of lines, with at most one query."""
    return read_groups([additions])[0]


def read_groups(groups: Iterable[Iterable[Addition]]) -> list[list[ToDo]]:
    """Turn each group of to-do items and deferred lookups into a list of items, in at most one query."""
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
