"""The benchmarks are found by their files, and say whether they meet their targets."""

import json
import os
import subprocess
import sys
from collections import Counter
from dataclasses import replace
from pathlib import Path
from uuid import uuid4

import pytest

from bench import __main__ as bench
from bench import (
    activity_day,
    concurrent_users,
    district_copies,
    empty_caches,
    first_start,
    five_years,
    http_load,
    maintenance,
    pages,
    report,
    server_start,
    streets,
    users,
)
from bench.later_parts import HTMX, list_later_parts
from bench.measurements import Figure
from bench.route_costs import Cost
from bench.timing import interleaved
from taizhang.config.postgres_server import SUPERUSER
from taizhang.domain.access.roles import Role
from taizhang.domain.orgs.models import Membership, Organization, Placement
from tests import databases, people
from tests.factories import inspections
from tests.web.district import district, gathering

pytestmark = pytest.mark.slow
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


def test_the_activity_day_can_be_given_its_minutes(monkeypatch):
    started = []
    monkeypatch.setenv("BENCH_MINUTES", "5")
    monkeypatch.setattr(bench, "machine", lambda: "two cores")
    monkeypatch.setattr(bench, "alone", lambda name: started.append((name, os.environ["BENCH_MINUTES"])) or (0, ""))
    assert bench.main(["activity-day", "--minutes"]) == 2
    assert bench.main(["--minutes", "15", "activity-day"]) == 0
    assert started == [("activity_day", "15")]


def test_the_activity_day_states_its_scale_and_counts_what_is_missing_refused_or_lost(db):
    record = gathering(district())
    tally = users.Tally(times=[10, 20], sign_in_times=[10, 20], approvals={str(record.submission_id)})
    tally.records = {str(record.pk): record.title, str(uuid4()): "never stored"}
    with tally.counting_failures():
        raise http_load.Unavailable
    assert {figure.what: figure.value for figure in activity_day.list_figures(tally, 5, 290) if figure.missed} == {
        "15 minutes scaled to 5: secretaries who signed in and recorded": 2,
        "15 minutes scaled to 5: errors and refused requests": 1,
        "15 minutes scaled to 5: lost records and approvals": 2,
    }


def test_a_user_fetches_what_a_page_loads_by_itself_and_nothing_else():
    page = """
        <span data-badge="/inbox/?badge"></span>
        <div id="screen" hx-get="?a=1&amp;b=2" hx-trigger="load, every 60s" hx-request='{"timeout": 45000}'></div>
        <span data-wall-part="?part=subjects&amp;rates=1" hidden></span>
        <div hx-get="/job/" hx-trigger="every 1s"></div>
        <form><input type="checkbox" name="kinds" value="L05" checked><input type="checkbox" name="kinds" value="L09">
        <aside hx-post="/preview/"
               hx-trigger="load, change"></aside><input type="hidden" name="id" value="7"></form>
    """
    assert list(list_later_parts(page, "/wall/")) == [
        ("/wall/?a=1&b=2", None, (*HTMX, "HX-Trigger: screen")),
        ("/preview/", {"kinds": ["L05"], "id": ["7"]}, HTMX),
        ("/wall/?part=subjects&rates=1", None, HTMX),
        ("/inbox/?badge", None, ()),
    ]


def test_throughput_bytes_and_the_pages_of_a_secretary_are_judged_by_their_ratios_over_the_earlier_commit():
    routes = [(Role.SECRETARY, address) for address in concurrent_users.SECRETARY_PAGES]
    costs = [dict.fromkeys(routes, Cost(2, 30, 10, 9000)), dict.fromkeys(routes, Cost(2, 60, 40, 30_000))]
    figures = [
        *concurrent_users.describe_saturation([[(100, 1), (100, 2)], [(200, 3), (200, 3)]], "c56e496f"),
        *concurrent_users.describe_routes(costs, "c56e496f"),
        *concurrent_users.describe_secretary_pages(costs, "c56e496f"),
    ]
    ratios = [(round(figure.value, 2), figure.missed) for figure in figures if figure.unit == "×"]
    assert ratios == [(1.25, True), (0.3, True), (0.4, False), (0.4, False), (0.4, False)]


FAKE_DEV = """#!{python}
import http.server, pathlib, sys
home = pathlib.Path("var")
home.mkdir()
(home / "demo").touch()
(home / "demo.incomplete").touch()

class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(statuses.pop(0))
        self.end_headers()

statuses = [503, 200]
server = http.server.HTTPServer(("127.0.0.1", int(sys.argv[-1])), Page)
while statuses:
    server.handle_request()
if {completes}:
    (home / "demo.incomplete").unlink()
    server.serve_forever()
"""


@pytest.mark.parametrize("completes", [True, False])
def test_a_first_start_counts_only_once_its_demo_is_complete(tmp_path, monkeypatch, completes):
    monkeypatch.setattr(first_start, "PAUSE", 0.01)
    (tmp_path / "dev").write_text(FAKE_DEV.format(python=sys.executable, completes=completes))
    (tmp_path / "dev").chmod(0o700)
    if completes:
        first_start.measure_start(tmp_path)
        assert not (tmp_path / "var" / "demo.incomplete").exists()
    else:
        with pytest.raises(RuntimeError, match="not completed"):
            first_start.measure_start(tmp_path)


def test_a_first_start_is_compared_by_its_first_page_and_its_complete_demo():
    figures = first_start.compare(first_start.Start(75, 160), first_start.Start(100, 200), "a2fd0ab0")
    assert [(figure.value, figure.missed) for figure in figures] == [(0.75, False), (0.8, True)]


def test_the_start_of_the_server_is_judged_by_its_median_without_the_first_start():
    figures = server_start.summarize({server_start.THIS_COMMIT: [30, 7, 8, 20], "a2fd0ab0": [40, 9, 10, 11]})
    assert [(figure.value, figure.missed) for figure in figures] == [(8, False), (30, False), (0.8, True)]


def test_a_figure_says_whether_it_meets_its_target():
    assert Figure("x", 4.9, "s", at_most=5).missed is False
    assert Figure("x", 5.1, "s", at_most=5).missed is True
    assert Figure("x", 9, "×", at_least=10).missed is True
    assert "MISSED" in str(Figure("x", 9, "×", at_least=10)) and "met" in str(Figure("x", 1, "s", at_most=5))


def test_compared_implementations_are_timed_in_turn():
    turns: list[tuple[str, int]] = []
    took = interleaved(2, a=lambda n: turns.append(("a", n)), b=lambda n: turns.append(("b", n)))
    assert turns == [("a", 0), ("b", 0), ("a", 1), ("b", 1)]
    assert {name: len(each) for name, each in took.items()} == {"a": 2, "b": 2}


def test_a_page_is_judged_by_its_time_and_queries():
    def seen(ms: float, queries: int = 9, *, there: bool = True) -> pages.Seen:
        return pages.Seen({"queries": queries, "size": 20, "there": there}, [ms] * 9)

    def missed(**both: tuple[pages.Seen, pages.Seen]) -> list[tuple[str, str]]:
        return [(each.what, each.note) for each in pages._all(both) if each.missed]

    assert missed(home=(seen(140), seen(390)), ledger=(seen(40), seen(90))) == []
    assert missed(home=(seen(160), seen(390)), ledger=(seen(40), seen(410))) == [
        ("Response time of the slowest page in the demo district, p95", "home"),
        ("Response time of the slowest page in a district 10 times as large, p95", "ledger"),
    ]
    assert missed(home=(seen(9), seen(9)), tree=(seen(3), seen(9, 16))) == [
        ("Pages that run more SQL queries in the large district than in the demo district", "tree"),
    ]
    assert missed(entry=(seen(20), seen(20, there=False))) == [
        ("Pages that could not be opened in both districts", "entry")
    ]


def test_only_the_slowest_pages_are_repeated_until_the_slowest_time_is_a_median():
    visits = {"/once/": [900, 100, 120, 130], "/slow/": [600, 700, 650, 640], "/fast/": [300], "/old/": [1300] * 7}
    asked = []

    class Site:
        def ask(self, _verb: str, _username: str, address: str) -> float:
            asked.append(address)
            return visits[address].pop(0)

    pages = [{address: ("", address) for address in own} for own in (("/once/", "/slow/", "/fast/"), ("/old/",))]
    times, earlier = empty_caches.time_slowest([Site(), Site()], pages)
    assert times == {"/once/": 120, "/slow/": 650, "/fast/": 300}
    assert earlier == {"/old/": 1300}
    assert asked[-6:] == ["/slow/", "/old/"] * 3
    figures = empty_caches.list_figures([times, {"wall": 1900}], "c56e496f", [{"home": 1300}, {"hours": 3610}])
    assert [(figure.value, figure.missed) for figure in figures] == [
        (650, True),
        (1900, False),
        (2, False),
        (1.9, True),
    ]


def test_only_a_hash_is_accepted_as_the_earlier_commit(monkeypatch):
    monkeypatch.setenv("BENCH_AGAINST", "")
    assert bench.main(["pages", "--against", "../main"]) == 2
    assert bench.export_options(["--against", "7e724e97", "pages"]) == ["pages"]
    assert os.environ["BENCH_AGAINST"] == "7e724e97"


def test_a_page_that_grows_with_the_years_is_named_although_it_is_fast():
    steady = {"home": five_years.Times(800, 900), "wall": five_years.Times(50, 50)}
    figures = five_years.summarise({**steady, "ledger": five_years.Times(20, 30)}, {**steady, "ledger": steady["wall"]})
    assert [(figure.value, figure.note) for figure in figures if figure.missed] == [(1.5, ""), (1, "ledger 20 → 30 ms")]


def test_a_backup_and_its_restore_may_each_take_ten_minutes(tmp_path, monkeypatch):
    def run_python(_home: Path, *words: str | Path) -> str:
        if "backup" in words:
            Path(words[words.index("backup") + 1]).write_bytes(bytes(500_000))
        return "3000000"

    monkeypatch.setenv("TAIZHANG_HOME", str(tmp_path))
    monkeypatch.setenv("TAIZHANG_KEPT", str(tmp_path))
    monkeypatch.setattr(maintenance, "copy_folder", lambda *_arguments: None)
    monkeypatch.setattr(maintenance, "run_python", run_python)
    monkeypatch.setattr(maintenance, "perf_counter", iter([0, 600, 1000, 1601]).__next__)
    figures = [(figure.value, figure.missed) for figure in maintenance.run()]
    assert figures == [(600, False), (601, True), (3, False), (0.5, False)]


def recorded_run(day: str, processor: str = "EPYC", **benchmarks: list[Figure]) -> report.Run:
    results = {name: [figure.values() for figure in figures] for name, figures in benchmarks.items()}
    return {"day": day, "machine": f"{processor}, {day}", "benchmarks": results}


def test_the_report_has_the_latest_result_of_each_target_under_its_command_and_machine():
    first = [Figure("a roster", 4.26, "s", at_most=5), Figure("speed", 12, "×", at_least=10)]
    second = [Figure("a roster", 3, "s", at_most=5), Figure("a baseline", 9, "s")]
    page = report.page([recorded_run("Monday", imports=first), recorded_run("Friday", imports=second)])
    assert [line for line in page.splitlines() if line.startswith(("Measured", "Machine", "| a ", "| speed"))] == [
        "Measured with `./dev bench imports`.",
        "Machine: EPYC, Monday.",
        "| speed | at least 10 × | 12 × | Yes |",
        "Measured with `./dev bench imports`.",
        "Machine: EPYC, Friday.",
        "| a roster | at most 5 s | 3 s | Yes |",
    ]


def test_the_report_lists_the_routes_of_the_latest_run_only():
    earlier = recorded_run("Monday", concurrent_users=[Figure("Processor time, office: /old/", 90, "ms")])
    latest = recorded_run("Friday", concurrent_users=[Figure("Processor time, office: /", 40, "ms", note="3 steps")])
    page = report.page([earlier, latest])
    assert "| office: / | 40 ms | 3 steps |" in page
    assert "/old/" not in page


def test_every_benchmark_has_a_section_in_the_report():
    assert set(report.SECTIONS) == set(bench.benchmarks())


def test_another_product_is_compared_with_our_latest_run_and_an_answer_that_differs_is_lost():
    phones = [http_load.Phone(0, "a", answers=["A", "B", "C"]), http_load.Phone(0, "b", answers=["A", "B", "C"])]
    lost = http_load.count_lost(phones, {"a": ["A", "D", "C"], "b": ["A", "B"]})
    earlier = recorded_run("Monday", exams=[Figure(lost.what, 1, "")])
    theirs = recorded_run("Friday", compare_django_mcq=[replace(lost, at_most=None)])
    latest = recorded_run("Sunday", exams=[Figure(lost.what, 0, "")])
    page = report.page([earlier, theirs, latest])
    assert f"| {lost.what} | 0 | 2 |" in page.partition("## Comparison with django-mcq")[2]


def test_another_product_is_never_compared_with_a_run_on_another_processor():
    alike = recorded_run("Monday", exams=[Figure("start", 9, "s")])
    theirs = recorded_run("Friday", compare_django_mcq=[Figure("start", 8, "s")])
    other = recorded_run("Sunday", "Xeon", exams=[Figure("start", 15, "s")])
    assert "| start | 9 s | 8 s |" in report.page([alike, theirs, other])
    with pytest.raises(SystemExit, match="Run exams on the processor"):
        report.page([theirs, other])


def test_the_report_gives_the_reason_of_a_missed_target_only_and_does_not_round_the_miss_away(monkeypatch):
    monkeypatch.setattr(report, "REASONS", {"a roster": "The disk.", "speed": "The moon."})
    figures = [Figure("a roster", 5.04, "s", at_most=5), Figure("speed", 12, "×", at_least=10)]
    page = report.page([recorded_run("Monday", imports=figures)])
    assert "| 5.04 s | **No.** The disk. |" in page and "The moon." not in page


def test_the_report_does_not_round_a_target_with_two_decimals():
    page = report.page([recorded_run("Monday", imports=[Figure("growth", 1.1, "×", at_most=1.25)])])
    assert "| growth | at most 1.25 × | 1.1 × | Yes |" in page


def build_results_page() -> str:
    results = sorted((bench.FOLDER / "results").glob("*.json"))
    return report.page(json.loads(path.read_text("utf-8")) for path in results)


def test_every_target_that_is_missed_has_its_reason():
    assert report.NO_REASON not in build_results_page()


def test_the_page_of_results_has_the_latest_results():
    assert (bench.FOLDER / "RESULTS.md").read_text("utf-8") == build_results_page()


def test_the_processor_time_of_thirty_pages_is_that_of_the_best_visit_of_each():
    asked = Counter()

    class Site:
        def ask(self, _verb: str, *page: str) -> float:
            asked[page] += 1
            return 0.03 if asked[page] == 2 else 0.5

    figure = pages.measure_thirty(Site())
    assert (len(asked), round(figure.value, 6), figure.missed) == (30, 0.9, True)


def test_the_walls_of_two_commits_are_compared_without_the_first_street():
    class Site:
        def __init__(self, **seconds: float) -> None:
            self.seconds = seconds

        def ask(self, verb: str, username: str = "", _address: str = "") -> object:
            return list(self.seconds) if verb == "street_offices" else self.seconds[username]

    own, ratio = streets.measure_walls([Site(a=9, b=0.3, c=0.1), Site(d=1, e=0.3, f=0.3)], "c56e496f")
    assert (round(own.value), round(ratio.value, 2), ratio.missed) == (200, 0.67, True)


def test_what_a_busy_machine_did_is_told_apart():
    """A visit that took four times as long while the machine itself was four times as slow is no slow page."""
    look = {"queries": 9, "size": 20, "there": True}
    busy = pages.Seen(look, [60, 240, 60], [5, 20, 5])
    slow = pages.Seen(look, [400, 400, 400], [5, 5, 5])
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
