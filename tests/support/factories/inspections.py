"""Plans of visits and visits made through their own actions; each model has a function of its name."""

from datetime import date, timedelta
from typing import Any
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.domain.duties.models import Pack
from taizhang.domain.inspections.draws.actions import DrawEntry, exclude_from_draws, publish_draw, run_draw
from taizhang.domain.inspections.draws.sampling import DrawRequest
from taizhang.domain.inspections.findings.actions.escalation import LetterEntry, issue_letter
from taizhang.domain.inspections.findings.actions.false_records import name_false_records
from taizhang.domain.inspections.findings.actions.findings import (
    FindingEntry,
    FindingSource,
    RecheckEntry,
    accept_rectification,
    raise_reported_finding,
    raise_visit_findings,
)
from taizhang.domain.inspections.findings.actions.findings import store_recheck as look_again
from taizhang.domain.inspections.findings.actions.objections import object_to_finding
from taizhang.domain.inspections.findings.actions.rectification import (
    RectificationPlan,
    plan_rectification,
    report_progress,
    submit_rectification,
)
from taizhang.domain.inspections.models import (
    Assignment,
    CameToLight,
    Cancellation,
    Charge,
    Conclusion,
    Coverage,
    Draw,
    DrawResult,
    Finding,
    FindingObjection,
    Inspector,
    Letter,
    Observation,
    ObservationTour,
    Omission,
    Picture,
    Plan,
    Progress,
    Recheck,
    Recount,
    Rectification,
    Round,
    RoundKind,
    Shortfall,
    SupervisionGroup,
    TourStop,
    Visit,
    Widening,
)
from taizhang.domain.inspections.supervision.actions import assign_organizations, create_coverage, create_group
from taizhang.domain.inspections.supervision.queries import find_places_to_cover
from taizhang.domain.inspections.tours.actions import plan_tour, record_stop
from taizhang.domain.inspections.tours.entries import StopEntry, TourEntry
from taizhang.domain.inspections.visits.actions.plans import RoundEntry, create_plan, extend_scope, open_round
from taizhang.domain.inspections.visits.actions.recounts import RecountEntry, store_recount
from taizhang.domain.inspections.visits.actions.visits import VisitEntry, add_inspector, cancel_visit, plan_visit
from taizhang.domain.orgs.actions.posts import appoint_person
from taizhang.domain.orgs.kinds import Kind, PostKind
from taizhang.domain.orgs.models import Organization, Person
from taizhang.domain.records.models import Activity
from tests.support.factories import duties, records
from tests.support.factories.orgs import DAY, FOUNDED, SEED, branch, district, organization, person

APRIL = date(2018, 4, 11)
JUNE = date(2018, 6, 12)
JULY = date(2018, 7, 2)


def plan(office: Organization | None = None, **more: Any) -> Plan:
    """What an office comes for in 2018; the district's when no office is named."""
    values = {"year": 2018, "subject": "“三会一课”落实情况", "basis": "年度督查检查考核计划", **more}
    return create_plan(office=office or district(), **values, by=SEED)


def visit(of: Organization | None = None, on: date = JUNE, within: Plan | None = None, **more: Any) -> Visit:
    """A visit of the district to a branch; `round` says within which round."""
    within = within or (more["round"].plan if "round" in more else plan())
    values = {"visitors": "区委组织部组织科", "purpose": "查看党员大会记录", **more}
    return plan_visit(plan=within, entry=VisitEntry(of or branch(), on, **values), by=SEED)


def cancellation(of: Visit | None = None) -> Cancellation:
    """A visit that does not take place."""
    return cancel_visit(visit=of or visit(), because="防汛值守", by=SEED)


def widening(of: Plan | None = None) -> Widening:
    """A plan into which a further subject was merged."""
    return extend_scope(
        plan=of or plan(),
        subject="“三会一课”落实情况和党费收缴",
        basis="年度督查检查考核计划",
        because="与党费检查合并",
        by=SEED,
    )


def round(within: Plan | None = None, kind: str = "regular", **more: Any) -> Round:
    """A round of visits in June."""
    values = {"title": "二季度督查", "first_on": date(2018, 6, 1), "last_on": date(2018, 6, 30), **more}
    return open_round(plan=within or plan(), entry=RoundEntry(RoundKind(kind), **values), by=SEED)


def inspector(of: Organization | None = None, who: Person | None = None) -> Inspector:
    """Somebody whom the district sends on visits."""
    return add_inspector(office=of or district(), person=who or person(), by=SEED)


def assignment(of: Visit | None = None, who: Person | None = None, leads: bool = True) -> Assignment:
    """An inspector of a visit; the one who leads when nothing else is said."""
    values = {"assigned_at": SEED.at, "assigned_by_name": SEED.name}
    return Assignment.objects.create(visit=of or visit(), person=who or person(), leads=leads, **values)


def observation(
    of: Visit | None = None,
    item: str = "K1.1",
    seen: str = "met",
    replaces: tuple[UUID, ...] = (),
    who: Assignment | None = None,
) -> Observation:
    """One item of a checklist as an inspector saw it; the one who leads when nobody is named."""
    of = of or visit()
    who = who or of.assignments.first() or assignment(of)
    seen_as = {"item": item, "seen": seen, "replaces": list(replaces)}
    return Observation.add(visit=of, **seen_as, person_id=who.person_id, **clock())


def picture(of: Visit | None = None) -> Picture:
    """A photo of a visit whose file is not on the disk."""
    of = of or visit()
    who = of.assignments.first() or assignment(of)
    content = {"media_type": "image/jpeg", "size": 1000, "sha256": "0" * 64, "served_sha256": "0" * 64}
    return Picture.objects.create(visit=of, kind="photo", **content, person_id=who.person_id, **clock())


def conclusion(of: Visit | None = None, earned: int = 9000, possible: int = 10000) -> Conclusion:
    """What a visit came to."""
    of = of or visit()
    values = {"held_on": of.visits_on, "concluded_at": SEED.at, "concluded_by_name": SEED.name}
    return Conclusion.objects.create(visit=of, earned=earned, possible=possible, **values)


def supervision_group(name: str = "派驻教育局纪检组", since: date = FOUNDED) -> SupervisionGroup:
    """A group that supervises organisations."""
    return create_group(name=name, phone="0371-10000001", starts_on=since, by=SEED)


def coverage(starts_on: date = SEED.on) -> Coverage:
    """A draft of who supervises whom."""
    return create_coverage(starts_on=starts_on, basis="《关于派驻纪检组监督单位分工的通知》", by=SEED)


def charge(draft: Coverage | None = None, group: SupervisionGroup | None = None) -> Charge:
    """Every organisation that must have a group in the charge of one; the last of them."""
    draft = draft or coverage()
    group = group or supervision_group()
    if not Pack.objects.exists():
        duties.pack()
    places = find_places_to_cover(Charge.objects.of(draft, draft.starts_on), draft.starts_on)
    if not places.exists():
        organization(Kind.UNIT, under=district())
    assign_organizations(
        draft=draft, group=group, organizations=list(places.values_list("organization", flat=True)), by=SEED
    )
    return draft.charges.filter(group=group).latest("pk")


def recounter() -> Actor:
    """Somebody of another branch, who recounts."""
    who = person()
    return Actor(who.name, SEED.at, who.pk)


def recount(
    where: records.Branch | None = None, found: int | None = 9, by: Actor | None = None, **more: Any
) -> Recount:
    """A gathering at which nine were reported present, recounted on a visit at the end of May."""
    where = where or records.branch()
    activity = where.organization.activities.first() or where.submit()
    of = where.organization.visits.first() or visit(where.organization, DAY)
    entry = RecountEntry(activity.pk, found, **more)
    return store_recount(visit=of, entry=entry, by=by or recounter())


def omission(of: Round | None = None) -> Omission:
    """A branch that is left out of the draws of a round."""
    return exclude_from_draws(round=of or round(kind="random"), organization=branch(), because="正在换届", by=SEED)


def draw(of: Round | None = None, wish: DrawRequest | None = None, **more: Any) -> Draw:
    """What is published before a draw; of one branch without inspectors when nothing else is said."""
    if wish is None:
        branch()
        wish = DrawRequest({"A": 1}, each=0)
    values = {"source": "当众掷三颗骰子", "public_from": SEED.at + timedelta(hours=1), **more}
    return publish_draw(round=of or round(kind="random"), entry=DrawEntry(wish, **values), by=SEED)


def draw_result(of: Draw | None = None, public: str = "3 5 6") -> DrawResult:
    """A draw an hour later."""
    return run_draw(draw=of or draw(), public=public, by=SEED.later(SEED.at + timedelta(hours=1)))


def signer(office: Organization) -> Person:
    """Who signs for an office."""
    return appoint_person(
        person=person(), organization=office, kind=PostKind.SECRETARY, starts_on=FOUNDED, by=SEED
    ).person


def clock() -> dict[str, Any]:
    """The clock of a device that tells the time of the server."""
    return {"made_at": SEED.at, "skew_seconds": 0, "received_at": SEED.at}


def visited(of: Organization | None = None, on: date = APRIL) -> Visit:
    """A visit of the district that took place."""
    before = SEED.later(SEED.at.replace(month=1))
    entry = VisitEntry(of or branch(), on, visitors="区委组织部组织科", purpose="查看党员大会记录")
    return plan_visit(plan=Plan.objects.first() or plan(), entry=entry, by=before)


def finding(of: Visit | None = None, due_on: date = JULY, item: str = "A1", **more: Any) -> Finding:
    """What was not met on a visit in April, to be put right by July."""
    of = of or visited()
    seen = observation(of, item, "unmet")
    entry = FindingEntry(words="党员大会缺少表决记录", due_on=due_on, observations=(seen.pk,), **more)
    return raise_visit_findings(visit=of, entries=[entry], by=SEED)[0]


def undertaken(of: Finding | None = None, who: Person | None = None) -> Finding:
    """A finding of which somebody of the organisation said what will be done."""
    of = of or finding()
    who = who or person(of.organization)
    return plan_rectification(finding=of, entry=RectificationPlan("补记表决情况，今后当场记录", who), by=SEED)


def rectification() -> Rectification:
    """What is done about a finding."""
    return undertaken().rectification


def progress() -> Progress:
    """An entry on how a rectification goes."""
    return report_progress(finding=undertaken(), words="已补记3月的表决", by=SEED)


def closed(of: Finding | None = None) -> Finding:
    """A finding that was put right and accepted."""
    done = submit_rectification(finding=undertaken(of), words="已全部补记", by=SEED)
    return accept_rectification(finding=done, recheck_on=JULY, by=SEED)


def recheck(holds: bool = True) -> Recheck:
    """Somebody looked again."""
    said = RecheckEntry(SEED.on, holds, "" if holds else "5月的大会又没有记", None if holds else JULY)
    return look_again(finding=closed(), entry=said, by=SEED)


def letter(of: Finding | None = None) -> Letter:
    """The first letter about a finding whose last day has passed."""
    duties.pack()
    of = of or finding()
    later = SEED.later(SEED.at.replace(month=7, day=10))
    entry = LetterEntry(1, "逐次补记表决结果", date(2018, 7, 25), signer(of.office))
    return issue_letter(finding=of, entry=entry, by=later)


def observation_tour(*route: Organization, on: date = APRIL, by: Actor = SEED) -> ObservationTour:
    """A tour of the district through some organisations of one street, or through a new community."""
    route = route or (organization(Kind.COMMUNITY, organization(Kind.STREET, district())),)
    entry = TourEntry(held_on=on, participants="各街道书记", route=[stop.pk for stop in route])
    return plan_tour(office=district(), host=route[0].placements.on(on).get().parent, entry=entry, by=by)


def tour_stop(of: ObservationTour | None = None, by: Actor = SEED) -> TourStop:
    """The next stop of a tour, recorded."""
    stop = (of or observation_tour()).stops.filter(recorded_at=None)[0]
    record_stop(stop=stop, entry=StopEntry(seen="党员分片联户", comments="可以推广"), by=by)
    return TourStop.objects.get(pk=stop.pk)


def untrue_finding(office: Organization, record: Activity, by: Actor = SEED, *, names_it: bool = True) -> Finding:
    """An office has found that a record was invented."""
    seen = {"came_to_light": CameToLight.RECORDS, "seen_on": by.on, "seen_by": by.name, "account": "走访党员"}
    source = FindingSource(organization=record.organization, office=office, **seen)
    entry = FindingEntry(
        words="会议未召开", due_on=by.on + timedelta(days=30), institution="L05", shortfall=Shortfall.NOT_TRUE
    )
    raised = raise_reported_finding(entry=entry, sighting=source, by=by)
    if names_it:
        name_false_records(finding=raised, record_ids=[record.pk], by=by)
    return raised


def finding_objection(to: Finding | None = None) -> FindingObjection:
    """The branch denies it."""
    if to is None:
        record = records.activity()
        to = untrue_finding(record.submission.reviewer, record)
    return object_to_finding(finding=to, words="会议确已召开", by=SEED)
