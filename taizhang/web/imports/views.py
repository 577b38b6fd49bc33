"""Upload files, preview what they would change, and apply or cancel the import."""

import tempfile
from http import HTTPStatus
from typing import Any
from uuid import UUID

from django.http import FileResponse, HttpResponse, HttpResponseBase, HttpResponseRedirect
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.actions.import_runs import apply_in_background, get_import_kind
from taizhang.domain.orgs.actions.imports import can_undo, undo_import
from taizhang.domain.orgs.imports import storage, workbooks
from taizhang.domain.orgs.imports.storage import pack_files
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.files import file_name
from taizhang.web.imports.forms import UploadForm
from taizhang.web.imports.labels import kind_label, state_badge
from taizhang.web.imports.lists import FAULTS, LISTING
from taizhang.web.imports.lookups import get_import, get_own_import, import_rights, visible_imports
from taizhang.web.imports.shown import (
    count_changes,
    count_written,
    leave_out_repeated,
    read_stored,
    show_questions,
    show_sums,
    show_tables,
)
from taizhang.web.registers.destinations import describe_destination
from taizhang.web.registers.previews import note_preview
from taizhang.web.ui.http import show_message
from taizhang.web.ui.lists.exports import XLSX_TYPE
from taizhang.web.ui.lists.filters import Filter
from taizhang.web.ui.lists.views import render_list
from taizhang.web.ui.pages import PageRequest, page, render_page

TEMPLATES = {
    "organization": _("List of organisations"),
    "member": _("Roster of members"),
    "post": _("List of secretaries"),
}

MOST_FAULTS = 100  # on the page; the corrections workbook has all
STATES = {
    ImportState.PREVIEWED: "waiting",
    ImportState.APPLYING: "running",
    ImportState.APPLIED: "done",
    ImportState.FAILED: "failed",
    ImportState.CANCELLED: "cancelled",
    ImportState.UNDONE: "undone",
}


def show_imports(request: PageRequest, form: UploadForm, status: int = 200) -> HttpResponseBase:
    """Render the page of all imports with the form to upload another."""
    filters = Filter.from_query(request.GET)
    paper = policy.may(request.account, Permission.PAPER_ENTER, on=request.today)
    context = {"templates": TEMPLATES, "form": form, "word": state_badge, "may_enter_paper": paper}
    response = render_list(request, LISTING, filters, visible_imports(request), context=context)
    response.status_code = status if response.status_code == HTTPStatus.OK else response.status_code
    return response


def show_import(request: PageRequest, run: ImportRun) -> dict[str, Any]:
    """Build the page of one import."""
    note_preview(request, run)
    stored = read_stored(run)
    tables = show_tables(stored["tables"])
    return {
        "run": run,
        "kind": kind_label(run),
        "destination": describe_destination(request, run, tables),
        "state": STATES[ImportState(run.state)],
        "word": state_badge(run, len(run.refused)),
        "own": run.offered_by_id == request.account.person_id,
        "notes": leave_out_repeated(stored["notes"], tables),
        "tables": tables,
        "counts": count_changes(run, tables),
        "sums": show_sums(tables),
        "fault_columns": FAULTS if any(fault.get("sheet") for fault in run.refused) else FAULTS[1:],
        "faults": run.refused[:MOST_FAULTS],
        "fault_count": len(run.refused),
        "wrong_rows": len({(fault.get("sheet"), fault["row"]) for fault in run.refused}),
        "questions": show_questions(run, stored),
        "open_questions": len(run.open_questions),
        **count_written(run),
        "can_undo": can_undo(run, request.by.at),
    }


@page(Permission.IMPORTS_RUN, methods=("GET", "POST"))
def imports(request: PageRequest) -> HttpResponseBase:
    """List the imports so far; read and show a file sent here before anything is written."""
    form = UploadForm(request.POST or None, request.FILES or None)
    if request.method != "POST":
        return show_imports(request, UploadForm())
    if not form.is_valid():
        return show_imports(request, form, status=422)
    kind, files = form.cleaned_data["kind"], form.cleaned_data["file"]
    if kind == "district" or len(files) > 1:
        kind, file = "district", pack_files([(file.name, file) for file in files])
    else:
        file = files[0]
    name = "、".join(file.name for file in files)
    preview = import_runs.preview(kind=kind, file=file, name=name, **import_rights(request))
    return _to(preview.run)


@page(Permission.IMPORTS_RUN)
def one(request: PageRequest, key: UUID) -> HttpResponse:
    """Show one import: what it would do, its progress, or its result."""
    run = import_runs.settle(run=get_import(request, key), by=request.by)
    return render_page(request, "imports/run.html", show_import(request, run))


@page(Permission.IMPORTS_RUN)
def progress(request: PageRequest, key: UUID) -> HttpResponse:
    """Show the progress of an import, asked every second; once it has ended, reload its page."""
    run = import_runs.settle(run=get_import(request, key), by=request.by)
    if STATES[ImportState(run.state)] != "running":
        return HttpResponse(headers={"HX-Redirect": reverse("imports_one", args=[run.pk])})
    return render_page(request, "imports/progress.html", {"run": run})


@page(Permission.IMPORTS_RUN, methods=("POST",))
def answers(request: PageRequest, key: UUID) -> HttpResponse:
    """Read the files again with the answers to what was unclear."""
    run = get_own_import(request, key)
    given_answers = {request.POST.get("key", ""): request.POST.get("answer", "")}
    import_runs.answer(run=run, answers=given_answers, **import_rights(request))
    return _to(run)


@page(Permission.IMPORTS_RUN, methods=("POST",))
def application(request: PageRequest, key: UUID) -> HttpResponse:
    """Begin to apply an import."""
    run = get_own_import(request, key)
    apply_in_background(run=run, **import_rights(request))
    return _to(run)


@page(Permission.IMPORTS_RUN, methods=("POST",))
def cancellation(request: PageRequest, key: UUID) -> HttpResponse:
    """Give an import up."""
    run = import_runs.cancel(run=get_own_import(request, key), by=request.by)
    show_message(
        request, gettext("The import of “%(file)s” has been cancelled. Nothing was imported.") % {"file": run.file_name}
    )
    return HttpResponseRedirect(reverse("imports"))


@page(Permission.IMPORTS_RUN, methods=("POST",))
def undoing(request: PageRequest, key: UUID) -> HttpResponse:
    """Undo a whole import."""
    run = undo_import(run=get_own_import(request, key), by=request.by)
    show_message(request, gettext("The import of “%(file)s” has been undone.") % {"file": run.file_name})
    return _to(run)


@page(Permission.IMPORTS_RUN)
def corrections(request: PageRequest, key: UUID) -> FileResponse:
    """Return the uploaded rows with their errors, to the person who uploaded them."""
    run = get_own_import(request, key)
    path, tables = storage.stored(run), get_import_kind(run.kind).tables
    file = tempfile.TemporaryFile()  # noqa: SIM115  # FileResponse closes it once it is sent
    workbooks.corrections(run, file, tables(path, run.answers) if tables else None)
    file.seek(0)
    first, *others = run.file_name.split("、")
    named = gettext("%(file)s and %(count)s more") if others else "%(file)s"
    sent = named % {"file": first.rpartition(".")[0] or first, "count": len(others)}
    name = file_name(gettext("Corrections to %(file)s") % {"file": sent} + ".xlsx")
    return FileResponse(file, as_attachment=True, filename=name, content_type=XLSX_TYPE)


@page(Permission.IMPORTS_RUN)
def template(request: PageRequest) -> FileResponse:
    """Return an empty list with its headings: a roster, or what ?about= names."""
    about = request.GET.get("about", "member")
    if about not in TEMPLATES:
        raise Refused(
            N_("This template does not exist."), N_("Choose one on the imports page."), code="imports.unknown"
        )
    file = tempfile.TemporaryFile()  # noqa: SIM115  # FileResponse closes it once it is sent
    workbooks.template(file, about)
    file.seek(0)
    return FileResponse(file, as_attachment=True, filename=f"{TEMPLATES[about]}.xlsx", content_type=XLSX_TYPE)


def _to(run: ImportRun) -> HttpResponse:
    return HttpResponseRedirect(reverse("imports_one", args=[run.pk]))
