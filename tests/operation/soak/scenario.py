"""The steps of the soak test."""

import json
import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.operation.soak.checks import (
    require_exactly_once,
    require_no_failure,
    require_only_lost_end,
    require_shared_limit,
)
from tests.operation.soak.databases import Cluster
from tests.operation.soak.load import Load, open_session
from tests.operation.soak.machines import wait_for, write_certificate
from tests.operation.soak.web import TAIZHANG, ProxyMachine, WebMachine

ANSWERS = 12  # that each web machine must give before and after a fault
WRONG_KEYS = 20  # that one address may send in a minute
RECORDS = "SELECT title FROM records_activity"
AUDIT_ENTRIES = """
    SELECT title FROM audit_auditentry LEFT JOIN records_activity ON records_activity.id = subject_id
    WHERE verb = 'records.submit'
"""
WAITING_JOBS = "SELECT id FROM procrastinate_jobs WHERE status IN ('todo', 'doing')"
JOBS = "SELECT task_name, args FROM procrastinate_jobs"
JOB_EVENTS = f"{JOBS} JOIN procrastinate_events ON job_id = procrastinate_jobs.id"


class Scenario:
    """One proxy, two web machines and three database machines. The docstring of each step is its heading."""

    def __init__(self, shared: Path) -> None:
        self.shared = shared
        self.cluster = Cluster(shared)
        self.proxy = ProxyMachine(shared, "proxy", 1)
        self.webs = [WebMachine(shared, f"web{number}", 10 + number) for number in (1, 2)]
        self.machines = [self.proxy, *self.webs, *self.cluster.machines]
        self.steps = [
            self.start_databases,
            self.start_site,
            self.check_jobs,
            self.check_call_limit,
            self.restart_in_turn,
            self.kill_web_machine,
            self.kill_leader,
            self.restore,
            self.resume,
        ]

    def start_databases(self) -> None:
        """Start etcd and Patroni on three machines."""
        for machine in self.machines:
            machine.prepare()
        write_certificate(self.shared, self.machines)
        self.cluster.start()

    def start_site(self) -> None:
        """Start two web machines at once on the empty database, create a district, and back it up."""
        for machine in (self.proxy, *self.webs):
            machine.install()
        self.proxy.serve()
        self._serve(*self.webs)
        key = self.webs[0].run(sys.executable, "-m", "tests.operation.soak.district").strip()
        self.load = Load(self.shared, self.proxy.site, key)
        self.cluster.back_up()

    def check_jobs(self) -> None:
        """Check that the two schedulers have run each job once."""
        query = self.cluster.leader.query
        wait_for("two schedulers", lambda: len(query("SELECT id FROM procrastinate_workers")) == len(self.webs))
        wait_for("the first job", lambda: query(JOBS))
        jobs = query(JOBS)
        wait_for("the end of the jobs", lambda: not query(WAITING_JOBS))
        for event in ("started", "succeeded"):
            runs = [job for job in query(f"{JOB_EVENTS} WHERE type = '{event}'") if job in jobs]
            require_exactly_once(f"{event} jobs", jobs, runs)
        print(f"  {len(jobs)} jobs have run once each.")

    def check_call_limit(self) -> None:
        """Check that wrong API keys count towards one limit on both web machines."""
        with open_session(self.shared) as session:
            session.headers["Authorization"] = "Bearer tz_wrong"
            responses = [session.get(f"{self.proxy.site}/api/v1/me", timeout=60) for _call in range(WRONG_KEYS + 1)]
        require_shared_limit([(response.headers["X-Machine"], response.status_code) for response in responses])

    def restart_in_turn(self) -> None:
        """Restart the web machines in turn. No request may fail."""
        with self._under_load():
            for web in self.webs:
                self.proxy.reload(down=web)
                web.stop("serve")
                self._serve(web)
                self.proxy.reload(down=None)
        require_no_failure(self.load.failures)

    def kill_web_machine(self) -> None:
        """Kill a web machine, and start it again."""
        with self._under_load():
            self.webs[0].kill()
            self._wait_for_answers(self.webs[1])
            self._serve(self.webs[0])

    def kill_leader(self) -> None:
        """Kill the database leader with its Patroni and etcd, let it return as a replica, and verify the data."""
        with self._under_load():
            leader = self.cluster.leader
            leader.kill()
            self._wait_for_answers(*self.webs)
            print(f"  {self.cluster.leader.name} has taken over from {leader.name}.")
            leader.start("etcd", "etcd")
            leader.start_patroni()
            self.cluster.wait_for_replicas()
        self._run_taizhang("verify")

    def restore(self) -> None:
        """Write more, and restore to the moment before. The witness must notice it."""
        (moment,) = self.cluster.leader.query("SELECT now()")
        earlier = list(self.load.acknowledged)
        with self._under_load():
            pass
        for web in self.webs:
            web.stop("serve")
        self.cluster.restore(moment)
        self.load.acknowledged = earlier
        self._compare_writes()
        require_only_lost_end(json.loads(self.webs[0].run(TAIZHANG, "verify", "--json", check=False)))
        self._run_taizhang("verify", "accept", "--because", f"The database was restored to {moment}.")

    def resume(self) -> None:
        """Serve the restored district, back it up with both tools, and verify it."""
        self._serve(*self.webs)
        with self._under_load():
            self.cluster.back_up()
        require_no_failure(self.load.failures)
        self.webs[0].run(TAIZHANG, "backup", self.webs[0].folder, "--keys", self.webs[1].folder / "erqi.keys")
        self._run_taizhang("verify")

    @contextmanager
    def _under_load(self) -> Iterator[None]:
        with self.load.running():
            self._wait_for_answers(*self.webs)
            yield
            self._wait_for_answers(*self.webs)
        failures = dict(Counter(self.load.failures)) or "none"
        print(f"  The longest wait was {self.load.longest_wait:.1f} s. Failed and repeated requests: {failures}.")
        self._compare_writes()

    def _compare_writes(self) -> None:
        require_exactly_once("records", self.load.acknowledged, self.cluster.leader.query(RECORDS))
        require_exactly_once("audit entries", self.load.acknowledged, self.cluster.leader.query(AUDIT_ENTRIES))
        print(f"  {len(self.load.acknowledged)} acknowledged records are stored once each.")

    def _wait_for_answers(self, *webs: WebMachine) -> None:
        before = self.load.answers.copy()

        def have_answered() -> bool:
            self.load.raise_errors()
            return all(self.load.answers[web.address] >= before[web.address] + ANSWERS for web in webs)

        wait_for("answers", have_answered)

    def _serve(self, *webs: WebMachine) -> None:
        for web in webs:
            web.serve()
        wait_for("the web machines", lambda: all(web.is_healthy() for web in webs))

    def _run_taizhang(self, *arguments: str) -> None:
        for line in self.webs[0].run(TAIZHANG, *arguments).splitlines():
            print(f"  {line}")
