"""Find the question banks, questions and exam papers that the user may see.

A user who can still sit an exam is refused everything that shows its answers.
"""

from typing import Any
from uuid import UUID

from django.db.models import Count, Model, Q, QuerySet

from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import ImportRun, Organization
from taizhang.kernel.errors import N_, Refused
from taizhang.modules.exams.import_kind import KIND
from taizhang.modules.exams.models.banks import Bank, Paper, Question, QuestionImport
from taizhang.modules.exams.provisional_banks import find_provisional_banks
from taizhang.modules.exams.secrecy import require_bank_access
from taizhang.web.ui.pages import PageRequest, find_highest_organization, within
from taizhang.web.ui.shortcuts import first_or_refuse

SET = Permission.EXAMS_SET


def find_visible_banks(request: PageRequest) -> QuerySet[Any]:
    """Find the question banks that the user may see, except provisional ones."""
    return _find_banks_in_reach(request).exclude(pk__in=find_provisional_banks())


def _find_banks_in_reach(request: PageRequest) -> QuerySet[Any]:
    """Find the user's question banks, annotated with their numbers of `usable` and `unchecked` questions."""
    valid = Q(questions__valid_until=None) | Q(questions__valid_until__gte=request.today)
    usable = Q(questions__retired_at=None) & valid
    banks: QuerySet[Any] = within(request, Bank.objects.all(), SET).annotate(
        usable=Count("questions", filter=usable),
        unchecked=Count("questions", filter=usable & Q(questions__checked_by_name="")),
    )
    return banks


def find_visible_papers(request: PageRequest) -> QuerySet[Any]:
    """Find the exam papers of the organisations for which the user may set exams."""
    papers: QuerySet[Any] = within(request, Paper.objects.select_related("bank"), SET)
    return papers


def find_bank(request: PageRequest, key: UUID) -> Bank:
    """Return the question bank `key`, refusing a user who may not see its answers."""
    bank: Bank = _find_one(_find_banks_in_reach(request).select_related("organization"), key)
    _require_no_candidate(request, bank.pk)
    return bank


def find_question(request: PageRequest, key: UUID) -> Question:
    """Return the exam question `key`, refusing a user who may not see its answer."""
    question: Question = _find_one(within(request, Question.objects.select_related("bank"), SET), key)
    _require_no_candidate(request, question.bank_id)
    return question


def find_visible_imports(request: PageRequest) -> QuerySet[QuestionImport]:
    """Find the question imports of the user's banks. A workbook not yet imported is visible only to its uploader."""
    banks = within(request, Bank.objects.all(), SET).values("pk")
    of_others = ImportRun.objects.filter(kind=KIND).exclude(offered_by_id=request.account.person_id)
    return QuestionImport.objects.filter(bank__in=banks).exclude(applied_at=None, pk__in=of_others.values("pk"))


def find_import(request: PageRequest, key: UUID) -> QuestionImport:
    """Find a question import, refusing a user who may not see the answers of its bank."""
    offered = _find_one(find_visible_imports(request).select_related("bank"), key)
    _require_no_candidate(request, offered.bank_id)
    return offered


def find_paper(request: PageRequest, key: UUID) -> Paper:
    """Return the exam paper `key`, refusing a user who may not see its answers."""
    paper: Paper = _find_one(find_visible_papers(request), key)
    _require_no_candidate(request, paper.bank_id)
    return paper


def find_office(request: PageRequest) -> Organization:
    """Find the highest organisation for which the user may manage question banks and exam papers."""
    place = find_highest_organization(request, SET)
    if place is None:
        raise _unknown()
    return place.organization


def _find_one[M: Model](rows: QuerySet[M], key: UUID) -> M:
    return first_or_refuse(rows.filter(pk=key), _unknown())


def _unknown() -> Refused:
    return Refused(
        N_("This bank, question or paper does not exist or you do not have access to it."),
        N_("Look for it in the list."),
        code="banks.unknown",
    )


def _require_no_candidate(request: PageRequest, bank_id: UUID) -> None:
    request.no_store = True
    require_bank_access(bank_id, request.by)
