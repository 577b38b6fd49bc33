"""Tell those who confirm a step that it waits, and the keeper and the parties of an entry what others did to it."""

from collections import defaultdict
from collections.abc import Collection, Container, Iterator, Sequence
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.language import in_site_language
from taizhang.domain.access.policy import OPERATOR_CHANNELS, holders_below
from taizhang.domain.access.roles import Permission
from taizhang.domain.notices.actions.notifications import Notification, notify, notify_many, withdraw_notices
from taizhang.domain.notices.kinds import About, Kind
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.calculation.step_order import changes_hands, find_filler
from taizhang.domain.registers.catalogue.sealing import BEFORE_STEP, find_sealed_versions, is_sealed, label_openly
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.entries.parties import list_parties, locate_parties
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.models import Entry, LogRow, StepTaken
from taizhang.domain.registers.models.entries import Proposal
from taizhang.domain.registers.procedure import find_part
from taizhang.domain.registers.steps.closures import find_receiver
from taizhang.domain.registers.steps.handovers import Sides
from taizhang.domain.registers.steps.owners import Owners
from taizhang.domain.registers.turns.lights import list_red_alerts_of
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Word

ENTRY = "/registers/entries/{}/"
REGISTER = "/registers/{}/"
MOST_SINGLE = 3  # notices that one action sends to a person; more become one about the register
SEALED_REASON = Word(N_("The reason is shown with the entry."))
PROPOSALS: dict[str, str] = {
    Proposal.CORRECTION: N_("Correction of {step}"),
    Proposal.REVOCATION: N_("Request to undo {step}"),
    Proposal.REMOVAL: N_("Request for removal"),
}

Subject = Entry | StepTaken | LogRow


def describe(subject: Subject, sealed: Container[UUID] | None = None) -> About:
    """Return something as notices name it: without values, and an entry with personal details by its number."""
    entry = _get_entry(subject)
    name = label_openly(entry, sealed)
    definition = entry.register.definition
    if isinstance(subject, LogRow):
        return About("logrow", subject.pk, f"{name}{BEFORE_STEP}{definition.logs[subject.log].label.zh} {subject.on}")
    if isinstance(subject, StepTaken):
        step = definition.steps[subject.step].label.zh
        part = in_site_language(PROPOSALS[subject.proposes]).format(step=step) if subject.proposes else step
        return About("step", subject.pk, f"{name}{BEFORE_STEP}{part}")
    return About("entry", entry.pk, name)


def build_link(subject: Subject) -> str:
    """Return the address at which something is shown."""
    return ENTRY.format(_get_entry(subject).pk) + (f"#log-{subject.log}" if isinstance(subject, LogRow) else "")


def is_news(state: EntryState, step: StepDefinition) -> bool:
    """Check whether others are told of a next step: a closing or reserved one, or a later one that a party reads."""
    gives_values = state.taken and step.fields and list_parties(state.entry)
    return bool(step.closes or step.party or find_filler(state.definition, step) or gives_values)


def notify_waiting(state: EntryState, taken: StepTaken, office_id: UUID, by: Actor) -> None:
    """Tell a branch that is to receive a member; offices find what waits for them in their queue."""
    if find_receiver(state, state.definition.steps[taken.step]):
        withdraw_notices(kind=Kind.TO_CONFIRM, about_ids=[state.entry.pk])  # that of the letter
        people = find_holders(Permission.PEOPLE_EDIT, office_id, by)
        notify(people=people, kind=Kind.TO_CONFIRM, about=describe(taken), link=build_link(taken), by=by)


def withdraw_waiting_notices(taken: StepTaken) -> None:
    """Withdraw the unread notices that a step waits."""
    withdraw_notices(kind=Kind.TO_CONFIRM, about_ids=[taken.pk])
    if taken.proposes:
        withdraw_notices(kind=Kind.STEP_REOPENED, about_ids=[taken.pk])


def notify_returned(state: EntryState, taken: StepTaken, by: Actor) -> None:
    """Tell the side that took a step, or the author of a proposal, why it was sent back."""
    people = {taken.by_person_id}
    if not taken.proposes:
        sender_id = Sides(state, Owners([state], by.on)).find(state.definition.steps[taken.step])
        people.update(find_holders(Permission.REGISTERS_WRITE, sender_id, by))
        people.update([state.entry.added_by_person_id] if sender_id == state.entry.organization_id else [])
    _tell(people, Kind.STEP_RETURNED, taken, by)


def notify_row_returned(row: LogRow, by: Actor) -> None:
    """Tell the author of a row why it was sent back."""
    _tell([row.by_person_id], Kind.STEP_RETURNED, row, by)


def notify_confirmed(subject: StepTaken | LogRow, by: Actor) -> None:
    """Tell the author, the keeper and the parties of a confirmation; a removal or revocation has its own notice."""
    has_own = subject.removes if isinstance(subject, LogRow) else subject.proposes not in ("", Proposal.CORRECTION)
    others = () if has_own else _find_others([subject], by)[subject]
    _tell({subject.by_person_id, *others}, Kind.ENTRY_CONFIRMED, subject, by)


def notify_undone(taken: StepTaken, by: Actor) -> None:
    """Tell them why a step no longer counts, or why its confirmation was revoked. One that only waited is no news."""
    people = {taken.by_person_id, *(_find_others([taken], by)[taken] if taken.confirmed else ())}
    if taken.returned_at:
        _tell(people, Kind.STEP_REVOKED, taken, by)
    else:
        _tell(people, Kind.STEP_UNDONE, taken, by)


def notify_meeting_changed(taken: StepTaken, by: Actor) -> None:
    """Tell the author of a step and the keeper that the record of its meeting has changed."""
    people = {taken.by_person_id, *find_holders(Permission.REGISTERS_WRITE, taken.entry.organization_id, by)}
    _tell(people, Kind.MEETING_CHANGED, taken, by)


def notify_recorded(subjects: Sequence[Subject], by: Actor) -> None:
    """Tell the keeper and the parties what another organisation has recorded for them."""
    _tell_others(subjects, Kind.ENTRY_RECORDED, by)


def notify_removed(subjects: Sequence[Subject], by: Actor) -> None:
    """Tell them what another organisation has removed."""
    _tell_others(subjects, Kind.ENTRY_REMOVED, by)


def notify_proposed(proposals: Sequence[StepTaken], by: Actor) -> None:
    """Tell them that corrections wait for a second person."""
    _tell_others(proposals, Kind.STEP_REOPENED, by)


def find_holders(permission: Permission, organization_id: UUID, by: Actor) -> list[UUID]:
    """Find the people who hold a permission at an organisation itself."""
    return holders_below(permission, path=trees.ROOT, on=by.on, among={organization_id}).get(organization_id, [])


def _tell(people: Collection[UUID | None], kind: Kind, subject: StepTaken | LogRow, by: Actor) -> None:
    if recipients := [person for person in people if person and person != by.person_id]:
        because = SEALED_REASON if is_sealed(subject.entry.register_id) else subject.removed_because
        values = {"name": by.name, "because": because}
        notify(people=recipients, kind=kind, about=describe(subject), link=build_link(subject), values=values, by=by)


def _tell_others(subjects: Sequence[Subject], kind: Kind, by: Actor) -> None:
    """Notify of each subject, or once of many; what an operator loads is no news."""
    if not subjects or by.channel in OPERATOR_CHANNELS or by.person_id is None:
        return
    by_person = defaultdict[UUID, list[Subject]](list)
    for subject, people in _find_others(subjects, by).items():
        for person in people:
            by_person[person].append(subject)
    sealed = find_sealed_versions() if by_person else {}
    told = {subject for own in by_person.values() if len(own) <= MOST_SINGLE for subject in own}
    warnings = {subject: _find_warning(subject, by) if kind is Kind.ENTRY_RECORDED else {} for subject in told}
    singles = [
        Notification([person], describe(subject, sealed), build_link(subject), {"name": by.name, **warnings[subject]})
        for person, own in by_person.items()
        if len(own) <= MOST_SINGLE
        for subject in own
    ]
    if singles:
        notify_many(kind=kind, tellings=singles, by=by)
    _tell_of_many({person: own for person, own in by_person.items() if len(own) > MOST_SINGLE}, by)


def _find_warning(subject: Subject, by: Actor) -> dict[str, str]:
    """Return the red sentences that a step causes as the reason of its notice, unless the entry is sealed."""
    entry = _get_entry(subject)
    if not isinstance(subject, StepTaken) or "red" not in entry.register.definition.lights:
        return {}
    alerts = [] if is_sealed(entry.register_id) else list_red_alerts_of(load_states([entry], by.on)[0], subject.step)
    return {"because": "；".join(alert.sentence.zh for alert in alerts)} if alerts else {}


def _tell_of_many(by_person: dict[UUID, list[Subject]], by: Actor) -> None:
    """Send one notice about the register. It refers to the first subject, so that it ends with an undone import."""
    summaries = []
    for person, subjects in by_person.items():
        register = _get_entry(subjects[0]).register
        about = About("register", subjects[0].pk, register.title_zh)
        values = {"name": by.name, "count": len(subjects)}
        summaries.append(Notification([person], about, REGISTER.format(register.code), values))
    if summaries:
        notify_many(kind=Kind.ENTRIES_CHANGED, tellings=summaries, by=by)


def _find_others(subjects: Sequence[Subject], by: Actor) -> dict[Subject, set[UUID]]:
    """Find the people of the keeper, the parties and earlier steps, except those of the actor's own organisations.

    Where nobody writes, those who read are told, unless the entry is sealed.
    """
    codes = {subject: _list_told_parties(subject) for subject in subjects}
    places = locate_parties(by.on) if any(codes.values()) else {}
    sides = {
        subject: {_get_entry(subject).organization_id, *(places[code].organization_id for code in places.keys() & own)}
        for subject, own in codes.items()
    }
    for subject, organization_id in _list_earlier_sides(subjects, by):
        sides[subject].add(organization_id)
    among = set[UUID]().union(*sides.values())
    holders = holders_below(Permission.REGISTERS_WRITE, path=trees.ROOT, on=by.on, among=among)
    unstaffed = among - holders.keys()
    readers = holders_below(Permission.REGISTERS_VIEW, path=trees.ROOT, on=by.on, among=unstaffed) if unstaffed else {}
    if readers and find_sealed_versions().keys().isdisjoint(_get_entry(subject).register_id for subject in subjects):
        holders |= readers
    others = {key: people for key, people in holders.items() if by.person_id not in people}
    return {subject: {person for key in keys for person in others.get(key, ())} for subject, keys in sides.items()}


def _list_told_parties(subject: Subject) -> list[str]:
    """List the parties that hear of a change, unless the procedure has a notice of its own for a new entry."""
    entry = _get_entry(subject)
    is_new = subject is entry and entry.removed_at is None
    if is_new and not find_part(entry.register.definition, EntryRules).tells_parties(entry):
        return []
    return list_parties(entry)


def _list_earlier_sides(subjects: Sequence[Subject], by: Actor) -> Iterator[tuple[Subject, UUID]]:
    """Yield each decision with the owners of the other steps that its entry has taken."""
    decisions = [subject for subject in subjects if _is_decision(subject) or _is_end(subject)]
    states = load_states(list({_get_entry(subject) for subject in decisions}), by.on) if decisions else []
    owners = Owners(states, by.on)
    by_entry = {state.entry.pk: state for state in states}
    for subject in decisions:
        state = by_entry[_get_entry(subject).pk]
        for code, step in state.definition.steps.items():
            if code in state.taken and (step.owner or state.taken[code] != subject):
                yield subject, owners.find(state, step).organization_id
                if _is_end(subject) and (office_id := state.taken[code].confirmed_for_id):
                    yield subject, office_id


def _is_end(subject: Subject) -> bool:
    return isinstance(subject, StepTaken) and subject.entry.register.definition.steps[subject.step].closes


def _is_decision(subject: Subject) -> bool:
    """Check whether something is a step or a reserved row in a matter that passes between organisations."""
    definition = _get_entry(subject).register.definition
    is_reserved = isinstance(subject, LogRow) and definition.logs[subject.log].filled_by is not None
    return (is_reserved or isinstance(subject, StepTaken)) and changes_hands(definition)


def _get_entry(subject: Subject) -> Entry:
    return subject if isinstance(subject, Entry) else subject.entry
