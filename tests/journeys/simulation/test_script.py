"""A seed decides its script, and a failing script is shortened to the steps that matter."""

import pytest

from tests.journeys.simulation.events import load_events
from tests.journeys.simulation.script import draw_script, shorten
from tests.journeys.simulation.stories import STORIES, plan_story

pytestmark = pytest.mark.slow


def list_kinds(seed):
    return {step.event for step in draw_script(seed, months=24).steps}


def test_a_seed_always_draws_the_same_script():
    assert draw_script(7, months=6) == draw_script(7, months=6)
    assert draw_script(7, months=6).steps != draw_script(8, months=6).steps


def test_each_seed_leaves_out_some_kinds_and_together_they_draw_all():
    drawn = [list_kinds(seed) for seed in range(20)]
    assert all(kinds < load_events().keys() for kinds in drawn)
    assert set.union(*drawn) == load_events().keys()


def test_each_kind_is_in_a_story_or_in_the_routine():
    told = {name for story in STORIES for _later, name in plan_story(story)}
    routine = {"adopt_procedures", "begin_month", "continue_registers", "save_return", "assess_year"}
    assert told | routine == load_events().keys()


def test_a_script_is_shortened_to_the_steps_without_which_it_passes():
    script = draw_script(7, months=24)
    needed = [script.steps[place] for place in (3, 50, 51, -1)]
    assert shorten(script, lambda shorter: set(needed) <= set(shorter.steps)).steps == needed


def test_a_failure_that_needs_no_event_is_shortened_to_none():
    assert shorten(draw_script(7, months=2), lambda _shorter: True).steps == []
