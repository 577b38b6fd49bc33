"""Shared form fields, and the base class `EntryForm`.

They validate only the format of input. The domain actions enforce the business rules.
"""

from collections.abc import Sequence
from datetime import date, time, timedelta
from typing import Any, ClassVar

from django import forms
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core import inputs
from taizhang.core.personal_numbers.typed_numbers import holds_refused_number, is_number_refusal
from taizhang.kernel.errors import Refused
from taizhang.kernel.tables.values import read_exact_day, read_time
from taizhang.kernel.tables.vocabulary import says_nothing
from taizhang.web.ui.clock import today

A_YEAR = timedelta(days=366)
# The error message for each kind of required field that is left empty. A subclass must come before its base.
REQUESTS = {
    forms.MultipleChoiceField: _("Choose at least one."),
    forms.ChoiceField: _("Choose one."),
    forms.FileField: _("Choose a file."),
    forms.BooleanField: _("Tick this box to go on."),
}


class DayInput(forms.DateInput):
    """A widget for the browser's own date picker, whose value is written as 2018-05-31 in every language."""

    input_type = "date"

    def __init__(self, attrs: dict[str, Any] | None = None) -> None:
        super().__init__(attrs, format="%Y-%m-%d")


class DayField(forms.DateField):
    """A date field that also accepts other common spellings, for browsers without a date picker."""

    widget = DayInput

    def to_python(self, value: Any) -> date | None:
        """Parse the typed date, or return None for an empty field."""
        if not isinstance(value, str):
            return super().to_python(value)
        if not value.strip():
            return None
        try:
            return parse_day(value)
        except Refused:
            raise ValidationError(self.error_messages["invalid"], code="invalid") from None


class ClockField(forms.TimeField):
    """A time field that also accepts other common spellings, for browsers without a time picker."""

    def to_python(self, value: Any) -> time | None:
        """Parse the typed time, or return None for an empty field."""
        try:
            return super().to_python(value)
        except ValidationError as invalid:
            try:
                return read_time(value)
            except ValueError:
                raise invalid from None


class FilesInput(forms.ClearableFileInput):
    """A file input that accepts several files."""

    allow_multiple_selected = True


class FilesField(forms.FileField):
    """A form field for uploading one or more files."""

    widget = FilesInput

    def clean(self, data: Any, initial: Any = None) -> list[UploadedFile[bytes]]:
        """Validate each uploaded file as a `FileField` would, and return them as a list."""
        files = data if isinstance(data, list | tuple) else [data]
        return [super(FilesField, self).clean(file, initial) for file in files or [None]]


class TextField(forms.CharField):
    """The form field for an `inputs.Text` declaration, which validates exactly as the action does."""

    def __init__(self, declared: inputs.Text, **options: Any) -> None:
        super().__init__(max_length=declared.max_length, strip=isinstance(declared, inputs.Line), **options)
        self.declared = declared

    def to_python(self, value: Any) -> str:
        """Normalise the text as the action will, so that the stored length is what gets validated."""
        return str(self.declared.normalize(super().to_python(value)))

    def validate(self, value: str) -> None:
        """Reject a missing required text, or a text that breaks the rules of the field's `inputs.Text` declaration."""
        super().validate(value)
        for problem in self.declared.find_problems(value, "max_length"):
            raise ValidationError(problem.sentence(gettext), code=problem.code)


class LinesField(forms.Field):
    """A textarea field whose value is a tuple with one item for each line."""

    widget = forms.Textarea
    stored: Sequence[str] = ()  # The items with which the form was opened.

    def to_python(self, value: str | None) -> tuple[str, ...]:
        """Split the text into items, and drop newly entered placeholders such as 无 ("none")."""
        items = split_items(value or "", self.stored)
        return tuple(item for item in items if item in self.stored or not says_nothing(item))


class EntryForm(forms.Form):
    """A form with a field for each input that the dataclass `entry_class` declares, much like a `ModelForm`.

    A field that the form declares itself replaces the generated one, and gets the input's label if it has none.
    """

    entry_class: ClassVar[type]

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        declared_inputs = inputs.list_inputs(self.entry_class).values()
        for declared in declared_inputs:
            if declared.key not in self.fields:
                self.fields[declared.key] = build_input_field(declared)
            elif not self.fields[declared.key].label:
                self.fields[declared.key].label = _(declared.label)
            if isinstance(declared, inputs.Lines):
                self._show_lines(declared.key)
        self.order_fields([declared.key for declared in declared_inputs])

    def _show_lines(self, key: str) -> None:
        """Show the initial list of the field `key` as one item per line, and store the items on the field."""
        items = self.initial.get(key)
        if isinstance(items, list | tuple):
            self.fields[key].stored = items  # type: ignore[attr-defined]
            self.initial = {**self.initial, key: "\n".join(items)}

    @property
    def entry_values(self) -> dict[str, Any]:
        """The cleaned values that are not None, keyed by their field names in `entry_class`."""
        declared_inputs = inputs.list_inputs(self.entry_class).values()
        values = {declared.name: self.cleaned_data.get(declared.key) for declared in declared_inputs}
        return {name: value for name, value in values.items() if value is not None}


def build_input_field(declared: inputs.Input, **options: Any) -> forms.Field:
    """Build the form field for the input `declared`, passing `options` to the field."""
    options = {"label": _(declared.label), "required": declared.required, **options}
    match declared:
        case inputs.Line() | inputs.Prose():
            return TextField(declared, **options)
        case inputs.Day():
            return DayField(error_messages={"invalid": _("Write the date as 2018-05-16.")}, **options)
        case inputs.Hour():
            return ClockField(error_messages={"invalid": _("Enter the time in the format 19:30.")}, **options)
        case inputs.Count():
            return forms.IntegerField(min_value=0, **options)
        case inputs.Choice():
            widget = forms.Select(attrs={"lang": "zh-Hans"})  # The options are in Chinese in every language.
            return forms.ChoiceField(choices=[("", "—"), *declared.options.items()], widget=widget, **options)
    plain: dict[type, type[forms.Field]] = {
        inputs.Lines: LinesField,
        inputs.Reference: forms.UUIDField,
        inputs.Flag: forms.BooleanField,
    }
    return plain[type(declared)](**options)


def split_items(text: str, stored: Sequence[str]) -> tuple[str, ...]:
    """Split a textarea's `text` into items, one for each non-empty line.

    If several consecutive lines equal one of the previously `stored` items, they stay a single item.
    """
    lines = _split_lines(text)
    stored_by_lines = {_split_lines(item): item for item in stored if item.strip()}
    lengths = sorted({len(parts) for parts in stored_by_lines}, reverse=True)
    items = []
    start = 0
    while start < len(lines):
        length = next((length for length in lengths if lines[start : start + length] in stored_by_lines), 1)
        items.append(stored_by_lines.get(lines[start : start + length], lines[start]))
        start += length
    return tuple(items)


def parse_day(text: str) -> date:
    """Parse a typed date, or refuse it.

    A two-digit year gets the latest century that puts the date at most one year in the future.
    """
    return read_exact_day(text, today() + A_YEAR)


def list_errors(bound: forms.BoundField) -> list[str]:
    """List a field's error messages, replacing the generic "required" message with one for the kind of field."""
    general = gettext("This field is required.")  # Our catalogue words this message as a request.
    request = next((str(text) for kind, text in REQUESTS.items() if isinstance(bound.field, kind)), general)
    return [request if error == general else str(error) for error in bound.errors]


def add_refusal(form: forms.BaseForm, refusal: Refused, field: str | None = None) -> None:
    """Add a refusal's message as an error of `form`, or of its `field`.

    The refusal of a personal number goes to the field that contains the number.
    """
    if is_number_refusal(refusal):
        names = (bound.name for bound in form.visible_fields())
        field = next((name for name in names if holds_refused_number(name, str(form[name].data), refusal)), field)
    form.add_error(field, forms.ValidationError(refusal.sentence(gettext), code=refusal.code))


def clean_form(form: forms.Form) -> Any:
    """Return the cleaned data of a form that has no page on which to show errors, or refuse with its first error."""
    if not form.is_valid():
        complaint = next(iter(form.errors.values()))[0]
        # API clients may rely on this code, so it stays the same for forms that are not about cases.
        raise Refused("{complaint}", code="cases.form", complaint=complaint)
    return form.cleaned_data


def _split_lines(text: str) -> tuple[str, ...]:
    return tuple(line.strip() for line in text.splitlines() if line.strip())
