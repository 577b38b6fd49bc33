"""The place on a member's page to which modules add what is still to be done for that member."""

from taizhang.domain.orgs.models import Membership
from taizhang.web.additions import Slot

member_page: Slot[Membership] = Slot()
