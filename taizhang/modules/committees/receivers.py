"""Signal receivers that number committee meetings."""

from collections.abc import Sequence
from typing import Any

from django.dispatch import receiver

from taizhang.core.actor import Actor
from taizhang.domain.registers.models import Correction, Entry
from taizhang.domain.registers.signals import entries_changed, entries_corrected, entry_restored
from taizhang.modules.committees.actions import number_meetings
from taizhang.modules.committees.queries import REGISTER, SERIES


@receiver(entries_changed, dispatch_uid="taizhang.numbers-of-changed-meetings")
def number_changed(*, entries: Sequence[Entry], by: Actor, **_more: Any) -> None:
    """Assign serial numbers to the committee meetings among the register entries that were added or changed."""
    _number(entries, by)


@receiver(entries_corrected, dispatch_uid="taizhang.numbers-of-corrected-meetings")
def number_corrected(*, corrections: Sequence[Correction], by: Actor, **_more: Any) -> None:
    """Assign new serial numbers to the committee meetings that a correction moved to another series."""
    _number([correction.entry for correction in corrections if SERIES in correction.fields], by)


@receiver(entry_restored, dispatch_uid="taizhang.number-of-restored-meeting")
def number_restored(*, entry: Entry, by: Actor, **_more: Any) -> None:
    """Number a restored meeting again, because another may have taken its number in the meantime."""
    _number([entry], by)


def _number(entries: Sequence[Entry], by: Actor) -> None:
    if meetings := [entry for entry in entries if entry.register_code == REGISTER]:
        number_meetings(meetings=meetings, by=by)
