"""Pages of banks."""

from uuid import UUID

from django.db import transaction
from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.modules.exams.actions.banks import create_bank, delete_bank, rename_bank
from taizhang.modules.exams.actions.imports import add_supplied_questions
from taizhang.modules.exams.bank_lists import (
    BANK_LISTING,
    BankFilter,
    QuestionFilter,
    build_exchange_table,
    build_question_listing,
)
from taizhang.modules.exams.bank_lookups import SET, find_bank, find_office, find_visible_banks
from taizhang.modules.exams.forms.banks import BankNameForm, NewBankForm
from taizhang.modules.exams.views.imports import offer_upload
from taizhang.web.ui.editing import edits, merge_form
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.lists.exports import mark_download, workbook_response
from taizhang.web.ui.lists.filters import Selection
from taizhang.web.ui.lists.views import render_list
from taizhang.web.ui.pages import PageRequest, page
from taizhang.web.ui.shortcuts import catch_refusal, render_form


@page(SET)
def bank_list(request: PageRequest) -> HttpResponseBase:
    """List the banks within reach."""
    return render_list(request, BANK_LISTING, BankFilter.from_query(request.GET), find_visible_banks(request))


@page(SET, methods=("GET", "POST"))
def new_bank(request: PageRequest) -> HttpResponse:
    """Open a bank; if a file comes with it, go on to its preview."""
    form = NewBankForm(request.POST, request.FILES) if request.method == "POST" else NewBankForm()
    if form.is_valid():
        file = form.cleaned_data["file"]
        name = form.cleaned_data["name"] or (file.name.rpartition(".")[0] if file else "")
        with catch_refusal(form), transaction.atomic():
            bank = create_bank(organization=find_office(request), name=name, by=request.by)
            return offer_upload(request, bank, file) if file else see_other(reverse("exams:bank", args=[bank.pk]))
    return render_form(request, "exams/new_bank.html", form)


@page(SET, methods=("POST",))
def supplied_bank(request: PageRequest) -> HttpResponse:
    """Take the supplied questions into a bank."""
    bank = add_supplied_questions(organization=find_office(request), by=request.by)
    show_message(request, gettext("The supplied questions are in this bank."))
    return see_other(reverse("exams:bank", args=[bank.pk]))


@page(SET)
def bank_template(request: PageRequest) -> HttpResponseBase:
    """Return an empty workbook with the headings that an import reads."""
    return workbook_response(build_exchange_table([]), [], gettext("Question bank"))


@page(SET)
def bank_page(request: PageRequest, key: UUID) -> HttpResponseBase:
    """List the questions of a bank; its workbook is one that can be imported again."""
    bank, chosen = find_bank(request, key), QuestionFilter.from_query(request.GET)
    rows, listing = bank.questions.all(), build_question_listing(bank.name, request.today)
    if request.GET.get("format") == "xlsx":
        questions = list(Selection.of(request.GET).narrow(listing.narrow(rows, chosen)))
        response = workbook_response(build_exchange_table(questions), questions, bank.name)
        return mark_download(response, request.GET.get("mark", ""))
    chapters = bank.questions.exclude(chapter="").order_by("chapter").values_list("chapter", "chapter").distinct()
    doubtful = bank.questions.usable(request.today).filter(model_written=True, checked_by_name="").count()
    context = {"bank": bank, "doubtful": doubtful, "chosen": chosen, "is_empty": not bank.questions.exists()}
    return render_list(request, listing, chosen, rows, options={"chapter": list(chapters)}, context=context)


@page(SET, methods=("GET", "POST"))
@edits
def bank_renaming(request: PageRequest, key: UUID) -> HttpResponse:
    """Give a bank another name."""
    bank = find_bank(request, key)
    address = reverse("exams:bank", args=[key])
    form = BankNameForm(request.POST or None, initial={"name": bank.name})
    merge_form(request, form, bank)
    if form.is_valid():
        with catch_refusal(form):
            rename_bank(bank=bank, name=form.cleaned_data["name"], by=request.by)
            return see_other(address)
    return render_form(request, "exams/renaming.html", form, {"name": bank.name, "back": address})


@page(SET, methods=("POST",))
def bank_removal(request: PageRequest, key: UUID) -> HttpResponse:
    """Delete an empty bank."""
    delete_bank(bank=find_bank(request, key), by=request.by)
    show_message(request, gettext("The empty bank was deleted."))
    return see_other(reverse("exams:banks"))
