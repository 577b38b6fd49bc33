"""Doubt a new or corrected letter of transfer."""

from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any

from taizhang.core.doubts import Doubt
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Post
from taizhang.domain.procedures.transfers.destinations import Destinations
from taizhang.domain.procedures.transfers.shapes import Direction, find_shape
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import N_


def find_letter_doubts(entry: Entry, before: Mapping[str, Any], on: date) -> Iterator[Doubt]:
    """Doubt a changed destination that may lie in the district, and say that a branch will lose its secretary."""
    definition = entry.register.definition
    shape = find_shape(definition)
    if shape is None or shape.find_direction(entry.values) is Direction.IN:
        return
    changed = {code for code in definition.fields if entry.values.get(code) != before.get(code)}
    if shape.destination in changed:
        values = entry.values if shape.branch in changed else {**entry.values, shape.branch: None}
        yield from Destinations(on).find_doubts(definition, values)
    member = entry.values.get(shape.member)
    posts = Post.objects.on(on).filter(person=member, organization=entry.organization_id, kind=PostKind.SECRETARY)
    if shape.member in changed and posts.exists():
        rule = N_("This member is the secretary of the branch. The post ends with the transfer.")
        remedy = N_("Ask the office above to appoint a successor, and to pass on the role in this system.")
        yield Doubt(rule, remedy, code="registers.secretary-moves", member=member)
