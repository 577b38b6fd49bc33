"""Forms of a plan of visits, and of a visit."""

from collections.abc import Iterable
from datetime import date
from typing import Any
from uuid import UUID

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from taizhang.core.reasons import GENERAL_REASON
from taizhang.domain.inspections.models import Plan, Round
from taizhang.domain.inspections.texts import MAX_LENGTHS
from taizhang.domain.inspections.visits.actions.visits import NAME_SEPARATOR
from taizhang.domain.inspections.visits.queries import find_office_people
from taizhang.domain.orgs.models import Person
from taizhang.kernel.errors import Refused
from taizhang.web.inspections.teams import TEAM, Staff, build_picker
from taizhang.web.orgs.forms import OrganizationField, PersonField
from taizhang.web.ui.forms import DayField, build_input_field
from taizhang.web.ui.http import refusal_sentence
from taizhang.web.ui.pages import PageRequest


class PlanForm(forms.Form):
    """The form that creates an office's inspection plan for a year."""

    office = OrganizationField(
        label=pgettext_lazy("visit", "Office"), help_text=_("Enter the code, name or pinyin initials.")
    )
    year = forms.TypedChoiceField(label=_("Year"), coerce=int)
    subject = forms.CharField(
        label=_("What is inspected"),
        max_length=MAX_LENGTHS["subject"],
        help_text=_("All inspection subjects of the year, merged into one item."),
    )
    basis = forms.CharField(
        label=pgettext_lazy("visit", "Ground"),
        max_length=MAX_LENGTHS["basis"],
        help_text=_("The document or approval it is based on."),
    )

    def __init__(self, data: Any, office: str, year: int) -> None:
        super().__init__(data, initial={"office": office, "year": year})
        self.fields["year"].choices = [(choice, str(choice)) for choice in (year, year + 1)]  # type: ignore[attr-defined]


class WideningForm(forms.Form):
    """The form that extends an inspection plan: the new subject and basis, and the reason."""

    subject = forms.CharField(label=_("What is inspected"), max_length=MAX_LENGTHS["subject"])
    basis = forms.CharField(label=pgettext_lazy("visit", "Ground"), max_length=MAX_LENGTHS["basis"])
    because = build_input_field(GENERAL_REASON)


class VisitForm(forms.Form):
    """The form that plans a visit: the organisation, day, visitors and purpose."""

    id = forms.UUIDField(widget=forms.HiddenInput)
    round = forms.ChoiceField(label=pgettext_lazy("round", "Round"), required=False)
    organization = OrganizationField(
        label=_("Organisations to visit"), help_text=_("Enter the code, name or pinyin initials.")
    )
    visits_on = DayField(label=_("Day"))
    team = forms.CharField(
        label=_("Who comes"), required=False, help_text=_("Enter a name, pinyin or initials. The first person leads.")
    )
    visitors = forms.CharField(
        label=_("Who else comes"),
        max_length=MAX_LENGTHS["visitors"],
        required=False,
        help_text=_("Keep the group small. Enter names or the number of people."),
    )
    purpose = forms.CharField(label=_("What for"), max_length=MAX_LENGTHS["purpose"])

    def __init__(self, data: Any, initial: dict[str, Any], rounds: Iterable[Round], plan: Plan, on: date) -> None:
        super().__init__(data, initial=initial)
        offered = [(str(each.pk), f"{each.title} · {each.get_kind_display()}") for each in rounds]
        self.fields["round"].choices = [("", _("by itself")), *offered]  # type: ignore[attr-defined]
        self.staff = Staff(find_office_people(plan.organization_id, on))
        self.fields[TEAM].widget = build_picker(plan.pk, on)

    def clean_team(self) -> list[UUID]:
        """Return the IDs of the chosen inspectors, with the leader first."""
        try:
            return self.staff.read(self.cleaned_data[TEAM])
        except Refused as refusal:
            raise forms.ValidationError(refusal_sentence(refusal)) from None

    def clean_visitors(self) -> str:
        """Return one text with the names of the chosen inspectors, followed by the other visitors as typed."""
        names = [self.staff.people[key].name for key in self.cleaned_data.get(TEAM, ())]
        visitors = NAME_SEPARATOR.join(filter(None, [*names, self.cleaned_data["visitors"]]))
        if not visitors and TEAM not in self.errors:
            raise forms.ValidationError(_("Choose or enter the people who will come."))
        return visitors


class InspectorForm(forms.Form):
    person = PersonField(label=_("Somebody else"))

    def __init__(self, data: Any, request: PageRequest, staff: Iterable[Person]) -> None:
        super().__init__(data)
        field: Any = self.fields["person"]
        field.request = request
        field.known = {str(person.pk): person for person in staff}
