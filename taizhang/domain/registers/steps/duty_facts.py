"""The steps and log rows of registers that fulfil duties, as configured in `duty_facts.toml`."""

import tomllib
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import cache, partial
from pathlib import Path
from typing import NamedTuple
from uuid import UUID

from django.db.models import Min, Q, QuerySet
from django.utils.timezone import localdate

from taizhang.core.statements import bind_keys
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.fields import ONE_DAY
from taizhang.domain.records.facts import FactSource, find_last_entries
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.catalogue.versions import attach_versions, find_readable_definition
from taizhang.domain.registers.entries.keepers import list_moves
from taizhang.domain.registers.models import Entry, EntryMove, LogRow, StepTaken
from taizhang.domain.registers.models.moves import select_row_keeper
from taizhang.domain.registers.steps.confirmations import find_confirmer
from taizhang.kernel.errors import N_

TABLE = Path(__file__).with_suffix(".toml")
RULES = {
    "analysis": N_(
        "It is met as soon as the register of admissions records that an applicant was chosen, observed or examined "
        "in this period. No other record is needed."
    ),
    "contact": N_(
        "It is met as soon as the registers record a contact with every floating member in this period, or a "
        "confirmed transfer if there is no floating member. No other record is needed."
    ),
    "hours": N_(
        "An office meets this duty as soon as its register of training records a session in this period. "
        "No other record is needed."
    ),
}


@dataclass(frozen=True, slots=True)
class RegisterFacts:
    """A row of `duty_facts.toml`: the steps and logs of one register that provide one kind of evidence for duties."""

    evidence: str
    register: str
    steps: Sequence[str] = ()
    logs: Sequence[str] = ()
    until: str = ""
    needs_confirmer: bool = False


class Fact(NamedTuple):
    """A step or log row of an entry that can fulfil a duty, with its date and the time when it was entered."""

    entry: UUID
    on: date
    entered_at: datetime


class WatchedEntry(NamedTuple):
    """An open register entry, such as a floating member, for which a step or log row is due in each period."""

    entry: UUID
    opened_on: date
    ended_on: date | None


@cache
def load_table() -> list[RegisterFacts]:
    """Load `duty_facts.toml`, which lists the register steps and logs that provide each kind of evidence."""
    table = tomllib.loads(TABLE.read_text("utf-8"))
    return [RegisterFacts(evidence, code, **row) for evidence, rows in table.items() for code, row in rows.items()]


def build_sources() -> list[FactSource]:
    """Build a `FactSource` for each kind of evidence with which registers can fulfil duties."""
    return [
        FactSource(
            name=evidence,
            evidence=evidence,
            find=partial(find_met_duties, evidence),
            find_entered=partial(find_entry_times, evidence),
            rule=rule,
            label=N_("Registers"),
            address="/registers/",
        )
        for evidence, rule in RULES.items()
    ]


def find_met_duties(evidence: str, duties: Sequence[Duty], on: date) -> dict[UUID, date]:
    """Return the day on which register steps or log rows fulfilled each duty, by duty ID.

    Unfulfilled duties are omitted.
    """
    registers = [facts for facts in load_table() if facts.evidence == evidence]
    organizations = {duty.organization_id for duty in duties}
    facts = _load_facts(registers, organizations, min(duty.first_on for duty in duties), on)
    watched = _load_watched_entries(registers, organizations)
    days = {duty.pk: _find_day(duty, facts[duty.organization_id], watched[duty.organization_id]) for duty in duties}
    return {key: day for key, day in days.items() if day}


def find_entry_times(evidence: str, days: Mapping[Duty, date]) -> dict[UUID, datetime]:
    """Return, by duty ID, when the steps or log rows that fulfilled a duty were entered.

    A later approval does not affect this time.
    """
    registers = [facts for facts in load_table() if facts.evidence == evidence]
    organizations = {duty.organization_id for duty in days}
    facts = _load_facts(registers, organizations, min(duty.first_on for duty in days), max(days.values()))
    return find_last_entries(days, ((key, fact.on, fact.entered_at) for key in facts for fact in facts[key]))


def _find_day(duty: Duty, facts: Sequence[Fact], watched: Sequence[WatchedEntry]) -> date | None:
    """Return the first day in the duty's period by which each open entry in `watched` had a step or log row.

    `facts` holds the steps and log rows that qualify. Return None if there is no such day.
    """
    first_days: dict[UUID, date] = {}
    for fact in sorted(facts, key=lambda fact: fact.on):
        if fact.on in duty.span:
            first_days.setdefault(fact.entry, fact.on)
    # An entry that is opened after the duty was met belongs to the next period.
    for day in sorted(first_days.values()):
        needed = (row for row in watched if row.opened_on <= day and (row.ended_on is None or row.ended_on > day))
        if all(first_days.get(row.entry, date.max) <= day for row in needed):
            return day
    return None


def _load_facts(
    registers: Sequence[RegisterFacts], organizations: set[UUID], first: date, last: date
) -> dict[UUID, list[Fact]]:
    """Load the confirmed steps and log rows dated from `first` to `last`, keyed by organisation ID."""
    steps = logs = Q(pk=None)
    for facts in registers:
        steps |= Q(entry__register_code=facts.register, step__in=facts.steps, day_unknown=False)
        logs |= Q(entry__register_code=facts.register, log__in=facts.logs)
    counted = Q(entry__in=_find_ever_kept(organizations), confirmed=True, on__range=(first, last))
    by_organization: dict[UUID, list[Fact]] = defaultdict(list)
    columns = (select_row_keeper(), "pk", "entry__register_code", "entry", "on", "at")
    step_rows = StepTaken.objects.active().filter(steps, counted).order_by().values_list(*columns)
    log_rows = LogRow.objects.active().filter(logs, counted).order_by().values_list(*columns)
    rows = list(step_rows.union(log_rows, all=True).order_by())
    strict = {facts.register for facts in registers if facts.needs_confirmer}
    entries = {entry for _keeper, _key, code, entry, _day, _at in rows if code in strict}
    unconfirmed = set(_list_unconfirmed(entries, last)) if entries else set()
    for keeper, key, _code, entry, day, at in rows:
        if key not in unconfirmed:
            by_organization[keeper].append(Fact(entry, day, at))
    return by_organization


def _list_unconfirmed(entries: set[UUID], on: date) -> Iterator[UUID]:
    """Yield the IDs of the steps of `entries` that no second person has confirmed."""
    steps = defaultdict[Entry, list[StepTaken]](list)
    for taken in StepTaken.objects.active().filter(entry__in=bind_keys(entries)).select_related("entry"):
        steps[taken.entry].append(taken)
    for entry in attach_versions(steps):
        state = EntryState(entry, find_readable_definition(entry.register), on, steps[entry])
        yield from (taken.pk for taken in state.steps if find_confirmer(state, taken) is None)


def _load_watched_entries(
    registers: Sequence[RegisterFacts], organizations: set[UUID]
) -> dict[UUID, list[WatchedEntry]]:
    """Load the register entries that each need a step or log row in every period, keyed by organisation ID."""
    by_organization: dict[UUID, list[WatchedEntry]] = defaultdict(list)
    for facts in (facts for facts in registers if facts.until):
        entries = _find_ever_kept(organizations).filter(register_code=facts.register)
        until = Min("steps_taken__on", filter=Q(steps_taken__step=facts.until, steps_taken__removed_at=None))
        for entry in entries.annotate(until=until).defer("values"):
            first = entry.opened_on
            last = entry.until or entry.ended_on
            for move in list_moves(entry):
                by_organization[move.left_id].append(WatchedEntry(entry.pk, first, min(move.on, last or date.max)))
                # The arrival of an entry does not reopen a duty that was already met.
                first = max(move.on, localdate(move.at)) + ONE_DAY
            by_organization[entry.organization_id].append(WatchedEntry(entry.pk, first, last))
    return by_organization


def _find_ever_kept(organizations: set[UUID]) -> QuerySet[Entry]:
    """Find the entries that belong to `organizations`, or that did so before they were moved."""
    present = Entry.objects.filter(organization__in=organizations).order_by().values("pk")
    former = EntryMove.objects.filter(left__in=organizations).order_by().values("entry")
    return Entry.objects.filter(pk__in=present.union(former).order_by(), removed_at=None)
