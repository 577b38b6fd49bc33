"""Create, edit, publish and delete drafts of schemes."""

from __future__ import annotations

from datetime import date
from typing import Any
from uuid import UUID

from django.core.files.uploadedfile import UploadedFile
from django.http import HttpResponse
from django.utils.dateparse import parse_datetime
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.actions.schemes import (
    create_draft,
    delete_draft,
    find_drafts,
    publish_scheme,
    save_draft,
)
from taizhang.domain.assessments.models import SchemeDraft, SchemeVersion
from taizhang.domain.assessments.schemefile.file import SchemeFile, SchemeRefused
from taizhang.domain.assessments.schemes import find_main_version, list_unjudged_periods
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.files import decode_text
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.web.schemes import content as outline
from taizhang.web.schemes import labels
from taizhang.web.schemes.content import (
    Content,
    check_draft,
    list_measures,
    order_bands,
    parse_upload,
    read_draft,
    remove_entry,
)
from taizhang.web.schemes.editing import DraftEdit
from taizhang.web.schemes.effects import find_effect
from taizhang.web.schemes.sheet import Sheet, add_part, compare_contents
from taizhang.web.schemes.views.versions import find_version, read_shipped_scheme, scheme_file_response
from taizhang.web.ui.editing import edits
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest, page, render_page
from taizhang.web.ui.shortcuts import first_or_refuse

PUBLISH = Permission.SCHEMES_PUBLISH
LARGEST_FILE = 1_000_000  # bytes of a scheme file
SESSION_KEY = "scheme_draft_before"  # what a draft was before its last part was taken out, or before it was thrown away
MOST_START_DAYS = 4  # first days offered


@page(PUBLISH, methods=("POST",))
def draft_create(request: PageRequest) -> HttpResponse:
    """Create a draft: from the content of a version beside it, or from an uploaded file."""
    upload, name = request.FILES.get("file"), request.POST.get("shipped", "")
    if upload is not None:
        return _draft_from_upload(request, upload)
    if name:
        return _draft_from_file(request, parse_upload(read_shipped_scheme(name), name))
    base = find_version(request.POST.get("code", ""), _parse_number(request.POST.get("version", "")))
    content = {**order_bands(base.content), "version": next_version_number(base.code)}
    draft = create_draft(content=content, base=base, person=request.account.person, at=request.by.at)
    return see_other(f"/schemes/drafts/{draft.pk}/")


@page(PUBLISH)
def draft_file(request: PageRequest, key: UUID) -> HttpResponse:
    """Return the draft as a file."""
    draft = find_own_draft(request, key)
    return scheme_file_response(draft.content, f"{draft}-draft")


@page(PUBLISH, methods=("POST",))
def draft_removal(request: PageRequest, key: UUID) -> HttpResponse:
    """Throw a draft away; undo brings it back as it was."""
    draft = find_own_draft(request, key)
    remember_draft(request, draft)
    delete_draft(draft=draft, person=request.account.person)
    show_message(request, gettext("The draft has been deleted."), undo=f"/schemes/drafts/{key}/restoration/")
    return see_other("/schemes/")


@page(PUBLISH, methods=("POST",))
def draft_restoration(request: PageRequest, key: UUID) -> HttpResponse:
    """Bring a draft back to what it was before the last removal."""
    stored = request.session.get(SESSION_KEY) or {}
    if stored.get("id") != str(key):
        raise _unknown_draft()
    person, draft = request.account.person, find_drafts(request.account.person).filter(pk=key).first()
    if draft is not None:
        save_draft(draft=draft, content=stored["content"], person=person, at=request.by.at)
    else:
        base = SchemeVersion.objects.filter(pk=stored["base"]).first() if stored["base"] else None
        at = parse_datetime(stored["at"]) or request.by.at
        create_draft(content=stored["content"], base=base, person=person, at=at, id=key)
    del request.session[SESSION_KEY]
    show_message(request, gettext("The draft has been restored to its previous state."))
    return see_other(f"/schemes/drafts/{key}/")


def remember_draft(request: PageRequest, draft: SchemeDraft) -> None:
    """Keep what a draft is now, so that the next step can be undone."""
    base = str(draft.base_id) if draft.base_id else ""
    state: dict[str, Any] = {"id": str(draft.pk), "base": base, "content": draft.content}
    request.session[SESSION_KEY] = {**state, "at": draft.updated_at.isoformat()}


def find_own_draft(request: PageRequest, key: UUID) -> SchemeDraft:
    """Find the user's draft; else 404."""
    return first_or_refuse(find_drafts(request.account.person).filter(pk=key), _unknown_draft())


def find_base_version(draft: SchemeDraft, today: date) -> SchemeVersion | None:
    """Find the version beside which a draft is shown: that of its kind in force, else the one it came from."""
    kind = str(draft.content.get("period", ""))
    overlay = bool(draft.content.get("overlay"))
    ruling = None if overlay else find_main_version(kind, today)
    return ruling or draft.base


def _draft_from_upload(request: PageRequest, upload: UploadedFile[Any]) -> HttpResponse:
    """Create a draft from an uploaded file; its problems are listed line by line."""
    if upload.size is None or upload.size > LARGEST_FILE:
        raise Refused(
            N_("The file is {size} kB. A scheme file can be up to {limit} kB."),
            N_("Check that the file is a scheme file."),
            code="schemes.size",
            size=(upload.size or 0) // 1000,
            limit=LARGEST_FILE // 1000,
        )
    name = upload.name or ""
    try:
        read = parse_upload(_decode(upload.read()), name)
    except SchemeRefused as refused:
        problems = [
            {"line": problem.line or "", "path": problem.path, "sentence": problem.refused.sentence(gettext)}
            for problem in refused.problems
        ]
        return render_page(request, "schemes/check.html", {"name": name, "problems": problems}, status=422)
    show_message(request, gettext("The file is valid and has been saved as your draft."))
    return _draft_from_file(request, read)


def _draft_from_file(request: PageRequest, read: SchemeFile) -> HttpResponse:
    """Create a draft from a parsed file, beside the last version of its code."""
    base = SchemeVersion.objects.filter(code=read.code).order_by("-version").first()
    draft = create_draft(content=order_bands(read.content), base=base, person=request.account.person, at=request.by.at)
    return see_other(f"/schemes/drafts/{draft.pk}/")


def _decode(raw: bytes) -> str:
    text = decode_text(raw)
    if text is None:
        raise Refused(N_("This is not a text file."), N_("Check that it is the right file."), code="schemes.encoding")
    return text


def _parse_number(text: str) -> int:
    return int(text) if text.isdecimal() and len(text) < 6 else 0


def next_version_number(code: str) -> int:
    """Return the number that follows the last published version."""
    last = SchemeVersion.objects.filter(code=code).order_by("-version").values_list("version", flat=True).first()
    return (last or 0) + 1


def _unknown_draft() -> Refused:
    return Refused(
        N_("You do not have this scheme draft."),
        N_("Start a new draft from the list of schemes. This one may have been published or deleted."),
        code="schemes.draft.unknown",
    )


@page(PUBLISH, methods=("GET", "POST"))
@edits
def draft_edit(request: PageRequest, key: UUID) -> HttpResponse:
    """Show the editor of a draft; on POST save it, add a part or remove one."""
    draft = find_own_draft(request, key)
    editor = DraftEdit(request, draft.content)
    if request.method == "POST" and editor.is_settled:
        return _save_typed(request, draft, editor)
    draft.content = editor.content
    context = _editor_context(request, draft) | {"editor": editor}
    return render_page(request, "schemes/editor.html", context, status=200 if editor.is_settled else 422)


@page(PUBLISH, methods=("POST",))
@edits
def draft_effect(request: PageRequest, key: UUID) -> HttpResponse:
    """Save the input and return what it would change, beside the editor."""
    scheme_draft = find_own_draft(request, key)
    editor = DraftEdit(request, scheme_draft.content)
    if not editor.is_settled:
        return render_page(request, "schemes/effect.html", {"unsettled": True}, status=422)
    draft = save_draft(
        draft=scheme_draft, content=order_bands(editor.content), person=request.account.person, at=request.by.at
    )
    return render_page(request, "schemes/effect.html", _editor_context(request, draft))


def _save_typed(request: PageRequest, draft: SchemeDraft, editor: DraftEdit) -> HttpResponse:
    content, message, undo = editor.content, gettext("The draft is saved."), ""
    draft_url = f"/schemes/drafts/{draft.pk}/"
    if "remove" in request.POST:
        draft.content = order_bands(content)
        remember_draft(request, draft)
        content = remove_entry(content, editor.locate(request.POST["remove"]))
        message, undo = gettext("The part has been removed from the draft."), f"{draft_url}restoration/"
    elif "add" in request.POST:
        content = add_part(content, editor.locate(request.POST["add"]), editor.read_new_part(request.POST["add"]))
        message = gettext("The part has been added to the draft.")
    save_draft(draft=draft, content=order_bands(content), person=request.account.person, at=request.by.at)
    show_message(request, message, undo=undo)
    return see_other(f"{draft_url}what-if/" if "what_if" in request.POST else draft_url)


def _editor_context(request: PageRequest, draft: SchemeDraft) -> dict[str, Any]:
    """Build the editor beside today's version, and what the draft would change if it is valid."""
    base, (scheme, wrong) = find_base_version(draft, request.today), check_draft(draft.content)
    today: Content = base.content if base else {}
    sheet = Sheet(draft.content, today, wrong)
    context: dict[str, Any] = {"draft": draft, "base": base, "sheet": sheet, "problems": sheet.told}
    context |= {"measures": list_measures(draft.content), "words": labels}
    context["effect"] = find_effect(request, scheme, base) if scheme else None
    return {**context, "outline": outline}


@page(PUBLISH, methods=("GET", "POST"))
def draft_publication(request: PageRequest, key: UUID) -> HttpResponse:
    """Choose from when a draft judges, see what it changes, publish it."""
    draft, refused = find_own_draft(request, key), ""
    if request.method == "POST":
        try:
            return _publish_draft(request, draft)
        except Refused as refusal:
            refused = refusal.sentence(gettext)
    return render_page(
        request,
        "schemes/publication.html",
        _publication_context(request, draft, refused),
        status=422 if refused else 200,
    )


def _publish_draft(request: PageRequest, draft: SchemeDraft) -> HttpResponse:
    content = {**draft.content, "valid_from": request.POST.get("valid_from", "")}
    content["version"] = next_version_number(str(draft.content.get("scheme", "")))
    version = publish_scheme(scheme_file=read_draft(content), by=request.by)
    delete_draft(draft=draft, person=request.account.person)
    show_message(
        request,
        gettext("%(scheme)s has been published. It applies to assessment periods from %(day)s.")
        % {"scheme": version, "day": format_day(version.valid_from)},
    )
    return see_other(f"/schemes/{version.code}/{version.version}/")


def _publication_context(request: PageRequest, draft: SchemeDraft, refused: str) -> dict[str, Any]:
    base, (scheme, wrong) = find_base_version(draft, request.today), check_draft(draft.content)
    context: dict[str, Any] = {"draft": draft, "base": base, "scheme": scheme, "problems": wrong, "refused": refused}
    context["differences"] = compare_contents(base.content if base else {}, draft.content)
    context["effect"] = find_effect(request, scheme, base) if scheme else None
    context["starts"] = list_start_days(scheme, request.today) if scheme else []
    proposed = _propose_start(scheme, request.today).isoformat() if scheme else ""
    context["chosen"] = request.POST.get("valid_from") or proposed
    return {**context, "words": labels}


def _propose_start(scheme: SchemeFile, today: date) -> date:
    """Return the first day of the current period if it has no scheme yet, else of the next."""
    current = Period.containing(today, Kind(scheme.period))
    return (current if current in list_unjudged_periods(scheme, today) else current.next).first


def list_start_days(scheme: SchemeFile, today: date) -> list[tuple[str, str]]:
    """List the first days of the periods that it could judge: those without a scheme so far, and the coming ones."""
    periods = [Period.containing(today, Kind(scheme.period)).next]
    while len(periods) < MOST_START_DAYS:
        periods.append(periods[-1].next)
    periods = [*list_unjudged_periods(scheme, today), *periods]
    return [(period.first.isoformat(), f"{in_words(period)} · {format_day(period.first)}") for period in periods]
