"""Set how many people an office plans to admit."""

from typing import Any

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.domain.orgs.models import Organization
from taizhang.domain.registers.models import AdmissionPlan, Register


@action
def set_admission_plan(*, register: Register, office: Organization, number: int | None, by: Actor) -> None:
    """Set how many people `office` plans to admit this year. None deletes the plan, which differs from zero."""
    key: dict[str, Any] = {"register_code": register.code, "organization": office, "year": by.on.year}
    plans = AdmissionPlan.objects.filter(**key)
    if plans.values_list("number", flat=True).first() == number:
        return
    if number is None:
        plans.delete()
    else:
        AdmissionPlan.objects.update_or_create(**key, defaults={"number": number})
    # Each office has its own plan in the register.
    note(Note("registers.plan", register, by, office.pk, details={"year": by.on.year, "number": number}, rests_on=()))
