"""Nights pass, rules change, and periods are assessed, locked in either way, and opened again."""

from datetime import timedelta
from random import Random

from taizhang.config import jobs
from taizhang.domain.assessments.actions import assessments, objections, overrides
from taizhang.domain.assessments.actions.false_records import decide_veto
from taizhang.domain.assessments.models import Assessment, Deviation, Objection, Override, Stage
from taizhang.domain.duties.actions.packs import publish_pack
from taizhang.domain.duties.actions.workdays import set_workdays
from taizhang.domain.duties.models import Pack
from taizhang.domain.orgs.calendar import DayEntry
from taizhang.domain.records.models import Activity
from taizhang.domain.years import actions as years
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period, add_months
from tests.journeys.simulation.checks.locks import note_lock, note_unlocking
from tests.journeys.simulation.district import LASTING_BRANCH, TOP, District, NoSubject, load_organization
from tests.journeys.simulation.events import Affected, event
from tests.journeys.simulation.to_do import from_to_do_page
from tests.journeys.simulation.users import BECAUSE, must_succeed
from tests.support.factories import duties

NIGHTLY_JOBS = (
    jobs.readdress_reviews,
    jobs.issue_duties,
    jobs.update_registers,
    jobs.meet_duties_by_facts,
    jobs.settle_requirements,
    jobs.end_lapsed_roles,
    jobs.deduct_misses,
    jobs.offer_help,
    jobs.end_objections,
    jobs.remind_of_year_end,
    jobs.clear_what_is_due,
    jobs.sweep_notices,
)


@event(0)
def begin_month(_district):
    with must_succeed():
        jobs.issue_duties(timestamp=0)


@event(4)
def run_nightly_jobs(_district):
    """One run makes up for all nights since the last."""
    with must_succeed():
        for job in NIGHTLY_JOBS:
            job(timestamp=0)


@event(0.5)
def change_rules(district):
    points = duties.pack_file().content["points"]
    changed = {**points, "organization": {**points["organization"], "bonus_cap": district.random.randrange(1, 4)}}
    first = add_months(district.today.replace(day=1), 1)
    pack_file = duties.pack_file(version=Pack.objects.count() + 1, valid_from=str(first), points=changed)
    publish_pack(pack_file=pack_file, by=district.office().by)


@event(0.7)
def declare_holidays(district):
    last = district.choose_day()
    days = [DayEntry(last - timedelta(days=number), False, "调休") for number in range(2)]
    set_workdays(entries=days, because="调休", source="区委通知", by=district.office().by)


@event(0)
def continue_registers(district):
    years.continue_remaining(year=district.today.year - 1, by=district.office().by)


@event(0)
def assess_quarter(district):
    _close(district, PeriodKind.QUARTER)


@event(0)
def assess_year(district):
    """Decide first on the veto of each branch that has false records."""
    period = _find_ended(district, PeriodKind.YEAR)
    false = Activity.objects.filter(pk__in=district.false_records.values(), held_on__year=period.first.year)
    for key in sorted(set(false.values_list("organization", flat=True))):
        applies = district.random.random() < 0.5
        decide_veto(organization_id=key, period=period, applies=applies, because=BECAUSE, by=district.office().by)
    _close(district, PeriodKind.YEAR)


@event(0)
def raise_objection(district):
    assessment = district.choose(Assessment.objects.filter(stage=Stage.PREVIEW))
    branch = district.choose_branch().code
    entry = objections.ObjectionEntry(load_organization(branch), "主题党日少算了一次")
    objections.raise_objection(assessment=assessment, entry=entry, by=district.secretary(branch).by)


@event(0)
def answer_objection(district):
    objection = district.choose(Objection.objects.waiting())
    with must_succeed(), from_to_do_page(district.office(), objection.pk) as user:
        objections.answer_objection(objection=objection, upheld=False, answer="已核对", by=user.by)


@event(3)
def lock_results(district):
    assessment = district.choose(Assessment.objects.exclude(stage=Stage.LOCKED))
    steps = {
        Stage.PREVIEW: assessments.publish_second_preview,
        Stage.SECOND: assessments.publish_results,
        Stage.PUBLISHED: assessments.lock_results,
    }
    for stage, step in steps.items():
        if assessment.stage == stage:
            step(assessment=assessment, by=district.office().by)
            assessment.refresh_from_db()
    note_lock(district, Period.parse(assessment.period), assessment)


@event(0.8, then="confirm_unlocking")
def propose_unlocking(district):
    assessment = district.choose(Assessment.objects.filter(stage=Stage.LOCKED))
    entry = overrides.OverrideEntry(Deviation.UNLOCK, BECAUSE)
    overrides.propose_override(assessment=assessment, entry=entry, by=district.office().by)


@event(1, then="record_gathering lock_results")
def confirm_unlocking(district):
    override = district.choose(Override.objects.waiting().filter(kind=Deviation.UNLOCK))
    with must_succeed(), from_to_do_page(district.office(colleague=1), override.pk) as user:
        overrides.confirm_override(override=override, by=user.by)
        note_unlocking(district, Period.parse(override.assessment.period))
    return Affected(f"/scores/?period={override.assessment.period}", LASTING_BRANCH)


@event(0)
def lock_year(district):
    period = _find_ended(district, PeriodKind.YEAR)
    years.lock_year(office=load_organization(TOP), year=period.first.year, by=district.office().by)
    note_lock(district, period, None)


@event(1, then="record_gathering lock_year")
def unlock_year(district):
    period = Period.of_year(district.today.year - 1)
    if period not in district.locks or district.locks[period].assessment:
        raise NoSubject
    years.unlock_year(office=load_organization(TOP), year=period.first.year, by=district.office().by)
    note_unlocking(district, period)
    return Affected(f"/ledger/?period={period}", LASTING_BRANCH)


@event(0)
def save_return(district):
    district.office().submit(f"/organizations/{TOP}/statistics/keeping/", year=district.today.year - 1)


def plan_closing(month: int, random: Random) -> list[tuple[int, str]]:
    """Return the days and events with which a month closes the period before it, if it does."""
    assessing = [(4, "raise_objection"), (8, "answer_objection"), (random.randrange(16, 28), "lock_results")]
    if month == 1:
        ways = [[(3, "assess_year"), *assessing], [(random.choice([1, 5, 20]), "lock_year")]]
        return [(1, "continue_registers"), (2, "save_return"), *random.choice(ways)]
    return [(3, "assess_quarter"), *assessing] if month % 3 == 1 and random.random() < 0.25 else []


def _close(district: District, kind: PeriodKind) -> None:
    assessments.close_period(office=load_organization(TOP), period=_find_ended(district, kind), by=district.office().by)


def _find_ended(district: District, kind: PeriodKind) -> Period:
    period = Period.containing(district.today, kind).previous
    if period.last < district.first_day or period in district.locks:
        raise NoSubject
    return period
