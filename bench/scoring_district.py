"""Score the demo district in two ways: with the scoring engine, and with a plain ORM loop as the baseline."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime
from itertools import count
from uuid import UUID

from django.db import transaction
from django.db.models import BooleanField, ExpressionWrapper, Q

from taizhang.config.processes import run_taizhang
from taizhang.core.actor import system_actor
from taizhang.core.bulk import copy_rows
from taizhang.domain.assessments import engine, facts
from taizhang.domain.assessments.actions.schemes import publish_scheme
from taizhang.domain.assessments.facts.table import FactTable
from taizhang.domain.assessments.models import Assessment, Result, Stage
from taizhang.domain.assessments.schemefile.file import load_scheme
from taizhang.domain.assessments.schemes import find_main_version, load_scheme_file
from taizhang.domain.duties.models import Duty, met
from taizhang.domain.duties.outcomes import earns_credit, earns_full_credit
from taizhang.domain.duties.packs import find_pack_or_first
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.ids import uuid7
from taizhang.kernel.measures import Measure
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import Scheme, divided, evaluate
from taizhang.kernel.scoring.grading import Judged, grade
from taizhang.kernel.scoring.nodes import RECORDED, SHOWN
from taizhang.kernel.scoring.scheme import COMMITTEES
from taizhang.kernel.trees import above
from taizhang.packs import SCHEMES

COLUMNS = ("id", "assessment_id", "revision", "organization_id", "path", "category", "kind")
MARKED = ("units", "complete", "grade", "rank", "group_size")
Line = tuple[int | None, str, int | None, int]  # units, grade, rank, size of the group
Answer = tuple[dict[UUID, Line], list[dict[UUID, int]]]  # of the last month; the means at and below, by months


@dataclass
class District:
    """A settled district, the scheme of its months, and where results are written."""

    on: date
    scheme: Scheme
    assessment: Assessment
    code: str  # of the organisation whose score is explained
    revisions: "count[int]" = field(default_factory=lambda: count(1))

    @property
    def months(self) -> list[Period]:
        """Those of the year so far."""
        return [month for month in Period.of_year(self.on.year).split(Kind.MONTH) if month.first <= self.on]

    def facts(self) -> FactTable:
        """What is known now."""
        return facts.load("/", self.on.year, self.on, live=True, measures=self.scheme.measures)


def settled(on: date) -> District:
    """The demo's district; it is made where it is not there yet."""
    if not Placement.objects.exists():
        run_taizhang("seed")
    month = Period.containing(on, Kind.MONTH)
    if find_main_version(Kind.MONTH, month.first) is None:
        scheme_file = load_scheme(SCHEMES / "default-month.yaml", rules=find_pack_or_first)
        publish_scheme(scheme_file=scheme_file, by=system_actor(datetime.now(UTC)))
    version = find_main_version(Kind.MONTH, month.first)
    top = Placement.objects.on(on).order_by("path")[0]
    values = {"stage": Stage.PREVIEW, "objections_until": on, "closed_at": datetime.now(UTC), "closed_by_name": "bench"}
    asked = {"organization": top.organization, "scheme": version, "period": str(month)}
    assessment, _made = Assessment.objects.get_or_create(**asked, defaults=values)
    last = Result.objects.filter(assessment=assessment).order_by("-revision").first()
    branch = Placement.objects.on(on).branches().select_related("organization").order_by("path")[0]
    scheme = load_scheme_file(version).scheme
    own_duties = {category: tree.part for category, tree in scheme.trees.items() if category != COMMITTEES}
    scheme = replace(scheme, trees=own_duties, fewest_duties=0)  # the baseline reads only an organisation's own duties
    district = District(on, scheme, assessment, branch.organization.code)
    district.revisions = count(last.revision + 1 if last else 1)
    return district


def vectors(district: District) -> Answer:
    """By the engine: one load, a pass for each month, one COPY."""
    facts = district.facts()
    scheme = district.scheme
    scores = [engine.score(scheme, facts, month) for month in district.months]
    means = [engine.rollup(facts, each).mean.tolist() for each in scores]
    last = scores[-1]
    codes = [*(band.code for band in scheme.bands), ""]
    columns = (last.units, last.grade, last.rank, last.size, last.complete)
    found = list(zip(*(column.tolist() for column in columns), strict=True))
    told = [(None if units < 0 else units, codes[place], rank or None, size) for units, place, rank, size, _c in found]
    revision = next(district.revisions)
    assessment = district.assessment.pk
    who = zip(facts.keys, facts.paths, facts.categories, facts.kinds, told, found, strict=True)
    with transaction.atomic():
        rows = [
            (uuid7(), assessment, revision, key, path, category, kind, line[0], whole[4], *line[1:])
            for key, path, category, kind, line, whole in who
        ]
        copy_rows(Result, COLUMNS + MARKED, rows)
    trend = [{key: mean for key, mean in zip(facts.keys, each, strict=True) if mean >= 0} for each in means]
    return dict(zip(facts.keys, told, strict=True)), trend


@dataclass
class Listed:
    """The duties of one organisation, as the loop counts them."""

    counts: dict[tuple[str, int], list[int]]

    def read(self, measure: str, period: Period) -> Measure:
        """Of one month."""
        met_of, due = self.counts.get((measure, period.number), (0, 0))
        return Measure(met_of, due)


def loop(district: District) -> Answer:
    """One query an organisation, the marks of its months in Python; then groups and sums, and a row each."""
    places = list(Placement.objects.on(district.on).order_by("path"))
    marks = [_of_one(district, place) for place in places]
    judged = [Judged((place.category, place.kind), own[-1]) for place, own in zip(places, marks, strict=True)]
    graded = grade(district.scheme, judged)
    found = {}
    revision = next(district.revisions)
    with transaction.atomic():
        for place, own, its in zip(places, marks, graded, strict=True):
            Result.add(
                assessment=district.assessment,
                revision=revision,
                organization_id=place.organization_id,
                path=place.path,
                category=place.category,
                kind=place.kind,
                units=own[-1],
                complete=True,
                grade=its.grade,
                rank=its.rank,
                group_size=its.size,
            )
            found[place.organization_id] = (own[-1], its.grade, its.rank, its.size)
    return found, [_means(places, [own[at] for own in marks]) for at in range(len(district.months))]


def _of_one(district: District, place: Placement) -> list[int | None]:
    duties = Duty.objects.filter(organization=place.organization_id, standard__isnull=False).owed(district.on)
    duties = duties.in_period(Period.of_year(district.on.year)).filter(Q(due_on__lte=district.on) | met(district.on))
    conditions = {"": met(district.on), SHOWN: earns_credit(district.on), RECORDED: earns_full_credit(district.on)}
    columns = (ExpressionWrapper(condition, output_field=BooleanField()) for condition in conditions.values())
    counts: dict[tuple[str, int], list[int]] = defaultdict(lambda: [0, 0])
    for institution, due_on, *states in duties.values_list("institution", "due_on", *columns):
        for ending, holds in zip(conditions, states, strict=True):
            counts[f"duty:{institution}{ending}", due_on.month][0] += bool(holds)
            counts[f"duty:{institution}{ending}", due_on.month][1] += 1
    tree = district.scheme.trees[place.category]
    return [evaluate(tree, Listed(counts), month).units for month in district.months]


def _means(places: Sequence[Placement], units: Sequence[int | None]) -> dict[UUID, int]:
    """The mean of the marks at or below each."""
    key_of = {place.path: place.organization_id for place in places}
    sums: dict[UUID, list[int]] = defaultdict(lambda: [0, 0])
    for place, own in zip(places, units, strict=True):
        for path in (*above(place.path), place.path) if own is not None else ():
            sums[key_of[path]][0] += own or 0
            sums[key_of[path]][1] += 1
    return {key: divided(total, number) for key, (total, number) in sums.items()}
