"""A lock has one meaning: an action is refused, or the period's printouts stay the same or say why not."""

import re
from collections.abc import Iterator
from dataclasses import fields, is_dataclass
from datetime import date
from importlib import import_module
from inspect import signature
from pathlib import Path
from typing import get_args

import pytest
import yaml
from django.db import transaction

import taizhang
from taizhang.kernel.periods import Period, Span
from tests.domain.refusals import refused
from tests.invariants import lock_cases, printouts
from tests.invariants.locked_district import LOCKED_ON, LOCKS, District, load_district
from tests.response_texts import describe_difference
from tests.web.district import browser_of, seen_lately

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
PACKAGE = Path(taizhang.__file__).parent
NOT_RUN = Path(__file__).with_name("lock_exemptions.yaml")
ACTION = re.compile(r"^@action\ndef (\w+)", re.MULTILINE)
REWRITES = re.compile(
    r"(withdraw|remove|delete|discard|drop|erase|void|cancel|revoke|recall|reverse|un|reopen|restore|reinstate|return"
    r"|send_back|correct|revise|amend|change|update|merge|end_|lift)"
)


def takes_day(kind: object) -> bool:
    """Check whether a type is a day or a period, or has one among its items or fields."""
    if kind in (date, Period, Span):
        return True
    parts = [field.type for field in fields(kind)] if isinstance(kind, type) and is_dataclass(kind) else get_args(kind)
    return any(map(takes_day, parts))


def name_action(action) -> str:
    app = re.sub(r"^taizhang\.(domain\.|modules\.)?", "", action.__module__).partition(".")[0]
    return f"{app}.{action.__name__}"


def find_dated_actions() -> Iterator[str]:
    """Find the actions that take a day, or that remove or correct something."""
    for path in PACKAGE.rglob("*.py"):
        for name in ACTION.findall(path.read_text("utf-8")):
            action = getattr(import_module(".".join(path.relative_to(PACKAGE.parent).with_suffix("").parts)), name)
            parameters = signature(action).parameters
            if (
                REWRITES.match(name)
                or "year" in parameters
                or any(takes_day(value.annotation) for value in parameters.values())
            ):
                yield name_action(action)


def read(town: District, settings, today: date = LOCKED_ON, addresses=()) -> dict[str, str]:
    """Print some addresses, or all of the locked period."""
    settings.TODAY = today
    addresses = addresses or printouts.list_addresses(town.top.code, town.period, town.assessment)
    return printouts.print_all(seen_lately(browser_of(town.reader)), addresses, today, LOCKED_ON)


def list_changes(before: dict[str, str], after: dict[str, str]) -> list[str]:
    return [f"{key}: {describe_difference(before[key], text)}" for key, text in after.items() if text != before[key]]


def test_every_action_that_can_reach_into_the_past_has_a_case_or_a_reason():
    town = load_district()
    cases = [case for _code, case in lock_cases.list_refused(town)]
    cases += [*lock_cases.list_additions(town), *lock_cases.list_removals(town), *lock_cases.list_corrections(town)]
    reasons = yaml.safe_load(NOT_RUN.read_text("utf-8")).values()
    exempt = {f"{app}.{name}" for apps in reasons for app, names in apps.items() for name in names.split()}
    assert set(find_dated_actions()) - {name_action(case.action) for case in cases} == exempt


@pytest.mark.parametrize("kind", LOCKS)
def test_what_would_rewrite_a_locked_period_is_refused(kind):
    town = load_district()
    town.lock(kind)
    for code, case in lock_cases.list_refused(town):
        with refused(code):
            case.run(town)


@pytest.mark.parametrize("kind", LOCKS)
def test_what_is_learned_from_the_moment_of_the_lock_on_leaves_its_printouts_as_they_were(kind, settings):
    town = load_district()
    town.lock(kind)
    before = read(town, settings)
    for case in lock_cases.list_additions(town):
        case.run(town)
    assert not (changes := list_changes(before, read(town, settings))), "\n".join(changes)
    for case in lock_cases.list_removals(town):
        case.run(town)
    assert not (changes := list_changes(before, read(town, settings, date(2019, 4, 20)))), "\n".join(changes)


@pytest.mark.parametrize("kind", LOCKS)
def test_a_list_whose_members_are_corrected_says_so(kind, settings):
    town = load_district()
    town.lock(kind)
    before = read(town, settings)
    assert not [address for address, text in before.items() if printouts.CORRECTED in text]
    rosters = [f"/api/v1/people?organization={code}&on={town.period.last}" for code in ("B2", "B4")]
    cases = lock_cases.list_corrections(town)
    for case in cases:
        with transaction.atomic():
            case.run(town)
            says_so = [printouts.CORRECTED in text for text in read(town, settings, addresses=rosters).values()]
            assert says_so == [True, False], case.action.__name__
            transaction.set_rollback(True)
    cases[0].run(town)
    assert not (changes := printouts.list_silent_changes(before, read(town, settings))), "\n".join(changes)
