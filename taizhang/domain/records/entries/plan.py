"""Plan the effects of a record's entry. The preview and the submission use the same plan.

`plan_entry` calculates the roll, attendance, claimed duties, votes, problems and doubts, without saving. `plan_entries`
raises the first problem, while `preview_entries` reports everything. A problem refuses the record, a doubt flags it for
the reviewer, and a remark only informs. An unshown kind is a requirement that the record claims but does not
substantiate.

The entries of a batch are planned in the order of their days, and each takes its duties before the next is planned
(`ClaimableDuties` in `context.py`). Problems come from `validation.py`, and doubts from `reviews/doubts.py`. A twin is
a stored record of the same day that the entry may duplicate. Only the preview looks for twins here.

`unshown` has two meanings. On a `RecordPlan`, it holds the entry's own unshown kinds. On a `RecordPreview`, it holds
the duties on which another record already has a claim in doubt, and the kinds are in `unshown_kinds`.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.statements import bind_keys, prepare_all
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.models.duty import STATE_RELATIONS
from taizhang.domain.points.lateness import find_late_shares
from taizhang.domain.points.rules import Award, PointSource, calculate_awards
from taizhang.domain.records.birthdays import BirthdayGathering, find_birthday_warnings
from taizhang.domain.records.duties.lateness import costs_points
from taizhang.domain.records.entries.context import CandidateDuty, EntryContext, RecordedEntry, SubmittedRolls
from taizhang.domain.records.entries.entry import (
    Headcount,
    RecordEntry,
    VoteOutcome,
    check_quorums,
    count_vote,
    find_shares,
)
from taizhang.domain.records.entries.validation import find_problems
from taizhang.domain.records.models import Activity
from taizhang.domain.records.models.activity import ACTIVE_STATES, Presence
from taizhang.domain.records.queries import RECORDED_STATES, WITHOUT_POINTS, find_duplicates
from taizhang.domain.records.reviews.doubts import (
    RecordFacts,
    UnshownKinds,
    describe_doubts,
    find_doubts,
    find_unshown_kinds,
    list_consequences,
)
from taizhang.domain.records.rolls.attendance import (
    BIRTHDAYS,
    GROUND_BY_CODE,
    RecordRequirements,
    Roll,
    Turnout,
    calculate_turnout,
)
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.voting.quorum import Verdict

# A record that is submitted more than this many days after its gathering is marked late. The mark changes no figure,
# because whether a duty was recorded in time depends on its recording deadline (`duties/timeliness.py`).
LATE_DAYS = 7
ALL_SHOWN = UnshownKinds()


@dataclass(frozen=True)
class RecordPlan:
    """The calculated effects of one record entry: its roll, attendance, claimed duties, votes and problems."""

    entry: RecordEntry
    by: Actor
    roll: Roll
    asked: RecordRequirements
    turnout: Turnout
    claims: tuple[CandidateDuty, ...]
    outcomes: tuple[VoteOutcome, ...]
    problems: tuple[Refused, ...]
    unshown: UnshownKinds = ALL_SHOWN
    doubt_codes: tuple[str, ...] = ()  # The codes of its doubts, without that about a duplicate.

    @property
    def late(self) -> bool:
        """Whether the entry is submitted more than `LATE_DAYS` after the gathering."""
        return is_recorded_late(self.by.on, self.entry.held_on)


def is_recorded_late(learnt_on: date, held_on: date) -> bool:
    """Return whether a gathering was recorded more than `LATE_DAYS` after it was held."""
    return (learnt_on - held_on).days > LATE_DAYS


def plan_entry(entry: RecordEntry, by: Actor, context: EntryContext) -> RecordPlan:
    """Calculate the roll, attendance, claimed duties, votes and problems of one entry, without saving anything."""
    roll = context.roll(entry)
    requirements = context.asked(entry)
    headcount = context.headcount(entry)
    turnout = calculate_turnout(roll, entry, requirements) if headcount is None else Turnout((), headcount)
    refusals = tuple(find_problems(entry, context, roll, turnout, by))
    # The roll is empty if the requirements are missing or unknown. Such an entry claims nothing, unless a headcount
    # replaces its roll.
    claims = tuple(context.duties.chosen(entry)) if roll.lines or headcount is not None else ()
    plan = RecordPlan(entry, by, roll, requirements, turnout, claims, _count_votes(entry, turnout, context), refusals)
    doubt_codes = tuple(doubt.code for doubt in find_planned_doubts(plan, context, ()))
    if not doubt_codes:
        return plan
    return replace(plan, unshown=_find_unshown_kinds(plan, doubt_codes, context), doubt_codes=doubt_codes)


def plan_entries(recorded: Sequence[RecordedEntry], submitted: SubmittedRolls | None = None) -> list[RecordPlan]:
    """Calculate the effects of submitting several records, earliest gathering first, without saving anything.

    Each record can claim only the duties that earlier records left open. The first problem found is raised, so one
    invalid record refuses them all.
    """
    context = EntryContext.load(recorded, submitted)
    plans = []
    for entry, by in sorted(recorded, key=lambda pair: pair[0].held_on):
        plan = plan_entry(entry, by, context)
        for problem in plan.problems:
            raise problem
        context.duties.take(plan.claims)
        plans.append(plan)
    return plans


def _count_votes(entry: RecordEntry, turnout: Turnout, context: EntryContext) -> tuple[VoteOutcome, ...]:
    """Return the outcomes of the entry's votes, skipping those whose counts are invalid."""
    pack = context.pack(entry.held_on)
    if pack is None or not turnout.marks:
        return ()
    shares = find_shares(pack, entry.institutions)
    outcomes = []
    for ballot in entry.ballots:
        try:
            outcomes.append(count_vote(ballot, turnout.voters, shares))
        except Refused:
            continue  # `find_problems` reports this vote.
    return tuple(outcomes)


def find_planned_doubts(plan: RecordPlan, context: EntryContext, twins: Sequence[Activity]) -> list[Refused]:
    """Return the doubts about a planned entry. `twins` are the records that it may duplicate."""
    entry = plan.entry
    facts = RecordFacts(
        gathering=entry,
        outcomes=(*(decision.text for decision in entry.decisions), *(ballot.question for ballot in entry.ballots)),
        has_files=bool(entry.evidence_ids),
        has_amounts=entry.dues.paid is not None,
        has_void_ballot=any(not outcome.present.holds for outcome in plan.outcomes),
        present=plan.turnout.present,
        expected=plan.turnout.expected,
        has_unlikely_numbers=bool(entry.origin and entry.origin.unlikely_headcount),
        twins=[twin for twin in twins if twin.submission.state in ACTIVE_STATES],
        backdated_kinds=context.duties.list_backdated(plan.claims, entry.held_on),
    )
    return find_doubts(facts, context.pack(entry.held_on))


def _find_unshown_kinds(plan: RecordPlan, doubt_codes: Sequence[str], context: EntryContext) -> UnshownKinds:
    entry = plan.entry
    pack = context.pack(entry.held_on)
    kinds = find_unshown_kinds(doubt_codes, entry.institutions, pack, has_amounts=entry.dues.paid is not None)
    return kinds._replace(backdated=context.duties.list_backdated(plan.claims, entry.held_on))


def _find_remarks(plan: RecordPlan, twins: Sequence[Activity], recorded_on: date) -> Iterator[Refused]:
    """Yield the remarks for the recorder that cast no doubt on the record, such as that it is late."""
    # A waiting or approved twin is a doubt instead, so this remark is about returned records.
    if twins and not any(twin.submission.state in ACTIVE_STATES for twin in twins):
        yield Refused(
            N_("“{title}” has already been recorded for this day."),
            N_("Open the existing record, unless this was another gathering."),
            code="records.twin",
            title=twins[0].title,
            id=str(twins[0].pk),
        )
    if is_recorded_late(recorded_on, plan.entry.held_on):
        yield Refused(
            N_("This gathering is being recorded {days} days after it was held."),
            N_("A late entry loses no points if it is submitted by the recording deadline of its duty."),
            code="records.late",
            days=(recorded_on - plan.entry.held_on).days,
        )
    yield from _find_dues_remarks(plan.asked, plan.entry.dues.paid)
    if plan.roll.lines:
        yield from find_birthday_warnings(_find_honoured(plan))


def find_stored_remarks(activity: Activity, asked: RecordRequirements) -> Iterator[Refused]:
    """Rebuild the remarks about dues and political birthdays that were shown when `activity` was entered.

    The remarks may contain people's names.
    """
    yield from _find_dues_remarks(asked, activity.dues_paid)
    if codes := [code for code, asks in asked.named.items() if asks == BIRTHDAYS]:
        people = set(activity.mentions.filter(institution__in=codes).values_list("person_id", flat=True))
        absent = activity.attendances.exclude(presence=Presence.PRESENT).values_list("person_id", flat=True)
        has_headcount = Headcount.of(activity) is not None
        gathering = BirthdayGathering(
            activity.pk, activity.held_on, codes, people, set(absent) if asked.roll else (), has_headcount
        )
        yield from find_birthday_warnings(gathering)


def _find_dues_remarks(asked: RecordRequirements, paid: Decimal | None) -> Iterator[Refused]:
    """Yield a remark if the record of a meeting includes collecting dues but states no amount paid.

    For a record that is only about dues, a missing amount is instead flagged for the reviewer.
    """
    if asked.dues and asked.roll and paid is None:
        yield Refused(
            N_("The Party dues owed and paid are missing."),
            N_("Enter both amounts if you have them."),
            code="records.dues",
        )


def _find_honoured(plan: RecordPlan) -> BirthdayGathering:
    """Build a `BirthdayGathering` from a record's plan, with the people whose political birthday is celebrated."""
    codes = [code for code, asks in plan.asked.named.items() if asks == BIRTHDAYS]
    mentions = plan.asked.mentions(plan.entry, plan.roll)
    people = {key for code in codes for key in mentions[code]}
    present = {mark.person_id for mark in plan.turnout.marks if mark.came}
    absent = people - present if plan.asked.roll and plan.turnout.marks else ()
    has_headcount = plan.entry.headcount is not None
    return BirthdayGathering(plan.entry.id, plan.entry.held_on, codes, people, absent, has_headcount)


@dataclass(frozen=True)
class RecordPreview:
    """What submitting a record entry as it is now would do.

    - `fulfils`: the duties that it counts for.
    - `could`: other duties that the recorder could choose to make up for.
    - `unowed`: its requirements for which no duty is due. It is still recorded under them.
    - `twins`: the records that it may duplicate.
    - `problems`: the reasons for which it would be refused.
    - `doubts`: what would mark it as doubtful for the reviewer.
    - `remarks`: information that has no consequence.
    - `consequences`: warnings that its `unshown_kinds` would meet no duty.
    - `unshown`: the ids of its duties that are in doubt.
    """

    roll: Roll
    asked: RecordRequirements
    turnout: Turnout
    fulfils: tuple[Duty, ...]
    could: tuple[Duty, ...]
    unowed: tuple[str, ...]
    points: tuple[Award, ...]
    outcomes: tuple[VoteOutcome, ...]
    verdicts: tuple[Verdict, ...]
    twins: tuple[Activity, ...]
    doubts: tuple[Refused, ...]
    consequences: tuple[Refused, ...]
    unshown_kinds: UnshownKinds
    unshown: frozenset[UUID]
    remarks: tuple[Refused, ...]
    problems: tuple[Refused, ...]
    late: bool

    @property
    def doubt(self) -> str:
        """The sentence on the record's doubts that the reviewer will read, or "" if there are none."""
        return describe_doubts(self.doubts)

    @property
    def organization_points(self) -> int:
        """The points that the organisation would earn, before caps."""
        return sum(award.amount for award in self.points if award.person_id is None)

    @property
    def points_each(self) -> int:
        """The points that each eligible person present would earn, before caps."""
        # There is an award for each person and rule, so the amount of each rule is counted only once.
        rules = {award.rule: award.amount for award in self.points if award.person_id is not None}
        return sum(rules.values())

    @property
    def people_with_points(self) -> int:
        """The number of people who would earn points."""
        return len({award.person_id for award in self.points if award.person_id is not None})


def preview_entry(
    entry: RecordEntry, by: Actor, recorded_on: date | None = None, submitted: SubmittedRolls | None = None
) -> RecordPreview:
    """Preview the effects of `entry` as if `by` submitted it now.

    For a revision, `recorded_on` is the day on which the record was originally entered.
    """
    return preview_entries([entry], by, recorded_on, submitted)[0]


def preview_entries(
    entries: Sequence[RecordEntry], by: Actor, recorded_on: date | None = None, submitted: SubmittedRolls | None = None
) -> list[RecordPreview]:
    """Preview the effects of several entries, in a fixed number of queries.

    Earlier gatherings claim duties first, but the results are in the order of `entries`.
    """
    context = EntryContext.load([(entry, by) for entry in entries], submitted)
    planned_by_id: dict[UUID, _Planned] = {}
    for entry in sorted(entries, key=lambda record_entry: record_entry.held_on):
        plan = plan_entry(entry, by, context)
        remaining = context.duties.left(entry) if plan.roll.lines else []
        unshown = frozenset(claim.id for claim in plan.claims if context.duties.is_unshown(claim))
        context.duties.take(plan.claims)
        planned_by_id[entry.id] = _Planned(plan, remaining, unshown)
    duties = _load_duties(
        candidate for planned in planned_by_id.values() for candidate in (*planned.made.claims, *planned.left)
    )
    duplicates = find_duplicates(entries, RECORDED_STATES)
    return [
        _build_preview(planned_by_id[entry.id], context, duties, duplicates[entry.id], recorded_on or by.on)
        for entry in entries
    ]


class _Planned(NamedTuple):
    """The calculated effects of one record (`made`), with further details for its preview.

    `left` holds other duties that the record could make up for. `unshown` holds the ids of the duties that it claims
    but does not substantiate.
    """

    made: RecordPlan
    left: list[CandidateDuty]
    unshown: frozenset[UUID]


def _build_preview(
    planned: _Planned, context: EntryContext, duties: dict[UUID, Duty], alike: list[Activity], recorded_on: date
) -> RecordPreview:
    plan, remaining, unshown = planned
    entry = plan.entry
    verdicts = _check_attendance(plan, context)
    chosen = {candidate.institution for candidate in plan.claims}
    doubts = find_planned_doubts(plan, context, alike)
    pack = context.pack(entry.held_on)
    claimed = (duties[claim.id] for claim in plan.claims)
    fulfils = tuple(duty for duty in claimed if not hasattr(duty, "waiver"))
    late = [duty for duty in fulfils if costs_points(duty, entry.held_on, recorded_on)]
    return RecordPreview(
        roll=plan.roll,
        asked=plan.asked,
        turnout=plan.turnout,
        fulfils=fulfils,
        could=tuple(duties[duty.id] for duty in remaining),
        unowed=tuple(code for code in dict.fromkeys(entry.institutions) if code not in chosen) if plan.roll else (),
        points=_points(plan, context, late),
        outcomes=plan.outcomes,
        verdicts=verdicts,
        twins=tuple(alike),
        doubts=tuple(doubts),
        consequences=tuple(list_consequences(plan.unshown, pack)) if pack else (),
        unshown_kinds=plan.unshown,
        unshown=unshown,
        remarks=tuple(_find_remarks(plan, alike, recorded_on)),
        problems=plan.problems,
        late=is_recorded_late(recorded_on, entry.held_on),
    )


def _load_duties(candidates: Iterable[CandidateDuty]) -> dict[UUID, Duty]:
    """Load the `Duty` rows of `candidates` by id, with the relations that give their state."""
    duties = prepare_all(Duty).filter(pk__in=bind_keys([candidate.id for candidate in candidates]))
    return {duty.pk: duty for duty in duties.select_related(*STATE_RELATIONS).fetch()}


def _points(plan: RecordPlan, context: EntryContext, late: Sequence[Duty]) -> tuple[Award, ...]:
    """Calculate the points that the planned record would earn, allowing for its `late` duties."""
    pack = context.pack(plan.entry.held_on)
    if pack is None or plan.turnout.is_blank:
        return ()
    present = {
        mark.person_id: GROUND_BY_CODE.get(mark.why_not, "")
        for mark in plan.turnout.marks
        if mark.came and not mark.guest and mark.why_not not in WITHOUT_POINTS
    }
    requirements = tuple(code for code in dict.fromkeys(plan.entry.institutions) if not plan.unshown.includes(code))
    source = PointSource(plan.entry.id, plan.entry.organization_id, requirements, plan.entry.held_on, present)
    return calculate_awards(pack, replace(source, shares=find_late_shares(late)))


def _check_attendance(plan: RecordPlan, context: EntryContext) -> tuple[Verdict, ...]:
    """Return the verdicts on whether a planned gathering had the quorum that its requirements demand."""
    pack = context.pack(plan.entry.held_on)
    if pack is None or plan.turnout.is_blank:
        return ()
    came = plan.turnout.present
    expected = plan.turnout.expected
    return tuple(check_quorums(pack, plan.entry.institutions, came, expected))
