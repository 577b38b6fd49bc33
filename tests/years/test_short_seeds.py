"""Two short seeds of the simulation, one for each way of locking a year."""

import pytest

from tests.years.life import live
from tests.years.script import draw_script


@pytest.mark.parametrize(("seed", "lock"), [(1, "lock_year"), (2, "lock_results")])
def test_the_rules_hold_around_the_end_of_a_year(committing, seed, lock):
    outcome = live(draw_script(seed, months=3))
    assert [str(failure) for failure in outcome.failures] == []
    assert outcome.happened[lock]
