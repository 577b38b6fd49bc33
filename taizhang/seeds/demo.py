"""Build the demo district through actions: the tree, its people and five months of organisational life."""

import os
import signal
import traceback
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager
from datetime import date, datetime, time
from pathlib import Path
from random import Random
from types import ModuleType
from typing import Protocol
from uuid import UUID

import psycopg
from django.db import InterfaceError, OperationalError, connection, connections

import taizhang
from taizhang.core.actor import Actor, Channel
from taizhang.core.app_hooks import run_all_hooks
from taizhang.core.trusted_day import trust_day
from taizhang.domain.access.actions.accounts import open_accounts
from taizhang.domain.access.actions.grants import give_grants
from taizhang.domain.access.models import Grant
from taizhang.domain.access.roles import Role
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.actions.packs import publish_pack
from taizhang.domain.duties.packfile.additions import add_requirement, list_offers
from taizhang.domain.duties.packfile.pack import build_pack
from taizhang.domain.duties.packfile.pack import load_pack_file as load_pack
from taizhang.domain.orgs.actions.calendar import seed_calendar
from taizhang.domain.orgs.actions.groups import GroupEntry, create_groups
from taizhang.domain.orgs.actions.memberships import exempt_people
from taizhang.domain.orgs.actions.organizations import OrganizationEntry, create_organizations
from taizhang.domain.orgs.actions.people import PersonEntry, register_people
from taizhang.domain.orgs.actions.posts import OfficeEntry, appoint_people, open_offices
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Organization, Person
from taizhang.domain.orgs.models.person import Ground, Standing
from taizhang.domain.registers.actions.effects.outlooks import recalculate_outlooks
from taizhang.domain.registers.actions.upkeep import update_all_turns
from taizhang.kernel.errors import N_
from taizhang.kernel.periods import Period
from taizhang.seeds import (
    TODAY,
    appraisals,
    assignments,
    burden,
    committees,
    dues,
    elections,
    exams,
    integrations,
    learning,
    month_themes,
    movements,
    oversight,
    planning,
    published_form,
    registers,
    reports,
    returned,
    staffing,
    study_groups,
    surveys,
)
from taizhang.seeds.birthdays import name_birthdays
from taizhang.seeds.findings import arrange_anomalies
from taizhang.seeds.gatherings import ZONE, PlannedBranch, PlannedGathering, build_group, plan_gatherings
from taizhang.seeds.organizations import DemoOrganization, build_district, describe_organization
from taizhang.seeds.people import (
    REGISTERED_ON,
    BranchRoster,
    Registrar,
    branch_posts,
    build_accounts,
    build_grants,
    list_officers,
    upper_posts,
)
from taizhang.seeds.records import GatheringRecorder, list_reviewers, settle_decisions
from taizhang.seeds.reports import read_notices
from taizhang.seeds.steps import SeedStep, run_steps, share_stages

FOUNDED = date(2012, 7, 1)
SINCE = date(2017, 7, 1)
PACK = Path(taizhang.__file__).parent / "packs" / "erqi-2018.yaml"
SEED = 20180531
BEFORE = Actor("台账", datetime.combine(REGISTERED_ON, time(9), ZONE), None, Channel.SEED)
ACTIVITY_DAYS = {
    1: date(2018, 1, 16),
    2: date(2018, 2, 9),  # The 16th was the Spring Festival.
    3: date(2018, 3, 16),
    4: date(2018, 4, 16),
    5: date(2018, 5, 16),
}
MONTHS = {
    1: (N_("January: records"), N_("January: reviews")),
    2: (N_("February: records"), N_("February: reviews")),
    3: (N_("March: records"), N_("March: reviews")),
    4: (N_("April: records"), N_("April: reviews")),
    5: (N_("May: records"), N_("May: reviews")),
}
RECORD_TABLES = ("records_activity", "records_claim", "reviews_submission", "duties_fulfilment")
LARGE_TABLES = (
    *RECORD_TABLES,
    *("points_pointentry", "records_attendance", "records_mention", "reviews_step", "duties_duty"),
    *("orgs_membership", "audit_auditsubject"),
)
Steps = Iterator[tuple[float, str]]


class Owner(Protocol):
    """The bulk-loading operations that need the schema's owner. See taizhang/config/postgres/bulk_loading.py."""

    def analyze(self, tables: Sequence[str]) -> None:
        """Update the query planner's statistics of `tables`, or of all tables if none are given."""

    def postpone_foreign_keys(self, tables: Sequence[str]) -> AbstractContextManager[None]:
        """Check the foreign keys of some tables only after the block."""


class HalfMissing(RuntimeError):
    """Raised when the forked process fails to load its half of the demo, after it has printed its own traceback."""


def split_in_halves[Row](rows: Sequence[Row], key: Callable[[Row], object]) -> tuple[list[Row], list[Row]]:
    """Split `rows` into two lists of about equal length, keeping their order and rows with the same key together."""
    sizes: dict[object, int] = {}
    for row in rows:
        sizes[key(row)] = sizes.get(key(row), 0) + 1
    chosen: set[object] = set()
    chosen_size = other_size = 0
    for group, size in sorted(sizes.items(), key=lambda pair: -pair[1]):
        if chosen_size <= other_size:
            chosen.add(group)
            chosen_size += size
        else:
            other_size += size
    return [row for row in rows if key(row) in chosen], [row for row in rows if key(row) not in chosen]


def run_in_parallel[Message](here: Iterator[Message], there: Iterator[object]) -> Iterator[Message]:
    """Run the iterator `here` in this process and `there` in a forked one, and yield the items of `here`.

    Database connections are closed first, because two processes cannot share one.
    """
    run_all_hooks()  # Otherwise both processes would import the same files.
    connections.close_all()
    parent = os.getpid()
    child = os.fork()
    if not child:
        os._exit(_run_in_child(there, parent))
    try:
        yield from here
    except BaseException:
        os.kill(child, signal.SIGTERM)
        os.waitpid(child, 0)
        raise
    code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    if code == os.EX_TEMPFAIL:
        raise psycopg.OperationalError("The other process lost its connection.")
    if code:
        raise HalfMissing("The demo is incomplete.")


def _run_in_child(steps: Iterator[object], parent: int) -> int:
    """Run `steps` in the forked process, stopping if `parent` dies, and return the exit code."""
    try:
        return int(any(os.getppid() != parent for _step in steps))
    except KeyboardInterrupt, SystemExit:  # The process was stopped, which is not a failure.
        return 130
    except InterfaceError, OperationalError, psycopg.OperationalError:  # The parent process explains this error.
        return os.EX_TEMPFAIL
    except BaseException:
        traceback.print_exc()
        return 1


def load_rules(by: Actor, *further: str) -> None:
    """Publish the default rule pack, with the optional requirements coded `further`, and load the working days."""
    content = load_pack(PACK).content
    for code in further:
        content = add_requirement(content, list_offers(content)[code])
    publish_pack(pack_file=build_pack(content), by=by)
    seed_calendar(first_year=2017, last_year=2019, by=by)


def load_organizations(root: DemoOrganization, by: Actor) -> dict[DemoOrganization, Organization]:
    """Create the organisations of the demo's tree below `root`, and return them keyed by their descriptions."""
    bodies = list(root.all())
    entries = [
        OrganizationEntry(
            code=body.code,
            name=body.name,
            short_name=body.short,
            kind=Kind(body.kind),
            category=Category(body.category),
            founded_on=FOUNDED,
            parent=body.parent.code if body.parent else None,
            described=describe_organization(body),
        )
        for body in bodies
    ]
    return dict(zip(bodies, create_organizations(entries=entries, by=by), strict=True))


def _register(entries: Sequence[PersonEntry], by: Actor) -> list[Person]:
    return register_people(entries=entries, by=by, allow_fictional=True)


def load_people(
    root: DemoOrganization,
    organizations: dict[DemoOrganization, Organization],
    random: Random,
    by: Actor,
    register: Callable[[Sequence[PersonEntry], Actor], list[Person]] = _register,
) -> list[BranchRoster]:
    """Register the members and groups of every demo branch, and return the branches' rosters.

    Some of the oldest members are exempted under article 23.
    """
    registrar = Registrar(random, TODAY)
    rosters = [BranchRoster(body, organizations[body]) for body in root.all() if body.size]

    # Groups and people are each created in one batch, and then dealt out to their branches in the same order.
    created_groups = iter(create_groups(entries=_list_group_entries(rosters), by=by))
    entries_by_branch = []
    all_entries = []
    for roster in rosters:
        groups = [next(created_groups) for _ in range(roster.body.groups)]
        branch_entries = list(registrar.entries(roster, groups, SINCE))
        entries_by_branch.append(branch_entries)
        all_entries += branch_entries
    registered = iter(_register_in_turn(all_entries, by, register))

    all_exempted = []
    for roster, branch_entries in zip(rosters, entries_by_branch, strict=True):
        roster.people = [next(registered) for _ in branch_entries]
        exempted = _draw_exempted(roster, random)
        all_exempted += exempted
        roster.voters = _find_resident_formal_members(branch_entries) - {person.pk for person in exempted}
    exempt_people(people=all_exempted, ground=Ground.ARTICLE_23, starts_on=SINCE, by=by)
    return rosters


def _list_group_entries(rosters: Sequence[BranchRoster]) -> list[GroupEntry]:
    """List the Party groups to create in the demo's branches, in the order of `rosters`."""
    entries = []
    for roster in rosters:
        for index in range(roster.body.groups):
            entries.append(GroupEntry(roster.organization, f"第{'一二三'[index]}党小组", SINCE))
    return entries


def _draw_exempted(roster: BranchRoster, random: Random) -> list[Person]:
    """Draw about 40 % of a branch's members born before 1940, except the first five, who may hold posts."""
    aged = [person for person in roster.people[5:] if person.born_on and person.born_on.year < 1940]
    return [person for person in aged if random.random() < 0.4]


def _find_resident_formal_members(entries: Sequence[PersonEntry]) -> set[UUID]:
    """Return the IDs of the people in `entries` who are formal members and not floating."""
    return {
        entry.id for entry in entries if entry.standing == Standing.FORMAL and entry.floating_since is None and entry.id
    }


def _register_in_turn(
    entries: Sequence[PersonEntry], by: Actor, register: Callable[[Sequence[PersonEntry], Actor], list[Person]]
) -> list[Person]:
    """Register the existing members first and later recruits afterwards. Return all in the order of `entries`."""
    recruits = {entry.id: entry for entry in entries if entry.starts_on and entry.starts_on > by.on}
    people = register([entry for entry in entries if entry.id not in recruits], by)
    people += movements.register_newcomers(list(recruits.values()))
    by_key: dict[object, Person] = {person.pk: person for person in people}
    return [by_key[entry.id] for entry in entries]


def _appoint_officers(
    rosters: Sequence[BranchRoster],
    organizations: dict[DemoOrganization, Organization],
    root: DemoOrganization,
    by: Actor,
) -> None:
    of_branches = [post for roster in rosters for post in branch_posts(roster, SINCE)]
    appoint_people(entries=[*of_branches, *upper_posts(rosters, organizations, SINCE)], by=by)
    having = [body for body in organizations if body.kind in ("district", "street", "unit")]
    open_offices(entries=[OfficeEntry(organizations[body], f"{body.short}党建办", SINCE) for body in having], by=by)
    give_grants(entries=list(build_grants(list(list_officers(rosters, root)), organizations, SINCE)), by=by)


def _open_accounts(rosters: Sequence[BranchRoster], root: DemoOrganization, by: Actor) -> None:
    open_accounts(entries=list(build_accounts(list(list_officers(rosters, root)), [rosters[0].people[-1]])), by=by)


def load_first_part(owner: Owner) -> Steps:
    """Build the demo data that the first pages need: organisations, people, duties and records.

    Before each step, yield the progress as a fraction, and the step's name.
    """
    _disable_synchronous_commit()
    random = Random(SEED)
    by = BEFORE
    yield 0.0, N_("Rules and calendar")
    load_rules(by, study_groups.CODE)
    yield 0.01, N_("Organisations")
    root = build_district(random)
    organizations = load_organizations(root, by)
    with owner.postpone_foreign_keys(LARGE_TABLES):
        yield 0.04, N_("Members")
        rosters = load_people(root, organizations, random, by, register=_register_in_halves)
        yield 0.19, N_("Posts and accounts")
        groups = study_groups.list_study_groups(rosters, organizations)

        def appoint() -> Steps:
            _disable_synchronous_commit()
            _appoint_officers(rosters, organizations, root, by)
            study_groups.appoint_groups(groups, SINCE, by)
            yield 0.24, N_("Duties")
            owner.analyze(())

        yield from run_in_parallel(appoint(), _move_members(rosters))

        def prepare_months() -> Iterator[tuple[Steps, Steps]]:
            _disable_synchronous_commit()
            _open_accounts(rosters, root, by)
            study_groups.admit_clerks(groups, rosters, organizations, SINCE, by)
            owner.analyze(["access_account"])
            yield _build_halves(rosters, random, by.at, owner)

        [halves] = run_in_parallel(prepare_months(), _issue_all_duties(owner))
        yield from run_in_parallel(*halves)
        owner.analyze(())
    study_groups.record_sessions(groups, rosters)
    read_notices()


def load_second_part(*, in_use: bool) -> Steps:
    """Create the demo's visits, results, reports and registers that do not exist yet, while users may be working.

    Two processes share the steps. Steps in the same stage do not read each other's data, so their timing cannot change
    the result.
    """
    books = _list_steps_of(burden, registers, appraisals, committees, assignments, learning, exams)
    in_may = _list_steps_of(elections, month_themes, planning, returned, integrations, staffing, published_form)
    first = [books, _list_steps_of(surveys), reports.list_first_steps(), dues.list_steps()]
    # The quarter is assessed from the records alone. Reports count what all the others enter for earlier days.
    stages = [*oversight.list_stages(), first, *reports.list_stages(beside_january=in_may)]
    yield from run_in_parallel(*(run_steps(steps, in_use=in_use) for steps in share_stages(stages)))
    reports.end_met_demands()
    update_all_turns(by=BEFORE.later(datetime.combine(TODAY, time(0, 10), ZONE)))
    recalculate_outlooks(TODAY)
    read_notices()
    trust_day(TODAY)  # This comes last, because the steps above act on earlier days.


def _list_steps_of(*modules: ModuleType) -> list[SeedStep]:
    return [step for module in modules for step in module.list_steps()]


def _register_in_halves(entries: Sequence[PersonEntry], by: Actor) -> list[Person]:
    """Register people in two processes; return them in the order of the entries."""

    def register(half: Sequence[PersonEntry]) -> Iterator[list[Person]]:
        _disable_synchronous_commit()
        yield _register(half, by)

    [first] = run_in_parallel(*map(register, split_in_halves(entries, key=lambda entry: entry.organization)))
    people: dict[object, Person] = {person.pk: person for person in first}
    people.update(Person.objects.in_bulk([entry.id for entry in entries if entry.id not in people]).items())
    return [people[entry.id] for entry in entries]


def _disable_synchronous_commit() -> None:
    """Turn off synchronous commits on this connection. That is safe, since an interrupted load starts again anyway."""
    with connection.cursor() as cursor:
        cursor.execute("SET synchronous_commit TO off")


def issue_month(month: int) -> None:
    """Issue the duties of a month of 2018, acting on its first day."""
    first = date(2018, month, 1)
    at = datetime.combine(first, time(0, 10), ZONE)
    issue_duties(period=Period.parse(f"2018-M{month:02d}"), on=first, by=BEFORE.later(at))


def plan_branch_gatherings(
    rosters: Sequence[BranchRoster], random: Random
) -> tuple[dict[PlannedBranch, BranchRoster], list[PlannedGathering]]:
    """Plan the gatherings of every demo branch from January to May. Return the rosters by branch, and the plan."""
    branches: dict[PlannedBranch, BranchRoster] = {}
    for index, roster in enumerate(rosters):
        leads = roster.body.code.endswith("-01") and roster.body.code.startswith("410103U")
        group = build_group(index, len(roster.people), roster.body.groups, leads, random)
        branches[group] = roster
    groups = list(branches)
    gatherings = arrange_anomalies(plan_gatherings(groups, ACTIVITY_DAYS, random), groups[:12])
    movements.load_changes(rosters)
    name_birthdays(gatherings, branches)
    return branches, gatherings


def _move_members(rosters: Sequence[BranchRoster]) -> Iterator[None]:
    _disable_synchronous_commit()
    movements.move_members(rosters)
    yield


def _issue_all_duties(owner: Owner) -> Iterator[None]:
    _disable_synchronous_commit()
    for month in ACTIVITY_DAYS:
        issue_month(month)
        yield
    owner.analyze(["duties_duty"])


def _build_halves(rosters: Sequence[BranchRoster], random: Random, at: datetime, owner: Owner) -> tuple[Steps, Steps]:
    """Plan the gatherings, and return two iterators that each record and review half of them."""
    branches, gatherings = plan_branch_gatherings(rosters, random)
    reviewers = list_reviewers(rosters, at)
    parts = split_in_halves(gatherings, key=lambda gathering: branches[gathering.branch].body.reviewer)
    lives = [GatheringRecorder(branches, reviewers, Random(random.random())) for _part in parts]
    first, second = (_months(life, part, owner) for life, part in zip(lives, parts, strict=True))
    return first, second


def _months(life: GatheringRecorder, gatherings: Sequence[PlannedGathering], owner: Owner) -> Steps:
    """Record and review `gatherings` month by month, yielding the progress."""
    _disable_synchronous_commit()
    person = Grant.objects.filter(role=Role.DISTRICT_OFFICE).earliest("person__account__username").person
    district_officer = Actor(person.name, BEFORE.at, person.pk, Channel.SEED)
    for month in ACTIVITY_DAYS:
        share = 0.32 + 0.11 * (month - 1)
        yield share, MONTHS[month][0]
        life.record([gathering for gathering in gatherings if gathering.recorded_at.month == month])
        yield share + 0.05, MONTHS[month][1]
        life.review(Period.parse(f"2018-M{month:02d}"), district_officer)
        if month == 1:  # The planner would go on taking these tables for empty, and choose nested loops.
            owner.analyze(RECORD_TABLES)
    yield 0.87, N_("Closures and explanations")
    settle_decisions(life, gatherings, Random(SEED))
