"""The announced grades of a year. Shorter periods are refused, so they have no count."""

from taizhang.core.days import end_of_day
from taizhang.kernel.periods import Period
from taizhang.modules.appraisal.models import Appraisal, Grade
from tests.everywhere.indicators.known_records import find_state


def count(case):
    if case.days != Period.of_year(case.days.first.year):
        return {}
    sheets = [
        sheet
        for sheet in Appraisal.objects.all()
        if sheet.year == case.days.first.year
        and sheet.announced_at
        and sheet.announced_at < end_of_day(case.on)
        and find_state(sheet.activity, case.on) != "withdrawn"
        and case.locate(sheet.organization_id, sheet.activity.held_on)
    ]
    lines = [line for sheet in sheets for line in sheet.lines.select_related("person").prefetch_related("corrections")]
    grades = {line: grade for line in lines if (grade := find_grade(line, case.on))}
    counts = {f"appraisal.graded+{grade}": list(grades.values()).count(grade) for grade in Grade.values}
    return counts | {
        "appraisal.participants": len(grades) + sum(line.is_probationary and line.takes_part for line in lines),
        "appraisal.graded": len(grades),
        "appraisal.graded+female": sum(line.person.sex == 2 for line in grades),
        "appraisal.rate": (counts["appraisal.graded+excellent"], len(grades)),
        "appraisal.branches": len({sheet.organization_id for sheet in sheets}),
    }


def find_grade(line, on):
    grade = line.grade
    for correction in reversed(line.corrections.all()):
        if correction.at >= end_of_day(on):
            grade = correction.before
    return grade
