"""DuckDB over the Parquet of facts: a second, independent calculation of every score, which tests compare."""

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import duckdb
import numpy as np
import pyarrow.parquet as pq

from taizhang.domain.assessments.engine.batch import Scores
from taizhang.domain.assessments.facts.table import METADATA_KEY
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import Scheme
from tests.domain.assessments.engine import sql
from tests.domain.assessments.engine.tables import Tables


def scores(cases: Sequence[tuple[Scheme, Period]], file: Path, threads: int | None = None) -> list[Scores]:
    """The scores of the organisations of a file by many schemes, each in its period."""
    tables = Tables(json.loads(pq.read_schema(file).metadata[METADATA_KEY])["year"])
    for scheme, period in cases:
        tables.add(scheme, period)
    height = max(node["height"] for node in tables.rows["node"])
    grades = max(len(scheme.bands) for scheme, _period in cases)
    source = f"read_parquet('{str(file).replace(chr(39), chr(39) * 2)}', file_row_number = true)"
    with duckdb.connect(config={"threads": threads} if threads else {}) as connection:
        for name, table in tables.arrow().items():
            connection.register(name, table)
        for statement in sql.statements(source, height, grades):
            connection.execute(statement)
        found = connection.execute(sql.ANSWER).fetchnumpy()
    kinds = {"units": np.int64, "complete": np.bool_, "grade": np.int8, "rank": np.int32, "size": np.int32}
    columns: list[list[Any]] = [np.split(np.asarray(found[name], kind), len(cases)) for name, kind in kinds.items()]
    return [Scores(period, *each) for (_scheme, period), *each in zip(cases, *columns, strict=True)]
