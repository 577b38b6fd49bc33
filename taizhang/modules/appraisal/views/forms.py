"""Show a form on a page of its own, and run its action."""

from collections.abc import Callable

from django import forms
from django.http import HttpResponse

from taizhang.web.ui.http import see_other
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.shortcuts import catch_refusal, render_form


def handle_form(
    request: PageRequest, form: forms.Form, save: Callable[[], str], template: str = "form", **context: object
) -> HttpResponse:
    """Save a valid form and go to the address that `save` returns; else show the form, with a refusal beside it."""
    if form.is_valid():
        with catch_refusal(form):
            return see_other(save())
    return render_form(request, f"appraisal/{template}.html", form, context)
