"""The placeholders that the Word forms of all registers share: those of the entry and of its people."""

from datetime import date

from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.models.person import Ending, Sex, Standing
from taizhang.domain.orgs.people.details import PLAIN_DETAILS
from taizhang.domain.reports.typesetting.document import format_day
from taizhang.kernel.periods import full_years
from taizhang.kernel.tables.values import KnownDay

ENTRY_PARTS = {
    "number": "台账.编号",
    "opened": "台账.登记日期",
    "office": "单位.全称",
    "short": "单位.简称",
    "on": "填表.日期",
    "above": "上级单位.全称",
    "top": "最上级单位.全称",
}
STEP_PARTS = {"day": "日期", "note": "说明", "by": "经办人", "keeper": "所在单位"}
REVIEW_PARTS = {"confirmer": "确认人", "office": "确认单位", "confirmed": "确认日期"}
DEADLINE_PARTS = {"due": "期限"}
MEETING_PARTS = {"meeting": "会议名称", "expected": "应到人数", "present": "实到人数"}
VOTE_PARTS = {
    "question": "表决事项",
    "yes": "赞成票数",
    "no": "反对票数",
    "abstain": "弃权票数",
    "vote": "表决情况",
}
LETTER_PARTS = {
    "number": "介绍信.编号",
    "addressee": "介绍信.抬头",
    "sender": "介绍信.原党组织",
    "committee": "介绍信.原基层党委",
    "days": "介绍信.有效天数",
    "until": "介绍信.有效期至",
    "dues": "介绍信.党费交至",
}
REQUEST_PARTS = {"matter": "请示.事由", "committee": "请示.批复党委", "posts": "请示.免职事项"}
OFFICES_ABOVE = frozenset({"above", "top"})
PROCEDURE_PARTS = frozenset({"by", "keeper", *REVIEW_PARTS, *DEADLINE_PARTS, *MEETING_PARTS, *VOTE_PARTS})
# Stored forms name a date without the suffix "_on", such as "joined".
DETAIL_PARTS = {name.removesuffix("_on"): detail for name, detail in PLAIN_DETAILS.items()}
PERSON_PARTS = {
    "name": "姓名",
    "sex": "性别",
    "born": "出生日期",
    "birth_month": "出生年月",
    "age": "年龄",
    **{part: detail.heading for part, detail in DETAIL_PARTS.items()},
    "confirmed": "转正日期",
    "standing": "人员类别",
    "id_number": "身份证号码",
    "phone": "联系电话",
}
APPLICANT = "本人"  # The label of the entry's applicant.


def read_person(person: Person, membership: Membership | None, on: date) -> dict[str, str]:
    """Return a person's details for a register's Word form as of `on`, with ID and phone numbers masked.

    `membership` is the latest one that had begun by then.
    """
    return {
        "name": person.name,
        "sex": person.get_sex_display() if person.sex in (Sex.MALE, Sex.FEMALE) else "",
        "born": _format_value(person.born, on),
        "birth_month": format_day(KnownDay(person.born_on, month_only=True)) if person.born_on else "",
        "age": str(full_years(person.born_on, on)) if person.born_on else "",
        "confirmed": _format_value(person.confirmed, on),
        "standing": _read_standing(membership, on) if membership else "",
        "id_number": person.id_masked,
        "phone": person.phone_masked,
        **{part: _format_value(detail.read(person), on) for part, detail in DETAIL_PARTS.items()},
    }


def _format_value(value: str | KnownDay | None, on: date) -> str:
    """Format a person's detail for a form. A date after `on` gives ""."""
    if isinstance(value, KnownDay):
        return format_day(value) if value.day <= on else ""
    return value or ""


def _read_standing(membership: Membership, on: date) -> str:
    """Return the label "formal" or "probationary" for a member, or "" for a former member who did not move out."""
    has_moved_out = membership.ending == Ending.MOVED_OUT and not membership.later_ending
    return Standing(membership.standing).label if membership.holds(on) or has_moved_out else ""
