"""Load the facts that assessment schemes score, as tables of whole numbers.

Begin with `load` below, and `FactTable` in `table.py`. `measures.py` lists the measures that a scheme may read, and
`queries.py` reads them from the database.

Other packages import the functions here, and `table.py`, `measures.py`, `export.py`, `replanning.py` and
`decisions.py`.
"""

from collections.abc import Collection
from datetime import date
from typing import TYPE_CHECKING
from uuid import UUID

if TYPE_CHECKING:
    from taizhang.domain.assessments.facts.table import FactTable


def load(
    path: str,
    year: int,
    on: date,
    live: bool = False,
    tree_on: date | None = None,
    measures: Collection[str] | None = None,
) -> FactTable:
    """Load a year's facts of the organisations at or below `path`, as known on the day `on`.

    With `live`, duties that are neither due by that day nor met early are left out. `measures` limits what is read, for
    example to the measures of a scheme.

    The organisations are taken from the tree as it was on the day `tree_on`, such as the last day of the assessed
    period. The default is `on`, or the year's last day if that is earlier. All records of an organisation count,
    wherever it was in the tree at their time.
    """
    from taizhang.domain.assessments.facts.queries import load_fact_table as read

    # Imported here, because the module loads numpy and pyarrow.
    from taizhang.domain.assessments.facts.table import FactQuery

    measure_set = None if measures is None else frozenset(measures)
    return read(FactQuery(path, year, on, live, tree_on, measure_set))


def load_only(
    organizations: Collection[UUID],
    year: int,
    on: date,
    live: bool = False,
    tree_on: date | None = None,
    measures: Collection[str] | None = None,
) -> FactTable:
    """Load a year's facts of the given organisations only, for example to explain one score.

    This is fast if they are few. The other arguments are those of `load`.
    """
    from taizhang.domain.assessments.facts.queries import load_fact_table as read
    from taizhang.domain.assessments.facts.table import FactQuery

    measure_set = None if measures is None else frozenset(measures)
    return read(FactQuery("/", year, on, live, tree_on, measure_set, frozenset(organizations)))


def load_live_by_day(
    organizations: Collection[UUID], year: int, on: date, tree_days: Collection[date], measures: Collection[str]
) -> dict[date, FactTable]:
    """Load a year's live facts of the given organisations, with the tree of each of `tree_days`.

    This is faster than calling `load_only` for each day.
    """
    from taizhang.domain.assessments.facts.queries import load_for_trees
    from taizhang.domain.assessments.facts.table import FactQuery

    query = FactQuery("/", year, on, live=True, measures=frozenset(measures), only=frozenset(organizations))
    return load_for_trees(query, tree_days)


def from_parquet(content: bytes) -> FactTable:
    """Read a fact table from the bytes that `FactTable.to_parquet` wrote."""
    from taizhang.domain.assessments.facts.table import read_parquet

    return read_parquet(content)
