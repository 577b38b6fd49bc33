"""Name the grounds on which an entry is closed without a step."""

from taizhang.domain.orgs.models.person import Ending
from taizhang.kernel.errors import N_

ENDED = "-ended"  # in place of the last step of such an entry
ENDED_LABEL = N_("Closed early")
DUPLICATE = "duplicate"
ELSEWHERE = "elsewhere"
GROUNDS: dict[str, str] = {
    Ending.MOVED_OUT: N_("Moved out of the district"),
    Ending.DIED: N_("The person has died"),
    Ending.LEFT_PARTY: N_("No longer in the Party"),
    Ending.SUSPENDED: N_("The membership is suspended"),
    Ending.UNSTATED: N_("No longer on the roster"),
    ELSEWHERE: N_("The member went to another branch"),
    DUPLICATE: N_("Continued in another entry of the same person"),
}
