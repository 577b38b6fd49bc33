"""Helpers that many views share: show a refusal on a form, render a form, read a yes-or-no field, and fetch a row."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from django.db.models import Model, QuerySet
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse

from taizhang.kernel.errors import N_, Refused
from taizhang.web.ui.forms import add_refusal
from taizhang.web.ui.http import UNPROCESSABLE
from taizhang.web.ui.pages import render_page


@contextmanager
def catch_refusal(form: BaseForm, field: str | None = None) -> Iterator[None]:
    """Run a block that calls an action, and turn a refusal into an error of the form or of one of its fields.

    A refusal ends the block, and the view continues after it, usually to show the form again::

        if form.is_valid():
            with catch_refusal(form):
                create_group(**form.cleaned_data, by=request.by)
                return see_other(reverse("supervision:groups"))
        return render_form(request, "inspections/supervision/group.html", form)

    The block is not a transaction: a refusal does not undo an earlier action in the same block.
    """
    try:
        yield
    except Refused as refusal:
        add_refusal(form, refusal, field)


def render_form(
    request: HttpRequest, template: str, form: BaseForm, context: Mapping[str, object] | None = None
) -> HttpResponse:
    """Render a page whose template receives the form as `form`, with status 422 if the form has errors."""
    status = UNPROCESSABLE if form.errors else 200
    return render_page(request, template, {"form": form, **(context or {})}, status=status)


def read_decision(request: HttpRequest, name: str, *, yes: str = "1", no: str = "0") -> bool:
    """Return whether the POST field `name` equals `yes`. Refuse if it is neither `yes` nor `no`."""
    answer = request.POST.get(name)
    if answer not in (yes, no):
        raise Refused(
            N_("The form did not say what you decided, so nothing was changed."),
            N_("Choose one of the two answers, and submit it again."),
            code="web.decision",
        )
    return answer == yes


def first_or_refuse[Row: Model](rows: QuerySet[Row], refusal: Refused) -> Row:
    """Return the first row of a queryset, or raise `refusal` if there is none.

    A refusal whose code ends in ".unknown" results in status 404. Unlike Django's `get_object_or_404`, this gives the
    user or API client an explanation, a remedy and an error code.
    """
    row = rows.first()
    if row is None:
        raise refusal
    return row
