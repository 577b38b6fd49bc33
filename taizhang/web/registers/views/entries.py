"""One entry: its values, its steps and its logs."""

from collections.abc import Mapping
from functools import partial
from typing import Any
from uuid import UUID

from django.forms import Form
from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.orgs.models import Person
from taizhang.domain.procedures.admission.applicants import is_about_applicants
from taizhang.domain.procedures.transfers.shapes import Direction, find_shape
from taizhang.domain.registers.actions.entries.entries import (
    change_entry,
    remove_entry,
    restore_entry,
)
from taizhang.domain.registers.actions.steps.submissions import begin_entry
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.models import Entry, Register, StepTaken
from taizhang.domain.registers.steps.owners import describe_turns
from taizhang.domain.registers.steps.progress import list_returns
from taizhang.domain.registers.turns.lights import list_alerts
from taizhang.domain.registers.values.validation import ValuesRefused
from taizhang.kernel.errors import Refused
from taizhang.web import additions
from taizhang.web.procedures.admission.forms import ApplicantForm
from taizhang.web.procedures.admission.probationers import PROBATIONER, continue_from_page
from taizhang.web.procedures.roster.cards import PeopleCard
from taizhang.web.procedures.transfers.arrival_views import handle_arrival
from taizhang.web.procedures.transfers.cards import build_card
from taizhang.web.procedures.transfers.forms import DIRECTION, LetterForm
from taizhang.web.registers.endings import find_ended, render_choice
from taizhang.web.registers.entries.answers import name_step_button, offer_reception, offer_review, offer_row_review
from taizhang.web.registers.entries.decisions import conceal_decisions
from taizhang.web.registers.entries.editing import hold_entries
from taizhang.web.registers.entries.forms import NewEntryForm, build_change_form
from taizhang.web.registers.entries.meetings import MeetingCorrectionForm
from taizhang.web.registers.entries.papers import build_paper_context
from taizhang.web.registers.entries.saving import Saving
from taizhang.web.registers.entries.step_forms import DayForm, StepForm
from taizhang.web.registers.entries.step_lines import choose_open_stages, find_undone, list_stages
from taizhang.web.registers.forms import LogForm
from taizhang.web.registers.logs.cards import list_logs
from taizhang.web.registers.lookups import (
    VIEW,
    WRITE,
    get_entry,
    get_register,
    get_shown_entry,
    note_look,
    require_keepers,
)
from taizhang.web.registers.revealing import may_reveal
from taizhang.web.registers.showing import (
    find_entry_names,
    list_proposed,
    list_reached_facts,
    show_masked,
    show_value,
)
from taizhang.web.ui.editing import edits
from taizhang.web.ui.forms import add_refusal
from taizhang.web.ui.http import find_origin, see_other, show_message
from taizhang.web.ui.pages import PageRequest, page, render_page
from taizhang.web.ui.shortcuts import render_form


@page(VIEW)
def entry_page(request: PageRequest, key: UUID) -> HttpResponse:
    """Show an entry with its light, its next step, its steps and its logs."""
    return render_entry(request, get_shown_entry(request, key))


def render_entry(
    request: PageRequest,
    entry: Entry,
    step_form: StepForm | DayForm | None = None,
    log_forms: Mapping[str, LogForm] | None = None,
    meeting_correction: MeetingCorrectionForm | None = None,
    people_form: Form | None = None,
) -> HttpResponse:
    """Render the page of an entry, with the refused form of a step or the refused forms of logs by their codes."""
    state = conceal_decisions(request, load_states([entry], request.on))[0]
    note_look(request, [entry])
    show = partial(show_masked if state.definition.sensitive else show_value, names=find_entry_names(state))
    steps = build_card(request, state, step_form)
    stages = list_stages(state)
    people = PeopleCard(state, people_form)
    context = {
        "entry": entry,
        "state": state,
        "definition": state.definition,
        "today": request.today,
        "turn": "" if entry.removed_at else describe_turns([state], request.on)[entry.pk],
        "values": people.mark_facts(list_reached_facts(state, show)),
        "people": people,
        "alerts": list_alerts(state),
        "returns": list_returns(state),
        "undone": find_undone(state) if steps.may_write else None,
        "proposed": list_proposed(state, show),
        "shown": show,
        "may_reveal": may_reveal(request, state),
        "may_write": steps.may_write,
        "steps": steps,
        "offer_review": partial(offer_review, steps),
        "offer_row_review": partial(offer_row_review, state),
        "offer_reception": partial(offer_reception, state),
        "name_step_button": partial(name_step_button, steps),
        "came_from": find_origin(request, "") if request.method == "POST" else "",  # A refused form still leads onward.
        "stages": stages,
        "open_stages": choose_open_stages(stages, request.GET.get("stage", "")),
        "added": additions.read_lines(additions.entry_page.collect(request, entry)),
        "logs": list_logs(request, state, log_forms or {}, steps.rights),
        **build_paper_context(request, state),
    }
    context |= {"meeting_correction": meeting_correction} if meeting_correction else {}
    is_refused = step_form or log_forms or people_form or meeting_correction
    return render_page(request, "registers/entry.html", context, status=422 if is_refused else 200)


@page(WRITE, methods=("GET", "POST"))
def new_entry(request: PageRequest, code: str) -> HttpResponse:
    """Add an entry."""
    register = get_register(request, code)
    keepers = require_keepers(request, register.definition)
    if ending := find_ended(request, register):
        return render_choice(request, ending)
    if PROBATIONER in request.POST:
        return continue_from_page(request, register)
    shape = find_shape(register.definition)
    if shape is None:
        form_class = ApplicantForm if is_about_applicants(register.definition) else NewEntryForm
        form = form_class(request, register.definition, keepers)
        return _handle_new_entry(request, register, form, "registers/new_entry.html")
    if request.GET.get(DIRECTION) == Direction.IN:
        return handle_arrival(request, register)
    form = LetterForm(request, register.definition, keepers, shape)
    return _handle_new_entry(request, register, form, "procedures/new_letter.html")


def _handle_new_entry(request: PageRequest, register: Register, form: NewEntryForm, template: str) -> HttpResponse:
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
            show_message(request, _describe_addition(entry))
            return see_other(reverse("registers:entry", args=[entry.pk]))
    return render_form(request, template, form, {"definition": register.definition})


def _describe_addition(entry: Entry) -> str:
    shape = find_shape(entry.register.definition)
    if shape and (member := Person.objects.filter(pk=entry.values.get(shape.member)).first()):
        return gettext("The transfer of %(name)s has been added.") % {"name": member.name}
    return gettext("“%(name)s” has been added.") % {"name": entry.name}


@page(WRITE, methods=("GET", "POST"))
@edits
def entry_change(request: PageRequest, key: UUID) -> HttpResponse:
    """Correct the values of an entry."""
    entry = get_entry(request, key, WRITE)
    hold_entries(request, [entry])
    definition = entry.register.definition
    form = build_change_form(request, entry)
    if request.method == "POST" and form.is_valid():
        saving = Saving(request, entry)
        try:
            change_entry(entry=entry, values=form.changes, by=request.by)
        except ValuesRefused as refused:
            form.refuse(refused)
        except Refused as refused:
            add_refusal(form, refused)
        else:
            saving.announce(describe_proposal() if _is_proposed(entry, form.changes) else gettext("Saved."))
            return see_other(reverse("registers:entry", args=[key]))
    return render_form(request, "registers/form.html", form, {"definition": definition, "entry": entry})


def _is_proposed(entry: Entry, changes: Mapping[str, Any]) -> bool:
    return StepTaken.objects.proposals().filter(entry=entry, proposed_fields__overlap=list(changes)).exists()


def describe_proposal() -> str:
    """Say that a change of something confirmed does not count yet."""
    return gettext("Submitted. It takes effect when a second person has approved it.")


@page(WRITE, methods=("POST",))
def entry_removal(request: PageRequest, key: UUID) -> HttpResponse:
    """Take an entry out of its register."""
    entry = get_entry(request, key, WRITE)
    if remove_entry(entry=entry, because=request.POST.get("because", ""), by=request.by):
        show_message(request, describe_proposal())
        return see_other(reverse("registers:entry", args=[key]))
    undo = reverse("registers:restoring", args=[key])
    show_message(request, gettext("“%(name)s” has been removed.") % {"name": entry.name}, undo=undo)
    return see_other(reverse("registers:entries", args=[entry.register.code]))


@page(WRITE, methods=("POST",))
def entry_restoring(request: PageRequest, key: UUID) -> HttpResponse:
    """Put an entry back."""
    entry = get_entry(request, key, WRITE)
    restore_entry(entry=entry, by=request.by)
    show_message(request, gettext("“%(name)s” is back in the register.") % {"name": entry.name})
    return see_other(reverse("registers:entry", args=[key]))
