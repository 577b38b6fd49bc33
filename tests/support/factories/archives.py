"""Make archives."""

from typing import Any

from django.utils import timezone

from taizhang.domain.archives.models import Archive, ArchiveState
from taizhang.domain.orgs.models import Organization
from tests.support.factories import orgs


def archive(organization: Organization | None = None, **changes: Any) -> Archive:
    """A finished archive of 2018 without its file."""
    now = timezone.now()
    values = {"year": 2018, "title": "2018年度档案", "state": ArchiveState.DONE, "requested_at": now, "ended_at": now}
    values |= {"organization": organization or orgs.organization(), "requested_by_name": "李佳妍"}
    return Archive.objects.create(**(values | changes))
