"""Read admission cases and transfers from their tables, for events to choose from and for checks to compare."""

from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from taizhang.domain.registers.models import Entry, StepTaken

ADMISSION = "joining-the-party"
TRANSFERS = "transfers"
CLOSING_STEPS = {"archived", "withdrawn", "refused", "cancelled", "received", "arrived", "expired"}


@dataclass
class Case:
    """An entry, with the days of the steps that count and the code of the one that waits."""

    pk: UUID
    person_id: UUID | None
    branch: str
    branch_then: str  # when its last step was entered
    values: dict[str, Any]
    steps: dict[str, date]
    waiting: str
    ending: str

    @property
    def is_open(self) -> bool:
        return not self.ending and CLOSING_STEPS.isdisjoint(self.steps)

    @property
    def path(self) -> str:
        return f"registers/entries/{self.pk}"

    def find_step(self, code: str) -> StepTaken:
        return StepTaken.objects.get(entry=self.pk, step=code, removed_at=None, proposes="")


def read_cases(register: str) -> list[Case]:
    entries = Entry.objects.filter(register_code=register, removed_at=None)
    return [
        _read_case(entry) for entry in entries.select_related("organization").prefetch_related("steps_taken", "moves")
    ]


def _read_case(entry: Entry) -> Case:
    steps = [step for step in entry.steps_taken.all() if step.removed_at is None and not step.proposes]
    later = [move for move in entry.moves.all() if all(step.at < move.at or step.on < move.on for step in steps)]
    return Case(
        pk=entry.pk,
        person_id=UUID(entry.values["member"]) if "member" in entry.values else entry.person_id,
        branch=entry.organization.code,
        branch_then=(later[0].left if later else entry.organization).code,
        values=entry.values,
        steps={step.step: step.on for step in steps if step.confirmed},
        waiting=next((step.step for step in steps if not step.confirmed), ""),
        ending=entry.ending,
    )
