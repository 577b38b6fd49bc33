"""The definition of a register, with its fields, steps, logs, warning lights and measures.

A register is a list that a YAML file defines (`reader/files.py`), and an entry is one item in it. Fields hold the
entry's values, steps are its dated stages (`steps.py`), and logs are tables of dated rows under it. A light is a
warning colour, a measure is an aggregate over entries, and a paper is a printable document.

A typed field is one that people fill in. An import may keep an unreadable cell as text in it, unless the field is
`strict`. The definitions are immutable, so what is derived from them is cached.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import StrEnum
from typing import Any

from django.utils.functional import cached_property

from taizhang.core.editions import Edition
from taizhang.core.rule_files.wording import Wording
from taizhang.domain.registers.definitions.articles import Article
from taizhang.domain.registers.definitions.days import DayOrder
from taizhang.domain.registers.definitions.decided_fields import Approval, group_decided_fields
from taizhang.domain.registers.definitions.dependencies import Dependencies
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, FieldDefinition
from taizhang.domain.registers.definitions.fillers import Filler
from taizhang.domain.registers.definitions.label_words import OF_THE_YEAR
from taizhang.domain.registers.definitions.lights import LightRule, join_conditions
from taizhang.domain.registers.definitions.papers import PaperDefinition
from taizhang.domain.registers.definitions.steps import Repetition, StageDefinition, StepDefinition
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period
from taizhang.kernel.rules.formulas import Formula
from taizhang.kernel.rules.terms import Term

# In the formulas of a log with a presence, the name for the hours from a row's beginning to its end.
DURATION = "duration"
TODAY = "today"  # In formulas, the name for the day that the page shows.
YEAR_TOTAL = "year_total"
# The most parts and levels that formulas may have in a query, which Django builds recursively.
LARGEST_QUERY = 1500
DEEPEST_QUERY = 60
HEADING_TYPES = (FieldType.TEXT, FieldType.PERSON, FieldType.IDENTITY, FieldType.LONG_TEXT)


class ListKind(StrEnum):
    """Whether each file imported into a register updates the same items, reports a new period, or appends rows."""

    THINGS = "things"  # The rows are the same things, recognised by their key.
    PERIODS = "periods"  # The rows are the same things in a new period.
    JOURNAL = "journal"  # The rows are new, and are appended.


@dataclass(frozen=True, slots=True)
class Presence:
    """The codes of the fields of a register's log that record who was present, and from when to when."""

    people: str
    begins: str
    ends: str


@dataclass(frozen=True, slots=True)
class Check:
    """A validation rule of a register, which refuses a change if `refuse_if` holds after it.

    If `blocks` is false, the rule is only a custom, and the user is asked to confirm the change instead.
    """

    code: str
    label: Wording
    refuse_if: Formula
    article: Article | None = None
    blocks: bool = True


@dataclass(frozen=True)
class LogDefinition:
    """The definition of a log: dated rows under a register entry, one for each period if `every` is set.

    With `presence`, a person is counted only once for the same time, and the hours can be certified. With `review`, a
    row counts once a second person has confirmed it.
    """

    code: str
    label: Wording
    fields: Mapping[str, FieldDefinition]
    every: PeriodKind | None = None
    presence: Presence | None = None
    filled_by: Filler | None = None
    review: bool = False
    checks: tuple[Check, ...] = ()  # These checks apply to each row by itself.
    add_label: Wording | None = None
    party: str = ""  # The field that names the organisation which reports in this log.

    @cached_property
    def dependencies(self) -> Dependencies:
        """The dependencies between the calculated fields of this log."""
        return Dependencies(self.fields, {})

    def find_period(self, on: date) -> Period | None:
        """Return the period that a row dated `on` reports on, or None if the log is not periodic."""
        return Period.containing(on, self.every) if self.every else None

    @property
    def typed_fields(self) -> Mapping[str, FieldDefinition]:
        """The log's fields that people fill in, keyed by code."""
        return {code: definition for code, definition in self.fields.items() if definition.typed}

    def list_read_cells(self, codes: list[str]) -> list[str]:
        """Return the log's input fields that `codes` name or depend on, and that can hold unparsed text.

        An import stores a cell as text in such a field if it cannot parse the cell.
        """
        read = {*codes, *(code for formula in self.dependencies.find_formulas_used(codes) for code in formula.mentions)}
        return [code for code, field in self.typed_fields.items() if code in read and not field.strict]


class Aggregate(StrEnum):
    """The ways in which a register's measure combines the values of entries."""

    COUNT = "count"
    SUM = "sum"
    LEAST = "least"
    GREATEST = "greatest"
    RANGE = "range"  # Both the least and the greatest value.


@dataclass(frozen=True, slots=True)
class MeasureDefinition:
    """The definition of an aggregate over the register entries for which `where` holds.

    `figure` is the code of the statistical figure that it supplies, if any.
    """

    code: str
    label: Wording
    aggregate: Aggregate
    of: Formula | None = None
    where: Formula | None = None
    figure: str = ""
    distinct: str = ""  # A field's code, or "organization". Entries with the same value in it count once.


@dataclass(frozen=True, slots=True)
class Rates:
    """A table that maps codes to numbers and changes over time, such as the ratio of a subsidy for each grade.

    `on` lists steps, logs or a date field. An entry uses the rates in force on the earliest date of these, or on the
    day being viewed while it has no such date. `named` is true if the definition file gives `on` explicitly. Otherwise
    `on` holds the payment logs and closing steps.
    """

    code: str
    since: tuple[tuple[date, Mapping[str, Decimal]], ...]  # Sorted by the day from which each set of numbers applies.
    on: tuple[str, ...] = ()
    named: bool = False

    def find(self, code: Any, on: date, settled_on: date | None = None) -> Decimal | None:
        """Return the rate for `code` as of `settled_on`, or else as of `on`. Return None if there is no such rate."""
        if code is None:
            return None
        # The table's keys are texts, so numbers and flags are spelt as in the file: "2", not "2.0", and "true".
        if isinstance(code, Decimal):
            key = f"{code.normalize():f}"
        elif isinstance(code, bool):
            key = str(code).lower()
        else:
            key = str(code)
        return self.find_all(on, settled_on).get(key)

    def find_all(self, on: date, settled_on: date | None = None) -> Mapping[str, Decimal]:
        """Return the rates of all codes as of `settled_on`, or else as of `on`."""
        day = settled_on or on
        if not self.named:  # An entry that was settled before the table began uses its first numbers.
            day = min(on, max(day, self.since[0][0]))
        return next((rates for first, rates in reversed(self.since) if first <= day), {})


@dataclass(frozen=True)
class GatheringFields:
    """The codes of the fields that link gatherings to an entry: those with its name, and its first and last day."""

    named: tuple[str, ...]
    first: str
    last: str


@dataclass(frozen=True)
class RegisterDefinition:
    """The complete definition of one version of a register, as parsed from its file."""

    code: str
    version: int
    title: Wording
    basis: Wording
    edition: Edition | None  # The edition of the regulation that `basis` names, if it is a known one.
    source: Wording | None  # Where the rules were taken from, and which of them are only a proposal.
    starts_on: date
    ends_on: date
    of_person: bool
    kept_by: tuple[str, ...]
    # The code of the office that asks for this list, if it is an office's own. Only its area keeps the register.
    issued_by: str
    cap_basis: str  # The document by which the register may exceed the monthly cap on burden, or "".
    owner_column: str  # The heading of the column that names each row's organisation in imported files, if it is known.
    # The last allowed step, keyed by each kind of organisation that may not take all the steps.
    last_steps: Mapping[str, str]
    sensitive: bool
    on_person_page: bool
    # The field that names the graded organisation, if assessment results link to this register.
    follows_lowest_grade: str
    gatherings: GatheringFields | None  # Set if the page of an entry lists the gatherings held under it.
    named_by: tuple[str, ...]  # The fields that make up the name of an entry.
    period: str
    journal: bool
    fields: Mapping[str, FieldDefinition]
    steps: Mapping[str, StepDefinition]
    stages: Mapping[str, StageDefinition]
    any_order: bool
    logs: Mapping[str, LogDefinition]
    rates: Mapping[str, Rates]
    checks: tuple[Check, ...]
    day_orders: tuple[DayOrder, ...]
    light_rules: tuple[LightRule, ...]  # The rules for red come first.
    papers: Mapping[str, PaperDefinition]
    measures: Mapping[str, MeasureDefinition]
    columns: tuple[str, ...]
    views: tuple[str, ...]  # The views that have a tab beside the list.
    appended: tuple[str, ...]  # The fields, and steps as "step:CODE", whose columns come last in exports.
    note: Wording | None
    add_label: Wording | None
    changes: Wording | None  # A description of what is new in this version.
    text: str
    sha256: str

    def __hash__(self) -> int:
        return hash(self.sha256)

    @property
    def keys(self) -> tuple[str, ...]:
        """The fields that identify an entry within its organisation, with the period last.

        A register that is kept as a journal has none.
        """
        return () if self.journal else self.named_by

    @cached_property
    def key(self) -> str:
        """The code of the field that serves as an entry's heading in lists."""
        parts = [code for code in self.named_by if code != self.period]
        required = [code for code in parts if self.fields[code].required]
        # An organisation that every entry names is a better heading than a text that may be empty.
        if any(self.fields[code].type is FieldType.ORGANIZATION for code in required):
            parts = required
        return next((code for code in parts if self.fields[code].type in HEADING_TYPES), self.named_by[0])

    @property
    def list_kind(self) -> ListKind:
        """How the register's rows relate from one imported file to the next."""
        if self.journal:
            return ListKind.JOURNAL
        return ListKind.PERIODS if self.period else ListKind.THINGS

    @cached_property
    def typed_fields(self) -> Mapping[str, FieldDefinition]:
        """The register's fields that people fill in, keyed by code."""
        return {code: definition for code, definition in self.fields.items() if definition.typed}

    @cached_property
    def is_guarded(self) -> bool:
        """Whether changes to entries are restricted, because a step needs review or a field has `filled_by`."""
        return any(step.review for step in self.steps.values()) or any(
            field.filled_by for field in self.fields.values()
        )

    @cached_property
    def decided_fields(self) -> Mapping[Approval, tuple[str, ...]]:
        """The codes of the fields that a higher office decides, grouped by the approval that makes them count.

        The fields that identify an entry are no decisions.
        """
        fields = {code: field for code, field in self.typed_fields.items() if code not in (*self.named_by, self.period)}
        return group_decided_fields(fields, self.steps, {} if self.any_order else self.prerequisites)

    @cached_property
    def decided_codes(self) -> frozenset[str]:
        """The codes of all `decided_fields`."""
        return frozenset(code for codes in self.decided_fields.values() for code in codes)

    @cached_property
    def voting_steps(self) -> frozenset[str]:
        """The codes of the steps whose meeting votes on an entry's values.

        A vote about a person, as on an admission, does not decide that person's details, so such a register has none.
        """
        if self.of_person or any(step.membership for step in self.steps.values()):
            return frozenset()
        return frozenset(code for code, step in self.steps.items() if step.meeting and step.meeting.has_vote)

    @cached_property
    def has_outside_values(self) -> bool:
        """Whether any field reads data outside its entry: facts about the organisation, or another register's sum."""
        return any(field.known or field.sum_of for field in self.fields.values())

    @cached_property
    def order(self) -> tuple[str, ...]:
        return tuple(self.steps)

    @cached_property
    def prerequisites(self) -> Mapping[str, Mapping[str, Article | None]]:
        """For each step, the steps that must be taken before it, each with the article that demands this, if any."""
        prerequisites: dict[str, dict[str, Article | None]] = {}
        holding: list[str] = []
        for code, step in self.steps.items():
            # A step with `follows` needs the named steps and their own prerequisites. Any other needs all earlier steps
            # that hold up the sequence.
            if step.follows:
                indirect = {earlier: article for direct, article in step.follows for earlier in prerequisites[direct]}
                prerequisites[code] = indirect | dict(step.follows)
            else:
                prerequisites[code] = dict.fromkeys(holding, step.article)
            if step.holds_up and not step.between:
                holding.append(code)
        return prerequisites

    @cached_property
    def has_plain_order(self) -> bool:
        """Whether all entries take the same steps in the same order."""
        return not any(step.follows or step.is_conditional for step in self.steps.values())

    @cached_property
    def lights(self) -> Mapping[str, Formula]:
        """The combined condition for each colour of the warning light, the worst colour first."""
        return join_conditions(self.light_rules)

    @property
    def storage(self) -> set[tuple[object, ...]]:
        """The attributes of all typed fields that decide how the values of entries and their logs are stored."""
        parts = {"": self.typed_fields, **{code: log.typed_fields for code, log in self.logs.items()}}
        fields = ((part, field) for part, typed in parts.items() for field in typed.values())
        return {(part, field.code, field.type, field.unit, *field.options) for part, field in fields}

    @property
    def finishing_steps(self) -> list[str]:
        """The codes of the steps at which an entry is finished.

        These are the closing steps. A register with ordered steps but none that closes uses its last expected step and
        all later ones.
        """
        steps = self.steps.values()
        if (closing := [step.code for step in steps if step.closes]) or self.any_order:
            return closing
        ordered = [step for step in steps if not step.between]
        last = max((index for index, step in enumerate(ordered) if step.expected), default=len(ordered))
        return [step.code for step in ordered[last:]]

    @property
    def formulas(self) -> list[Formula]:
        """All formulas about an entry: those of fields, step conditions, checks, warning lights and measures."""
        formulas = (
            *(field.formula for field in self.fields.values()),
            *(step.requires for step in self.steps.values()),
            *(check.refuse_if for check in self.checks),
            *self.lights.values(),
            *(formula for measure in self.measures.values() for formula in (measure.of, measure.where)),
        )
        return [formula for formula in formulas if formula]

    @cached_property
    def dependencies(self) -> Dependencies:
        """The dependencies between the calculated fields of this register."""
        return Dependencies(self.fields, self.steps)

    @cached_property
    def yearly_plans(self) -> Mapping[str, FieldDefinition]:
        """The number fields that hold a target for one year, keyed by code.

        A field qualifies if its label refers to the year, and a formula uses it together with a year's total.
        """
        formulas = (field.formula for field in self.fields.values() if field.formula)
        compared = (*formulas, *(check.refuse_if for check in self.checks))
        read = {code for formula in compared if self.adds_up_year(formula) for code in self.sources_of(formula)}
        numbers = (field for code, field in self.typed_fields.items() if code in read and field.type in NUMBERS)
        return {
            field.code: field for field in numbers if OF_THE_YEAR.search(field.label.zh) and field.code != self.period
        }

    def list_compared_plans(self, formula: Formula) -> list[str]:
        """List the yearly plan fields against which `formula` compares a total for the current year."""
        if not (self.yearly_plans and self.adds_up_year(formula)):
            return []
        return sorted(self.sources_of(formula) & self.yearly_plans.keys())

    def adds_up_year(self, formula: Formula) -> bool:
        """Return whether a formula reads the total of the running year, also through calculated fields."""
        return any(
            YEAR_TOTAL in part.calls for part in (formula, *self.dependencies.find_formulas_used(formula.mentions))
        )

    @cached_property
    def is_large(self) -> bool:
        """Whether the register's formulas, when expanded, are too large or too deep to run as a database query."""
        extents = [self.dependencies.measure(formula) for formula in self.formulas]
        return sum(extent.size for extent in extents) > LARGEST_QUERY or any(
            extent.depth > DEEPEST_QUERY for extent in extents
        )

    def find_label(self, term: Term) -> Wording:
        """Return the label of the field, step or log that a part of a formula names."""
        # A function has the name in `target`, perhaps as "log.field". A plain name has it in `value`.
        code = term.target.partition(".")[0] or term.value
        if code in self.dependencies.list_fields(term):
            return self.fields[code].label
        return (self.steps.get(code) or self.logs.get(code) or self.fields[code]).label

    def list_read_cells(self, formula: Formula) -> list[str]:
        """Return the names of the input fields that `formula` reads and that can hold unparsed text.

        An import stores a cell as text in such a field if it cannot parse the cell. A log's field is named like
        "progress.actual".
        """
        formulas = (formula, *self.dependencies.find_formulas_used(formula.mentions))
        fields = (self.fields[code] for part in formulas for code in part.mentions if code in self.typed_fields)
        names = {field.code for field in fields if not field.strict}
        for term in (term for part in formulas for term in part.term.walk()):
            log, _dot, column = term.target.partition(".")
            # The function `lag` names only the log, and always reads its fields "planned" and "actual".
            if log in self.logs and (column or term.value == "lag"):
                columns = self.logs[log].list_read_cells([column] if column else ["planned", "actual"])
                names |= {f"{log}.{code}" for code in columns}
        return sorted(names)

    def sources_of(self, formula: Formula) -> frozenset[str]:
        """Return the typed fields, logs and steps on which a formula rests, also through calculated fields."""
        formulas = [formula, *self.dependencies.find_formulas_used(formula.mentions)]
        codes = {code for part in formulas for code in part.mentions}
        calls = {name for part in formulas for name in part.calls}
        codes |= {code for name, table in self.rates.items() if name in calls and table.named for code in table.on}
        # The function `late` reads every step, and every field that holds a due day.
        if "late" in calls:
            codes |= {code for step in self.steps.values() for code in (step.code, step.due)}
        return frozenset(codes & {*self.typed_fields, *self.logs, *self.steps})


def list_round_fields(definition: RegisterDefinition, repetition: Repetition) -> list[str]:
    """List the codes of the fields that are filled in again in each round of a repeating step."""
    asked = {code for step in repetition.steps for code in definition.steps[step].fields} - set(definition.named_by)
    return [code for code, field in definition.fields.items() if code in asked and not field.required]
