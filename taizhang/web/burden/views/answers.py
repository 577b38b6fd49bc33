"""Pages for filling a form and reading its answers."""

import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet
from django.http import HttpResponse, HttpResponseBase
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import join_sentences
from taizhang.domain.burden.actions import OPENED, fill_known_values, save_answer_draft, submit_answer
from taizhang.domain.burden.cost import FORM_SOURCE, add_effort
from taizhang.domain.burden.models import Answer, Question
from taizhang.domain.burden.values import is_word_for_none, read_value
from taizhang.domain.orgs.search import matches_words
from taizhang.kernel.errors import Refused
from taizhang.web.burden import labels
from taizhang.web.burden.lookups import FILL, VIEW, find_own_answer, find_sending, may_issue
from taizhang.web.ui.editing import Edit, edits, is_autosave
from taizhang.web.ui.form_opening import read_opening, sign_opening
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.lists.filters import Filter, condition
from taizhang.web.ui.lists.paging import cap_rows
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.lists.views import Listing, render_list
from taizhang.web.ui.merging import Value, build_data, clean_number, clean_text
from taizhang.web.ui.pages import PageRequest, page, render_page, within

MAX_WAITING_SHOWN = 100
ANSWER_STATES = [("given", _("filled in")), ("waiting", _("not yet"))]


@page(FILL)
def waiting_forms(request: PageRequest) -> HttpResponse:
    """List the forms to fill now, soonest due first, and submitted ones that can still be corrected."""
    rows = within(request, Answer.objects.open(request.today)).select_related(
        "organization", "sending__form__organization"
    )
    capped_rows = cap_rows(rows.order_by("sending__due_on", "org_path", "id"), MAX_WAITING_SHOWN)
    context = {
        "asked": [one for one in capped_rows if one.submitted_at is None],
        "given": [one for one in capped_rows if one.submitted_at is not None],
        "words": labels,
        "found": capped_rows,
    }
    return render_page(request, "burden/forms/filling.html", context)


@page(FILL, methods=("GET", "POST"))
@edits
def answer_page(request: PageRequest, key: UUID) -> HttpResponse:
    """Show one form to fill; errors are shown at their fields and no input is lost."""
    answer = find_own_answer(request, key)
    questions = list(Question.objects.filter(form=answer.sending.form_id))
    edit = _edit_answer(request, answer, questions)
    wrong: dict[str, str] = {}
    if request.method == "POST" and not edit.conflicts:
        wrong = _find_errors(questions, _read_input(edit.data), request.today)
        try:
            if not wrong:
                return _submit(request, answer, questions, _read_input(edit.data))
        except Refused as refusal:
            wrong[""] = refusal.sentence(gettext)
    return _render_answer(request, answer, questions, edit, wrong)


@page(FILL, methods=("POST",))
@edits
def answer_draft(request: PageRequest, key: UUID) -> HttpResponse:
    """Save the input so far."""
    answer = find_own_answer(request, key)
    questions = list(Question.objects.filter(form=answer.sending.form_id))
    edit = _edit_answer(request, answer, questions)
    if edit.conflicts:
        return (
            HttpResponse(status=409) if is_autosave(request) else _render_answer(request, answer, questions, edit, {})
        )
    form_data = _read_input(edit.data) | {OPENED: request.POST.get(OPENED, "")}
    save_answer_draft(answer=answer, typed=form_data, by=request.by)
    if is_autosave(request):
        return HttpResponse(status=204)
    show_message(request, gettext("The draft is saved."))
    return see_other(f"/forms/answers/{key}/")


def _edit_answer(request: PageRequest, answer: Answer, questions: list[Question]) -> Edit:
    """Merge the input with the answer and its draft, which all who fill in for the organisation share."""
    words = {"yes": gettext("yes"), "no": gettext("no")}
    inputs = [
        Value(
            f"field-{question.pk}",
            question.label,
            words,
            clean_number if question.type == Question.Type.NUMBER else clean_text,
        )
        for question in questions
        if question.typed
    ]
    stored = {f"field-{key}": text for key, text in (_format_values(answer) | answer.draft).items()}
    return Edit(request, inputs, build_data(stored), request.POST or None, answer)


def _format_values(answer: Answer) -> dict[str, str]:
    return {key: str(value) for key, value in answer.values.items() if value is not None}


def _submit(request: PageRequest, answer: Answer, questions: list[Question], form_data: dict[str, str]) -> HttpResponse:
    submit_answer(answer=answer, typed=form_data, by=request.by)
    _store_effort(request, answer, questions)
    none = [
        question.label
        for question in questions
        if question.typed and is_word_for_none(question, form_data.get(str(question.pk), ""))
    ]
    noted = (
        gettext("Counted as 0 where you entered “none”: %(labels)s.") % {"labels": gettext(", ").join(none)}
        if none
        else ""
    )
    show_message(request, join_sentences(gettext("Submitted. It can be corrected until it is due."), noted))
    return see_other("/forms/filling/")


def _store_effort(request: PageRequest, answer: Answer, questions: list[Question]) -> None:
    """Add the work to the organisation's month."""
    since = read_opening(request.POST.get(OPENED, ""))
    if since is None:
        return
    inputs, _prefilled = since.made({name: [text] for name, text in _read_input(request.POST).items()})
    add_effort(
        organization_id=answer.organization_id,
        source=f"{FORM_SOURCE}{answer.sending.form_id}",
        inputs=inputs,
        seconds=since.seconds(inputs, time.time()),
        filled=sum(not question.typed for question in questions),
        on=request.today,
    )


def _render_answer(
    request: PageRequest, answer: Answer, questions: list[Question], edit: Edit, wrong: dict[str, str]
) -> HttpResponse:
    """Render the page: known values, input, errors."""
    first = request.POST.get(OPENED) or answer.draft.get(OPENED)
    form = answer.sending.form
    context = {
        "answer": answer,
        "form": form,
        "questions": questions,
        "known": fill_known_values(answer, questions, request.today),
        "typed": _read_input(edit.data),
        "edit": edit,
        "wrong": wrong,
        "opened": first or sign_opening({key: [text] for key, text in _format_values(answer).items()}, time.time()),
        "closed": not answer.sending.is_open(request.today),
        "words": labels,
    }
    return render_page(request, "burden/forms/answer.html", context, status=422 if wrong or edit.conflicts else 200)


def _read_input(data: Any) -> dict[str, str]:
    """Return the input by the identifier of the field."""
    return {name.removeprefix("field-"): data[name] for name in data if name.startswith("field-")}


def _find_errors(questions: list[Question], typed: dict[str, str], today: date) -> dict[str, str]:
    """Find everything that cannot be read, by the identifier of the field."""
    found = {}
    for question in questions:
        if question.typed:
            try:
                read_value(question, typed.get(str(question.pk), ""), today)
            except Refused as refusal:
                found[str(question.pk)] = refusal.sentence(gettext)
    return found


def _filter_by_state(rows: QuerySet[Any], state: str) -> QuerySet[Any]:
    return rows.filter(submitted_at__isnull=state != "given")


@dataclass(frozen=True)
class AnswerFilter(Filter):
    """Answers by organisation and by whether they came."""

    q: str = condition(
        _("Organisation"),
        lambda rows, text: rows.filter(matches_words(text, "org_place__search")),
        default="",
        type="search",
    )
    state: str = condition(_("State"), _filter_by_state, default="", options=ANSWER_STATES)


@page(VIEW)
def answer_list(request: PageRequest, key: UUID) -> HttpResponseBase:
    """List the answers to a sending within reach."""
    sending = find_sending(request, key)
    questions = list(Question.objects.filter(form=sending.form_id))
    rows = within(request, Answer.objects.filter(sending=sending)).select_related("organization")
    listing = Listing(
        sending.form.title,
        _build_answer_table(questions),
        "burden/forms/answers.html",
        chips=("state",),
        urgent=(Q(submitted_at=None),),
    )
    context = {
        "sending": sending,
        "form": sending.form,
        "own": may_issue(request, sending.form),
        "given": rows.submitted().count(),
        "all": rows.count(),
        "words": labels,
    }
    return render_list(request, listing, AnswerFilter.from_query(request.GET), rows, context=context)


def _build_answer_table(questions: list[Question]) -> Table:
    """Build the columns: organisation, whether it answered, and what."""
    return Table(
        (
            Column("organization", _("Organisation"), "org_name", by=("org_path",), width="wide"),
            Column("state", _("State"), _describe_state),
            Column("submitted_at", pgettext_lazy("form", "Handed in"), by=("submitted_at",)),
            *(_build_column(question) for question in questions),
        ),
        order=("org_path", "id"),
        phone=("submitted_at",),
    )


def _build_column(question: Question) -> Column:
    label = f"{question.label}（{question.unit}）" if question.unit else question.label
    number = question.type == Question.Type.NUMBER
    return Column(f"field-{question.order}", label, _build_value_reader(question), align="end" if number else "start")


def _build_value_reader(question: Question) -> Callable[[Answer], Any]:
    """Build a reader of the value as it is: whole numbers stay numbers in the workbook."""

    def read(row: Answer) -> Any:
        value = row.values.get(str(question.pk))
        return value if isinstance(value, int) else (None if value is None else _format_answer(question, value))

    return read


def _format_answer(question: Question, value: Any) -> str:
    return labels.value(question, value) if question.type == Question.Type.YES_NO else str(value)


def _describe_state(row: Answer) -> str:
    return gettext("filled in") if row.submitted_at else gettext("not yet")
