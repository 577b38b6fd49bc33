"""Find the groups and versions that a reader may see."""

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
    """Check whether the user decides who supervises whom, and the page shows today."""
    return request.on == request.today and policy.may(request.account, SET_PERMISSION, on=request.today)


def find_visible_versions(request: PageRequest) -> "QuerySet[Coverage]":
    """Return what was published; for publishers also what is or was being prepared."""
    if not policy.may(request.account, VIEW_PERMISSION, on=request.today):
        return Coverage.objects.none()
    may_publish = policy.may(request.account, SET_PERMISSION, on=request.today)
    return Coverage.objects.all() if may_publish else Coverage.objects.published()


def find_version(request: PageRequest, key: UUID) -> Coverage:
    """Find a version that the user may see; else 404."""
    refusal = Refused(
        N_("This version does not exist or you do not have access to it."),
        N_("Find it in the list of versions."),
        code="supervision.version.unknown",
    )
    return first_or_refuse(find_visible_versions(request).filter(pk=key), refusal)


def find_group(key: UUID) -> SupervisionGroup:
    """Find a group, whether it still exists or not; else 404."""
    refusal = Refused(
        N_("This group does not exist."), N_("Find it in the list of groups."), code="supervision.group.unknown"
    )
    return first_or_refuse(SupervisionGroup.objects.filter(pk=key), refusal)


def parse_identifier(text: str) -> UUID:
    """Parse an identifier; an invalid one matches nothing."""
    try:
        return UUID(text)
    except ValueError:
        return UUID(int=0)
