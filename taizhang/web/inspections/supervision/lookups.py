"""Lookups of the supervision groups and assignment versions that the current user may see."""

from uuid import UUID

from django.db.models import QuerySet

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.inspections.models import Coverage, SupervisionGroup
from taizhang.kernel.errors import N_, Refused
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.shortcuts import first_or_refuse

VIEW_PERMISSION = Permission.VISITS_VIEW
SET_PERMISSION = Permission.SUPERVISION_SET


def may_set_supervision(request: PageRequest) -> bool:
    """Check whether the user may assign supervision groups, and is viewing today rather than another day."""
    return request.on == request.today and policy.may(request.account, SET_PERMISSION, on=request.today)


def find_visible_versions(request: PageRequest) -> QuerySet[Coverage]:
    """Find the versions of supervision assignments that the user may see. Only publishers see drafts."""
    if not policy.may(request.account, VIEW_PERMISSION, on=request.today):
        return Coverage.objects.none()
    may_publish = policy.may(request.account, SET_PERMISSION, on=request.today)
    return Coverage.objects.all() if may_publish else Coverage.objects.published()


def find_version(request: PageRequest, key: UUID) -> Coverage:
    """Return the version `key` of the supervision assignments if the user may see it, or refuse with a 404."""
    refusal = Refused(
        N_("This version does not exist or you do not have access to it."),
        N_("Find it in the list of versions."),
        code="supervision.version.unknown",
    )
    return first_or_refuse(find_visible_versions(request).filter(pk=key), refusal)


def find_group(key: UUID) -> SupervisionGroup:
    """Return the supervision group `key`, even a dissolved one, or refuse with a 404."""
    refusal = Refused(
        N_("This group does not exist."), N_("Find it in the list of groups."), code="supervision.group.unknown"
    )
    return first_or_refuse(SupervisionGroup.objects.filter(pk=key), refusal)


def parse_identifier(text: str) -> UUID:
    """Parse a UUID. For an invalid text, return the nil UUID, which matches no row."""
    try:
        return UUID(text)
    except ValueError:
        return UUID(int=0)
