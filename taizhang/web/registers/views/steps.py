"""The views that record, undo, approve and send back the steps of register entries."""

from uuid import UUID

from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.core.safeguards.unseen import require_seen
from taizhang.domain.records.actions.evidence import get_served_path
from taizhang.domain.registers.actions.steps.days import correct_step_day
from taizhang.domain.registers.actions.steps.refusals import acknowledge_refusal
from taizhang.domain.registers.actions.steps.steps import confirm_step, return_step, undo_step
from taizhang.domain.registers.actions.steps.submissions import record_steps
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.catalogue.sealing import label_openly
from taizhang.domain.registers.models import StepTaken
from taizhang.kernel.errors import N_, Refused
from taizhang.web.register_lookups import REVIEW, VIEW, WRITE, get_entry, get_step, get_waiting_step
from taizhang.web.registers.entries.decisions import reveal_decisions
from taizhang.web.registers.entries.saving import Saving, announce_outcome, describe_outcome
from taizhang.web.registers.entries.step_card import build_step_form
from taizhang.web.registers.entries.step_forms import DayForm
from taizhang.web.registers.entries.step_lookups import get_step_to_return
from taizhang.web.registers.procedure_pages import build_card
from taizhang.web.registers.views.entries import describe_proposal, render_entry
from taizhang.web.ui.http import file_response, see_other, show_message
from taizhang.web.ui.pages import PageRequest, page
from taizhang.web.ui.shortcuts import catch_refusal, first_or_refuse


@page(WRITE, methods=("POST",))
def new_step(request: PageRequest, key: UUID) -> HttpResponse:
    """Record a step of an entry with its values, together with any following steps whose dates were filled in."""
    entry = get_entry(request, key, WRITE, parties=True)
    steps = entry.register.definition.steps
    step = steps.get(request.POST.get("step", ""))
    if step is None:
        raise Refused(N_("This step cannot be taken now."), N_("Open the entry again."), code="registers.step")
    state = reveal_decisions(request, load_states([entry], request.today))[0]
    if step not in state.next_steps:
        require_seen([entry.pk], request.by)  # If a colleague has moved the entry on, the form is of no more use.
    form = build_step_form(build_card(request, state), step, is_sent=True)
    if form.is_valid():
        saving = Saving(request, entry)
        try:
            taken = record_steps(entry=entry, steps=form.read_steps(), values=form.changes, by=request.by)
        except Refused as refused:
            form.show_refusal(refused)
        else:
            saving.announce(describe_outcome(request, entry, taken))
            return see_other(reverse("registers:entry", args=[key]))
    return render_entry(request, entry, step_form=form)


@page(WRITE, methods=("POST",))
def step_day(request: PageRequest, key: UUID) -> HttpResponse:
    """Correct the day of a step."""
    step = get_step(request, key, WRITE)
    if step.removed_at is not None:
        raise Refused(N_("This step was undone."), N_("Open the entry again."), code="registers.undone")
    form = DayForm(step, request.POST)
    if form.is_valid():
        saving = Saving(request, step.entry)
        with catch_refusal(form, "on"):
            proposal = correct_step_day(step=step, on=form.cleaned_data["on"], by=request.by)
            saving.announce(describe_proposal() if proposal else gettext("Saved."))
            return see_other(reverse("registers:entry", args=[step.entry_id]))
    return render_entry(request, get_entry(request, step.entry_id), step_form=form)


@page(VIEW)
def step_file(request: PageRequest, key: UUID, file_key: UUID) -> HttpResponseBase:
    """Download a file that is attached to a step."""
    step = get_step(request, key, VIEW)
    refusal = Refused(N_("This file does not exist."), N_("Open the entry again."), code="registers.file")
    if not step.confirmed and not build_card(request, load_states([step.entry], request.today)[0]).may_read(step):
        raise refusal
    file = first_or_refuse(step.files.filter(pk=file_key), refusal)
    return file_response(get_served_path(file), file.name, file.media_type)


@page(WRITE, methods=("POST",))
def step_undoing(request: PageRequest, key: UUID) -> HttpResponse:
    """Undo a recorded step, or withdraw a proposed change. Undoing an approved step may need a second person."""
    step = get_step(request, key, WRITE)
    because = request.POST.get("because", "")
    proposal = undo_step(step=step, because=because, by=request.by)
    undone = (
        gettext("The request for a change has been withdrawn.")
        if step.proposes
        else gettext("Revoked: {subject}.").format(subject=_name_step(step))
    )
    show_message(request, describe_proposal() if proposal else undone)
    return see_other(reverse("registers:entry", args=[step.entry_id]))


@page(REVIEW, methods=("POST",))
def step_confirmation(request: PageRequest, key: UUID) -> HttpResponse:
    """Approve a waiting step or proposed change as the reviewing office."""
    step = get_waiting_step(request, key)
    confirm_step(step=step, by=request.by)
    if step.proposes:
        show_message(request, gettext("Approved: {subject}.").format(subject=_name_step(step)))
    else:
        announce_outcome(request, step.entry, [step])
    return see_other(reverse("registers:entry", args=[step.entry_id]))


@page(WRITE, methods=("POST",))
def step_return(request: PageRequest, key: UUID) -> HttpResponse:
    """Send a step or proposed change back to its sender, with a reason."""
    step = get_step_to_return(request, key)
    return_step(step=step, because=request.POST.get("because", ""), by=request.by)
    if step.proposes:
        show_message(request, gettext("Sent back: {subject}.").format(subject=_name_step(step)))
    else:
        announce_outcome(request, step.entry, [])
    return see_other(reverse("registers:entry", args=[step.entry_id]))


@page(WRITE, methods=("POST",))
def refusal_acknowledgement(request: PageRequest, key: UUID) -> HttpResponse:
    """Acknowledge that an entry was refused, which removes it from the sender's to-do list."""
    acknowledge_refusal(entry=get_entry(request, key, WRITE, parties=True), by=request.by)
    show_message(request, gettext("The refusal is no longer on the to-do list."))
    return see_other(reverse("registers:entry", args=[key]))


def _name_step(taken: StepTaken) -> str:
    """Name a step and its entry for a message. A proposal to change or remove the entry may have no step."""
    step = taken.entry.register.definition.steps.get(taken.step)
    name = " · ".join([label_openly(taken.entry), *([in_words(step.label)] if step else [])])
    return gettext("request to change {name}").format(name=name) if taken.proposes else name
