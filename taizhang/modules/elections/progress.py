"""Work out the next task of an election, and the warnings to show about it."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from django.utils.translation import gettext

from taizhang.core.language import join_sentences
from taizhang.domain.ballots.models import BallotStage
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import Kind, PostKind
from taizhang.domain.orgs.tree.belonging import find_non_members
from taizhang.domain.orgs.tree.committees import COMMITTEE_FROM
from taizhang.domain.orgs.tree.terms import get_term_years
from taizhang.kernel.errors import Refused
from taizhang.kernel.voting.elections import TermOfOffice, count_least_candidates, require_quorum
from taizhang.modules.elections import wording
from taizhang.modules.elections.actions.preparation import check_candidates
from taizhang.modules.elections.choices import ElectionStage
from taizhang.modules.elections.lapses import has_lapsed, lapsed_error
from taizhang.modules.elections.proceedings import Proceedings
from taizhang.modules.elections.vacancies.rules import find_obstacle
from taizhang.modules.elections.vacancies.seats import load_seats
from taizhang.modules.elections.voting.officers import refuse_absent_officers
from taizhang.modules.elections.voting.stroke_order import find_uncertain_names
from taizhang.web.ui.formats import format_day

CONGRESS_FROM = 500  # An organisation with this many members may elect through delegates.


class ElectionTask(StrEnum):
    """The next thing that has to be done in an election."""

    NOMINATE = "nominate"
    WAIT = "wait"
    CALL_ROLL = "call_roll"
    GATHER = "gather"  # Too few voters are present.
    APPOINT = "appoint"  # A scrutineer or teller is absent.
    VOTE = "vote"
    OPEN = "open"  # The voting codes are printed.
    CLOSE = "close"
    ASSIGN = "assign"
    SUBMIT = "submit"
    CONFIRM = "confirm"
    CANCEL = "cancel"  # A by-election is no longer needed.
    REVOKE = "revoke"
    RESTORE = "restore"
    NOTHING = "nothing"  # The organisation is merged or closed.


@dataclass(frozen=True, slots=True)
class Progress:
    """The progress of an election: its next task, the number of its current step, and a sentence for its page."""

    task: ElectionTask
    step: int
    sentence: str

    @property
    def steps(self) -> list[dict[str, str]]:
        """The six steps of an election, each with its label and state, for `kit/history.html`."""
        labels = (
            gettext("Who counts"),
            gettext("Candidates"),
            gettext("Roll call"),
            gettext("Voting and counting"),
            gettext("Posts of those elected"),
            gettext("Review from above"),
        )
        return [
            {"label": label, "state": "done" if step < self.step else "current" if step == self.step else "ahead"}
            for step, label in enumerate(labels, start=1)
        ]


def find_progress(proceedings: Proceedings, today: date) -> Progress:
    """Return the next task of an election, with its step and the sentence that explains it."""
    election = proceedings.election
    if election.cancelled_on:
        return Progress(ElectionTask.RESTORE, 0, gettext("The election has been cancelled."))
    if election.confirmed_on:
        sentence = gettext("The result was approved on {day}. Those elected hold their posts from that day.")
        return Progress(ElectionTask.REVOKE, 7, sentence.format(day=format_day(election.confirmed_on)))
    if has_lapsed(proceedings, today):
        return Progress(ElectionTask.NOTHING, 0, lapsed_error(proceedings).sentence(gettext))
    if election.stage != ElectionStage.SUBMITTED and (obstacle := find_obstacle(proceedings)):
        return Progress(ElectionTask.CANCEL, 0, obstacle.sentence(gettext))
    return _find_conclusion(proceedings) or _find_preparation(proceedings, today) or _find_voting(proceedings)


def _find_conclusion(proceedings: Proceedings) -> Progress | None:
    if proceedings.election.stage == ElectionStage.SUBMITTED:
        return Progress(ElectionTask.CONFIRM, 6, gettext("The result waits for the office above to approve it."))
    if proceedings.is_complete:
        return Progress(
            ElectionTask.SUBMIT, 6, gettext("The result is complete. It can be submitted to the office above.")
        )
    if proceedings.next_round is None and proceedings.election.is_by_election:
        return Progress(ElectionTask.ASSIGN, 5, gettext("The seats are filled. The committee now divides its work."))
    if proceedings.next_round is None:
        return Progress(ElectionTask.ASSIGN, 5, gettext("The committee is elected. It now chooses its secretary."))
    return None


def _find_preparation(proceedings: Proceedings, today: date) -> Progress | None:
    election = proceedings.election
    line = gettext("{entitled} are entitled, and at least {needed} must be present.").format(
        entitled=len(proceedings.entitled), needed=proceedings.least_present
    )
    if not proceedings.rounds and (problem := _find_candidate_problem(proceedings)):
        return Progress(ElectionTask.NOMINATE, 2, join_sentences(line, problem))
    if election.held_on > today:
        planned = gettext("The election is planned for {day}.").format(day=format_day(election.held_on))
        return Progress(ElectionTask.WAIT, 3, join_sentences(planned, line))
    return Progress(ElectionTask.CALL_ROLL, 3, line) if election.absent is None else None


def _find_candidate_problem(proceedings: Proceedings) -> str:
    if proceedings.election.seats and not proceedings.candidates:
        seats = proceedings.election.seats
        sentence = gettext("At least {least} candidates are needed for {seats} seats.")
        return sentence.format(least=count_least_candidates(seats), seats=seats)
    try:
        for contest in proceedings.election.contests:
            check_candidates(proceedings, contest, proceedings.candidates.get(contest, ()))
    except Refused as refusal:
        return refusal.sentence(gettext)
    return ""


def _find_voting(proceedings: Proceedings) -> Progress:
    if (row := proceedings.open_round) and row.ballot and row.ballot.stage == BallotStage.PREPARING:
        return Progress(
            ElectionTask.OPEN, 4, gettext("The voting codes are printed. A second person now opens the voting.")
        )
    if proceedings.open_round:
        return Progress(ElectionTask.CLOSE, 4, gettext("The members are voting on their phones."))
    try:
        require_quorum(len(proceedings.entitled), len(proceedings.present))
    except Refused as refusal:
        return Progress(ElectionTask.GATHER, 3, refusal.sentence(gettext))
    try:
        refuse_absent_officers(proceedings)
    except Refused as refusal:
        return Progress(ElectionTask.APPOINT, 3, refusal.sentence(gettext))
    if not proceedings.counted:
        attendance = wording.describe_attendance(proceedings, len(proceedings.present))
        return Progress(ElectionTask.VOTE, 4, join_sentences(attendance, gettext("The election can be held.")))
    last = proceedings.counted[-1]
    sentences = wording.describe_result(proceedings, last) or [wording.describe_papers(last)]
    return Progress(ElectionTask.VOTE, 4, join_sentences(*sentences))


def list_warnings(proceedings: Proceedings) -> Iterator[str]:
    """Yield warnings about an election's unusual date or size, and about candidates whose order is uncertain.

    Candidates are sorted by the stroke order of their Chinese names, which cannot always be determined.
    """
    election = proceedings.election
    kind = Kind(proceedings.place.kind)
    if not election.is_by_election and (previous := proceedings.previous_election_on):
        term = TermOfOffice(previous, get_term_years(proceedings.place))
        if not term.allows(election.held_on):
            warning = gettext("The term ends on {day}. An election is usually at most a year early or late.")
            yield warning.format(day=format_day(term.ends_on))
    if (
        kind in BRANCHES
        and not election.is_by_election
        and bool(election.seats) != (len(proceedings.voters) >= COMMITTEE_FROM)
    ):
        warning = gettext("A branch has a committee if it has seven or more formal members. This one has {number}.")
        yield warning.format(number=len(proceedings.voters))
    if len(proceedings.members) >= CONGRESS_FROM:
        warning = gettext("With {number} or more members, delegates may elect instead. This page counts all members.")
        yield warning.format(number=CONGRESS_FROM)
    # The order of the candidates can no longer be changed once voting has begun.
    if proceedings.rounds:
        return
    for contest, people in proceedings.candidates.items():
        names = find_uncertain_names(proceedings.members[key].name for key in people)
        if names and proceedings.is_in_stroke_order(contest):
            warning = gettext("The order of strokes is not certain for {names}. Check it before you print.")
            yield warning.format(names=gettext(", ").join(names))


def list_omissions(proceedings: Proceedings) -> Iterator[str]:
    """Yield warnings about missing details of an election.

    One is given if members are left uncounted without the higher organisation's consent, and another if the
    scrutineers' names match no member.
    """
    election = proceedings.election
    if proceedings.not_counted and not election.consent:
        yield gettext("Some members are not counted, but the consent of the organisation above is not recorded.")
    if election.scrutineers and not proceedings.scrutineers:
        warning = gettext("“{names}” does not identify a member. Choose the scrutineers in the meeting's details.")
        yield warning.format(names=election.scrutineers)


def list_all_warnings(proceedings: Proceedings, today: date) -> list[str]:
    """List all warnings about an election, or none once it is confirmed."""
    if proceedings.election.confirmed_on:
        return []
    return [
        *_explain_waiting_vacancy(proceedings, today),
        *_list_vacancy_warnings(proceedings, today),
        *list_departures(proceedings, today),
        *list_omissions(proceedings),
        *list_warnings(proceedings),
    ]


def _explain_waiting_vacancy(proceedings: Proceedings, today: date) -> Iterator[str]:
    """Yield a warning on how to fill seats that would stay vacant until a planned general election."""
    election = proceedings.election
    if election.is_by_election or election.cancelled_on or election.held_on <= today:
        return
    if vacant := load_seats(election.organization_id, today).vacant:
        warning = gettext(
            "Seats that stay vacant until this election: {vacant}. Only one election can be under way. To fill them "
            "sooner, cancel this one, hold a by-election, and then restore this one. Nothing that you entered is lost."
        )
        yield warning.format(vacant=vacant)


def _list_vacancy_warnings(proceedings: Proceedings, today: date) -> Iterator[str]:
    """Yield warnings if a by-election does not match the vacancy, or leaves the committee without a secretary."""
    election = proceedings.election
    if not election.is_by_election or election.cancelled_on:
        return
    if obstacle := find_obstacle(proceedings):
        # At any other stage, this is the sentence of the election's progress.
        if election.stage == ElectionStage.SUBMITTED:
            yield obstacle.sentence(gettext)
        return
    vacant = load_seats(election.organization_id, max(today, election.held_on)).vacant
    if election.seats and election.seats != vacant:
        warning = gettext("Seats vacant by the register: {vacant}. Seats that this by-election fills: {seats}.")
        yield warning.format(vacant=vacant, seats=election.seats)
    kinds = {*proceedings.sitting.values(), *proceedings.posts.values()}
    if proceedings.is_complete and PostKind.SECRETARY not in kinds:
        yield gettext("There is still no secretary. The committee elects one, or the office above appoints one.")


def list_departures(proceedings: Proceedings, today: date) -> Iterator[str]:
    """Yield a warning that names the elected people who are no longer members."""
    if gone := find_non_members(proceedings.election.organization_id, proceedings.elected, today):
        warning = gettext("Elected, but no longer a member here: {names}. Members who have left do not take up a post.")
        yield warning.format(names=wording.join_names(proceedings, gone))
