"""Find peers, prove the draws of peer review, and count the answers."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Count, Q, QuerySet

from taizhang.domain.access.models import Grant
from taizhang.domain.access.roles import Role
from taizhang.domain.cases.models import Reading, Sample, SampleDraw
from taizhang.kernel.drawing import Frame, Proof, Unit, share, smallest
from taizhang.kernel.measures import Measure
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period


@dataclass(frozen=True, slots=True)
class Peer:
    """A secretary with an open account, and the part of the district in which the branch is."""

    person_id: UUID
    street: str


@dataclass(frozen=True, slots=True)
class PeerAnswers:
    """The readings of one institution: in how many of them each question was answered with yes."""

    institution: str
    read: int
    clear: Measure
    concrete: Measure
    genuine: Measure


def district_part_of(path: str) -> str:
    """Return the part of a path right below the top: the street or unit; for the top, the top itself."""
    steps = path.strip("/").split("/")
    return steps[1] if len(steps) > 1 else steps[0]


def find_available_peers(on: date) -> list[Peer]:
    """Return the secretaries who may be asked on a day, except those asked in that month already; two queries."""
    month = Period.containing(on, Kind.MONTH)
    readings = Reading.objects.filter(assigned_at__date__gte=month.first, assigned_at__date__lte=month.last)
    grants = Grant.objects.on(on).filter(role=Role.SECRETARY, person__account__is_active=True).placed(on)
    rows = grants.exclude(person__in=readings.exclude(person=None).values("person")).filter(org_path__isnull=False)
    peers = {person: Peer(person, district_part_of(path)) for person, path in rows.values_list("person_id", "org_path")}
    return list(peers.values())


def draw_peer(sample: Sample, part: str, seed: str, among: Collection[Peer]) -> Peer | None:
    """Draw the peer with the smallest ticket, calculated from the record and the person together."""
    names = {f"{sample.activity_id}{peer.person_id}": peer for peer in among if peer.street != part}
    drawn = smallest(seed, names, 1)
    return names[drawn[0]] if drawn else None


def build_frame(draw: SampleDraw) -> str:
    """All records of the month by the street or unit of their branch, and how many of each are drawn."""
    takes = {code: share(len(records), draw.percent) for code, records in draw.population.items()}
    return Frame(takes, [Unit(code, key, "") for code, records in draw.population.items() for key in records]).text()


def build_proof(draw: SampleDraw) -> Proof:
    """Build the file with which anyone can repeat the draw; the machine chose the seed."""
    return Proof(draw.month, build_frame(draw), seed=draw.seed)


def count_peer_answers(readings: QuerySet[Reading]) -> list[PeerAnswers]:
    """Count given readings for every institution that their record was; one query."""
    questions = ("clear", "concrete", "genuine")
    affirmed = {f"{name}_count": Count("pk", filter=Q(**{name: True})) for name in questions}
    groups: Iterable[Mapping[str, Any]] = (
        readings.order_by().values("sample__activity__institutions").annotate(read=Count("pk"), **affirmed)
    )
    counts: dict[str, Counter[str]] = {}
    for group in groups:
        numbers = {"read": group["read"], **{name: group[f"{name}_count"] for name in questions}}
        for code in group["sample__activity__institutions"]:
            counts.setdefault(code, Counter()).update(numbers)
    return [_count_answers(code, counts[code]) for code in sorted(counts)]


def _count_answers(code: str, answers: Counter[str]) -> PeerAnswers:
    read = answers["read"]
    of = {name: Measure(answers[name], read) for name in ("clear", "concrete", "genuine")}
    return PeerAnswers(code, read, **of)
