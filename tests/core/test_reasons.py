"""A reason has one limit, which its input, its action and its column share."""

import re
from pathlib import Path

import pytest
from django.apps import apps

import taizhang
from taizhang.core import reasons
from taizhang.core.inputs import Reason
from taizhang.core.reasons import GENERAL_REASON, WAIVER_REASON, require_reason
from taizhang.kernel.errors import Refused

DECLARED = {name: value for name, value in vars(reasons).items() if isinstance(value, Reason)}
COLUMNS = {
    "ASSIGNMENT_REASON": ("assignments.Assignment.withdrawn_because", "assignments.Recipient.returned_because"),
    "BONUS_REASON": ("points.PointEntry.because",),
    "CIRCULAR_REASON": ("notices.Recall.because",),
    "EXAM_KEY_REASON": ("exams.KeyCorrection.because",),
    "GENERAL_REASON": ("orgs.Placement.because", "inspections.Finding.withdrawn_because"),
    "MARK_REASON": ("assessments.Mark.because", "assessments.Mark.taken_back_because"),
    "OVERRIDE_REASON": ("assessments.Override.because",),
    "REGISTER_REASON": ("registers.Entry.removed_because", "registers.LogRow.reason", "registers.Correction.reason"),
    "REVERSAL_REASON": ("points.Reversal.because",),
    "REVIEW_REASON": ("reviews.Step.because",),
    "WAIVER_REASON": ("duties.Waiver.because",),
}


def test_a_line_break_counts_as_one_character_as_it_does_in_the_browser():
    assert require_reason(" " + "由\r\n" * 99 + "由由 ") == "由\n" * 99 + "由由"


@pytest.mark.parametrize(
    ("text", "declared", "code"),
    [
        (" ", GENERAL_REASON, "orgs.reason"),
        ("由" * 201, GENERAL_REASON, "orgs.reason"),
        ("理\0由", GENERAL_REASON, "orgs.reason"),
        ("", WAIVER_REASON, "duties.reason"),
        ("由" * 401, WAIVER_REASON, "duties.reason-length"),
    ],
    ids=range(5),
)
def test_a_reason_that_cannot_be_stored_whole_is_refused(text, declared, code):
    with pytest.raises(Refused) as refusal:
        require_reason(text, declared)
    assert refusal.value.code == code


def test_the_copy_of_a_long_reason_shows_that_it_is_shortened():
    assert WAIVER_REASON.abridge("由" * 400) == "由" * 400
    assert WAIVER_REASON.abridge("由" * 401) == "由" * 399 + "…"


def test_reasons_have_the_limits_of_their_columns():
    for name, columns in COLUMNS.items():
        for column in columns:
            app, model, field = column.split(".")
            assert apps.get_model(app, model)._meta.get_field(field).max_length == DECLARED[name].max_length, column


def test_pages_ask_for_reasons_only_with_a_declared_limit():
    templates = {path: path.read_text("utf-8") for path in Path(taizhang.__file__).parent.rglob("*.html")}
    assert [path.name for path, text in templates.items() if 'control("because"' in text] == ["reason.html"]
    named = {name for text in templates.values() for name in re.findall(r"\bREASONS\.(\w+)", text)}
    assert {"GENERAL_REASON"} < named <= set(DECLARED)
