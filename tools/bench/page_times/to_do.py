"""Time the home pages with their badge, and the to-do page of an office at which 2,000 records wait."""

import os
from collections.abc import Iterator
from contextlib import ExitStack, closing
from datetime import date, datetime, time, timedelta
from itertools import count, islice
from pathlib import Path
from statistics import median

from django.conf import settings
from django.utils.timezone import make_aware

from taizhang.config.data_folder import find_data_folder
from taizhang.config.postgres.database import analyze
from taizhang.core.actor import Actor, Channel
from taizhang.domain.access.models import Grant
from taizhang.domain.access.roles import Role
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.actions.records import submit_records
from taizhang.domain.records.entries.entry import RecordEntry
from tools.bench import page_timer
from tools.bench.district_folders import SMALL, folders
from tools.bench.earlier_commit import install_with_demo
from tools.bench.measurements import Figure
from tools.bench.page_timer import Site

WAITING = 2000
TARGET = 1000  # ms
VISITS = 30
COLD_VISITS = 7
POSTS = {Role.SECRETARY: "a secretary", Role.OFFICE: "a street's clerk", Role.DISTRICT_OFFICE: "the district's clerk"}


def run() -> list[Figure]:
    """Measure the home pages in the unchanged demo, and then the to-do page with the added records."""
    return [*_measure_homes(Path(os.environ["TAIZHANG_KEPT"])), _measure_queue()]


def _measure_homes(kept: Path) -> Iterator[Figure]:
    commit = os.environ.get("BENCH_AGAINST")
    with ExitStack() as stack:
        sites = [stack.enter_context(closing(Site(folders(kept, (SMALL,))[0])))]
        if commit:
            checkout, python = install_with_demo(kept, commit)
            sites.append(stack.enter_context(closing(Site(checkout / "var" / SMALL, checkout, python))))
        for role, reader in POSTS.items():
            username = sites[0].ask("find_username", role.value)
            costs = [1000 * seconds for seconds in _ask_in_turn(sites, "user_cost", username, VISITS)]
            cold = _ask_in_turn(sites, "first", username, COLD_VISITS)
            for label, values in (("Processor time of", costs), ("With empty caches, response time of", cold)):
                what = f"{label} the home page of {reader}"
                yield Figure(what, values[0], "ms")
                if commit:
                    target = 1 if values is costs else None
                    yield Figure(f"{what}, over {commit}", values[0] / values[1], "×", target)


def _ask_in_turn(sites: list[Site], verb: str, username: str, rounds: int) -> list[float]:
    """Return the median answer of each site about a user's home page. A first round loads the code."""
    answers = [[site.ask(verb, username, "/") for site in sites] for _round in range(1 + rounds)]
    return [median(of_site) for of_site in zip(*answers[1:], strict=True)]


def _measure_queue() -> Figure:
    username = page_timer.find_username(Role.OFFICE.value)
    grant = Grant.objects.on(settings.TODAY).get(person__account__username=username, role=Role.OFFICE)
    office = Placement.objects.on(settings.TODAY).get(organization=grant.organization_id)
    entries = list(islice(_plan_records(office), WAITING))
    submit_records(entries=entries, by=entries[-1][1])
    analyze(find_data_folder())
    page_timer.user_cost(username, "/inbox/")  # This loads the code, and fails unless the page opens.
    milliseconds = median(page_timer.first(username, "/inbox/") for _visit in range(COLD_VISITS))
    what = f"Response time of the to-do page with {WAITING:,} waiting records and empty caches"
    return Figure(what, milliseconds, "ms", at_most=TARGET)


def _plan_records(office: Placement) -> Iterator[tuple[RecordEntry, Actor]]:
    """Yield one record for each branch of an office and each day, going back from today."""
    today: date = settings.TODAY
    branches = Placement.objects.on(today).under(office.path).branches().values("organization")
    grants = Grant.objects.on(today).filter(role=Role.SECRETARY, organization__in=branches).select_related("person")
    secretaries = list(grants.order_by("organization_id").distinct("organization_id"))
    moment = make_aware(datetime.combine(today, time(8)))
    for days in count(1):
        for grant in secretaries:
            entry = RecordEntry(
                organization_id=grant.organization_id,
                institutions=("L05",),
                title="志愿服务",
                held_on=today - timedelta(days=days),
                topics=("清理楼道杂物",),
            )
            yield entry, Actor(grant.person.name, moment, grant.person_id, Channel.WEB)
