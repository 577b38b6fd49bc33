"""The upload of a blank form, and what its page sends."""

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _

from taizhang.domain.access.roles import Permission
from taizhang.domain.filling.mappings import name_question
from taizhang.domain.filling.parts import TYPED
from taizhang.web.imports.forms import read_answers
from taizhang.web.orgs.lookups import find_organization_in_reach
from taizhang.web.ui.pages import PageRequest


class UploadForm(forms.Form):
    """A workbook or a Word file; its content says what it is."""

    file = forms.FileField(label=_("Blank form"), allow_empty_file=True, max_length=400)


def read_page_answers(request: PageRequest) -> dict[str, str]:
    """Return a choice in a chip, the answer to a question, or the organisation, day and period."""
    data = request.POST
    answers = read_answers(data) | {name: data[name] for name in ("day", "period") if name in data}
    if words := data.get("organization", "").strip():
        answers["organization"] = find_organization_in_reach(request, words, Permission.FORMS_VIEW).code
    return {key: str(answer) for key, answer in answers.items()}


def read_typed_cells(data: QueryDict) -> dict[str, str]:
    """Return the cells that were typed."""
    return {key: str(text) for key, text in data.items() if name_question(key) == TYPED}
