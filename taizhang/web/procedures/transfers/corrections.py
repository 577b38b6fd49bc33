"""The form that corrects a letter of transfer."""

from django import forms
from django.utils.translation import gettext

from taizhang.web.registers.forms import ValuesForm


class LetterChangeForm(ValuesForm):
    """The values of a letter, whose destination can change from a branch to a name outside, and back."""

    def pair_fields(self, organization: forms.BoundField, text: forms.BoundField) -> None:
        """Keep both inputs."""
        if not text.field.disabled:
            text.help_text = gettext("Change either this name or the branch. The other follows.")
