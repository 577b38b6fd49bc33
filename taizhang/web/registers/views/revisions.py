"""Change the name, columns, steps and lights of a register on its own page."""

import re

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.registers.actions.revising import revise_register, undo_revision
from taizhang.domain.registers.drafting.revisions import Revision
from taizhang.domain.registers.models import Register
from taizhang.web.registers.lookups import PUBLISH, get_register
from taizhang.web.registers.revision_forms import RevisionForm
from taizhang.web.ui.editing import edits, merge_form
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest, page
from taizhang.web.ui.shortcuts import catch_refusal, render_form

VERSION = re.compile(r"^version:\s*\d+", re.MULTILINE)


@page(PUBLISH, methods=("GET", "POST"))
@edits
def revision(request: PageRequest, code: str) -> HttpResponse:
    """Show the settings of a register, and publish what is changed as its next version."""
    register = get_register(request, code)
    form = RevisionForm(Revision(register.definition), request.today, request.POST or None)
    merge_form(request, form, register, skip=form.new_names)
    if request.method == "POST" and form.is_valid():
        with catch_refusal(form):
            return _report(request, register, revise_register(revision=form.revise(), by=request.by))
    text = VERSION.sub(f"version: {register.version + 1}", register.text, count=1)
    context = {"register": register, "definition": register.definition, "text": text}
    return render_form(request, "registers/settings.html", form, context)


def _report(request: PageRequest, earlier: Register, register: Register) -> HttpResponse:
    if register == earlier:
        show_message(request, gettext("Nothing was changed."))
    else:
        undo = reverse("registers:settings_undoing", args=[register.code, register.version])
        show_message(request, gettext("The settings are saved and apply to all entries."), undo=undo)
    return see_other(reverse("registers:settings", args=[register.code]))


@page(PUBLISH, methods=("POST",))
def revision_undoing(request: PageRequest, code: str, version: int) -> HttpResponse:
    """Take back the latest change of the settings."""
    undo_revision(code=get_register(request, code).code, version=version, by=request.by)
    show_message(request, gettext("The change of its settings was undone."))
    return see_other(reverse("registers:settings", args=[code]))
