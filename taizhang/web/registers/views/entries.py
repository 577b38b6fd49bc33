"""The pages for viewing, adding, correcting, removing and restoring a single register entry."""

from collections.abc import Mapping
from functools import partial
from typing import Any
from uuid import UUID

from django.forms import Form
from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.registers.actions.entries.corrections import correct_entry
from taizhang.domain.registers.actions.entries.entries import (
    remove_entry,
    restore_entry,
)
from taizhang.domain.registers.actions.steps.submissions import begin_entry
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.decisions.history import load_decisions
from taizhang.domain.registers.models import Entry, Register, StepTaken
from taizhang.domain.registers.steps.progress import list_returns
from taizhang.domain.registers.steps.refusals import find_refusal
from taizhang.domain.registers.turns.lights import list_shown_alerts
from taizhang.kernel.errors import Refused
from taizhang.web import additions
from taizhang.web.register_lookups import (
    VIEW,
    WRITE,
    get_entry,
    get_register,
    get_shown_entry,
    log_sealed_views,
    require_keepers,
)
from taizhang.web.registers.endings import find_ended, render_choice
from taizhang.web.registers.entries.answers import (
    name_step_button,
    offer_acknowledgement,
    offer_review,
    offer_row_review,
)
from taizhang.web.registers.entries.corrections import REASON, list_corrections, offer_row_reason, read_reason
from taizhang.web.registers.entries.decisions import reveal_decisions
from taizhang.web.registers.entries.editing import lock_entries_for_post
from taizhang.web.registers.entries.focus import choose_focus, is_long
from taizhang.web.registers.entries.forms import NewEntryForm
from taizhang.web.registers.entries.meetings import MeetingCorrectionForm
from taizhang.web.registers.entries.papers import build_paper_context
from taizhang.web.registers.entries.resubmissions import list_resubmissions, list_resubmitted_rows
from taizhang.web.registers.entries.saving import Saving
from taizhang.web.registers.entries.step_lines import choose_open_stages, find_undone, list_history, list_stages
from taizhang.web.registers.forms import LogForm
from taizhang.web.registers.gatherings import list_gathering_lines
from taizhang.web.registers.logs.cards import list_logs
from taizhang.web.registers.procedure_pages import build_card, find_pages
from taizhang.web.registers.revealing import may_reveal
from taizhang.web.registers.showing import (
    find_entry_names,
    list_proposed,
    list_reached_facts,
    show_masked,
    show_value,
)
from taizhang.web.registers.views.former_offices import find_departed_entry, render_departed_entry
from taizhang.web.ui.editing import edits, merge_form
from taizhang.web.ui.http import find_origin, see_other, show_message
from taizhang.web.ui.pages import PageRequest, page, render_page
from taizhang.web.ui.shortcuts import render_form


@page(VIEW)
def entry_page(request: PageRequest, key: UUID) -> HttpResponse:
    """Show an entry's status and the form that is due next, followed by its steps and logs."""
    try:
        entry = get_shown_entry(request, key)
    except Refused:
        if departed := find_departed_entry(request, key):
            return render_departed_entry(request, departed)
        raise
    return render_entry(request, entry)


def render_entry(
    request: PageRequest,
    entry: Entry,
    step_form: Form | None = None,
    log_forms: Mapping[str, LogForm] | None = None,
    meeting_correction: MeetingCorrectionForm | None = None,
) -> HttpResponse:
    """Render an entry's page. Any forms passed in were refused, and are shown again with their errors."""
    state = reveal_decisions(request, load_states([entry], request.on))[0]
    log_sealed_views(request, [entry])
    show = partial(show_masked if state.definition.sensitive else show_value, names=find_entry_names(state))
    steps = build_card(request, state, step_form)
    stage_context = _build_stage_context(request, state)
    decisions = load_decisions([state])[entry.pk]
    logs = list_logs(request, state, log_forms or {}, steps.rights)
    for log in logs:
        if log.form and not log.form.is_bound:
            offer_row_reason(log.form, decisions)
    context = {
        "entry": entry,
        "state": state,
        "definition": state.definition,
        "today": request.today,
        "sentence": steps.describe_entry(),
        "values": steps.mark_facts(list_reached_facts(state, show)),
        "includes": find_pages(state.definition).includes,
        "alerts": list_shown_alerts(state),
        "corrections": list_corrections(decisions),
        "returns": list_returns(state),
        "resubmissions": [*list_resubmissions(steps), *list_resubmitted_rows(state, logs)],
        "refusal": find_refusal(state),
        "acknowledgement": offer_acknowledgement(steps),
        "undone": find_undone(state) if steps.may_write else None,
        "proposed": list_proposed(state, show),
        "shown": show,
        "may_reveal": may_reveal(request, state),
        "may_write": steps.may_write,
        "steps": steps,
        "offer_review": partial(offer_review, steps),
        "offer_row_review": partial(offer_row_review, state),
        "name_step_button": partial(name_step_button, steps),
        # A refused form keeps the page to which the user will return afterwards.
        "came_from": find_origin(request, "") if request.method == "POST" else "",
        **stage_context,
        "focus": choose_focus(steps, stage_context["present"], logs),
        "is_long": is_long(state.definition),
        "added": additions.read_lines(
            [*additions.entry_page.collect(request, entry), *list_gathering_lines(request, entry)]
        ),
        "logs": logs,
        **build_paper_context(request, state),
    }
    if meeting_correction:
        context["meeting_correction"] = meeting_correction
    is_refused = step_form or log_forms or meeting_correction
    return render_page(request, "registers/entries/entry.html", context, status=422 if is_refused else 200)


def _build_stage_context(request: PageRequest, state: EntryState) -> dict[str, Any]:
    """Return the context for an entry's stages: all of them, the one in `?stage=`, and the current steps."""
    stages = list_stages(state)
    asked_stage = next((stage for stage in stages if stage.code and stage.code == request.GET.get("stage")), None)
    present = [line for stage in stages for line in stage.lines if line.is_present]
    return {
        "stages": stages,
        "asked_stage": asked_stage,
        "open_stages": choose_open_stages(stages, asked_stage),
        "history": list_history(stages, asked_stage),
        "present": present,
    }


@page(WRITE, methods=("GET", "POST"))
def new_entry(request: PageRequest, code: str) -> HttpResponse:
    """Show the form for a new entry in the register `code`, and add the entry on POST."""
    register = get_register(request, code)
    keepers = require_keepers(request, register.definition)
    if ending := find_ended(request, register):
        return render_choice(request, ending)
    if response := find_pages(register.definition).handle_new_entry(request, register, keepers):
        return response
    return handle_entry_form(request, register, NewEntryForm(request, register.definition, keepers))


def handle_entry_form(request: PageRequest, register: Register, form: NewEntryForm) -> HttpResponse:
    """Save a valid `form` as a new entry and redirect to it, or else render the form."""
    if form.is_valid():
        try:
            entry = begin_entry(
                register=register,
                entry=form.read_entry(),
                steps=form.read_steps(),
                start=form.read_start(),
                by=request.by,
            )
        except Refused as refused:
            form.show_refusal(refused)
        else:
            show_message(request, form.describe_addition(entry))
            return see_other(reverse("registers:entry", args=[entry.pk]))
    context = {"definition": register.definition, "includes": find_pages(register.definition).includes}
    return render_form(request, form.page_template, form, context)


@page(WRITE, methods=("GET", "POST"))
@edits
def entry_change(request: PageRequest, key: UUID) -> HttpResponse:
    """Correct the values of an entry."""
    entry = get_entry(request, key, WRITE)
    lock_entries_for_post(request, [entry])
    definition = entry.register.definition
    pages = find_pages(definition)
    state = reveal_decisions(request, load_states([entry], request.today))[0]
    form = pages.change_form_class(request, state)
    merge_form(request, form, entry, skip=[REASON], sealed=form.sealed)
    if request.method == "POST" and form.is_valid():
        saving = Saving(request, entry)
        try:
            correct_entry(entry=entry, values=form.changes, because=read_reason(request), by=request.by)
        except Refused as refused:
            form.show_refusal(refused)
        else:
            saving.announce(describe_proposal() if _is_proposed(entry, form.changes) else gettext("Saved."))
            return see_other(reverse("registers:entry", args=[key]))
    context = {"definition": definition, "entry": entry, "includes": pages.includes}
    return render_form(request, "registers/entries/form.html", form, context)


def _is_proposed(entry: Entry, changes: Mapping[str, Any]) -> bool:
    return StepTaken.objects.proposals().filter(entry=entry, proposed_fields__overlap=list(changes)).exists()


def describe_proposal() -> str:
    """Return the message that a submitted change takes effect only after a second person approves it."""
    return gettext("Submitted. It takes effect when a second person has approved it.")


@page(WRITE, methods=("POST",))
def entry_removal(request: PageRequest, key: UUID) -> HttpResponse:
    """Remove an entry from its register, or propose its removal if that needs a second person's approval."""
    entry = get_entry(request, key, WRITE)
    if remove_entry(entry=entry, because=request.POST.get("because", ""), by=request.by):
        show_message(request, describe_proposal())
        return see_other(reverse("registers:entry", args=[key]))
    undo = reverse("registers:restoring", args=[key])
    show_message(request, gettext("“%(name)s” has been removed.") % {"name": entry.name}, undo=undo)
    return see_other(reverse("registers:entries", args=[entry.register.code]))


@page(WRITE, methods=("POST",))
def entry_restoring(request: PageRequest, key: UUID) -> HttpResponse:
    """Restore a removed entry to its register."""
    entry = get_entry(request, key, WRITE)
    restore_entry(entry=entry, by=request.by)
    show_message(request, gettext("“%(name)s” is back in the register.") % {"name": entry.name})
    return see_other(reverse("registers:entry", args=[key]))
