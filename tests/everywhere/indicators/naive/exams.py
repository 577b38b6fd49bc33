"""Exams and their sittings, each marked on its own."""

from decimal import Decimal

import pytest

from taizhang.core.days import end_of_day
from taizhang.modules.exams.models import Exam, Sitting
from taizhang.modules.exams.results import calculate_result
from taizhang.web.ui import clock


def count(case):
    end = end_of_day(case.on)
    exams = [exam for exam in Exam.objects.all() if exam.set_at < end <= (exam.withdrawn_at or end)]
    finished = [
        row
        for row in Sitting.objects.select_related("exam__paper", "person")
        if row.exam in exams and row.is_answered and row.ends_at < end and row.ends_at <= clock.now()
    ]
    held = [exam for exam in exams if is_within(case, exam, exam.starts_on)]
    sittings = [row for row in finished if is_within(case, row, row.held_on)]
    marks = [(exam, mark) for exam in held for mark in list_marks([row for row in finished if row.exam == exam], end)]
    total = pytest.approx(sum((mark for _exam, mark in marks), Decimal(0)), abs=Decimal("0.0001"))
    return {
        "exams.held": len(held),
        "exams.held+checkup": sum(exam.purpose == "checkup" for exam in held),
        "exams.participants": len({row.person_id for row in sittings}),
        "exams.sittings": len(sittings),
        "exams.sittings+female": sum(row.person.sex == 2 for row in sittings),
        "exams.rate": (sum(mark >= exam.pass_percent for exam, mark in marks), len(marks)),
        "exams.mean": (total, len(marks)),
        "exams.unmarked": sum(row.exam in held for row in finished) - len(marks),
    }


def is_within(case, row, day):
    return case.days.first <= day <= case.day and case.locate(row.organization_id, day)


def list_marks(sittings, end):
    """List the marks out of 100 of whole tens. All keys of an exam must be corrected before the end, or all after."""
    paper = sorted((row for row in sittings if row.numbers and row.is_on_paper), key=lambda row: row.pk)
    phones = sorted((row for row in sittings if row.numbers and row.started_at), key=lambda row: (row.ends_at, row.pk))
    results = [calculate_result(row) for rows in (paper, phones) for row in rows[: len(rows) // 10 * 10]]
    if not results or any(result.waiting for result in results):
        return []
    exam = results[0].exam
    is_corrected = any(correction.corrected_at < end for correction in exam.corrections.all())
    return [(result.marks if is_corrected else result.first_marks) * 100 / exam.paper.full_marks for result in results]
