"""Name the tables of this app whose rows `taizhang verify` compares with their hashes."""

from taizhang.core.tracking import track
from taizhang.domain.assignments import models
from taizhang.kernel.errors import N_

track(N_("assignment"), models.Assignment, models.Recipient, models.Repetition, models.WatchedRow)
