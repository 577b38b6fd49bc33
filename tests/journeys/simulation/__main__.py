"""Live new seeds of the simulation on all cores, and report what happened: `./dev simulate`."""

import argparse
import os
import secrets
import sys
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import FIRST_COMPLETED, Executor, ProcessPoolExecutor, wait
from itertools import count, islice
from multiprocessing import get_context

from tests.journeys.simulation import worker

MOST_PROCESSES = 4
MONTHS_FOR_ALL_KINDS = 15 * 24  # A run of this length fails if a kind of event has never happened.


def main() -> int:
    options = parse_arguments()
    with ProcessPoolExecutor(options.processes, get_context("spawn"), worker.start) as pool:
        reports = []
        for report in live_seeds(pool, options):
            print(f"Seed {report.seed}: {report.happened.total()} events, {len(report.failures)} failures", flush=True)
            for failure in report.failures:
                print(f"  {failure}", flush=True)
            reports.append(report)
        print_totals(reports, options.months)
        is_incomplete = len(reports) * options.months >= MONTHS_FOR_ALL_KINDS and list_missing_kinds(reports)
        failed = [report.seed for report in reports if report.failures]
        if failed and options.shorten_minutes:
            print(f"Shortening the first failure of seed {failed[0]} …", flush=True)
            print(pool.submit(worker.write_test, failed[0], options.months, options.shorten_minutes).result())
    return int(bool(failed or is_incomplete))


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev simulate", formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--minutes", type=float, default=5, help="for how long new seeds are begun")
    parser.add_argument("--seed", type=int, nargs="+", help="live these seeds instead of new ones")
    parser.add_argument("--months", type=int, default=24, help="the length of each seed")
    parser.add_argument("--processes", type=int, default=min(os.cpu_count() or 1, MOST_PROCESSES), help="at once")
    parser.add_argument("--shorten-minutes", type=float, default=10, help="for how long a failure is shortened")
    options = parser.parse_args()
    if options.months < 1 or options.processes < 1:
        parser.error("--months and --processes must be at least 1")
    return options


def live_seeds(pool: Executor, options: argparse.Namespace) -> Iterator[worker.Report]:
    seeds = iter(options.seed or count(secrets.randbelow(10**8)))
    deadline = time.monotonic() + 60 * options.minutes
    running = {pool.submit(worker.live_seed, seed, options.months) for seed in islice(seeds, options.processes)}
    while running:
        done, running = wait(running, return_when=FIRST_COMPLETED)
        if options.seed or time.monotonic() < deadline:
            running |= {pool.submit(worker.live_seed, seed, options.months) for seed in islice(seeds, len(done))}
        yield from (future.result() for future in done)


def list_missing_kinds(reports: list[worker.Report]) -> list[str]:
    return [name for name in reports[0].happened if not any(report.happened[name] for report in reports)]


def print_totals(reports: list[worker.Report], months: int) -> None:
    happened = Counter()
    refused = Counter()
    for report in reports:
        happened.update(report.happened)
        refused.update(report.refused)
    print(f"\n{'Event':32} {'Happened':>8}  Refused")
    for name, times in happened.items():
        codes = ", ".join(f"{number} {code}" for (event, code), number in refused.most_common() if event == name)
        print(f"{name:32} {times:8}  {codes}")
    missing = ", ".join(list_missing_kinds(reports)) or "none"
    failed = ", ".join(str(report.seed) for report in reports if report.failures) or "none"
    years = len(reports) * months / 12
    print(f"\n{years:.4g} years in {len(reports)} seeds, with {happened.total()} events of {len(happened)} kinds.")
    print(f"Kinds that never happened: {missing}.\nSeeds that failed: {failed}.", flush=True)


if __name__ == "__main__":
    sys.exit(main())
