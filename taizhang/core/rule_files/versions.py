"""What packs, schemes and registers have in common: published versions never change, and their numbers rise."""

from datetime import date, timedelta
from typing import Protocol, TypeVar

from django.db.models import Max, Model, QuerySet

from taizhang.kernel.errors import N_, Refused

M = TypeVar("M", bound=Model)

FARTHEST_START = timedelta(days=5 * 366)  # a committee's term


class VersionFile(Protocol):
    """A file that is published as a version of something with a code."""

    @property
    def code(self) -> str:
        """What all its versions are called."""

    @property
    def version(self) -> int:
        """Its number."""

    @property
    def sha256(self) -> str:
        """The hash of its content."""


def find_published(versions: QuerySet[M], file: VersionFile) -> M | None:
    """Return the version that was published from the same content: publishing it again changes nothing."""
    return versions.filter(code=file.code, version=file.version, sha256=file.sha256).first()


def require_free_number(versions: QuerySet[M], file: VersionFile, *, code: str) -> None:
    """Refuse a number under which something else was published."""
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


def require_highest_number(versions: QuerySet[M], file: VersionFile, *, code: str) -> None:
    """Refuse a number that is not above all published ones."""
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
    """Refuse a version that begins in a mistyped century: it would stop all others from beginning before it."""
    last = today + FARTHEST_START
    if first > last:
        raise Refused(
            N_("This version would take effect on {first}. The latest date you can choose today is {last}."),
            N_("Check the year."),
            code=code,
            first=first,
            last=last,
        )
