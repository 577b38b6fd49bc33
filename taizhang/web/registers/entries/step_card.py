"""`StepCard`, which holds what the current user can do with an entry's steps, and builds the forms for them.

The card only decides what the page offers. The actions in `domain/registers/actions/` enforce the rules. These terms
come from the domain:

- `step` is a `StepDefinition` (`domain/registers/definitions/steps.py`), and `taken` is a recorded step.
- A step's owner is the organisation that is responsible for it. A filler is a rule on who may enter a step or field. A
  party is another organisation that the entry names.
- A closure is the lock that an office's review puts on a step's data (`domain/registers/steps/closures.py`).
- `state.correction` is any proposal that awaits a second person: a correction, a revocation or a removal.

`build_step_form` builds the form of one step:

1. `_list_sections` adds the following steps that can be recorded with it, and chooses the fields of each.
2. `_add_meeting` adds a choice of meeting to each step that is taken at one.
3. The form is prefilled from stored values, proposed values, and a submission that was sent back.
4. `StepCard.adapt_form` lets a procedure change the result. For an example, see `web/procedures/transfers/cards.py`.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from django.forms import Form
from django.utils.functional import cached_property
from django.utils.translation import gettext, pgettext

from taizhang.core.language import in_words
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.domain.registers.actions.steps.days import find_day_lock
from taizhang.domain.registers.calculation.formula_words import FormulaWords
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_end, find_filler, find_possible_steps, find_returned
from taizhang.domain.registers.decisions.resubmissions import asks_for_changes
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.entries.keepers import list_moves
from taizhang.domain.registers.entries.rights import Rights, list_reserved_fields
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.models.entries import Proposal
from taizhang.domain.registers.steps.citations import cite
from taizhang.domain.registers.steps.closures import Closure, list_offices
from taizhang.domain.registers.steps.handovers import find_protections
from taizhang.domain.registers.steps.owners import Owner, Owners, find_reviewers
from taizhang.domain.registers.steps.progress import find_undoable
from taizhang.domain.registers.steps.returns import list_returnable
from taizhang.domain.registers.steps.rules import find_authors, list_excused_steps
from taizhang.domain.registers.steps.sentences import Sentence, Standing, describe_state, describe_waiting
from taizhang.domain.registers.steps.storage_places import list_storage_places, read_note
from taizhang.domain.registers.values.queries import find_names
from taizhang.domain.registers.values.validation import missing_from
from taizhang.domain.reviews.resubmissions import Resubmission
from taizhang.kernel.errors import N_, Refused
from taizhang.web.decisions import Act, Decision
from taizhang.web.register_lookups import holds_over
from taizhang.web.registers.entries.decisions import find_concealed_steps
from taizhang.web.registers.entries.editing import write_initial
from taizhang.web.registers.entries.meetings import MeetingForm
from taizhang.web.registers.entries.step_forms import (
    FOLLOWING,
    DayForm,
    StepForm,
    StepSection,
    build_sections,
    list_consecutive_steps,
)
from taizhang.web.registers.entries.step_lookups import may_decide
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

Facts = list[dict[str, Any]]


class StepCard:
    """The current user's rights and forms for the steps of one entry. `refused` is a form to redisplay with errors.

    A procedure may supply a subclass, which can narrow the rights and override the methods from `has_warning` onwards.
    """

    def __init__(self, request: PageRequest, state: EntryState, refused: Form | None = None) -> None:
        self.request = request
        self.state = state
        self.refused = refused
        self._entry = state.entry
        self._owners = Owners([state], request.on)
        self.may_write = self._entry.removed_at is None and request.on == request.today
        self.may_write = self.may_write and holds_over(request, self._entry)

    @cached_property
    def _closures(self) -> list[Closure]:
        return find_protections([self.state], self.request.today).get(self._entry.pk, [])

    @cached_property
    def rights(self) -> Rights:
        """The user's rights at the entry's organisation and at the offices that approved its steps."""
        organizations = {self._entry.organization_id, *list_offices({self._entry.pk: self._closures})}
        return Rights.of(self.request.by, organizations, self.request.account)

    def find_owner(self, step: StepDefinition) -> Owner:
        """Return the organisation that is responsible for `step`."""
        return self._owners.find(self.state, step)

    def is_own(self, step: StepDefinition) -> bool:
        """Check whether the user may take `step` for their own organisation, rather than on behalf of another."""
        owner = self.find_owner(step).organization_id
        return self.may_take(step) and any(grant.organization_id == owner for grant in self.rights.grants)

    def describe_waiting(self, step: StepDefinition) -> str:
        """Return the status sentence that names who must take `step`."""
        return describe_waiting(self.state, step, self.find_owner(step), is_inside=True).text

    def describe_submission(self) -> str:
        """Return the sentence that names the office reviewing the waiting step, or "" if no step is waiting."""
        reviewer = find_reviewers([self.state], self.request.on).get(self._entry.pk)
        return gettext("Submitted to {office} for review.").format(office=reviewer.name) if reviewer else ""

    def may_take(self, step: StepDefinition) -> bool:
        """Check whether the user may take `step`, and may enter all the values that it still needs."""
        lacking = missing_from(self.state.definition.typed_fields.values(), self._entry.values, frozenset({step.code}))
        may_take = self.may_write and self.rights.may_take(self._entry, step)
        may_take = may_take and self._owners.is_allowed_for_kind(self.state, step)
        may_take = may_take and self.rights.may_fill(step.owner, self._entry.organization_id)
        return may_take and all(self.rights.may_enter(self._entry, field) for field in lacking)

    def may_decide(self, taken: StepTaken) -> bool:
        """Check whether the user may approve or send back the waiting step or proposal `taken`."""
        return self.may_write and may_decide(self.request, taken)

    def is_author(self, taken: StepTaken) -> bool:
        """Check whether the user entered a value on which the waiting step depends, and so cannot approve it."""
        return self.request.account.person_id in find_authors(self.state, taken).values()

    def may_read(self, taken: StepTaken) -> bool:
        """Check whether the user may see a step's note and files.

        Those of a higher office's decision are hidden until approved.
        """
        return taken not in self._concealed

    @cached_property
    def _concealed(self) -> set[StepTaken]:
        return find_concealed_steps(self.request, [self.state])

    @cached_property
    def all_returnable(self) -> list[StepTaken]:
        """The recorded steps that the user can send back, the latest first."""
        return list_returnable(self.state, self.rights, self._owners) if self.may_write else []

    @property
    def returnable(self) -> StepTaken | None:
        """The latest recorded step that the user can send back instead of taking the next step, or None."""
        return next(iter(self.all_returnable), None)

    def find_received(self) -> StepTaken | None:
        """Return the recorded step for which the next step's form has a "send back" button, or None.

        A step whose definition names an `owner` is excluded, because it has a separate button.
        """
        taken = self.returnable
        return taken if taken and not self.state.definition.steps[taken.step].owner else None

    @cached_property
    def forms(self) -> dict[str, StepForm]:
        """The forms of the steps that the user can take now, keyed by step code."""
        refused = {self.refused.step.code: self.refused} if isinstance(self.refused, StepForm) else {}
        # No step is offered while a revocation or the removal of the entry awaits approval.
        if self.state.correction and self.state.correction.proposes != Proposal.CORRECTION:
            return refused
        steps = (step for step in find_possible_steps(self.state) if step.code not in refused and self.may_take(step))
        return {step.code: build_step_form(self, step) for step in steps} | refused

    @property
    def has_other_refusal(self) -> bool:
        """Whether the form that was submitted with errors belongs to a procedure, rather than to a step or its date."""
        return not isinstance(self.refused, StepForm | DayForm | None)

    @property
    def storage_place(self) -> str:
        """The most recently recorded location of the entry's paper documents, or ""."""
        places = list_storage_places(self.state.definition, self.state.taken)
        return places[-1] if places else ""

    def read_note(self, taken: StepTaken) -> str:
        """Return the note of a step, or "" if it only repeats where the entry's documents are kept."""
        return read_note(self.state, taken)

    def find_day_form(self, taken: StepTaken) -> DayForm | None:
        """Return the form for correcting the date of the step `taken`, or None if the user may not correct it."""
        if isinstance(self.refused, DayForm) and self.refused.taken.step == taken.step:
            return self.refused
        is_open = self.may_write and find_day_lock(self.state, taken, self._closures, self.rights) is None
        return DayForm(taken) if is_open else None

    def find_first_day(self, step: StepDefinition) -> date | None:
        """Return the earliest day on which `step` can be taken if that is in the future, or else None."""
        first = find_end(self.state, step.earliest)
        return first if first and first > self.state.on else None

    def describe_wait(self, step: StepDefinition) -> str:
        """Return a sentence with the future date on which `step` becomes possible or joins the to-do list, or ""."""
        if step.earliest and step.earliest.blocks and (first := self.find_first_day(step)):
            citation = cite(self.state.definition, step.article)
            return Refused(N_("It can be done from {first}."), first=first, citation=citation).sentence(gettext)
        first = find_end(self.state, step.listed_from)
        if first and first > self.state.on:
            return gettext("It comes onto the to-do list on {day}.").format(day=format_day(first))
        return ""

    def name_deadline_source(self, step: StepDefinition) -> str:
        """Return the citation of the article that sets a step's deadline, or "".

        In a register that follows a regulation, a deadline without an article is labelled "usual practice".
        """
        definition = self.state.definition
        due_on = self.state.due_on(step)
        # A step may have a second deadline (`or_within`). The source is that of the one which sets the due day.
        is_deferred = step.or_within and find_end(self.state, step.or_within) == due_on
        deadline = step.or_within if is_deferred else step.within
        if deadline is None or due_on is None:
            return ""
        if deadline.article:
            return in_words(cite(definition, deadline.article) or definition.basis)
        names_sources = any(other.follows for other in definition.steps.values())
        return gettext("usual practice") if names_sources else ""

    def describe_unmet(self, step: StepDefinition) -> str:
        """Return the condition of `step` in words if it is not met, or else ""."""
        if step.requires is None or step.requires.holds(self.state):
            return ""
        return in_words(step.condition or FormulaWords(step.requires, self.state))

    def list_conditions(self, step: StepDefinition) -> list[str]:
        """List sentences on what still prevents `step`: an earliest day in the future, and an unmet condition."""
        sentences = []
        if first := self.find_first_day(step):
            sentences.append(pgettext("step", "Not before") + gettext(": ") + format_day(first))
        if condition := self.describe_unmet(step):
            sentences.append(gettext("Possible once this is true: {condition}").format(condition=condition))
        return sentences

    def find_lacking_logs(self, step: StepDefinition) -> Collection[str]:
        """Return the codes of the logs on which the unmet condition of `step` depends."""
        definition = self.state.definition
        read = definition.sources_of(step.requires) if step.requires and self.describe_unmet(step) else ()
        return definition.logs.keys() & read

    def may_undo(self, taken: StepTaken) -> bool:
        """Check whether the user may undo the recorded step `taken`."""
        if not self.may_write or taken not in find_undoable(self.state):
            return False
        closure = next(
            (candidate for candidate in self._closures if candidate.taken == taken and candidate.was_confirmed), None
        )
        step = self.state.definition.steps[taken.step]
        # A step that an office has approved can be undone only for that office, and not while a proposal waits.
        if closure and (step.review or taken.confirmed_for_id):
            return self.state.correction is None and self.rights.acts_for(closure.office_id)
        # Undoing a colleague's step also needs the right to fill it in. That is not checked for the user's own step,
        # one without an author, or one that belongs to a party or an owner.
        is_author = step.party or step.owner or taken.by_person_id in (None, self.request.account.person_id)
        filler = None if is_author else find_filler(self.state.definition, step)
        return self.rights.may_withdraw(self._entry, step) and self.rights.may_fill(filler, self._entry.organization_id)

    @property
    def may_edit(self) -> bool:
        """Whether the user may edit the entry for its own organisation, and not just as another participant."""
        return self.may_write and self.rights.keeps(self._entry)

    @property
    def may_remove(self) -> bool:
        """Whether the user may remove the entry from its register."""
        fillers = (field.filled_by for field in list_reserved_fields(self.state.definition))
        return (
            self.may_edit
            and self.state.correction is None
            and all(self.rights.may_fill(filler, self._entry.organization_id) for filler in fillers)
            and all(self.rights.acts_for(closure.office_id) for closure in self._closures if closure.was_confirmed)
        )

    def describe_moves(self) -> list[str]:
        """Return a sentence for each move of the entry, naming the day and the organisation that it came from."""
        sentences = []
        for move in list_moves(self._entry):
            if move.on <= self.state.on:
                words = {"day": format_day(move.on), "name": find_nearest_place(move.left_id, move.on).name}
                sentences.append(gettext("Taken over from %(name)s on %(day)s") % words)
        return sentences

    @property
    def has_warning(self) -> bool:
        """Whether the procedure shows a warning of its own, in which case the heading has no light."""
        return False

    def is_in_view(self, step: StepDefinition) -> bool:
        """Check whether a possible step that is not the next one is offered beside that, rather than under “More”."""
        return bool(step.again or step.instead_of)

    def list_retries(self) -> list[Act]:
        """List the links for starting again after an entry was refused or failed. Procedures override this."""
        return []

    def describe_entry(self) -> Sentence:
        """Return the entry's status sentence, which is empty for a removed entry."""
        if self._entry.removed_at:
            return Sentence("", Standing.STOPPED)
        return describe_state(self.state, is_today=self.request.on == self.request.today, is_inside=True)

    def name_entry(self, facts: Facts) -> str:
        """Return the title of the entry's page. `facts` are its details, each with `code`, `name` and `value`."""
        return self._entry.name

    def name_step(self, step: StepDefinition, taken: StepTaken | None = None) -> str:
        """Return the label of `step` on the page. `taken` is the recorded step, if the page is listing one."""
        return in_words(step.label)

    def describe_confirmer(self, step: StepDefinition, name: str) -> str:
        """Return the phrase that credits `name` with approving `step`, such as "reviewed by …"."""
        return gettext("reviewed by {name}").format(name=name)

    def mark_facts(self, facts: Facts) -> Facts:
        """Return `facts` for the entry's own page.

        A procedure may add a `note` to a fact, which appears below its value.
        """
        return facts

    def select_facts(self, facts: Facts) -> Facts:
        """Return the `facts` that the user is shown on the entry's page and the to-do page.

        A procedure may omit some.
        """
        return facts

    def offer_answer(self) -> Decision | None:
        """Return a decision form to show instead of the step's own form or review, or None.

        This is a hook that a procedure's subclass may override.
        """
        return None

    def describe_resubmission(self) -> Resubmission | None:
        """Return why the matter of `offer_answer` was sent back or refused before, and what has changed since."""
        return None

    def list_omitted_fields(self, step: StepDefinition) -> Collection[str]:
        """Return the codes of the fields to leave out of the form of `step`. Procedures override this."""
        return ()

    def list_seldom_columns(self) -> Collection[str]:
        """Return the codes of the optional log fields that a form shows only under “More”. Procedures override this."""
        return ()

    def propose_values(self, step: StepDefinition) -> dict[str, Any]:
        """Return default values, in stored form and by field code, for the empty fields of the form of `step`."""
        return {}

    def adapt_form(self, form: StepForm) -> None:
        """Let a procedure modify a step's `form` after it is built, for both display and submission."""


def build_step_form(card: StepCard, step: StepDefinition, *, is_sent: bool = False) -> StepForm:
    """Build the form for `step` and for the following steps that the same organisation is responsible for.

    If the step was sent back by a reviewer, the form is prefilled with what was submitted.
    """
    request = card.request
    state = card.state
    data = request.POST if is_sent else None
    # `?with=` asks for an optional part of the form, and applies only to the form that `?step=` names.
    extra = request.GET.get("with", "") if request.GET.get("step") == step.code else ""
    sections = [
        _add_meeting(card, section, data, is_first=section.step is step) for section in _list_sections(card, step)
    ]
    held_meetings = _find_held_meetings(sections[1:])
    if extra != FOLLOWING:
        # Clear the proposed meetings, so that a step hidden from the user is not recorded.
        for meeting in held_meetings.values():
            meeting.initial = {}

    initial, proposed = _build_field_values(card, step, sections)
    first_section = sections[0]
    returned = find_returned(state, step.code)
    if returned:
        initial[first_section.name("on")] = returned.on
        initial[first_section.name("words")] = returned.note
    else:
        # If a later step's meeting has already been held, today is probably not the day of this step.
        initial[first_section.name("on")] = None if held_meetings else request.today
    form = StepForm(
        sections,
        data,
        proposed,
        files=request.FILES if is_sent else None,
        initial=initial,
        organization=card.rights.find_own_party(state.entry) or state.entry.organization_id,
        on=request.today,
    )
    form.extra = extra

    if held_meetings and not is_sent:
        held_step = state.definition.steps[next(iter(held_meetings))]
        text = gettext("A meeting for “{step}” is already recorded, so enter the day on which this was really done.")
        form.fields[first_section.name("on")].help_text = text.format(step=in_words(held_step.label))
    if returned:
        _mention_kept_files(form, first_section, returned)
        if asks_for_changes(state, returned):
            form.offer_reply()
    card.adapt_form(form)
    return form


def _find_held_meetings(sections: Sequence[StepSection]) -> dict[str, MeetingForm]:
    """Return the meeting forms of `sections` in which an activity record is preselected, keyed by step code."""
    meetings = {}
    for section in sections:
        if section.meeting and "source" in section.meeting.initial:
            meetings[section.step.code] = section.meeting
    return meetings


def _build_field_values(
    card: StepCard, step: StepDefinition, sections: Sequence[StepSection]
) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the stored values of the fields in `sections` as form data, and suggested values for the empty fields.

    If `step` is being repeated, the values stored for its previous occurrence are ignored.
    """
    state = card.state
    fields = {field.code: field for section in sections for field in section.fields}
    stored = {}
    if step.code not in state.taken:
        stored = {code: value for code, value in state.entry.values.items() if code in fields}
    names = find_names(fields.values(), [stored], card.request.on) if stored else {}
    initial = write_initial(fields, stored, names)
    empty_codes = fields.keys() - stored
    proposed = {code: value for code, value in _propose_values(card, sections).items() if code in empty_codes}
    return initial, proposed


def _mention_kept_files(form: StepForm, section: StepSection, returned: StepTaken) -> None:
    """Add a help text to the file input of `section` that names the files kept from the `returned` step."""
    if names := gettext(", ").join(file.name for file in returned.files.all()):
        text = gettext("These files are kept unless you choose others: %(names)s")
        form.fields[section.name("papers")].help_text = text % {"names": names}


def _add_meeting(card: StepCard, section: StepSection, data: Any, *, is_first: bool) -> StepSection:
    """Return the form `section` with a `MeetingForm` if its step is decided at a meeting.

    Except in the form's first section, a meeting record is preselected only if it is clearly about this register entry.
    """
    step = section.step
    if step.meeting is None:
        return section
    meeting = MeetingForm(card.request, step, card.state, data)
    if not (is_first or (step.meeting.about and "source" in meeting.initial)):
        meeting.initial = {}
    return replace(section, meeting=meeting)


def _propose_values(card: StepCard, sections: Sequence[StepSection]) -> dict[str, Any]:
    """Return initial values for the fields of `sections`, proposed by the entry's values or its procedure."""
    state = card.state
    values: dict[str, Any] = {}
    for step in (section.step for section in sections):
        values |= {code: state.entry.values[source] for code, source in step.proposes if source in state.entry.values}
        values |= card.propose_values(step)
    fields = {code: state.definition.fields[code] for code in values}
    return write_initial(fields, values, find_names(fields.values(), [values], state.on)) if values else {}


def _is_far_off(card: StepCard, step: StepDefinition) -> bool:
    """Check whether `step` is not possible until a later date, or has a waiting period of months yet to begin."""
    is_unbegun = step.earliest and step.earliest.months and step.earliest.after not in card.state.taken
    return bool(is_unbegun or card.find_first_day(step) or card.describe_wait(step))


def _list_sections(card: StepCard, first: StepDefinition) -> list[StepSection]:
    """Build the sections of the form that begins with the step `first`, one for each step that it can record.

    The first section also asks for any required values that earlier steps left empty.
    """
    state = card.state
    fields = state.definition.typed_fields
    sent = card.request.POST
    # A field that the user may not enter is kept if it was sent anyway, so that it is not silently ignored.
    omitted = {
        code for code, field in fields.items() if not (card.rights.may_enter(state.entry, field) or code in sent)
    }
    steps = list_consecutive_steps(state.definition, first, lambda step: _may_join_form(card, first, step))
    for step in steps:
        omitted.update(card.list_omitted_fields(step))
    earlier = state.taken.keys() - {first.code} - list_excused_steps(state)
    lacking = missing_from(fields.values(), state.entry.values, frozenset(earlier))
    lacking = [field for field in lacking if field.code not in omitted]
    left_out = omitted.union(field.code for field in lacking)
    head, *following = build_sections(state.definition, steps, left_out, state.taken)
    return [replace(head, fields=[*lacking, *head.fields]), *following]


def _may_join_form(card: StepCard, first: StepDefinition, step: StepDefinition) -> bool:
    """Check whether the later `step` can be entered in the same form as the step `first`.

    The later step must be possible now, and the same organisation must be responsible for both. These two conditions
    are waived if the request already contains a date for the later step.
    """
    # Later steps do not wait for such a first step. One joins it only if it is next anyway and has no meeting.
    if not first.holds_up and (step.meeting or step not in card.state.next_steps):
        return False
    is_ready = not (_is_far_off(card, step) or card.describe_unmet(step)) and card.may_take(step)
    has_submitted_day = bool(card.request.POST.get(f"{step.code}-on"))
    return has_submitted_day or (is_ready and card.find_owner(step) == card.find_owner(first))
