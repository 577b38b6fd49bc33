"""Entries, steps and log rows that are stored without their actions, for tests of the queries that read them."""

from collections.abc import Iterable
from datetime import date
from typing import Any

from taizhang.domain.orgs.models import Organization
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Entry, EntryMove, LogRow, Register, Rollover, RolloverOutcome, StepTaken
from taizhang.domain.registers.models.moves import MoveCause
from tests.domain.registers.helpers import at
from tests.support.factories.orgs import DAY, SEED

OPENED = date(2018, 1, 2)


def store_register(definition: RegisterDefinition, **columns: Any) -> Register:
    """A version that has not passed the checks of publishing."""
    usual = {
        "code": definition.code,
        "version": definition.version,
        "title_zh": definition.title.zh,
        "text": definition.text,
        "starts_on": definition.starts_on,
        "ends_on": definition.ends_on,
        "published_at": SEED.at,
    }
    return Register.objects.create(**usual | columns)


def store_entry(of: Register, keeper: Organization, name: str, values: dict | None = None, **columns: Any) -> Entry:
    """An entry that was opened on 2 January 2018; its number follows that of the last one of any register."""
    usual = {"year": 2018, "serial": Entry.objects.count() + 1, "opened_on": OPENED, "added_at": SEED.at}
    return Entry.objects.create(
        register=of,
        register_code=of.code,
        organization=keeper,
        name=name,
        values={"name": name, **(values or {})},
        **usual | columns,
    )


def store_step(of: Entry, step: str, on: date = DAY, **columns: Any) -> StepTaken:
    """A confirmed step that was entered on its day. It leaves the column `step` of its entry as it is."""
    usual = {"place": list(of.register.definition.steps).index(step), "confirmed": True, "at": at(on).at}
    return StepTaken.objects.create(entry=of, step=step, on=on, **usual | columns)


def store_row(of: Entry, log: str, on: date = DAY, values: dict | None = None, **columns: Any) -> LogRow:
    """A confirmed row of a log that was entered on its day."""
    return LogRow.objects.create(entry=of, log=log, on=on, values=values or {}, **{"at": at(on).at} | columns)


def store_move(of: Entry, left: Organization, on: date) -> None:
    """Let an entry have come to its keeper from another organisation."""
    EntryMove.objects.create(
        entry=of, left=left, to=of.organization, cause=MoveCause.BY_HAND, place=0, on=on, at=at(on).at
    )
    of.has_moved = True
    of.save(update_fields=["has_moved"])


def store_rollover(of: Register, year: int = 2018, **columns: Any) -> Rollover:
    """The choice that a register begins afresh after a year."""
    usual = {"outcome": RolloverOutcome.RESTARTED, "last_on": date(year, 12, 31), "at": SEED.at}
    return Rollover.objects.create(register_code=of.code, year=year, **usual | columns)


def names_of(entries: Iterable[Entry]) -> set[str]:
    return {entry.name for entry in entries}
