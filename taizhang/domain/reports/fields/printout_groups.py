"""The groups of placeholders that printouts can use, with their names in both languages."""

from taizhang.domain.reports.fields.printouts import (
    build_gathering_group,
    read_absences,
    read_account,
    read_ballots,
    read_decisions,
    read_held_activities,
    read_meeting,
    read_member,
    read_member_points,
    read_members,
    read_minutes,
    read_point_entries,
    read_topics,
)
from taizhang.domain.reports.fields.scope import DocumentSubject, FieldGroup, build_counted_group

MINUTES_FIELDS = {
    "meeting": build_gathering_group(
        "会议",
        "gathering",
        {
            "title": ("名称", "title"),
            "kinds": ("组织生活类别", "institutions"),
            "day": ("日期", "day"),
            "time": ("时间", "time"),
            "place": ("地点", "place"),
            "chair": ("主持人", "chair"),
            "opening": ("召开情况", "who held it and where, as far as recorded"),
            "recorder": ("记录人", "recorder"),
            "expected": ("应到", "expected"),
            "present": ("实到", "present"),
            "people": ("人员情况", "who was there, in a sentence"),
        },
        read_meeting,
        many=False,
    ),
    "absences": build_gathering_group(
        "未到会", "absences", {"name": ("姓名", "name"), "reason": ("原因", "reason")}, read_absences
    ),
    "topics": build_gathering_group("议题", "topics", {"text": ("内容", "text")}, read_topics),
    "minutes": build_gathering_group("会议记录", "minutes", {"line": ("段落", "paragraph")}, read_minutes),
    "ballots": build_gathering_group(
        "表决",
        "votes",
        {
            "question": ("事项", "question"),
            "how": ("方式", "how"),
            "yes": ("赞成", "yes"),
            "no": ("反对", "no"),
            "abstain": ("弃权", "abstentions"),
            "result": ("结果", "result"),
        },
        read_ballots,
    ),
    "decisions": build_gathering_group(
        "议定事项",
        "decisions",
        {"text": ("内容", "text"), "owner": ("责任人", "owner"), "due": ("完成时限", "due")},
        read_decisions,
    ),
}
ROSTER_FIELDS = {
    "membership": build_counted_group(
        "党员人数",
        "number of members",
        {"all": ("合计", "all"), "formal": ("正式党员", "formal"), "probationary": ("预备党员", "probationary")},
        "members+{}",
        all="members",
    ),
    "members": FieldGroup(
        "党员名单",
        "members",
        {
            "number": ("序号", "number"),
            "name": ("姓名", "name"),
            "sex": ("性别", "sex"),
            "standing": ("类别", "standing"),
            "joined": ("入党日期", "joined"),
        },
        read_members,
        many=True,
        of=DocumentSubject.ORGANIZATION,
    ),
    "book": FieldGroup(
        "组织生活记录",
        "gatherings of the organisation",
        {
            "day": ("日期", "day"),
            "kinds": ("类别", "institutions"),
            "title": ("内容", "title"),
            "present": ("到会/应到", "present of expected"),
        },
        read_held_activities,
        many=True,
        of=DocumentSubject.ORGANIZATION,
    ),
    "account": FieldGroup(
        "本组织积分",
        "organisation's points",
        {"points": ("合计", "total"), "calculation": ("计算说明", "why the total differs from the sum of the entries")},
        read_account,
        of=DocumentSubject.ORGANIZATION,
    ),
    "entries": FieldGroup(
        "本组织积分明细",
        "entries of the organisation",
        {
            "day": ("日期", "day"),
            "rule": ("计分项", "rule"),
            "amount": ("分值", "points"),
            "because": ("说明", "reason"),
        },
        read_point_entries,
        many=True,
        of=DocumentSubject.ORGANIZATION,
    ),
}
MEMBER_FIELDS = {
    "member": FieldGroup(
        "党员",
        "member",
        {
            "name": ("姓名", "name"),
            "joined": ("入党日期", "joined"),
            "points": ("积分", "points"),
            "calculation": ("计算说明", "why the total differs from the sum of the entries"),
            "points_name": ("积分名称", "name of the points"),
            "points_note": ("积分说明", "note on the points"),
        },
        read_member,
        of=DocumentSubject.MEMBER,
    ),
    "points": FieldGroup(
        "积分明细",
        "points",
        {
            "day": ("日期", "day"),
            "rule": ("计分项", "rule"),
            "amount": ("分值", "points"),
            "because": ("说明", "reason"),
        },
        read_member_points,
        many=True,
        of=DocumentSubject.MEMBER,
    ),
}
