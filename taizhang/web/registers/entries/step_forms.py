"""The forms for recording a step of a register entry, optionally together with the steps that follow it.

A form has one `StepSection` for each step. A section has the step's register fields, perhaps a `MeetingForm`, and the
three inputs in `PARTS`: the day (`on`), a note (`words`) and files (`papers`). For a step that is `place_only`, `words`
asks where the paper documents are kept.

A section is dated if it has a day or a chosen meeting, and only dated sections are recorded. For example, in a form
with three steps, giving days to the first two records those two. Giving days to the first and the third is an error at
the second.

`SectionsForm` implements this for both `StepForm` and the form for a new entry (`forms.py`). A view validates the form,
passes `changes` and `read_steps` to the action, and hands a refusal to `show_refusal`.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any
from uuid import UUID

from django import forms
from django.utils.translation import gettext, pgettext, pgettext_lazy

from taizhang.core.reasons import REGISTER_REASON
from taizhang.domain.registers.actions.steps.steps import NOTE
from taizhang.domain.registers.actions.steps.submissions import StepInput, StepsRefused
from taizhang.domain.registers.calculation.formula_words import FormulaWords
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.steps.beginnings import list_ordered_steps
from taizhang.domain.registers.steps.storage_places import Taken, needs_papers, was_place_asked
from taizhang.domain.registers.values.validation import ValuesRefused, refuse_missing_value
from taizhang.domain.reviews.resubmissions import UNCHANGED
from taizhang.kernel.errors import Refused
from taizhang.web.registers.entries.meetings import MeetingForm
from taizhang.web.registers.forms import ValuesForm
from taizhang.web.ui.forms import DayField, FilesField, add_refusal
from taizhang.web.ui.pages import PageRequest

MOST_FOLLOWING = 5
FOLLOWING = "following"  # `FOLLOWING` and `PLACE` are the optional parts of the form that `?with=` can request.
PLACE = "place"
PARTS = ("on", "words", "papers")
REPLY = "reply-to-return"  # The input that only a step which was sent back has.
WHOLE = "with-values"  # The name of a hidden input. A request without it changes only the values that it contains.
# Map the code of a refusal to the input of the step's section at which it is shown.
PART_OF_REFUSAL = {
    "registers.day": "on",
    "registers.early": "on",
    "registers.late": "on",
    "registers.note": "words",
    "registers.papers": "words",
    UNCHANGED: REPLY,
}


@dataclass(frozen=True, slots=True)
class StepSection:
    """The part of a form that records one step, with the fields that are asked for there.

    `asks_place` is true if the section also asks where the entry's paper documents are kept.
    """

    step: StepDefinition
    fields: Sequence[FieldDefinition]
    needs_papers: bool = False
    asks_place: bool = False
    meeting: MeetingForm | None = None

    def name(self, part: str) -> str:
        """Return the form field name of this step's input `part`, such as "graded-on".

        It cannot clash with the code of a register field, because those have no hyphens.
        """
        return f"{self.step.code}-{part}"


def build_sections(
    definition: RegisterDefinition,
    steps: Iterable[StepDefinition],
    left_out: Collection[str],
    taken: Taken | None = None,
) -> list[StepSection]:
    """Build a form section for each of `steps`, so that no field is asked for twice.

    `left_out` holds the codes of fields to omit, and `taken` the steps that the entry has already completed.
    """
    taken = taken or {}
    asked_codes = set(left_out)
    is_place_asked = was_place_asked(definition, taken)
    sections: list[StepSection] = []
    for step in steps:
        fields = [definition.fields[code] for code in step.fields if code not in asked_codes]
        is_needed = needs_papers(definition, step, taken, is_first=not (taken or sections))
        # The place of the documents is asked for only once, unless this step needs papers of its own.
        sections.append(StepSection(step, fields, is_needed, step.place_only and (is_needed or not is_place_asked)))
        asked_codes.update(step.fields)
        is_place_asked = is_place_asked or is_needed or step.place_only
    return sections


def add_first_meeting(
    request: PageRequest, definition: RegisterDefinition, sections: Sequence[StepSection], keeper_id: UUID | None
) -> list[StepSection]:
    """Return `sections` with a form for choosing a meeting added to the first section, for an unsaved entry.

    The meetings on offer are those of the organisation `keeper_id`. Nothing is added if the step needs no meeting.
    """
    if not (sections and sections[0].step.meeting and keeper_id):
        return list(sections)
    state = EntryState(Entry(organization_id=keeper_id), definition, request.today)
    meeting = MeetingForm(request, sections[0].step, state, request.POST or None)
    meeting.initial = {}
    return [replace(sections[0], meeting=meeting), *sections[1:]]


def list_consecutive_steps(
    definition: RegisterDefinition, first: StepDefinition, may_join: Callable[[StepDefinition], bool]
) -> list[StepDefinition]:
    """List `first` and the consecutive steps after it that can be recorded in the same form.

    The list ends after a step that needs a review, and before an optional step or one that `may_join` rejects.
    """
    order = list_ordered_steps(definition)
    run = [first]
    if first not in order:
        return run
    following = order[order.index(first) + 1 :]
    for step in following[:MOST_FOLLOWING]:
        previous_needs_review = run[-1].review and not run[-1].owner
        if previous_needs_review or not step.expected or not may_join(step):
            break
        run.append(step)
    return run


class SectionsForm(ValuesForm):
    """A form for an entry's values and several consecutive steps.

    A step is recorded only if its day is filled in, or its meeting is chosen.
    """

    extra = ""  # The optional part that the user has requested under “More”: `FOLLOWING` or `PLACE`.

    def __init__(
        self, sections: Sequence[StepSection], others: Iterable[FieldDefinition], data: Any, **options: Any
    ) -> None:
        self.sections = sections
        super().__init__([*others, *(field for section in sections for field in section.fields)], data, **options)
        for section in sections:
            self.fields[section.name("on")] = DayField(label=pgettext("step", "Done on"), required=False)
            self.fields[section.name("words")] = forms.CharField(
                label=gettext("Where the papers are kept") if section.step.place_only else pgettext("register", "Note"),
                max_length=NOTE.max_length,
                required=False,
                widget=forms.TextInput() if section.step.place_only else forms.Textarea({"rows": 2}),
            )
            papers = FilesField(label=gettext("Files"), max_length=200, required=False)
            # A browser cannot show chosen files again when the form comes back with errors.
            if self.add_prefix(section.name("papers")) in self.files:
                papers.help_text = gettext("Nothing has been saved yet. Choose the files again.")
            self.fields[section.name("papers")] = papers

    def is_touched(self, sections: Sequence[StepSection]) -> bool:
        """Check whether the user has entered anything in any of `sections`."""
        meetings = [section.meeting for section in sections if section.meeting]
        if any(meeting.names_record or meeting.has_numbers for meeting in meetings):
            return True
        names = {name for section in sections for name in map(section.name, PARTS)}
        codes = {field.code for section in sections for field in section.fields}
        return self.is_bound and any(self[name].data for name in (names | codes).intersection(self.changed_data))

    @property
    def shows_following(self) -> bool:
        """Whether to show the steps after the first, because the user requested them or entered something in them."""
        following = self.sections[1:]
        return bool(following) and (self.extra == FOLLOWING or self.is_touched(following))

    def shows_place(self, section: StepSection) -> bool:
        """Check whether `section` shows the input for the location of the paper documents."""
        words = self[section.name("words")]
        is_asked_for = self.extra == PLACE and section is self.sections[0]
        return bool(section.asks_place or is_asked_for or words.value() or words.errors)

    def is_dated(self, section: StepSection) -> bool:
        """Check whether the user has given a day or chosen a meeting for the step of `section`."""
        return bool(self[section.name("on")].data or (section.meeting and section.meeting.names_record))

    def is_valid(self) -> bool:
        """Validate this form, and the meeting form of each step that is to be recorded."""
        meetings = [section.meeting for section in self.sections if section.meeting and self.is_dated(section)]
        return super().is_valid() and all(meeting.is_valid() for meeting in meetings)

    def clean(self) -> None:
        """Require the fields of each step that has a date, and require a date for each step that needs one.

        A step needs a date if the user entered anything for it or for a later step.
        """
        super().clean()
        for index, section in enumerate(self.sections):
            is_shown = self.add_prefix(section.name("on")) in self.data
            if self.is_dated(section):
                self.require_fields(section)
                continue
            if section.meeting:
                # The step is not being recorded, so its meeting need not be valid.
                section.meeting.errors.clear()
            # An undated step must not be followed by any input. The first section is not examined itself, because the
            # form for a new entry prefills its day.
            if is_shown and self.is_touched(self.sections[max(index, 1) :]):
                self.add_error(
                    section.name("on"), gettext("Enter this day too, or clear what you entered from here on.")
                )

    def require_fields(self, section: StepSection) -> None:
        """Add an error to each empty field that the step of `section` requires."""
        values = {**self.initial, **self.changes}
        for field in self._definitions.values():
            is_empty = values.get(field.code) in (None, "", [])
            if field.required_from == section.step.code and is_empty and field.code not in self.errors:
                self.add_error(field.code, self.locked.get(field.code) or refuse_missing_value(field).sentence(gettext))

    def read_steps(self) -> list[StepInput]:
        """Return the submitted input of each step that has a day or a meeting."""
        return [self._read_step(section) for section in self.sections if self.is_dated(section)]

    def _read_step(self, section: StepSection) -> StepInput:
        on, words, files = (self.cleaned_data[section.name(part)] for part in PARTS)
        reply = self.cleaned_data.get(section.name(REPLY), "")
        step = StepInput(section.step.code, on, words, [file for file in files if file], because=reply)
        return replace(step, on=section.meeting.day or on, meeting=section.meeting.choice) if section.meeting else step

    def show_refusal(self, refused: Refused) -> None:
        """Show a refusal at the input that caused it, or else at the top."""
        if isinstance(refused, ValuesRefused):
            self.refuse(refused)
        else:
            add_refusal(self, refused, next((name for name in self._list_causes(refused) if name in self.fields), None))

    def _list_causes(self, refused: Refused) -> list[str]:
        """List the names of the inputs that a refusal may be about, the most likely first."""
        labels = (refused.values.get("field"), refused.values.get("what"))
        names = [code for code, field in self._definitions.items() if field.label in labels]
        if isinstance(refused, StepsRefused):
            part = "papers" if refused.code.startswith("evidence.") else PART_OF_REFUSAL.get(refused.code)
            # The input for the day is not used if a chosen record supplies the day, so no error is put there.
            hidden = [
                section.name("on") for section in self.sections if section.meeting and section.meeting.names_record
            ]
            names += [f"{code}-{part}" for code in refused.faults if f"{code}-{part}" not in hidden]
        formula = refused.values.get("condition") or refused.values.get("formula")
        if isinstance(formula, FormulaWords):
            mentioned_codes = formula.formula.mentions
            names += [code for code in self.codes if code in mentioned_codes]
        return names


class StepForm(SectionsForm):
    """The form for the next step of an entry, and optionally the steps after it.

    In the HTML, the inputs of the first step have the short names `on`, `words` and `papers`.
    """

    def __init__(
        self,
        sections: Sequence[StepSection],
        data: Any = None,
        proposed: Mapping[str, Any] | None = None,
        **options: Any,
    ) -> None:
        self.step = sections[0].step
        # A proposed value is saved with its step, even if the user leaves it unchanged.
        self._proposed = proposed or {}
        meeting = sections[0].meeting
        super().__init__(sections, (), data, auto_id=f"id_step_{self.step.code}_%s", **options)
        self.fields[WHOLE] = forms.BooleanField(initial=True, required=False, widget=forms.HiddenInput)
        # The first step needs a day, unless the record of its meeting supplies one.
        self.fields[sections[0].name("on")].required = not (meeting and meeting.is_valid() and meeting.day)
        # `require_fields` checks these instead, because only the fields of dated steps are required.
        for code in self.codes:
            self.fields[code].required = False
        self.initial = {**self.initial, **self._proposed}

    def offer_reply(self) -> None:
        """Add the input for a reply to the return of the form's first step."""
        self.fields[self.sections[0].name(REPLY)] = forms.CharField(
            label=gettext("Reply to the return"),
            help_text=gettext("Needed if you change nothing."),
            max_length=REGISTER_REASON.max_length,
            required=False,
        )

    def offer_groups(self, code: str, names: Iterable[str]) -> None:
        """Replace the field `code` with a drop-down list of the Party groups in `names`."""
        choices = [("", "—"), *((name, name) for name in names)]
        self.fields[code] = forms.ChoiceField(label=self.fields[code].label, choices=choices, required=False)

    def require_fields(self, section: StepSection) -> None:
        """Require the step's mandatory fields, and reject an empty Party group if the request included that input."""
        super().require_fields(section)
        code = section.step.group
        if code in self.data and self.cleaned_data.get(code) == "":
            self.add_error(code, refuse_missing_value(self._definitions[code]).sentence(gettext))

    def add_prefix(self, field_name: str) -> str:
        """Return the HTML name of the field `field_name`.

        The first step's inputs lose their prefix. A register field whose code would clash with them gets the suffix
        "-value".
        """
        if field_name in ("step", *PARTS):
            return f"{field_name}-value"
        return field_name.removeprefix(f"{self.step.code}-")

    def is_dated(self, section: StepSection) -> bool:
        """Check whether the step of `section` is to be recorded. The form's first step is always recorded."""
        return section.step is self.step or super().is_dated(section)

    @property
    def changes(self) -> dict[str, Any]:
        """The values to save, by field code: those that changed, and the prefilled ones of the steps being recorded."""
        dated = {field.code for section in self.sections if self.is_dated(section) for field in section.fields}
        accepted = {code: self.values[code] for code in dated.intersection(self._proposed)}
        changes = (super().changes | accepted).items()
        return {code: value for code, value in changes if self[WHOLE].data or self.add_prefix(code) in self.data}


class DayForm(forms.Form):
    """The form for correcting the day of a recorded step."""

    on = DayField(label=pgettext_lazy("step", "Done on"))

    def __init__(self, taken: StepTaken, data: Any = None) -> None:
        super().__init__(data, initial={"on": taken.day}, auto_id=f"id_day_{taken.step}_%s")
        self.taken = taken
