"""Checks for publishing a version of a rule pack, scheme or register.

Published versions never change, and their numbers rise.
"""

from datetime import date, timedelta
from typing import Protocol

from django.db.models import Max, Model, QuerySet

from taizhang.kernel.errors import N_, Refused

FARTHEST_START = timedelta(days=5 * 366)  # The length of a committee's term of office.


class VersionFile(Protocol):
    """A parsed file that is published as a version of a rule pack, scheme or register."""

    @property
    def code(self) -> str:
        """The code that all versions of the pack, scheme or register share."""

    @property
    def version(self) -> int:
        """The version number."""

    @property
    def sha256(self) -> str:
        """The hash of the file's content."""


def find_published[M: Model](versions: QuerySet[M], file: VersionFile) -> M | None:
    """Return the version with the code, number and content of `file`, or None if it has not been published."""
    return versions.filter(code=file.code, version=file.version, sha256=file.sha256).first()


def require_free_number[M: Model](versions: QuerySet[M], file: VersionFile, *, code: str) -> None:
    """Refuse `file` if its code and version number have already been published."""
    if versions.filter(code=file.code, version=file.version).exists():
        raise Refused(
            N_(
                "Version {version} of {name} is already published with different content. Published versions cannot "
                "be changed."
            ),
            N_("Increase the version number and choose a later start date."),
            code=code,
            version=file.version,
            name=file.code,
        )


def require_highest_number[M: Model](versions: QuerySet[M], file: VersionFile, *, code: str) -> None:
    """Refuse `file` unless its version number is higher than all published ones with its code."""
    latest = versions.filter(code=file.code).aggregate(latest=Max("version"))["latest"]
    if latest is not None and file.version <= latest:
        raise Refused(
            N_("You cannot publish version {version} of {name}, because version {latest} is already published."),
            N_("The version number must be higher than {latest}."),
            code=code,
            version=file.version,
            name=file.code,
            latest=latest,
        )


def require_near_start(first: date, today: date, *, code: str) -> None:
    """Refuse a version of a rule file that takes effect more than five years after `today`.

    The year is probably mistyped. Once published, the version would force all later versions to begin after that date.
    """
    last = today + FARTHEST_START
    if first > last:
        raise Refused(
            N_("This version would take effect on {first}. The latest date you can choose today is {last}."),
            N_("Check the year."),
            code=code,
            first=first,
            last=last,
        )
