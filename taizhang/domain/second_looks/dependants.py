"""Declare the corrections that the undoings of earlier versions left behind."""

from taizhang.core.stored_faults import Leftover, declare_leftover
from taizhang.domain.second_looks.kept_corrections import KEPT_CORRECTIONS, find_kept_corrections
from taizhang.kernel.errors import N_

declare_leftover(
    Leftover(
        code=KEPT_CORRECTIONS,
        find=find_kept_corrections,
        fault=N_(
            "The verdict that accepted a correction of this record was revoked, but the record kept the new values. "
            "Accept the list again, or have the record corrected."
        ),
        address=lambda correction: f"/records/{correction.activity_id}/",
        label=lambda correction: correction.activity.title,
    )
)
