"""Pages of question banks."""

from uuid import UUID

from django.db import transaction
from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.modules.exams.actions.banks import create_bank, delete_bank, rename_bank
from taizhang.modules.exams.actions.imports import add_supplied_questions
from taizhang.modules.exams.actions.questions import correct_supplied_questions
from taizhang.modules.exams.bank_lists import (
    BANK_LISTING,
    BankFilter,
    QuestionFilter,
    build_exchange_table,
    build_question_listing,
)
from taizhang.modules.exams.bank_lookups import SET, find_bank, find_office, find_visible_banks
from taizhang.modules.exams.forms.banks import BankNameForm, NewBankForm
from taizhang.modules.exams.models import Question
from taizhang.modules.exams.question_labels import list_question_words
from taizhang.modules.exams.supplied import find_outdated
from taizhang.modules.exams.views.imports import offer_upload
from taizhang.web.ui.editing import edits, merge_form
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.lists.exports import workbook_response
from taizhang.web.ui.lists.filters import Selection
from taizhang.web.ui.lists.views import render_list
from taizhang.web.ui.pages import PageRequest, page, render_page, within
from taizhang.web.ui.shortcuts import catch_refusal, render_form


@page(SET)
def bank_list(request: PageRequest) -> HttpResponseBase:
    """List the question banks that the user may manage."""
    outdated = {row.bank for row, _entry in find_outdated(within(request, Question.objects.all(), SET))}
    chosen = BankFilter.from_query(request.GET)
    context = {"outdated": sorted(outdated, key=str)}
    return render_list(request, BANK_LISTING, chosen, find_visible_banks(request), context=context)


@page(SET, methods=("GET", "POST"))
def new_bank(request: PageRequest) -> HttpResponse:
    """Create a question bank, and redirect to the import preview if a file was uploaded with it."""
    form = NewBankForm(request.POST, request.FILES) if request.method == "POST" else NewBankForm()
    if form.is_valid():
        file = form.cleaned_data["file"]
        name = form.cleaned_data["name"] or (file.name.rpartition(".")[0] if file else "")
        with catch_refusal(form), transaction.atomic():
            bank = create_bank(organization=find_office(request), name=name, by=request.by)
            if file:
                return see_other(reverse("exams:import", args=[offer_upload(request, bank, file).pk]))
            return see_other(reverse("exams:bank", args=[bank.pk]))
    return render_form(request, "exams/new_bank.html", form)


@page(SET, methods=("POST",))
def supplied_bank(request: PageRequest) -> HttpResponse:
    """Add the questions supplied with the product to a bank of the user's office."""
    bank = add_supplied_questions(organization=find_office(request), by=request.by)
    show_message(request, gettext("The supplied questions are in this bank."))
    return see_other(reverse("exams:bank", args=[bank.pk]))


@page(SET, methods=("GET", "POST"))
def supplied_corrections(request: PageRequest, key: UUID) -> HttpResponse:
    """Show which supplied questions in a bank have a newer, corrected version, and update them on POST."""
    bank = find_bank(request, key)
    if request.method == "POST":
        count = correct_supplied_questions(bank=bank, by=request.by)
        sentence = gettext("Questions corrected: {count}. Papers that were made before keep them as they were.")
        show_message(request, sentence.format(count=count))
        return see_other(reverse("exams:bank", args=[key]))
    outdated = [(row, entry.check()) for row, entry in find_outdated(bank.questions.all())]
    outdated.sort(key=lambda pair: pair[0].text == pair[1].text)
    context = {"bank": bank, "outdated": outdated, **list_question_words()}
    return render_page(request, "exams/supplied_corrections.html", context)


@page(SET)
def bank_template(request: PageRequest) -> HttpResponseBase:
    """Return an empty workbook with the headings that an import reads."""
    return workbook_response(build_exchange_table([]), [], gettext("Question bank"))


@page(SET)
def bank_page(request: PageRequest, key: UUID) -> HttpResponseBase:
    """List the questions of a bank, or export them as a workbook that can be imported again."""
    bank = find_bank(request, key)
    chosen = QuestionFilter.from_query(request.GET)
    rows = bank.questions.all()
    listing = build_question_listing(bank.name, request.today)
    if request.GET.get("format") == "xlsx":
        questions = list(Selection.of(request.GET).narrow(listing.narrow(rows, chosen)))
        return workbook_response(build_exchange_table(questions), questions, bank.name)
    chapters = bank.questions.exclude(chapter="").order_by("chapter").values_list("chapter", "chapter").distinct()
    doubtful = bank.questions.usable(request.today).filter(model_written=True, checked_by_name="").count()
    context = {"bank": bank, "doubtful": doubtful, "chosen": chosen, "is_empty": not bank.questions.exists()}
    context["is_outdated"] = bool(find_outdated(rows))
    return render_list(request, listing, chosen, rows, options={"chapter": list(chapters)}, context=context)


@page(SET, methods=("GET", "POST"))
@edits
def bank_renaming(request: PageRequest, key: UUID) -> HttpResponse:
    """Show and save the form that renames a question bank."""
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
