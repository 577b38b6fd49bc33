"""The forms that record the legal basis of a switch, and a cap."""

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from taizhang.core.reasons import GENERAL_REASON
from taizhang.domain.orgs.kinds import Level
from taizhang.domain.switches.actions import LegalBasisEntry
from taizhang.web.ui.forms import DayField, build_input_field


class LegalBasisForm(forms.Form):
    """The document on which a switch is to be on, from a day to a day, and why."""

    number = forms.CharField(
        label=_("Document number"),
        max_length=80,
        help_text=_("As printed at the top of the document."),
    )
    title = forms.CharField(label=_("Document title"), max_length=200)
    issuer = forms.CharField(label=_("Issuing body"), max_length=120)
    starts_on = DayField(label=_("First day"))
    ends_on = DayField(label=_("Last day"), help_text=_("One year at most. It is then reviewed again."))
    because = build_input_field(GENERAL_REASON, help_text=_("Everyone can read it."))

    @property
    def entry(self) -> LegalBasisEntry:
        """The input, for the action."""
        return LegalBasisEntry(**self.cleaned_data)


class CapForm(forms.Form):
    """Another cap, from a day on."""

    level = forms.ChoiceField(label=_("Level"), choices=Level.choices)
    minutes = forms.IntegerField(label=_("Minutes per month"), min_value=1, max_value=600)
    document = forms.CharField(label=_("Document"), max_length=200, help_text=_("Document number and title."))
    starts_on = DayField(label=pgettext_lazy("cap", "From"))
