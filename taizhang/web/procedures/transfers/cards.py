"""The step card of a transfer: what its sender and its receiver see and can do on the entry's page.

A member's transfer is a register entry of the sending branch. The sender issues a letter, and the step `receipt` moves
the member. Alternatively the letter is refused, expires or is withdrawn. `TransferShape`
(`domain/procedures/transfers/shapes.py`) says which steps and fields of the register play these roles.

Who completes the transfer depends on its direction:

- Inside the district, the receiving branch accepts or refuses the member (`answer`). If the member comes from another
  committee, the receiver's committee may have to confirm that.
- Out of the district, the sender records the receipt when it comes back.
- Into the district, the member is entered with the step `arrived`.

`TransferCard` narrows the rights and changes the wording of `StepCard` (`web/registers/entries/step_card.py`).
"""

from dataclasses import replace
from typing import Any
from uuid import UUID

from django.forms import Form
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import in_words
from taizhang.domain.orgs.models import Membership
from taizhang.domain.procedures.transfers.letters import Letter, find_completion_day, is_arrival, list_letters
from taizhang.domain.procedures.transfers.refusals import find_refused_letter, has_member_left
from taizhang.domain.procedures.transfers.shapes import Direction
from taizhang.domain.procedures.transfers.turns import RECEIVE
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.entries.rights import Rights
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.steps.closures import Reviewers
from taizhang.domain.registers.steps.remarks import label_step
from taizhang.domain.registers.steps.sentences import Sentence
from taizhang.domain.reviews.resubmissions import Resubmission
from taizhang.web.decisions import Act, AnswerButton, Decision, TemplateFragment
from taizhang.web.orgs.people.additions import membership_context
from taizhang.web.procedures.roster.cards import RosterCard
from taizhang.web.procedures.transfers.forms import DIRECTION, REPLACES
from taizhang.web.procedures.transfers.lookups import get_shape, is_only_receiver, is_receiver
from taizhang.web.registers.entries.answers import build_answer_form, build_decision
from taizhang.web.registers.entries.resubmissions import describe_replaced_entry, describe_resubmitted_step
from taizhang.web.registers.entries.step_card import Facts
from taizhang.web.registers.entries.step_forms import DayForm, StepForm
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.forms import DayField
from taizhang.web.ui.pages import PageRequest


class ReceivingForm(DayForm):
    """The form for the day from which a transferred member belongs to the receiving branch."""

    on = DayField(label=_("Received on"))

    def __init__(self, taken: StepTaken, data: Any = None) -> None:
        super().__init__(taken, data)
        self.auto_id = "id_receiving_%s"


class TransferCard(RosterCard):
    """The card on a transfer's page that shows its next step.

    For a transfer within the district, it offers the receiving branch a form to accept or refuse the member, instead of
    the sending branch's forms.
    """

    def __init__(self, request: PageRequest, state: EntryState, refused: Form | None = None) -> None:
        # `refused` is a form that was submitted with errors. It has nothing to do with refusing the member.
        self.refused_answer = refused if isinstance(refused, ReceivingForm) else None
        super().__init__(request, state, None if self.refused_answer else refused)
        self.shape = get_shape(state.definition)
        self.direction = self.shape.find_direction(state.entry.values)

    @cached_property
    def letter(self) -> Letter | None:
        """The issued letter of this transfer, or None if the transfer is not open."""
        return next(iter(list_letters([self.state])), None)

    @cached_property
    def answer(self) -> ReceivingForm | None:
        """The form with which the current user can accept the member, or None if the user cannot."""
        letter = self.letter
        # The answer refers to the step that awaits confirmation if there is one, and otherwise to the letter.
        taken = (self.state.waiting or letter.issue) if letter and letter.receiver else None
        if not (taken and self.may_write and is_receiver(self.request, self.state.entry)):
            return None
        # A step is already waiting, and only the receiving committee can confirm it.
        if self.state.waiting and self._needs_committee:
            return None
        form = self.refused_answer or ReceivingForm(taken)
        form.initial["on"] = taken.on if self.state.waiting and self._committee_id else self.request.today
        return form

    @cached_property
    def _committee_id(self) -> UUID | None:
        """The ID of the receiver's committee if it must confirm the reception, or else None."""
        return Reviewers([self.state], self.request.today).find_receiving_committee(self.state, self.shape.receipt)

    @cached_property
    def _needs_committee(self) -> bool:
        """Whether an acceptance by the current user would still need the receiving committee's confirmation."""
        if self._committee_id is None:
            return False
        rights = Rights.of(self.request.by, [self._committee_id], self.request.account)
        return rights.find_office(self._committee_id, RECEIVE) is None

    @cached_property
    def _has_member_left(self) -> bool:
        """Whether the member no longer belongs to the entry's organisation today."""
        return has_member_left(self.state.entry, self.shape, self.request.today)

    @property
    def may_reissue(self) -> bool:
        """Whether the current user can replace this letter, because it was refused, withdrawn or has expired."""
        has_failed = not self.state.taken.keys().isdisjoint(self.shape.failures)
        is_void = has_failed or bool(self.letter and self.letter.has_expired)
        return self.may_edit and is_void and not self._has_member_left

    def list_retries(self) -> list[Act]:
        """Return the button for issuing a new letter with the same member and destination, if that is possible."""
        entry = self.state.entry
        member = entry.values.get(self.shape.member, "")
        query = {DIRECTION: self.direction.value, "member": member, REPLACES: str(entry.pk)}
        address = reverse("registers:new", args=[self.state.definition.code], query=query)
        return [Act(gettext("Issue a new letter"), address)] if self.may_reissue else []

    def may_take(self, step: StepDefinition) -> bool:
        """Check whether to offer the current user the form for recording `step` of this transfer.

        For a transfer within the district, the sending branch cannot record acceptance or refusal on behalf of the
        receiving branch. The expiry step is not offered while the letter is still valid.
        """
        letter = self.letter
        shape = self.shape
        left_out = set[str]()
        # `place` is a destination inside the district. If it has no `receiver`, for example because it was closed, the
        # sender may record the refusal.
        if letter and letter.issue and letter.place:
            left_out = {shape.receipt.code, shape.refused} if letter.receiver else {shape.receipt.code}
        if letter and letter.valid_until and not letter.has_expired:
            left_out.add(shape.expired)
        return step.code not in left_out and super().may_take(step)

    def may_decide(self, taken: StepTaken) -> bool:
        """Check whether to offer the ordinary review form for the recorded step `taken`.

        If the user gets the form for accepting the member, that form replaces the review, except for a proposed
        correction.
        """
        return (self.answer is None or bool(taken.proposes)) and super().may_decide(taken)

    def may_undo(self, taken: StepTaken) -> bool:
        """Check whether the current user can undo the recorded step `taken`.

        An arrival from outside the district cannot be undone here, because it is corrected on the roster. A letter's
        refusal, expiry or withdrawal cannot be undone once the member has left the sending branch. A user who is
        asked to confirm the reception refuses it instead.
        """
        shape = self.shape
        if taken.step == shape.arrived or not super().may_undo(taken):
            return False
        if taken == self.state.waiting and self.answer and not self.may_edit:
            return False
        return not (taken.step in shape.failures and self._has_member_left)

    def find_day_form(self, taken: StepTaken) -> DayForm | None:
        """Return the form for correcting the date of the recorded step `taken`.

        Return None for the step of an arrival from outside the district, whose date is corrected on the roster.
        """
        return None if taken.step == self.shape.arrived else super().find_day_form(taken)

    def name_entry(self, facts: Facts) -> str:
        """Return the member's name as the title of the transfer's page."""
        member = next((fact["value"] for fact in facts if fact["code"] == self.shape.member), None)
        return member or super().name_entry(facts)

    def describe_entry(self) -> Sentence:
        """Return the status sentence of the transfer, reworded for a receiver who has refused the member."""
        sentence = super().describe_entry()
        step = sentence.step
        is_refused = step and step.code == self.shape.refused and step.code in self.state.taken
        if is_refused and is_only_receiver(self.request, self.state.entry):
            return replace(sentence, text=gettext("Reception refused"))
        return sentence

    def name_step(self, step: StepDefinition, taken: StepTaken | None = None) -> str:
        """Return the label of `step` for the current user.

        The register labels the refusal step from the sending branch's point of view, so the receiving branch gets a
        different label.
        """
        if step.code == self.shape.refused and is_only_receiver(self.request, self.state.entry):
            return gettext("Reception refused")
        return label_step(self.state, taken) if taken else in_words(step.label)

    def describe_confirmer(self, step: StepDefinition, name: str) -> str:
        """Return the phrase that credits `name` with confirming `step`.

        For the receipt step of a transfer within the district, the phrase is "member accepted by …".
        """
        if step.code == self.shape.receipt.code and self.direction is Direction.INSIDE:
            return gettext("member accepted by {name}").format(name=name)
        return super().describe_confirmer(step, name)

    def offer_answer(self) -> Decision | None:
        """Return the decision in which the receiver accepts or refuses the member, or None for other users."""
        if self.answer is None:
            return None
        key = self.answer.taken.pk
        answers = [
            AnswerButton(gettext("Receive the member"), "receive", needs_reason=False),
            AnswerButton(gettext("Do not receive"), "refuse", reverse("procedures:refusal", args=[key])),
        ]
        inputs = TemplateFragment("procedures/reception.html", {"form": self.answer})
        form = build_answer_form(reverse("procedures:receiving", args=[key]), answers, inputs)
        effect = gettext("From this day on the member belongs to the receiving branch.")
        if self._needs_committee:
            effect = gettext("The member comes from another committee, so yours must confirm the reception.")
        return build_decision(self.state, effect, None, form)

    def describe_resubmission(self) -> Resubmission | None:
        """Return why the step that the user answers was sent back, or else why the previous letter was refused."""
        if self.answer is None or self.letter is None:
            return None
        if resubmission := describe_resubmitted_step(self, self.answer.taken):
            return resubmission
        refused = find_refused_letter(self.letter)
        return describe_replaced_entry(refused, self.state) if refused else None

    def adapt_form(self, form: StepForm) -> None:
        """Make the form of the receipt step require the date on which the destination received the member.

        If this version of the register has no field for that date, the date of the step itself is used.
        """
        super().adapt_form(form)
        if form.step.code != self.shape.receipt.code:
            return
        day = form[form.sections[0].name("on")]
        if self.shape.received_on in form.fields:
            day.label = gettext("Day on which the receipt came")
            day = form[self.shape.received_on]
            # A request that does not contain this input at all is accepted without it.
            day.field.required = not form.is_bound or day.html_name in form.data
        else:
            day.label = gettext("Received on")
        day.help_text = gettext(
            "The day on the receipt. From that day on, the member no longer belongs to this branch."
        )

    def select_facts(self, facts: Facts) -> Facts:
        """Return the transfer's filled-in `facts`, with the day of reception added and the member's label reworded."""
        selected = [fact for fact in facts if fact["value"]]
        field = self.state.definition.fields.get(self.shape.received_on)
        day = find_completion_day(self.state, self.shape)
        if field and day and field.code not in self.state.entry.values:
            selected.append({"code": field.code, "name": in_words(field.label), "value": format_day(day)})
        return [
            fact | {"name": gettext("Name of the member")} if fact["code"] == self.shape.member else fact
            for fact in selected
        ]

    @property
    def is_arrival(self) -> bool:
        """Whether this entry records a member's arrival from outside the district."""
        return is_arrival(self.shape, self.state.entry)

    def describe_membership(self) -> dict[str, Any]:
        """Return the template context that other procedures add once the transferred member has been received.

        An example is the offer to continue a probationary member's admission.
        """
        if not (self.may_write and self.state.taken.keys() & {self.shape.arrived, self.shape.receipt.code}):
            return {}
        member = self.state.entry.values.get(self.shape.member)
        memberships = Membership.objects.on(self.request.today).filter(person=member)
        return membership_context.collect(self.request, memberships.first())
