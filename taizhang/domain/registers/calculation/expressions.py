"""Translate a register's formulas into SQL expressions, for lists too long to calculate in Python.

`EntryExpressions.number` and `test` are the entry points. `build` walks the parsed formula (a tree of `Term`s), and
takes functions such as `total` or `late` from `_function_builders`. The result is meant for a queryset of entries, to
which `OuterRef("pk")` refers. What has no SQL form raises `NotExpressibleInSql`.

Every result must equal that of `EntryState` in `states.py`, and the deadlines must equal those of `step_order.py`. A
change to one side needs the same change on the other.

An imported cell may be a misfit (text that is not a value) or a dash (`values/written_texts.py`). In the formula
`a + b`, an empty `b` or a dash counts as 0, but a misfit makes the result NULL. In `a * b`, all three make it NULL.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cache, partial
from typing import Any

from django.db.models import Case, Count, Exists, F, JSONField, OuterRef, Q, QuerySet, Subquery, Sum, Value, When
from django.db.models.fields.json import KeyTextTransform, KeyTransform
from django.db.models.functions import Cast, Coalesce, Greatest, Least, NullIf, Round, TruncDate
from django.db.models.lookups import GreaterThanOrEqual, In, IsNull, LessThan, Regex
from django.utils.functional import cached_property

from taizhang.domain.registers.calculation.operators import (
    COLUMNS,
    SUMMED_PLACES,
    ZERO,
    Built,
    as_flag,
    build_literal,
    build_operation,
    build_sql,
    is_true,
    limit_result,
)
from taizhang.domain.registers.calculation.past_values import select_values
from taizhang.domain.registers.calculation.step_order import can_be_returned, is_handed_over
from taizhang.domain.registers.calculation.yearly_plans import match_outdated_plan
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, OF_FORMULAS, FieldDefinition
from taizhang.domain.registers.definitions.people import is_due_out_of_turn
from taizhang.domain.registers.definitions.register import TODAY, Rates, RegisterDefinition
from taizhang.domain.registers.definitions.steps import Interval, StepDefinition
from taizhang.domain.registers.models import LogRow, StepTaken, has_ended
from taizhang.domain.registers.values.stored_forms import any_of, find_readable_form
from taizhang.domain.registers.values.written_texts import is_misfit, match_no_figure
from taizhang.domain.reviews.corrections import select_correction_end, select_decisive_day
from taizhang.kernel.periods import add_months
from taizhang.kernel.rules.formulas import DAY, FLAG, NUMBER, SEVERAL, TEXT, Formula
from taizhang.kernel.rules.terms import CALL, LITERAL, NAME, SUMS, Term

LENGTH = "(CASE jsonb_typeof({}) WHEN 'array' THEN jsonb_array_length({}) ELSE 0 END)::numeric"
HOURS = "(EXTRACT(EPOCH FROM {}::interval)::numeric(60, 24) / 3600)"


class NotExpressibleInSql(Exception):
    """Raised when a formula cannot be translated into SQL, so that it must be calculated in Python for each entry."""


@dataclass(frozen=True)
class EntryExpressions:
    """A builder of SQL expressions for a register's fields and formulas, as of the end of the day `on`.

    An unknown value is NULL, and fails every test. A stored value of the wrong format makes the query fail, unless
    `guarded` is set, which treats it as unknown but is slower.
    """

    definition: RegisterDefinition
    on: date
    guarded: bool = False

    def values_for(self, code: str) -> Built:
        """Return the SQL for an entry's JSON values on the day `on`, from which only the field `code` may be read."""
        return self._select_values(code)

    @cached_property
    def _select_values(self) -> Callable[[str], Built]:
        return cache(partial(select_values, self.definition.code, self.on))

    def number(self, formula: Formula) -> Built:
        """Return the SQL expression for the result of `formula`, or raise `NotExpressibleInSql` if there is none."""
        if self.definition.is_large:
            raise NotExpressibleInSql
        result = self.build(formula.term)
        return limit_result(result) if formula.term.kind is NUMBER and formula.term.operator != NAME else result

    def test(self, formula: Formula) -> Q:
        """Return a filter for the entries for which `formula` is true."""
        return is_true(self.number(formula))

    def build(self, term: Term) -> Built:
        """Return the SQL expression for one `term` of a parsed formula."""
        if term.operator == LITERAL:
            return build_literal(term.value, term.kind)
        if term.operator == NAME and term.kind is SEVERAL:
            return KeyTransform(term.value, self.values_for(term.value))
        if term.operator == NAME:
            return _skip_dash(self.definition.fields[term.value], self.values_for(term.value), self.value(term.value))
        if term.operator == CALL:
            table = self.definition.rates.get(term.value)
            return _find_rate(self, table, term) if table else _function_builders()[term.value](self, term)
        if term.operator not in SUMS:
            return build_operation(term, [self.build(operand) for operand in term.operands])
        total = self._build_summand(term)
        if fields := self._list_summed_fields(term):
            numbers = (_skip_dash(field, self.values_for(field.code), self.value(field.code)) for field in fields)
            is_empty = Q(*(IsNull(number, True) for number in numbers))
            return Case(When(is_empty, then=None), default=total, output_field=COLUMNS[NUMBER])
        return total

    def _list_summed_fields(self, term: Term) -> list[FieldDefinition]:
        """List the typed fields that the sum `term` adds, also through calculated sums.

        The list is empty if the term is not a sum of numbers, or adds anything else.
        """
        if term.operator not in SUMS or term.kind is not NUMBER:
            return []
        fields: dict[str, FieldDefinition] = {}
        for summand in term.list_summands():
            if summand.operator != NAME:
                return []
            field = self.definition.fields[summand.value]
            added = self._list_summed_fields(field.formula.term) if field.formula else [field]
            if not added or not added[0].typed:
                return []
            fields |= {each.code: each for each in added}
        return list(fields.values())

    def _build_summand(self, term: Term) -> Built:
        """Return the SQL for an operand of a sum. An empty number field gives 0, and one that holds text gives NULL."""
        if term.operator in SUMS:
            return build_operation(term, [self._build_summand(operand) for operand in term.operands])
        if term.operator != NAME or term.kind is not NUMBER:
            return self.build(term)
        field = self.definition.fields[term.value]
        if field.formula and self._list_summed_fields(field.formula.term):
            return _round_money(field, limit_result(self._build_summand(field.formula.term)))
        if not field.typed:
            return self.build(term)
        return Coalesce(self.value(term.value), self.unless_misfit([term.value], ZERO))

    def unless_misfit(self, names: Iterable[str], number: Built) -> Built:
        """Wrap the expression `number` so that it is NULL if any of the fields `names` holds invalid text."""
        return Case(When(self.has_misfits(names), then=None), default=number, output_field=COLUMNS[NUMBER])

    def has_misfit(self, code: str) -> Q:
        """Return a filter for entries whose field `code`, or an input of its formula, holds text instead of a value."""
        formula = self.definition.fields[code].formula
        return self.has_misfits(self.definition.list_read_cells(formula) if formula else [code])

    def has_misfits(self, names: Iterable[str]) -> Q:
        """Return a filter for entries in which any of the fields `names` holds text instead of a value.

        A name of the form "log.field" matches if any row of that log does.
        """
        conditions = []
        for name in names:
            log, _dot, column = name.partition(".")
            rows = Exists(self.find_rows(log).filter(is_misfit(column))) if column else None
            conditions.append(is_misfit(name, self.values_for(name)) if rows is None else Q(rows))
        return any_of(conditions)

    def value(self, name: str) -> Built:
        """Return the SQL expression for the field `name`. Calculated money is rounded to two decimal places."""
        field = self.definition.fields[name]
        if field.known or field.sum_of:
            raise NotExpressibleInSql
        if field.formula is not None:
            return _round_money(field, self._unless_outdated(field.formula, self.number(field.formula)))
        return self.read(field, self.values_for(name))

    def _unless_outdated(self, formula: Formula, value: Built) -> Built:
        """Wrap `value` so that it is NULL if `formula` compares this year's totals with an outdated target.

        A target is outdated if its field was last entered in an earlier year.
        """
        plans = self.definition.list_compared_plans(formula)
        given = ((code, Q(IsNull(KeyTextTransform(code, self.values_for(code)), False))) for code in plans)
        is_outdated = any_of(is_given & match_outdated_plan(code, self.on) for code, is_given in given)
        return (
            Case(When(is_outdated, then=None), default=value, output_field=COLUMNS[formula.term.kind])
            if plans
            else value
        )

    def read(self, field: FieldDefinition, values: Built) -> Built:
        """Return the SQL that reads `field` from the JSON `values` of an entry or log row, cast to its type."""
        stored = KeyTextTransform(field.code, values)
        kind = OF_FORMULAS.get(field.type, TEXT)
        if kind is TEXT:
            return NullIf(stored, Value(""), output_field=COLUMNS[TEXT])
        is_clock = field.type is FieldType.DURATION and field.typed
        value = build_sql(HOURS, NUMBER, stored) if is_clock else Cast(stored, COLUMNS[kind])
        return Case(When(Regex(stored, find_readable_form(field)), then=value)) if self.guarded else value

    def day(self, name: str, order: str = "-on") -> Built:
        """Return the SQL expression for the date of the step or field `name`, or of that log's last row."""
        if name in self.definition.steps:
            return Subquery(self.find_taken(name).filter(day_unknown=False).values("on")[:1])
        if self.definition.dependencies.is_day(name):
            return self.value(name)
        return Subquery(self.find_rows(name).order_by(order).values("on")[:1])

    def find_taken(self, *codes: str, confirmed: bool = True) -> Any:
        """Return a subquery of the taken steps with one of `codes`, for the entry in the outer query."""
        return StepTaken.objects.active(self.on).filter(entry=OuterRef("pk"), confirmed=confirmed, step__in=codes)

    def find_rows(self, log: str) -> Any:
        """Return a subquery of the rows of `log`, for the entry in the outer query."""
        return LogRow.objects.active(self.on).filter(entry=OuterRef("pk"), log=log)

    def find_numbers(self, name: str) -> Any:
        """Return a subquery of a log's rows for the entry in the outer query, annotated with `number`.

        `name` has the form "log.field", and `number` is the value of that field.
        """
        log, _dot, column = name.partition(".")
        field = self.definition.logs[log].fields[column]
        return self.find_rows(log).annotate(number=_skip_dash(field, F("values"), self.read(field, F("values"))))


def _round_money(field: FieldDefinition, number: Built) -> Built:
    return Round(number, 2, output_field=COLUMNS[NUMBER]) if field.type is FieldType.MONEY else number


def _skip_dash(field: FieldDefinition, values: Built, number: Built) -> Built:
    """Wrap the SQL expression `number` so that it is NULL if `field` was imported as a dash, which is stored as 0."""
    if field.type not in NUMBERS or not field.typed:
        return number
    return Case(When(match_no_figure(field.code, values), then=None), default=number, output_field=COLUMNS[NUMBER])


def _find_rate(entry: EntryExpressions, table: Rates, term: Term) -> Built:
    """Return the SQL expression that looks up a code in a table of rates, for the date that applies to the entry."""
    if not term.operands:
        return build_literal(None, NUMBER)

    def numbers(settled_on: date | None) -> Built:
        return Value({code: str(rate) for code, rate in table.find_all(entry.on, settled_on).items()}, JSONField())

    rates = numbers(None)
    # The SQL chooses a set of rates by the entry's earliest date, trying the latest set first. An entry without such a
    # date gets the current rates. This is skipped if the date cannot make a difference.
    if table.on and (table.named or len(table.since) > 1):
        days = [entry.day(name, "on") for name in table.on]
        day = Least(*days) if len(days) > 1 else days[0]
        firsts = [*(first for first, _numbers in reversed(table.since)), date.min]
        rates = Case(*(When(GreaterThanOrEqual(day, first), then=numbers(first)) for first in firsts), default=rates)
    # The keys of the table are texts, so a number must be written as "2" and not as "2.0".
    code = "trim_scale({})" if term.operands[0].kind is NUMBER else "({})"
    return build_sql(f"({{}} ->> {code}::text)::numeric", NUMBER, rates, entry.build(term.operands[0]))


def _is_empty(entry: EntryExpressions, term: Term) -> Built:
    if not entry.definition.fields[term.target].typed:
        return as_flag(Q(IsNull(entry.value(term.target), True)))
    text = KeyTextTransform(term.target, entry.values_for(term.target))
    stored = Coalesce(text, Value(""), output_field=COLUMNS[TEXT])
    return as_flag(Q(In(stored, ["", "[]"])) & ~entry.has_misfit(term.target))


def _count(entry: EntryExpressions, term: Term) -> Built:
    if term.target not in entry.definition.logs:
        chosen = KeyTransform(term.target, entry.values_for(term.target))
        return entry.unless_misfit([term.target], build_sql(LENGTH, NUMBER, chosen, chosen))
    counted = entry.find_rows(term.target).order_by().values("entry").annotate(count=Count("pk")).values("count")
    return Coalesce(Cast(Subquery(counted), COLUMNS[NUMBER]), ZERO)


def _total(entry: EntryExpressions, name: str, **conditions: int) -> Built:
    summed = entry.find_numbers(name).filter(**conditions).order_by().values("entry").annotate(sum=Sum("number"))
    return Round(Coalesce(Subquery(summed.values("sum")), ZERO), SUMMED_PLACES, output_field=COLUMNS[NUMBER])


def _latest(entry: EntryExpressions, term: Term) -> Built:
    numbers = entry.find_numbers(term.target).exclude(number=None)
    return Subquery(numbers.order_by("-on", "-id").values("number")[:1], output_field=COLUMNS[term.kind])


def _lag(entry: EntryExpressions, term: Term) -> Built:
    names = [f"{term.target}.planned", f"{term.target}.actual"]
    planned, actual = (_total(entry, name) for name in names)
    behind = build_sql("(({} - {}) * 100 / NULLIF({}, 0))", NUMBER, planned, actual, planned)
    return entry.unless_misfit(names, build_operation(Term("max", NUMBER), [ZERO, behind]))


def _days_since(entry: EntryExpressions, term: Term) -> Built:
    return build_operation(Term("days", NUMBER), [entry.day(term.target), build_literal(entry.on, DAY)])


def _late(entry: EntryExpressions, term: Term) -> Built:
    """Return the SQL for the formula function `late`: whether any step is overdue by more than the given days."""
    day = entry.on - timedelta(days=term.options.get("days", 0))
    steps = entry.definition.steps
    timed = [step for step in steps.values() if step.due or step.within]
    if not timed:
        return build_literal(False, FLAG)
    late = any_of(_is_owed(entry, step) & _is_due(entry, step, day) for step in timed)
    late &= ~has_ended(entry.on)
    closing = [code for code, step in steps.items() if step.closes]
    # An entry is not late while one of its steps waits for confirmation, or once it is closed.
    return as_flag(late & ~Exists(entry.find_taken(*steps, confirmed=False)) & ~Exists(entry.find_taken(*closing)))


def _is_owed(entry: EntryExpressions, step: StepDefinition) -> Q:
    """Return a filter for entries in which the deadline of `step` applies, as in `EntryState.deadlines`."""
    # A second deadline, conditional steps and a step's own condition are evaluated only in Python.
    if step.or_within or not entry.definition.has_plain_order:
        raise NotExpressibleInSql
    if entry.definition.any_order and step.requires and not step.due:
        raise NotExpressibleInSql
    required, superseding = _list_bounding_steps(entry.definition, step)
    has_required = [Exists(entry.find_taken(code)) for code in required]
    return Q(*has_required, ~Exists(entry.find_taken(*superseding)))


def _list_bounding_steps(definition: RegisterDefinition, step: StepDefinition) -> tuple[list[str], list[str]]:
    """Return two lists of step codes that determine when the deadline of `step` applies.

    The deadline applies once all steps in the first list are taken, and until any step in the second list is taken.
    """
    if step.between or definition.any_order:
        return list(step.between[:1]), [step.code, *step.between[1:]]
    sequence = [code for code, other in definition.steps.items() if not other.between]
    position = sequence.index(step.code)
    blocking = [code for code in sequence[:position] if definition.steps[code].holds_up]
    # Only the nearest blocking step is tested. Taking `step` ends its deadline, and if it holds up later steps, so does
    # taking any of those.
    required = [] if is_due_out_of_turn(definition, step) else blocking[-1:]
    superseding = sequence[position:] if step.holds_up else [step.code]
    return required, superseding


def _is_due(entry: EntryExpressions, step: StepDefinition, day: date) -> Q:
    """Return a filter for entries whose `step` was due before `day`, by its date field or else its time limit."""
    due = entry.value(step.due) if step.due else None
    ended = Value(False) if step.within is None else _has_time_ended(entry, step, step.within, day)
    is_due = Q(ended if due is None else Coalesce(LessThan(due, day), ended))
    return is_due & ~_is_being_corrected(entry, step, day) if can_be_returned(entry.definition, step) else is_due


def _has_time_ended(entry: EntryExpressions, step: StepDefinition, limit: Interval, day: date) -> Exists:
    """Return an SQL test for whether the time `limit` of `step` ended before `day`, mirroring `find_due_day`."""
    begun = _select_starts(entry, limit, day)
    if is_handed_over(entry.definition, step):
        # A limit that another organisation's step starts must also have run out since that step arrived, unless the
        # step's `latest` limit has passed.
        has_ended = Q(LessThan(_select_arrival_day(), _find_start(limit, day)))
        if step.latest:
            is_too_late = _select_starts(entry, step.latest, day, OuterRef("entry"))
            has_ended |= Q(Exists(is_too_late))
        begun = begun.filter(has_ended)
    return Exists(begun)


def _select_starts(entry: EntryExpressions, limit: Interval, day: date, of: OuterRef | None = None) -> QuerySet[Any]:
    """Build a subquery of the taken step that starts the time limit `limit`, if the limit expired before `day`.

    `of` refers to the register entry, and defaults to the outer query's row.
    """
    if limit.working_days or limit.extended_by:
        raise NotExpressibleInSql
    steps = StepTaken.objects.active(entry.on).filter(entry=of or OuterRef("pk"), confirmed=True, step=limit.after)
    return steps.filter(day_unknown=False, on__gte=limit.since, on__lt=_find_start(limit, day))


def _select_arrival_day() -> Case:
    """Return the SQL equivalent of `find_arrival_day` for a `StepTaken` row."""
    entered_on = TruncDate(Case(When(confirmed_by_name="", then=F("at")), default=Coalesce("since", "at")))
    return Case(When(Q(before_start=True) | Q(by_person_id=None), then=F("on")), default=Greatest("on", entered_on))


def _is_being_corrected(entry: EntryExpressions, step: StepDefinition, day: date) -> Q:
    """Return a filter for entries whose `step` was submitted on time but sent back.

    The period for correcting the step must last until `day` or later.
    """
    days = [entry.value(step.due)] if step.due else []
    if limit := step.within:
        end = f"({{}} + interval '{limit.months:d} months {limit.days:d} days')::date"
        start = entry.day(limit.after)
        if is_handed_over(entry.definition, step):
            dated = entry.find_taken(limit.after).filter(day_unknown=False)
            start = Subquery(dated.values(arrived_on=_select_arrival_day())[:1])
        days.append(build_sql(end, DAY, start))
    due = Coalesce(*days) if len(days) > 1 else days[0]
    return Q(Coalesce(GreaterThanOrEqual(due, _select_submission_day(step.code, entry.on, day)), Value(False)))


def _select_submission_day(step: str, on: date, until: date) -> Subquery:
    """Build a subquery for the day on which an entry's `step` counts as submitted, although it was sent back.

    A step that was sent back is considered only if the period for correcting it lasts until the day `until` or later.
    """
    returns: QuerySet[Any] = StepTaken.objects.returned(on).filter(step=step, proposes="")
    same = returns.filter(entry=OuterRef("entry"))
    decisive = select_decisive_day(same.filter(at__lte=OuterRef("at")), same, "returned_at", first_day="on")
    recent = returns.alias(end=select_correction_end("returned_at")).filter(entry=OuterRef("pk"), end__gte=until)
    return Subquery(recent.order_by("returned_at").values(submitted_on=decisive)[:1])


def _find_start(limit: Interval, end: date) -> date:
    """Return the earliest start day for which the time `limit` ends on `end` or later."""
    # Start early enough, because the lengths of months differ by up to three days.
    start = add_months(end, -limit.months) - timedelta(days=limit.days + 4)
    while limit.end(start) < end:
        start += timedelta(days=1)
    return start


@cache
def _function_builders() -> Mapping[str, Callable[[EntryExpressions, Term], Built]]:
    """Map the name of each formula function to the function that builds its SQL expression."""
    return {
        TODAY: lambda entry, _term: build_literal(entry.on, DAY),
        "done": lambda entry, term: Exists(entry.find_taken(term.target)),
        "day": lambda entry, term: entry.day(term.target),
        "days_since": _days_since,
        "empty": _is_empty,
        "total": lambda entry, term: _total(entry, term.target),
        "year_total": lambda entry, term: _total(entry, term.target, on__year=entry.on.year),
        "latest": _latest,
        "count": _count,
        "lag": _lag,
        "late": _late,
    }
