"""The form in which an office says what the columns of its workbook are."""

from datetime import date
from typing import Any

from django import forms
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.domain.registers.drafting.column_kind import ColumnKind
from taizhang.domain.registers.drafting.drafts import LONGEST_TITLE, Draft, DraftColumn
from taizhang.domain.registers.values import TEN_YEARS
from taizhang.web.ui.forms import DayField

KIND_LABELS = {
    ColumnKind.TEXT: pgettext_lazy("column", "Text"),
    ColumnKind.NUMBER: pgettext_lazy("column", "Number"),
    ColumnKind.MONEY: pgettext_lazy("column", "Amount"),
    ColumnKind.PERCENT: pgettext_lazy("column", "Percentage"),
    ColumnKind.DAY: pgettext_lazy("column", "Date"),
    ColumnKind.MONTH: pgettext_lazy("column", "Month"),
    ColumnKind.PHONE: pgettext_lazy("column", "Telephone"),
    ColumnKind.IDENTITY: pgettext_lazy("column", "Identity number"),
    ColumnKind.CHOICE: pgettext_lazy("column", "Options"),
    ColumnKind.FLAG: pgettext_lazy("column", "Yes or no"),
    ColumnKind.PERSON: pgettext_lazy("column", "Person"),
    ColumnKind.STEP: pgettext_lazy("column", "Done on (with a deadline)"),
    ColumnKind.MONTHLY: pgettext_lazy("column", "A row each month"),
}
COLUMN, OMITTED = "column-", "omitted-"  # before the place of a column, in the names of its fields


class BasisForm(forms.Form):
    """What every register says of itself."""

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


class DraftForm(BasisForm):
    """A drafted register: only the document on which it rests must be typed."""

    key = forms.TypedChoiceField(label=_("Entries are known by"), coerce=int)
    unit = forms.ChoiceField(
        label=_("Unit of amounts without one"),
        choices=[(unit, unit) for unit in ("元", "万元", "亿元")],
        required=False,
    )

    def __init__(self, draft: Draft, today: date, data: Any = None) -> None:
        super().__init__(today, data, {"title": draft.title, "key": draft.key, "ends_on": date(today.year, 12, 31)})
        self._draft = draft
        headings = {column.column.place: column.column.heading for column in draft.columns}
        key: Any = self.fields["key"]
        key.choices = [(place, headings[place]) for place in draft.keys]
        if not draft.lacks_unit:
            del self.fields["unit"]
        for drafted in draft.columns:
            self._add_column(drafted)

    def _add_column(self, drafted: DraftColumn) -> None:
        column, is_omitted = drafted.column, drafted.kind is ColumnKind.NONE
        unit = f" · {column.unit}" if column.unit else ""
        kinds = (kind for kind in drafted.kinds if kind is not ColumnKind.NONE)
        self.fields[f"{COLUMN}{column.place}"] = forms.ChoiceField(
            label=column.heading,
            choices=[(kind.value, f"{KIND_LABELS[kind]}{unit * (kind is ColumnKind.MONEY)}") for kind in kinds],
            initial=(ColumnKind.TEXT if is_omitted else drafted.kind).value,
            required=False,
        )
        self.fields[f"{OMITTED}{column.place}"] = forms.BooleanField(
            label=gettext("Leave out: %(title)s") % {"title": column.heading},
            initial=is_omitted and column.place != self._draft.key,
            required=False,
        )

    def columns(self) -> list[tuple[forms.BoundField, forms.BoundField]]:
        """Return of each column its kind and whether it is left out, in the order of the sheet."""
        places = (drafted.column.place for drafted in self._draft.columns)
        return [(self[f"{COLUMN}{place}"], self[f"{OMITTED}{place}"]) for place in places]

    def clean(self) -> None:
        """Refuse to leave out the column by which entries are known."""
        if self.cleaned_data.get(f"{OMITTED}{self.cleaned_data.get('key')}"):
            self.add_error(
                "key", gettext("This column is ticked to be left out. Take the tick away, or choose another.")
            )

    def chosen(self) -> Draft:
        """Return the draft as it was corrected."""
        data = self.cleaned_data
        places = (drafted.column.place for drafted in self._draft.columns)
        kinds = {place: ColumnKind.NONE if data[f"{OMITTED}{place}"] else data[f"{COLUMN}{place}"] for place in places}
        return self._draft.choose(kinds, data["key"], data["title"])
