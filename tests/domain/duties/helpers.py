"""Constants and steps that several test files share."""

import copy
from datetime import date, timedelta

from taizhang.domain.duties.actions.packs import publish_pack
from taizhang.domain.duties.actions.workdays import set_workdays
from taizhang.domain.duties.packfile.pack import build_pack, load_pack_file
from taizhang.domain.orgs.calendar import DayEntry
from taizhang.packs import DEFAULT
from tests.support.factories import duties

BRANCH = {
    "category": "A",
    "level": "S",
    "kind": "branch",
    "formal_members": 21,
    "probationary_members": 1,
    "members": 22,
    "voters": 21,
    "has_committee": True,
    "committee_members": 3,
    "group_count": 2,
    "leading_cadres": 1,
    "term_ends_within_year": False,
    "floating_members": 0,
    "exempt_members": 0,
    "year": 2018,
}
FIXED = date(2018, 5, 16)
BEFORE = duties.actor(at=duties.MOMENT - timedelta(days=12))  # on 8 May


def publish_moving(rule: str = "next") -> None:
    """The default pack, its activity day moved to a working day."""
    content = copy.deepcopy(dict(load_pack_file(DEFAULT).content))
    theme = next(each for each in content["institutions"] if each["code"] == "L05")
    theme["rhythm"]["workday"] = rule
    publish_pack(pack_file=build_pack(content), by=duties.actor())


def free(day: date = FIXED, by=BEFORE):
    return set_workdays(entries=[DayEntry(day, False, "临时放假")], because="调整", source="通知", by=by)
