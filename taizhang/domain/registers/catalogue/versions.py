"""Find the versions of the registers that are being kept."""

from collections.abc import Iterable, Mapping
from datetime import date
from uuid import UUID

from taizhang.core.cache import cached
from taizhang.core.days import end_of_day
from taizhang.domain.registers.models import Entry, Register


@cached(Register._meta.db_table)
def find_live_versions(on: date) -> Mapping[UUID, Register]:
    """Return all versions of the registers that are kept on a day; each entry follows its own."""
    return Register.objects.filter(code__in=Register.objects.on(on).order_by().values("code")).in_bulk()


@cached(Register._meta.db_table)
def list_all_versions() -> list[Register]:
    """List the versions of all registers, the latest of each first."""
    return list(Register.objects.order_by("code", "-version"))


def list_kept_codes(on: date) -> set[str]:
    """List the registers that `Register.objects.on` finds for a day, but read them from `list_all_versions`."""
    latest: dict[str, Register] = {}
    for version in list_all_versions():
        if version.starts_on <= on:
            latest.setdefault(version.code, version)
    running = (version for version in latest.values() if on <= version.ends_on)
    return {version.code for version in running if not version.withdrawn_at or version.withdrawn_at >= end_of_day(on)}


def attach_versions(entries: Iterable[Entry]) -> list[Entry]:
    """Give entries their versions from `list_all_versions`, which spares a query wherever that list is cached."""
    rows = list(entries)
    versions = {version.pk: version for version in list_all_versions()} if rows else {}
    for entry in rows:
        if entry.register_id in versions:  # Otherwise it has just been published, and is loaded when it is needed.
            entry.register = versions[entry.register_id]
    return rows


def find_reporting_versions(on: date) -> dict[UUID, Register]:
    """Return the versions of the registers that ended this year or last, whose last reports may still be owed."""
    latest = {version.code: version for version in reversed(list_all_versions())}
    codes = {
        code for code, version in latest.items() if not version.withdrawn_at and version.ends_on.year >= on.year - 1
    }
    return {version.pk: version for version in list_all_versions() if version.code in codes}
