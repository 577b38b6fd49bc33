"""The drafts of registers that lower offices have submitted, on the to-do pages of both sides."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import F, QuerySet
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import join_sentences
from taizhang.core.reasons import REVIEW_REASON
from taizhang.core.statements import prepare
from taizhang.domain.forms.cost import SECONDS_PER_INPUT
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.domain.registers.definitions.reader.files import LONGEST_CAP_BASIS
from taizhang.domain.registers.drafting.ownership import Fillers
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.versions.burden import RegisterCost, estimate_cost
from taizhang.domain.registers.versions.submitted_drafts import (
    DraftTerms,
    find_returned_terms,
    list_rounds,
    select_drafts,
)
from taizhang.domain.reviews.models import Submission, last_return_reason
from taizhang.domain.reviews.resubmissions import Difference, Resubmission, find_last_return
from taizhang.kernel.workflow import State
from taizhang.web.additions import Addition, Lookup, Section, ToDo, handover_list, home_page
from taizhang.web.decision_kinds import Decider, DecisionKind, find_full_names, register_kind
from taizhang.web.decisions import AnswerButton, AnswerForm, Decision, TemplateFragment
from taizhang.web.register_lookups import IMPORT, PUBLISH
from taizhang.web.registers.issued import hand_over_issued, list_issued
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

APPROVE = "approve"
RETURN = "return"
FILLER_LABELS = {
    Fillers.COMMITTEES: _("Committees fill it in, each for its own area. Branches are not asked."),
    Fillers.BRANCHES: _("Branches fill it in. Each sees and adds only its own rows."),
}


@dataclass(frozen=True, slots=True)
class OwnDraft:
    """The row type for a draft that the user's office has submitted."""

    subject_id: UUID
    label: str


@dataclass(frozen=True, slots=True)
class ReturnedDraft(OwnDraft):
    """The row type for a draft that the district has sent back, with the reason."""

    because: str


def register_drafts() -> None:
    """Put the submitted drafts of registers on the to-do lists, and the registers that are issued from them."""
    kind = DecisionKind(
        "register-drafts", _("New registers"), (PUBLISH,), _select_waiting, _describe, describe_open=describe_draft
    )
    register_kind(kind, order=8)
    home_page.register("own register drafts", _list_own, order=90, reads=("reviews_submission",))
    home_page.register("returned register drafts", _list_returned, order=8)
    home_page.register("issued registers", list_issued, order=90, reads=(Register._meta.db_table,))
    handover_list.register("issued registers", hand_over_issued, order=4)


def _select_waiting(decider: Decider) -> QuerySet[Any, Any]:
    waiting = select_drafts().waiting().filter(reviewer=decider.office_id).exclude(submitted_by_id=decider.person_id)
    return waiting.annotate(since=F("submitted_at"))


def _list_own(_request: PageRequest, desk: Desk) -> Iterator[Addition]:
    if desk.may(IMPORT) and not desk.may(PUBLISH):
        yield Lookup(prepare(_select_own, desk.place.organization_id), OwnDraft, _describe_own)


def _select_own(office_id: UUID) -> QuerySet[Any, Any]:
    return select_drafts().waiting().filter(organization=office_id)


def _describe_own(drafts: list[OwnDraft]) -> Iterator[ToDo]:
    for draft in drafts:
        url = reverse("registers:draft_review", args=[draft.subject_id])
        yield ToDo(_name(draft.label), gettext("Waiting for approval"), url, "ledger", section=Section.OTHERS)


def _list_returned(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the user's drafts that were sent back, until they are submitted again, discarded or expired."""
    if desk.may(IMPORT) and not desk.may(PUBLISH) and request.on == request.today:
        returned = prepare(_select_returned, desk.place.organization_id, request.account.person_id)
        yield Lookup(returned, ReturnedDraft, _describe_returned)


def _select_returned(office_id: UUID, person_id: UUID) -> QuerySet[Any, Any]:
    uploads = ImportRun.objects.filter(state=ImportState.PREVIEWED, offered_by_id=person_id).values("pk")
    returned = select_drafts().filter(state=State.RETURNED, organization=office_id, subject_id__in=uploads)
    return returned.annotate(because=last_return_reason("pk"))


def _describe_returned(drafts: list[ReturnedDraft]) -> Iterator[ToDo]:
    for draft in drafts:
        url = reverse("registers:draft_review", args=[draft.subject_id])
        form_url = reverse("registers:draft", args=[draft.subject_id])
        note = f"{gettext('Returned')} · {draft.because}"
        yield ToDo(_name(draft.label), note, url, "ledger", gettext("Correct"), form_url, urgent=True)


def _name(title: str) -> str:
    return gettext("New register “{title}”").format(title=title)


def _describe(_request: PageRequest, submissions: Sequence[Submission]) -> Iterator[Decision]:
    names = find_full_names(submission.organization_id for submission in submissions)
    answers = (AnswerButton.approve(APPROVE), AnswerButton.send_back(RETURN))
    for submission in submissions:
        office = names[submission.organization_id]
        url = reverse("registers:draft_decision", args=[submission.subject_id])
        yield Decision(
            who=office,
            what=_name(submission.label),
            url=reverse("registers:draft_review", args=[submission.subject_id]),
            effect=gettext("The register is published for {office} only, with its rows.").format(office=office),
            since=submission.submitted_at,
            form=AnswerForm(url, answers, max_length=REVIEW_REASON.max_length),
        )


def describe_draft(request: PageRequest, submission: Submission) -> Decision:
    """Build the decision on a submitted draft, with what it asks for and what that costs."""
    [decision] = _describe(request, [submission])
    entry, terms = list_rounds(submission)[-1]
    path = find_nearest_place(submission.organization_id, request.today).path
    cost = estimate_cost(path, Fillers(terms.fillers).kinds, len(terms.columns), request.today)
    form = decision.form
    if form and cost.over_cap:
        fields = TemplateFragment("registers/settings/cap_basis.html", {"max_length": LONGEST_CAP_BASIS})
        form = replace(form, fields=fields)
    return replace(
        decision,
        form=form,
        facts=list(_list_facts(terms).items()),
        remarks=[describe_cost(cost)],
        find_resubmission=partial(_find_resubmission, submission, terms, entry.details.get("because", "")),
    )


def describe_cost(cost: RegisterCost) -> str:
    """Return the sentences about the burden of a drafted register, or "" if no lower organisation fills it."""
    if not cost.organizations:
        return ""
    text = gettext(
        "Organisations asked: {count}. Each value adds {seconds} seconds to their burden, and a full row about "
        "{minutes} min."
    ).format(count=cost.organizations, seconds=SECONDS_PER_INPUT, minutes=cost.minutes)
    if not cost.over_cap:
        return text
    over = gettext("One row would take {count} of them over this month's cap.").format(count=len(cost.over_cap))
    rule = gettext("It is published only if the office that decides enters a document that requires it.")
    return join_sentences(text, over, rule)


def _list_facts(terms: DraftTerms) -> dict[str, str]:
    return {
        gettext("Name of the register"): terms.title,
        gettext("Document that it rests on"): terms.document,
        gettext("Valid until"): format_day(date.fromisoformat(terms.ends_on)),
        gettext("Who fills it in"): str(FILLER_LABELS[Fillers(terms.fillers)]),
        gettext("Columns to fill in"): gettext(", ").join(terms.columns),
        gettext("Rows in the file"): str(terms.rows),
        gettext("Who sees it"): gettext("Only those who may see personal details will see this register.")
        if terms.is_sensitive
        else gettext("All who may read the registers of these organisations will see it."),
    }


def _find_resubmission(submission: Submission, terms: DraftTerms, reply: str) -> Resubmission | None:
    """Return why a draft was sent back and what has changed since, or None unless it has been submitted again."""
    step = find_last_return(submission) if submission.decided_at is None else None
    earlier = find_returned_terms(submission) if step else None
    if step is None or earlier is None:
        return None
    before = _list_facts(earlier)
    changes = [
        Difference(label, before[label], text) for label, text in _list_facts(terms).items() if text != before[label]
    ]
    # A change in how the cells are read cannot be shown, because the district does not see the workbook.
    is_comparable = bool(changes) or terms == earlier
    return Resubmission(step.because, step.by_name, step.at, changes if is_comparable else None, reply)
