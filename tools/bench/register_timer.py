"""Fill a register in a separate process, and measure the processor time of what its users wait for.

The Python of any commit can run this file in that commit's checkout. It fills the register and writes the workbook with
the functions of that commit's `tools.bench.registers`, so these must keep their names.
"""

import os
import sys
from collections.abc import Callable
from functools import partial
from importlib import import_module
from time import process_time
from typing import Any
from uuid import uuid7

import psutil

REGISTER = "investment-projects"
STREET = "410103000"
SAVED_AT_ONCE = 5  # The clock of a database session is too coarse for one entry.
LIST = "list"
LIGHT = "light"
DEADLINE = "deadline"
CHARTS = "charts"
WORKBOOK = "workbook"
SAVING = "saving"
IMPORT = "import"
JOB = "job"


def serve(entries: int) -> None:
    """Answer each line of standard input, which names some work, with the seconds that this work took."""
    from taizhang.config import cli

    answers = os.fdopen(os.dup(1), "w")
    os.dup2(2, 1)  # Anything else that is printed is not an answer.
    cli.prepare()
    import_module("taizhang.config.wsgi")  # This loads the code and sets the garbage collector as in a web worker.
    benchmark = import_module("tools.bench.registers")
    vars(benchmark)["ENTRIES"] = entries
    benchmark.district()
    definition = benchmark.load_definition(benchmark.REGISTERS / f"{REGISTER}.yaml")
    register = benchmark.publish_register(definition=definition, by=benchmark.actor())
    benchmark._fill(register)
    browser = benchmark._sign_in()
    visit = partial(_measure, _visit, browser)
    visit_with_totals = partial(_measure, _visit_with_totals, browser)
    add_entry = partial(_add_entry, browser)
    # Each work is paired with what happens before it. A new entry leaves nothing of the register in the cache.
    works: dict[str, tuple[Callable[[], object], Callable[[], float]]] = {
        LIST: (add_unrelated_member, partial(visit, "")),
        LIGHT: (add_entry, partial(visit_with_totals, "light=red")),
        DEADLINE: (add_entry, partial(visit_with_totals, f"due=late&organization={STREET}")),
        CHARTS: (add_unrelated_member, partial(visit, "view=chart")),
        WORKBOOK: (add_unrelated_member, partial(visit, f"format=xlsx&organization={STREET}")),
        SAVING: (add_unrelated_member, lambda: _measure(_add_entries, browser) / SAVED_AT_ONCE),
        IMPORT: (add_unrelated_member, lambda: _measure(benchmark._import, register, benchmark._write_book())),
        JOB: (add_unrelated_member, partial(_measure, _run_queued_job)),
    }
    for line in sys.stdin:
        prepare, measure = works[line.strip()]
        prepare()
        print(measure(), file=answers, flush=True)


def _visit(browser: Any, query: str, headers: dict[str, str] | None = None) -> bytes:
    """Request the register's list with a query, and return the whole answer."""
    answer = browser.get(f"/registers/{REGISTER}/?{query}", headers=headers)
    if answer.status_code != 200:
        raise RuntimeError(f"The list answered {answer.status_code} to ?{query}.")
    return b"".join(answer)


def _visit_with_totals(browser: Any, query: str) -> None:
    """Request the list, and then its chips and totals if the page leaves them to a later request."""
    if b'id="totals"' in _visit(browser, query):
        _visit(browser, query, {"HX-Request": "true", "HX-Target": "totals"})


def _add_entries(browser: Any) -> None:
    for _entry in range(SAVED_AT_ONCE):
        _add_entry(browser)


def _add_entry(browser: Any) -> None:
    """Save a new entry through the API, whose requests are the same in all commits."""
    key = uuid7()
    body = {"id": key, "organization": STREET, "values": {"name": f"新增项目{key.hex[-8:]}", "tier": "district"}}
    answer = browser.post(f"/api/v1/registers/{REGISTER}/entries", body, content_type="application/json")
    if answer.status_code != 201:
        raise RuntimeError(f"The new entry was answered with {answer.status_code}: {answer.content.decode()}")


def add_unrelated_member() -> None:
    """Add a member to a branch, as somebody in the district does between two visits of a list."""
    from taizhang.domain.orgs.actions.people import PersonEntry, register_people
    from taizhang.domain.orgs.models import Organization
    from tools.bench.rosters import actor

    branch = Organization.objects.get(code="410103001-000")
    register_people(entries=[PersonEntry("何新来", branch)], by=actor())


def _run_queued_job() -> None:
    """Run the job that the import has queued, as the scheduler would."""
    from procrastinate.contrib.django.models import ProcrastinateJob

    from taizhang.config import jobs

    job = ProcrastinateJob.objects.get(task_name=jobs.store_imported_turns.name)
    jobs.store_imported_turns(**job.args)


def _measure(work: Callable[..., object], *arguments: object) -> float:
    """Return the processor time of some work in this process, its children, and its session of the database."""
    from django.db import connection

    session = psutil.Process(connection.connection.info.backend_pid)

    def read_seconds() -> float:
        own = os.times()
        return process_time() + own.children_user + own.children_system + float(sum(session.cpu_times()[:2]))

    before = read_seconds()
    work(*arguments)
    return read_seconds() - before


if __name__ == "__main__":
    serve(int(sys.argv[1]))
