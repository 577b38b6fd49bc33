"""The page that previews a workbook as a new register, and creates that register or submits it for approval."""

from collections.abc import Mapping
from datetime import date
from types import MappingProxyType
from typing import Any
from uuid import UUID

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext, ngettext

from taizhang.core.import_questions import Answers
from taizhang.core.language import join_sentences
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.files import storage
from taizhang.domain.orgs.models import ImportRun, Placement
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.domain.registers.definitions.reader.files import parse_definition
from taizhang.domain.registers.drafting.actions import convert_workbook, submit_draft
from taizhang.domain.registers.drafting.basis import CAP_BASIS, CODE, DOCUMENT, ENDS_ON, TITLE, propose_code
from taizhang.domain.registers.drafting.cost import estimate_run_cost
from taizhang.domain.registers.drafting.ownership import COMMITTEES
from taizhang.domain.registers.drafting.titles import name_list
from taizhang.domain.registers.imports.rows import ISSUER, NEW
from taizhang.domain.registers.versions.repetition import find_hints
from taizhang.domain.registers.versions.submitted_drafts import select_drafts
from taizhang.domain.reviews.models import find_return
from taizhang.kernel.tables.corrections import YES
from taizhang.kernel.workflow import State
from taizhang.web.imports.lookups import get_own_import, import_rights
from taizhang.web.imports.pages import ImportPages
from taizhang.web.imports.register_destinations import may_publish
from taizhang.web.imports.shown import refuse_stale
from taizhang.web.register_lookups import IMPORT, WRITE
from taizhang.web.registers.settings.draft_forms import BasisForm, OverCapBasisForm, ReturnedBasisForm
from taizhang.web.registers.submitted_drafts import FILLER_LABELS, describe_cost
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest, page, within
from taizhang.web.ui.shortcuts import catch_refusal, render_form

ABOUT_ROWS = ("row:", "cell:", "table:", "turn")
NO_OUTLINE = MappingProxyType(  # The outline of a file that has no table.
    {
        "private": (),
        "is_sensitive": True,
        "may_be_open": False,
        "possible_deadlines": (),
        "pictures": (),
        "text": "",
        "fillers": "",
        "possible_owners": (),
    }
)


@page(IMPORT, methods=("GET", "POST"))
def draft(request: PageRequest, key: UUID) -> HttpResponse:
    """Preview the register drafted from an uploaded workbook.

    On POST, create the register and import its rows. A user who may not publish submits it to the district instead.
    """
    run = get_own_import(request, key)
    is_publisher = may_publish(request)
    submission = None if is_publisher else select_drafts().filter(subject_id=key).first()
    if submission and submission.state in (State.SUBMITTED, State.APPROVED):
        return see_other(reverse("registers:draft_review", args=[key]))
    if run.state != ImportState.PREVIEWED:
        return see_other(reverse("imports_one", args=[run.pk]))
    if not run.answers.get(NEW):
        _begin_draft(request, run)
    returned = find_return(submission)
    cost = estimate_run_cost(run, request.today)
    form_class = ReturnedBasisForm if returned else BasisForm
    if is_publisher and cost.over_cap:
        form_class = OverCapBasisForm
    form = form_class(request.today, request.POST or None, _read_initial_basis(run, request.today))
    if request.method == "POST" and form.is_valid():
        with catch_refusal(form):
            return _convert(request, run, form) if is_publisher else _submit(request, run, form)
    stored = storage.remembered(run).get("outline") or {"title": name_list(None, run.file_name)}
    outline = {**NO_OUTLINE, **stored}
    form.initial.setdefault(TITLE, outline["title"])
    # The form asks for the document itself.
    run.questions = [question for question in run.questions if question["key"] != DOCUMENT]
    context = ImportPages().build_context(request, run) | {
        "draft": outline,
        "hints": _list_hints(outline, request.today),
        "cost": describe_cost(cost),
        "filler_labels": FILLER_LABELS,
        "is_publisher": is_publisher,
        "returned": returned,
    }
    return render_form(request, "registers/settings/draft.html", form, context)


def _read_initial_basis(run: ImportRun, today: date) -> dict[str, Any]:
    """Return the title, document and last day with which a draft was submitted before, or else the default last day."""
    texts = {name: run.answers[name] for name in (TITLE, DOCUMENT) if name in run.answers}
    return {**texts, ENDS_ON: run.answers.get(ENDS_ON) or date(today.year, 12, 31)}


def _begin_draft(request: PageRequest, run: ImportRun) -> None:
    """Parse an uploaded workbook again as the basis of a new register, owned by the user's highest office."""
    places = within(request, Placement.objects.filter(kind__in=COMMITTEES), WRITE).order_by("path")
    office = places.values_list("organization__code", flat=True).first() or ""
    reread_workbook(request, run, {NEW: YES, ISSUER: office}, office)


def reread_workbook(request: PageRequest, run: ImportRun, answers: Answers, office: str) -> None:
    """Parse an uploaded workbook again with new import options (`answers`), as a file of `office`.

    A column of organisations decides the owners of the rows only if the register declares it. Of the earlier options,
    only corrections to rows, cells and tables are kept.
    """
    run.answers = {key: answer for key, answer in run.answers.items() if key.startswith(ABOUT_ROWS)}
    import_runs.answer(run=run, answers={**answers, "organization": office, "keeper": "file"}, **import_rights(request))


def _list_hints(outline: Mapping[str, Any], today: date) -> list[str]:
    """Return warnings about existing registers and forms that ask for the same data as the drafted register."""
    if not outline["text"]:
        return []
    definition = parse_definition(outline["complete_text"].encode(), "")
    return [hint.sentence(gettext) for hint in find_hints(definition, today)]


def _read_basis(form: BasisForm) -> dict[str, str]:
    return {name: str(form.cleaned_data[name]) for name in (TITLE, DOCUMENT, ENDS_ON)}


def _submit(request: PageRequest, run: ImportRun, form: BasisForm) -> HttpResponse:
    """Submit the draft to the district office, and redirect to the page on which it waits."""
    refuse_stale(request, run)
    reply = form.cleaned_data.get("reply", "")
    submit_draft(run=run, basis=_read_basis(form), reply=reply, where=import_rights(request)["where"], by=request.by)
    return see_other(reverse("registers:draft_review", args=[run.pk]))


def _convert(request: PageRequest, run: ImportRun, form: BasisForm) -> HttpResponse:
    """Create a register from the uploaded workbook, import its rows, and redirect to its entries."""
    refuse_stale(request, run)
    title = form.cleaned_data[TITLE]
    code = propose_code(form.cleaned_data[TITLE])
    basis = {CODE: code, CAP_BASIS: form.cleaned_data.get(CAP_BASIS, ""), **_read_basis(form)}
    run = convert_workbook(run=run, basis=basis, **import_rights(request))
    added = run.added
    words = ngettext("“%(title)s” is ready, with %(num)s row.", "“%(title)s” is ready, with %(num)s rows.", added)
    show_message(request, join_sentences(words % {"title": title, "num": added}, *run.because.splitlines()))
    return see_other(reverse("registers:entries", args=[code]))
