"""Describe for their reviewer the steps, proposals and log rows that were sent back and have been submitted again."""

from collections.abc import Iterator, Mapping, Sequence

from django.utils.html import format_html_join
from django.utils.translation import gettext, pgettext

from taizhang.core.language import in_words
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.decisions.changes import Values
from taizhang.domain.registers.decisions.resubmissions import compare_attempts, find_reply
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import LogDefinition
from taizhang.domain.registers.models import LogRow, StepTaken
from taizhang.domain.registers.steps.refusals import find_refusal
from taizhang.domain.registers.steps.returns import find_last_row_return, find_last_step_return
from taizhang.domain.registers.values.queries import find_names
from taizhang.domain.registers.values.written_texts import is_same
from taizhang.domain.reviews.resubmissions import Difference, Resubmission
from taizhang.web.registers.entries.step_card import StepCard
from taizhang.web.registers.logs.cards import LogCard
from taizhang.web.registers.showing import show_masked, show_value, show_written
from taizhang.web.ui.formats import NOTHING, format_day


def list_resubmissions(card: StepCard) -> list[tuple[str, Resubmission]]:
    """List the resubmitted steps that the user may approve or send back, each after its name.

    A procedure's own answer form comes first, and has no name. Otherwise an entry of which nothing was ever sent back
    costs no query.
    """
    state = card.state
    if answered := card.describe_resubmission():
        return [("", answered)]
    if not state.returned:
        return []
    waiting = [taken for taken in (state.waiting, state.correction) if taken and card.may_decide(taken)]
    described = ((taken, describe_resubmitted_step(card, taken)) for taken in (*waiting, *card.all_returnable))
    return [(in_words(state.definition.steps[taken.step].label), found) for taken, found in described if found]


def list_resubmitted_rows(state: EntryState, logs: Sequence[LogCard]) -> list[tuple[str, Resubmission]]:
    """List the resubmitted rows of `logs` that the user may approve, each after the name of its log."""
    found = []
    for card in logs:
        for waiting in card.waiting:
            if (
                card.may_write
                and waiting.may_confirm
                and (resubmission := describe_resubmitted_row(state, waiting.row))
            ):
                found.append((in_words(card.log.label), resubmission))
    return found


def describe_resubmitted_step(card: StepCard, taken: StepTaken) -> Resubmission | None:
    """Return why the step or proposal `taken` was sent back and what has changed since, or None if it was not."""
    state = card.state
    is_known = taken.step in state.definition.steps and any(row.step == taken.step for row in state.returned)
    returned = find_last_step_return(taken) if is_known else None
    if returned is None or returned.returned_at is None or not card.may_read(returned):
        return None
    changes = compare_attempts(state, returned, taken)
    differences = [_compare_part(part, returned, taken) for part in changes.parts]
    for code, before, after in changes.fields:
        differences += _compare_values(state, {code: state.definition.fields[code]}, before, after)
    for change in changes.rows:
        log = state.definition.logs[change.code]
        rows = (_write_row(state, log, row) if row else "" for row in (change.before, change.after))
        differences.append(Difference(in_words(log.label), *rows))
    for other in changes.steps:
        differences.append(Difference(in_words(state.definition.steps[other.step].label), "", format_day(other.on)))
    reply = "" if taken.proposes else find_reply(taken)
    return Resubmission(returned.removed_because, returned.returned_by_name, returned.returned_at, differences, reply)


def describe_replaced_entry(refused: EntryState, state: EntryState) -> Resubmission | None:
    """Return why the entry `refused` was rejected, and how the entry `state` that replaces it differs."""
    refusal = find_refusal(refused)
    if refusal is None:
        return None
    differences = list(_compare_values(state, state.definition.typed_fields, refused.entry.values, state.entry.values))
    for code, taken in state.taken.items():
        earlier = refused.taken.get(code)
        if earlier and earlier.on != taken.on and code in state.definition.steps:
            label = in_words(state.definition.steps[code].label)
            differences.append(Difference(label, format_day(earlier.on), format_day(taken.on)))
    return Resubmission(refusal.note, refusal.by_name, refusal.at, differences)


def describe_resubmitted_row(state: EntryState, row: LogRow) -> Resubmission | None:
    """Return why the waiting log row `row` was sent back and what has changed since, or None if it was not."""
    returned = find_last_row_return(row)
    if returned is None or returned.returned_at is None:
        return None
    differences = []
    if returned.on != row.on:
        differences.append(Difference(gettext("Date"), format_day(returned.on), format_day(row.on)))
    differences += _compare_values(state, state.definition.logs[row.log].typed_fields, returned.values, row.values)
    if returned.reason != row.reason:
        differences.append(Difference(gettext("Reason"), returned.reason, row.reason))
    return Resubmission(returned.removed_because, returned.returned_by_name, returned.returned_at, differences)


def _compare_part(part: str, returned: StepTaken, taken: StepTaken) -> Difference:
    if part == "on":
        return Difference(pgettext("step", "Done on"), format_day(returned.on), format_day(taken.on))
    if part == "note":
        return Difference(pgettext("register", "Note"), returned.note, taken.note)
    if part == "files":
        names = (gettext(", ").join(file.name for file in row.files.all()) for row in (returned, taken))
        return Difference(gettext("Files"), *names)
    # The step shows its present meeting in full.
    return Difference(pgettext("step", "Meeting"), "", gettext("Changed; see the step"))


def _compare_values(
    state: EntryState, fields: Mapping[str, FieldDefinition], before: Values, after: Values
) -> Iterator[Difference]:
    for code, field in fields.items():
        if not is_same(before, after, code):
            old, new = (_write_values(state, [field], values) for values in (before, after))
            yield Difference(in_words(field.label), old[0] or NOTHING, new[0] or NOTHING)


def _write_row(state: EntryState, log: LogDefinition, row: LogRow) -> str:
    texts = _write_values(state, list(log.typed_fields.values()), row.values)
    return format_html_join(" · ", "{}", ((text,) for text in (format_day(row.on), *texts) if text))


def _write_values(state: EntryState, fields: Sequence[FieldDefinition], values: Values) -> list[str | None]:
    show = show_masked if state.definition.sensitive else show_value
    names = find_names(fields, [values], state.on)
    return [show_written(field, values) or show(field, values.get(field.code), names) for field in fields]
