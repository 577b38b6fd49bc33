"""Recognise an expense or a payment of interest that is entered again, so that it does not count twice."""

import unicodedata
from collections.abc import Iterable
from uuid import UUID

from taizhang.kernel.errors import N_, Refused
from taizhang.modules.dues.models import CashEntry


def derive_correction_id(withdrawn: CashEntry) -> UUID:
    """Return the ID of the entry that corrects `withdrawn`. Because there is one such ID, there is one correction."""
    return UUID(int=withdrawn.pk.int + 1)


def is_same_entry(one: CashEntry, other: CashEntry) -> bool:
    """Check whether two expenses of an account have the same voucher, or two payments of interest the same day."""
    if one.voucher or other.voucher:
        return _normalize(one.voucher) == _normalize(other.voucher)
    return (one.kind, one.dated_on) == (other.kind, other.dated_on)


def find_correction_obstacles(entries: Iterable[CashEntry]) -> dict[UUID, Refused]:
    """Return, by ID, a refusal for each withdrawn one of an account's `entries` that has been entered again."""
    withdrawn = [entry for entry in entries if entry.withdrawn_at]
    others = list(CashEntry.objects.filter(organization__in={entry.organization_id for entry in withdrawn}))
    return {
        entry.pk: Refused(
            N_("{name} has already recorded this entry again."),
            N_("Open the page again to see where things stand."),
            code="dues.corrected",
            name=other.recorded_by_name,
        )
        for entry in withdrawn
        for other in others
        if _replaces(other, entry)
    }


def _replaces(entry: CashEntry, withdrawn: CashEntry) -> bool:
    """Check whether `entry` corrects `withdrawn`, or was typed into an empty form instead."""
    if entry.pk == derive_correction_id(withdrawn):
        return True
    is_later = withdrawn.withdrawn_at is not None and entry.recorded_at >= withdrawn.withdrawn_at
    return is_later and entry.withdrawn_at is None and is_same_entry(entry, withdrawn)


def _normalize(voucher: str) -> str:
    return "".join(unicodedata.normalize("NFKC", voucher).casefold().split())
