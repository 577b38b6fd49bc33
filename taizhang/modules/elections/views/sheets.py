"""What the forms of an election share: saving, and the way back to its page."""

from collections.abc import Callable
from typing import Any
from uuid import UUID

from django import forms
from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.modules.elections import wording
from taizhang.modules.elections.proceedings import Proceedings
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.shortcuts import catch_refusal, render_form


def return_to_election(request: PageRequest, key: UUID, message: str = "", undo: str = "") -> HttpResponse:
    """Redirect to an election's page; `undo` is the name of the address that takes the act back."""
    show_message(request, message or gettext("Saved."), undo=undo and reverse(f"elections:{undo}", args=[key]))
    return see_other(reverse("elections:election", args=[key]))


def try_saving(form: forms.Form, save: Callable[[], object]) -> bool:
    """Save a valid form; a refusal is added to it, so that nothing typed is lost."""
    if form.is_valid():
        with catch_refusal(form):
            save()
            return True
    return False


def render_sheet(
    request: PageRequest, name: str, proceedings: Proceedings, form: forms.Form, **more: object
) -> HttpResponse:
    """Render one of the forms of an election."""
    context = {"proceedings": proceedings, "wording": wording, **more}
    return render_form(request, f"elections/{name}.html", form, context)


def get_data(request: PageRequest) -> Any:
    """Return what was posted, even if that is nothing: a roll with everybody present has no values."""
    return request.POST if request.method == "POST" else None
