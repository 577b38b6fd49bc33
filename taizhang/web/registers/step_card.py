"""The steps of an entry as its page shows them: what is done, what the reader can do, what a reviewer must know."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.db.models import prefetch_related_objects
from django.utils.timezone import localdate
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.registers.calculation import EntryState, find_end, find_returned, find_steps_ahead
from taizhang.domain.registers.closures import Closure, find_closures, list_offices
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.formula_words import FormulaWords
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.progress import find_undoable
from taizhang.domain.registers.remarks import list_remarks
from taizhang.domain.registers.rights import Rights, list_reserved_fields, not_yours
from taizhang.domain.registers.values import missing_from
from taizhang.domain.registers.written import is_same
from taizhang.domain.reviews.corrections import TIME_TO_CORRECT
from taizhang.web.registers.forms import StepForm
from taizhang.web.registers.showing import show_written
from taizhang.web.ui.pages import PageRequest

FRESH = timedelta(hours=1)
Show = Callable[[FieldDefinition, Any], Any]


@dataclass(frozen=True, slots=True)
class StepLine:
    """A step with its state, as the list of duties names them."""

    step: StepDefinition
    taken: StepTaken | None
    state: str
    due_on: date | None
    remarks: list[str]


class StepCard:
    """The steps of an entry for one reader."""

    def __init__(self, request: PageRequest, state: EntryState, *, may_write: bool, refused: StepForm | None) -> None:
        self._request = request
        self._state = state
        self._may_write = may_write
        self._refused = refused
        self._closures = list[Closure]()
        self._rights = Rights(operator=True)
        definition = state.definition
        entry = state.entry
        prefetch_related_objects(state.steps, "files")
        if may_write and (definition.is_guarded or any(step.filled_by for step in definition.steps.values())):
            closures = find_closures([state], request.today)
            self._closures = closures.get(entry.pk, [])
            self._rights = Rights.of(request.by, {entry.organization_id, *list_offices(closures)}, request.account)

    @property
    def rights(self) -> Rights | None:
        """The posts of the reader, if the steps needed them: other cards need not load them again."""
        return None if self._rights.operator else self._rights

    def list_lines(self) -> list[StepLine]:
        """Return the steps that were taken, and those of the order that are ahead."""
        state = self._state
        standing = {step_taken.step: step_taken for step_taken in state.steps}
        ahead = find_steps_ahead(state)
        steps = state.definition.steps.values()
        shown = [step for step in steps if step.code in standing or (step in ahead and not step.between)]
        return [self._build_line(step, standing.get(step.code)) for step in shown]

    def is_fresh(self, taken: StepTaken) -> bool:
        """Return whether the reader has only just entered a step, and may want to undo it."""
        return taken.by_person_id == self._request.account.person_id and self._request.by.at - taken.at < FRESH

    def find_first_day(self, step: StepDefinition) -> date | None:
        """Return the first day for a step, while it lies ahead."""
        first = find_end(self._state, step.earliest)
        return first if first and first > self._state.on else None

    def describe_unmet(self, step: StepDefinition) -> str:
        """Say the condition of a step, while it does not hold."""
        if step.requires is None or step.requires.holds(self._state):
            return ""
        return in_words(FormulaWords(step.requires, self._state))

    def list_missing(self, step: StepDefinition) -> list[FieldDefinition]:
        """Return the empty fields without which a step cannot be taken."""
        state = self._state
        return missing_from(
            state.definition.typed_fields.values(), state.entry.values, frozenset({*state.taken, step.code})
        )

    def _build_line(self, step: StepDefinition, taken: StepTaken | None) -> StepLine:
        due = self._state.due_on(step)
        if taken is not None:
            remarks = [refusal.sentence(gettext) for refusal in list_remarks(self._state, taken)]
            return StepLine(step, taken, "done" if taken.confirmed else "submitted", due, remarks)
        is_next = step.expected and step in self._state.next_steps
        return StepLine(
            step, None, "overdue" if due and due < self._state.on else "soon" if is_next else "open", due, []
        )

    def list_forms(self) -> list[StepForm]:
        """Return one form for the expected steps that the reader can take, and one for each other."""
        possible = [step for step in self._state.next_steps if self._may_write and self._may_take(step)]
        expected = [step for step in possible if step.expected]
        groups = [*([expected] if expected else []), *([step] for step in possible if not step.expected)]
        forms = [self._build_form(steps) for steps in groups]
        return forms if self._refused is None or self._refused in forms else [self._refused, *forms]

    def _build_form(self, steps: list[StepDefinition]) -> StepForm:
        if self._refused is not None and list(self._refused.steps) == steps:
            return self._refused
        returned = next(filter(None, (find_returned(self._state, step.code) for step in steps)), None)
        if returned is None:
            return build_step_form(steps, initial={"on": self._request.today})
        form = build_step_form(steps, initial={"step": returned.step, "on": returned.on, "words": returned.note})
        if names := gettext(", ").join(file.name for file in returned.files.all()):
            text = gettext("These files are kept unless you choose others: %(names)s")
            form.fields["papers"].help_text = text % {"names": names}
        return form

    def _may_take(self, step: StepDefinition) -> bool:
        return self._rights.may_fill(step.filled_by, self._state.entry.organization_id)

    def list_others(self) -> list[str]:
        """Say who takes the expected steps that the reader cannot."""
        steps = [step for step in self._state.next_steps if step.expected and not self._may_take(step)]
        return [not_yours(step.label, step.filled_by).sentence(gettext) for step in steps if step.filled_by]

    def list_undoable(self) -> list[StepTaken]:
        """Return the steps that the reader can undo."""
        return [taken for taken in find_undoable(self._state) if self._may_write and self._may_undo(taken)]

    def _may_undo(self, taken: StepTaken) -> bool:
        closure = next((each for each in self._closures if each.taken == taken and each.was_confirmed), None)
        step = self._state.definition.steps[taken.step]
        return self._rights.acts_for(closure.office_id) if closure else self._may_take(step)

    @property
    def may_remove(self) -> bool:
        """Whether the reader can take the entry out."""
        confirmed = (closure for closure in self._closures if closure.was_confirmed)
        fillers = (field.filled_by for field in list_reserved_fields(self._state.definition))
        return (
            self._may_write
            and all(self._rights.may_fill(filler, self._state.entry.organization_id) for filler in fillers)
            and all(self._rights.acts_for(closure.office_id) for closure in confirmed)
        )

    def list_returned(self) -> list[tuple[StepDefinition, StepTaken, date | None]]:
        """Return the steps that were sent back, with their last days, and for a week the declined corrections."""
        state = self._state
        declined = (taken for taken in state.returned if taken.reopens_id and taken.step in state.taken)
        recent = {taken.step: taken for taken in declined if state.on - localdate(taken.removed_at) <= TIME_TO_CORRECT}
        lines = []
        for code, step in state.definition.steps.items():
            if step.review and (taken := find_returned(state, code) or recent.get(code)):
                due_on = state.due_on(step) if step in state.next_steps else None
                lines.append((step, taken, due_on if due_on and due_on >= state.on else None))
        return lines

    def find_undone(self) -> StepTaken | None:
        """Return the next step, if it was withdrawn or has lapsed: its reason is what there is to do."""
        state = self._state
        codes = [step.code for step in state.next_steps if step.review and not find_returned(state, step.code)]
        earlier = self._state.entry.steps_taken.filter(step__in=codes, removed_at__isnull=False)
        return earlier.order_by("removed_at", "id").last() if codes and self._may_write else None

    def list_corrections(self, show: Show) -> list[tuple[FieldDefinition, Any, Any]]:
        """Return the values that were corrected since a step was reopened, before and now."""
        waiting = self._state.waiting
        entry = self._state.entry
        first = entry.corrections.filter(at__gte=waiting.since).first() if waiting and waiting.reopens_id else None
        fields = self._state.definition.typed_fields.items() if first else ()
        before = first.before if first else {}
        changed = (field for code, field in fields if not is_same(before, entry.values, code))
        return [(field, _say(field, before, show), _say(field, entry.values, show)) for field in changed]


def _say(field: FieldDefinition, values: Mapping[str, Any], show: Show) -> Any:
    return show_written(field, values) or show(field, values.get(field.code))


def build_step_form(steps: list[StepDefinition], data: Any = None, **options: Any) -> StepForm:
    """Return the form of steps; that of one which may never come has identifiers of its own, beside the others."""
    return StepForm(steps, data, auto_id="id_%s" if steps[0].expected else f"id_{steps[0].code}_%s", **options)
