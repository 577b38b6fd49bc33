"""What an app declares: its subjects, and the indicators of each."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import QuerySet
from django.utils.functional import cached_property
from django_stubs_ext import StrOrPromise

from taizhang.domain.access.policy import Scope
from taizhang.domain.access.roles import Permission
from taizhang.domain.indicators.conditions import Dimension, Where
from taizhang.domain.indicators.extents import Extent, Viewer
from taizhang.domain.indicators.starts import find_register_start
from taizhang.domain.indicators.unit import Amount, Unit

ALL_ROWS = "all"
ROWS_OF = "rows of "  # begins the name of an aggregate that counts the rows of a sum


@dataclass(frozen=True, slots=True)
class RowAggregate:
    """A count of some rows of a subject, or their sum. Its name is unique within the subject.

    Without arguments it counts all rows. In a subject with `load`, the name selects one of the amounts of a line.
    """

    name: str = ALL_ROWS
    where: Where | None = None
    amount: str | Callable[[Extent], Any] = ""  # the column or expression that is added up
    distinct: str = ""  # the column whose different values are counted, such as the person
    extreme: Callable[..., Any] | None = None  # `min` or `max`, which picks one of the amounts instead of adding them


class Remark(NamedTuple):
    """A sentence with `{number}` that accompanies a value while another indicator of its subject is not zero."""

    code: str
    sentence: StrOrPromise
    is_omission: bool = False  # whether it counts what the value lacks, so that a mean per member would be too low
    is_lack: bool = False  # whether it counts something else that is left out of the value
    explain: Callable[[Extent, Sequence[UUID]], str] | None = None  # writes `{details}` for the rows that it counts


class RequiredRows(NamedTuple):
    """The rows without which an indicator has no value, and the sentence that says so."""

    aggregate: RowAggregate
    reason: StrOrPromise
    # For a rate: all that should be such rows, and the sentence that replaces the value if hardly any of them is.
    among: tuple[RowAggregate, StrOrPromise] | None = None


class Coverage(NamedTuple):
    """Marks a value to which some records cannot contribute, because they do not hold the data."""

    lacking: str  # the code of the indicator that counts such records, in the same subject or in its `parent`
    sentence: StrOrPromise  # with their `{number}`
    known: RequiredRows | None = None  # the records that do hold the data; if only others exist, there is no value


class Target(NamedTuple):
    """Marks a rate whose whole is owed only by the end of its period, which for a stock is the year.

    Until then, a note says how much of the time has passed.
    """

    due: RequiredRows | None = None  # the rows that can be judged already; before there are any, it has no value


@dataclass(frozen=True, slots=True, eq=False)
class Indicator:
    """An aggregate or, with a `whole`, the ratio of two. Its Chinese label is read as one of its words."""

    code: str
    label: StrOrPromise
    definition: StrOrPromise  # one sentence
    unit: Unit
    part: RowAggregate = RowAggregate()
    whole: RowAggregate | None = None
    noun: StrOrPromise | None = None  # replaces the label in the name of a share: "members" for "number of members"
    remarks: tuple[Remark, ...] = ()
    basis: RequiredRows | None = None
    coverage: Coverage | None = None
    needs: str = ""  # the dimension whose detail a row must have to be counted, as age for the mean age
    words: tuple[str, ...] = ()  # that come from data; fixed ones stand in a file `words.toml`
    target: Target | None = None
    is_achievement: bool = False  # whether it is a rate whose aim is 100 %, so that pages may colour it by threshold


class CalculatedRow(NamedTuple):
    """A row that was calculated in Python. It belongs to the aggregates that its `amounts` name."""

    key: UUID
    path: str
    amounts: Mapping[str, Amount]
    only_for: str = ""  # the label of the one organisation for which it counts, instead of all on its path
    day: date | None = None
    identity: UUID | None = None  # what a distinct count counts once
    details_on: date | None = None  # the day of its person's details, if the stored row does not tell it

    def find_amount(self, name: str) -> Amount | None:
        """Return what it adds to the aggregate with a name; None if it does not belong to it."""
        if name in self.amounts:
            return self.amounts[name]
        counted = name.removeprefix(ROWS_OF)
        return 1 if counted == ALL_ROWS or counted in self.amounts else None


@dataclass(frozen=True, eq=False, kw_only=True)
class Subject:
    """A kind of row with a place in the tree and a date."""

    code: str
    label: StrOrPromise
    noun: str  # the model of the rows, as reports name it
    select: Callable[[Extent], QuerySet[Any]]  # the rows of an extent, with `org_path`
    title: Any  # the column or expression that names a row in a list
    day: Any = None  # the same for its date
    indicators: Sequence[Indicator]
    dimensions: Sequence[Dimension] = ()
    parent: "Subject | None" = None  # the subject of the records from which its rows come; see `Coverage`
    permission: Permission
    row_permission: Permission | None = None  # for listing the rows, if they tell more than the numbers
    limit_scope: Callable[[Viewer, Scope], Scope] | None = None  # where a permission alone is not enough
    # Calculates the rows by a rule that SQL cannot express. `select` then only serves conditions and titles.
    load: Callable[[Extent], Iterable[CalculatedRow]] | None = None
    find_start: Callable[[], date] = find_register_start  # the day since which its data are complete
    adjust: Callable[[Extent], Extent] | None = None  # changes the days that are asked for, or refuses them
    is_stock: bool = False  # whether it is counted on a day, rather than over a period
    adds_up: bool = True  # whether the number of an organisation is the sum of those of its parts
    is_cached: bool = True  # false if its rows change without an action
    is_local: bool = False  # whether the records of other organisations never change it
    tables: tuple[str, ...] = ()  # all that it reads, from `watch_tables`; other actions then leave its cache valid
    coarse_columns: tuple[str, ...] = ()  # that have few values; conditions on them are tested once for each value
    is_diverse: bool = False  # whether few rows of a place meet the same conditions, which are all cheap to test

    @cached_property
    def named(self) -> Mapping[str, Indicator]:
        """The indicators by their codes."""
        return {indicator.code: indicator for indicator in self.indicators}

    def find_dimension(self, code: str) -> Dimension | None:
        """Find a dimension by its code."""
        return next((dimension for dimension in self.dimensions if dimension.code == code), None)


# Earlier names, which modules in other repositories may import.
Tally = RowAggregate
Basis = RequiredRows
Line = CalculatedRow
