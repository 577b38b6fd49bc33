"""A correction that waits survives imports and their undoing, and new versions."""

import pytest

from taizhang.domain.imports.actions.import_runs import apply_in_transaction, preview
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.notices.models import Notice
from taizhang.domain.registers.actions.entries.entries import change_entry, remove_entry
from taizhang.domain.registers.actions.steps.steps import confirm_step
from taizhang.domain.registers.values.protected_numbers import open_protected
from taizhang.domain.reviews.models import Submission
from tests.domain.registers.helpers import state
from tests.domain.registers.imports.offering import WELLS, workbook
from tests.domain.registers.offices import acting
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import entry, register, step_taken

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
REVIEWED = WELLS.replace("{zh: 开工}}", "{zh: 开工}, review: district, rests_on: [cost, code, keeper]}").replace(
    "steps:", "  keeper: {type: person, label: {zh: 管护人}}\nsteps:"
)


@pytest.fixture
def well(cast):
    well = entry(register(text=REVIEWED), cast.street, name="东井", cost=100, code="13800000001")
    confirm_step(step=step_taken(well, "begun"), by=acting(cast.district_officer))
    return well


def test_undoing_an_import_takes_back_its_proposal_and_its_notices(cast, well):
    by = acting(cast.district_officer)
    change_entry(entry=well, values={"code": "13800000002"}, by=by)
    earlier = state(well).correction
    file = workbook(["机井名称", "造价（元）", "深度"], ["东井", 120, 30], ["西井", 90, 20])
    answers = {"register": "wells", "organization": cast.street.code}
    run = preview(kind="register", file=file, name=file.name, answers=answers, where=WholeTree(), by=by).run
    run = apply_in_transaction(run=run, where=WholeTree(), by=by)
    now = state(well)
    assert (now.value("cost"), now.value("depth"), now.correction.proposed_fields) == (100, 30, ["code", "cost"])
    news = Notice.objects.filter(kind="entries-changed")
    assert news.get().values["count"] == 2
    undo_import(run=run, by=by)
    assert (state(well).correction, Submission.objects.waiting().get().subject_id) == (earlier, earlier.pk)
    assert not news.exists()

    # The earlier proposal follows a version that encrypts its field.
    register(text=REVIEWED.replace("version: 1", "version: 2").replace("code: {type: text", "code: {type: phone"))
    proposal = well.steps_taken.proposals().get()
    assert "13800000002" not in str(proposal.proposed_values)
    confirm_step(step=proposal, by=SEED)
    well.refresh_from_db()
    assert (well.values["cost"], open_protected(well.values["code"])) == ("100", "13800000002")


def test_the_only_reviewer_of_an_office_removes_what_the_office_confirmed_and_the_keeper_is_told(cast, well):
    assert remove_entry(entry=well, because="重复", by=acting(cast.district_officer)) is None
    assert Notice.objects.get(kind="entry-removed").person == cast.street_officer.person
