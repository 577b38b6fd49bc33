"""Name the tables of this app whose rows `taizhang verify` compares with their digests."""

from taizhang.core.tracking import track
from taizhang.domain.inspections import models
from taizhang.kernel.errors import _

track(_("inspection plan"), models.Plan, models.Widening, models.Round, models.Inspector)
track(_("visit"), models.Visit, models.Assignment, models.Cancellation, models.Conclusion)
track(_("visit"), models.Observation, models.Picture, models.Recount)
track(_("draw"), models.Draw, models.DrawResult, models.Omission)
track(_("finding"), models.Finding, models.Rectification, models.Progress, models.Recheck, models.Letter)
track(_("supervision group"), models.SupervisionGroup, models.Coverage, models.Charge)
