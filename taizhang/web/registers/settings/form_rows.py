"""Inputs that come in rows, one row for each step, column or option of a register."""

from collections.abc import Iterable
from typing import Any

from django import forms

from taizhang.domain.registers.definitions.reader.steps import MOST_UNITS
from taizhang.web.registers.settings.draft_forms import BasisForm

NEW = "new-"  # before the names of inputs that show nothing stored
PROCEDURE = "add_label"  # A request without this input says nothing by leaving out a group of boxes.

Row = dict[str, Any]  # the bound fields of a step, a column or an option, by what they hold


class RowForm(BasisForm):
    """A form to which rows of inputs are added."""

    @property
    def new_names(self) -> list[str]:
        """The names of the inputs that add something."""
        return [name for name in self.fields if name.startswith(NEW)]

    def add_row(self, prefix: str, fields: dict[str, forms.Field]) -> Row:
        """Add inputs whose names begin alike, and return them bound."""
        self.fields.update({f"{prefix}-{key}": field for key, field in fields.items()})
        return {key: self[f"{prefix}-{key}"] for key in fields}

    def read(self, row: Row) -> dict[str, Any]:
        """Return what was entered in a row."""
        return {key: self.cleaned_data.get(bound.name) for key, bound in row.items()}

    def list_changed(self, row: Row) -> set[str]:
        """Return the keys of the inputs of a row that were sent with another value than they showed."""
        return {key for key, bound in row.items() if bound.name in self.changed_data and self._is_sent(bound)}

    def _is_sent(self, bound: forms.BoundField) -> bool:
        is_group = isinstance(bound.field, forms.MultipleChoiceField)
        return bound.name in self.data or (is_group and PROCEDURE in self.data)


def choose(label: Any, options: Iterable[tuple[str, Any]], initial: str = "") -> forms.Field:
    """Return a choice that may be left empty."""
    return forms.ChoiceField(label=label, choices=list(options), initial=initial, required=False)


def tick(label: Any, initial: bool, *, disabled: bool = False) -> forms.Field:
    """Return a box to tick."""
    return forms.BooleanField(label=label, initial=initial, required=False, disabled=disabled)


def tick_several(label: Any, options: Iterable[tuple[str, Any]], initial: list[str]) -> forms.Field:
    """Return a group of boxes to tick."""
    return forms.MultipleChoiceField(
        label=label, choices=list(options), initial=initial, required=False, widget=forms.CheckboxSelectMultiple
    )


def count_units(label: Any, initial: int | None) -> forms.Field:
    """Return an input for a number of days or months."""
    return forms.IntegerField(label=label, min_value=0, max_value=MOST_UNITS, initial=initial, required=False)
