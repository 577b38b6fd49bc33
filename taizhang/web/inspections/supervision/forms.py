"""Forms of supervision groups and of versions."""

from django import forms
from django.utils.translation import gettext_lazy as _

from taizhang.domain.inspections.texts import MAX_LENGTHS
from taizhang.web.ui.forms import DayField


class GroupForm(forms.Form):
    """How a group is called and reached."""

    name = forms.CharField(label=_("Name of the supervision group"), max_length=MAX_LENGTHS["group"])
    phone = forms.CharField(
        label=_("Group telephone"),
        max_length=40,
        required=False,
        help_text=_("Enter the office number, not a personal number."),
    )


class NewGroupForm(GroupForm):
    """The same, and from which day on it exists."""

    starts_on = DayField(label=_("Start date"))


class VersionForm(forms.Form):
    """From which day a version holds, and on which document it rests."""

    starts_on = DayField(label=_("Start date"))
    basis = forms.CharField(
        label=_("Supporting document"),
        max_length=MAX_LENGTHS["document"],
        help_text=_("Enter the title and number of the document so that others can find it."),
    )
