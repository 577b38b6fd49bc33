"""Many generated organisations get the same scores together as each does alone."""

import subprocess
import sys

import numpy as np
import pytest

from taizhang.domain.assessments import engine
from taizhang.domain.assessments.engine.batch import BLOCK_SIZE, mark_organizations
from taizhang.domain.assessments.facts.table import read_parquet
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import FULL
from taizhang.kernel.scoring.grading import Judged, grade
from taizhang.kernel.scoring.nodes import divided
from tests.domain.assessments.engine import nationwide

pytestmark = pytest.mark.slow
SEVERAL_BLOCKS = BLOCK_SIZE + 5000  # organisations


def test_the_engine_needs_no_django_as_the_workers_of_spark_have_none():
    script = "import sys, taizhang.domain.assessments.engine.spark; sys.exit('django.db' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", script], check=False).returncode == 0


def test_a_province(tmp_path):
    """A year of many organisations, in blocks on all processors: to the digit what adding up by months gives."""
    path = tmp_path / "facts.parquet"
    nationwide.write_facts(path, SEVERAL_BLOCKS)
    facts = read_parquet(path)
    scheme = nationwide.scheme()
    year = Period.of_year(nationwide.YEAR)
    scores = engine.score(scheme, facts, year)
    assert len(facts) == SEVERAL_BLOCKS and np.array_equal(scores.units, added_up(facts)) and scores.complete.all()
    group = facts.groups[0]
    judged = [Judged("one", units, ()) for units in scores.units[group].tolist()]
    found = zip(scores.grade[group].tolist(), scores.rank[group].tolist(), scores.size[group].tolist(), strict=True)
    assert [(each.index, each.rank, each.size) for each in grade(scheme, judged)] == list(found)
    for part in (slice(0, BLOCK_SIZE // 2), slice(BLOCK_SIZE // 2, BLOCK_SIZE + 5000)):
        alone = mark_organizations(scheme, facts.at(part), year)
        assert np.array_equal(alone.units, scores.units[part])
        assert np.array_equal(alone.complete, scores.complete[part])


def added_up(facts):
    """The mean over the months in which anything is due of the weights met among the weights due."""
    total, months = np.zeros((2, len(facts)), np.int64)
    for month in range(12):
        due, met = np.zeros((2, len(facts)), np.int64)
        for weight, (layer,) in zip(nationwide.WEIGHTS, facts.duties.values(), strict=True):
            due += weight * (layer.due >> month & 1)
            met += weight * (layer.met >> month & 1)
        total += np.where(due > 0, divided(FULL * met, np.maximum(due, 1)), 0)
        months += due > 0
    return np.where(months > 0, divided(total, np.maximum(months, 1)), -1)
