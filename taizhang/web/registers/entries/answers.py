"""The decision forms (approve, send back, record) for an entry, shared by its own page and the to-do page."""

from dataclasses import replace
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext, pgettext

from taizhang.core.language import in_words, join_sentences
from taizhang.core.reasons import REGISTER_REASON
from taizhang.domain.access import policy
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_steps_ahead
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.models.entries import Proposal
from taizhang.domain.registers.steps.phrases import mentions
from taizhang.domain.registers.steps.refusals import find_open_refusal
from taizhang.domain.registers.turns.filters import find_turns
from taizhang.web.decisions import AnswerButton, AnswerForm, Decision, TemplateFragment
from taizhang.web.registers.entries.step_card import StepCard
from taizhang.web.registers.entries.step_forms import StepForm
from taizhang.web.registers.logs.cards import WaitingRow

ANSWER_NAME = "chosen-answer"  # The hyphen prevents a clash with the code of a field.


def offer_review(card: StepCard, taken: StepTaken) -> Decision:
    """Build the panel for approving or sending back a pending step, or a proposed change to an approved step."""
    back = AnswerButton.send_back("return", reverse("registers:return", args=[taken.pk]))
    since = taken.since or taken.at
    if card.is_author(taken):
        effect = gettext(
            "You entered some of these details yourself, so another reviewer in the office must approve them."
        )
        return build_decision(card.state, effect, since, build_answer_form(back.url, [back]))
    form = build_answer_form(
        reverse("registers:confirmation", args=[taken.pk]), [AnswerButton.approve("approve"), back]
    )
    return build_decision(card.state, _describe_approval(card.state, taken), since, form)


def offer_row_review(state: EntryState, waiting: WaitingRow) -> Decision:
    """Build the decision to approve or send back a log row's addition, correction or removal."""
    row = waiting.row
    if row.removes:
        effect = gettext("Once this is approved, the row is removed from “{log}”.")
    elif row.replaces_id:
        effect = gettext("Once this is approved, the row replaces the earlier one in “{log}”.")
    else:
        effect = gettext("Once this is approved, the row counts in “{log}”.")
    answers = [
        AnswerButton.approve("approve"),
        AnswerButton.send_back("return", reverse("registers:row_return", args=[row.pk])),
    ]
    boxes = TemplateFragment("registers/answers/step_boxes.html", {"waiting": waiting}) if waiting.offers else None
    form = build_answer_form(reverse("registers:row_confirmation", args=[row.pk]), answers, boxes)
    return build_decision(state, effect.format(log=in_words(state.definition.logs[row.log].label)), row.at, form)


def offer_step(card: StepCard, form: StepForm) -> Decision:
    """Build the panel in which the user records a step that was handed to them, or sends back the previous step."""
    state = card.state
    step = form.step
    received = card.find_received()
    answers = [AnswerButton(name_step_button(card, form, received), "record", needs_reason=False)]
    if received:
        answers.append(AnswerButton.send_back("return", reverse("registers:return", args=[received.pk])))
    if step.review and not step.owner:
        effect = gettext("“{step}” is submitted, and is complete once a reviewer approves it.")
        effect = effect.format(step=in_words(step.label))
    else:
        effect = _describe_completion(state, step, is_approval=_is_approval(card, form, received))
    answer_form = AnswerForm(
        reverse("registers:steps", args=[state.entry.pk]),
        answers,
        reason_name="because" if received else "",
        max_length=REGISTER_REASON.max_length,
        answer_name=ANSWER_NAME,
        fields=TemplateFragment("registers/answers/step.html", {"form": form}),
        has_files=True,
    )
    return build_decision(state, effect, None, answer_form)


def offer_acknowledgement(card: StepCard) -> Decision | None:
    """Build the panel in which the sender of a refused entry acknowledges the refusal.

    Return None if the current user has no refusal to acknowledge.
    """
    state = card.state
    request = card.request
    refusal = find_open_refusal(state) if card.may_write else None
    if refusal is None:
        return None
    turns = find_turns(policy.held(request.account, request.today), request.account.person_id, request.today)
    if not turns.filter(subject_id=refusal.pk).exists():
        return None
    answers = [AnswerButton(gettext("Noted"), "acknowledge", needs_reason=False)]
    form = AnswerForm(reverse("registers:acknowledgement", args=[state.entry.pk]), answers, reason_name="")
    decision = build_decision(state, gettext("This takes the refusal off the to-do list."), refusal.at, form)
    retries = TemplateFragment("registers/answers/retries.html", {"retries": card.list_retries()})
    return replace(decision, text=refusal.note, author=refusal.by_name, content=retries)


def name_step_button(card: StepCard, form: StepForm, received: StepTaken | None) -> str:
    """Return the label of the button that records a step.

    `received` is the earlier step that the user could send back instead.
    """
    step = form.step
    if step.review and not step.owner:
        return gettext("Submit “{step}” for confirmation").format(step=in_words(step.label))
    if form.shows_following:
        return gettext("Record the dated steps")
    if _is_approval(card, form, received):
        return pgettext("decision", "Approve")
    return gettext("Record “{step}”").format(step=in_words(step.label))


def _is_approval(card: StepCard, form: StepForm, received: StepTaken | None) -> bool:
    """Check whether recording the step in `form` merely approves `received`, the previous step of the entry."""
    step = form.step
    if received is None or form.shows_following or card.find_owner(step).is_party:
        return False
    is_handed_over = step.filled_by or card.state.definition.steps[received.step].party
    return bool(is_handed_over) and mentions("judgement", step.label.zh)


def _describe_approval(state: EntryState, taken: StepTaken) -> str:
    step = state.definition.steps[taken.step]
    if taken.proposes == Proposal.REMOVAL:
        return gettext("Once this is approved, the entry is removed from its register.")
    if taken.proposes == Proposal.REVOCATION:
        return gettext("Once this is approved, “{step}” is revoked.").format(step=in_words(step.label))
    if taken.proposed_fields and step.code in state.definition.voting_steps:
        return gettext("A meeting has voted on this. Approve only a typing mistake; a real change needs a new vote.")
    if taken.proposes:
        return gettext("Once this is approved, the new values count. Until then the earlier ones do.")
    return _describe_completion(state, step, is_approval=True)


def _describe_completion(state: EntryState, step: StepDefinition, *, is_approval: bool) -> str:
    """Return the sentence that explains what recording or approving `step` does, and which step comes next."""
    following = _find_following_step(state, step)
    if following and is_approval:
        sentence = gettext("Once this is approved, “{step}” is complete, and “{following}” comes next.")
    elif following:
        sentence = gettext("This completes “{step}”, and “{following}” comes next.")
    elif is_approval:
        sentence = gettext("Once this is approved, “{step}” is complete.")
    else:
        sentence = gettext("This completes “{step}”.")
    sentence = sentence.format(step=in_words(step.label), following=in_words(following.label) if following else "")
    return join_sentences(sentence, gettext("The roster changes with it.")) if step.membership else sentence


def _find_following_step(state: EntryState, step: StepDefinition) -> StepDefinition | None:
    """Return the required step that follows once `step` is complete, or None if there is no fixed next step."""
    if step.closes or step.between or state.definition.any_order:
        return None
    for other in find_steps_ahead(state):
        if other.expected and other.holds_up and not other.between and other.code != step.code:
            return other
    return None


def build_answer_form(url: str, answers: list[AnswerButton], inputs: TemplateFragment | None = None) -> AnswerForm:
    """Build an `AnswerForm` for `answers`, with the registers' length limit for the reason."""
    return AnswerForm(url, answers, max_length=REGISTER_REASON.max_length, answer_name=ANSWER_NAME, fields=inputs)


def build_decision(state: EntryState, effect: str, since: datetime | None, form: AnswerForm) -> Decision:
    """Build a `Decision` panel for an entry. `effect` is the sentence that explains what the main answer does."""
    entry = state.entry
    who = getattr(entry, "org_name", "")
    return Decision(who, entry.name, reverse("registers:entry", args=[entry.pk]), effect, since, form)
