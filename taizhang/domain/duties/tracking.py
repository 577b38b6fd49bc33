"""Name the tables of this app whose rows `taizhang verify` compares with their digests."""

from taizhang.core.tracking import track
from taizhang.domain.duties import models
from taizhang.domain.duties.explanations import DutySubmission
from taizhang.kernel.errors import _

track(_("rule pack"), models.Pack, models.ProgrammeItem, models.Standard)
track(_("duty"), models.Duty, named_by=("organization__code", "institution", "occurrence"))
track(_("duty"), models.Waiver, models.Explanation, models.Seal, DutySubmission)
