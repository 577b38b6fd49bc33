"""Fill the fields of forms from known facts."""

import re
import unicodedata
from collections.abc import Callable, Iterable, Mapping
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Count, Sum
from django.utils.translation import gettext_lazy as _

from taizhang.domain.burden.known_fact import KnownFact
from taizhang.domain.duties.measures import find_duties_to_date
from taizhang.domain.duties.seals import find_known_day
from taizhang.domain.orgs.facts import get_organization_facts
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Organization, Post
from taizhang.domain.orgs.past_places import find_nearest_place
from taizhang.domain.points.balances import organization_balance
from taizhang.domain.records.measures import THEME_DAY
from taizhang.domain.records.queries import find_gatherings
from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period

# Labels that mean the same; the first of each line is the normal form. Labels are compared after `_bare`.
SYNONYMS = (
    (
        "党员",
        "党员总",
        "党员合计",
        "现有党员",
        "党员队伍规模",
        "在册党员",
        "members",
        "numberofmembers",
        "partymembers",
    ),
    ("正式党员", "正式党员总", "formalmembers"),
    ("预备党员", "预备党员总", "probationarymembers"),
    ("流动党员", "流动党员总", "外出流动党员", "floatingmembers"),
    ("党小组", "党小组总", "groups", "partygroups"),
    ("支委", "支委会成员", "支部委员", "委员", "committeemembers"),
    ("书记", "书记姓名", "支部书记", "支部书记姓名", "党组织书记", "secretary", "nameofthesecretary"),
    ("联系人", "联系人姓名", "contact", "contactperson"),
    ("联系电话", "电话", "联系方式", "办公电话", "电话号码", "telephone", "phone"),
    ("活动场所", "活动地点", "活动阵地", "党员活动室", "meetingplace"),
    ("单位", "所在单位", "依托单位", "unit"),
    ("成立日期", "成立时间", "建立时间", "foundedon"),
    ("换届日期", "换届时间", "上次换届时间", "选举日期", "elected", "lastelection"),
    ("党组织代码", "组织代码", "组织编码", "code"),
    ("活动次", "开展活动次", "组织生活次", "活动场次", "gatherings", "numberofgatherings"),
    ("参加人次", "参与人次", "到会人次", "参加活动人次", "attendances"),
    ("到会率", "出勤率", "参会率", "attendancerate"),
    ("主题党日次", "开展主题党日次", "主题党日活动次", "themedays"),
    ("积分", "组织积分", "累计积分", "points"),
    ("应完成任务", "应办事项", "dutiesowed"),
    ("已完成任务", "已办事项", "dutiesmet"),
)
_PLAIN = {word: group[0] for group in SYNONYMS for word in group}
_MARKS = re.compile(r"[\W_]+")
# Text in brackets narrows the question: 党员数（女） is not 党员数. Only units and format hints change nothing.
_UNITS = ("人", "名", "位", "个", "次", "场", "场次", "人次", "项", "件", "份", "家", "元", "万元", "小时", "分钟", "%")
_WRITING = ("必填", "选填", "可选", "数字", "全称", "姓名", "手机", "座机")
_ASIDE = re.compile(rf"[（(【\[](?:单位[:：]?)?(?:{'|'.join(_UNITS + _WRITING)})?[）)】\]]")
_BEFORE = re.compile(r"^(本|我|所在)?(支部|党组织|单位|社区|年度|季度|月|年)?(现有|目前|截至目前|当前|共有|全部)?")
_AFTER = re.compile(r"(的)?(总)?(人数|个数|次数|场数|数量|数目|名数|数|情况|名称)$")
_NUMBER_OF = re.compile(r"^(total|current|the)?(numberof|countof|amountof)?(the)?")
Values = Mapping[str, Any]
_COLUMNS = ("contact_name", "contact_phone", "meeting_place", "unit_name", "founded_on", "code")


_ALL = (
    KnownFact("members", "党员", _("Members"), "people"),
    KnownFact("formal_members", "正式党员", _("Formal members"), "people"),
    KnownFact("probationary_members", "预备党员", _("Probationary members"), "people"),
    KnownFact("floating_members", "流动党员", _("Floating members"), "people"),
    KnownFact("group_count", "党小组", _("Party groups"), "organization"),
    KnownFact("committee_members", "支委", _("Committee members"), "organization"),
    KnownFact("secretary", "书记", _("Secretary"), "organization"),
    KnownFact("contact_name", "联系人", _("Contact person"), "organization"),
    KnownFact("contact_phone", "联系电话", _("Office telephone number"), "organization"),
    KnownFact("meeting_place", "活动场所", _("Meeting place"), "organization"),
    KnownFact("unit_name", "单位", _("Unit"), "organization"),
    KnownFact("founded_on", "成立日期", _("Founded on"), "organization"),
    KnownFact("elected_on", "换届日期", _("Last election"), "organization"),
    KnownFact("code", "党组织代码", _("Code of the organisation"), "organization"),
    KnownFact("gatherings", "活动次", _("Gatherings in this period"), "records"),
    KnownFact("attendances", "参加人次", _("Attendances in this period"), "records"),
    KnownFact("attendance_rate", "到会率", _("Attendance rate in this period"), "records"),
    KnownFact("theme_days", "主题党日次", _("Theme days in this period"), "records"),
    KnownFact("duties_owed", "应完成任务", _("Duties due in this period"), "duties"),
    KnownFact("duties_met", "已完成任务", _("Duties completed in this period"), "duties"),
    KnownFact("points", "积分", _("Points this year"), "points"),
)
KNOWN_FACTS: Mapping[str, KnownFact] = {fact.code: fact for fact in _ALL}
_BY_MEANING = {fact.meaning: fact for fact in _ALL}


def normalize_label(label: str) -> str:
    """Return the normal form of a label; equal for labels that ask the same."""
    bare = _strip_marks(label)
    if bare in _PLAIN:
        return _PLAIN[bare]
    shorter = _NUMBER_OF.sub("", bare) if bare.isascii() else _strip_context(bare)
    return _PLAIN.get(shorter, shorter or bare)


def find_fact(label: str) -> KnownFact | None:
    """Return the known fact that a label asks for, if there is one."""
    return _BY_MEANING.get(normalize_label(label))


def load_known_values(codes: Iterable[str], organization_id: UUID, period: Period, on: date) -> dict[str, Any]:
    """Load the known values of one organisation by code, as text or number; None where nothing is known."""
    loaders: tuple[tuple[set[str], Callable[[UUID, Period, date], Values]], ...] = (
        (
            {"members", "formal_members", "probationary_members", "floating_members"}
            | {"group_count", "committee_members", "elected_on"},
            _load_member_values,
        ),
        (set(_COLUMNS), _load_organization_values),
        ({"secretary"}, _load_post_values),
        ({"gatherings", "attendances", "attendance_rate", "theme_days"}, _load_record_values),
        ({"duties_owed", "duties_met"}, _load_duty_values),
        ({"points"}, _load_point_values),
    )
    requested = set(codes)
    found: dict[str, Any] = {}
    for some, read in loaders:
        if requested & some:
            found.update(read(organization_id, period, on))
    return {code: _to_json_value(found.get(code)) for code in requested}


def _strip_marks(label: str) -> str:
    """Without marks, brackets, spaces, widths and case."""
    text = unicodedata.normalize("NFKC", label).lower()
    return _MARKS.sub("", _ASIDE.sub("", text)) or _MARKS.sub("", text)


def _strip_context(bare: str) -> str:
    """Remove the context around what is meant: 本支部现有党员总数 asks for 党员."""
    trimmed = _AFTER.sub(lambda found: "次" if found[3] in ("次数", "场数") else "", bare)
    shorter = _BEFORE.sub("", trimmed)
    return shorter or trimmed or bare


def _load_member_values(organization_id: UUID, period: Period, on: date) -> Values:
    facts = get_organization_facts([organization_id], on).get(organization_id)
    return facts.values() if facts else {}


def _load_organization_values(organization_id: UUID, period: Period, on: date) -> Values:
    return Organization.objects.filter(pk=organization_id).values(*_COLUMNS).first() or {}


def _load_post_values(organization_id: UUID, period: Period, on: date) -> Values:
    posts = Post.objects.on(on).filter(organization_id=organization_id, kind=PostKind.SECRETARY)
    return {"secretary": posts.values_list("person__name", flat=True).first()}


def _load_record_values(organization_id: UUID, period: Period, on: date) -> Values:
    path = find_nearest_place(organization_id, min(period.last, on)).path
    rows = find_gatherings(period, find_known_day(path, period, on)).filter(organization_id=organization_id)
    totals = rows.aggregate(count=Count("id"), came=Sum("attended"), present=Sum("present"), expected=Sum("expected"))
    rate = Measure(totals["present"], totals["expected"]).percent("zh") if totals["expected"] else None
    theme_days = rows.of_institution(THEME_DAY).count()
    counts = {"gatherings": totals["count"], "attendances": totals["came"] or 0, "theme_days": theme_days}
    return {**counts, "attendance_rate": rate}


def _load_duty_values(organization_id: UUID, period: Period, on: date) -> Values:
    path = find_nearest_place(organization_id, min(period.last, on)).path
    known_on = find_known_day(path, period, on)
    rows = find_duties_to_date(path, period, on=known_on).filter(organization_id=organization_id)
    return {"duties_owed": rows.count(), "duties_met": rows.met(known_on).count()}


def _load_point_values(organization_id: UUID, period: Period, on: date) -> Values:
    return {"points": organization_balance(organization_id, on.year).total}


def _to_json_value(value: Any) -> Any:
    """Convert a value for storage with an answer: a number or a text; None if unknown."""
    if isinstance(value, date):
        return value.isoformat()
    if value is None or value == "":
        return None
    return value if isinstance(value, int) and not isinstance(value, bool) else str(value)
