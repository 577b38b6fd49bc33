"""The rules that refuse to take, approve or undo a step of a register entry, with citations of the regulations.

The rules are independent checks, which the actions call. A `require_` function raises `Refused`, a `refuse_` function
only builds the refusal, and a `Doubt` is a warning that the user can confirm.

* Taking a step: `require_possible` and `require_no_gap` check the order, `require_day` and `find_day_doubts` the date,
  `require_values` the fields and the condition, and `require_papers` the supporting documents.
* Approving a step: `require_office` and `require_second_person`.
* Undoing a step: `require_undoable`.

The order that a regulation prescribes is enforced, whereas a merely usual order only causes a doubt (see
`StepDefinition`). `calculation/step_order.py` works out the order, and `closures.py` defines a step's basis and its
`Closure`. A parameter `on` is the day of the step, and `state.on` is the day on which it is being entered.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from typing import Any
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.safeguards.doubts import Doubt
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.packfile.definitions import Basis
from taizhang.domain.orgs.names import find_last_places
from taizhang.domain.registers.calculation.formula_words import FormulaWords
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import (
    find_end,
    find_end_of_wait,
    find_filler,
    find_possible_steps,
    find_step_before,
    find_steps_ahead,
    list_steps_between,
)
from taizhang.domain.registers.calculation.withholding import find_withheld_fields, withhold_fields
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import Interval, StepDefinition
from taizhang.domain.registers.entries.rights import Rights, refuse_not_filler
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.models.entries import Proposal
from taizhang.domain.registers.procedure import find_effective_day, find_part, find_procedure
from taizhang.domain.registers.steps.citations import cite
from taizhang.domain.registers.steps.closures import Closure, find_basis, find_closures, find_receiver, list_offices
from taizhang.domain.registers.steps.handovers import Sides, refuse_moved_deadline
from taizhang.domain.registers.steps.history import HistoryRules
from taizhang.domain.registers.steps.owners import Owners
from taizhang.domain.registers.steps.progress import find_last_step, find_undoable
from taizhang.domain.registers.steps.storage_places import needs_papers
from taizhang.domain.registers.values.validation import missing_from, refuse_missing_value
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.rules.formulas import Formula

FIRST_POSSIBLE = N_("The first possible day is {first}.")


def require_possible(state: EntryState, step: str) -> StepDefinition:
    """Return the definition of the step with the code `step`, or raise `Refused` if it cannot be taken now."""
    # A proposal to undo a step or to remove the entry blocks all steps. A proposed correction of values does not.
    if state.correction and state.correction.proposes != Proposal.CORRECTION:
        raise refuse_while_proposed(state.correction)
    possible = find_possible_steps(state)
    definition = next((step_definition for step_definition in possible if step_definition.code == step), None)
    if definition is not None:
        return definition
    if state.waiting is not None:
        label = state.definition.steps[state.waiting.step].label
        raise Refused(
            N_("“{step}” is waiting for review by the office above."),
            N_("Continue when it has been approved."),
            code="registers.waiting",
            step=label,
        )
    raise _refuse_step(state, state.definition.steps.get(step))


def _refuse_step(state: EntryState, step: StepDefinition | None) -> Refused:
    """Build the refusal of a step that is not possible now.

    If other steps must come first, the refusal cites the regulation and names the first possible day, where these are
    known.
    """
    values: dict[str, Any] = {"known": [possible.label for possible in state.next_steps]}
    remedy = N_("Possible now: {known}.") if state.next_steps else N_("Nothing is left to do here.")
    last = find_last_step(state.definition, state.taken.values())
    if state.closed and last:
        remedy = N_("This matter has ended with “{last}”.")
        values["last"] = state.definition.steps[last.step].label
    if step and (lacking := list_steps_between(state, step)):
        before = find_step_before(state, step)
        values["first"] = max(before.on if before else date.min, find_end_of_wait(state, step))
        values |= {"step": step.label, "citation": _cite_order(state.definition, step, lacking[-1].code)}
        if values["citation"] and values["first"] > date.min:
            remedy = N_("Possible now: {known}. “{step}” comes later, and not before {first}.")
    return Refused(N_("This step cannot be taken now."), remedy, code="registers.step", **values)


def refuse_while_proposed(proposal: StepTaken) -> Refused:
    """Return the refusal to change an entry while the change `proposal` waits for a second person's review."""
    return Refused(
        N_("A change of this entry by {name} is waiting for a second person."),
        N_("Have it reviewed or withdrawn first."),
        code="registers.waiting",
        name=proposal.by_name,
    )


def require_day(state: EntryState, step: StepDefinition, on: date) -> None:
    """Raise `Refused` if `on` is in the future, before the previous step, or outside the step's binding time limits."""
    before = find_step_before(state, step)
    if before and on < before.on:
        # The entry's procedure may name another step as the lower limit, or none, so the test is repeated below.
        before = find_part(state.definition, HistoryRules).find_binding_step(state, step, on, before)
    first_possible = max(before.on if before else date.min, find_end_of_wait(state, step))
    if on > state.on:
        raise _refuse_future_day(state, step, on, first_possible)
    if before and on < before.on:
        raise refuse_order(state.definition, step, on, before.step, first_possible)
    _require_within_limits(state, step, on)


def _refuse_future_day(state: EntryState, step: StepDefinition, on: date, first_possible: date) -> Refused:
    """Build the refusal of the future date `on` for `step`, naming the days that are possible."""
    if first_possible > state.on:
        remedy = FIRST_POSSIBLE
    elif first_possible > date.min:
        remedy = N_("Enter a day from {first} to {last}.")
    else:
        remedy = N_("Enter a day up to {last}.")
    return Refused(
        N_("“{step}” cannot have been on {day}."),
        remedy,
        code="registers.day",
        step=step.label,
        day=on,
        first=first_possible,
        last=state.on,
    )


def _require_within_limits(state: EntryState, step: StepDefinition, on: date) -> None:
    """Raise `Refused` if `on` is before the end of a step's binding waiting period, or after its latest day."""
    first = find_end(state, step.earliest)
    final = find_end(state, step.latest)
    if step.earliest and step.earliest.blocks and first and on < first:
        rule = N_("“{step}” is possible from {first} at the earliest, counted from “{after}” on {day}.")
        values = _name_time(state, step, step.earliest)
        raise Refused(rule, N_("Wait until then."), code="registers.early", first=first, **values)
    if step.latest and final and find_effective_day(state, step, on) > final:
        rule = N_("“{step}” was possible until {last}, counted from “{after}” on {day}.")
        values = _name_time(state, step, step.latest)
        if field := find_procedure(state.definition).find_day_field(state, step):
            rule = N_("“{field}” must not be later than {last}, counted from “{after}” on {day}.")
            values["field"] = field.label
        raise Refused(rule, N_("“{after}” must be done again first."), code="registers.late", last=final, **values)


def refuse_order(definition: RegisterDefinition, step: StepDefinition, on: date, before: str, first: date) -> Refused:
    """Build the refusal of the date `on` for `step`, because it precedes the date of the earlier step `before`."""
    return Refused(
        N_("“{step}” cannot have been on {day}, before “{before}”."),
        FIRST_POSSIBLE,
        code="registers.day",
        step=step.label,
        day=on,
        before=definition.steps[before].label,
        first=first,
        citation=_cite_order(definition, step, before),
    )


def _cite_order(definition: RegisterDefinition, step: StepDefinition, before: str) -> Basis | None:
    """Cite the article which requires the step with the code `before` to precede `step`."""
    return cite(definition, definition.prerequisites[step.code].get(before, step.article))


def doubt_order(definition: RegisterDefinition, step: StepDefinition, before: str) -> Doubt:
    """Build the warning that `step` is being recorded ahead of the step `before`, which usually precedes it."""
    return Doubt(
        N_("“{step}” usually comes after “{before}”."),
        N_("Check that it was really done first."),
        code="registers.unusual-order",
        step=step.label,
        before=definition.steps[before].label,
    )


def _find_overtaken(state: EntryState, step: StepDefinition, on: date) -> str:
    """Return the code of the first step that usually precedes `step` but is still open or dated after `on`.

    Return "" if there is none.
    """
    if not step.follows:
        return ""
    definition = state.definition
    history = find_part(definition, HistoryRules)
    ahead = {other.code for other in find_steps_ahead(state)}
    for code in definition.order[: definition.order.index(step.code)]:
        # The order with a prerequisite is enforced elsewhere, and a step that holds nothing up may come at any time.
        if code in definition.prerequisites[step.code] or not definition.steps[code].holds_up:
            continue
        if code in ahead:
            return code
        taken = state.taken.get(code)
        is_later = taken and taken.day and on < taken.day
        if taken and is_later and history.find_binding_step(state, step, on, taken) is taken:
            return code
    return ""


def find_day_doubts(state: EntryState, step: StepDefinition, on: date) -> Iterator[Doubt]:
    """Yield a warning if the date `on` is out of the usual order, too early, or after a deadline that `step` sets."""
    if before := _find_overtaken(state, step, on):
        yield doubt_order(state.definition, step, before)
    if (first := find_end(state, step.earliest)) and on < first:
        rule = N_("“{step}” is not expected before {first}.")
        yield Doubt(
            rule, N_("Check that it has really been done."), code="registers.early", step=step.label, first=first
        )
    later = (other for other in find_steps_ahead(state) if other.code != step.code)
    # These are the fields of this step's form that hold the deadline of a later step.
    for code in dict.fromkeys(other.due for other in later if other.due in step.fields):
        if isinstance(due_on := state.value(code), date) and due_on < on:
            yield Doubt(
                N_("“{field}” is {due}, which is before the day of “{step}”, {day}."),
                N_("Check both days."),
                code="registers.past-deadline",
                field=state.definition.fields[code].label,
                due=due_on,
                step=step.label,
                day=on,
            )


def require_no_gap(state: EntryState, step: StepDefinition, on: date) -> None:
    """Raise `Refused` if taking `step` would skip an earlier step that the rules already required on the day `on`."""
    for before in list_steps_between(state, step):
        if before.since <= on:
            raise Refused(
                N_("Since {since}, “{before}” must come before “{step}”."),
                N_("Enter that step first, or correct the day."),
                code="registers.step",
                since=before.since,
                before=before.label,
                citation=cite(state.definition, before.article),
                step=step.label,
            )


def _name_time(state: EntryState, step: StepDefinition, interval: Interval) -> dict[str, Any]:
    """Return the message parameters for a refusal about a time limit of `step`.

    They are the label of `step`, the label and day of the step that starts the limit, and the citation of the
    regulation.
    """
    after = state.definition.steps[interval.after]
    day = state.taken[after.code].on
    citation = cite(state.definition, interval.article or step.article)
    return {"step": step.label, "after": after.label, "day": day, "citation": citation}


def list_excused_steps(state: EntryState) -> set[str]:
    """Return the codes of an entry's steps whose required fields may stay empty.

    These are the steps taken before the entry was added to the system, if `HistoryRules.excuses_values` is set.
    """
    if not find_part(state.definition, HistoryRules).excuses_values:
        return set()
    return {taken.step for taken in state.steps if taken.before_start}


def require_values(state: EntryState, step: StepDefinition) -> None:
    """Refuse a step while a value that it needs is missing, or its condition does not hold."""
    after = frozenset({*state.taken, step.code})
    empty = missing_from(state.definition.typed_fields.values(), state.entry.values, after)
    # A new version of the register may have added a field to an earlier step, which only that step's owner can fill in.
    empty = [field for field in empty if field.required_from == step.code or field.filled_by in (None, step.filled_by)]
    empty = [field for field in empty if field.required_from not in list_excused_steps(state)]
    if empty:
        raise refuse_missing_value(empty[0])
    if step.requires is None:
        return
    state = _withhold_other_decisions(state, step, step.requires)
    if not step.requires.holds(state):
        raise Refused(
            N_("“{step}” is not possible yet. This condition must be met first: {condition}."),
            N_("Complete the values and the logs first."),
            code="registers.requires",
            step=step.label,
            condition=step.condition or FormulaWords(step.requires, state),
        )


def _withhold_other_decisions(state: EntryState, step: StepDefinition, condition: Formula) -> EntryState:
    """Return `state` without the unapproved decisions that `condition` reads, unless `step` itself enters them."""
    definition = state.definition
    settled = [step, *(definition.steps[code] for code in state.taken if code in definition.steps)]
    read = definition.decided_codes.intersection(definition.sources_of(condition))
    if others := read.difference(*(each.fields for each in settled)):
        withheld = find_withheld_fields([state.entry], state.on).get(state.entry.pk, set())
        return replace(state, entry=withhold_fields(state.entry, withheld & others))
    return state


def require_papers(state: EntryState, step: StepDefinition, given: bool) -> None:
    """Refuse a step that needs supporting documents if neither files nor a note on their location were `given`."""
    if not given and needs_papers(state.definition, step, state.taken, is_first=not state.taken):
        raise Refused(
            N_("“{step}” needs its papers: {papers}."),
            N_("Write where they are kept.")
            if step.place_only
            else N_("Attach them, or write in the note which paper it is and where it is kept."),
            code="registers.papers",
            step=step.label,
            papers=list(step.evidence) or [step.label],
        )


def require_office(state: EntryState, step: StepDefinition, reviewer_id: UUID, by: Actor) -> UUID:
    """Return the ID of the office for which `by` reviews a step.

    It must be `reviewer_id` or an office above it. Otherwise `Refused` is raised.
    """
    permission = Permission.PEOPLE_EDIT if find_receiver(state, step) else Permission.RECORDS_REVIEW
    office_id = Rights.of(by, [reviewer_id]).find_office(reviewer_id, permission)
    if office_id is None:
        raise Refused(
            N_("Another office reviews this step."),
            N_("The review queue shows what is waiting for you."),
            code="registers.reviewer",
        )
    return office_id


def require_second_person(state: EntryState, taken: StepTaken, by: Actor) -> None:
    """Refuse an approval if the approver `by` entered any still unapproved value on which the step depends."""
    authors = find_authors(state, taken)
    if own_fields := [code for code, author in authors.items() if by.is_one_of(author)]:
        raise Refused(
            N_("You entered {fields} yourself, so you cannot approve “{step}”."),
            N_("Another reviewer in the office must do this."),
            code="reviews.own",
            fields=[state.definition.fields[code].label for code in own_fields],
            step=state.definition.steps[taken.step].label,
        )


def find_authors(state: EntryState, taken: StepTaken) -> dict[str, UUID | None]:
    """Map each field that approving the step `taken` would approve for the first time to its last editor's ID."""
    definition = state.definition
    entry = state.entry
    # A proposed change has one author for all its fields.
    if taken.proposes:
        return dict.fromkeys(definition.fields.keys() & set(taken.proposed_fields or ()), taken.by_person_id)
    fields = find_basis(definition, definition.steps[taken.step]) & definition.fields.keys()
    confirmed = (step for code, step in definition.steps.items() if step.review and code in state.taken)
    # Fields that were approved with an earlier step are not approved again.
    fields = fields.difference(*(find_basis(definition, step) for step in confirmed))
    # A value counts as entered by whoever added the entry, unless a correction has changed it since.
    authors = dict.fromkeys(fields & entry.values.keys(), entry.added_by_person_id)
    for changed, person_id in entry.corrections.values_list("fields", "by_person_id"):
        authors |= dict.fromkeys(fields.intersection(changed), person_id)
    return {code: authors[code] for code in definition.fields if code in authors}


def require_undoable(state: EntryState, taken: StepTaken, by: Actor) -> Closure | None:
    """Raise `Refused` unless `by` may undo the step `taken`.

    No later step may depend on it. An approved step can be undone only by the approving office, and any other step only
    by those who may take it.

    Return the step's `Closure` if a second person must agree to the undoing, or else None. A branch that undoes its
    receipt of a transferred member needs no second person.
    """
    if taken not in find_undoable(state):
        raise Refused(
            N_("Only the last step can be undone."), N_("Undo the later ones first."), code="registers.last-step"
        )
    step = state.definition.steps[taken.step]
    organization_id = state.entry.organization_id
    closures = find_closures([state], by.on)
    rights = Rights.of(by, {organization_id, *list_offices(closures)})
    closure = next((candidate for candidate in closures.get(state.entry.pk, ()) if candidate.taken == taken), None)
    # No office has approved the step, so it is enough to be allowed to take it.
    if closure is None or not closure.was_confirmed:
        if not rights.may_withdraw(state.entry, step):
            raise refuse_not_filler(step.label, step.filled_by)
        # Undoing another person's step also needs the right to fill in the fields that the step requires.
        is_of_another = taken.by_person_id is not None and not by.is_one_of(taken.by_person_id)
        if not (step.party or step.owner) and is_of_another:
            rights.require(find_filler(state.definition, step), organization_id, step.label)
        _require_no_fixed_start(state, step, by)
        return None
    if not rights.acts_for(closure.office_id):
        raise Refused(
            N_("{office} approved “{step}”, and only they can undo it.")
            if closure.has_confirmer
            else N_("Only {office} can undo this step."),
            N_("Ask {office} to correct it."),
            code="registers.confirmed",
            office=closure.office_name,
            step=step.label,
        )
    return closure if closure.needs_two and not (rights.operator or find_receiver(state, step)) else None


def _require_no_fixed_start(state: EntryState, step: StepDefinition, by: Actor) -> None:
    """Refuse to undo `step` if it starts the time limit of a later step that was sent back.

    Undoing it would move that deadline, so only a user who acts for the organisation that receives the later step may
    do so.
    """
    if step.filled_by:
        return
    returned = {taken.step for taken in state.returned}
    for timed in state.definition.steps.values():
        counts_from_step = timed.within and timed.within.after == step.code
        if timed.code in returned and not timed.review and counts_from_step:
            office_id = Sides(state, Owners([state], by.on)).find_receiver(timed)
            if not Rights.of(by, [office_id]).acts_for(office_id):
                office = find_last_places([office_id], by.on)[office_id].short_name
                raise refuse_moved_deadline(step.label, timed, office)
