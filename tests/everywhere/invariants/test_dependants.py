"""Each reference to a row that can be withdrawn has a declared dependant, or a reason why it needs none.

The answers are in the folder `dependants`. Each lists `references`, and has either `declared`, the codes of their
dependants, or a `reason`.
"""

import re
from collections.abc import Iterator
from pathlib import Path

import yaml
from django.apps import apps
from django.db.models import Model

from taizhang.core.dependants import DEPENDANTS, Follow

FOLDER = Path(__file__).with_name("dependants")
WITHDRAWAL_COLUMN = re.compile(
    r"(cancelled|dropped|recalled|removed|retired|revoked|taken_back|undone|withdrawn)_(at|on)"
)
WITHDRAWN_STATE = re.compile(r"called.off|cancelled|discarded|recalled|undone|withdrawn")
# These are withdrawn by a row of another table, or by a later row of their own.
WITHDRAWN_ELSEWHERE = (
    "assessments.SchemeVersion",
    "inspections.Rectification",
    "inspections.Visit",
    "orgs.CalendarChange",
    "points.PointEntry",
    "records.Activity",
)


def can_be_withdrawn(model: type[Model]) -> bool:
    for field in model._meta.concrete_fields:
        states = [value for value, _label in field.flatchoices] if field.name in ("state", "stage") else []
        if WITHDRAWAL_COLUMN.fullmatch(field.name) or any(map(WITHDRAWN_STATE.fullmatch, states)):
            return True
    return model._meta.label in WITHDRAWN_ELSEWHERE


def list_references() -> Iterator[str]:
    for model in apps.get_models(include_auto_created=True):
        if model.__module__.startswith("taizhang."):
            for field in model._meta.concrete_fields:
                if field.is_relation and can_be_withdrawn(field.related_model):
                    yield f"{model._meta.label}.{field.name}"


def list_answers() -> list[dict]:
    return [answer for path in sorted(FOLDER.glob("*.yaml")) for answer in yaml.safe_load(path.read_text("utf-8"))]


def test_each_reference_to_what_can_be_withdrawn_is_answered_once():
    answered = [reference for answer in list_answers() for reference in answer["references"]]
    references = list(list_references())
    assert "appraisal.Appraisal.activity" in references
    assert sorted(answered) == sorted(references)


def test_each_answer_names_declared_dependants_or_gives_a_reason():
    for answer in list_answers():
        assert answer.keys() - {"references"} in ({"declared"}, {"reason"}), answer
        assert set(answer.get("declared", ())) <= DEPENDANTS.keys(), answer


def test_each_fault_that_needs_a_person_is_described_and_linked_for_the_office():
    for dependant in DEPENDANTS.values():
        needs_person = dependant.finds_only_faults and not isinstance(dependant.policy, Follow)
        assert not needs_person or (dependant.fault and dependant.address), dependant.code
