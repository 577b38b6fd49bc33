"""Check quorums, motions and elections with integer arithmetic."""

from dataclasses import dataclass

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.language import localize
from taizhang.kernel.voting.share import Question, Share

HALF_OR_MORE = Share(1, 2)
MORE_THAN_HALF = Share(1, 2, strict=True)
TWO_THIRDS = Share(2, 3)
FOUR_FIFTHS = Share(4, 5)
ONE_THIRD = Share(1, 3)
_OUTCOMES = {
    (Question.PRESENT, True): ("有效", "valid"),
    (Question.PRESENT, False): ("无效", "not valid"),
    (Question.PASSED, True): ("通过", "passed"),
    (Question.PASSED, False): ("未通过", "not passed"),
    (Question.ELECTED, True): ("当选", "elected"),
    (Question.ELECTED, False): ("未当选", "not elected"),
}


def most_allowed(base: int, share: Share = ONE_THIRD) -> int:
    """Return the largest number of people out of `base` that stays within `share`.

    For example, at most a third of the members may be rated 优秀 (民主评议党员). If the share is a strict limit, the
    result is below the exact fraction.
    """
    if base < 0:
        raise Refused(
            N_("A number of people cannot be negative: {number}."),
            N_("Correct the count."),
            code="quorum.negative",
            number=base,
        )
    numerator = share.num * base
    return max(0, -(-numerator // share.den) - 1) if share.strict else numerator // share.den


@dataclass(frozen=True)
class Verdict:
    """The result of checking that `got` out of `base` entitled voters (应到会) reach `share`."""

    question: Question
    share: Share
    base: int
    got: int

    @property
    def holds(self) -> bool:
        """Whether the required share of voters was reached."""
        return self.share.reached(self.got, self.base)

    @property
    def needed(self) -> int:
        """The fewest voters or votes that reach the required share."""
        return self.share.needed(self.base)

    def words(self, lang: str) -> str:
        """Describe the numbers and the outcome in `lang`, such as “应到21人，至少11人，实到11人，有效”."""
        zh, en = _OUTCOMES[self.question, self.holds]
        verb, of = ("实到", "人") if self.question is Question.PRESENT else ("得", "票")
        return localize(
            lang,
            zh=f"应到{self.base}人，至少{self.needed}{of}，{verb}{self.got}{of}，{zh}",
            en=f"{self.got} of {self.base}, at least {self.needed} needed: {en}",
        )


def check_quorum(entitled: int, here: int, share: Share = HALF_OR_MORE) -> Verdict:
    """Return the verdict on whether `here` of the `entitled` voters make a quorum.

    A meeting needs half or more (支部工作条例, article 11), an election four fifths, and a 民主生活会 two thirds.
    """
    return _verdict(Question.PRESENT, entitled, here, share)


def check_motion(entitled: int, yes: int, share: Share = MORE_THAN_HALF) -> Verdict:
    """Return the verdict on whether a motion passed with `yes` votes.

    The share is measured against all entitled voters, not against those present (article 11).
    """
    return _verdict(Question.PASSED, entitled, yes, share)


def check_election(entitled: int, votes: int) -> Verdict:
    """Check whether a candidate is elected: by more than half of the voters entitled (基层组织选举工作条例 2020)."""
    return _verdict(Question.ELECTED, entitled, votes, MORE_THAN_HALF)


def _verdict(question: Question, entitled: int, got: int, share: Share) -> Verdict:
    require_count(entitled)
    require_count(got)
    if entitled == 0:
        raise Refused(
            N_("No one is entitled to vote, so nothing can be decided."),
            N_("Check who was expected on the day of the meeting."),
            code="quorum.no_voters",
        )
    if got > entitled:
        raise Refused(
            N_("{got} is more than the {entitled} entitled to vote."),
            N_("Check who was expected on the day of the meeting, and the number counted."),
            code="quorum.more_than_entitled",
            got=got,
            entitled=entitled,
        )
    return Verdict(question, share, entitled, got)


def require_count(number: int) -> None:
    """Refuse a negative number of people."""
    if number < 0:
        raise Refused(
            N_("A number of people cannot be negative: {number}."),
            N_("Correct the count."),
            code="quorum.negative",
            number=number,
        )


@dataclass(frozen=True)
class Tally:
    """The votes on a motion. Creating it raises `Refused` unless they add up to the voters present.

    Written votes come from absent voters. They count for the motion, but not for the quorum.
    """

    entitled: int
    here: int
    yes: int
    no: int = 0
    abstain: int = 0
    spoilt: int = 0  # Includes papers that were never handed in.
    written_yes: int = 0
    written_no: int = 0

    def __post_init__(self) -> None:
        for number in (self.yes, self.no, self.abstain, self.spoilt, self.written_yes, self.written_no):
            require_count(number)
        check_quorum(self.entitled, self.here)
        counted = self.yes + self.no + self.abstain + self.spoilt
        if counted != self.here:
            raise Refused(
                N_("{counted} votes were counted, but {here} voters were present."),
                N_(
                    "Count again. Votes for, against, abstentions and spoilt or missing votes must add up to the "
                    "number of voters present."
                ),
                code="quorum.votes_do_not_add_up",
                counted=counted,
                here=self.here,
            )
        if self.written_yes + self.written_no > self.entitled - self.here:
            raise Refused(
                N_("{written} votes came in writing, but only {absent} voters were absent."),
                N_("Count only the written opinions of voters who were not there, or correct the roll."),
                code="quorum.written_votes",
                written=self.written_yes + self.written_no,
                absent=self.entitled - self.here,
            )

    def present(self, share: Share = HALF_OR_MORE) -> Verdict:
        """Return the verdict on whether enough voters were present for a quorum."""
        return check_quorum(self.entitled, self.here, share)

    def passed(self, share: Share = MORE_THAN_HALF) -> Verdict:
        """Return the verdict on whether the motion passed, counting written votes too."""
        return check_motion(self.entitled, self.yes + self.written_yes, share)
