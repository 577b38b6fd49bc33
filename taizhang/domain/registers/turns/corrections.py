"""Notifications about corrections that name or replace a party of an entry, or that bring a deadline forward."""

from collections.abc import Iterator, Sequence
from copy import copy
from dataclasses import replace
from datetime import date
from functools import partial
from uuid import UUID

from taizhang.core.actor import Actor, Channel
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.calculation.step_order import find_steps_ahead
from taizhang.domain.registers.calculation.withholding import list_withheld
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.parties import find_withheld_parties, list_party_fields, map_parties
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.models import Correction, StepTaken
from taizhang.domain.registers.procedure import find_part
from taizhang.domain.registers.steps.owners import Owners
from taizhang.domain.registers.turns.audiences import Staff
from taizhang.domain.registers.turns.message_words import word_deadline, word_former_party, word_new_party, write_both
from taizhang.domain.registers.turns.messages import queue_news
from taizhang.domain.registers.turns.news import News
from taizhang.domain.registers.values.keys import name_entries
from taizhang.domain.registers.values.written_texts import drop_cells

# The correction or step that changed an entry, and the entry's states before and after it.
Change = tuple[Correction | StepTaken, EntryState, EntryState]
Addressed = tuple[UUID, News]  # An organisation's ID and the news for it, whose recipients are not filled in yet.


def notify_corrected(corrections: Sequence[Correction], by: Actor) -> None:
    """Notify the organisations whose role in an entry, or whose deadline, the saved `corrections` changed.

    A correction that affects neither a role nor a deadline costs no query.
    """
    of_parties = [row for row in corrections if set(row.fields) & set(list_party_fields(row.entry.register.definition))]
    of_days = [row for row in corrections if set(row.fields) & _find_deadline_fields(row.entry.register.definition)]
    states = load_states([row.entry for row in of_days], by.on) if of_days else []
    changes = [(row, _rewind(state, row), state) for row, state in zip(of_days, states, strict=True)]
    parties = [news for row in of_parties for news in _list_party_news(row, by)]
    _notify_staff([*parties, *_list_deadline_news(changes, by)], by)


def notify_redated(state: EntryState, corrected: StepTaken, by: Actor) -> None:
    """Notify the organisations whose deadlines moved earlier because the date of a step was corrected.

    `state` is the entry's state before the correction.
    """
    steps = [corrected if taken.step == corrected.step else taken for taken in state.steps]
    _notify_staff(list(_list_deadline_news([(corrected, state, replace(state, steps=steps))], by)), by)


def _find_deadline_fields(definition: RegisterDefinition) -> set[str]:
    codes = set[str]()
    for step in definition.steps.values():
        if due := definition.fields.get(step.due):
            codes |= definition.sources_of(due.formula) if due.formula else {due.code}
        if step.within and step.within.extended_by:
            codes.add(step.within.extended_by)
    return codes


def _rewind(state: EntryState, correction: Correction) -> EntryState:
    entry = copy(state.entry)
    entry.values = drop_cells(correction.before, list_withheld(entry))
    return replace(state, entry=entry)


def _list_party_news(correction: Correction, by: Actor) -> Iterator[Addressed]:
    entry = correction.entry
    definition = entry.register.definition
    withheld = find_withheld_parties(entry, by.on)
    before = map_parties(definition, drop_cells(correction.before, withheld), by.on)
    after = map_parties(definition, drop_cells(entry.values, withheld), by.on)
    for organization_id, field in before.items():
        if after.get(organization_id) is not field:
            outcome = write_both(partial(word_former_party, definition, field))
            news = News((), Kind.ENTRY_CORRECTED, correction, by, outcome)
            is_shut_out = organization_id not in after and organization_id != entry.organization_id
            name = name_entries(definition, [correction.before], by.on)[0] if is_shut_out else ""
            yield organization_id, replace(news, former_name=name)
    for organization_id, field in after.items():
        if before.get(organization_id) is not field and find_part(definition, EntryRules).should_notify_parties(entry):
            has_work = field.party and (field.party.steps or field.party.reports)
            kind = Kind.ENTRY_ASSIGNED if has_work else Kind.ENTRY_CORRECTED
            outcome = write_both(partial(word_new_party, definition, field))
            yield organization_id, News((), kind, correction, by, outcome)


def _list_deadline_news(changes: Sequence[Change], by: Actor) -> Iterator[Addressed]:
    owners = Owners([after for _subject, _before, after in changes], by.on)
    for subject, before, after in changes:
        for step in find_steps_ahead(after):
            due_on = after.due_on(step)
            earlier_on = before.due_on(step)
            if due_on and due_on < (earlier_on or date.max):
                outcome = write_both(partial(word_deadline, after.definition, step, due_on, earlier_on))
                yield owners.find(after, step).organization_id, News((), Kind.ENTRY_CORRECTED, subject, by, outcome)


def _notify_staff(addressed: Sequence[Addressed], by: Actor) -> None:
    """Send each news item to the staff of the organisation to which it is addressed.

    Changes made by an operator are reported too, because they change the staff's work.
    """
    if not addressed or by.channel is Channel.SEED:
        return
    staff = Staff({organization_id for organization_id, _news in addressed}, by)
    sealed = find_sealed_versions()
    for organization_id, news in addressed:
        people = staff.find(organization_id, is_sealed=news.entry.register_id in sealed, with_leaders=True)
        queue_news([replace(news, people=people)])
