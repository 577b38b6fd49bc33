"""The database models of registers.

Begin with `Register`, a published definition, in `versions.py`, then `Entry`, `StepTaken` and `LogRow` in `entries.py`.
`turns.py` stores the tasks that entries wait for, and their outlooks.

Other packages import the names in `__all__` from here, and a few others from `entries.py`, `meetings.py`, `moves.py`
and `turns.py`.
"""

from taizhang.domain.registers.models.admissions import AdmissionPlan, UncertainMatch
from taizhang.domain.registers.models.entries import (
    Certificate,
    Correction,
    DatedRowQuerySet,
    Entry,
    EntryColumns,
    EntryQuerySet,
    Layout,
    LogRow,
    LogRowQuerySet,
    Participation,
    PlacedEntry,
    StepTaken,
    find_steps_until,
    has_ended,
    is_left_behind,
    read_period_year,
)
from taizhang.domain.registers.models.meetings import StepMeeting
from taizhang.domain.registers.models.moves import EntryMove, MoveCause
from taizhang.domain.registers.models.turns import Deadline, StoredOutlook, Turn, TurnKind
from taizhang.domain.registers.models.versions import Register, RegisterQuerySet, Rollover, RolloverOutcome

__all__ = [
    "AdmissionPlan",
    "Certificate",
    "Correction",
    "DatedRowQuerySet",
    "Deadline",
    "Entry",
    "EntryColumns",
    "EntryMove",
    "EntryQuerySet",
    "Layout",
    "LogRow",
    "LogRowQuerySet",
    "MoveCause",
    "Participation",
    "PlacedEntry",
    "Register",
    "RegisterQuerySet",
    "Rollover",
    "RolloverOutcome",
    "StepMeeting",
    "StepTaken",
    "StoredOutlook",
    "Turn",
    "TurnKind",
    "UncertainMatch",
    "find_steps_until",
    "has_ended",
    "is_left_behind",
    "read_period_year",
]
