"""Receive signals: let letters of transfer follow every change of their entries."""

from collections.abc import Sequence
from typing import Any

from django.dispatch import receiver

from taizhang.core.actor import Actor
from taizhang.domain.procedures.transfers.actions.letters import follow_letters
from taizhang.domain.registers.models import Correction, Entry
from taizhang.domain.registers.signals import entries_changed, entries_corrected


@receiver(entries_changed, dispatch_uid="taizhang.letters-of-changed-entries")
def follow_changed_entries(entries: Sequence[Entry], by: Actor, **_signal: Any) -> None:
    """Follow letters that were issued, answered or withdrawn."""
    follow_letters(entries, by)


@receiver(entries_corrected, dispatch_uid="taizhang.letters-of-corrected-entries")
def follow_corrected_entries(corrections: Sequence[Correction], by: Actor, **_signal: Any) -> None:
    """Follow letters that have another member or destination."""
    follow_letters([correction.entry for correction in corrections], by)
