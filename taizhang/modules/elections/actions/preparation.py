"""Actions that open or cancel an election, and set its details, exclusions and candidates.

A *contest* is what the members vote on. An election with `seats` has one, for the committee. A branch without a
committee has 0 seats, and elects its secretary and perhaps a deputy directly. An *exclusion* takes a member out of the
entitled voters, on a *ground* from `grounds.py`. *Scrutineers* supervise the vote, and *tellers* count it.

An action on an existing election begins with `lock_election`, which checks its stage and returns its `Proceedings`
(`proceedings.py`). Once voting has begun, `refuse_after_voting` protects the exclusions, the candidates and the details
in `FIXED_BY_VOTING`. 基层组织选举工作条例 are the Regulations on Elections in Primary-Level Organisations.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from uuid import UUID

from taizhang.core.actions import action
from taizhang.core.actor import Actor
from taizhang.core.inputs import find_input_problems, read_inputs, serialize_inputs
from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.posts import MOST_COMMITTEE
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import Kind, PostKind
from taizhang.domain.orgs.models import Organization, Placement
from taizhang.domain.orgs.names import placement
from taizhang.domain.records.actions.records import withdraw_record
from taizhang.domain.records.actions.reviews import restore_returned_record
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.periods import add_years
from taizhang.kernel.voting.elections import SMALLEST_COMMITTEE, count_least_candidates, require_surplus
from taizhang.modules.elections.actions.locks import (
    lock_election,
    note_election,
    refuse_after_voting,
    refuse_open_round,
    require_among,
)
from taizhang.modules.elections.choices import Contest, ElectionStage
from taizhang.modules.elections.entries import CONSENT, ElectionEntry
from taizhang.modules.elections.grounds import list_grounds
from taizhang.modules.elections.members import Member, find_named, find_sitting, load_members
from taizhang.modules.elections.models import Candidate, Election, Exclusion
from taizhang.modules.elections.proceedings import Proceedings, load_proceedings
from taizhang.modules.elections.vacancies.rules import has_deputy, list_seat_choices, refuse_needless
from taizhang.modules.elections.vacancies.seats import load_seats
from taizhang.modules.elections.voting.officers import refuse_absent_officers

LARGEST_COMMITTEE = 11  # The most seats of a committee above a branch.
LARGEST_MEETING = 1000  # The most members at a meeting, because the forms list every one of them.
YEARS_AHEAD = 2
FIXED_BY_VOTING = ("held_on", "seats", "with_deputy")
NOT_ELIGIBLE = N_("Only a formal member whose rights are not suspended can be elected, and only once: {names}.")


def list_committee_sizes(kind: str) -> list[int]:
    """List the committee sizes allowed for an organisation of the given `kind`. Only a branch may have no committee."""
    if kind in BRANCHES:
        return [0, *range(SMALLEST_COMMITTEE, MOST_COMMITTEE + 1)]
    return list(range(SMALLEST_COMMITTEE, LARGEST_COMMITTEE + 1))


def require_meeting_of_members(place: Placement, members: Collection[UUID]) -> None:
    """Refuse an election for a temporary branch, or for an organisation too large for a members' meeting."""
    if place.kind == Kind.TEMPORARY_BRANCH:
        rule = N_("A temporary branch holds no elections: its secretary is appointed.")
    elif len(members) > LARGEST_MEETING:
        rule = N_(
            "This organisation has {number} members. Only meetings of up to {most} members are supported, not "
            "congresses."
        )
    else:
        return
    remedy = N_("Change the posts and the day of the last election on the organisation's page.")
    raise Refused(rule, remedy, code="elections.no-meeting", number=len(members), most=LARGEST_MEETING)


@action
def open_election(
    *, organization: Organization, entry: ElectionEntry, is_by_election: bool = False, by: Actor
) -> Election:
    """Open a general election or a by-election for an organisation. Refuse if it already has either under way."""
    organization = Organization.objects.select_for_update().get(pk=organization.pk)
    _refuse_second(organization)
    _check_entry(organization, entry, is_by_election, by)
    election = Election(
        id=entry.id,
        organization=organization,
        is_by_election=is_by_election,
        previous_election_on=organization.elected_on,
        **read_inputs(ElectionEntry, entry),
    )
    if is_by_election:
        _fit_to_committee(election, by.on)
    election.save(force_insert=True)
    note_election("elections.open", load_proceedings(election), by, held_on=entry.held_on, seats=entry.seats)
    return election


@action
def change_election(*, election: Election, entry: ElectionEntry, by: Actor) -> Election:
    """Change the details of an election meeting.

    Changing the day discards the roll call. If the new number of seats removes a contest, such as the direct election
    of the secretary, its candidates are deleted.
    """
    proceedings = lock_election(election)
    election = proceedings.election
    if any(getattr(entry, name) != getattr(election, name) for name in FIXED_BY_VOTING):
        refuse_after_voting(proceedings)
    _check_entry(election.organization, entry, election.is_by_election, by)
    has_other_seats = (entry.seats, entry.with_deputy) != (election.seats, election.with_deputy)
    if entry.scrutineers != election.scrutineers:
        scrutineers = find_named(entry.scrutineers, proceedings.members.values())
        refuse_candidate_scrutineers(proceedings, scrutineers, proceedings.standing)
    if (entry.scrutineers, entry.tellers) != (election.scrutineers, election.tellers):
        refuse_absent_officers(proceedings, entry)
    if election.consent:
        _require_consent(election, CONSENT.normalize(entry.consent))
    before = serialize_inputs(ElectionEntry, election)
    if entry.held_on != election.held_on:
        election.absent = None
        election.unexcused = []
    for name, value in read_inputs(ElectionEntry, entry).items():
        setattr(election, name, value)
    if election.is_by_election and has_other_seats:
        _fit_to_committee(election, by.on)
    election.save()
    election.candidates.exclude(contest__in=election.contests).delete()
    after = serialize_inputs(ElectionEntry, election)
    changed = [name for name in after if after[name] != before[name]]
    note_election("elections.change", proceedings, by, fields=changed, held_on=election.held_on, seats=election.seats)
    return election


@action
def leave_out(*, election: Election, grounds: Mapping[UUID, str], consent: str | None = None, by: Actor) -> None:
    """Replace the list of members who are excluded from an election's entitled voters.

    `grounds` maps each member to the code of a reason that is valid on the day of the election. `consent` says how the
    organisation above agreed, and None keeps the stored text.
    """
    proceedings = lock_election(election)
    refuse_after_voting(proceedings)
    require_among(proceedings, grounds, proceedings.voters, N_("Not a member with a vote on that day: {names}."))
    valid_grounds = list_grounds(proceedings.election.held_on)
    if not valid_grounds.keys() >= set(grounds.values()):
        raise Refused(
            N_("A member can be left out only on one of these grounds: {grounds}."),
            N_("Otherwise the member counts, and is marked as absent on the day."),
            code="elections.ground",
            grounds=[ground.name for ground in valid_grounds.values()],
        )
    if grounds and len(grounds) == len(proceedings.voters):
        raise Refused(N_("Nobody would be left to vote."), N_("Leave out fewer members."), code="elections.nobody")
    election.exclusions.all().delete()
    Exclusion.objects.bulk_create(
        Exclusion(election=election, person_id=key, ground=code, has_vote=valid_grounds[code].has_vote)
        for key, code in grounds.items()
    )
    if consent is not None:
        CONSENT.check(consent, "elections.text")
        proceedings.election.consent = CONSENT.normalize(consent)
        proceedings.election.save(update_fields=["consent"])
    _require_consent(election, proceedings.election.consent)
    note_election("elections.leave-out", proceedings, by, entitled=len(proceedings.voters) - len(grounds))


def _require_consent(election: Election, consent: str) -> None:
    """Refuse an empty `consent` of the organisation above while a member who has a vote is left out."""
    if not consent and election.exclusions.filter(has_vote=True).exists():
        raise Refused(N_("Enter how the organisation above agreed to not counting them."), code="elections.consent")


@action
def nominate(*, election: Election, candidates: Mapping[Contest, Collection[UUID]], by: Actor) -> None:
    """Replace the candidates of an election.

    A changed list for a committee is sorted by the strokes of the names. Candidates for secretary and deputy keep the
    given order, which is the one approved from above (基层组织选举工作条例, Art. 24).
    """
    proceedings = lock_election(election)
    refuse_after_voting(proceedings)
    # Candidates for a contest that this election does not have are refused.
    if other := next(
        (key for key, people in candidates.items() if people and key not in proceedings.election.contests), None
    ):
        raise Refused(
            N_("The members do not elect this here: {post}."),
            N_("Name candidates only for what is elected, or change the seats first."),
            code="elections.contest",
            post=str(other.label),
        )
    chosen = {contest: list(dict.fromkeys(candidates.get(contest, ()))) for contest in proceedings.election.contests}
    for contest, people in chosen.items():
        check_candidates(proceedings, contest, people)
        if contest != Contest.COMMITTEE:
            _write_candidates(election, contest, people)
        # An unchanged list is not written again, so that an order set by hand is kept.
        elif set(people) != set(proceedings.candidates.get(contest, ())):
            _write_candidates(election, contest, proceedings.sort_by_strokes(people))
    note_election("elections.nominate", proceedings, by, candidates=sum(map(len, chosen.values())))


@action
def move_candidate(*, election: Election, contest: Contest, person_id: UUID | None, by: Actor) -> None:
    """Move a candidate up by one on the ballot paper.

    If `person_id` is None, sort a committee's candidates by the strokes of their names instead.
    """
    proceedings = lock_election(election)
    refuse_after_voting(proceedings)
    people = list(proceedings.candidates.get(contest, ()))
    if person_id is None:
        people = proceedings.sort_by_strokes(people) if contest == Contest.COMMITTEE else people
    else:
        require_among(proceedings, [person_id], people, N_("Not a candidate: {names}."))
        position = people.index(person_id)
        people.insert(max(position - 1, 0), people.pop(position))
    _write_candidates(election, contest, people)
    note_election("elections.order", proceedings, by)


@action
def cancel_election(*, election: Election, by: Actor) -> None:
    """Call an election off; all that was entered stays, so that it can be restored."""
    proceedings = lock_election(election)
    refuse_open_round(proceedings)
    election = proceedings.election
    # A returned result still has its record, which must not stay open.
    if election.activity and election.stage == ElectionStage.RETURNED:
        withdraw_record(activity=election.activity, by=by)
    election.cancelled_on = by.on
    election.save(update_fields=["cancelled_on"])
    note_election("elections.cancel", proceedings, by)


@action
def restore_election(*, election: Election, by: Actor) -> None:
    """Restore a cancelled election, unless another election has been opened or held since.

    If its result had been sent back, it is so again.
    """
    organization = Organization.objects.select_for_update().get(pk=election.organization_id)
    proceedings = lock_election(election, [ElectionStage.CANCELLED])
    _refuse_second(organization)
    refuse_superseded(proceedings.election, organization)
    refuse_needless(proceedings)
    record = proceedings.election.activity
    if record and _was_withdrawn_by_cancelling(record, election):
        restore_returned_record(activity=record, by=by)
    proceedings.election.cancelled_on = None
    proceedings.election.save(update_fields=["cancelled_on"])
    note_election("elections.restore", proceedings, by)


def check_candidates(proceedings: Proceedings, contest: Contest, people: Collection[UUID]) -> None:
    """Validate `people` as the candidates of `contest` in the first round of an election.

    Refuse if there are too few, or if any of them has left, is ineligible or is a scrutineer.
    """
    if gone := [key for key in people if key in proceedings.members and proceedings.members[key].has_left]:
        raise Refused(
            N_("Nominated, but no longer a member here on the day of the election: {names}."),
            N_("Name the candidates again without them, and add others if too few remain."),
            code="elections.candidate-left",
            names=proceedings.list_names(gone),
        )
    refuse_candidate_scrutineers(proceedings, proceedings.scrutineers, people)
    if contest != Contest.SECRETARY:
        require_among(proceedings, people, set(people) - set(proceedings.sitting), N_("In office already: {names}."))
    require_among(proceedings, people, proceedings.eligible, NOT_ELIGIBLE)
    if contest == Contest.COMMITTEE:
        require_surplus(proceedings.election.seats, len(people))
    elif not people:
        raise Refused(
            N_("Nobody stands for this post: {post}."),
            N_("Name at least one candidate."),
            code="elections.no-candidate",
            post=str(contest.label),
        )


def refuse_candidate_scrutineers(
    proceedings: Proceedings, scrutineers: Collection[UUID], candidates: Collection[UUID]
) -> None:
    """Refuse a scrutineer who is a candidate (基层组织选举工作条例, Art. 22)."""
    if both := [key for key in scrutineers if key in candidates]:
        raise Refused(
            N_("A candidate cannot be a scrutineer: {names}."),
            N_("Choose other scrutineers in the meeting's details."),
            code="elections.scrutineer",
            names=proceedings.list_names(both),
        )


def refuse_superseded(election: Election, organization: Organization) -> None:
    """Refuse an election if the organisation has held a later one."""
    if organization.elected_on and organization.elected_on > election.held_on:
        raise Refused(
            N_("The organisation has held a later election, on {day}."),
            N_(
                "If that day is wrong, correct it on the organisation's page. Otherwise this election no longer counts."
            ),
            code="elections.superseded",
            day=organization.elected_on,
        )


def _was_withdrawn_by_cancelling(record: Activity, election: Election) -> bool:
    cancellations = AuditEntry.objects.about(election.pk).filter(verb="elections.cancel")
    step = record.submission.steps.latest("at", "id")
    return cancellations.filter(at=step.at).exists()


def _write_candidates(election: Election, contest: Contest, people: Sequence[UUID]) -> None:
    election.candidates.filter(contest=contest).delete()
    Candidate.objects.bulk_create(
        Candidate(election=election, contest=contest, person_id=key, position=position)
        for position, key in enumerate(people, start=1)
    )


def _refuse_second(organization: Organization) -> None:
    if Election.objects.under_way().filter(organization=organization).exists():
        raise Refused(
            N_("This organisation already has an election under way."),
            N_("Continue that one, or cancel it first."),
            code="elections.second",
        )


def _check_entry(organization: Organization, entry: ElectionEntry, is_by_election: bool, by: Actor) -> None:
    """Refuse an election's details if its texts, day, times, kind of meeting, seats or chair are invalid."""
    for problem in find_input_problems(entry, "elections.text"):
        raise problem
    first = organization.elected_on or organization.founded_on
    last = add_years(by.on, YEARS_AHEAD)
    if not first <= entry.held_on <= last:
        raise Refused(
            N_("The day of this election must lie between {first} and {last}."),
            N_("Check the date. It cannot be before the last election."),
            code="elections.day",
            first=first,
            last=last,
        )
    if entry.starts_at and entry.ends_at and entry.ends_at < entry.starts_at:
        raise Refused(
            N_("The end time {ends_at} is before the start time {starts_at}."),
            N_("Swap them or correct one of them."),
            code="elections.backward-times",
            starts_at=f"{entry.starts_at:%H:%M}",
            ends_at=f"{entry.ends_at:%H:%M}",
        )
    place = placement(organization, entry.held_on)
    members = load_members(place, entry.held_on)
    require_meeting_of_members(place, members)
    if not is_by_election:
        _check_seats(place, entry, members)
    if entry.chair_id and entry.chair_id not in members:
        raise Refused(N_("The chair is not a member on that day."), N_("Choose from the list."), code="elections.chair")


def _check_seats(place: Placement, entry: ElectionEntry, members: Mapping[UUID, Member]) -> None:
    """Refuse a number of seats that the organisation may not have, or for which it has too few voting members."""
    sizes = list_committee_sizes(place.kind)
    voters = sum(member.has_vote for member in members.values())
    if entry.seats not in sizes:
        raise Refused(
            N_("This committee can have {least} to {most} seats."),
            N_("Choose from the list."),
            code="elections.seats",
            least=SMALLEST_COMMITTEE,
            most=sizes[-1],
        )
    # Without a committee the first number is 0. One candidate is then needed for secretary, and one for any deputy.
    _require_candidates(voters, count_least_candidates(entry.seats) or 1 + entry.with_deputy)


def _fit_to_committee(election: Election, today: date) -> None:
    """Check the seats of a by-election against the sitting committee, and set the fields that follow from both."""
    place = placement(election.organization, election.held_on)
    sitting = find_sitting(election.organization_id)
    day = max(today, election.held_on)
    election.with_secretary = bool(election.seats) or PostKind.SECRETARY not in sitting.values()
    if election.seats not in list_seat_choices(place, list_committee_sizes(place.kind), sitting, day):
        raise Refused(
            N_("With {sitting} members in office, a by-election cannot fill this number of seats."),
            N_("Choose from the list. If somebody has left the committee, have their post ended first."),
            code="elections.seats",
            sitting=len(sitting),
        )
    if not election.contests:
        raise Refused(
            N_("The branch has a secretary, so only a deputy can be elected."),
            N_("Choose to elect a deputy. If the secretary has left, have that post ended first."),
            code="elections.contest",
        )
    if Contest.DEPUTY in election.contests and has_deputy(sitting):
        raise Refused(
            N_("The branch has a deputy secretary already."),
            N_("Elect only the secretary. If the deputy wins, that post can be filled afterwards."),
            code="elections.contest",
        )
    voters = {key for key, member in load_members(place, election.held_on).items() if member.has_vote}
    if election.seats:
        _require_candidates(len(voters), count_least_candidates(election.seats) + len(voters & sitting.keys()))
        election.committee_size = max(load_seats(election.organization_id, day).size, len(sitting) + election.seats)
    else:
        _require_candidates(len(voters), 1 + election.with_deputy)
        election.committee_size = 1 + (election.with_deputy or has_deputy(sitting))


def _require_candidates(voters: int, least: int) -> None:
    if voters < least:
        raise Refused(
            N_("With {voters} members who have a vote, there cannot be enough candidates."),
            N_("Choose fewer seats, or check the list of members."),
            code="elections.too-few-members",
            voters=voters,
        )
