"""Views that reveal identity and telephone numbers, for one entry or in a workbook, and log who asked and why."""

from uuid import UUID

from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse

from taizhang.domain.orgs.actions.people import MOST_REVEALED
from taizhang.domain.registers.actions.entries.disclosure import reveal_numbers
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Entry, EntryQuerySet
from taizhang.domain.registers.values.written_texts import find_protected
from taizhang.web.orgs.people.forms import DisclosureForm
from taizhang.web.register_lookups import REVEAL, find_visible_entries, get_entry, get_register, log_sealed_list_view
from taizhang.web.registers.entries.decisions import reveal_decisions
from taizhang.web.registers.forms import RevealForm
from taizhang.web.registers.revealing import list_masked_items
from taizhang.web.registers.views.registers import find_listed_entries
from taizhang.web.registers.views.workbook_download import find_layout
from taizhang.web.registers.workbooks.columns import build_columns
from taizhang.web.registers.workbooks.sheets import RegisterWorkbook
from taizhang.web.ui.pages import PageRequest, page
from taizhang.web.ui.shortcuts import catch_refusal, render_form


@page(REVEAL, methods=("GET", "POST"))
def revelation(request: PageRequest, key: UUID) -> HttpResponse:
    """Ask for a reason, and then show one of an entry's masked numbers in full, for this response only."""
    entry = get_entry(request, key, REVEAL)
    request.no_store = True
    items = list_masked_items(reveal_decisions(request, load_states([entry], request.today))[0])
    form = RevealForm(items, request.POST or None)
    back = reverse("registers:entry", args=[key])
    context: dict[str, object] = {"entry": entry, "definition": entry.register.definition, "back": back}
    if form.is_valid():
        item = items[form.cleaned_data["what"]]
        because = form.cleaned_data["because"]
        with catch_refusal(form):
            whole = reveal_numbers(numbers={entry: [(item.field, item.stored)]}, because=because, by=request.by)
            context["revealed"] = [(item.label(), whole[item.stored])]
    return render_form(request, "registers/reveal.html", form, context)


@page(REVEAL, methods=("GET", "POST"))
def disclosure(request: PageRequest, code: str) -> HttpResponseBase:
    """Ask for a reason, and then download the filtered entries as a workbook with unmasked numbers."""
    definition = get_register(request, code).definition
    request.no_store = True
    rows = find_listed_entries(request, definition, find_visible_entries(request, code, REVEAL))
    form = DisclosureForm(request.POST or None)
    if form.is_valid():
        with catch_refusal(form):
            return _write_workbook(request, definition, rows, form.cleaned_data["because"])
    back = reverse("registers:entries", args=[code], query=request.GET)
    context = {"entry": None, "definition": definition, "count": rows.count(), "back": back}
    return render_form(request, "registers/reveal.html", form, context)


def _write_workbook(
    request: PageRequest, definition: RegisterDefinition, rows: EntryQuerySet, because: str
) -> HttpResponseBase:
    """Return a workbook of the entries `rows` with their identity and telephone numbers unmasked.

    Only numbers that have a column in the workbook's layout are revealed.
    """
    layout = find_layout(request, definition)
    fields = [column.field for column in build_columns(definition, layout, request.on) if column.field]
    entries: list[Entry] = list(rows[: MOST_REVEALED + 1])
    numbers = {entry: [(field, find_protected(field, entry.values)) for field in fields] for entry in entries}
    whole = reveal_numbers(numbers=numbers, because=because, by=request.by)
    log_sealed_list_view(request, definition.code, rows)
    return RegisterWorkbook(definition, layout, request.on, whole, request).respond(rows)
