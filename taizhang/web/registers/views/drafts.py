"""Show the register that a workbook would become, and make it."""

from collections.abc import Mapping, Sequence
from datetime import date
from uuid import UUID

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext, ngettext

from taizhang.domain.orgs.imports import storage
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.drafting.conversion import RowsRefused, convert_workbook
from taizhang.domain.registers.drafting.drafts import Draft, draft_register
from taizhang.domain.registers.drafting.writing import write_definition
from taizhang.domain.registers.reader.files import RegisterFileRefused, parse_definition
from taizhang.domain.registers.repetition import find_hints
from taizhang.kernel.errors import Refused
from taizhang.web.imports.lookups import get_own_import, import_rights
from taizhang.web.registers.draft_forms import DraftForm
from taizhang.web.registers.lookups import PUBLISH, find_keepers
from taizhang.web.ui.forms import add_refusal
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest, page
from taizhang.web.ui.shortcuts import render_form


@page(PUBLISH, methods=("GET", "POST"))
def draft(request: PageRequest, key: UUID) -> HttpResponse:
    """Show a workbook with what each column becomes; make the register and take its rows along."""
    run = get_own_import(request, key)
    if run.state != ImportState.PREVIEWED:
        return see_other(reverse("imports_one", args=[run.pk]))
    drafted = draft_register(storage.stored(run), run.file_name, request.today)
    form = DraftForm(drafted, request.today, request.POST or None)
    faults: Sequence[Mapping[str, object]] = ()
    if request.method == "POST" and form.is_valid():
        try:
            return _convert(request, run, form)
        except RowsRefused as refused:
            faults = refused.faults
            add_refusal(form, refused)
        except Refused as refused:
            add_refusal(form, refused)
    context = {"draft": drafted, "run": run, "faults": faults}
    context |= {"text": write_definition(drafted, "", request.today), "hints": _list_hints(drafted, request.today)}
    return render_form(request, "registers/draft.html", form, context)


def _list_hints(drafted: Draft, today: date) -> list[str]:
    """Say which register looks like the same list, and which form asks for it already."""
    text = write_definition(drafted, drafted.title, today)
    try:
        return [hint.sentence(gettext) for hint in find_hints(parse_definition(text.encode(), drafted.title), today)]
    except RegisterFileRefused:  # too many columns: said when the register is made
        return []


def _convert(request: PageRequest, run: ImportRun, form: DraftForm) -> HttpResponse:
    """Make the register; open it, or the page on which its import asks what is unclear."""
    text = write_definition(form.chosen(), form.cleaned_data["document"], request.today, form.cleaned_data["ends_on"])
    definition = parse_definition(text.encode(), gettext("definition"))
    answers = {**answer_for_office(request, definition), "unit": form.cleaned_data.get("unit", "")}
    register = convert_workbook(run=run, definition=definition, answers=answers, **import_rights(request))
    if run.open_questions:
        words = gettext("“%(title)s” is ready. Answer these questions to import its rows.")
        show_message(request, words % {"title": register.title_zh})
        return see_other(reverse("imports_one", args=[run.pk]))
    words = ngettext("“%(title)s” is ready, with %(num)s row.", "“%(title)s” is ready, with %(num)s rows.", run.added)
    show_message(request, words % {"title": register.title_zh, "num": run.added})
    return see_other(reverse("registers:entries", args=[register.code]))


def answer_for_office(request: PageRequest, definition: RegisterDefinition) -> dict[str, str]:
    """Say whose rows are in a workbook: those of the person's own office, whatever units its columns name."""
    keepers = find_keepers(request, definition)
    return {"organization": keepers[0][0] if keepers else "", "keeper": "file"}
