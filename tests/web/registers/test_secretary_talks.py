"""The office above enters a secretary's commitment, follows it up, and confirms that it was fulfilled."""

from datetime import date

import pytest

from taizhang.core.actor import Actor
from taizhang.domain.registers.actions.entries.entries import EntryInput, add_entry, remove_entry
from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.registers.indicators.measures import measure_register
from tests.domain.refusals import refused
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import register
from tests.support.scenarios.district import browser_of

VALUES = {"name": "落实送学联系人", "secretary": "周建华", "talked_on": date(2018, 5, 2), "due_on": date(2018, 5, 30)}


def acting(account):
    return Actor(account.person.name, SEED.at, account.person_id)


def count():
    values = measure_register("secretary-talks", SEED.on, "/").values
    return [values[name] for name in ("open", "overdue", "waiting", "fulfilled")]


@pytest.fixture
def commitment(town):
    entry = EntryInput(town.first, VALUES, VALUES["talked_on"])
    return add_entry(register=register("secretary-talks"), entry=entry, by=acting(town.street_officer))


def test_a_commitment_is_with_its_secretary_and_counts_once_the_office_has_confirmed_it(town, commitment):
    assert VALUES["name"] in browser_of(town.secretary).get("/inbox/").text
    assert count() == [1, 1, 0, 0]
    take_step(entry=commitment, step="reported", on=SEED.on, by=acting(town.secretary))
    assert count() == [0, 0, 1, 0]
    with refused("registers.filler"):
        take_step(entry=commitment, step="fulfilled", on=SEED.on, by=acting(town.secretary))
    take_step(entry=commitment, step="fulfilled", on=SEED.on, by=acting(town.street_officer))
    assert count() == [0, 0, 0, 1]


def test_only_the_office_above_removes_a_commitment(town, commitment):
    with refused("registers.filler"):
        remove_entry(entry=commitment, because="无法完成", by=acting(town.secretary))
    remove_entry(entry=commitment, because="重复登记", by=acting(town.street_officer))
    assert count() == [0, 0, 0, 0]
