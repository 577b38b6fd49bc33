"""The measures that a scheme may read: what each counts, what it is called, where its rows open."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date

from taizhang.domain.assessments.facts.measure_form import MeasureForm
from taizhang.domain.duties.packs import find_pack
from taizhang.kernel.scoring import Label
from taizhang.kernel.scoring.scheme import DUTIES_BELOW, REVIEWING, VISIT

_CODE = r"[a-z0-9][a-z0-9_-]*"
VISIT_MARK = VISIT  # entered by hand, or calculated from the visits of the period
SHARED_MARKS: Mapping[str, Label] = {
    VISIT_MARK: Label("实地走访评分", "visit"),
    "mark:key_tasks": Label("重点任务", "key tasks"),
    "mark:survey:members": Label("党员测评", "survey of members"),
    "mark:survey:residents": Label("群众测评", "survey of residents"),
}
REVIEW_GRADES: Mapping[str, Label] = {
    "good": Label("好", "good"),
    "fairly": Label("较好", "fairly good"),
    "fair": Label("一般", "fair"),
    "poor": Label("差", "poor"),
}
RECOUNT_MEASURES: Mapping[str, Label] = {
    "held": Label("核对：活动属实", "recount: gatherings held"),
    "attendance": Label("核对：到会属实", "recount: people found present"),
}


MEASURE_FORMS: Mapping[str, MeasureForm] = {
    "duty": MeasureForm(
        Label("职责完成", "duties met"),
        Label("应办的任务中已完成的，免做的不计", "of the duties owed, those met; waived ones leave"),
        "duties",
        re.compile(r"duty:(\*|[A-Z][A-Z0-9]{0,7})"),
    ),
    "duty_on_time": MeasureForm(
        Label("按期完成", "duties met in time"),
        Label("应办的任务中按期完成的", "of the duties owed, those met within their days of grace"),
        "duties",
        re.compile(r"duty:(\*|[A-Z][A-Z0-9]{0,7}):on_time"),
    ),
    DUTIES_BELOW: MeasureForm(
        Label("下级党组织任务完成", "duties met by the organisations below"),
        Label("下级党组织应办的任务中已完成的", "of the duties that the organisations below owe, those met"),
        "duties",
        re.compile(DUTIES_BELOW),
    ),
    REVIEWING: MeasureForm(
        Label("按时审核", "records reviewed in time"),
        Label("报送本级的记录中，一周内审核的", "of the records submitted to it, those decided within a week"),
        "records",
        re.compile(REVIEWING),
    ),
    "attendance": MeasureForm(
        Label("到会", "attendance"),
        Label("活动应到人次中的实到人次", "of those expected at gatherings, those present"),
        "records",
        re.compile(r"attendance"),
    ),
    "points": MeasureForm(
        Label("积分", "points"),
        Label("积分台账在本期的得分", "what the ledger of points comes to in the period"),
        "points",
        re.compile(r"points"),
    ),
    "mark": MeasureForm(
        Label("评分", "mark"),
        Label("有关人员按理由评定的分数", "what a person marked, with the reason"),
        "marks",
        re.compile(rf"mark:{_CODE}(:{_CODE})?"),
    ),
    "review": MeasureForm(
        Label("述职评议", "review meeting"),
        Label("述职评议会上该等次的票数", "the votes for a grade at the review meeting"),
        "review",
        re.compile(r"review:(good|fairly|fair|poor)"),
    ),
    "recount": MeasureForm(
        Label("核对", "recount"),
        Label("检查当日核对的记录中，与所报相符的", "of what records reported, what a visit found"),
        "recounts",
        re.compile(r"recount:(held|attendance)"),
    ),
}


def find_measure_form(measure: str) -> MeasureForm | None:
    """Return the family of a measure; None if there is no such measure, which a scheme then may not use."""
    return next((form for form in MEASURE_FORMS.values() if form.pattern.fullmatch(measure)), None)


def is_measure(measure: str) -> bool:
    """Check whether a scheme may read the measure."""
    return find_measure_form(measure) is not None


def name_measure(measure: str, on: date) -> Label:
    """Return a measure's name, an institution's by the pack in force on a day; its code if it has no name."""
    form = find_measure_form(measure)
    if form is None:
        return Label(measure, measure)
    if measure in SHARED_MARKS:
        return SHARED_MARKS[measure]
    word, _colon, rest = measure.partition(":")
    if word == "recount":
        return RECOUNT_MEASURES[rest]
    which = REVIEW_GRADES.get(rest) if word == "review" else _institution(rest, on) if word == "duty" else None
    if which is None:
        return form.name
    return Label(f"{which.zh}{form.name.zh}" if word == "duty" else which.zh, f"{which.en}: {form.name.en}")


def _institution(rest: str, on: date) -> Label | None:
    pack, code = find_pack(on), rest.removesuffix(":on_time")
    rule = next((institution for institution in pack.institutions if institution.code == code), None) if pack else None
    return None if rule is None else Label(rule.name.zh, rule.name.en)
