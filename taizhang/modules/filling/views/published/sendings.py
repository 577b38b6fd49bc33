"""Views of the answers to one distribution of a form: who is missing, the summary, and the downloads."""

from collections.abc import Callable
from dataclasses import dataclass
from io import BytesIO
from typing import Any
from uuid import UUID

from django.db.models import Count, Q, QuerySet
from django.http import FileResponse, HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.formats import date_format
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import in_words
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission, Reach
from taizhang.domain.forms.actions import change_totals, reopen_answers
from taizhang.domain.forms.copies import CopyField, CopyLine, describe_missing, list_values
from taizhang.domain.forms.models import Answer, CollectionForm, Question, Sending, Stage
from taizhang.domain.forms.values import total_answers
from taizhang.domain.orgs.search import matches_words
from taizhang.kernel.errors import Refused
from taizhang.modules.filling.actions import write_returns
from taizhang.modules.filling.contents.missing_records import describe_lacks
from taizhang.modules.filling.lookups import get_returns
from taizhang.modules.filling.publishing.copier import lists_records
from taizhang.modules.filling.publishing.remarks import list_lacks
from taizhang.modules.filling.publishing.returns import Returns
from taizhang.modules.filling.results import find_media_type
from taizhang.modules.filling.views.published.drawing import draw_copy
from taizhang.web.forms import labels
from taizhang.web.forms.forms import TotalsForm
from taizhang.web.forms.lookups import (
    ISSUE,
    VIEW,
    find_answer,
    find_form,
    find_own_form,
    find_sending,
    may_issue,
    unknown_form,
)
from taizhang.web.orgs.acts import offer_call, select_contact
from taizhang.web.reminders.lists import MOST_LISTED, number_lines
from taizhang.web.reminders.offices import FOLLOWED_BY, name_office, select_below
from taizhang.web.ui.http import return_refusal, see_other, show_message
from taizhang.web.ui.lists.filters import Filter, applied_by_view, condition
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.lists.views import Listing, render_list
from taizhang.web.ui.pages import PageRequest, find_organization, page, within
from taizhang.web.ui.submissions.seen import leave_out_unseen

MISSING = Q(is_required=True, submitted_at=None)
STATES = {
    "waiting": (_("not yet"), MISSING),
    "given": (_("filled in"), Q(submitted_at__isnull=False)),
    "counted": (_("counted from the records"), Q(is_required=False, submitted_at=None)),
}


@dataclass(frozen=True)
class AnswerFilter(Filter):
    """The filter of the answers to a sent form, by organisation and by whether they were submitted."""

    q: str = condition(
        _("Organisation"),
        lambda rows, text: rows.filter(matches_words(text, "org_place__search")),
        default="",
        type="search",
    )
    state: str = condition(
        _("State"),
        lambda rows, state: rows.filter(STATES.get(state, STATES["waiting"])[1]),
        default="",
        options=[(state, label) for state, (label, _condition) in STATES.items()],
    )


@dataclass(frozen=True)
class AnswerPageFilter(AnswerFilter):
    """An `AnswerFilter` for the web page, which can also list only the missing answers below one office."""

    followed_by: str = condition(FOLLOWED_BY, applied_by_view, default="", type="hidden")


@page(VIEW)
def answer_list(request: PageRequest, key: UUID) -> HttpResponseBase:
    """List the answers to one distribution of a form that the user may see, with the missing answers first."""
    sending = find_sending(request, key)
    form = find_form(request, sending.form_id)
    rows = within(request, Answer.objects.filter(sending=sending)).select_related("organization")
    chosen = AnswerPageFilter.from_query(request.GET)
    office = find_organization(request, chosen.followed_by) if chosen.followed_by else None
    if office:
        rows = select_below(rows.waiting(request.today), office)
    counts = rows.aggregate(asked=Count("pk"), missing=Count("pk", filter=MISSING))
    questions = list(form.questions.all())
    table = _build_table([question for question in questions if question.typed or not question.key])
    listing = Listing(form.title, table, "filling/published/answers.html", chips=("state",), urgent=(MISSING,))
    context = {
        "sending": sending,
        "form": form,
        "words": labels,
        "remark": describe_missing(**counts),
        "reminder": _write_reminder(sending, rows) if counts["missing"] and sending.is_open(request.today) else "",
        "calls": offer_call,
        "totals": TotalsForm(None, questions) if may_issue(request, form) else None,
        "may_reopen": form.stage(request.today) is Stage.LIVE and may_issue(request, form),
        "followed_by": office,
        **({} if office else _describe_files(request, sending, form)),
        **counts,
    }
    rows = rows.annotate(contact=select_contact(request.today))
    return render_list(request, listing, chosen, rows, options=name_office(chosen.followed_by, office), context=context)


@page(VIEW, methods=("GET", "POST"))
def summary_file(request: PageRequest, key: UUID) -> HttpResponseBase:
    """Download the summary of the answers to a form that was sent out.

    With the parameter `copies`, download an archive of all the completed copies instead.
    """
    return _download(request, get_returns(request, find_sending(request, key)), is_archive="copies" in request.GET)


@page(VIEW, methods=("GET", "POST"))
def copy_file(request: PageRequest, key: UUID) -> HttpResponseBase:
    """Download one organisation's filled copy of a form."""
    answer = find_answer(request, key)
    return _download(request, get_returns(request, answer.sending, answer), is_archive=False)


@page(ISSUE, methods=("POST",))
def reopening(request: PageRequest, key: UUID) -> HttpResponse:
    """Send one organisation's answer back for correction, or extend the deadline of all missing answers."""
    sending = find_sending(request, key)
    find_own_form(request, sending.form_id)
    code = request.POST.get("organization", "")
    answer = sending.answers.filter(organization__code=code).first()
    if code and answer is None:
        raise unknown_form()
    changed = () if answer else _find_changed_missing(request, sending)
    because = request.POST.get("because", "")
    until = reopen_answers(sending=sending, answer=answer, leave_out=changed, because=because, by=request.by)
    show_message(request, gettext("It is on their to-do list until {day}.").format(day=date_format(until)))
    return see_other(reverse("form_answers", args=[key]))


def _find_changed_missing(request: PageRequest, sending: Sending) -> set[UUID]:
    """Return the missing answers that colleagues have reopened since the page was opened, and name them."""
    missing = sending.answers.missing()
    keys = set(missing.values_list("pk", flat=True))

    def list_names(changed: set[UUID]) -> list[str]:
        return sorted(missing.filter(pk__in=changed).placed(request.today).values_list("org_name", flat=True))

    return keys.difference(leave_out_unseen(request, keys, list_names))


@page(ISSUE, methods=("POST",))
def totalling(request: PageRequest, key: UUID) -> HttpResponse:
    """Change how the typed numbers of a form are totalled."""
    form = find_own_form(request, find_sending(request, key).form_id)
    choices = TotalsForm(request.POST, list(form.questions.all()))
    if choices.is_valid():
        change_totals(form=form, totals=choices.list_totals(), by=request.by)
        show_message(request, gettext("The totals follow your choices. Nobody needs to submit again."))
    else:
        return_refusal(request, gettext("Choose from the list."))
    return see_other(reverse("form_answers", args=[key]))


def _describe_files(request: PageRequest, sending: Sending, form: CollectionForm) -> dict[str, Any]:
    """Return the page context for the summary of a form's answers: its totals, and whether it is downloadable."""
    returns = get_returns(request, sending)
    may_sum = _reaches(request, VIEW, form)
    summary = _describe_summary(returns) if may_sum and form.file_name and "format" not in request.GET else {}
    may_reveal = _reaches(request, Permission.PEOPLE_REVEAL, form) and returns.has_masked_values
    return {"may_sum": may_sum, "may_reveal": may_reveal, **summary}


def _describe_summary(returns: Returns) -> dict[str, Any]:
    """Return the page context for the summary of a form's answers, with its totals and notes on missing records.

    The context is empty if the form lists records instead of organisations, or if building the summary is refused.
    """
    try:
        if lists_records(returns.copier.blank.setup):
            return {}
        returns.require_all_readable()
        summary = returns.assemble()
    except Refused:
        return {}
    lacking = list_lacks(summary)
    labels = {label for column in lacking for path in column.lacks for label in path.split("/")}
    return {
        "sheets": draw_copy(summary, returns.questions, has_rows=False),
        "notes": summary.notes,
        "lack": describe_lacks(lacking),
        "lacking": {answer.pk for answer in returns.answers if answer.organization.label in labels},
    }


def _download(request: PageRequest, returns: Returns, *, is_archive: bool) -> HttpResponseBase:
    request.no_store = True
    because = request.POST.get("because", "").strip() or None
    name, content, _notes = write_returns(returns=returns, is_archive=is_archive, because=because, by=request.by)
    return FileResponse(BytesIO(content), as_attachment=True, filename=name, content_type=find_media_type(name))


def _reaches(request: PageRequest, permission: Permission, form: Any) -> bool:
    """Check whether the user has `permission` over the issuer of `form` and all its lower organisations."""
    parts = policy.scope(request.account, permission, on=request.today).paths
    return any(part.reach is not Reach.OWN and part.covers(form.org_path or "") for part in parts)


def _write_reminder(sending: Sending, answers: QuerySet[Any]) -> str:
    """Write a chat-group reminder that lists the organisations that have not answered, naming no person.

    Return "" if there are too many to list.
    """
    names = list(
        answers.filter(MISSING).order_by("organization__code").values_list("org_name", flat=True)[: MOST_LISTED + 1]
    )
    text = gettext("These have not yet submitted “{title}” for {period}. Please do so by {day}:")
    text = text.format(title=sending.form.title, period=in_words(sending.when), day=date_format(sending.last_day))
    return number_lines(text, names)


def _build_table(questions: list[Question]) -> Table:
    """Build the table of answers, with each organisation, its state, its values for `questions` and its contact."""
    return Table(
        (
            Column("organization", _("Organisation"), "org_name", by=("org_path",), width="wide"),
            Column("state", _("State"), labels.describe_state),
            Column("submitted_at", pgettext_lazy("form", "Handed in"), by=("submitted_at",)),
            *map(_build_column, questions),
            Column("contact", _("Contact person")),
        ),
        order=("org_path", "id"),
        phone=("submitted_at", "contact"),
    )


def _build_column(question: Question) -> Column:
    return Column(
        f"field-{question.order}",
        question.heading,
        _build_reader(question),
        align="end" if question.is_number else "start",
    )


def _build_reader(question: Question) -> Callable[[Answer], Any]:
    """Return a function that extracts an answer's value for `question`, keeping numbers numeric for the export.

    An answer with several rows gives their total.
    """

    def read(answer: Answer) -> Any:
        values = list_values(answer, question)
        if len(values) != 1:
            return total_answers(question, values)
        if question.type == Question.Type.YES_NO:
            return CopyField(question, CopyLine()).show(values[0])
        return values[0]

    return read
