"""What the preview accepts is written, and a whole import can be undone: every row is as it was before."""

from datetime import date, timedelta

import pytest
from django.db import connection

from taizhang.core.actor import Actor
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.actions.import_runs import apply_in_transaction
from taizhang.domain.imports.actions.undoing import can_undo, undo_import
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.imports.files.storage import pack_files
from taizhang.domain.imports.kinds import IMPORT_KINDS
from taizhang.domain.imports.retention import import_undo
from taizhang.domain.orgs.actions.groups import create_group
from taizhang.domain.orgs.actions.people import update_person
from taizhang.domain.orgs.models import ImportUndo, Organization, Person
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.kernel.ids import uuid7
from tests.domain.imports.offering import BORN, divisions, member, offer, sheet, workbook
from tests.domain.refusals import refused
from tests.support.factories.orgs import SEED, id_number
from tests.support.factories.registers import register

pytestmark = [pytest.mark.usefixtures("cast"), pytest.mark.slow]
GIVEN = {"where": WholeTree(), "by": SEED, "fictional": True}
OWN_TABLES = ("audit_", "orgs_importrun", "orgs_importundo", "django_")  # which an import and its undoing add to


def read_all_rows() -> dict[str, list[str]]:
    """Every row of every table, as it is stored."""
    found = {}
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names():
            if not table.startswith(OWN_TABLES):
                cursor.execute(f'SELECT each::text FROM "{table}" AS each')
                found[table] = sorted(row[0] for row in cursor.fetchall())
    return found


def people():
    """A newcomer in a new group, and a member who moves to another job, telephone and group."""
    return workbook(member(1, group="第一党小组"), member(2, job="网格长", phone="12911112222", group="第一党小组"))


def organizations():
    heads = ["党组织名称", "上级党组织", "成立时间", "副书记"]
    return sheet(
        [heads, ["汇金社区第九支部", "汇金社区", "2018-03-01", ""], ["汇金一支部", "", "2018-02-01", "李小川"]]
    )


def secretaries():
    return sheet([["姓名", "党组织名称", "职务"], ["王师傅", "汇金社区第一支部", "副书记"]])


def list_divisions():
    return divisions("410103010099,新社区居民委员会,410103010,village")


def district():
    return pack_files([("组织.xlsx", organizations()), ("党员.xlsx", people()), ("书记.xlsx", secretaries())])


def entries():
    register("investment-projects")
    return sheet(
        [["项目名称", "项目级别", "总投资（万元）"], ["冷链食品园", "省重点", 32000], ["总部经济港", "省重点", 120000]]
    )


FILES = {
    "people": people,
    "organizations": organizations,
    "secretaries": secretaries,
    "divisions": list_divisions,
    "district": district,
    "register": entries,
}


def known_member() -> Person:
    """Somebody whom `people` changes."""
    apply_in_transaction(run=offer(workbook(member(2))).run, **GIVEN)
    return Person.objects.get(id_masked__startswith="999", born_on=BORN)


def test_every_kind_is_tried():
    # Undoing a list of meetings withdraws its records, which tests/domain/records/imports checks.
    assert {*FILES, "meetings"} == {key for key, kind in IMPORT_KINDS.items() if not kind.private}


@pytest.mark.parametrize("kind", ["district", "divisions", "register"])  # The first has the files of the other kinds.
def test_a_preview_leaves_nothing_and_what_it_accepts_is_written_and_can_be_undone(kind):
    if kind == "district":
        known_member()
    file = FILES[kind]()
    before = read_all_rows()
    run = offer(file, kind).run
    if kind == "register":
        answers = {"register": "investment-projects", "organization": "410103010"}
        run = import_runs.answer(run=run, answers=answers, **GIVEN).run
    assert (run.refused, run.questions) == ([], [])
    assert run.added > 0 and read_all_rows() == before

    done = apply_in_transaction(run=run, **GIVEN)
    assert (done.state, done.added, done.changed) == (ImportState.APPLIED, run.added, run.changed)
    assert read_all_rows() != before
    assert can_undo(done, SEED.at)

    assert undo_import(run=done, by=SEED).state == ImportState.UNDONE
    assert read_all_rows() == before


def test_a_later_import_of_the_same_member_holds_the_first_and_overtakes_a_colleagues_preview():
    first = apply_in_transaction(run=offer(workbook(member(1, job="司机"))).run, **GIVEN)
    previewed = offer(workbook(member(1, job="厨师"))).run
    colleague = Actor("王辉", SEED.at + timedelta(minutes=1), uuid7())
    second = apply_in_transaction(run=offer(workbook(member(1, job="网格长"))).run, **GIVEN | {"by": colleague})
    with refused("imports.overtaken") as refusal:
        apply_in_transaction(run=previewed, **GIVEN)
    assert "王辉" in str(refusal.value)
    with refused("undo.built-on") as refusal:
        undo_import(run=first, by=SEED)
    assert f"{second.title}（{second.offered_by_name}）" in str(refusal.value)

    undo_import(run=second, by=colleague)
    assert Person.objects.get(born_on=BORN).job == "司机"
    undo_import(run=first, by=SEED)
    assert not Person.objects.filter(born_on=BORN).exists()


def test_an_import_on_which_something_was_built_stays_and_after_thirty_days_nothing_is_kept():
    done = apply_in_transaction(run=offer(people()).run, **GIVEN)
    newcomer = Person.objects.filter(born_on=BORN).first()
    update_person(person=newcomer, changes={"job": "退休"}, because="更正", by=SEED)
    with refused("undo.built-on") as refusal:
        undo_import(run=done, by=SEED)
    assert newcomer.name in str(refusal.value) and f"/history/?subject={newcomer.pk}" in str(refusal.value)
    assert "Undo or delete" not in str(refusal.value)  # Changing the job back would not help.
    assert Person.objects.filter(born_on=BORN).count() == 2

    assert id_number(1, BORN) not in str(ImportUndo.objects.get().changes)
    assert [import_undo(SEED.at + timedelta(days=days)) for days in (29, 31)] == [0, 1]
    with refused("imports.no-undo"):
        undo_import(run=done, by=SEED)


def test_a_new_organisation_that_has_a_group_since_stays():
    done = apply_in_transaction(run=offer(organizations(), "organizations").run, **GIVEN)
    branch = Organization.objects.get(placements__name="汇金社区第九支部")
    create_group(organization=branch, name="一组", starts_on=date(2018, 5, 1), by=SEED)
    with refused("undo.built-on"):
        undo_import(run=done, by=SEED)
