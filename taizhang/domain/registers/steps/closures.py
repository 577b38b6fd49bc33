"""Closures, which lock the fields and logs on which an office's approval of a step depends.

A step's "basis" is the set of fields and logs on which it depends (`find_basis`). Once a step that needs a review is
recorded, a `Closure` ties that basis to one office. For example, if a reviewed step requires an amount, the branch
cannot change the amount while the step waits or after its approval. This has nothing to do with a step that `closes` an
entry.

`find_closures` is the entry point. It only describes the locks, which its callers enforce. `Reviewers` finds the office
that reviews a step. The attributes of steps are explained in `definitions/steps.py`.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from uuid import UUID

from django.utils.functional import cached_property

from taizhang.domain.orgs.models import Organization, Placement
from taizhang.domain.orgs.names import REVIEWING, build_nonexistent_refusal, find_last_places, reviewers_of
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import changes_hands, find_filler
from taizhang.domain.registers.definitions.fields import REFERENCES
from taizhang.domain.registers.definitions.register import LogDefinition, RegisterDefinition
from taizhang.domain.registers.definitions.steps import NEAREST, StepDefinition
from taizhang.domain.registers.entries.parties import list_party_fields
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.steps.confirmations import find_confirmer
from taizhang.domain.registers.steps.offices import is_recorded_by_owner
from taizhang.domain.reviews.models import Submission
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused


@dataclass(frozen=True, slots=True)
class Closure:
    """A lock on the fields and logs (`basis`) of a step that an office has approved or is reviewing."""

    taken: StepTaken
    step: StepDefinition
    basis: frozenset[str]
    office_id: UUID
    office_name: str
    office_path: str
    has_confirmer: bool = False

    @property
    def was_confirmed(self) -> bool:
        """Whether the step has been confirmed, and is not waiting for review."""
        return self.taken.confirmed

    @property
    def needs_two(self) -> bool:
        """Whether a second person approved the locking step, so that changes to its values need approval too."""
        return self.was_confirmed and bool(self.step.review) and not is_recorded_by_owner(self.step, self.taken)

    @property
    def settled(self) -> bool:
        """Whether the step transfers a member, in which case it cannot be corrected, only undone."""
        return bool(self.step.receiver_field)

    def refusal(self, what: object) -> Refused:
        """Build the refusal shown to a user below the approving office who tries to change the locked item `what`."""
        values = {"what": what, "step": self.step.label, "office": self.office_name}
        # The step counts although no second person confirmed it, as in an imported history. The message must then not
        # claim that the office approved it.
        if self.was_confirmed and not self.has_confirmer:
            rule = N_("“{what}” is closed, because a step that counts rests on it.")
            return Refused(rule, N_("Ask {office} to correct it."), code="registers.closed", **values)
        if self.was_confirmed and self.settled:
            rule = N_("“{what}” is closed: {office} approved “{step}” on this basis.")
            return Refused(rule, N_("They must undo that step first."), code="registers.closed", **values)
        if self.was_confirmed:
            rule = N_("“{what}” is closed: {office} approved “{step}” on this basis.")
            return Refused(rule, N_("Ask {office} to correct it."), code="registers.closed", **values)
        rule = N_("“{what}” is closed while “{step}” is waiting for {office}.")
        return Refused(
            rule, N_("Undo that step first, and take it again afterwards."), code="registers.closed", **values
        )


def is_protected(definition: RegisterDefinition) -> bool:
    """Check whether a register restricts who may change its entries.

    It does so if a step needs confirmation or has a vote, a field has `filled_by`, its steps pass between
    organisations, or a field names an organisation that takes part in the entry (a party).
    """
    if definition.is_guarded or definition.voting_steps:
        return True
    return changes_hands(definition) or bool(list_party_fields(definition))


def may_need_review(definition: RegisterDefinition, log: LogDefinition) -> bool:
    """Check whether rows of `log` can need a second person's review.

    They can if the log itself is reviewed, or if a reviewed step or a vote depends on the log.
    """
    reviewed = (step for step in definition.steps.values() if step.review or step.code in definition.voting_steps)
    return log.review or any(log.code in find_basis(definition, step) for step in reviewed)


def find_basis(definition: RegisterDefinition, step: StepDefinition) -> frozenset[str]:
    """Return the codes of the typed fields and the logs on which `step` depends.

    These are the ones that the step and its predecessors require, name in `rests_on`, read in their conditions or use
    for a change of membership, and the fields of the step's form. The entry's key field does not count merely for being
    required, unless it identifies a person or another referenced object.
    """
    steps = list_steps_up_to(definition, step)
    step_codes = {basis_step.code for basis_step in steps}
    fields = definition.typed_fields
    basis = {code for code, field in fields.items() if field.required or field.required_from in step_codes}
    if not _key_identifies_subject(definition):
        basis.discard(definition.key)
    basis |= _list_decided_fields(definition, step) - {definition.key}
    for basis_step in steps:
        basis.update(basis_step.rests_on)
        if basis_step.requires:
            basis.update(definition.sources_of(basis_step.requires))
        if basis_step.membership:
            basis.update((basis_step.membership.person, basis_step.membership.to))
    # A calculated field depends on the inputs of its formula.
    for code in basis & definition.fields.keys():
        if formula := definition.fields[code].formula:
            basis.update(definition.sources_of(formula))
    return frozenset(basis & {*fields, *definition.logs})


def _key_identifies_subject(definition: RegisterDefinition) -> bool:
    """Check whether a register's key field is a reference, or its steps change a person's membership."""
    fields = definition.typed_fields
    if definition.key in fields and fields[definition.key].type in REFERENCES:
        return True
    return any(step.membership for step in definition.steps.values())


def _list_decided_fields(definition: RegisterDefinition, step: StepDefinition) -> set[str]:
    """Return the codes of the fields whose values are decided by `step`.

    These are the fields on its form. If a different role or organisation takes the previous step, that step's fields
    are included too.
    """
    # This list holds only the directly preceding step, and is empty if there is none.
    before = [other for other in list_steps_up_to(definition, step) if other.code != step.code][-1:]
    side = find_filler(definition, step), step.party
    received = [other for other in before if (find_filler(definition, other), other.party) != side]
    return {code for other in (step, *received) for code in other.fields}


def list_steps_up_to(definition: RegisterDefinition, step: StepDefinition) -> list[StepDefinition]:
    """List the ordered steps up to `step`, followed by `step` itself.

    In a register without an order, list only `step`.
    """
    if definition.any_order:
        return [step]
    # A step outside the order comes after the first step that its `between` names.
    last_code = step.between[0] if step.between else step.code
    preceding = list(definition.steps.values())[: definition.order.index(last_code) + 1]
    ordered = [other for other in preceding if not other.between]
    return [*ordered, step]


def find_closures(states: Sequence[EntryState], on: date) -> dict[UUID, list[Closure]]:
    """Return the closures (locks set by reviewed steps) of each entry, keyed by the entry's ID.

    The decisive closure comes first: approved before waiting, then the highest office, then the latest step.
    """
    reviewed = _list_reviewed_steps(states)
    if not reviewed:
        return {}
    reviewers = Reviewers([state for state, _taken, _step in reviewed], on)
    # The lock belongs to the office that confirmed the step, or else to the one that is asked to.
    offices = [taken.confirmed_for_id or reviewers.find_asked(state, taken) for state, taken, _step in reviewed]
    # For entries that have moved, this maps the index in `reviewed` to the office that would review the step now.
    current_offices: dict[int, UUID] = {}
    for index, (state, _taken, step) in enumerate(reviewed):
        if state.entry.has_moved:
            current_offices[index] = reviewers.find(state, replace(step, review=step.review or NEAREST))
    places = find_last_places([*offices, *current_offices.values()], on)
    # An office that the entry has left can no longer correct it, so the entry's current office takes over.
    for index, current_office in current_offices.items():
        if not trees.under(places[current_office].path, places[offices[index]].path):
            offices[index] = current_office
    closures: dict[UUID, list[Closure]] = {}
    for (state, taken, step), office in zip(reviewed, offices, strict=True):
        place = places[office]
        basis = find_basis(state.definition, step)
        has_confirmer = find_confirmer(state, taken) is not None
        closure = Closure(taken, step, basis, office, place.short_name, place.path, has_confirmer)
        closures.setdefault(state.entry.pk, []).append(closure)
    return {key: sorted(entry_closures, key=_rank) for key, entry_closures in closures.items()}


def _list_reviewed_steps(states: Sequence[EntryState]) -> list[tuple[EntryState, StepTaken, StepDefinition]]:
    """List the recorded steps that need a review or were confirmed for an office, with state and definition."""
    reviewed = []
    for state in states:
        for taken in state.steps:
            step = state.definition.steps.get(taken.step)
            if step and (step.review or taken.confirmed_for_id):
                reviewed.append((state, taken, step))
    return reviewed


def _rank(closure: Closure) -> tuple[bool, int, int]:
    return not closure.was_confirmed, trees.depth(closure.office_path), -closure.taken.place


def list_offices(closures: Mapping[UUID, Iterable[Closure]]) -> set[UUID]:
    """Return the IDs of the offices that approved, or are reviewing, the steps of `closures`."""
    return {closure.office_id for entry_closures in closures.values() for closure in entry_closures}


class Reviewers:
    """A lookup of the offices that review the steps of several entries on a day, in a fixed number of queries."""

    def __init__(self, states: Collection[EntryState], on: date) -> None:
        self._organizations = {state.entry.organization_id for state in states}
        self._waiting = [state.waiting.pk for state in states if state.waiting]
        self._on = on
        self._by_kind: dict[str, Mapping[UUID, UUID]] = {}
        self._receivers: dict[str, UUID] = {}
        codes = {find_receiver(state, step) for state in states for step in state.definition.steps.values()} - {""}
        if codes:
            self._receivers = dict(Organization.objects.filter(code__in=codes).values_list("code", "pk"))

    def find(self, state: EntryState, step: StepDefinition) -> UUID:
        """Return the ID of the organisation that reviews `step`.

        For the transfer of a member, this is the receiving organisation or its committee. Otherwise it is the office
        above the entry.
        """
        if receiver := self._receivers.get(find_receiver(state, step)):
            return self.find_receiving_committee(state, step) or receiver
        if step.review not in self._by_kind:
            kinds = REVIEWING if step.review == NEAREST else (step.review,)
            self._by_kind[step.review] = reviewers_of(self._organizations, self._on, kinds)
        return self._by_kind[step.review].get(state.entry.organization_id) or self._find_top(state)

    def find_receiving_committee(self, state: EntryState, step: StepDefinition) -> UUID | None:
        """Return the ID of the committee that must confirm a member's transfer from another committee, or None.

        It is None unless the step has `by_committee`. Only committees that may approve admissions transfer and receive
        members (党员教育管理工作条例, article 25).
        """
        receiver = self._receivers.get(find_receiver(state, step))
        if not (receiver and step.membership and step.membership.by_committee):
            return None
        committee = self._committees.get(receiver)
        return None if committee == self._committees.get(state.entry.organization_id) else committee

    @cached_property
    def _committees(self) -> Mapping[UUID, UUID]:
        return reviewers_of({*self._organizations, *self._receivers.values()}, self._on, REVIEWING)

    def find_asked(self, state: EntryState, taken: StepTaken) -> UUID:
        """Return the ID of the office to which a waiting step was submitted.

        For a step that is not waiting, return the reviewer that the rules name.
        """
        return self._asked.get(taken.pk) or self.find(state, state.definition.steps[taken.step])

    @cached_property
    def _asked(self) -> dict[UUID, UUID]:
        submissions = Submission.objects.waiting().filter(subject_id__in=self._waiting)
        return dict(submissions.values_list("subject_id", "reviewer_id"))

    def _find_top(self, state: EntryState) -> UUID:
        """Return the ID of the root of the tree to which the entry's organisation last belonged."""
        places = Placement.objects.filter(starts_on__lte=self._on).order_by("-starts_on")
        last = places.filter(organization=state.entry.organization_id).values_list("path", flat=True).first()
        # The first path above is the root. The root itself has none above it.
        top = places.filter(path=(*trees.above(last), last)[0]).first() if last else None
        if top is None:
            raise build_nonexistent_refusal(state.entry.organization_id, self._on)
        return top.organization_id


def find_receiver(state: EntryState, step: StepDefinition) -> str:
    """Return the code of the organisation to which `step` transfers a member, or "" if it transfers nobody."""
    return str(state.entry.values.get(step.receiver_field) or "")
