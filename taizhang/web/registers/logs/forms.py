"""Forms that correct a row of a log, or fill in a period for many entries."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django import forms
from django.utils.translation import gettext, pgettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import in_words
from taizhang.core.reasons import REGISTER_REASON
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import LogDefinition
from taizhang.domain.registers.entries.rights import Rights, not_yours
from taizhang.domain.registers.models import Entry
from taizhang.kernel.periods import Period
from taizhang.web.registers.entries.editing import write_initial
from taizhang.web.registers.forms import ValuesForm, write_label
from taizhang.web.ui.forms import DayField, build_input_field

OFFERED = 24  # periods in a list, back from the present one


class CorrectionForm(forms.Form):
    """The day or period of a corrected row, and the reason."""

    on = DayField(label=_("Day"))
    because = build_input_field(REGISTER_REASON)

    def __init__(self, log: LogDefinition, on: date, today: date, data: Any = None) -> None:
        super().__init__(data, initial={"on": on})
        if log.every is not None:
            periods = list_periods(Period.containing(on, log.every), today)
            self.fields["on"] = forms.TypedChoiceField(
                label=pgettext("log", "Period"),
                choices=[(period.first.isoformat(), in_words(period)) for period in periods],
                coerce=date.fromisoformat,
            )


class PeriodForm(ValuesForm):
    """The cells of one entry in a period."""

    def build_field(self, field: FieldDefinition) -> forms.Field:
        """Return a cell of one line, in which an option may also be named by its label, as Excel has it."""
        cell = forms.CharField(label=write_label(field), required=False)
        usual = super().build_field(field).widget
        if isinstance(usual, forms.Select):
            options = dict(usual.choices)
            sent = self.data.get(self.add_prefix(field.code), "")
            cell.widget = forms.Select(choices=[*options.items(), *([] if sent in options else [(sent, sent)])])
        elif "inputmode" in usual.attrs:
            cell.widget.attrs["inputmode"] = usual.attrs["inputmode"]
        return cell


class PasteForm(forms.Form):
    """Lines from a spreadsheet, each with the name of its entry."""

    pasted = forms.CharField(
        label=_("Or paste rows from Excel"),
        required=False,
        strip=False,
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text=_("The name of the entry first, then the columns of this table. The rows may be in any order."),
    )


def list_periods(chosen: Period, today: date) -> list[Period]:
    """Return the periods to choose from, the latest first."""
    periods = [Period.containing(today, chosen.kind)]
    while len(periods) < OFFERED:
        periods.append(periods[-1].previous)
    return sorted({*periods, chosen}, reverse=True)


def find_locks(log: LogDefinition, rights: Rights, entry: Entry) -> dict[str, str]:
    """Return the fields of a log that other people fill in, each with the sentence that says who."""
    return {
        field.code: not_yours(field.label, field.filled_by or log.filled_by).sentence(gettext)
        for field in log.typed_fields.values()
        if not rights.may_report(entry, log, field)
    }


def write_row(
    log: LogDefinition, values: Mapping[str, Any], names: Mapping[str, str], *, cells: bool = False
) -> dict[str, Any]:
    """Return the stored values of a row as its form shows them; in `cells`, several options are one line."""
    return write_initial(log.typed_fields, values, names, cells=cells)
