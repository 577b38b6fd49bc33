"""Name the tables of this app whose rows `taizhang verify` compares with their digests."""

from taizhang.core.tracking import track
from taizhang.domain.assessments import models
from taizhang.kernel.errors import _

track(_("assessment"), models.Assessment, models.Mark, models.Objection, models.Override, models.Use)
track(_("review meeting"), models.ReviewMeeting, models.ReviewReport)
