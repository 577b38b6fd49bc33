"""The scoring engine, which evaluates a scheme on arrays of facts for any number of organisations at once.

Begin with `score` below. `columns.py` calculates the marks, `batch.py` adds grades and ranks (`Scores`), and `spark.py`
runs the same calculation on Spark.

Other packages import `score` and `rollup`, which load numpy only when called, and the three modules.
"""

from typing import TYPE_CHECKING

from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import Scheme

if TYPE_CHECKING:
    from taizhang.domain.assessments.engine.batch import Rollup, Scores
    from taizhang.domain.assessments.facts.table import FactTable


def score(scheme: Scheme, facts: FactTable, period: Period) -> Scores:
    """Calculate the scores, grades and ranks of all organisations in `facts` for `period`."""
    from taizhang.domain.assessments.engine import batch  # Imported here, because the module loads numpy.

    return batch.score_organizations(scheme, facts, period)


def rollup(facts: FactTable, scores: Scores) -> Rollup:
    """Summarise the `scores` in the subtree of each organisation."""
    from taizhang.domain.assessments.engine.batch import sum_subtrees

    return sum_subtrees(facts, scores)
