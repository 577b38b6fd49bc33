"""Forms that turn input into a record's entry."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, ClassVar
from uuid import UUID

from django import forms
from django.http import QueryDict
from django.utils.functional import cached_property
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.inputs import serialize_inputs
from taizhang.core.reasons import GENERAL_REASON
from taizhang.domain.records.dues import Dues
from taizhang.domain.records.entry import Absence, BallotEntry, DecisionEntry, Headcount, RecordEntry, build_absence
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import Refused
from taizhang.kernel.tables.vocabulary import says_nothing
from taizhang.kernel.voting.quorum import Tally
from taizhang.web.ui.forms import EntryForm
from taizhang.web.ui.merging import clean_text

MOST_PEOPLE = 100_000
MAX_ROWS = 60  # of decisions, or of votes
# The input that shows a refusal of the rules; others are at the top of the form.
ERROR_FIELDS = {
    "records.no-institution": "institutions",
    "records.unknown-institution": "institutions",
    "records.no-title": "title",
    "records.future": "held_on",
    "records.before-founding": "held_on",
    "records.closed": "held_on",
    "records.no-pack": "held_on",
    "records.backward-times": "ends_at",
    "records.nobody": "roll",
    "records.talk": "roll",
    "records.not-on-roll": "roll",
    "records.roll-changed": "roll",
    "records.came-and-absent": "roll",
    "records.absence-reason": "roll",
    "records.chair-absent": "chair",
    "records.decision": "decisions",
    "records.decision-due": "decisions",
    "records.question": "ballots",
    "records.written-votes": "ballots",
    "quorum.written_votes": "ballots",
    "records.duty-closed": "duties",
    "records.unknown-duty": "duties",
    "records.evidence": "files",
    "records.picture": "files",
    "duties.decision-met": "decisions",
    GENERAL_REASON.code: "because",
    "quorum.votes_do_not_add_up": "ballots",
    "quorum.no_voters": "ballots",
    "quorum.more_than_entitled": "ballots",
    "quorum.negative": "ballots",
}


class SumField(forms.DecimalField):
    """A sum in yuan."""

    def __init__(self, **more: Any) -> None:
        wrong = _("Enter the amount in yuan, such as 370 or 370.50.")
        codes = ("invalid", "min_value", "max_digits", "max_decimal_places", "max_whole_digits")
        super().__init__(
            required=False,
            min_value=0,
            max_digits=10,
            decimal_places=2,
            error_messages=dict.fromkeys(codes, wrong),
            **more,
        )


class FactsForm(EntryForm):
    """When, where, who led it and what it was about."""

    entry_class = RecordEntry
    theme = forms.CharField(required=False)
    dues_owed = SumField(label=_("Due, in yuan"))
    dues_paid = SumField(label=_("Paid, in yuan"))
    # Of a record whose roll is not known by name.
    expected = forms.IntegerField(label=_("People expected"), required=False, min_value=1, max_value=MOST_PEOPLE)
    attended = forms.IntegerField(label=_("People who came"), required=False, min_value=1, max_value=MOST_PEOPLE)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.fields["title"].required = False  # one is suggested
        self.fields["served"].error_messages["invalid"] = _("Enter the number of people in digits, such as 15.")
        self.fields["held_on"].error_messages["required"] = _("Enter the date of the activity.")

    def clean(self) -> dict[str, Any]:
        """Refuse a number of people expected without the number who came, because it would not be stored."""
        super().clean()
        if self.cleaned_data.get("expected") and self.cleaned_data.get("attended", 0) is None:
            self.add_error("attended", gettext("Enter how many people came, or leave both numbers empty."))
        return self.cleaned_data

    def clean_lecturer(self) -> str:
        """Return the lecturer; 无 is nobody."""
        lecturer: str = self.cleaned_data["lecturer"]
        return "" if says_nothing(lecturer) and lecturer != self.initial.get("lecturer") else lecturer


class RowForm(forms.Form):
    """One line of a list that grows; a line left empty is no line."""

    kind: ClassVar[str]

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        for form_field in self.fields.values():
            form_field.required = False  # the action says what is missing

    def clean(self) -> dict[str, Any]:
        """Undo what the browser has done to the line ends."""
        values = self.cleaned_data.items()
        return {name: clean_text(value) if isinstance(value, str) else value for name, value in values}

    @property
    def filled(self) -> bool:
        """Whether anything was entered; 无 means nothing."""
        return not all(says_nothing(self.typed(name)) for name in self.fields)

    @property
    def number(self) -> int:
        """Its place among the lines, as the names of its inputs carry it."""
        return int(str(self.prefix).rpartition("-")[2])

    def typed(self, name: str) -> str:
        """Return a field as typed."""
        value = self.data.get(self.add_prefix(name), "")
        return str(value).strip()

    def wrong(self, name: str) -> list[str]:
        """Return the errors of a field of a row that is not empty."""
        return [str(text) for text in self.errors.get(name, [])] if self.filled else []


class DecisionForm(RowForm, EntryForm):
    """A decision: what, who sees to it, until when."""

    kind = "decision"
    entry_class = DecisionEntry

    @property
    def entry(self) -> DecisionEntry:
        """The decision for the actions."""
        return DecisionEntry(**self.entry_values)


class BallotForm(RowForm, EntryForm):
    """A vote as it was counted."""

    kind = "ballot"
    entry_class = BallotEntry
    cast = ("yes", "no", "abstain", "spoilt")
    written = ("written_yes", "written_no")

    def join_names(self, names: Iterable[str]) -> str:
        """Join the names that some of its inputs have on the page."""
        return " ".join(map(self.add_prefix, names))

    def adds_up(self, entitled: int, present: int) -> bool:
        """Check whether the votes are entered, and agree with the number of voters."""
        if not (self.filled and self.is_valid()):
            return False
        try:
            Tally(entitled, present, **{name: getattr(self.entry, name) for name in (*self.cast, *self.written)})
        except Refused:
            return False
        return True

    @property
    def entry(self) -> BallotEntry:
        """The vote for the actions."""
        return BallotEntry(**{"yes": 0, **self.entry_values})


def parse_identifiers(texts: Sequence[Any]) -> Iterator[UUID]:
    """Return those texts that are identifiers."""
    for text in texts:
        try:
            yield UUID(str(text))
        except ValueError:
            continue


def find_error_field(problem: Refused) -> str:
    """Return the input that shows a refusal; empty if it is about the whole form."""
    key = str(problem.values.get("key"))
    return key if key in FactsForm().fields else ERROR_FIELDS.get(problem.code, "")


def build_row_forms(form: type[RowForm], data: QueryDict) -> list[Any]:
    """Return the rows that were filled, and one empty row after them."""
    pattern = re.compile(rf"{form.kind}-(\d{{1,3}})-")
    numbers = sorted({int(match[1]) for name in data if (match := pattern.match(name))})
    row_forms = [form(data, prefix=f"{form.kind}-{number}") for number in numbers]
    filled = [row for row in row_forms if row.filled][:MAX_ROWS]
    following = max([row.number for row in filled], default=-1) + 1
    return [*filled, form(data=QueryDict(), prefix=f"{form.kind}-{following}")]


@dataclass
class FormData:
    """The form data; `checked` once it was submitted, as only then errors are shown."""

    data: QueryDict
    checked: bool = False
    wrong: dict[str, list[str]] = field(default_factory=dict)
    revised: Activity | None = None  # the stored record that it was merged with

    @classmethod
    def of(cls, values: Mapping[str, Sequence[Any]]) -> "FormData":
        """Build it from plain values by name: a draft, a stored record, a prefilled form."""
        data = QueryDict(mutable=True)
        for name, entries in values.items():
            data.setlist(name, [str(entry) for entry in entries])
        return cls(data)

    def text(self, name: str) -> str:
        """Return one input as typed."""
        return str(self.data.get(name, ""))

    def many(self, name: str) -> list[str]:
        """All values of a repeated input."""
        return self.data.getlist(name)

    @cached_property
    def form(self) -> FactsForm:
        """The single inputs."""
        return FactsForm(self.data, initial=serialize_inputs(RecordEntry, self.revised) if self.revised else None)

    @cached_property
    def decisions(self) -> list[DecisionForm]:
        """The lines of decisions, the last one empty."""
        return build_row_forms(DecisionForm, self.data)

    @cached_property
    def ballots(self) -> list[BallotForm]:
        """The votes, the last one empty."""
        return build_row_forms(BallotForm, self.data)

    @property
    def institutions(self) -> tuple[str, ...]:
        """What it was."""
        return tuple(dict.fromkeys(self.many("institutions")))

    def errors(self, name: str) -> list[str]:
        """Return the errors of an input, once the form was submitted."""
        shaped = [str(text) for text in self.form.errors.get(name, [])] if self.checked else []
        return shaped + self.wrong.get(name, [])

    def told(self) -> list[tuple[str, str]]:
        """Return every error with its input; "" when it is about the whole form."""
        shaped = [(name, str(text)) for name, found in self.form.errors.items() for text in found]
        lines = [(row.kind + "s", str(text)) for row in self._lines for texts in row.errors.values() for text in texts]
        return [*shaped, *lines, *((name, text) for name, found in self.wrong.items() for text in found)]

    @property
    def _lines(self) -> list[RowForm]:
        return [row for row in (*self.decisions, *self.ballots) if row.filled]

    @property
    def shaped(self) -> bool:
        """Whether all input can be parsed; the rules are checked elsewhere."""
        return self.form.is_valid() and all(row.is_valid() for row in self._lines)

    def blame(self, problems: Iterable[Refused]) -> None:
        """Attach each refusal to the input it is about."""
        for problem in problems:
            self.wrong.setdefault(find_error_field(problem), []).append(problem.sentence(gettext))

    def entry(self, key: UUID, organization_id: UUID, title: str = "", files: Iterable[UUID] = ()) -> RecordEntry:
        """Build the entry for the actions; what cannot be parsed counts as empty. Needs a valid day."""
        self.form.is_valid()
        clean = self.form.cleaned_data
        return RecordEntry(
            **self.form.entry_values | {"title": clean.get("title") or title},
            id=key,
            draft_id=key,
            organization_id=organization_id,
            institutions=self.institutions,
            absences=self.absences,
            came=frozenset(parse_identifiers(self.many("came"))),
            named=self.named,
            dues=Dues(clean.get("dues_owed"), clean.get("dues_paid")),
            decisions=tuple(row.entry for row in self.decisions if row.filled and row.is_valid()),
            ballots=tuple(row.entry for row in self.ballots if row.filled and row.is_valid()),
            evidence_ids=tuple(files),
            decision_duty_ids=tuple(parse_identifiers(self.many("duties"))),
            update_roll=bool(self.text("update_roll")),
        )

    def keep_headcount(self, entry: RecordEntry, stored: Headcount) -> RecordEntry:
        """Give an entry the typed numbers, or else the stored ones, in place of a roll."""
        clean = self.form.cleaned_data
        typed = Headcount(clean.get("attended"), clean.get("expected")) if "attended" in self.data else stored
        named = entry.named if any(self.named.values()) else None
        return replace(entry, headcount=typed, absences={}, came=frozenset(), named=named)

    @property
    def named(self) -> dict[str, frozenset[UUID]]:
        """Who is named for each institution."""
        return {code: frozenset(parse_identifiers(self.many(f"named-{code}"))) for code in self.institutions}

    @property
    def absences(self) -> dict[UUID, Absence]:
        """Who was marked absent, how and why."""
        return {
            person: build_absence(*(self.text(f"{name}-{person}") for name in ("why", "reason", "presence")))
            for person in parse_identifiers(self.many("absent"))
        }
