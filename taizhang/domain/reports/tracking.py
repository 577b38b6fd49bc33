"""Name the tables of this app whose rows `taizhang verify` compares with their digests."""

from taizhang.core.tracking import track
from taizhang.domain.reports import models
from taizhang.kernel.errors import _

track(_("report"), models.Report, models.ReportFile, models.ReportStep, models.KeyItem)
track(_("report"), models.AnnualReturn, models.Template)
