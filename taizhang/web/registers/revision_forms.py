"""The form in which a register is changed without its file: its name, columns, steps and lights."""

from collections.abc import Iterable
from datetime import date
from typing import Any

from django import forms
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.drafting.additions import refuse_private
from taizhang.domain.registers.drafting.column_kind import ColumnKind
from taizhang.domain.registers.drafting.columns import Column
from taizhang.domain.registers.drafting.drafts import DraftColumn
from taizhang.domain.registers.drafting.revisions import (
    DAYS,
    Duration,
    Revision,
    StepInput,
    read_days_late,
    read_duration,
)
from taizhang.domain.registers.drafting.writing import LONGEST_LABEL, make_labels, write_type
from taizhang.domain.registers.reader.steps import MOST_UNITS
from taizhang.web.registers.draft_forms import KIND_LABELS, BasisForm

UNIT_LABELS = {
    DAYS: pgettext_lazy("deadline", "days"),
    "working_days": pgettext_lazy("deadline", "working days"),
    "months": pgettext_lazy("deadline", "months"),
}
LIGHT_LABELS = {"yellow": _("Yellow when late by more than (days)"), "red": _("Red when late by more than (days)")}
NEW_KINDS = (
    *(ColumnKind.TEXT, ColumnKind.NUMBER, ColumnKind.MONEY, ColumnKind.PERCENT, ColumnKind.DAY),
    *(ColumnKind.MONTH, ColumnKind.FLAG, ColumnKind.PERSON, ColumnKind.PHONE),
)
FIRST_STEPS, FURTHER_STEPS = 4, 1  # empty rows
NEW = "new-"  # before the names of inputs that show nothing stored
Row = dict[str, Any]  # the bound fields of a step or a column, by what they hold


class RevisionForm(BasisForm):
    """The settings of a register. What only its file can say is neither shown nor touched."""

    title = forms.CharField(label=_("Name of the register"), max_length=200)
    clause = forms.CharField(label=_("Clause"), max_length=60, required=False)

    def __init__(self, revision: Revision, today: date, data: Any = None) -> None:
        self._revision, self._definition = revision, revision.earlier
        document, clause = revision.basis
        initial = {"title": self._definition.title.zh, "document": document, "clause": clause}
        super().__init__(today, data, initial={**initial, "ends_on": self._definition.ends_on})
        steps = self._definition.steps.values()
        self.steps = [self._add_step(f"step-{step.code}", step, is_first=not place) for place, step in enumerate(steps)]
        empty_rows = range(FURTHER_STEPS if steps else FIRST_STEPS)
        self.new_steps = [self._add_step(f"{NEW}step{number}", is_first=not (steps or number)) for number in empty_rows]
        self.columns = [self._add_column(code) for code in self._definition.fields]
        label = forms.CharField(label=_("Add a column"), max_length=LONGEST_LABEL, required=False)
        kinds = [(kind.value, KIND_LABELS[kind]) for kind in NEW_KINDS]
        self.new_column = self._add_row(f"{NEW}column", {"label": label, "kind": _choose(_("What it holds"), kinds)})
        self.lights = self._add_row("light", dict(self._build_lights()))

    @property
    def new_names(self) -> list[str]:
        """The names of the inputs that add something."""
        return [name for name in self.fields if name.startswith(NEW)]

    def clean(self) -> None:
        """Refuse a deadline without the name of its step, and a red light that comes before the yellow one."""
        for row in self.new_steps:
            values = self._read(row)
            if not values["label"] and (values.get("amount") is not None or values.get("due")):
                self.add_error(row["label"].name, gettext("Enter the name of this step."))
        days = self._read(self.lights)
        if days.get("yellow") is not None and days.get("red") is not None and days["red"] <= days["yellow"]:
            self.add_error(self.lights["red"].name, gettext("Enter more days than for the yellow light."))

    def revise(self) -> Revision:
        """Return the revision with what was entered."""
        revision, data = self._revision, self.cleaned_data
        revision.describe(**{name: data[name] for name in ("title", "document", "clause", "ends_on")})
        self._revise_columns()
        self._revise_steps()
        for colour, days in self._read(self.lights).items():
            revision.set_light(colour, days)
        return revision

    def _revise_columns(self) -> None:
        columns = dict(zip(self._definition.fields, map(self._read, self.columns), strict=True))
        for code, values in columns.items():
            self._revision.rename_field(code, values["label"])
        self._revision.list_fields([code for code, values in columns.items() if values["listed"]])
        if (new := self._read(self.new_column))["label"]:
            drafted = DraftColumn(Column(0, new["label"], (), self.today), ColumnKind(new["kind"] or "text"), ())
            refuse_private(drafted, self._definition)
            self._revision.add_field(make_labels([drafted])[0], write_type(drafted))

    def _revise_steps(self) -> None:
        steps = dict(zip(self._definition.steps, map(self._read, self.steps), strict=True))
        for code, values in steps.items():
            self._revision.change_step(code, _build_step(values))
        for code in reversed([code for code, values in steps.items() if values["removed"]]):
            self._revision.remove_step(code)
        for values in map(self._read, self.new_steps):
            if values["label"]:
                self._revision.add_step(_build_step(values), values.get("before", ""))

    def _read(self, row: Row) -> dict[str, Any]:
        return {key: self.cleaned_data.get(bound.name) for key, bound in row.items()}

    def _add_row(self, prefix: str, fields: dict[str, forms.Field]) -> Row:
        self.fields |= {f"{prefix}-{key}": field for key, field in fields.items()}
        return {key: self[f"{prefix}-{key}"] for key in fields}

    def _add_column(self, code: str) -> Row:
        label, is_listed = self._definition.fields[code].label.zh, code in self._definition.columns
        fields = {
            "label": forms.CharField(label=label, max_length=LONGEST_LABEL, initial=label),
            "listed": _tick(_("Shown in the list"), is_listed, disabled=is_listed and code == self._definition.key),
        }
        return self._add_row(f"column-{code}", fields)

    def _add_step(self, prefix: str, step: StepDefinition | None = None, *, is_first: bool) -> Row:
        name = step.label.zh if step else ""
        fields: dict[str, forms.Field] = {
            "label": forms.CharField(
                label=_("Name of the step"), max_length=LONGEST_LABEL, initial=name, required=bool(step)
            ),
            **({} if is_first else _build_time(step)),  # nothing comes before the first
            "closes": _tick(_("Ends the entry"), bool(step and step.closes)),
        }
        days = [
            (code, field.label.zh) for code, field in self._definition.fields.items() if field.type is FieldType.DAY
        ]
        if days:
            fields["due"] = _choose(_("Or by the day in the column"), [("", "—"), *days], step.due if step else "")
        if step:
            fields["removed"] = _tick(_("Remove this step"), False)
        elif steps := self._definition.steps.values():
            fields["before"] = _choose_position(steps)
        return self._add_row(prefix, fields)

    def _build_lights(self) -> Iterable[tuple[str, forms.Field]]:
        """Yield an input for each light but those that look at more than a delay."""
        for colour, label in LIGHT_LABELS.items():
            days = read_days_late(self._definition.lights.get(colour))
            if days is not None or colour not in self._definition.lights:
                yield colour, _count(label, days)


def _build_time(step: StepDefinition | None) -> dict[str, forms.Field]:
    """Return the inputs of a time; none for one that is made of several units."""
    duration = read_duration(step.within) if step else None
    if step and step.within and duration is None:
        return {}
    return {
        "amount": _count(_("Deadline"), duration.amount if duration else None),
        "unit": _choose(_("Counted in"), UNIT_LABELS.items(), duration.unit if duration else DAYS),
    }


def _build_step(values: dict[str, Any]) -> StepInput:
    amount = values.get("amount")
    within = None if amount is None else Duration(amount, values["unit"] or DAYS)
    return StepInput(values["label"], within, values.get("due", ""), values["closes"])


def _choose_position(steps: Iterable[StepDefinition]) -> forms.Field:
    """Return the choice where a new step stands; at first, before the ends of the register."""
    in_line = [step for step in steps if not step.between]
    options = [(step.code, gettext("Before “%(step)s”") % {"step": step.label.zh}) for step in in_line]
    first_end = next((step.code for step in in_line if step.closes), "")
    return _choose(_("Where it stands"), [*options, ("", gettext("As the last step"))], first_end)


def _choose(label: Any, options: Iterable[tuple[str, Any]], initial: str = "") -> forms.Field:
    return forms.ChoiceField(label=label, choices=list(options), initial=initial, required=False)


def _count(label: Any, initial: int | None) -> forms.Field:
    return forms.IntegerField(label=label, min_value=0, max_value=MOST_UNITS, initial=initial, required=False)


def _tick(label: Any, initial: bool, *, disabled: bool = False) -> forms.Field:
    return forms.BooleanField(label=label, initial=initial, required=False, disabled=disabled)
