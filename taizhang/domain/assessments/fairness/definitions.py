"""The types of the fairness trial: behaviours, circumstances, and rules for the order of their scores."""

from dataclasses import dataclass
from enum import Enum, auto

from django_stubs_ext import StrPromise

from taizhang.kernel.period_kind import PeriodKind

FROM_A_QUARTER = (PeriodKind.QUARTER, PeriodKind.HALF, PeriodKind.YEAR)
ALL_PERIODS = (PeriodKind.MONTH, *FROM_A_QUARTER)


class Work(Enum):
    """The ways in which a simulated organisation meets its duties in the fairness trial."""

    ALL = auto()  # All duties are met on time, and recorded at once.
    MOST = auto()  # Like ALL, but one month is missed, or one duty if only a month is assessed.
    ENTERED_LATE = auto()  # Duties are met on time, but recorded on the last day of the period.
    EMPTY = auto()  # Duties are met by empty records, which were approved.
    NONE = auto()


@dataclass(frozen=True, slots=True, eq=False)
class Behaviour:
    """How a simulated organisation behaves when a scheme is tested for fairness.

    For a committee, `below` holds the behaviour of its branches.
    """

    code: str
    name: StrPromise
    work: Work = Work.ALL
    attendance: int | None = 90  # The recorded attendance in per cent, or None if the records have no numbers.
    overdue_findings: int = 0
    overturned_approvals: int = 0
    below: tuple[Behaviour, ...] = ()


@dataclass(frozen=True, slots=True, eq=False)
class Circumstance:
    """An outside event in the fairness trial: an inspection visit, or the votes at a review meeting."""

    code: str
    name: StrPromise
    visit: int | None = None  # The visit's points out of 100.
    votes: tuple[tuple[str, int], ...] = ()


@dataclass(frozen=True, slots=True)
class Remedy:
    """Advice on fixing an unfair scheme: a sentence for the office, and the keys to set in the scheme file."""

    words: str
    keys: str


@dataclass(frozen=True, slots=True)
class OrderRule:
    """A fairness rule that the behaviour `worse` must score below `better` in the same circumstances.

    With `may_tie`, equal scores are allowed too. A `main_only` rule is not applied to an additional (overlay) scheme,
    which may leave that aspect to the main scheme. `problem` is a message with the placeholders {worse} and {better}.
    """

    code: str
    worse: Behaviour
    better: Behaviour
    problem: str
    remedy: Remedy
    may_tie: bool = False
    periods: tuple[PeriodKind, ...] = ALL_PERIODS
    main_only: bool = False


@dataclass(frozen=True, slots=True)
class CheckRule:
    """A fairness rule that a good visit or good votes must lower no organisation's score.

    `problem` is a message with the placeholders {checked} and {unchecked} for the two scores.
    """

    code: str
    circumstance: Circumstance
    problem: str
    remedy: Remedy
