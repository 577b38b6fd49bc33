"""The states of a report, and the moves between them."""

from enum import StrEnum

from taizhang.kernel.errors import N_


class ReportState(StrEnum):
    DRAFT = N_("draft")
    CHECKED = N_("checked")
    SIGNED = N_("signed")
    ISSUED = N_("issued")
    RECALLED = N_("recalled")


class ReportMove(StrEnum):
    """A transition in the workflow of a report."""

    CHECK = N_("check")
    RETURN = N_("return")
    SIGN = N_("sign")
    ISSUE = N_("issue")
    RECALL = N_("recall")
