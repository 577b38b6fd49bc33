"""The arithmetic of a ballot: what one voter may mark, how marks add up, and whether a paper count can be true."""

import unicodedata
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from taizhang.kernel.errors import N_, Refused

FEWEST_ANSWERS = 3  # With fewer answers, the counts would reveal who voted for what.
LONGEST_WRITE_IN = 40
COUNT_AGAIN = N_("Count the papers again and correct the numbers.")
OPEN_AGAIN = N_("Open the ballot again and choose from what it shows.")


@dataclass(frozen=True, slots=True)
class Option:
    """An option that a voter can mark on a ballot. Votes are stored by its `key`."""

    key: str
    text: str


@dataclass(frozen=True, slots=True)
class BallotQuestion:
    """A question on a ballot, which allows at most `most` marks, including write-in names.

    `names` lists the names that may be written in. None allows any name.
    """

    key: str
    text: str
    options: tuple[Option, ...]
    most: int = 1
    write_ins: bool = False
    names: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True)
class Choice:
    """One voter's answer to one ballot question. An empty choice is an abstention."""

    options: tuple[str, ...] = ()
    write_ins: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Marks:
    """The tally of one ballot question: votes by option key, write-in votes by name, and abstentions."""

    votes: Mapping[str, int] = field(default_factory=dict)
    write_ins: Mapping[str, int] = field(default_factory=dict)
    abstained: int = 0

    def __add__(self, other: Marks) -> Marks:
        return Marks(
            dict(Counter(self.votes) + Counter(other.votes)),
            dict(Counter(self.write_ins) + Counter(other.write_ins)),
            self.abstained + other.abstained,
        )

    @property
    def numbers(self) -> list[int]:
        """The vote count of each option and each write-in name."""
        return [*self.votes.values(), *self.write_ins.values()]


@dataclass(frozen=True, slots=True)
class PaperCount:
    """The tellers' count of a paper ballot. `marks` tallies the valid papers, by question key."""

    handed_out: int
    returned: int
    spoilt: int = 0
    marks: Mapping[str, Marks] = field(default_factory=dict)

    @property
    def valid(self) -> int:
        """The number of returned ballot papers that are not spoilt."""
        return self.returned - self.spoilt


def require_items(items: Sequence[BallotQuestion]) -> None:
    """Validate a ballot's questions, refusing an empty ballot, duplicate keys, or a question without choices."""
    if not items:
        raise Refused(N_("The ballot has no questions."), N_("Add at least one question."), code="ballots.empty")
    keys = Counter(item.key for item in items)
    for item in items:
        if keys[item.key] > 1 or len({option.key for option in item.options}) < len(item.options):
            raise Refused(
                N_("“{question}” or one of its options is on the ballot twice."),
                N_("Remove the repetition."),
                code="ballots.twice",
                question=item.text,
            )
        if item.most < 1 or not (item.options or item.write_ins):
            raise Refused(
                N_("There is nothing to choose at “{question}”."),
                N_("Give it at least one option."),
                code="ballots.no-options",
                question=item.text,
            )


def mark_choice(item: BallotQuestion, choice: Choice) -> Marks:
    """Convert one voter's `choice` to a tally. Raise `Refused` for unknown options or too many marks."""
    names = {name for name in map(normalize_name, choice.write_ins) if name}
    marks = Marks(dict.fromkeys(choice.options, 1), dict.fromkeys(names, 1), int(not (choice.options or names)))
    _require_known(item, marks)
    if len(marks.numbers) > item.most:
        raise Refused(
            N_("You chose {chosen} at “{question}”, but at most {most} may be chosen."),
            N_("Choose fewer. Nothing has been counted yet."),
            code="ballots.too-many",
            chosen=len(marks.numbers),
            question=item.text,
            most=item.most,
        )
    return marks


def check_paper_count(items: Sequence[BallotQuestion], count: PaperCount) -> dict[str, Marks]:
    """Validate a paper count, and return each question's tally with normalised write-in names."""
    _require_papers(count)
    if count.marks.keys() - {item.key for item in items}:
        raise Refused(N_("This question is not on the ballot."), OPEN_AGAIN, code="ballots.question.unknown")
    checked = {}
    for item in items:
        typed = count.marks.get(item.key, Marks())
        _require_positive([*typed.numbers, typed.abstained])
        names = (Marks(write_ins={normalize_name(name): votes}) for name, votes in typed.write_ins.items())
        checked[item.key] = sum(names, Marks(typed.votes, abstained=typed.abstained))
        _require_known(item, checked[item.key])
        _require_sum(item, checked[item.key], count.valid)
    return checked


def is_possible(item: BallotQuestion, marks: Marks, valid: int) -> bool:
    """Check whether `valid` ballot papers can produce `marks` for the question `item`.

    Each paper is blank, or marks between 1 and `item.most` different options.
    """
    marked = valid - marks.abstained
    return max(marks.numbers, default=0) <= marked <= sum(marks.numbers) <= marked * item.most


def count_hidden(online: int, papers: int, minimum: int) -> tuple[int, int]:
    """Return how many online votes and how many paper votes must be left out of a result to keep it anonymous.

    Both kinds count towards `minimum`, the number of answers needed to show a result. However, whoever entered the
    paper votes could subtract them from the result. One or two online votes therefore stay hidden, unless `minimum` is
    itself that low.
    """
    if online >= min(minimum, FEWEST_ANSWERS) and online + papers >= minimum:
        return 0, 0
    return online, 0 if papers >= minimum else papers


def normalize_name(name: str) -> str:
    """Normalise a write-in name, so that spacing and invisible characters do not split its votes.

    For example, 张 三 becomes 张三.
    """
    letters = unicodedata.normalize("NFKC", name)
    words = "".join(sign for sign in letters if sign.isprintable() or sign.isspace()).split()
    return (" " if all(word.isascii() for word in words) else "").join(words)


def _require_known(item: BallotQuestion, marks: Marks) -> None:
    if marks.votes.keys() - {option.key for option in item.options} or (marks.write_ins and not item.write_ins):
        raise Refused(
            N_("“{question}” does not have this option."), OPEN_AGAIN, code="ballots.option.unknown", question=item.text
        )
    if marks.write_ins:
        _require_names(item, marks.write_ins)


def _require_names(item: BallotQuestion, names: Iterable[str]) -> None:
    printed = {normalize_name(option.text) for option in item.options}
    listed = None if item.names is None else set(map(normalize_name, item.names))
    for name in names:
        if name in printed:
            raise Refused(
                N_("{name} is already on the ballot."),
                N_("Use the printed name instead of writing it in."),
                code="ballots.write-in.printed",
                name=name,
            )
        if listed is not None and name not in listed:
            raise Refused(
                N_("{name} is not the name of anybody who can be elected."),
                N_("Choose from the list. Nothing has been counted yet."),
                code="ballots.write-in.unknown",
                name=name,
            )
        if listed is None and not 0 < len(name) <= LONGEST_WRITE_IN:
            raise Refused(
                N_("A name that is written in has 1 to {most} characters."),
                N_("Write the name only."),
                code="ballots.write-in.length",
                most=LONGEST_WRITE_IN,
            )


def _require_positive(numbers: Iterable[int]) -> None:
    if any(number < 0 for number in numbers):
        raise Refused(N_("A number of papers or votes cannot be negative."), COUNT_AGAIN, code="ballots.negative")


def _require_papers(count: PaperCount) -> None:
    _require_positive([count.handed_out, count.returned, count.spoilt])
    if count.returned > count.handed_out:
        raise Refused(
            N_("{returned} papers came back, but only {handed_out} were handed out. Such a vote is void."),
            N_("Count the papers again. If the numbers are right, hold the vote again."),
            code="ballots.more-returned",
            returned=count.returned,
            handed_out=count.handed_out,
        )
    if count.spoilt > count.returned:
        raise Refused(
            N_("{spoilt} papers are spoilt, but only {returned} came back."),
            COUNT_AGAIN,
            code="ballots.more-spoilt",
            spoilt=count.spoilt,
            returned=count.returned,
        )


def _require_sum(item: BallotQuestion, marks: Marks, valid: int) -> None:
    if is_possible(item, marks, valid):
        return
    marked = valid - marks.abstained
    total = sum(marks.numbers)
    if marked < 0 or item.most == 1:
        rule = N_("At “{question}”, {total} votes and {abstained} abstentions do not add up to {valid} valid papers.")
    elif max(marks.numbers, default=0) > marked:
        rule = N_("At “{question}”, one option has more votes than the {marked} papers that were marked.")
    else:
        rule = N_("At “{question}”, {total} votes cannot come from {marked} marked papers with 1 to {most} marks each.")
    values = {"total": total, "abstained": marks.abstained, "valid": valid, "marked": marked, "most": item.most}
    raise Refused(rule, COUNT_AGAIN, code="ballots.sum", question=item.text, **values)
