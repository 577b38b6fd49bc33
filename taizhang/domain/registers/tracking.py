"""Name the tables of this app whose rows `taizhang verify` compares with their digests."""

from taizhang.core.tracking import track
from taizhang.domain.registers import models
from taizhang.kernel.errors import _

ENTRY = ("entry__register_code", "entry__year", "entry__serial")

track(_("register definition"), models.Register, named_by=("code", "version"))
track(_("register entry"), models.Entry, named_by=("register_code", "year", "serial"))
track(_("correction"), models.Correction, named_by=ENTRY)
track(_("step"), models.StepTaken, models.Deadline, named_by=(*ENTRY, "step"))
track(_("file"), models.StepTaken.files.through)
track(_("log row"), models.LogRow, named_by=(*ENTRY, "log", "on"))
track(_("time of participation"), models.Participation, named_by=[f"row__{name}" for name in (*ENTRY, "on")])
track(_("certificate"), models.Certificate, named_by=("register_code", "until"))
