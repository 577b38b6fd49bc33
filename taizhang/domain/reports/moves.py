"""The workflow of a report: draft, checked, signed and issued, with moves to send it back or recall it."""

from taizhang.domain.reports.states import ReportMove, ReportState
from taizhang.kernel.workflow import Workflow

LIFE: Workflow[ReportState, ReportMove] = Workflow(
    {
        (ReportState.DRAFT, ReportMove.CHECK): ReportState.CHECKED,
        (ReportState.CHECKED, ReportMove.SIGN): ReportState.SIGNED,
        (ReportState.CHECKED, ReportMove.RETURN): ReportState.DRAFT,
        (ReportState.SIGNED, ReportMove.ISSUE): ReportState.ISSUED,
        (ReportState.SIGNED, ReportMove.RECALL): ReportState.RECALLED,
        (ReportState.ISSUED, ReportMove.RECALL): ReportState.RECALLED,
    }
)
