"""Build the filter for the list of a register from the register's definition.

`build_filter` is the entry point. It creates a subclass of `EntryFilter` with one condition for each field that people
fill in. For example, a field of money with the code "cost" gives the parameter `field_cost`, which keeps the entries
with at least that amount. `Filter` and `condition` are explained in `web/ui/lists/filters.py`.

A condition marked `applied_by_view` does nothing by itself. `build_filter` redefines `turn`, `light`, `due` and `stage`
with working ones, where the register supports them. For most others, `selection.py` applies a `keep_*` function of this
module.

The annotations `name_then`, `step_then` and `values_then` are an entry's name, step and values on the day that the page
shows (`domain/registers/calculation/past_values.py`). A turn is a pending task on an entry.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, make_dataclass
from datetime import MINYEAR, date
from decimal import Decimal
from functools import partial
from typing import Any

from django.db.models import Q, TextField
from django.db.models.fields.json import KeyTextTransform
from django.db.models.functions import Cast
from django.db.models.lookups import Exact, GreaterThanOrEqual
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import in_words
from taizhang.domain.registers.calculation.endings import ENDED, ENDED_LABEL, FINISHED, filter_by_stage, map_stages
from taizhang.domain.registers.calculation.expressions import EntryExpressions
from taizhang.domain.registers.calculation.past_values import VALUES_THEN
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import CHOICE_TYPES, FieldDefinition
from taizhang.domain.registers.definitions.people import moves_with_person
from taizhang.domain.registers.definitions.reader.values import MEASURED
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.imports.tables.exports import STAGE, TURN
from taizhang.domain.registers.models import EntryQuerySet, StepTaken
from taizhang.domain.registers.turns.filters import is_in_review, is_returned, is_turn_of
from taizhang.domain.registers.turns.outlook import has_deadlines, has_waits
from taizhang.domain.registers.values.search import match_text
from taizhang.domain.registers.values.stored_forms import any_of, cast_readable
from taizhang.domain.registers.values.units import is_summable, label_with_unit
from taizhang.kernel.tables.moments import count_hours, read_duration
from taizhang.kernel.tables.values import read_amount, read_number
from taizhang.web.register_lookups import YEAR_PREFIX
from taizhang.web.registers.numbers import NUMBER
from taizhang.web.ui import clock
from taizhang.web.ui.lists.filters import Filter, Options, applied_by_view, condition, match_number
from taizhang.web.ui.pages import PageRequest

PREFIX = "field_"  # The prefix of the query parameters that filter by a field of the register.
NOT_BEGUN = "-"  # The filter value for entries without any step.
ANY = "*"  # The value of the `marked` filter that searches every field for text that does not fit.
COLOURS = (("red", _("Red")), ("yellow", _("Yellow")), ("green", _("Green")))
LATE = "late"
SOON = "soon"
READY = "ready"
DEADLINES = ((LATE, _("Past the deadline")), (SOON, _("Due within a month")))
MINE = "mine"
IN_REVIEW = "in-review"  # The value of the `task` filter for entries that await a review by anybody.
RETURNED = "returned"
TURNS = ((MINE, _("My turn")), (RETURNED, _("Sent back")))
Narrowing = Callable[[Any, str], Any]


def search_entries(rows: Any, words: str, fields: Sequence[FieldDefinition] = ()) -> Any:
    """Filter entries by the search text `words`.

    Text that looks like an entry number matches that entry. Other text is searched for in the entry's name and in
    `fields`.
    """
    texts = (match_text(field, words, clock.today(), VALUES_THEN) for field in fields)
    return rows.filter(match_number(words) or any_of([Q(name_then__icontains=words), *texts]))


def _build_search(definition: RegisterDefinition) -> Any:
    """Build the search condition of a register's list, which also searches its columns of short text."""
    shown = (definition.fields[code] for code in definition.columns if code != definition.key)
    fields = [field for field in shown if field.typed and field.type is FieldType.TEXT and not definition.sensitive]
    return condition(_("Name or number"), partial(search_entries, fields=fields), default="", type="search")


def _at_step(rows: Any, step: str) -> Any:
    return rows.filter(step_then="" if step == NOT_BEGUN else step)


@dataclass(frozen=True)
class EntryFilter(Filter):
    """The filter conditions that the lists of all registers have in common."""

    q: str = condition(_("Name or number"), search_entries, default="", type="search")
    organization: str = condition(_("Organisation"), applied_by_view, default="")
    turn: str = condition("", applied_by_view, default="", type="carried")
    task: str = condition(_("to do"), applied_by_view, default="", type="hidden")
    stage: str = condition("", applied_by_view, default="", type="carried")
    step: str = condition(_("Step"), _at_step, default="")
    taken: str = condition(_("Step already taken"), applied_by_view, default="", type="hidden")
    taken_since: date | None = condition(_("Step taken since"), applied_by_view, default=None, type="hidden")
    not_taken: str = condition(_("Step not yet taken"), applied_by_view, default="", type="hidden")
    light: str = condition("", applied_by_view, default="", type="carried")
    due: str = condition("", applied_by_view, default="", type="carried")
    view: str = condition("", applied_by_view, default="", type="carried")
    measure: str = condition(_("Counted for"), applied_by_view, default="")
    marked: str = condition(_("Text that does not fit"), applied_by_view, default="")


def build_filter(
    definition: RegisterDefinition, by_light: Narrowing, by_deadline: Narrowing, by_turn: Narrowing
) -> type[EntryFilter]:
    """Build the filter of a register, with one condition for each field that people fill in.

    `by_light`, `by_deadline` and `by_turn` each take the rows and the chosen value, and return the matching rows.
    """
    period = definition.period
    fields = (field for code, field in definition.typed_fields.items() if code not in (definition.key, period))
    conditions = [(f"{PREFIX}{field.code}", str, build_condition(field)) for field in fields]
    conditions.append(("q", str, _build_search(definition)))
    if period:
        label = in_words(definition.fields[period].label)
        conditions.insert(0, (f"{PREFIX}{period}", str, condition(label, _in_period(period), default="", front=True)))
    if definition.lights:
        label = gettext("Light")
        conditions.append(("light", str, condition(label, by_light, default="", options=COLOURS)))
    if has_deadlines(definition):
        label = gettext("Next deadline")
        conditions.append(("due", str, condition(label, by_deadline, default="", options=list_due_options(definition))))
    turn = condition(gettext(TURN), by_turn, default="", type="hidden", options=list_turns(definition))
    conditions.append(("turn", str, turn))
    if definition.stages:
        conditions.append(("stage", str, _at_stage(definition)))
    years = [(f"{YEAR_PREFIX}{step.code}", int, _taken_in_year(step)) for step in definition.steps.values()]
    return make_dataclass("RegisterFilter", [*conditions, *years], bases=(EntryFilter,), frozen=True)


def list_due_options(definition: RegisterDefinition) -> Options:
    """Return the choices of the deadline filter."""
    return (*DEADLINES, (READY, _("Waiting time over or ending"))) if has_waits(definition) else DEADLINES


def list_turns(definition: RegisterDefinition) -> Options:
    """Return the choices of the filter for entries that wait for the user or were sent back.

    A register without steps or logs has no such choices.
    """
    return TURNS if definition.steps or definition.logs else ()


def keep_turn(request: PageRequest, rows: EntryQuerySet, turn: str, task: str = "") -> EntryQuerySet:
    """Filter `rows` to the entries that await the user's action (`turn` is `MINE`) or were sent back (`RETURNED`).

    `task` narrows the result to the entries behind one item of the to-do list. The result is empty when the page shows
    a past day.
    """
    if request.on != request.today or turn not in (MINE, RETURNED):
        return rows.none()
    if task == IN_REVIEW:
        return rows.filter(is_in_review())
    return rows.filter(is_turn_of(request.account, request.today, task) if turn == MINE else is_returned())


def name_task(definition: RegisterDefinition, task: str) -> Options:
    """Return the choices of the `task` filter: only the given task with its label, or none if `task` is "".

    A task is a key such as "step.graded". The to-do list passes it when it links to a register.
    """
    if task == IN_REVIEW:
        return [(task, gettext("Waiting for review"))]
    # A key is "kind.code", sometimes followed by ".urgency". The code names a step, a log or a colour.
    code = task.partition(".")[2].partition(".")[0]
    part = definition.steps.get(code) or definition.logs.get(code)
    return [(task, in_words(part.label) if part else dict(COLOURS).get(code, gettext("My turn")))] if task else []


def name_stages(definition: RegisterDefinition) -> dict[str, str]:
    """Return the labels of a register's stages by code, followed by one for its closed entries."""
    names = {code: in_words(stage.label) for code, stage in definition.stages.items()}
    return names | ({FINISHED: gettext("Concluded")} if FINISHED in map_stages(definition).values() else {})


def _at_stage(definition: RegisterDefinition) -> Any:
    options = list(name_stages(definition).items())
    return condition(
        gettext(STAGE), lambda rows, stage: filter_by_stage(rows, definition, stage), default="", options=options
    )


def _taken_in_year(step: StepDefinition) -> Any:
    """Build a hidden filter condition for the entries whose `step` was confirmed and dated in a given year.

    If a field of another register adds up these entries, it links to them with this condition.
    """

    def apply(rows: Any, year: int) -> Any:
        taken = StepTaken.objects.active().filter(step=step.code, confirmed=True, on__year=max(year, MINYEAR))
        return rows.filter(pk__in=taken.filter(day_unknown=False).values("entry"))

    return condition(gettext("%(step)s in the year") % {"step": in_words(step.label)}, apply, default=0, type="hidden")


def build_condition(field: FieldDefinition) -> Any:
    """Build the filter condition for a register field, according to the field's type."""
    label = in_words(field.label)
    if field.type in CHOICE_TYPES or field.type is FieldType.FLAG:
        return condition(label, _equals(field), default="", options=_options(field))
    if field.type in MEASURED:
        at_least = gettext("%(field)s at least") % {"field": label_with_unit(field)}
        return condition(at_least, _at_least(field), default="", type="text")
    if field.type in (FieldType.DAY, FieldType.MOMENT):
        since = gettext("%(field)s since") % {"field": label}
        return condition(since, _since(field), default="", type="date")
    return condition(
        label,
        lambda rows, text: rows.filter(match_text(field, text, clock.today(), VALUES_THEN)),
        default="",
        type="text",
    )


def _options(field: FieldDefinition) -> Options:
    if field.type is FieldType.FLAG:
        return [("true", gettext("Yes")), ("false", gettext("No"))]
    return [(code, in_words(label)) for code, label in field.options.items()]


def _equals(field: FieldDefinition) -> Callable[[Any, str], Any]:
    """Return a function that filters entries by one value of `field`, using the database index on their values."""

    def apply(rows: Any, text: str) -> Any:
        value = {"true": True, "false": False}.get(text, text) if field.type is FieldType.FLAG else text
        # A field with several options stores a list, which must contain the value.
        sought = {field.code: [value] if field.type is FieldType.CHOICES else value}
        return rows.filter(values_then__contains=sought)

    return apply


def select_text(code: str) -> Cast:
    """Return an SQL expression for the stored value of the field `code` as text.

    It works on querysets from `annotate_past`.
    """
    return Cast(KeyTextTransform(code, VALUES_THEN), TextField())


def _in_period(code: str) -> Narrowing:
    return lambda rows, period: rows.filter(Exact(select_text(code), period))


def _since(field: FieldDefinition) -> Narrowing:
    """Return a function that keeps the entries from a day on. Dates are stored in ISO format, so text order works."""
    return lambda rows, day: rows.filter(GreaterThanOrEqual(select_text(field.code), day))


def _read_least(field: FieldDefinition, text: str) -> Decimal | None:
    """Parse the lower limit that the user typed, in the unit in which `field` is stored."""
    if field.type is FieldType.DURATION and ":" in text:
        return count_hours(read_duration(text))
    return read_amount(text, field.unit) if field.type is FieldType.MONEY else read_number(text.removesuffix("%"))


def _at_least(field: FieldDefinition) -> Callable[[Any, str], Any]:
    """Return a function that keeps the entries with at least a typed number. An unreadable number matches none."""

    def apply(rows: Any, text: str) -> Any:
        try:
            least = _read_least(field, text)
        except ValueError, ArithmeticError:
            least = None
        if least is None:
            return rows.none()
        return rows.alias(number_sought=cast_readable(field, NUMBER, VALUES_THEN)).filter(number_sought__gte=least)

    return apply


def list_options(
    definition: RegisterDefinition, keepers: Options, periods: Options = (), task: str = ""
) -> dict[str, Options]:
    """Return the choices for each condition of a register's filter. A condition without choices is not shown."""
    steps = [(code or NOT_BEGUN, label) for code, label in label_current_steps(definition).items()]
    every_step = [(code, in_words(step.label)) for code, step in definition.steps.items()]
    return {
        "step": steps if definition.steps else [],
        "task": name_task(definition, task),
        "taken": every_step,
        "not_taken": every_step,
        "organization": keepers if len(keepers) > 1 else [],
        "measure": [(code, in_words(measure.label)) for code, measure in definition.measures.items()],
        "marked": [(ANY, gettext("In any column")), *list_markable(definition).items()],
        **({f"{PREFIX}{definition.period}": periods} if definition.period else {}),
    }


def list_markable(definition: RegisterDefinition) -> dict[str, str]:
    """Return the labels of the fields that the filter can search for text that does not fit the field's type.

    They are keyed by the field's code, or by "log.field" for a field of a log.
    """
    fields = {code: field for code, field in definition.fields.items() if field.typed or is_summable(field)}
    labels = {code: in_words(field.label) for code, field in fields.items()}
    for log in definition.logs.values():
        names = ((code, in_words(field.label)) for code, field in log.typed_fields.items())
        labels |= {f"{log.code}.{code}": f"{in_words(log.label)} · {name}" for code, name in names}
    return labels


def keep_marked(rows: EntryQuerySet, definition: RegisterDefinition, name: str, on: date) -> EntryQuerySet:
    """Filter `rows` to the entries whose field `name` holds imported text that is invalid for the field's type.

    A calculated field matches if one of its input fields does. If `name` is `ANY`, every field is searched.
    """
    expressions = EntryExpressions(definition, on)
    names = list_markable(definition)
    if name in definition.fields:
        return rows.filter(expressions.has_misfit(name))
    return rows.filter(expressions.has_misfits(names if name == ANY else names.keys() & {name}))


def label_current_steps(definition: RegisterDefinition) -> dict[str, str]:
    """Return the labels of the steps at which an entry can be, keyed by code. The code "" means no step yet."""
    steps = (step for step in definition.steps.values() if step.closes or not step.between)
    ended = {ENDED: gettext(ENDED_LABEL)} if definition.steps and moves_with_person(definition) else {}
    return {"": gettext("No step recorded"), **{step.code: in_words(step.label) for step in steps}, **ended}


def keep_by_steps(rows: EntryQuerySet, chosen: EntryFilter, on: date) -> EntryQuerySet:
    """Apply the filter's `taken` and `not_taken` conditions to `rows`, using the steps confirmed by the day `on`."""
    steps = StepTaken.objects.active(on).filter(confirmed=True).values("entry")
    if chosen.taken:
        rows = rows.filter(pk__in=steps.filter(step=chosen.taken, on__gte=chosen.taken_since or date.min))
    if chosen.not_taken:
        rows = rows.exclude(pk__in=steps.filter(step=chosen.not_taken))
    return rows
