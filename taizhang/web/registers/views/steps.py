"""Take, undo, confirm and return the steps of entries."""

from uuid import UUID

from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.records.evidence import served
from taizhang.domain.registers.actions.steps import confirm_step, return_step, take_step, undo_step
from taizhang.domain.registers.calculation import EntryState, load_states
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.remarks import list_remarks
from taizhang.kernel.errors import N_, Refused
from taizhang.web.registers.log_lookups import find_waiting_rows
from taizhang.web.registers.lookups import (
    REVIEW,
    VIEW,
    WRITE,
    find_waiting_entries,
    get_entry,
    get_step,
    get_waiting_step,
    note_look,
)
from taizhang.web.registers.step_card import build_step_form
from taizhang.web.registers.views.entries import render_entry
from taizhang.web.ui.http import file_response, see_other, show_message
from taizhang.web.ui.pages import PageRequest, page, render_page
from taizhang.web.ui.shortcuts import catch_refusal, first_or_refuse

MOST_WAITING = 200


@page(REVIEW)
def waiting_steps(request: PageRequest) -> HttpResponse:
    """List the steps that wait for the confirmation of an office, longest first."""
    rows = [entry for entry in find_waiting_entries(request)[:MOST_WAITING] if entry.register.readable]
    waiting = [entry_state for entry_state in load_states(rows, request.today) if entry_state.waiting]
    states = sorted(waiting, key=lambda entry_state: entry_state.waiting.at if entry_state.waiting else request.by.at)
    changes = find_waiting_rows(request)
    note_look(request, [*(entry_state.entry for entry_state in states), *(change.entry for change in changes)])
    marked = {state.entry.pk for state in states if _has_remarks(state)}
    context = {"states": states, "marked": marked, "rows": changes}
    return render_page(request, "registers/waiting.html", context)


def _has_remarks(state: EntryState) -> bool:
    return any(list_remarks(state, taken) for taken in state.steps if taken.step in state.definition.steps)


@page(WRITE, methods=("POST",))
def new_step(request: PageRequest, key: UUID) -> HttpResponse:
    """Take a step."""
    entry = get_entry(request, key, WRITE)
    steps = entry.register.definition.steps
    definition = steps.get(request.POST.get("step", ""))
    if definition is None:
        raise Refused(N_("This step cannot be taken now."), N_("Open the entry again."), code="registers.step")
    expected = [step for step in load_states([entry], request.today)[0].next_steps if step.expected]
    form = build_step_form(expected if definition in expected else [definition], request.POST, files=request.FILES)
    if form.is_valid():
        form_data = form.cleaned_data
        files = [file for file in form_data["papers"] if file]
        with catch_refusal(form):
            taken = take_step(
                entry=entry,
                step=definition.code,
                on=form_data["on"],
                words=form_data["words"],
                files=files,
                by=request.by,
            )
            show_message(request, _describe_outcome(taken) % {"step": in_words(definition.label)})
            return see_other(reverse("registers:entry", args=[key]))
    return render_entry(request, entry, step_form=form)


@page(VIEW)
def step_file(request: PageRequest, key: UUID, file_key: UUID) -> HttpResponseBase:
    """Return a paper that was filed with a step."""
    step = get_step(request, key, VIEW)
    refusal = Refused(N_("This file does not exist."), N_("Open the entry again."), code="registers.file")
    file = first_or_refuse(step.files.filter(pk=file_key), refusal)
    return file_response(served(file), file.name, file.media_type)


@page(WRITE, methods=("POST",))
def step_undoing(request: PageRequest, key: UUID) -> HttpResponse:
    """Take the last step back."""
    step = get_step(request, key, WRITE)
    undo_step(step=step, because=request.POST.get("because", ""), by=request.by)
    show_message(request, gettext("The step has been undone."))
    return see_other(reverse("registers:entry", args=[step.entry_id]))


@page(REVIEW, methods=("POST",))
def step_confirmation(request: PageRequest, key: UUID) -> HttpResponse:
    """Confirm a step as the office above."""
    step = get_waiting_step(request, key)
    confirm_step(step=step, by=request.by)
    show_message(request, gettext("The step has been confirmed."))
    return see_other(reverse("registers:entry", args=[step.entry_id]))


@page(REVIEW, methods=("POST",))
def step_return(request: PageRequest, key: UUID) -> HttpResponse:
    """Send a step back."""
    step = get_waiting_step(request, key)
    return_step(step=step, because=request.POST.get("because", ""), by=request.by)
    show_message(request, gettext("The step has been returned."))
    return see_other(reverse("registers:entry", args=[step.entry_id]))


def _describe_outcome(taken: StepTaken) -> str:
    return gettext("“%(step)s” is done.") if taken.confirmed else gettext("“%(step)s” is waiting for confirmation.")
