"""Steps and log rows of the supplied registers meet the duties about joining, transfers and training."""

from datetime import date

import pytest
from django.utils.timezone import localdate

from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.imports import undo_import
from taizhang.domain.registers.actions.entries import remove_entry
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows, remove_log_row
from taizhang.domain.registers.actions.steps import undo_step
from taizhang.domain.registers.duty_facts import RULES, load_table
from taizhang.domain.registers.reader.files import load_definition
from taizhang.packs import REGISTERS
from tests.domain.registers.imports.offering import take_in, workbook
from tests.support.factories import duties, records
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import entry, register, step_taken

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
APRIL = date(2018, 4, 3)
MAY = date(2018, 5, 3)


def met_on(place, institution: str) -> date | None:
    rows = Duty.objects.filter(organization=place.organization, institution=institution)
    return rows.values_list("fulfilment__held_on", flat=True).get()


def contact(of, on: date):
    return add_log_rows(entry=of, log="contacts", rows=[LogInput(on, {"words": "电话联系"})], by=SEED)[0]


@pytest.mark.parametrize("facts", load_table(), ids=lambda facts: facts.register)
def test_the_table_names_only_what_the_supplied_registers_have(facts):
    versions = [load_definition(path) for path in REGISTERS.rglob(f"{facts.register}*.yaml")]
    assert {*facts.steps, facts.until} - {""} <= {code for definition in versions for code in definition.steps}
    assert set(facts.logs) <= {code for definition in versions for code in definition.logs}
    assert facts.evidence in RULES


def test_contact_with_every_floating_member_meets_the_duty():
    branch = records.branch()
    floating = register("floating-members")
    first, second = (
        entry(floating, branch.organization, date(2018, 1, 2), member=str(member.pk)) for member in branch.members[-2:]
    )
    contact(first, APRIL)
    assert met_on(branch.place, "L17") is None
    row = contact(second, MAY)
    assert met_on(branch.place, "L17") == MAY
    remove_log_row(row=row, because="记错了人", by=SEED)
    assert met_on(branch.place, "L17") is None
    remove_entry(entry=second, because="没有外出", by=SEED)
    assert met_on(branch.place, "L17") == APRIL


def test_choosing_an_activist_meets_the_duty_about_recruiting_and_an_application_does_not():
    branch = records.branch()
    applicant = entry(
        register("joining-the-party"), branch.organization, date(2018, 1, 2), name="周青禾", born_on="1990-03-01"
    )
    step_taken(applicant, "applied", date(2018, 1, 2))
    step_taken(applicant, "talked", date(2018, 1, 20))
    assert met_on(branch.place, "L13") is None
    chosen = step_taken(applicant, "chosen", MAY)
    assert met_on(branch.place, "L13") == MAY
    undo_step(step=chosen, because="还没有研究", by=SEED)
    assert met_on(branch.place, "L13") is None


def test_a_session_of_training_meets_the_duty_of_the_office_that_held_it():
    branch = records.branch()
    duties.duty(branch.street, "L12")
    training = entry(register("trainings"), branch.street.organization, APRIL, name="书记轮训", kind="rotation")
    add_log_rows(entry=training, log="sessions", rows=[LogInput(MAY, {"people": 40})], by=SEED)
    assert (met_on(branch.street, "L12"), met_on(branch.place, "L12")) == (MAY, None)


def test_undoing_an_import_reopens_the_duty_that_its_rows_had_met(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    branch = records.branch()
    register("joining-the-party")
    headings = [
        "申请人姓名",
        "申请人出生日期",
        "递交入党申请书日期",
        "党组织派人谈话日期",
        "推荐和确定入党积极分子日期",
    ]
    file = workbook(headings, ["周青禾", date(1990, 3, 1), date(2018, 1, 2), date(2018, 1, 20), MAY])
    run = take_in(file, branch.organization, register="joining-the-party")
    assert met_on(branch.place, "L13") == MAY
    undo_import(run=run, by=SEED)
    assert met_on(branch.place, "L13") is None


def test_a_step_is_recorded_when_it_was_entered_however_late_the_duty_follows_it():
    branch = records.branch()
    applicant = entry(
        register("joining-the-party"), branch.organization, date(2018, 1, 2), name="周青禾", born_on="1990-03-01"
    )
    step_taken(applicant, "applied", date(2018, 1, 2))
    step_taken(applicant, "talked", date(2018, 1, 20))
    chosen = step_taken(applicant, "chosen", MAY)
    assert duties.meet_again_by_facts(branch.id, "L13") == localdate(chosen.at)
