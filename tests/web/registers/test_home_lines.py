"""A desk has one line for each of its turns, and shortcuts to the registers that its own organisations use."""

from urllib.parse import urlsplit

import pytest

from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.registers.models import Deadline
from taizhang.web.additions import ToDo, read_lines
from taizhang.web.registers.inbox import list_shortcuts, list_work
from taizhang.web.ui.desk import desks
from tests.support.factories.orgs import DAY, NOW
from tests.support.factories.registers import entry, step_taken
from tests.support.scenarios.district import actor
from tests.web.registers.helpers import at
from tests.web.registers.lookup_helpers import publish_wells, request_of, store_entry

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def read(source, account) -> list[ToDo]:
    """The lines of a source, without those for the monthly reports."""
    request = request_of(account)
    [desk] = desks(request)
    return [line for line in read_lines(source(request, desk)) if "/logs/" not in line.url]


def list_paths(source, account) -> list[str]:
    return sorted(urlsplit(line.url).path for line in read(source, account))


def test_a_task_of_one_entry_has_its_own_line_and_that_of_several_shares_one(town):
    wells, sealed = publish_wells(), publish_wells("cisterns", sealed=True)
    for name in ("east", "west"):
        entry(wells, town.first, name=name)
    single = entry(sealed, town.first, name="single")
    assert list_paths(list_work, town.secretary) == sorted([at("entries", "wells"), at("entry", single.pk)])
    assert list_paths(list_work, town.recorder) == [at("entries", "wells")]  # who may not reveal


def test_a_line_names_the_keeper_of_its_entry_unless_that_is_the_readers_own_organisation(town):
    well = entry(publish_wells(), town.second, name="east")
    step_taken(well, "listed")
    [own] = read(list_work, town.other_secretary)
    take_step(entry=well, step="drilled", on=DAY, by=actor(town.other_secretary, NOW))
    [to_confirm] = read(list_work, town.street_officer)
    assert ("汇金二支部" in own.note, "汇金二支部" in to_confirm.note) == (False, True)


def test_a_register_is_a_shortcut_only_where_its_entries_have_deadlines(town):
    Deadline.objects.create(entry=store_entry(publish_wells(), town.first, "own"), step="drilled")
    Deadline.objects.create(entry=store_entry(publish_wells("cisterns"), town.second, "foreign"), step="drilled")
    assert list_paths(list_shortcuts, town.secretary) == [at("entries", "wells")]
