"""One entry: its values, its steps and its logs."""

from collections.abc import Sequence
from functools import partial
from typing import Any
from uuid import UUID

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _

from taizhang.domain.access import policy
from taizhang.domain.orgs.models import Organization
from taizhang.domain.registers.actions.confirmed import find_locked_fields
from taizhang.domain.registers.actions.entries import (
    EntryInput,
    add_entry,
    change_entry,
    remove_entry,
    restore_entry,
)
from taizhang.domain.registers.calculation import load_states
from taizhang.domain.registers.definitions import RegisterDefinition
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.references import find_names
from taizhang.domain.registers.rights import Rights, not_yours
from taizhang.domain.registers.values import ValuesRefused
from taizhang.kernel.errors import Refused
from taizhang.kernel.ids import uuid7
from taizhang.web.registers.forms import EntryForm, ValuesForm
from taizhang.web.registers.log_cards import list_logs
from taizhang.web.registers.lookups import (
    REVIEW,
    VIEW,
    WRITE,
    find_waiting_entries,
    get_entry,
    get_register,
    note_look,
    require_keepers,
)
from taizhang.web.registers.showing import (
    build_initial,
    explain_missing,
    find_entry_names,
    list_values,
    show_masked,
    show_value,
)
from taizhang.web.registers.step_card import StepCard
from taizhang.web.ui.forms import add_refusal
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest, page, render_page


@page(VIEW)
def entry_page(request: PageRequest, key: UUID) -> HttpResponse:
    """Show an entry with its light, its next step, its steps and its logs."""
    return render_entry(request, get_entry(request, key))


def render_entry(request: PageRequest, entry: Entry, **forms: Any) -> HttpResponse:
    """Render the page of an entry; `forms` are those that were refused."""
    state = load_states([entry], request.on)[0]
    definition, account, today = state.definition, request.account, request.today
    note_look(request, [entry])
    may_write = entry.removed_at is None and policy.may(account, WRITE, entry.organization_id, on=today)
    may_write = may_write and request.on == today
    show = partial(
        show_masked if definition.sensitive else show_value, lang=request.lang, names=find_entry_names(state)
    )
    context = {
        "entry": entry,
        "state": state,
        "definition": definition,
        "lang": request.lang,
        "today": request.today,
        "values": [
            (field.label.words(request.lang), show(field, value) or explain_missing(state, field, request.lang))
            for field, value in list_values(state)
        ],
        "shown": show,
        "may_write": may_write,
        "may_review": state.waiting is not None and _may_review(request, entry),
        "steps": StepCard(request, state, may_write=may_write, refused=forms.get("step")),
        "logs": list_logs(request, state, forms),
    }
    return render_page(request, "registers/entry.html", context, status=422 if forms else 200)


def _may_review(request: PageRequest, entry: Entry) -> bool:
    """Whether the step that waits is one that the reader may confirm."""
    may = policy.may(request.account, REVIEW, entry.organization_id, on=request.today)
    return may and find_waiting_entries(request).filter(pk=entry.pk).exists()


def _find_others_fields(
    request: PageRequest, definition: RegisterDefinition, keepers: Sequence[tuple[str, str]]
) -> dict[str, str]:
    """Return the fields that the reader fills in for none of these organisations, and who does."""
    fillers = [(field, field.filled_by) for field in definition.typed_fields.values() if field.filled_by]
    if not fillers:
        return {}
    keys = list(Organization.objects.filter(code__in=[code for code, _name in keepers]).values_list("pk", flat=True))
    rights = Rights.of(request.by, keys, request.account)
    others = ((field, filler) for field, filler in fillers if not any(rights.may_fill(filler, key) for key in keys))
    return {field.code: not_yours(field.label, filler).sentence(_) for field, filler in others}


def _lock(request: PageRequest, entry: Entry) -> dict[str, str]:
    """Return the fields of an entry that the reader cannot change, and why."""
    locked = find_locked_fields(load_states([entry], request.today), request.by)[entry.pk]
    return {code: refused.sentence(_) for code, refused in locked.items()}


@page(WRITE, methods=("GET", "POST"))
def new_entry(request: PageRequest, code: str) -> HttpResponse:
    """Add an entry."""
    register = get_register(request, code)
    keepers = require_keepers(request, register.definition)
    initial = {"id": uuid7(), "opened_on": request.today, "organization": keepers[0][0]}
    locked = _find_others_fields(request, register.definition, keepers)
    form = EntryForm(register.definition, request.lang, request.POST or None, keepers, initial=initial, locked=locked)
    if request.method == "POST" and form.is_valid():
        organization = Organization.objects.get(code=form.cleaned_data["organization"])
        given = EntryInput(organization, form.values, form.cleaned_data["opened_on"], id=form.cleaned_data["id"])
        try:
            entry = add_entry(register=register, entry=given, by=request.by)
        except ValuesRefused as refused:
            form.refuse(refused)
        except Refused as refused:
            add_refusal(form, refused)
        else:
            show_message(request, _("“%(name)s” has been added.") % {"name": entry.name})
            return see_other(reverse("registers:entry", args=[entry.pk]))
    context = {"form": form, "definition": register.definition, "lang": request.lang, "entry": None}
    return render_page(request, "registers/form.html", context, status=422 if form.errors else 200)


@page(WRITE, methods=("GET", "POST"))
def entry_change(request: PageRequest, key: UUID) -> HttpResponse:
    """Correct the values of an entry."""
    entry = get_entry(request, key, WRITE)
    definition = entry.register.definition
    initial = build_initial(
        entry, request.lang, find_names(definition.typed_fields.values(), [entry.values], request.on)
    )
    form = ValuesForm(
        definition.typed_fields.values(),
        request.lang,
        request.POST or None,
        initial=initial,
        locked=_lock(request, entry),
    )
    if request.method == "POST" and form.is_valid():
        try:
            change_entry(entry=entry, values={code: form.values[code] for code in form.changed_data}, by=request.by)
        except ValuesRefused as refused:
            form.refuse(refused)
        except Refused as refused:
            add_refusal(form, refused)
        else:
            show_message(request, _("Saved."))
            return see_other(reverse("registers:entry", args=[key]))
    context = {"form": form, "definition": definition, "lang": request.lang, "entry": entry}
    return render_page(request, "registers/form.html", context, status=422 if form.errors else 200)


@page(WRITE, methods=("POST",))
def entry_removal(request: PageRequest, key: UUID) -> HttpResponse:
    """Take an entry out of its register."""
    entry = get_entry(request, key, WRITE)
    remove_entry(entry=entry, because=request.POST.get("because", ""), by=request.by)
    undo = reverse("registers:restoring", args=[key])
    show_message(request, _("“%(name)s” has been removed.") % {"name": entry.name}, undo=undo)
    return see_other(reverse("registers:entries", args=[entry.register.code]))


@page(WRITE, methods=("POST",))
def entry_restoring(request: PageRequest, key: UUID) -> HttpResponse:
    """Put an entry back."""
    entry = get_entry(request, key, WRITE)
    restore_entry(entry=entry, by=request.by)
    show_message(request, _("“%(name)s” is back in the register.") % {"name": entry.name})
    return see_other(reverse("registers:entry", args=[key]))
