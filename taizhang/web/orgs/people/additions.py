"""The places on the pages about members to which modules add lines."""

from taizhang.domain.orgs.models import Membership, Placement
from taizhang.web.additions import Slot

member_page: Slot[Membership] = Slot()  # what is still to be done for a member
learning_page: Slot[Placement] = Slot()  # the courses and exams that are under way
