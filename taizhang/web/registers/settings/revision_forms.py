"""The settings form of a register, which changes its name, columns, steps, lights and rates."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any

from django import forms
from django.utils.translation import gettext, ngettext
from django.utils.translation import gettext_lazy as _

from taizhang.domain.registers.definitions.reader.files import LONGEST_CAP_BASIS
from taizhang.domain.registers.versions.revisions.revisions import Revision, find_delay
from taizhang.web.registers.settings.column_forms import ColumnSettings
from taizhang.web.registers.settings.form_rows import NEW, RowForm, count_units, tick
from taizhang.web.registers.settings.rate_forms import RateSettings
from taizhang.web.registers.settings.step_settings import StepSettings

LIGHT_LABELS = {"yellow": _("Yellow when late by more than (days)"), "red": _("Red when late by more than (days)")}


@dataclass(frozen=True, slots=True)
class EntryCounts:
    """Whether a register has entries, and how many entries are still on an earlier version."""

    has_entries: bool = False
    kept: int = 0


class RevisionForm(RowForm):
    """The settings form of a register. Settings that only a definition file can express are left untouched."""

    title = forms.CharField(label=_("Name of the register"), max_length=200)
    clause = forms.CharField(label=_("Clause"), max_length=60, required=False)
    # It is shown only once the changes have been refused for exceeding the cap on burden.
    cap_basis = forms.CharField(
        label=_("Document that allows it to be sent over the cap"), max_length=LONGEST_CAP_BASIS, required=False
    )
    add_label = forms.CharField(
        label=_("Name of the button for a new entry"),
        max_length=40,
        required=False,
        help_text=_("Such as “New project”."),
    )

    def __init__(self, revision: Revision, today: date, data: Any = None, stock: EntryCounts | None = None) -> None:
        self._revision = revision
        self._definition = revision.earlier
        document, clause = revision.basis
        initial = {"title": self._definition.title.zh, "document": document, "clause": clause}
        initial["add_label"] = self._definition.add_label.zh if self._definition.add_label else ""
        super().__init__(today, data, initial={**initial, "ends_on": self._definition.ends_on})
        self.steps = StepSettings(self, self._definition)
        stock = stock or EntryCounts()
        self.columns = ColumnSettings(self, self._definition, has_entries=stock.has_entries)
        self.kept = self.add_row(f"{NEW}kept", {"follow": tick(_label_kept(stock.kept), False)} if stock.kept else {})
        self.lights = self.add_row("light", dict(self._build_lights()))
        self.rates = RateSettings(self, self._definition)

    def clean(self) -> None:
        """Validate the columns, rates and steps, and check that the red light's delay exceeds the yellow light's."""
        self.columns.clean()
        self.rates.clean()
        self.steps.clean()
        days = self.read(self.lights)
        if days.get("yellow") is not None and days.get("red") is not None and days["red"] <= days["yellow"]:
            self.add_error(self.lights["red"].name, gettext("Enter more days than for the yellow light."))

    def revise(self) -> Revision:
        """Apply all the submitted settings to the form's `Revision`, and return it."""
        revision = self._revision
        data = self.cleaned_data
        revision.describe(**{name: data[name] for name in ("title", "document", "clause", "ends_on")})
        if data["cap_basis"]:
            revision.set_cap_basis(data["cap_basis"])
        revision.brings_kept_entries = self.read(self.kept).get("follow", False)
        self.columns.revise(revision)
        self.rates.revise(revision)
        self.steps.revise(revision)
        if self.list_changed({"label": self["add_label"]}):
            revision.set_add_label(data["add_label"])
        for colour, days in self.read(self.lights).items():
            revision.set_light(colour, days)
        self.columns.give_reasons(revision)
        return revision

    def _build_lights(self) -> Iterable[tuple[str, forms.Field]]:
        """Yield, for each colour of warning light, an input for the number of days after which it comes on.

        A colour whose rules are more complex than a single delay gets no input.
        """
        for colour, label in LIGHT_LABELS.items():
            delay = find_delay(self._definition, colour)
            if delay or colour not in self._definition.lights:
                yield colour, count_units(label, delay[1] if delay else None)


def _label_kept(count: int) -> str:
    return ngettext(
        "Apply these settings to the %(count)s entry that keeps an earlier version, too",
        "Apply these settings to the %(count)s entries that keep an earlier version, too",
        count,
    ) % {"count": count}
