"""Measure Taizhang and NocoDB in one run, with the 100,000 entries of `tools.bench.registers`.

The products take turns, so each has the machine to itself. Both receive an unrelated write before each visit.

Each API returns the newest 60 entries with the same stored columns, and without totals. Taizhang adds what it
calculates from each entry's steps and ten log rows. NocoDB has no log rows, because it needs an hour to link a million.

With Node.js 22, install it with `pnpm add --config.node-linker=hoisted --allow-build=sqlite3 nocodb@0.301.3`. If only
package registries can be reached, override its dependency xlsx with version 0.18.5. Save these lines as index.js, and
run `node index.js` to serve NocoDB on the loopback address:

    const { Noco } = require("nocodb"), app = require("express")();
    const server = app.listen(8099, "127.0.0.1", async () => app.use(await Noco.init({}, server, app)));

Set NC_DISABLE_TELE=true and NC_DB="pg://127.0.0.1:5432?u=USER&p=PASSWORD&d=DATABASE" in its environment. Then sign up,
create an API token, and run `.venv/bin/python -m tools.bench.compare_nocodb http://127.0.0.1:8099 TOKEN`. It prints the
results of both products in the format of tools/bench/results/, and a table of them to standard error. It takes
`--against HASH` as `./dev bench` does.
"""

import json
import os
import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import partial
from http.client import HTTPConnection
from secrets import token_hex
from time import perf_counter
from typing import Any
from urllib.parse import urlsplit

from tools.bench.__main__ import AGAINST, JSON, export_options, machine, run_all
from tools.bench.measurements import Figure
from tools.bench.register_visits import API_PAGE, API_ROWS, FILTERED_API_PAGE, VISITS, describe_visits, label_visits
from tools.bench.timing import interleaved, middle, spread

ENTRIES = 100_000
IMPORTED = 20_000
ROUNDS = 3
TARGET_RATIO = 0.5  # The longest median for a page of our API, compared with NocoDB's.
A_REQUEST = 100  # rows that it takes at once
TIERS = ("provincial", "municipal", "district", "district")
STEPS = ("signed", "planned", "land", "started")
FIELDS = {
    "Number": "SingleLineText",
    "Name": "SingleLineText",
    "Tier": "SingleSelect",
    "Investment": "Currency",
    "Planned": "Currency",
    "Opened": "Date",
    "Organisation": "SingleLineText",
    "Step": "SingleSelect",
    "Start": "Date",
    "Leader": "SingleLineText",
}
LISTED = [name for name in FIELDS if name not in ("Start", "Leader")]  # Only the imported rows have these two.
CHOICES = {"Tier": sorted({*TIERS}), "Step": [*STEPS, "finished"]}
COMMAND = ".venv/bin/python -m tools.bench.compare_nocodb URL TOKEN"
Row = dict[str, Any]


@dataclass(frozen=True)
class Peer:
    """A server of NocoDB, and a token of its API."""

    address: str
    token: str

    def ask(self, path: str, body: object = None) -> Any:
        """Get what is at a path, or post to it."""
        connection = HTTPConnection(urlsplit(self.address).netloc, timeout=600)
        sent = None if body is None else json.dumps(body)
        headers = {"xc-token": self.token, "Content-Type": "application/json"}
        connection.request("GET" if body is None else "POST", path, sent, headers)
        answer = connection.getresponse()
        said = answer.read()
        connection.close()
        if answer.status >= 300:
            raise RuntimeError(f"{path}: {answer.status} {said[:300]!r}")
        return json.loads(said)


@dataclass(frozen=True)
class Table:
    """A table, with the identifiers of its base and itself."""

    peer: Peer
    base: str
    name: str

    def add(self, count: int, row: Callable[[int], Row]) -> None:
        """Insert rows, as many at once as it takes."""
        for first in range(0, count, A_REQUEST):
            rows = [row(place) for place in range(first, min(first + A_REQUEST, count))]
            self.peer.ask(f"/api/v1/db/data/bulk/noco/{self.base}/{self.name}", rows)

    def pages(self) -> dict[str, str]:
        """Return the request that stands for each page of our API."""
        records = f"/api/v2/tables/{self.name}/records?limit={API_ROWS}&sort=-Id&fields=Id,{','.join(LISTED)}"
        return {API_PAGE: records, FILTERED_API_PAGE: f"{records}&where=(Step,eq,{STEPS[0]})"}


def main(address: str, token: str) -> None:
    """Measure NocoDB and then Taizhang, and print the results of both."""
    run: dict[str, object] = {"day": f"{date.today()}", "machine": machine(), "command": COMMAND}
    if commit := os.environ.get("BENCH_AGAINST"):
        run["command"] = f"{COMMAND} {AGAINST} {commit}"
    theirs = [figure.values() for figure in measure_nocodb(Peer(address, token))]
    ours = run_all(["registers"], JSON).results.get("registers")
    if ours is None:
        raise SystemExit("The benchmark `registers` failed.")
    our_values = {result["what"]: result["value"] for result in ours}
    ratio = _compare_medians(our_values, {result["what"]: result["value"] for result in theirs})
    run["benchmarks"] = {"registers": [*ours, ratio.values()], "compare_nocodb": theirs}
    print(json.dumps(run, ensure_ascii=False, indent=1))

    print(f"{'Taizhang':>10} {'NocoDB':>10}", file=sys.stderr)
    for result in theirs:
        our_value = our_values[result["what"]]
        print(f"{our_value:>10.1f} {result['value']:>10.1f} {result['unit']:<2} {result['what']}", file=sys.stderr)
    print(ratio, file=sys.stderr)


def _compare_medians(ours: Mapping[str, Any], theirs: Mapping[str, Any]) -> Figure:
    label = label_visits(API_PAGE, "median")
    note = f"{ours[label]:.1f} ms against {theirs[label]:.1f} ms"
    return Figure(f"{label}: ratio over NocoDB", ours[label] / theirs[label], "×", at_most=TARGET_RATIO, note=note)


def measure_nocodb(peer: Peer) -> list[Figure]:
    """Fill a table, visit it, and import more rows in each round. The labels are those of `tools.bench.registers`."""
    table = _make_table(peer)
    unrelated = _make_table(peer)
    table.add(ENTRIES, _entry)
    figures = [figure for name, path in table.pages().items() for figure in _visit(unrelated, name, path)]
    took = interleaved(ROUNDS, peer=lambda number: table.add(IMPORTED, partial(_imported, number)))["peer"]
    return [*figures, Figure("Time to import 20,000 entries", middle(took), "s", note=spread(took))]


def _make_table(peer: Peer) -> Table:
    base = peer.ask("/api/v1/db/meta/projects/", {"title": f"Bench {token_hex(4)}"})["id"]
    options = {name: {"options": {"choices": [{"title": each} for each in every]}} for name, every in CHOICES.items()}
    fields = [{"title": name, "type": kind, **options.get(name, {})} for name, kind in FIELDS.items()]
    made = peer.ask(f"/api/v3/meta/bases/{base}/tables", {"title": "Projects", "fields": fields})
    return Table(peer, base, made["id"])


def _entry(place: int) -> Row:
    money = {"Investment": place * 1000, "Planned": 12000}
    where = {"Organisation": f"4101030{place % 100:02}", "Step": STEPS[place % 4], "Opened": "2018-01-02"}
    return {"Number": f"2018-{place + 1:04}", "Name": f"项目{place}", "Tier": TIERS[place % 4], **money, **where}


def _imported(number: int, place: int) -> Row:
    more = {"Investment": place, "Start": "2018-06-01", "Leader": "张三"}
    return {"Name": f"新{number}项目{place}", "Tier": "provincial", **more}


def _visit(unrelated: Table, name: str, path: str) -> list[Figure]:
    """Measure how long a page takes after a row was added to the table `unrelated`."""
    took = []
    for _visit in range(VISITS + 1):
        unrelated.add(1, _entry)
        start = perf_counter()
        page = unrelated.peer.ask(path)
        took.append(1000 * (perf_counter() - start))
        if len(page["list"]) != API_ROWS:
            raise RuntimeError(f"{path}: {len(page['list'])} rows")
    return describe_visits(name, took[1:])


if __name__ == "__main__":
    main(*export_options(sys.argv[1:]))
