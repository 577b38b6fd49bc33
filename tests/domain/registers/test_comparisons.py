"""An import and its undoing are no discrepancy; each row that is changed past the program is one."""

from datetime import date, timedelta

import pytest
from django.db import connection, transaction

from taizhang.core.retention import clear_expired
from taizhang.core.verification.row_comparison import compare_rows
from taizhang.domain.duties.models import Duty
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.orgs.models import Membership, Post
from taizhang.domain.registers.comparisons import compare_definitions
from taizhang.domain.registers.models import (
    Certificate,
    Correction,
    Deadline,
    Entry,
    LogRow,
    Participation,
    Register,
    StepTaken,
)
from tests.domain.registers.imports.offering import WELLS, take_in, workbook
from tests.support.factories import registers
from tests.support.factories.audit import accept_factory_rows
from tests.support.factories.orgs import SEED, post, street

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

CHANGES = (
    (Register, "ends_on = ends_on + 1"),
    (Entry, """values = values || '{"name": "别的"}'"""),
    (Entry, "organization_id = (SELECT organization_id FROM orgs_placement WHERE parent_id IS NULL)"),
    (Entry, "removed_at = now()"),
    (Correction, "before = '{}'"),
    (StepTaken, '"on" = "on" - 100'),
    (StepTaken, "confirmed = NOT confirmed"),
    (Deadline, "step = 'other'"),
    (LogRow, "values = '{}'"),
    (Participation, "during = tstzrange(lower(during), upper(during) + interval '9 hours')"),
    (Certificate, "hours = 9999"),
    (Membership, "organization_id = (SELECT organization_id FROM orgs_placement WHERE parent_id IS NULL)"),
    (Post, "starts_on = starts_on - 1"),
    (Duty, "due_on = due_on + 30"),
)


def differences() -> list[str]:
    return [str(each) for each in (*compare_rows(), *compare_definitions())]


def test_neither_an_import_nor_its_undoing_nor_clearing_what_expired_is_a_discrepancy():
    registers.register("wells", text=WELLS)
    office = street()
    headings = ["机井名称", "深度", "开工"]
    wells = [[f"{number}号井", 80, date(2018, 3, 1)] for number in range(2)]
    take_in(workbook(headings, *wells), office)
    wells[1][1] = 95
    second = take_in(workbook(headings, *wells, ["村东机井", 70, date(2018, 4, 1)]), office)
    assert (second.added, second.changed, differences()) == (1, 1, [])
    undo_import(run=second, by=SEED)
    assert clear_expired(by=SEED.later(SEED.at + timedelta(days=400)))
    assert (Entry.objects.count(), differences()) == (2, [])


def name_discrepancies(statements: dict[type, str]) -> list[tuple[str, str]]:
    """Run a statement on the first row of each table, return what the comparison names, and take it all back."""
    keys = {model: model.objects.order_by("pk")[0].pk for model in statements}
    with transaction.atomic(), connection.cursor() as cursor:
        for model, statement in statements.items():
            cursor.execute(f"{statement.replace('TABLE', model._meta.db_table)} WHERE id = %s", [keys[model]])
        named = sorted((each.key, each.part) for each in compare_rows())
        transaction.set_rollback(True)
    return named


def test_each_row_that_is_changed_or_deleted_past_the_program_is_named_by_its_key():
    registers.correction(registers.deadline().entry)
    registers.certificate()
    post()
    keys = {model: str(model.objects.order_by("pk")[0].pk) for model, _change in CHANGES}

    # A round changes each table at most once, so that no change hides another.
    remaining = list(CHANGES)
    while changes := dict(remaining):
        named = name_discrepancies({model: f"UPDATE TABLE SET {change}" for model, change in changes.items()})
        assert named == sorted((keys[model], "content") for model in changes)
        remaining = [each for each in remaining if each not in changes.items()]

    named = name_discrepancies(dict.fromkeys(keys, "DELETE FROM TABLE"))
    assert named == sorted((key, "deleted") for key in keys.values())


def test_a_definition_is_compared_with_its_sha256_even_if_its_row_was_accepted():
    register = registers.register()
    Register.objects.update(text=f"{register.text}\n# x")
    accept_factory_rows()
    assert [(each.key, each.recorded) for each in compare_definitions()] == [(str(register.pk), register.sha256)]
