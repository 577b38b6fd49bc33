"""Name the tables of this app whose rows `taizhang verify` compares with their digests."""

from taizhang.core.tracking import track
from taizhang.kernel.errors import _
from taizhang.modules.experts import models

track(_("consultation"), models.Expert, models.Consultation, models.Consultation.records.through)
track(_("consultation"), models.Diagnosis, models.Prescription, models.FollowUp)
track(_("consultation"), models.Conference, models.Conference.consultations.through)
