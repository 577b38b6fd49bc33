"""The definition of a register's step: who takes it, when it may be taken, and what it changes."""

from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

from taizhang.core.language import in_words, localized
from taizhang.core.rule_files.wording import Wording
from taizhang.domain.registers.definitions.articles import Article
from taizhang.domain.registers.definitions.fillers import Filler
from taizhang.kernel.periods import add_months
from taizhang.kernel.rules.formulas import Formula
from taizhang.kernel.voting.share import Share
from taizhang.kernel.workdays import Calendar

NEAREST = "nearest"  # The nearest office above, of whatever kind.
OWNER = "owner"  # In the sentence for a step that is still to be taken, the placeholder for who must take it.
WEEK = Calendar.plain()


@dataclass(frozen=True, slots=True)
class Interval:
    """A length of time that is counted from the day on which an entry takes the step `after`.

    `extended_by` is the code of a field that holds a number of additional months. The interval does not apply if the
    step `after` was taken before the day `since`.
    """

    after: str
    months: int = 0
    days: int = 0
    working_days: int = 0
    extended_by: str = ""
    blocks: bool = True
    since: date = date.min
    is_wait: bool = False  # If true, all its working days must have passed, even if it begins on a holiday.
    article: Article | None = None  # Only a deadline has its own. A wait or a limit rests on the article of its step.

    def end(self, start: date, calendar: Calendar = WEEK, more_months: int = 0) -> date:
        """Return the day on which the interval ends if it begins on `start`, extended by `more_months`."""
        day = add_months(start, self.months + more_months) + timedelta(days=self.days)
        if self.is_wait and self.working_days:
            day = calendar.next_workday(day)
        return calendar.add_workdays(day, self.working_days) if self.working_days else day


class Change(StrEnum):
    """The changes that a register's step can make to a membership."""

    BEGINS = "begins"
    CONFIRMED = "confirmed"
    MOVES = "moves"
    ENDS = "ends"
    LEAVES = "leaves"  # The member becomes a floating member.
    RETURNS = "returns"

    @property
    def is_floating(self) -> bool:
        """Whether the change is a floating member's leaving or returning.

        The branch records these by itself, while every other change must be confirmed.
        """
        return self in (Change.LEAVES, Change.RETURNS)


@dataclass(frozen=True, slots=True)
class MembershipChange:
    """The change that a register step makes to a membership, effective from the day of the step `since`.

    `person` is the code of the field that names who moves, and `to` is the code of the field that names the
    destination. If that field names no organisation, the person leaves the district. For a floating member, it holds
    the place of residence.
    """

    change: Change
    since: str
    person: str = ""
    to: str = ""
    effective: str = ""  # The field with the day from which full membership counts.
    by_committee: bool = False  # A move from another committee counts once the receiving committee has confirmed it.


@dataclass(frozen=True, slots=True)
class StageDefinition:
    """A named group of consecutive steps of a register."""

    code: str
    label: Wording
    steps: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Repetition:
    """The rule by which a cycle of `steps` can be repeated after the step `after`. `log` stores past cycles."""

    after: str
    log: str
    steps: tuple[str, ...]  # The steps of one round.


@dataclass(frozen=True, slots=True)
class MeetingDefinition:
    """The meeting at which a register's step is taken, with its quorum and voting rules.

    Without `kinds`, no record of a gathering can be linked, and the attendees are only counted.
    """

    kinds: tuple[str, ...] = ()  # The codes of the requirements whose gatherings qualify.
    has_vote: bool = False
    quorum: Share | None = None
    passing: Share | None = None
    of_present: bool = False  # Whether `passing` is a share of those present, rather than of those entitled to vote.
    may_fail: bool = False  # Whether the step can also record a meeting that decided nothing.
    is_vote_optional: bool = False
    without_committee: tuple[str, ...] = ()  # Further kinds that qualify for an organisation without a committee.
    about: tuple[str, ...] = ()  # A meeting is suggested only if it mentions one of these words.
    quorum_article: Article | None = None
    passing_article: Article | None = None

    @property
    def needs_vote(self) -> bool:
        """Whether the step requires a recorded vote at the meeting."""
        return self.has_vote and not self.is_vote_optional


@dataclass(frozen=True, slots=True)
class StepDefinition:
    """The definition of a register's step: who takes it, what is filed, when, and under which conditions.

    With `review`, the step counts only once an office confirms it: the nearest one above, or the one of the named kind.
    After a step that `closes`, nothing is left to do. A step that is not `expected` may never come, such as a
    termination. `within` and the date in the field `due` only remind, whereas `latest` blocks.

    A step `between` two others is outside the order, and is possible from when the first is taken until the second is.
    A step that the rules demand only `since` a day may be left out if the next step was taken before that day.

    A step waits for all steps before it, unless `follows` names those that a regulation puts first. Its order with the
    others is then only a custom, and departing from it is questioned instead of refused.
    """

    code: str
    label: Wording
    by: Wording | None = None
    filled_by: Filler | None = None
    evidence: tuple[Wording, ...] = ()
    needs_papers: bool = False
    within: Interval | None = None
    due: str = ""
    earliest: Interval | None = None
    latest: Interval | None = None
    between: tuple[str, ...] = ()
    requires: Formula | None = None
    rests_on: tuple[str, ...] = ()
    review: str = ""
    if_returned: str = ""
    closes: bool = False
    expected: bool = True
    membership: MembershipChange | None = None
    since: date = date.min
    fields: tuple[str, ...] = ()  # The fields that the step's form asks for.
    party: str = ""  # The field that names the organisation which owns the step.
    again: Repetition | None = None
    task: Wording | None = None  # What the step's owner must do, if the label does not say so.
    waiting: Wording | None = None  # The sentence shown until the step is taken, if the derived one does not fit.
    done: Wording | None = None  # The sentence shown once the step counts, if the derived one does not fit.
    condition: Wording | None = None  # The formula `requires` in words.
    meeting: MeetingDefinition | None = None
    log: str = ""  # The log with whose rows the step can be recorded.
    owner: Filler | None = None  # The office whose step it is, although others can record it on that office's behalf.
    holds_up: bool = True  # Whether later steps wait for this one.
    listed_from: Interval | None = None  # Until then the step is possible, but nobody is asked to take it.
    article: Article | None = None
    follows: tuple[tuple[str, Article | None], ...] = ()  # Each step comes with the article that puts it first.
    or_within: Interval | None = None  # This is a second deadline beside `within`, and the later one counts.
    instead_of: str = ""  # The entry takes either the step with this code or this one.
    after_return: bool = False  # The step is also possible while the first step of `between` is sent back.
    only_below: tuple[str, ...] = ()  # The step is taken only if the keeper's parent is of one of these kinds.
    place_only: bool = False  # Whether the step's form asks where the papers are kept, instead of for a note and files.
    group: str = ""  # The field that names the Party group into which the step puts the member.
    # Fields of the step's form, each with the field whose value is suggested for it.
    proposes: tuple[tuple[str, str], ...] = ()

    def filed(self) -> str:
        """Return one line naming who takes the step and which papers are filed for it."""
        papers = localized(zh="、", en=", ").join(in_words(paper) for paper in self.evidence)
        return " · ".join(part for part in (in_words(self.by) if self.by else "", papers) if part)

    @property
    def is_conditional(self) -> bool:
        """Whether only some entries take this step, so that a later step does not imply it."""
        return bool(self.instead_of or self.only_below)

    @property
    def changes_roster(self) -> bool:
        """Whether the step begins, changes or ends a membership. Marking a member as floating does not count."""
        return self.membership is not None and not self.membership.change.is_floating

    @property
    def sets_standing(self) -> bool:
        """Whether the step makes somebody a probationary or a full member."""
        return self.membership is not None and self.membership.change in (Change.BEGINS, Change.CONFIRMED)

    @property
    def receiver_field(self) -> str:
        """The code of the field naming the organisation that receives a transferred member and confirms the step.

        It is "" if the step is no transfer.
        """
        return self.membership.to if self.membership and self.membership.change is Change.MOVES else ""

    @property
    def intervals(self) -> list[Interval]:
        """All intervals that limit the day on which the step is taken."""
        return [interval for interval in (self.within, self.or_within, self.earliest, self.latest) if interval]
