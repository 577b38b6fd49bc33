"""Find the versions of the registers that are being kept."""

from collections.abc import Mapping
from datetime import date
from uuid import UUID

from taizhang.core.cache import cached
from taizhang.domain.registers.models import Register


@cached(Register._meta.db_table)
def find_live_versions(on: date) -> Mapping[UUID, Register]:
    """Return all versions of the registers that are kept on a day; each entry follows its own."""
    return Register.objects.filter(code__in=Register.objects.on(on).order_by().values("code")).in_bulk()


@cached(Register._meta.db_table)
def list_all_versions() -> list[Register]:
    """List the versions of all registers, the latest of each first."""
    return list(Register.objects.order_by("code", "-version"))
