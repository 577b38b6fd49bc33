"""The decision panel that the to-do page shows when the user opens a task on a register entry."""

from dataclasses import replace
from functools import partial
from typing import Any
from uuid import UUID

from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.models import StepTaken, TurnKind
from taizhang.domain.registers.steps.sentences import describe_done, describe_state
from taizhang.domain.registers.turns.filters import REVIEWS
from taizhang.kernel.errors import Refused
from taizhang.web.decisions import Act, Decision, TemplateFragment
from taizhang.web.register_lookups import get_entry
from taizhang.web.registers.entries.answers import offer_acknowledgement, offer_review, offer_row_review, offer_step
from taizhang.web.registers.entries.decisions import reveal_decisions
from taizhang.web.registers.entries.meetings import list_meeting_lines
from taizhang.web.registers.entries.resubmissions import describe_resubmitted_row, describe_resubmitted_step
from taizhang.web.registers.entries.step_card import StepCard
from taizhang.web.registers.entries.step_lines import list_stages
from taizhang.web.registers.logs.cards import list_logs
from taizhang.web.registers.procedure_pages import build_card
from taizhang.web.registers.showing import (
    Show,
    find_entry_names,
    list_proposed,
    list_reached_facts,
    show_masked,
    show_value,
)
from taizhang.web.ui.http import CAME_FROM
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.submissions.onward import MARK

MOST_FACTS = 8  # The number of the entry's fields shown in addition to those of the step being decided.
OF_STEPS = (TurnKind.STEP, TurnKind.CONFIRM_STEP, TurnKind.RECEIVE)
# The names of the decision form's own inputs. A step with a field of such a name needs the entry's page.
OWN_INPUTS = {"because", CAME_FROM}


def decide_turn(
    request: PageRequest,
    *,
    entry_id: UUID,
    kind: TurnKind,
    code: str,
    subject_id: UUID | None,
    title: str,
    url: str,
    is_sealed: bool,
    whole_list: Act | None,
) -> Decision | None:
    """Build the to-do page's decision panel for a task on a register entry.

    Return None if the task can only be done on the entry's own page. For a confidential entry, also return None until
    the user selects the to-do item, because every viewing of such an entry is logged.
    """
    if is_sealed and MARK not in request.GET:
        return None
    try:
        entry = get_entry(request, entry_id)
    except Refused:
        return None  # The entry's own page explains the refusal.
    [state] = reveal_decisions(request, load_states([entry], request.today))
    card = build_card(request, state)
    show = partial(show_masked if state.definition.sensitive else show_value, names=find_entry_names(state))
    if kind is TurnKind.CONFIRM_ROW:
        decision = _describe_row(card, show, subject_id)
    elif kind in REVIEWS:
        decision = _describe_review(card, show, subject_id)
    elif kind is TurnKind.RETURNED_STEP:
        decision = _add_facts(offer_acknowledgement(card), card, show)
    elif kind is TurnKind.RECEIVE:
        decision = _describe_answer(card, show)
    else:
        decision = _describe_step(card, show, code)
    if decision is None:
        return None
    sentence = describe_state(state, is_inside=True).text if kind in OF_STEPS else ""
    who = " · ".join(filter(None, [in_words(state.definition.title), decision.who, sentence]))
    facts = [(name, value) for name, value in decision.facts if not title.endswith(f"{gettext(': ')}{value}")]
    return replace(decision, who=who, what=title, url=url, facts=facts, parts=[whole_list] if whole_list else ())


def _describe_row(card: StepCard, show: Show, row_id: UUID | None) -> Decision | None:
    for log in list_logs(card.request, card.state, {}, card.rights):
        for waiting in log.waiting:
            if waiting.row.pk == row_id and log.may_write and waiting.may_confirm:
                resubmission = describe_resubmitted_row(card.state, waiting.row)
                context = {"one": log, "waiting": waiting, "shown": show, "resubmission": resubmission}
                content = TemplateFragment("registers/answers/row.html", context)
                return replace(offer_row_review(card.state, waiting), facts=_list_facts(card, show), content=content)
    return None


def _describe_review(card: StepCard, show: Show, step_id: UUID | None) -> Decision | None:
    state = card.state
    taken = next((row for row in (*state.steps, state.correction) if row and row.pk == step_id), None)
    if taken is None or taken.step not in state.definition.steps or not card.may_decide(taken):
        return _describe_answer(card, show)
    content = _show_step(card, show, taken)
    return replace(offer_review(card, taken), facts=_list_facts(card, show, taken), content=content)


def _describe_answer(card: StepCard, show: Show) -> Decision | None:
    decision = _add_facts(card.offer_answer(), card, show)
    if decision and (resubmission := card.describe_resubmission()):
        content = TemplateFragment("registers/answers/resubmitted.html", {"resubmission": resubmission})
        return replace(decision, content=content)
    return decision


def _add_facts(decision: Decision | None, card: StepCard, show: Show) -> Decision | None:
    return replace(decision, facts=_list_facts(card, show)) if decision else None


def _describe_step(card: StepCard, show: Show, code: str) -> Decision | None:
    form = card.forms.get(code)
    if form is None or OWN_INPUTS & form.fields.keys() or any(section.meeting for section in form.sections):
        return None
    if card.describe_wait(form.step) or (card.find_lacking_logs(form.step) and not card.find_received()):
        return None
    counted = (row for row in card.state.taken.values() if row.step in card.state.definition.steps)
    last = max(counted, key=lambda row: row.place, default=None)
    return replace(
        offer_step(card, form),
        facts=_list_facts(card, show, last),
        content=_show_step(card, show, last) if last else None,
        remarks=card.list_conditions(form.step),
    )


def _show_step(card: StepCard, show: Show, taken: StepTaken) -> TemplateFragment:
    state = card.state
    context: dict[str, Any] = {
        "steps": card,
        "definition": state.definition,
        "taken": taken,
        "done": describe_done(state, state.definition.steps[taken.step], is_inside=True) if taken.confirmed else None,
        "resubmission": describe_resubmitted_step(card, taken),
        "lines": [line for stage in list_stages(state) for line in stage.lines],
        "meetings": list_meeting_lines(card.request, state),
        "proposed": list_proposed(state, show),
    }
    return TemplateFragment("registers/answers/submitted.html", context)


def _list_facts(card: StepCard, show: Show, taken: StepTaken | None = None) -> list[tuple[str, str]]:
    """List the name and value of an entry's first non-empty fields, and of all the fields of the step `taken`."""
    facts = [fact for fact in list_reached_facts(card.state, show) if fact["value"]]
    facts = card.select_facts(facts)
    step_fields = card.state.definition.steps[taken.step].fields if taken else ()
    return [
        (fact["name"], fact["value"])
        for place, fact in enumerate(facts)
        if place < MOST_FACTS or fact["code"] in step_fields
    ]
