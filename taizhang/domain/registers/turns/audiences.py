"""The people who are notified when somebody else changes a register entry."""

from collections.abc import Collection, Iterator, Sequence
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.domain.access.policy import holders_below
from taizhang.domain.access.roles import Permission
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.calculation.step_order import changes_hands, find_filler
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions
from taizhang.domain.registers.entries.parties import list_parties, locate_parties
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.models import LogRow, StepTaken
from taizhang.domain.registers.procedure import find_part
from taizhang.domain.registers.steps.owners import Owners
from taizhang.domain.registers.turns.news import Subject, get_entry
from taizhang.kernel import trees


class Staff:
    """A lookup of the people to notify at several organisations about an action by `by`."""

    def __init__(self, organizations: Collection[UUID], by: Actor) -> None:
        self._organizations = organizations
        self._by = by
        self._holders: dict[Permission, dict[UUID, list[UUID]]] = {}

    def find(self, organization_id: UUID, *, is_sealed: bool, with_leaders: bool) -> list[UUID]:
        """Return the IDs of the people to notify at an organisation, or none if the actor edits registers there.

        Editors are always notified. Leaders, who only read, are added if `with_leaders` is set or there is no editor,
        but never for a sealed entry.
        """
        writers = self._find_holders(Permission.REGISTERS_WRITE, organization_id)
        if self._by.person_id in writers:
            return []
        if is_sealed or (writers and not with_leaders):
            return writers
        return self._find_holders(Permission.REGISTERS_VIEW, organization_id)

    def _find_holders(self, permission: Permission, organization_id: UUID) -> list[UUID]:
        if permission not in self._holders:
            among = self._organizations
            self._holders[permission] = holders_below(permission, path=trees.ROOT, on=self._by.on, among=among)
        return self._holders[permission].get(organization_id, [])


def find_holders(permission: Permission, organization_id: UUID, by: Actor) -> list[UUID]:
    """Return the IDs of the people who hold `permission` at the organisation itself, not above or below it."""
    return holders_below(permission, path=trees.ROOT, on=by.on, among={organization_id}).get(organization_id, [])


def find_recipients(subjects: Sequence[Subject], by: Actor) -> dict[Subject, dict[UUID, list[UUID]]]:
    """Return the people to notify about each entry, step or log row in `subjects`, grouped by organisation ID.

    They belong to the entry's owner, to the other organisations that its fields name, and to those responsible for its
    earlier steps. The leaders of a named organisation are notified of everything except routine log rows. The owner's
    leaders are notified of an office's decisions.
    """
    codes = {subject: _list_parties_to_notify(subject, by) for subject in subjects}
    places = locate_parties(by.on) if any(codes.values()) else {}
    sides: dict[Subject, dict[UUID, bool]] = {}  # For each organisation, whether its leaders are notified too.
    for subject, own in codes.items():
        is_verdict = _is_verdict(subject)
        parties = (places[code].organization_id for code in own if code in places)
        sides[subject] = {get_entry(subject).organization_id: is_verdict}
        sides[subject] |= dict.fromkeys(parties, is_verdict or not isinstance(subject, LogRow))
    for subject, organization_id in _list_earlier_sides(subjects, by):
        sides[subject].setdefault(organization_id, False)
    staff = Staff(set[UUID]().union(*sides.values()), by)
    sealed = find_sealed_versions()
    return {
        subject: {
            key: staff.find(key, is_sealed=get_entry(subject).register_id in sealed, with_leaders=with_leaders)
            for key, with_leaders in own.items()
        }
        for subject, own in sides.items()
    }


def _list_parties_to_notify(subject: Subject, by: Actor) -> list[str]:
    """List the codes of the parties to notify of a change, or none if the procedure announces a new entry itself."""
    entry = get_entry(subject)
    is_new = subject is entry and entry.removed_at is None
    if is_new and not find_part(entry.register.definition, EntryRules).should_notify_parties(entry):
        return []
    return list_parties(entry, by.on)


def _list_earlier_sides(subjects: Sequence[Subject], by: Actor) -> Iterator[tuple[Subject, UUID]]:
    """Yield a pair (subject, organisation ID) for each organisation responsible for an earlier step of its entry.

    Only those `subjects` are considered that are a decision on the entry or that end it.
    """
    decisions = [subject for subject in subjects if _is_decision(subject) or _is_end(subject)]
    states = load_states(list({get_entry(subject) for subject in decisions}), by.on) if decisions else []
    owners = Owners(states, by.on)
    by_entry = {state.entry.pk: state for state in states}
    for subject in decisions:
        state = by_entry[get_entry(subject).pk]
        for code, step in state.definition.steps.items():
            if code in state.taken and (step.owner or state.taken[code] != subject):
                yield subject, owners.find(state, step).organization_id
                if _is_end(subject) and (office_id := state.taken[code].confirmed_for_id):
                    yield subject, office_id


def _is_end(subject: Subject) -> bool:
    return isinstance(subject, StepTaken) and subject.entry.register.definition.steps[subject.step].closes


def _is_decision(subject: Subject) -> bool:
    """Return whether `subject` is a decision on an entry that passes between organisations.

    Every step counts as a decision, and so does a log row that another organisation fills in or reviews.
    """
    is_part = isinstance(subject, StepTaken) or _is_verdict(subject)
    return is_part and changes_hands(get_entry(subject).register.definition)


def _is_verdict(subject: Subject) -> bool:
    """Check whether `subject` is a step or log row that another organisation fills in or reviews.

    Examples are a grade or a payment.
    """
    definition = get_entry(subject).register.definition
    if isinstance(subject, StepTaken):
        step = definition.steps[subject.step]
        return bool(step.review or find_filler(definition, step))
    return isinstance(subject, LogRow) and definition.logs[subject.log].filled_by is not None
