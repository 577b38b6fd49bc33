"""The choice of a step's meeting: listing the candidates, proposing one, and reading the chosen one.

Some steps are taken at a meeting, whose "rule" is a `MeetingDefinition` (`definitions/steps.py`). The user either
chooses an activity record (`RecordChoice`), or types in the numbers of a meeting that has none (`MeetingCount`).

1. `find_records` selects the records of the right organisation and kind.
2. `list_candidates` turns them into candidates. One record can give several, because each vote is a candidate.
3. `propose_candidate` picks the one to preselect.
4. `read_choice` validates what the user submitted. It refuses a failed meeting, and reports a `Doubt` (a warning that
   the user can confirm) about an implausible one.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from difflib import SequenceMatcher
from uuid import UUID

from django.db.models import OuterRef, Q

from taizhang.core.safeguards.doubts import Doubt, report_doubts
from taizhang.domain.orgs.models import Membership, Organization, Placement
from taizhang.domain.orgs.models.person import Standing
from taizhang.domain.orgs.tree.committees import has_committee
from taizhang.domain.records.models import Activity, Ballot
from taizhang.domain.records.models.activity import ActivityQuerySet
from taizhang.domain.records.models.false_record import is_false
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_end_of_wait
from taizhang.domain.registers.definitions.steps import MeetingDefinition, StepDefinition
from taizhang.domain.registers.entries.keepers import find_keeper
from taizhang.domain.registers.entries.parties import locate_parties
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.models.meetings import StepMeeting
from taizhang.domain.registers.steps.answered_doubts import has_named_meeting
from taizhang.domain.registers.steps.citations import cite
from taizhang.domain.registers.steps.meetings.facts import MeetingCount, find_failure, read_count, read_record
from taizhang.domain.registers.steps.owners import Owners
from taizhang.kernel.errors import N_, Refused

# The code of the requirement to hold general meetings of members.
MEMBERS_MEETING = "L01"
MOST_RECORDS = 40
# The proportion of an entry's name that a vote's question must contain for the meeting to be proposed.
LEAST_LIKENESS = 0.5


@dataclass(frozen=True, slots=True)
class RecordChoice:
    """The activity record chosen as a step's meeting, and the chosen vote in it if the step needs a vote."""

    record_id: UUID
    ballot_id: UUID | None = None


MeetingChoice = RecordChoice | MeetingCount


@dataclass(frozen=True, slots=True)
class Occasion:
    """The day on which a step was taken, and its meeting.

    If the meeting is an activity record, the record's day is used.
    """

    on: date
    meeting: MeetingChoice | None = None


@dataclass(frozen=True, slots=True)
class Candidate:
    """A meeting that can be chosen for a step.

    `subject` is the question voted on, or else the meeting's title and topics.
    """

    choice: RecordChoice
    facts: StepMeeting
    subject: str


def find_records(state: EntryState, step: StepDefinition) -> ActivityQuerySet:
    """Find the activity records that can serve as the meeting of `step`.

    They belong to the step's owner, or to an organisation that was merged into the owner.
    """
    owner_id = _find_convener(state, step)
    codes = [code for code, place in locate_parties(state.on).items() if place.organization_id == owner_id]
    rule = require_rule(step)
    # With a subquery instead of a join, the database reads only these organisations' records.
    is_own = Q(organization__in=Organization.objects.filter(Q(pk=owner_id) | Q(code__in=codes)))
    fits = Q(institutions__overlap=list(rule.kinds))
    if rule.without_committee:
        fits |= Q(~has_committee(OuterRef("held_on")), institutions__overlap=list(rule.without_committee))
    records = Activity.objects.active().filter(is_own, fits, ~is_false())
    # A quorum cannot be checked without the number of people expected.
    return records.filter(expected__gt=0) if rule.quorum else records


def list_candidates(state: EntryState, step: StepDefinition, records: ActivityQuerySet) -> list[Candidate]:
    """List the meetings in `records` that were held since the prerequisites of `step` were taken, the latest first."""
    rule = require_rule(step)
    earlier = () if state.definition.any_order else state.definition.prerequisites[step.code]
    holding = (state.taken[code] for code in earlier if code in state.taken)
    first = max((taken.day for taken in holding if taken.day), default=date.min)
    rows = records.filter(held_on__range=(first, state.on)).prefetch_related("ballots")[:MOST_RECORDS]
    return [candidate for record in rows for candidate in _list_matters(rule, record)]


def propose_candidate(state: EntryState, step: StepDefinition, candidates: Sequence[Candidate]) -> Candidate | None:
    """Return the meeting among `candidates` to preselect on the form of `step`, or None.

    This is the latest meeting whose subject best matches the entry's name, or else the meeting of the previous step. If
    the step already has a date, only a meeting of that day is proposed. If the step's definition lists keywords
    (`about`), the meeting must mention a keyword and the entry's name.
    """
    day = next((taken.day for taken in state.steps if taken.step == step.code), None)
    candidates = [candidate for candidate in candidates if day in (None, candidate.facts.held_on)]
    if keywords := require_rule(step).about:
        return _propose_by_keywords(state, step, candidates, keywords)
    if not candidates:
        return None
    name = state.entry.name
    best = max(candidates, key=lambda candidate: _measure_likeness(name, candidate.subject))
    is_personal = state.definition.of_person or state.definition.sensitive
    # A partial match of a person's name could be somebody else, so the whole name must occur.
    required_likeness = 1 if is_personal else LEAST_LIKENESS
    if _measure_likeness(name, best.subject) >= required_likeness:
        return best
    return _propose_previous_meeting(state, step, candidates)


def _propose_by_keywords(
    state: EntryState, step: StepDefinition, candidates: Sequence[Candidate], keywords: Sequence[str]
) -> Candidate | None:
    """Return the latest candidate whose subject contains one of `keywords` and the entry's name.

    Return None if there is no such meeting, or if it lacked its quorum or its vote failed.
    """
    first_possible = find_end_of_wait(state, step)
    for candidate in candidates:
        if candidate.facts.held_on < first_possible:
            continue
        has_keyword = any(keyword in candidate.subject for keyword in keywords)
        if has_keyword and is_named(state, candidate.subject):
            return candidate if candidate.facts.passed else None
    return None


def _propose_previous_meeting(
    state: EntryState, step: StepDefinition, candidates: Sequence[Candidate]
) -> Candidate | None:
    """Return the candidate for the activity record at which the step before `step` was taken, or None."""
    order = state.definition.order
    earlier = [state.taken[code] for code in order[: order.index(step.code)] if code in state.taken]
    meeting = earlier[-1].meeting if earlier else None
    if not (meeting and meeting.record_id):
        return None
    choice = RecordChoice(meeting.record_id)
    return next((candidate for candidate in candidates if candidate.choice == choice), None)


def is_named(state: EntryState, subject: str) -> bool:
    """Check whether `subject` contains the entry's name, other than as a part of another entry's longer name."""
    entry = state.entry
    if entry.name not in subject:
        return False
    others = Entry.objects.active().filter(organization=entry.organization_id, register_code=entry.register_code)
    for longer in others.filter(name__contains=entry.name).exclude(name=entry.name).values_list("name", flat=True):
        subject = subject.replace(longer, "")
    return entry.name in subject


def read_choice(state: EntryState, step: StepDefinition, choice: MeetingChoice, on: date) -> StepMeeting:
    """Validate the meeting chosen for a step, and return it as an unsaved `StepMeeting`.

    `on` is the day of a meeting that has no activity record. A meeting without a quorum or majority is refused, unless
    the step allows it to fail.
    """
    rule = require_rule(step)
    meeting = read_count(rule, choice, on) if isinstance(choice, MeetingCount) else _read_chosen(state, step, choice)
    if not rule.may_fail and (failure := find_failure(rule, meeting)):
        article = rule.quorum_article if failure.code == "registers.meeting.quorum" else rule.passing_article
        failure.values["citation"] = cite(state.definition, article)
        raise failure
    is_about_other = rule.about and meeting.question and not is_named(state, meeting.question)
    # The warning is not repeated if a step of this entry has already used the same vote.
    if is_about_other and not has_named_meeting(state, record_id=meeting.record_id, question=meeting.question):
        text = N_("The vote “{question}” does not name {name}.")
        remedy = N_("Check that it was about this person.")
        code = "registers.meeting.other"
        report_doubts([Doubt(text, remedy, code=code, question=meeting.question, name=state.entry.name)])
    # Only a vote that was typed in instead of taken from a record is compared with the roster.
    if rule.kinds and meeting.record_id is None and meeting.yes is not None:
        report_doubts(_doubt_voters(state, step, meeting))
    return meeting


def require_rule(step: StepDefinition) -> MeetingDefinition:
    """Return the meeting definition of `step`, or raise `Refused` if the step is not taken at a meeting."""
    if step.meeting is None:
        rule = N_("“{step}” is not taken at a meeting.")
        raise Refused(rule, N_("Enter only its day."), code="registers.meeting.none", step=step.label)
    return step.meeting


def explain_unfit() -> Refused:
    """Build the refusal of an activity record that cannot be chosen for a step, without revealing whether it exists."""
    return Refused(
        N_("This record or vote does not fit the step, or has changed meanwhile."),
        N_("Choose the meeting again."),
        code="registers.meeting.unfit",
    )


def _find_convener(state: EntryState, step: StepDefinition) -> UUID:
    """Return the ID of the organisation that is responsible for `step`, and therefore holds its meeting.

    If the entry's owner is responsible and the entry has since moved, return its owner at the time of the step.
    """
    owner_id = Owners([state], state.on).find(state, step).organization_id
    return find_keeper(state, step.code) if owner_id == state.entry.organization_id else owner_id


def _doubt_voters(state: EntryState, step: StepDefinition, meeting: StepMeeting) -> Iterator[Doubt]:
    """Yield a warning if a meeting's number of voters is implausible for the roster of that day.

    That is the case if it exceeds the members, or if a general meeting expects fewer than half of the formal members.
    """
    # The warning is not repeated if a step of this entry has already used a vote of that day and size.
    if has_named_meeting(state, record_id=None, held_on=meeting.held_on, expected=meeting.expected, yes__isnull=False):
        return
    places = Placement.objects.on(meeting.held_on)
    place = places.filter(organization=_find_convener(state, step)).first()
    if place is None:
        return
    below = places.under(place.path).values("organization")
    roster = Membership.objects.on(meeting.held_on).filter(organization__in=below)
    members = roster.count()
    formal = roster.filter(standing=Standing.FORMAL).count()
    expected = meeting.expected or 0
    # A backdated admission adds its probationary member to a day on which the roster is otherwise empty, so a roster
    # without formal members is ignored.
    if members < expected and formal:
        text = N_("You entered {expected} voters, but the roster has {members} members on that day.")
        remedy = N_("Count only those who are entitled to vote.")
        yield Doubt(text, remedy, code="registers.meeting.voters", expected=expected, members=members)
    elif MEMBERS_MEETING in require_rule(step).kinds and 2 * expected < formal:
        text = N_("You entered {expected} voters, but the roster has {members} full members on that day.")
        remedy = N_("Count all who are entitled to vote, also those who were absent.")
        yield Doubt(text, remedy, code="registers.meeting.voters", expected=expected, members=formal)


def _read_chosen(state: EntryState, step: StepDefinition, choice: RecordChoice) -> StepMeeting:
    for record in find_records(state, step).filter(pk=choice.record_id):
        for candidate in _list_matters(require_rule(step), record):
            if candidate.choice == choice:
                return candidate.facts
    raise explain_unfit()


def _list_matters(rule: MeetingDefinition, record: Activity) -> Iterator[Candidate]:
    """Yield the ways in which `record` could serve as the meeting of a step with the requirements `rule`.

    If the step can have a vote, each of the record's votes is a candidate. Unless a vote is required, so is the meeting
    as a whole.
    """
    ballots: list[Ballot | None] = list(record.ballots.all()) if rule.has_vote else []
    for ballot in ballots if rule.needs_vote else [*ballots, None]:
        subject = ballot.question if ballot else " ".join((record.title, *record.topics))
        yield Candidate(
            RecordChoice(record.pk, ballot.pk if ballot else None), read_record(rule, record, ballot), subject
        )


def _measure_likeness(name: str, subject: str) -> float:
    """Return the proportion of `name` that also occurs in `subject`, in runs of at least two characters."""
    blocks = SequenceMatcher(None, name, subject, autojunk=False).get_matching_blocks()
    return sum(block.size for block in blocks if block.size > 1) / max(len(name), 1)
