"""An applicant is one person, whose details the entry and the roster share."""

from datetime import date

import pytest

from taizhang.core.doubts import collect_doubts
from taizhang.core.models import AuditEntry
from taizhang.domain.access.policy import Reachable
from taizhang.domain.access.roles import Reach
from taizhang.domain.orgs.actions.import_runs import apply_in_transaction
from taizhang.domain.orgs.actions.imports import undo_import
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.actions.merges import merge_people, undo_merge
from taizhang.domain.orgs.actions.people import PersonEntry, register_person, update_person
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.models.person import Ending, Sex, Standing
from taizhang.domain.orgs.secrets import reveal
from taizhang.domain.registers.actions.entries import EntryInput, add_entry, change_entry, remove_entry, restore_entry
from taizhang.domain.registers.actions.steps import confirm_step, take_step, undo_step
from taizhang.domain.registers.models import Entry, Register
from taizhang.kernel.errors import Refused
from tests.domain.orgs.imports.helpers import answer_and_apply
from tests.domain.orgs.imports.offering import member, offer, workbook
from tests.domain.registers.offices import acting
from tests.support.factories.applicants import BORN, DEFINITION, NAME, NUMBER, PHONE
from tests.support.factories.orgs import DAY, SEED, id_number, person
from tests.support.factories.registers import entry, register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
PROBATIONER = {"name": NAME, "standing": "预备党员", "joined_on": DAY, "confirmed_on": None}


@pytest.fixture(autouse=True)
def applications(cast, settings, tmp_path) -> Register:
    settings.MEDIA_ROOT = tmp_path
    return register(text=DEFINITION)


def apply(branch, **values) -> Entry:
    return entry(Register.objects.get(code="applications"), branch, **{"name": NAME, "id_number": NUMBER, **values})


def reload(case: Entry) -> Entry:
    return Entry.objects.get(pk=case.pk)


def finish(case: Entry, step: str):
    take_step(entry=case, step="applied", on=DAY, by=SEED)
    taken = take_step(entry=case, step=step, on=DAY, by=SEED)
    if not taken.confirmed:
        confirm_step(step=taken, by=SEED)
    return taken


def refuse(function, *arguments, **named) -> Refused:
    with pytest.raises(Refused) as caught:
        function(*arguments, **named)
    return caught.value


def test_all_details_reach_the_roster_and_undoing_the_admission_leaves_an_applicant(cast):
    case = apply(cast.first, phone=PHONE, ethnicity="回", job="教师")
    assert (case.values["born_on"], case.values["sex"], case.person.applicant_of) == (str(BORN), "female", cast.first)
    step = finish(case, "approved")
    joined = Person.objects.get(name=NAME, memberships__organization=cast.first, applicant_of=None)
    assert (joined.sex, joined.born_on, joined.ethnicity, joined.job) == (Sex.FEMALE, BORN, "03", "教师")
    assert (reveal(joined.id_number), reveal(joined.phone)) == (NUMBER, PHONE)
    undo_step(step=step, because="填错", by=SEED)
    assert reload(case).person.applicant_of == cast.first


def test_the_checks_of_the_roster_hold_for_new_and_corrected_entries(cast, applications):
    case = apply(cast.second, id_number=id_number(2, BORN))
    for code, values in (
        ("orgs.id-differs", {"born_on": "1991-01-01"}),
        ("orgs.id-differs", {"sex": "male"}),
        ("orgs.under-age", {"id_number": id_number(1, date(2003, 1, 1))}),
        ("registers.option", {"ethnicity": "汗族"}),
        ("orgs.too-long", {"job": "长" * 81}),
    ):
        assert refuse(apply, cast.first, **values).code == code
        assert refuse(change_entry, entry=case, values=values, by=SEED).code == code
    typed = EntryInput(cast.first, {"name": NAME, "id_number": NUMBER})
    assert refuse(add_entry, register=applications, entry=typed, by=acting(cast.secretary)).code == "identity.fictional"


def test_the_number_identifies_the_person_in_every_branch(cast):
    case = apply(cast.first)
    assert case.number in str(refuse(apply, cast.first, name="别名"))
    for name in (NAME, "别名"):
        refused = refuse(apply, cast.second, name=name)
        assert (refused.code, refused.values) == ("registers.double", {})
    assert refuse(apply, cast.first, id_number="").code == "registers.double"
    namesake = apply(cast.first, id_number=id_number(2, BORN))
    assert namesake.person != case.person
    assert refuse(change_entry, entry=namesake, values={"id_number": NUMBER}, by=SEED).code == "registers.double"


def test_a_member_is_linked_and_keeps_what_the_roster_has(cast):
    known = person(cast.first, name=NAME, id_number=NUMBER, job="教师", standing=Standing.PROBATIONARY)
    assert refuse(apply, cast.second).code == "orgs.id-taken"
    assert refuse(apply, cast.first, name="别名").code == "orgs.id-other-name"
    with collect_doubts() as doubts:
        case = reload(apply(cast.first, job="学生", phone=PHONE))
    assert [doubt.code for doubt in doubts] == ["registers.known-member", "registers.kept-details"]
    assert (case.person, case.values["job"], reveal(case.person.phone)) == (known, "教师", PHONE)
    assert refuse(change_entry, entry=case, values={"job": "医生"}, by=acting(cast.recorder)).code == "registers.filler"


def test_a_number_that_is_added_later_finds_the_member(cast):
    case = apply(cast.first, id_number="")
    known = person(cast.first, name=NAME, id_number=NUMBER)
    change_entry(entry=case, values={"id_number": NUMBER}, by=SEED)
    assert reload(case).person == known == Person.objects.get(name=NAME)


def test_corrections_reach_the_other_side(cast):
    case = apply(cast.first, job="教师")
    change_entry(entry=case, values={"name": "刘欣", "id_number": id_number(3, date(1991, 2, 3)), "job": ""}, by=SEED)
    corrected = reload(case).person
    assert (corrected.name, corrected.born_on, corrected.job) == ("刘欣", date(1991, 2, 3), "")
    assert "刘" not in str(AuditEntry.objects.filter(subject_id__in=[case.pk, corrected.pk]).values())
    finish(case, "approved")
    update_person(person=corrected, changes={"name": "刘鑫", "ethnicity": "11"}, because="核对", by=SEED)
    assert (reload(case).name, reload(case).values["ethnicity"]) == ("刘鑫", "满族")
    assert case.corrections.last().fields == ["name", "ethnicity"]
    change_entry(entry=case, values={"job": "医生"}, by=SEED)
    assert AuditEntry.objects.filter(subject_id=corrected.pk).last().details["changed"] == ["job"]


def test_a_second_application_elsewhere_shares_nothing_with_the_first(cast):
    first = apply(cast.first, phone=PHONE)
    withdrawal = finish(first, "withdrawn")
    second = apply(cast.second, job="教师")
    change_entry(entry=first, values={"ethnicity": "回族"}, by=SEED)
    moved = reload(second).person
    assert (moved, moved.applicant_of, moved.phone, moved.ethnicity) == (first.person, cast.second, "", "")
    assert "phone" not in reload(second).values and "job" not in reload(first).values
    assert refuse(undo_step, step=withdrawal, because="填错", by=SEED).code == "registers.double"
    remove_entry(entry=second, because="填错", by=SEED)
    back = reload(first).person
    assert (back.applicant_of, reveal(back.phone), back.job) == (cast.first, PHONE, "")


def test_a_former_member_of_another_branch_is_untouched_until_the_admission(cast):
    former = person(cast.second, name=NAME, id_number=NUMBER, phone=PHONE, job="教师")
    end_membership(person=former, on=date(2018, 3, 1), ground=Ending.LEFT_PARTY, because="退党", by=SEED)
    case = apply(cast.first, job="学生")
    case = change_entry(entry=case, values={"job": "医生"}, by=SEED)
    assert (case.person, case.person.job, "phone" in case.values) == (former, "教师", False)
    finish(case, "approved")
    assert reload(case).person.job == "医生"


def test_a_removed_entry_leaves_no_person_and_can_be_restored(cast):
    case = apply(cast.first)
    remove_entry(entry=case, because="填错", by=SEED)
    assert not Person.objects.filter(name=NAME).exists()
    restore_entry(entry=case, by=SEED)
    assert reload(case).person == Person.objects.numbered(NUMBER).get()


def test_only_users_who_reach_the_applicant_can_register_the_number(cast):
    case = apply(cast.first, phone=PHONE)

    def register_in(branch, account) -> Person:
        typed = PersonEntry(NAME, branch, Standing.PROBATIONARY, id_number=NUMBER)
        return register_person(entry=typed, by=acting(account), allow_fictional=True)

    assert refuse(register_in, cast.second, cast.other_secretary).code == "orgs.id-taken"
    row = member(1, **PROBATIONER, id_number=NUMBER, branch="汇金社区第二支部")
    run = offer(workbook(row), where=Reachable(cast.second.placements.get().path, Reach.SUBTREE)).run
    assert run.changed == 0 and "其他党组织" in str(run.refused)
    assert register_in(cast.first, cast.secretary) == case.person


@pytest.mark.parametrize("number", [NUMBER, ""])
def test_an_imported_roster_takes_the_same_record_until_it_is_undone(cast, number):
    case = apply(cast.first, id_number=number)
    run = offer(workbook(member(1, **PROBATIONER, id_number=NUMBER))).run
    if number:
        run = apply_in_transaction(run=run, where=WholeTree(), by=SEED, fictional=True)
    else:
        run = answer_and_apply(run, "same")
    assert Person.objects.get(name=NAME).applicant_of is None and reload(case).values["job"] == "社区工作者"
    undo_import(run=run, by=SEED)
    assert (reload(case).person.applicant_of, reload(case).values) == (cast.first, case.values)


def test_the_details_follow_a_merge_and_its_undoing(cast):
    case = apply(cast.first, id_number="", job="教师")
    known = person(cast.first, name=NAME, id_number=NUMBER, standing=Standing.PROBATIONARY)
    merge = merge_people(duplicate=case.person, survivor=known, because="同一人", by=SEED)
    assert (reload(case).values["born_on"], reload(case).person.job) == (str(BORN), "教师")
    undo_merge(merge=merge, by=SEED)
    assert (reload(case).person.applicant_of, reload(case).values) == (cast.first, case.values)
