"""Name the tables of this app whose rows `taizhang verify` compares with their digests."""

from taizhang.core.tracking import track
from taizhang.domain.orgs import models
from taizhang.kernel.errors import _

track(_("organisation"), models.Organization, named_by=("code",))
track(_("organisation"), models.Placement, models.Office, models.Group, named_by=("organization__code", "starts_on"))
track(_("person"), models.Person, models.Exemption)
track(_("membership"), models.Membership, named_by=("organization__code",))
track(_("post held"), models.Post, named_by=("organization__code", "kind"))
track(_("holiday calendar"), models.CalendarDay, models.CalendarChange)
