"""`python -m bench.report FILE.json ... > docs/performance.md`: writes what `./dev bench --json` measured.

A later file replaces what an earlier one says of the same figure, so that a benchmark can be run alone.
"""

import json
import sys
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

HEAD = """# Performance

`./dev bench` measures all of this and exits with 1 when a promise is broken; `./dev bench NAME` runs one,
`./dev bench assess --nation` the scores of a nation too. A dash stands for what was not measured yet.
Promises are for two idle cores. The demo district has 955 branches and 23,298 people.
Single pages are timed with their counts cached; the first visit after a change takes longer.

| Promise | Measured | Kept | Run | Benchmark |
|---|---|---|---|---|
"""
PEER = """
## Beside NocoDB

The table of the benchmark `registers` in NocoDB 0.301.3, without the log rows, which it takes too slowly. Its answers
are data, ours whole pages (`bench/compare_nocodb.py`, day of run {number}).

| | Taizhang | NocoDB |
|---|---|---|
"""
QUIZ_PEER = """
## Beside django-mcq

The hall of the benchmark `exams` in django-mcq 0.4, with the same server and database
(`bench/compare_django_mcq.py`, run {number}).
It has no clock, draw or codes, and stores nothing when somebody begins. Moodle is in no package registry that we use.

| | Taizhang | django-mcq |
|---|---|---|
"""
PEERS = {"peer": ("registers", PEER), "mcq": ("exams", QUIZ_PEER)}  # our benchmark that each stands beside
NO_REASON = "not examined yet"
REASONS = {  # why a promise is missed, by its figure; shown only while it is
    "20,000 people imported": "reading the workbook, encrypting numbers and writing rows run in turn, on one core",
    "a district scored, times as fast as a loop over its organisations": (
        "over half of the time is one query, which finds the state of each duty of the year"
    ),
    "thirty people at work, median": "what they hand in ends the cached counts, and Django writes those queries anew",
    "thirty people at work, p95": "all begin at once, and a secretary's home asks some twenty sources",
}
TAIL = """
Times are medians of several rounds unless they say p95. This page is generated:

    ./dev bench --json > bench/results/DAY.json
    .venv/bin/python -m bench.report bench/results/*.json > docs/performance.md
"""


def page(runs: Iterable[Mapping[str, Any]]) -> str:
    """Return the page for these runs, the oldest first."""
    rows: dict[tuple[str, str], str] = {}
    latest: dict[str, Any] = {}
    machines, peers = [], {}
    for number, run in enumerate(runs, start=1):
        machines.append(f"{number}. {run['day']}: {run['machine']}\n")
        latest |= run["benchmarks"]
        for peer in run["benchmarks"].keys() & PEERS.keys():
            ours, heading = PEERS[peer]
            peers[peer] = heading.format(number=number) + "".join(_compare(latest[ours], latest[peer]))
        for name, figures in run["benchmarks"].items():
            for figure in figures:
                if promised := _promise(figure):
                    measured = _number(figure["value"], figure["unit"])
                    by = "–" if figure["value"] is None else number
                    row = f"| {figure['what']}: {promised} | {measured} | {_verdict(figure)} | {by} | `{name}` |\n"
                    rows[name, figure["what"]] = row
    compared = "".join(peers.get(peer, "") for peer in PEERS)
    return f"{HEAD}{''.join(rows[key] for key in sorted(rows))}{compared}\n## Runs\n\n{''.join(machines)}{TAIL}"


def _compare(our_figures: Iterable[Any], their_figures: Iterable[Any]) -> Iterator[str]:
    """Yield a line for each figure of the peer, beside ours of the same name."""
    ours = {figure["what"]: figure for figure in our_figures}
    for theirs in their_figures:
        measured = (_number(each["value"], each["unit"]) for each in (ours[theirs["what"]], theirs))
        yield f"| {theirs['what']} | {' | '.join(measured)} |\n"


def _verdict(figure: Mapping[str, Any]) -> str:
    """Say whether a promise is kept, and why not."""
    if figure["value"] is None:
        return "–"
    return f"**no**: {REASONS.get(figure['what'], NO_REASON)}" if figure["missed"] else "yes"


def _promise(figure: Mapping[str, Any]) -> str:
    """Return the limit of a figure in words, or nothing when it has none."""
    for sign, key in (("≤", "at_most"), ("≥", "at_least")):
        if figure[key] is not None:
            return f"{sign} {_number(figure[key], figure['unit'])}"
    return ""


def _number(value: float | None, unit: str) -> str:
    """Return a number with as many digits as matter, and its unit; a dash when nothing was measured yet."""
    if value is None:
        return "–"
    return f"{value:,.0f} {unit}".strip() if value >= 100 or value == int(value) else f"{value:.2g} {unit}".strip()


if __name__ == "__main__":
    print(page(json.loads(Path(name).read_text("utf-8")) for name in sys.argv[1:]), end="")
