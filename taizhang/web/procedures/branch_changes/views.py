"""Open the usual form for a change of a branch, filled in from the approved request, and make that change."""

from typing import Any
from uuid import UUID

from django import forms
from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.language import in_words, join_sentences
from taizhang.core.reasons import GENERAL_REASON
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.people.namesakes import distinct_names
from taizhang.domain.procedures.branch_changes.actions import NewBranch, make_branch_change
from taizhang.domain.procedures.branch_changes.posts import describe_ended_posts, list_ended_posts
from taizhang.domain.procedures.branch_changes.requests import BranchChange, ChangeRequest, require_request
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.definitions.branch_changes import CHANGED
from taizhang.domain.registers.steps.rules import require_possible
from taizhang.kernel.ids import uuid7
from taizhang.web.access.staffing.forms import SecretaryForm
from taizhang.web.orgs.changes import FormData, describe_closure, describe_merger
from taizhang.web.orgs.forms import DatedForm, FormPage, FoundingForm, SplitForm, handle_form
from taizhang.web.register_lookups import WRITE, get_entry
from taizhang.web.ui.pages import PageRequest, page


@page(Permission.ORGS_EDIT, methods=("GET", "POST"))
def change(request: PageRequest, key: UUID) -> HttpResponse:
    """Show and process the form that makes the change which was approved in the entry `key`."""
    entry = get_entry(request, key, WRITE)
    [state] = load_states([entry], request.today)
    title = in_words(require_possible(state, CHANGED).label)
    asked = require_request(state)
    because = GENERAL_REASON.abridge(" ".join(str(entry.values.get("reason", "")).split()))

    def act(form_data: FormData) -> str:
        new = _read_new_branch(form_data)
        make_branch_change(
            entry=entry, on=form_data["on"], because=form_data.get("because", ""), new=new, by=request.by
        )
        return gettext("The change has been made. Its report for the record can now be printed.")

    back = reverse("registers:entry", args=[key])
    register = (in_words(state.definition.title), reverse("registers:entries", args=[entry.register_code]))
    form_page = FormPage(
        title=title,
        lead=_describe(asked),
        button=in_words(state.definition.fields["change"].options[asked.change]),
        back=back,
        act=act,
        trail=[register, (entry.name, back), (title, None)],
        danger=asked.change in (BranchChange.MERGER, BranchChange.CLOSURE),
    )
    form = _build_form(request, asked)
    form.initial.update(because=because, on=request.today)
    return handle_form(request, form, form_page)


def _build_form(request: PageRequest, asked: ChangeRequest) -> forms.Form:
    """Build the form that makes such a change directly, with the approved values filled in and locked."""
    data = request.POST or None
    place = asked.place
    match asked.change:
        case BranchChange.FOUNDING:
            form: forms.Form = FoundingForm(
                data, under=place, initial={"kind": Kind.BRANCH, "category": place.category}
            )
            form.fields["kind"].choices = [(kind.value, kind.label) for kind in BRANCHES]  # type: ignore[attr-defined]
            form.fields["on"] = form.fields.pop("founded_on")
            form.order_fields(["name", "code", "short_name", "kind", "category", "on"])
            return _lock(form, id=uuid7(), name=asked.new_name)
        case BranchChange.SPLIT:
            members = [(str(key), name) for key, name in distinct_names(asked.people).items()]
            form = SplitForm(data, request, place, members=members)
            form.order_fields(["name", "people"])
            return _lock(form, id=uuid7(), name=asked.new_name, people=[key for key, _name in members])
        case BranchChange.APPOINTMENT:
            form = SecretaryForm(data, request)
            form.fields["person"] = forms.CharField(label=form.fields["person"].label)
            return _lock(form, person=asked.people[0].name)
    return DatedForm(data, request, place)


def _lock(form: forms.Form, **values: Any) -> forms.Form:
    """Fill in `values`, which the reply has decided, and make their inputs read-only."""
    form.initial.update(values)
    for name in values:
        form.fields[name].disabled = True
    return form


def _read_new_branch(form_data: FormData) -> NewBranch:
    kind = form_data.get("kind")
    category = form_data.get("category")
    return NewBranch(
        code=form_data.get("code", ""),
        short_name=form_data.get("short_name", ""),
        kind=Kind(kind) if kind else None,
        category=Category(category) if category else None,
    )


def _describe(asked: ChangeRequest) -> str:
    """Say what making the change today would do."""
    place = asked.place
    if asked.change is BranchChange.MERGER and asked.into:
        return describe_merger(place, {"on": asked.on, "into": asked.into.organization})
    if asked.change is BranchChange.CLOSURE:
        return describe_closure(place, {"on": asked.on})
    origin = gettext("Filled in from the approved request of %(name)s.") % {"name": place.name}
    return join_sentences(origin, describe_ended_posts(list_ended_posts(asked, asked.on), place.name))
