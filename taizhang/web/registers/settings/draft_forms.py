"""The form for a register's title, the document on which it is based, and its last day."""

from datetime import date
from typing import Any

from django import forms
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.reasons import REVIEW_REASON
from taizhang.domain.registers.definitions.reader.files import LONGEST_CAP_BASIS
from taizhang.domain.registers.drafting.titles import LONGEST_TITLE
from taizhang.domain.registers.values.validation import TEN_YEARS
from taizhang.web.ui.forms import DayField


class BasisForm(forms.Form):
    """A form for a register's title, the document on which it is based, and its last day."""

    title = forms.CharField(label=_("Name of the register"), max_length=LONGEST_TITLE)
    document = forms.CharField(
        label=_("Document that it rests on"),
        max_length=200,
        help_text=_("The plan, notice or rule that asks for this list."),
        error_messages={"required": _("Enter it: without a document nobody may be asked to keep a list.")},
    )
    ends_on = DayField(label=_("Valid until"))

    def __init__(self, today: date, data: Any, initial: dict[str, Any]) -> None:
        super().__init__(data, initial=initial)
        self.today = today

    def clean_ends_on(self) -> date:
        """Refuse a new last day that is past, or in a mistyped century."""
        day: date = self.cleaned_data["ends_on"]
        if day != self.initial["ends_on"] and not self.today <= day <= self.today + TEN_YEARS:
            raise forms.ValidationError(gettext("Choose a day from today on, within ten years."))
        return day


class OverCapBasisForm(BasisForm):
    """The form of a draft that would exceed the cap on burden, with the document that allows this."""

    cap_basis = forms.CharField(
        label=_("Document that allows it to be sent over the cap"), max_length=LONGEST_CAP_BASIS
    )


class ReturnedBasisForm(BasisForm):
    """The form of a draft that the district has sent back, with a sentence for one that is submitted unchanged."""

    reply = forms.CharField(label=_("Reply to the return"), max_length=REVIEW_REASON.max_length, required=False)
