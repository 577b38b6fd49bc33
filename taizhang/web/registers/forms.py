"""Forms made from the definition of a register."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.domain.registers.actions.entries import LONGEST_REASON
from taizhang.domain.registers.actions.steps import LONGEST_NOTE
from taizhang.domain.registers.definitions import LogDefinition, RegisterDefinition
from taizhang.domain.registers.field_definitions import CHOICE_TYPES, NUMBERS, FieldDefinition, FieldType
from taizhang.domain.registers.step_definitions import StepDefinition
from taizhang.domain.registers.values import LONGEST_LONG_TEXT, LONGEST_TEXT, ValuesRefused
from taizhang.web.ui.forms import DayField, DayInput, FilesField

YES_NO = (("", "—"), ("yes", _("Yes")), ("no", _("No")))


class ValuesForm(forms.Form):
    """The fields of an entry or of a log row; what they may hold, the action says.

    `locked` has the fields that are only shown, each with the sentence that says why.
    """

    def __init__(
        self,
        fields: Iterable[FieldDefinition],
        lang: str,
        data: Any = None,
        *,
        locked: Mapping[str, str] | None = None,
        **options: Any,
    ) -> None:
        super().__init__(data, **options)
        self.codes = []
        for field in fields:
            self.fields[field.code] = built = self.build_field(field, lang)
            if locked and field.code in locked:
                built.disabled, built.required, built.help_text = True, False, locked[field.code]
            else:
                self.codes.append(field.code)

    def build_field(self, field: FieldDefinition, lang: str) -> forms.Field:
        """Return the form field for a field of a register."""
        return build_field(field, lang)

    @property
    def values(self) -> dict[str, Any]:
        """What was entered, by the codes of the fields."""
        return {code: self.cleaned_data.get(code) for code in self.codes}

    def refuse(self, refused: ValuesRefused) -> None:
        """Show each fault beside its field."""
        for code, fault in refused.faults.items():
            self.add_error(code if code in self.fields else None, fault.sentence(gettext))


def build_field(field: FieldDefinition, lang: str) -> forms.Field:
    """Return the form field for a field of a register."""
    shared: dict[str, Any] = {"label": field.label.words(lang), "required": field.required}
    if field.type in CHOICE_TYPES:
        options = [(code, label.words(lang)) for code, label in field.options.items()]
        if field.type is FieldType.CHOICES:
            return forms.MultipleChoiceField(choices=options, widget=forms.CheckboxSelectMultiple, **shared)
        return forms.ChoiceField(choices=[("", "—"), *options], **shared)
    if field.type is FieldType.FLAG:
        return forms.ChoiceField(choices=YES_NO, **shared)
    if field.type is FieldType.DAY:
        return forms.CharField(widget=DayInput, **shared)
    if field.type is FieldType.LONG_TEXT:
        return forms.CharField(widget=forms.Textarea(attrs={"rows": 3}), max_length=LONGEST_LONG_TEXT, **shared)
    found = forms.CharField(max_length=LONGEST_TEXT, help_text=_HELP.get(field.type, ""), **shared)
    if field.type in NUMBERS:
        found.widget.attrs["inputmode"] = "decimal"
    return found


_HELP = {
    FieldType.MONTH: _("Such as 2018-05."),
    FieldType.ORGANIZATION: _("Its name or code."),
    FieldType.PERSON: _("The member's name."),
    FieldType.PEOPLE: _("The members' names, separated by commas."),
}


class EntryForm(ValuesForm):
    """A new entry: whose it is, and since when."""

    id = forms.UUIDField(widget=forms.HiddenInput)
    organization = forms.ChoiceField(label=_("Organisation"))
    opened_on = DayField(label=_("Date added"), help_text=_("For past entries, the day on which it really began."))

    def __init__(
        self, definition: RegisterDefinition, lang: str, data: Any, keepers: Sequence[tuple[str, str]], **options: Any
    ) -> None:
        super().__init__(definition.typed_fields.values(), lang, data, **options)
        choice: Any = self.fields["organization"]
        choice.choices = keepers


class GridForm(ValuesForm):
    """One row of a table in which many entries are corrected and added; new ones name their organisation."""

    def __init__(
        self, definition: RegisterDefinition, lang: str, data: Any, keepers: Sequence[tuple[str, str]], **options: Any
    ) -> None:
        super().__init__(definition.typed_fields.values(), lang, data, **options)
        if keepers:
            self.fields["organization"] = forms.ChoiceField(
                label=_("Organisation"), choices=keepers, initial=keepers[0][0]
            )

    def build_field(self, field: FieldDefinition, lang: str) -> forms.Field:
        """Return a field of one line: options are typed, like names."""
        if field.type in (FieldType.CHOICES, FieldType.LONG_TEXT):
            return forms.CharField(label=field.label.words(lang), required=field.required)
        return super().build_field(field, lang)


class StepForm(forms.Form):
    """A step: which, where several are possible, on which day, with a few words and the papers for it."""

    step = forms.ChoiceField(label=_("Step"))
    on = DayField(label=_("Day"))
    words = forms.CharField(
        label=pgettext_lazy("register", "Note"), max_length=LONGEST_NOTE, required=False, widget=forms.Textarea
    )

    papers = FilesField(label=_("Files"), max_length=200, required=False)

    def __init__(self, steps: Sequence[StepDefinition], lang: str, data: Any = None, **options: Any) -> None:
        super().__init__(data, **options)
        self.steps = steps
        self.fields["words"].widget.attrs["rows"] = 2
        self.fields["papers"].help_text = steps[0].filed(lang) if len(steps) == 1 else ""
        choice: Any = self.fields["step"]
        choice.choices = [(each.code, each.label.words(lang)) for each in steps]
        if len(steps) == 1:
            choice.widget, choice.initial = forms.HiddenInput(), steps[0].code


class LogForm(ValuesForm):
    """One row of a log, or several pasted from a spreadsheet."""

    on = DayField(label=_("Day"), required=False)
    pasted = forms.CharField(
        label=_("Or paste rows from Excel"),
        required=False,
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text=_("With headings, or the day first and then one column for each field, in this order."),
    )

    def __init__(self, definition: LogDefinition, lang: str, data: Any = None, **options: Any) -> None:
        super().__init__(definition.typed_fields.values(), lang, data, **options)
        if definition.every is not None:
            self.fields["on"] = forms.CharField(
                label=pgettext_lazy("log", "Period"), required=False, help_text=_("Such as 2018-05.")
            )
        for code in self.codes:  # one of the two ways is used; the action asks for what is missing
            self.fields[code].required = False
        self.order_fields(["on", *self.codes, "pasted"])


class ReasonForm(forms.Form):
    """Why something is taken back."""

    because = forms.CharField(label=_("Reason"), max_length=LONGEST_REASON)


class FileForm(forms.Form):
    """A definition file or a workbook."""

    file = forms.FileField(label=_("File"), allow_empty_file=True, max_length=400)
