"""Publish a form that was set up."""

from contextlib import suppress
from dataclasses import fields, replace
from datetime import timedelta
from typing import Any
from uuid import UUID

from django import forms
from django.http import HttpResponse, QueryDict
from django.urls import reverse
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import in_words
from taizhang.domain.access import policy
from taizhang.domain.burden.cost import FormCost
from taizhang.domain.burden.models import CollectionForm, Frequency, Question, Sending
from taizhang.domain.burden.rules import find_issuer_kinds, require_issuer
from taizhang.domain.burden.schedule import list_versions
from taizhang.domain.filling.actions import estimate_publication, find_earlier_version, preview_form, publish_form
from taizhang.domain.filling.days import list_periods
from taizhang.domain.filling.filling import Filling
from taizhang.domain.filling.publishing import (
    AUDIENCES,
    CHILDREN,
    KINDS,
    LONGEST_LABEL,
    PublicationEntry,
    list_typed_columns,
    list_unfilled_columns,
    propose_title,
)
from taizhang.domain.filling.sources.collected import find_incomplete
from taizhang.domain.filling.uploads import Draft
from taizhang.domain.orgs.actions.import_runs import cancel
from taizhang.domain.orgs.kinds import Category
from taizhang.domain.orgs.models import ImportRun
from taizhang.kernel.errors import Refused
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.web.burden import labels
from taizhang.web.burden.forms import SendingForm
from taizhang.web.burden.lookups import ISSUE, find_own_answers, may_issue, unknown_form
from taizhang.web.filling.lookups import get_clerk, get_upload
from taizhang.web.ui.forms import DayField
from taizhang.web.ui.http import refusal_sentence, see_other, show_message
from taizhang.web.ui.pages import PageRequest, page
from taizhang.web.ui.shortcuts import catch_refusal, render_form

USUAL_TIME = timedelta(days=5)  # to answer
TYPES = [(code, label) for code, label in Question.Type.choices if code != Question.Type.CHOICE]


class PublicationForm(SendingForm):
    """The basis, audience and times of a form, and the types of the columns that are typed."""

    title = forms.CharField(label=pgettext_lazy("form", "Title"), max_length=120)
    document = forms.CharField(
        label=_("Basis (document)"),
        max_length=200,
        help_text=_("Enter the document number and title. You cannot collect data without a basis."),
    )
    clause = forms.CharField(label=_("Clause"), max_length=60)
    audience = forms.ChoiceField(label=_("Who fills in the form"), choices=AUDIENCES.items())
    categories = forms.MultipleChoiceField(
        label=_("Organisation categories"), choices=Category.choices, widget=forms.CheckboxSelectMultiple
    )
    period = forms.TypedChoiceField(label=_("Period"), coerce=Period.parse)
    repeats = forms.BooleanField(label=_("Open it again by itself for each further period"), required=False)
    needs_confirmation = forms.BooleanField(label=_("Ask for confirmation even where nothing is typed"), required=False)
    expires_on = DayField(
        label=_("Expires on"),
        required=False,
        help_text=_("Up to one year. By default 30 days after the last day, or next January if it opens again."),
    )

    def __init__(self, data: QueryDict | None, filling: Filling, initial: dict[str, Any]) -> None:
        super().__init__(data, initial=initial)
        periods = dict.fromkeys([Period.parse(initial["period"]), *list_periods(filling.context.clerk.by.on)])
        self.fields["period"].choices = [(str(period), in_words(period)) for period in periods]  # type: ignore[attr-defined]
        self.columns = {}  # for the name of each further field, its part of the entry and the key of its column
        for number, (column, kind) in enumerate(list_typed_columns(filling)):
            place = column.slot.name.rpartition("@")[2].partition(".")[0]
            if place:
                self.columns[f"label-{number}"] = "labels", column.key
                self.fields[f"label-{number}"] = forms.CharField(
                    label=gettext("Name under which {place} is asked for").format(place=place),
                    max_length=LONGEST_LABEL,
                    initial=initial["labels"].get(column.key, column.slot.title),
                )
            if kind != Question.Type.CHOICE:
                self.columns[f"type-{number}"] = "types", column.key
                self.fields[f"type-{number}"] = forms.ChoiceField(
                    label=gettext("Type of {place}").format(place=place) if place else column.title,
                    choices=TYPES,
                    initial=initial["types"].get(column.key, kind),
                )

    def build_entry(self) -> PublicationEntry:
        """Return what was entered; before that, what is proposed."""
        values = self.cleaned_data if self.is_bound else {bound.name: bound.initial for bound in self}
        if not self.is_bound:
            values |= {"period": Period.parse(values["period"]), "document": "-", "clause": "-", "basis": ""}
        for name, (group, key) in self.columns.items():
            values.setdefault(group, {})[key] = values[name]
        return PublicationEntry(
            **{field.name: values[field.name] for field in fields(PublicationEntry) if field.name in values}
        )


def describe_publishing(request: PageRequest, draft: Draft, filling: Filling) -> dict[str, Any]:
    """Return the context of filling/published.html, and whether the user may publish the form."""
    return {
        "may_publish": _issues_for(request, filling)
        and filling.context.office.kind in find_issuer_kinds(request.today),
        "form_id": draft.published,
        "answer": find_own_answers(request).filter(sending__form=draft.published).first() if draft.published else None,
        "incomplete": find_incomplete(filling.context, (column.source for _part, column in filling.columns)),
    }


def fill_for_publishing(request: PageRequest, run: ImportRun) -> Filling:
    """Fill an upload whose office the user may publish for; else 404."""
    filling = preview_form(run=run, clerk=get_clerk(request))
    if not _issues_for(request, filling):
        raise unknown_form()
    require_issuer(filling.context.office.organization, request.today)
    return filling


@page(ISSUE, methods=("GET", "POST"))
def publication(request: PageRequest, key: UUID) -> HttpResponse:
    """Show what a form would cost, and publish it unless the cost differs from the one that was shown."""
    if published := _find_published(request, key):
        show_message(
            request, gettext("This form has already been published, so it was neither sent again nor changed.")
        )
        return _open_published(published)
    run = get_upload(request, key)
    filling = fill_for_publishing(request, run)
    earlier = find_earlier_version(run, filling, request.by)
    form = PublicationForm(request.POST or None, filling, _propose(request, filling, earlier))
    context: dict[str, Any] = {"run": run, "earlier": earlier, "words": labels, "cost": None, "problem": ""}
    context["unfilled"] = list_unfilled_columns(filling)
    if not form.is_bound or form.is_valid():
        entry = form.build_entry()
        try:
            context["cost"] = cost = estimate_publication(run=run, filling=filling, entry=entry, by=request.by)
        except Refused as refusal:
            context["problem"] = refusal_sentence(refusal)
        else:
            context["seen"] = _mark(cost)
    if context["cost"] and request.POST.get("seen") == context["seen"]:
        with catch_refusal(form):
            return _publish(request, run, filling, entry)
    return render_form(request, "filling/publication.html", form, context)


def _publish(request: PageRequest, run: ImportRun, filling: Filling, entry: PublicationEntry) -> HttpResponse:
    """Publish an upload and delete it. The form takes its identifier, by which a repeated request is recognised."""
    form = publish_form(run=run, filling=filling, entry=replace(entry, id=run.pk), by=request.by)
    with suppress(Refused):  # A simultaneous repetition has deleted it.
        cancel(run=run, by=request.by)
    if sending := form.sendings.last():
        show_message(request, labels.describe_sending(sending))
    else:
        show_message(request, gettext("That period has closed, so the new version holds from the next one."))
    return _open_published(form)


def _find_published(request: PageRequest, key: UUID) -> CollectionForm | None:
    """Find the form that an upload has become, if the user may publish for its office."""
    form = CollectionForm.objects.filter(pk=key).first()
    return form if form and may_issue(request, form) else None


def _open_published(form: CollectionForm) -> HttpResponse:
    """Go to the first sending of a form; a version that begins with the next period has none yet."""
    sending = form.sendings.last()
    return see_other(reverse("form_answers", args=[sending.pk]) if sending else reverse("form", args=[form.pk]))


def _mark(cost: FormCost) -> str:
    return f"{cost.organizations} {cost.seconds_each} {len(cost.over)}"


def _issues_for(request: PageRequest, filling: Filling) -> bool:
    return policy.scope(request.account, ISSUE, on=request.today).covers(filling.context.office.path)


def _propose(request: PageRequest, filling: Filling, earlier: CollectionForm | None) -> dict[str, Any]:
    """Propose the terms of the earlier version, or else the period of the form and a few days to answer."""
    named = filling.context.period
    period = named if isinstance(named, Period) else Period.containing(filling.context.day, Kind.MONTH)
    start = max(period.last, request.today) if period.kind is Kind.MONTH else request.today
    initial: dict[str, Any] = {"title": propose_title(filling, period), "period": str(period)}
    initial |= {"due_on": start + USUAL_TIME, "audience": CHILDREN, "categories": Category.values}
    initial |= {"repeats": False, "needs_confirmation": False, "types": {}, "labels": {}}
    if earlier is None:
        return initial
    same = ("title", "document", "clause", "categories", "expires_on", "needs_confirmation")
    initial |= {name: getattr(earlier, name) for name in same}
    initial["audience"] = next((code for code, kinds in KINDS.items() if set(kinds) == set(earlier.kinds)), CHILDREN)
    initial["repeats"] = earlier.frequency != Frequency.ONCE
    for question in earlier.questions.filter(source=""):
        initial["types"][f"source:{question.key}"] = question.type
        initial["labels"][f"source:{question.key}"] = question.label
    if last := Sending.objects.filter(form__in=list_versions(earlier)).first():
        initial |= {"period": last.period, "due_on": last.due_on if last.due_on > request.today else initial["due_on"]}
    return initial
