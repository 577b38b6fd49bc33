"""Compare appraisal sheets with the attendance that the running action has changed in their records.

A sheet may differ from its record on purpose, because an absent member can be appraised in writing. So only the members
whose attendance a revision changes are compared.
"""

from collections.abc import Iterator, Mapping
from typing import Any
from uuid import UUID

from django.db.models import QuerySet

from taizhang.core.actions import list_pending_notes
from taizhang.domain.records.actions.records import ROLL_LINES
from taizhang.domain.records.models import Presence, RollKind
from taizhang.modules.appraisal.models import Appraisal, AppraisalLine


def find_contradicted_lines(appraisal: Appraisal) -> QuerySet[AppraisalLine]:
    """Find the rows of members whose attendance was revised, and now contradicts whether they took part."""
    record = appraisal.activity
    if record.roll != RollKind.NAMED:
        return appraisal.lines.none()
    revised = {UUID(key) for revision in _list_revisions(appraisal) for key in _list_revised_people(revision)}
    present = record.attendances.filter(presence=Presence.PRESENT).values("person")
    lines = appraisal.lines.filter(person__in=revised)
    return lines.filter(takes_part=False, person__in=present) | lines.filter(takes_part=True).exclude(
        person__in=present
    )


def has_lost_headcount(appraisal: Appraisal) -> bool:
    """Check whether a record without names was revised to fewer people than it had, and than took part."""
    record = appraisal.activity
    if record.roll == RollKind.NAMED:
        return False
    earlier = [revision["before"].get("headcount") for revision in _list_revisions(appraisal)]
    # The headcount is empty if the record had names, and begins with the number who came.
    has_fallen = any(not numbers or (numbers[0] or 0) > record.attended for numbers in earlier if numbers is not None)
    return has_fallen and record.attended < appraisal.lines.filter(takes_part=True).count()


def _list_revisions(appraisal: Appraisal) -> list[Mapping[str, Any]]:
    return [note.details for note in list_pending_notes("records.revise") if note.subject == appraisal.activity]


def _list_revised_people(revision: Mapping[str, Any]) -> Iterator[str]:
    """Yield the IDs of the people who came and no longer did or the reverse, and of those whose roll line changed."""
    before, after = revision["before"], revision["after"]
    for name in ("absent", "came_uncounted"):
        yield from set(before.get(name, ())) ^ set(after.get(name, ()))
    yield from {*before.get(ROLL_LINES, ()), *after.get(ROLL_LINES, ())}
