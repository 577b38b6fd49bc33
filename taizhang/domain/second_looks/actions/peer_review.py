"""Draw a monthly sample of records for peer review, and store the peers' answers."""

import secrets
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from uuid import UUID

from django.db import IntegrityError, transaction
from django.db.models import F

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.domain.cases.models import Reading, Sample, SampleDraw
from taizhang.domain.cases.texts import clean_text
from taizhang.domain.orgs.models import Organization
from taizhang.domain.records.models import Activity
from taizhang.domain.second_looks.notifications import notify_peers
from taizhang.domain.second_looks.peer_review import (
    Peer,
    build_frame,
    district_part_of,
    draw_peer,
    find_available_peers,
)
from taizhang.kernel.drawing import draw as drawn_from
from taizhang.kernel.drawing import ticket
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period

# Maps a street's code to the ids of its records, each with its organisation's id.
Strata = Mapping[str, Mapping[str, UUID]]
SAMPLE_PERCENT = 5  # The sample is meant as a signal of quality, not of volume (burden rule 21).
MAX_REMARK_LENGTH = 200
NO_PERSON = UUID(int=0)


@dataclass(frozen=True, slots=True)
class ReadingEntry:
    """A peer's answers about a record: whether its topics are clear, its decisions concrete, and its text genuine."""

    clear: bool
    concrete: bool
    genuine: bool
    remark: str = ""


@action
def draw_samples(*, month: Period, by: Actor, seed: str = "") -> SampleDraw:
    """Draw the peer review sample of a finished month, and assign and notify the peers.

    A month can be drawn only once. The seed is random unless given, and is stored and published.
    """
    _refuse_running(month, by)
    strata = _load_strata(month)
    if not strata:
        raise Refused(
            N_("There are no approved records for {month}."),
            N_("Wait until the records for the month are reviewed, then draw."),
            code="samples.nothing",
            month=str(month),
        )
    draw = _create_draw(month, seed or secrets.token_hex(32), strata, by)
    samples = list(_draw_samples(draw, strata))
    Sample.objects.bulk_create(samples)
    readings = assign_readers(draw, samples, find_available_peers(by.on), by)
    details = {
        "records": sum(map(len, strata.values())),
        "samples": len(samples),
        "readers": len(readings),
        "seed": draw.seed,
    }
    note(Note("samples.draw", draw, by, label=draw.month, details=details))
    notify_peers(draw, readings, by)
    return draw


def assign_readers(draw: SampleDraw, samples: Iterable[Sample], among: list[Peer], by: Actor) -> list[Reading]:
    """Draw a different peer reviewer from `among` for each sampled record, and return the created `Reading` rows.

    A record is skipped if no eligible reviewer is left.
    """
    parts = dict(Organization.objects.filter(code__in=draw.population).values_list("code", "label"))
    available = {peer.person_id: peer for peer in among}
    readings = []
    for sample in samples:
        peer = draw_peer(sample, parts[sample.street], draw.seed, available.values())
        if peer is not None:
            del available[peer.person_id]
            drawn = ticket(draw.seed, f"{sample.activity_id}{peer.person_id}")
            readings.append(
                Reading(draw=draw, sample=sample, person_id=peer.person_id, ticket=drawn, assigned_at=by.at)
            )
    return Reading.objects.bulk_create(readings)


@action
def store_reading(*, reading: Reading, entry: ReadingEntry, by: Actor) -> Reading:
    """Save a peer's answers about a sampled record, once. The branch can read them, and they affect no score."""
    reading = _lock_reading(reading, by)
    reading.clear = entry.clear
    reading.concrete = entry.concrete
    reading.genuine = entry.genuine
    reading.remark = clean_text(entry.remark, N_("Remark"), MAX_REMARK_LENGTH, needed=False)
    reading.read_at = by.at
    reading.save(update_fields=["clear", "concrete", "genuine", "remark", "read_at"])
    note(Note("samples.read", reading, by, label=reading.draw.month, rests_on=[reading.pk, reading.sample.activity_id]))
    return reading


@action
def decline_reading(*, reading: Reading, because: str, by: Actor) -> Reading:
    """Decline a peer review with a reason, and draw another reviewer with the same random seed.

    A declined review is not counted.
    """
    return pass_on_reading(_lock_reading(reading, by), clean_text(because, N_("Reason"), MAX_REMARK_LENGTH), by)


def pass_on_reading(reading: Reading, because: str, by: Actor) -> Reading:
    """Mark a peer review as declined, and draw another reviewer for the record.

    Call this within an action that has locked the peer review `reading`.
    """
    reading.because = because
    reading.declined_at = by.at
    reading.save(update_fields=["because", "declined_at"])
    note(Note("samples.decline", reading, by, label=reading.draw.month))
    notify_peers(reading.draw, assign_readers(reading.draw, [reading.sample], find_available_peers(by.on), by), by)
    return reading


def _create_draw(month: Period, seed: str, strata: Strata, by: Actor) -> SampleDraw:
    population = {code: sorted(records) for code, records in sorted(strata.items())}
    try:
        with transaction.atomic():
            return SampleDraw.objects.create(
                month=str(month),
                seed=seed,
                percent=SAMPLE_PERCENT,
                population=population,
                drawn_at=by.at,
                drawn_by_id=by.person_id,
                drawn_by_name=by.name,
            )
    except IntegrityError:
        raise Refused(
            N_("The sample for {month} has already been drawn. It can only be drawn once."),
            N_("The seed and the draw values are on the sample's page."),
            code="samples.drawn",
            month=str(month),
        ) from None


def _load_strata(month: Period) -> Strata:
    """Load the month's approved records, grouped by the street or unit of their branch on the day of the gathering."""
    rows = Activity.objects.approved().in_period(month).placed(F("held_on"))
    codes = dict(Organization.objects.values_list("label", "code"))
    strata: defaultdict[str, dict[str, UUID]] = defaultdict(dict)
    for key, organization, path in rows.values_list("pk", "organization_id", "org_path"):
        strata[codes[district_part_of(path)]][str(key)] = organization
    return strata


def _draw_samples(draw: SampleDraw, strata: Strata) -> Iterable[Sample]:
    """Yield an unsaved `Sample` for each record that the random `draw` selects from each street or unit."""
    for drawn in drawn_from(build_frame(draw), draw.seed):
        organization = strata[drawn.stratum][drawn.code]
        values = {"organization_id": organization, "street": drawn.stratum, "ticket": drawn.ticket}
        yield Sample(draw=draw, activity_id=UUID(drawn.code), **values)


def _refuse_running(month: Period, by: Actor) -> None:
    if month.kind is not PeriodKind.MONTH or month.last >= by.on:
        raise Refused(
            N_("The sample for {month} cannot be drawn yet, because the month has not ended."),
            N_("Draw it in the following month."),
            code="samples.running",
            month=str(month),
        )


def _lock_reading(reading: Reading, by: Actor) -> Reading:
    """Lock and reload a peer review. Refuse if it is finished, declined, or assigned to somebody other than `by`."""
    rows = Reading.objects.select_for_update(of=("self",)).select_related("draw", "sample")
    locked = rows.waiting().filter(pk=reading.pk, person_id=by.person_id or NO_PERSON).first()
    if locked is None:
        raise Refused(
            N_("This record has already been reviewed or declined."),
            N_("No further action is needed."),
            code="samples.done",
        )
    return locked
