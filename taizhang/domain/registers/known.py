"""What the system knows of organisations: fields with these codes are shown and never asked."""

from collections.abc import Collection, Mapping
from datetime import date
from typing import Any
from uuid import UUID

from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Organization, Post
from taizhang.domain.orgs.queries import get_organization_facts
from taizhang.domain.registers.field_definitions import FieldType

COUNTED = ("members", "formal_members", "probationary_members", "floating_members", "group_count")
COLUMNS = ("contact_name", "contact_phone", "meeting_place", "unit_name")
SECRETARY = "secretary"
KNOWN: Mapping[str, FieldType] = {
    **dict.fromkeys(COUNTED, FieldType.WHOLE),
    **dict.fromkeys((*COLUMNS, SECRETARY), FieldType.TEXT),
}


def load_known(codes: Collection[str], organizations: Collection[UUID], on: date) -> dict[UUID, dict[str, Any]]:
    """Return the facts with these codes by organisation; the number of queries does not grow with the organisations."""
    found: dict[UUID, dict[str, Any]] = {key: {} for key in organizations}
    if set(codes) & set(COUNTED):
        for key, facts in get_organization_facts(organizations, on).items():
            found[key].update(facts.values())
    if set(codes) & set(COLUMNS):
        for row in Organization.objects.filter(pk__in=organizations).values("pk", *COLUMNS):
            found[row.pop("pk")].update(row)
    if SECRETARY in codes:
        posts = Post.objects.on(on).filter(organization__in=organizations, kind=PostKind.SECRETARY)
        for organization, name in posts.values_list("organization_id", "person__name"):
            found[organization][SECRETARY] = name
    return found
