"""The record form's question whether a gathering is the one that was planned for another day."""

from dataclasses import dataclass
from typing import Self

from taizhang.domain.records.models import GatheringPlan
from taizhang.domain.records.planning import find_moved_plans
from taizhang.web.records.calendar.plans import PlanSummary
from taizhang.web.records.form_page import FormPage

INPUT = "planned"
ANOTHER = "another"  # The answer that the gathering is none of the planned ones.


@dataclass(frozen=True, slots=True)
class PlanQuestion:
    """The plans that a new record may carry out, and the form's answer: the id of one of them, or `ANOTHER`."""

    plans: list[GatheringPlan]
    answer: str

    @classmethod
    def of(cls, sheet: FormPage) -> Self:
        """Build the question for a submitted form. It has no plans if there is nothing to ask."""
        plans = find_moved_plans(sheet.entry) if sheet.entry and not sheet.revises else []
        return cls(plans, sheet.typed.text(INPUT))

    @property
    def summaries(self) -> list[PlanSummary]:
        return [PlanSummary.of(plan) for plan in self.plans]

    @property
    def chosen(self) -> GatheringPlan | None:
        """The plan that the record carries out according to the answer."""
        return next((plan for plan in self.plans if str(plan.pk) == self.answer), None)

    @property
    def is_open(self) -> bool:
        return bool(self.plans) and self.chosen is None and self.answer != ANOTHER
