"""Declare the duties that the undoings of earlier versions left behind."""

from taizhang.core.stored_faults import Leftover, declare_leftover
from taizhang.domain.records.kept_duties import KEPT_DUTIES, find_counted_duties
from taizhang.kernel.errors import N_

declare_leftover(
    Leftover(
        code=KEPT_DUTIES,
        find=find_counted_duties,
        fault=N_(
            "Only an import that was undone required these duties. They are deleted the night after their period is "
            "unlocked, or their waiver is refused."
        ),
        address=lambda duty: f"/duties/{duty.pk}/",
        label=lambda duty: f"{duty.organization_name} · {duty.standard}",
    )
)
