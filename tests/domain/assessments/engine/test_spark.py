"""A session of Spark comes to the same scores; where Spark is not installed, test_batch.py runs its function."""

import json

import pytest

from taizhang.domain.assessments import engine
from taizhang.domain.assessments.engine import spark
from taizhang.domain.assessments.facts.table import write_parquet
from tests.domain.assessments.engine.drawn import case, drawn_facts
from tests.domain.assessments.engine.helpers import told
from tests.domain.assessments.helpers import MONTH, call
from tests.domain.assessments.helpers import branches as branches

pytest.importorskip("pyspark", reason="Spark is an extra, which ./dev test --release installs.")
pytestmark = pytest.mark.release


def test_a_session_comes_to_the_same(tmp_path):
    facts = drawn_facts(9, 40)[1]
    file = tmp_path / "it's 2018.parquet"
    write_parquet(facts, file)
    session = spark.start_local_session()
    session.conf.set("spark.sql.execution.arrow.maxRecordsPerBatch", 7)  # several ranges of so few
    for seed in (0, 1, 2, 97, 254):  # the last two take means of what was twice due
        scheme, period = case(seed)
        by_spark = spark.score_with_spark(scheme, file, period, session)
        assert told(by_spark) == told(engine.score(scheme, facts, period)), seed
    session.stop()


def test_spark_answers_as_this_machine_does(branches, capfd):
    asked = ("assess", "2018-M05", "--scheme", str(MONTH), "--on", "2018-06-10", "--json")
    call(*asked)
    here = json.loads(capfd.readouterr().out)
    call(*asked, "--engine", "spark")
    assert json.loads(capfd.readouterr().out) == here and len(here) == 7
