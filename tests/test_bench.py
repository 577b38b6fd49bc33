"""The benchmarks are found by their files, and say whether they keep what they promise."""

import json
import subprocess
import sys
from collections import Counter
from dataclasses import replace
from pathlib import Path

import pytest

from bench import __main__ as bench
from bench import district_copies, http_load, pages, report
from bench.measurements import Figure
from bench.timing import interleaved
from taizhang.config.postgres_server import SUPERUSER
from taizhang.domain.orgs.models import Membership, Organization, Placement
from tests import databases, people
from tests.factories import inspections

ROOT = Path(__file__).resolve().parents[1]


def test_a_file_with_a_run_is_a_benchmark():
    assert {"imports", "scoring"} <= set(bench.benchmarks())
    assert not {"scoring_district", "measurements", "timing", "rosters", "__main__"} & set(bench.benchmarks())


@pytest.mark.parametrize(
    ("earlier", "name"),
    [
        ("assess", "scoring"),
        ("crowd", "concurrent_users"),
        ("drawing", "random_draw"),
        ("founding", "district_setup"),
        ("interface", "api"),
        ("restoring", "backup_restore"),
    ],
)
def test_the_earlier_name_of_a_benchmark_still_runs_it(monkeypatch, earlier, name):
    started = []
    monkeypatch.setattr(bench, "machine", lambda: "two cores")
    monkeypatch.setattr(bench, "alone", lambda name: started.append(name) or (0, ""))
    assert bench.main([earlier, "imports"]) == 0
    assert started == [name, "imports"]


def test_an_unknown_benchmark_answers_two_and_names_the_known():
    done = subprocess.run([sys.executable, "-m", "bench", "dance"], cwd=ROOT, capture_output=True, text=True)
    assert done.returncode == 2
    assert "dance" in done.stderr and "imports" in done.stderr


def test_a_figure_says_whether_it_keeps_its_promise():
    assert Figure("x", 4.9, "s", at_most=5).missed is False
    assert Figure("x", 5.1, "s", at_most=5).missed is True
    assert Figure("x", 9, "×", at_least=10).missed is True
    assert "MISSED" in str(Figure("x", 9, "×", at_least=10)) and "kept" in str(Figure("x", 1, "s", at_most=5))


def test_rivals_take_turns():
    turns: list[tuple[str, int]] = []
    took = interleaved(2, a=lambda n: turns.append(("a", n)), b=lambda n: turns.append(("b", n)))
    assert turns == [("a", 0), ("b", 0), ("a", 1), ("b", 1)]
    assert {name: len(each) for name, each in took.items()} == {"a": 2, "b": 2}


def test_a_page_is_judged_by_its_time_queries_and_304():
    def seen(ms: float, queries: int = 9, *, unchanged: bool = True, there: bool = True) -> pages.Seen:
        look = {
            "queries": queries,
            "size": 20,
            "unchanged": unchanged,
            "fresh": False,
            "there": there,
            "unchanged_ms": ms,
        }
        return pages.Seen(5 * ms, look, [ms] * 9)

    def missed(**both: tuple[pages.Seen, pages.Seen]) -> list[tuple[str, str]]:
        return [(each.what, each.note) for each in pages._all(both) if each.missed]

    assert missed(home=(seen(140), seen(390)), ledger=(seen(40), seen(90))) == []
    assert missed(home=(seen(160), seen(390)), ledger=(seen(40), seen(410))) == [
        ("slowest page of the demo district, p95", "home"),
        ("slowest page of a district 10 times as large, p95", "ledger"),
    ]
    assert missed(home=(seen(9), seen(9)), tree=(seen(3), seen(9, 16, unchanged=False))) == [
        ("most queries of a page", "tree"),
        ("pages with more queries in the large district", "tree"),
        ("unchanged pages not answered 304", "tree"),
    ]
    assert missed(entry=(seen(20), seen(20, there=False))) == [("pages that are not in both districts", "entry")]


def test_the_report_has_the_latest_value_of_each_promise_and_nothing_else():
    def run(day: str, *figures: Figure) -> dict[str, object]:
        return {"day": day, "machine": "two cores", "benchmarks": {"imports": [each.values() for each in figures]}}

    first = run("2026-01-01", Figure("a roster", 4.26, "s", at_most=5), Figure("speed", 12, "×", at_least=10))
    page = report.page([first, run("2026-01-02", Figure("a roster", 3, "s", at_most=5), Figure("a rival", 9, "s"))])
    rows = [line for line in page.splitlines() if line.endswith("` |")]
    assert rows == ["| a roster: ≤ 5 s | 3 s | yes | 2 | `imports` |", "| speed: ≥ 10 × | 12 × | yes | 1 | `imports` |"]


def test_a_peer_stands_beside_our_latest_run_and_an_answer_that_differs_is_lost():
    phones = [http_load.Phone(0, "a", answers=["A", "B", "C"]), http_load.Phone(0, "b", answers=["A", "B", "C"])]
    lost = http_load.count_lost(phones, {"a": ["A", "D", "C"], "b": ["A", "B"]})
    runs = [{"exams": [Figure(lost.what, 0, "").values()]}, {"mcq": [replace(lost, at_most=None).values()]}]
    page = report.page({"day": "", "machine": "", "benchmarks": benchmarks} for benchmarks in runs)
    assert "| answers lost | 0 | 2 |" in page.partition("## Beside django-mcq")[2]


def test_the_report_gives_the_reason_of_a_missed_promise_only(monkeypatch):
    monkeypatch.setattr(report, "REASONS", {"a roster": "the disk", "speed": "the moon"})
    figures = [Figure("a roster", 6, "s", at_most=5), Figure("speed", 12, "×", at_least=10)]
    page = report.page([{"day": "", "machine": "", "benchmarks": {"imports": [each.values() for each in figures]}}])
    assert "| 6 s | **no**: the disk |" in page and "the moon" not in page


def test_every_promise_that_is_missed_has_its_reason():
    results = sorted((bench.FOLDER / "results").glob("*.json"))
    assert report.NO_REASON not in report.page(json.loads(path.read_text("utf-8")) for path in results)


def test_the_processor_time_of_thirty_pages_is_that_of_the_best_visit_of_each():
    asked = Counter()

    class Site:
        def ask(self, _verb: str, *page: str) -> float:
            asked[page] += 1
            return 0.03 if asked[page] == 2 else 0.5

    figure = pages.measure_thirty(Site())
    assert (len(asked), round(figure.value, 6), figure.missed) == (30, 0.9, True)


def test_what_a_busy_machine_did_is_told_apart():
    """A visit that took four times as long while the machine itself was four times as slow is no slow page."""
    look = {"queries": 9, "size": 20, "unchanged": True, "fresh": False, "there": True, "unchanged_ms": 1}
    busy = pages.Seen(90, look, [60, 240, 60], [5, 20, 5])
    slow = pages.Seen(900, look, [400, 400, 400], [5, 5, 5])
    itself, steady = pages._machine({"busy": (busy, busy), "slow": (slow, busy)})
    assert busy.p95 > pages.SOON and itself.value > 1
    assert (steady.value, steady.note) == (1, "slow")


def test_every_row_below_the_top_of_a_district_can_be_copied(own_database):
    cast = people.assemble()
    inspections.inspector(cast.district, cast.secretary.person)
    before = {model: model.objects.count() for model in (Organization, Placement, Membership)}
    district_copies.multiply(2, databases.server().dsn(SUPERUSER, own_database))
    assert Organization.objects.count() == 3 * before[Organization] - 2
    assert Membership.objects.count() == 3 * before[Membership]
    paths = dict(Placement.objects.values_list("organization_id", "path"))
    for organization, parent, path in Placement.objects.values_list("organization_id", "parent_id", "path"):
        assert parent is None or path.startswith(paths[parent]), organization
