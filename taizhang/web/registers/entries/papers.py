"""The documents offered for register entries, and the template context for an entry's documents and meetings.

A paper is a document that the register's definition provides. A Word form is a template that an office has uploaded.
"""

from typing import Any, NamedTuple

from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.days import end_of_day
from taizhang.core.language import in_words
from taizhang.domain.access import policy
from taizhang.domain.orgs.actions.people import PROTECTED_FIELDS
from taizhang.domain.orgs.names import find_last_places
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_last_day
from taizhang.domain.registers.definitions.fields import PROTECTED
from taizhang.domain.registers.definitions.papers import PaperDefinition, Signer
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Entry, EntryQuerySet, Register
from taizhang.domain.registers.papers.catalogue import (
    PAPER_PREFIX,
    PRINTOUT,
    BuiltForm,
    OfferedForm,
    WordForm,
    is_for_entry,
    list_built_forms,
    list_forms,
)
from taizhang.domain.registers.papers.papers import is_coming, is_draft, list_papers
from taizhang.domain.registers.papers.places import find_recorded
from taizhang.domain.registers.papers.plan import FormPlan, load_form_states, plan_documents
from taizhang.web.registers.entries.decisions import reveal_decisions
from taizhang.web.registers.entries.meetings import MeetingCorrectionForm, list_meeting_lines
from taizhang.web.registers.procedure_pages import find_pages
from taizhang.web.ui.pages import PageRequest

ALL = "all"  # The value used instead of a form's key to download all documents.


class PaperLink(NamedTuple):
    """A link to one document in the list on an entry's page."""

    name: str
    url: str
    note: str
    is_needed: bool = False  # Whether the user must sign this document at the current step.


def build_paper_context(request: PageRequest, state: EntryState) -> dict[str, Any]:
    """Build the context of papers.html and meeting.html in registers/entries/, and the address of the printout."""
    removed_at = state.entry.removed_at
    is_printed = state.entry.opened_on <= state.on and (removed_at is None or removed_at >= end_of_day(state.on))
    meetings = list_meeting_lines(request, state)
    line = meetings.get(request.GET.get("meeting", ""))
    return {
        "print_url": _build_address(request, state, download=PRINTOUT) if is_printed else None,
        "all_papers_url": _build_address(request, state, download=ALL),
        "paper_links": _list_links(request, state) if is_printed else [],
        "meetings": meetings,
        "meeting_correction": MeetingCorrectionForm(request, line.taken) if line and line.may_correct else None,
    }


def list_entry_forms(request: PageRequest, state: EntryState) -> list[OfferedForm]:
    """List the Word forms for an entry that are in use at its organisation."""
    if not find_pages(state.definition).offers_word_forms(request, state):
        return []
    places = find_last_places([state.entry.organization_id], request.today).values()
    forms = list_forms(state.entry.register_code, [place.path for place in places], request.today)
    return [form for form in forms if is_for_entry(form, state)]


def list_register_papers(definition: RegisterDefinition) -> list[OfferedForm]:
    """List a register's built-in documents: its printout, and the papers in its definition.

    The papers of earlier versions are included if those versions still have entries.
    """
    used = Entry.objects.of(definition.code).values("register")
    versions = [register.readable for register in Register.objects.filter(pk__in=used).order_by("version")]
    papers = {code: paper for version in (*versions, definition) if version for code, paper in version.papers.items()}
    return list_built_forms(definition, papers.values())


def plan_for_user(request: PageRequest, form: WordForm | BuiltForm, rows: EntryQuerySet) -> FormPlan:
    """Return the `FormPlan` for filling the document template `form` from the entries `rows`.

    The documents include the unapproved decisions that the user may see.
    """
    states = reveal_decisions(request, load_form_states(form, rows, request.on))
    return plan_documents(form, states, request.account, request.today)


def _list_links(request: PageRequest, state: EntryState) -> list[PaperLink]:
    """List links to an entry's built-in documents, the latest first, and then to its Word forms.

    Drafts of documents that the higher office signs are hidden from branch users.
    """
    reached = list_papers(state)
    side = _find_side(request, state) if any(paper.signer for paper in reached) else Signer.OWN
    papers = [
        _link_paper(request, state, paper)._replace(is_needed=paper.signer is side and _is_current(paper, state))
        for paper in reversed(reached)
        if side is Signer.ABOVE or paper.signer is not Signer.ABOVE or not is_draft(paper, state)
    ]
    forms = list_entry_forms(request, state)
    return [
        *papers,
        *(PaperLink(act.label, act.url, "") for act in find_pages(state.definition).list_other_papers(request, state)),
        *(PaperLink(form.name, _build_address(request, state, form=form.key), form.office) for form in forms),
    ]


def _find_side(request: PageRequest, state: EntryState) -> Signer:
    keeper = state.entry.organization_id
    held = policy.held(request.account, request.today)
    path = find_last_places([keeper], request.today)[keeper].path
    is_above = any(grant.organization_id != keeper and grant.part.covers(path) for grant in held)
    return Signer.ABOVE if is_above else Signer.OWN


def _is_current(paper: PaperDefinition, state: EntryState) -> bool:
    """Check whether the document `paper` belongs to an upcoming step, or to a step of the entry's latest active day."""
    taken = find_recorded(state, paper.step)
    if taken is None:
        return is_coming(paper, state)
    return taken.on >= find_last_day(state)


def _link_paper(request: PageRequest, state: EntryState, paper: PaperDefinition) -> PaperLink:
    """Build the link that downloads a paper, or that first asks for a reason if the paper has a protected number."""
    protected = {code for code, field in state.definition.fields.items() if field.type in PROTECTED}
    asks = any(source.part in PROTECTED_FIELDS or source.code in protected for source in paper.sources.values())
    address = _build_address(request, state, **{"form" if asks else "download": PAPER_PREFIX + paper.code})
    note = in_words(paper.note) if paper.note else ""
    if is_draft(paper, state):
        note = gettext("A draft until “{step}” counts").format(step=in_words(state.definition.steps[paper.step].label))
    return PaperLink(in_words(paper.title), address, note)


def _build_address(request: PageRequest, state: EntryState, **query: str) -> str:
    day = {} if state.on == request.today else {"on": state.on.isoformat()}
    return reverse("registers:document", args=[state.entry.pk], query=query | day)
