"""The form that creates an API key."""

from datetime import date, timedelta
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from taizhang.domain.access import policy
from taizhang.domain.access.models import Account
from taizhang.web.api.keys.labels import KEY_LABELS
from taizhang.web.orgs.forms import OrganizationField
from taizhang.web.ui.forms import DayField

DEFAULT_LIFETIME = timedelta(days=90)


class KeyForm(forms.Form):
    """The name, permissions, organisation and expiry date of a new API key."""

    name = forms.CharField(label=_("Key name"), help_text=_("The program that will use it."), max_length=60)
    permissions = forms.MultipleChoiceField(
        label=_("What it can do"),
        help_text=_("The key never has more permissions than your posts give you at the time."),
        widget=forms.CheckboxSelectMultiple,
    )
    organization = OrganizationField(
        label=_("Only for one organisation and those below it"),
        help_text=_("Enter the code, name or pinyin initials."),
        required=False,
    )
    expires_on = DayField(label=_("Last day"), help_text=_("No later than one year from today."))

    def __init__(self, data: Any, account: Account, today: date) -> None:
        # Imported here because the API library is slow to load.
        from taizhang.web.api.openapi import offered_permissions

        super().__init__(data, initial={"expires_on": today + DEFAULT_LIFETIME})
        permissions = [permission for permission in offered_permissions() if policy.may(account, permission, on=today)]
        # The API's description and its refusals name a permission by its code.
        choices = [(permission.value, f"{permission.value} · {KEY_LABELS[permission]}") for permission in permissions]
        self.fields["permissions"].choices = choices  # type: ignore[attr-defined]
