"""Measure the scoring of the demo district, of what-if previews, and of a province of 300,000 organisations.

`./dev bench scoring --nation` also scores 5.25 million organisations. Generating their data takes about six minutes
and eight gigabytes of disk.
"""

import json
import os
import subprocess
import sys
from datetime import date
from pathlib import Path
from tempfile import TemporaryDirectory

from bench import scoring_nationwide
from bench.measurements import Figure
from bench.scoring_district import District, loop, settled, vectors
from bench.scoring_what_if import tried
from bench.timing import interleaved, middle, spread
from taizhang.domain.assessments.explanations import explain_score
from taizhang.kernel.periods import Period

ROUNDS = 5
PROVINCE, NATION = 300_000, 5_250_000
ON = date(2018, 5, 31)


def run() -> list[Figure]:
    """The district from and into PostgreSQL, then facts of larger ones from Parquet."""
    figures = [*district(settled(ON)), *tried(ON, ROUNDS), *larger("province", PROVINCE)]
    return [*figures, *larger("nation", NATION)] if os.environ.get("BENCH_NATION") else figures


def district(place: District, rounds: int = ROUNDS) -> list[Figure]:
    """Live score, grade, rank, roll-up and trend of everybody, and one score explained; ours and the loop in turn."""
    same: list[bool] = []
    kept: dict[str, object] = {}
    took = interleaved(
        rounds,
        ours=lambda _number: kept.update(ours=vectors(place)),
        loop=lambda _number: kept.update(loop=loop(place)),
        check=lambda _number: same.append(kept["ours"] == kept["loop"]),
        explain=lambda _number: explain_score(place.code, Period.parse("2018-M04"), ON).plain(),
    )
    if not all(same):
        raise ValueError("The loop and the engine come to different scores.")
    ratio = middle([other / own for own, other in zip(took["ours"], took["loop"], strict=True)])
    count, turns = f"{len(place.facts())} organisations", spread(took["loop"])
    return [
        Figure(
            "Demo district: time to read, score, rank, aggregate and store all organisations",
            1000 * middle(took["ours"]),
            "ms",
            note=count,
        ),
        Figure(
            "Demo district, baseline: time of an ORM loop over the organisations", middle(took["loop"]), "s", note=turns
        ),
        Figure(
            "Demo district: speed-up of scoring over an ORM loop with one query per organisation",
            ratio,
            "×",
            at_least=50,
        ),
        Figure(
            "Demo district: time to explain the score of one organisation",
            1000 * middle(took["explain"]),
            "ms",
            at_most=100,
        ),
    ]


def larger(name: str, organizations: int, folder: Path | None = None) -> list[Figure]:
    """From Parquet to scores, grades and ranks; a second scheme; and the bare sum of the same duties as rows."""
    if folder is None:
        with TemporaryDirectory(prefix=f"tz-{name}-") as made:
            return larger(name, organizations, Path(made))
    duties = scoring_nationwide.make(folder, organizations)
    command = [sys.executable, "-m", "bench.scoring_nationwide", str(folder)]
    done = subprocess.run(command, capture_output=True, text=True, check=True, cwd=Path(__file__).parents[1])
    found = json.loads(done.stdout)
    limits = {"whole": 15, "again": 3, "peak": 4} if name == "nation" else {}
    scale = name.capitalize()
    note = f"{organizations:,} organisations, {duties:,} duties"
    each, beside = 1e9 * found["again"] / organizations, 1e9 * found["district"] / scoring_nationwide.DISTRICT
    by_spark = (
        [Figure(f"{scale}: time to score with Spark, without its start-up", found["spark"], "s")]
        if "spark" in found
        else []
    )
    return [
        *by_spark,
        Figure(
            f"{scale}: time to read the Parquet file, score and rank",
            found["whole"],
            "s",
            at_most=limits.get("whole"),
            note=note,
        ),
        Figure(
            f"{scale}: time to score data in memory with a second scheme",
            found["again"],
            "s",
            at_most=limits.get("again"),
        ),
        Figure(f"{scale}: scoring time per organisation", each, "ns", note=f"of a district alone {beside:.0f} ns"),
        Figure(
            f"{scale}: scoring time per organisation, relative to a district of 1,600", each / beside, "×", at_most=1.5
        ),
        Figure(
            f"{scale}: time of the baseline, a DuckDB sum over one row per duty",
            found["bare"],
            "s",
            note=f"{found['threads']} threads",
        ),
        Figure(
            f"{scale}: speed-up of scoring in memory over a DuckDB sum of one column",
            found["bare"] / found["again"],
            "×",
            at_least=2,
        ),
        Figure(f"{scale}: peak memory", found["peak"], "GiB", at_most=limits.get("peak")),
    ]
