"""Say what is doubtful about a record, what its reviewer answered, and what follows for its duties."""

from typing import NamedTuple

from django.utils.translation import gettext

from taizhang.domain.duties.packs import PackRules
from taizhang.domain.records.doubts import (
    GAPS,
    UnshownKinds,
    describe_answer,
    describe_doubts,
    explain_withheld_score,
    find_stored_doubts,
    find_stored_unshown_kinds,
    list_approved_doubts,
    list_consequences,
)
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import Refused
from taizhang.kernel.workflow import State
from taizhang.web.records.form_page import institution_names


class DoubtDetail(NamedTuple):
    """The doubts about one record, as its pages show them."""

    sentence: str
    answer: str = ""  # of an approved record
    consequences: tuple[Refused, ...] = ()  # of one that is not approved yet
    strangers: str = ""  # the kinds that cannot be combined; after approval, those that were left out
    has_gaps: bool = False  # of an approved record that lacks its content or amount
    unshown: UnshownKinds = UnshownKinds()  # of one that is not approved yet

    @property
    def withheld_score(self) -> str:
        """What the branch is told if a duty is in doubt."""
        return explain_withheld_score()


def build_doubt_detail(activity: Activity, pack: PackRules | None) -> DoubtDetail | None:
    """Describe the doubts about a record that was loaded `with_parts()`; None if there are none."""
    if activity.doubts:
        declined = gettext(", ").join(institution_names(pack, activity.declined_institutions))
        sentence = describe_doubts(list_approved_doubts(activity))
        return DoubtDetail(sentence, describe_answer(activity), (), declined, not GAPS.isdisjoint(activity.doubts))
    if pack is None or activity.submission.state not in (State.SUBMITTED, State.RETURNED):
        return None
    doubts = find_stored_doubts([activity], lambda _day: pack)[activity.pk]
    if not doubts:
        return None
    unshown = find_stored_unshown_kinds(activity, [doubt.code for doubt in doubts], pack)
    strangers = gettext(", ").join(institution_names(pack, unshown.strangers))
    return DoubtDetail(describe_doubts(doubts), "", tuple(list_consequences(unshown, pack)), strangers, unshown=unshown)
