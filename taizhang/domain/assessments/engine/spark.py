"""Calculate scores (marks) on a Spark cluster, with the same function as on one machine.

Spark itself distributes the work: `mapInArrow` passes ranges of rows to the function from `make_marker`. The scores are
then joined and graded as usual.
"""

import json
import os
import sys
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq

from taizhang.domain.assessments.engine.batch import RangeMarks, Scores, grade_marks, mark_organizations
from taizhang.domain.assessments.facts.table import METADATA_KEY, from_arrow, read_parquet
from taizhang.kernel.bundle import find_bundle
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import Scheme
from taizhang.kernel.system.interpreter import pin_imports

type Batches = Iterable[pa.RecordBatch]
SPARK_SCHEMA = "key binary, units long, complete boolean, cap byte"
INSTALL_SPARK = N_(
    "Install it with: pip install 'taizhang[spark]'. Or leave out --engine spark; one machine is enough."
)
WITHOUT_SPARK = N_("The offline bundle does not contain it. Leave out --engine spark; the scores are the same.")
_COLUMNS = [("key", pa.binary()), ("units", pa.int64()), ("complete", pa.bool_()), ("cap", pa.int8())]


def make_marker(scheme: Scheme, period: Period, about: bytes) -> Callable[[Batches], Iterator[pa.RecordBatch]]:
    """Return the function with which Spark's `mapInArrow` turns batches of facts into batches of marks.

    `about` is the JSON metadata of the facts' Parquet file.
    """
    metadata = json.loads(about)
    measure_codes = scheme.measures
    metadata["counts"] = {measure: kinds for measure, kinds in metadata["counts"].items() if measure in measure_codes}
    schema = {METADATA_KEY: json.dumps(metadata).encode()}  # Only the measures of the scheme are read from the rows.

    def mark(batches: Batches) -> Iterator[pa.RecordBatch]:
        for batch in batches:
            table = pa.Table.from_batches([batch]).replace_schema_metadata(schema)
            facts = from_arrow(table)
            marks = mark_organizations(scheme, facts, period)
            keys = facts.heads.column("key").combine_chunks().cast(pa.binary())
            columns = [keys, marks.units, marks.complete, marks.cap]
            yield pa.RecordBatch.from_arrays(
                [pa.array(column, kind) for column, (_name, kind) in zip(columns, _COLUMNS, strict=True)],
                schema=pa.schema(_COLUMNS),
            )

    return mark


def score_with_spark(scheme: Scheme, file: Path, period: Period, session: Any = None) -> Scores:
    """Calculate the scores of a file's organisations in a Spark session, by default a local one."""
    facts = read_parquet(file)
    about = pq.read_schema(file).metadata[METADATA_KEY]
    rows = (session or start_local_session()).read.parquet(str(file))
    marked = rows.mapInArrow(make_marker(scheme, period, about), SPARK_SCHEMA).toArrow()
    return collect_scores(scheme, facts, marked, period)


def collect_scores(scheme: Scheme, facts: Any, marked: pa.Table, period: Period) -> Scores:
    """Join the marks of all ranges in the order of the fact table, and add grades and ranks."""
    row_of = {key: row for row, key in enumerate(marked.column("key").to_pylist())}
    order = np.array([row_of[key] for key in facts.heads.column("key").to_pylist()], np.intp)
    units, complete, cap = (marked.column(name).to_numpy()[order] for name in ("units", "complete", "cap"))
    return grade_marks(scheme, facts, RangeMarks(units, complete, cap), period)


def start_local_session() -> Any:
    """Start a local Spark session, or refuse if Spark is not installed."""
    try:
        from pyspark.sql import SparkSession
    except ImportError:
        remedy = WITHOUT_SPARK if find_bundle() else INSTALL_SPARK
        raise Refused(N_("Spark is not installed."), remedy, code="engine.no_spark") from None
    os.environ.setdefault("PYSPARK_PYTHON", sys.executable)  # The workers must use this installation's Python.
    os.environ.update(pin_imports(os.environ))
    local_settings = {
        "spark.ui.enabled": "false",
        "spark.ui.showConsoleProgress": "false",
        "spark.driver.host": "127.0.0.1",  # The driver must not be reachable from the network.
        "spark.driver.bindAddress": "127.0.0.1",
    }
    return SparkSession.builder.master("local[*]").config(map=local_settings).getOrCreate()
