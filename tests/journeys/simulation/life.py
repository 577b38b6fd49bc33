"""Live a script in a new database, and collect what the checks find."""

import os
import traceback
from collections import Counter
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from itertools import chain
from random import Random

import pytest
from django.conf import settings
from django.core.cache import caches
from django.test import override_settings
from django.utils import timezone, translation

from taizhang.core import cache
from taizhang.core.statements.writing import find_writer
from taizhang.core.verification import witness
from taizhang.kernel.errors import Refused
from taizhang.kernel.system import isolation
from tests.journeys.simulation.checks import (
    balances,
    confirmations,
    decisions,
    indicators,
    laws,
    lists,
    locks,
    outcomes,
    pages,
    procedures,
    storage,
    visibility,
    waiting,
)
from tests.journeys.simulation.district import District, NoSubject
from tests.journeys.simulation.events import UNDOING, load_events
from tests.journeys.simulation.founding import found_district
from tests.journeys.simulation.model import ONE_DAY, list_days
from tests.journeys.simulation.script import OF_MATTERS, Script
from tests.settings import REAL_CACHES
from tests.support import databases
from tests.support.plugins.file_readers import run_directly
from tests.support.plugins.repeatable import clock_at, seeded_randomness

AFTER_EACH_EVENT = (
    balances.check_members,
    waiting.check_queues,
    procedures.check_transfers,
    procedures.check_admissions,
    confirmations.check_transfer_duties,
    laws.check_laws,
)
# This prints a document for each matter, which is too slow to follow the events that concern none.
AFTER_EACH_MATTER = (decisions.check_decided_values,)
AFTER_EACH_MONTH = (
    balances.check_money,
    balances.check_return,
    waiting.check_notices,
    laws.check_dependants,
    lists.check_lists,
    lists.check_guests,
    *AFTER_EACH_MATTER,
)
# These checks request pages or count day by day. They take turns, so that most of the time goes to events.
IN_TURN = (
    (waiting.check_to_do_list, balances.check_hours, outcomes.check_outcomes),
    (locks.check_some_printouts, balances.check_points),
    (waiting.check_to_do_list, balances.check_namesakes, outcomes.check_outcomes),
    (visibility.check_visibility, indicators.check_indicators),
)
AT_THE_END = (
    confirmations.check_printed_confirmers,
    locks.check_all_printouts,
    locks.check_lock_is_named,
    visibility.check_refused_reveal,
    storage.check_audit_trail,
    storage.check_backup,
)
ON_THE_LAST_DAY = tuple(dict.fromkeys(chain(AFTER_EACH_EVENT, AFTER_EACH_MONTH, *IN_TURN, AT_THE_END)))


@dataclass(frozen=True)
class Failure:
    """What an event or a check found. Failures with the same source and topic count as one."""

    source: str
    topic: str
    day: date = field(compare=False)
    details: str = field(compare=False)

    def __str__(self) -> str:
        return f"{self.day} {self.source}: {self.topic}\n    {self.details}"


@dataclass
class Outcome:
    """How often each kind of event happened or was refused with a code, and what failed."""

    happened: Counter[str] = field(default_factory=Counter)
    refused: Counter[tuple[str, str]] = field(default_factory=Counter)
    failures: list[Failure] = field(default_factory=list)

    def add_failure(self, source: str, topic: str, details: str) -> None:
        failure = Failure(source, topic, timezone.localdate(), details)
        if failure not in self.failures:
            self.failures.append(failure)

    @contextmanager
    def catch(self, source: str) -> Iterator[None]:
        """Count any exception as a failure, and go on to look for others."""
        try:
            yield
        except Exception as error:
            place = traceback.extract_tb(error.__traceback__)[-1]
            details = str(error) if isinstance(error, AssertionError) else traceback.format_exc()
            self.add_failure(source, f"{type(error).__name__} in {place.name}", details)


def live(script: Script, only: Collection[str] = (), more_checks: Collection = ()) -> Outcome:
    """Live a script. With `only`, run just the checks of these names, and only on the last day."""
    outcome = Outcome()
    evenings = list(_plan_checks(script))[-1 if only else 0 :]
    evenings.append((f"{script.last_day} 23:00", more_checks))
    with new_installation():
        with _at(script.seed, f"{script.first_day} 00:10") as random:
            district = found_district(script.seed, random)
        for moment, work in sorted([*script.steps, *evenings], key=lambda entry: entry[0]):
            with _at(script.seed, moment) as district.random:
                checks = _let_happen(work, district, outcome) if isinstance(work, str) else work
                for check in (check for check in checks if not only or check.__name__ in only):
                    district.random = Random(f"{script.seed} {moment} {check.__name__}")
                    with outcome.catch(check.__name__):
                        for topic, details in check(district):
                            outcome.add_failure(check.__name__, topic, details)
    return outcome


def _plan_checks(script: Script) -> Iterator[tuple[str, Collection]]:
    """Yield the last evening of each month with its checks, and that of the script with all of them."""
    last = date.fromisoformat(script.last_day)
    for day in list_days(date.fromisoformat(script.first_day), last - ONE_DAY):
        if (day + ONE_DAY).day == 1:
            yield f"{day} 22:00", (*AFTER_EACH_MONTH, *IN_TURN[(day.month + script.seed) % len(IN_TURN)])
    yield f"{last} 22:00", ON_THE_LAST_DAY


def _let_happen(name: str, district: District, outcome: Outcome) -> tuple:
    """Run an event, and return the checks that follow it."""
    kind = load_events()[name]
    with outcome.catch(name):
        try:
            page = kind.happen(district)
        except NoSubject:
            return ()
        except Refused as refusal:
            outcome.refused[name, refusal.code] += 1
            if refusal.code == kind.held_by:
                outcome.happened[name] += 1
        else:
            outcome.happened[name] += 1
            assert page or not name.startswith(UNDOING), "The event does not name the page that it has affected."
            if page:
                pages.open_as_both_sides(district, page)
    return AFTER_EACH_EVENT + (AFTER_EACH_MATTER if kind.is_of(OF_MATTERS) else ())


@contextmanager
def _at(seed: int, moment: str) -> Iterator[Random]:
    """Set the clock, and derive all choices and identifiers from the seed and the moment."""
    at = timezone.make_aware(datetime.fromisoformat(moment))
    with clock_at(at.timestamp()), seeded_randomness(f"identifiers {seed} {moment}"), translation.override("zh-hans"):
        yield Random(f"{seed} {moment}")


@contextmanager
def new_installation() -> Iterator[None]:
    """Commit to an empty database and use the real cache, so that a count which fails to expire is noticed."""
    before = settings.DATABASES["default"]["NAME"]
    name = f"simulation_{os.getpid()}"
    databases.create(name)
    databases.use(name)
    try:
        with override_settings(CACHES={**settings.CACHES, **REAL_CACHES}), pytest.MonkeyPatch.context() as patch:
            patch.setattr(cache, "OVERVIEW_AGE", timedelta())
            patch.setattr(isolation, "run_in_child", run_directly)
            for backend in caches.all():
                backend.clear()
            find_writer.cache_clear()  # Writing a statement draws random bytes, so every seed must write its own.
            yield
    finally:
        witness.witness_path().unlink(missing_ok=True)
        databases.use(before)
        databases.drop(name)
