"""The names under which the numbers of fields are cited. They name the sheets of exports, so they must not change."""

from taizhang.domain.reports.fields.scope import FieldGroup

# By the code of a term, where the name is not that of its group followed by that of its part.
NAMES = {
    "gatherings.held": "开展活动",
    "gatherings.present": "到会人次",
    "gatherings.attendance": "到会率",
    "visits.made": "督导",
    "visits.organizations": "督导：覆盖组织",
    "visits.regular": "督导：定期督查",
    "visits.random": "督导：随机抽查",
    "visits.unannounced": "督导：走访暗查",
    "findings.found": "发现问题",
    "findings.closed": "发现问题：已整改销号",
    "findings.open": "发现问题：正在整改",
    "findings.overdue": "发现问题：超期未销号",
    "members": "党员",
    "members+formal": "正式党员",
    "members+probationary": "预备党员",
    "study.expected": "有学时要求的党员",
    "study.met": "达到学时要求的党员",
    "study.rate": "学时达标率",
    "study.trained": "参加培训班的党员",
}


def name_number(group: FieldGroup, part: str) -> str:
    """Return the name of one number of a group that has a single line."""
    return NAMES.get(group.terms[part], f"{group.zh}：{group.parts[part][0]}")
