"""A county's list of applicants is imported with its people, and agrees with the roster afterwards."""

from datetime import date

import pytest

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.orgs.actions.memberships import transfer_member
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.procedures.admission.actions import enrolment
from taizhang.domain.procedures.roster.disagreements import list_disagreements
from taizhang.domain.registers.actions.entries.entries import change_entry, remove_entry
from taizhang.domain.registers.actions.steps.days import correct_step_day
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import Refused
from tests.domain.procedures.applicant_lists import (
    CODE,
    COUNTY,
    EARLIER,
    FIRST,
    HEADS,
    JOINED,
    PROBATIONER,
    SECOND,
    list_days,
)
from tests.domain.registers.imports.offering import keys, misfits, offer, take_in, workbook
from tests.support.factories.orgs import SEED, person
from tests.support.factories.registers import register, step_taken
from tests.support.scenarios.district import actor
from tests.support.scenarios.people import Cast, assemble
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@built_once
def assemble_with_probationer() -> Cast:
    cast = assemble()
    register(CODE)
    person(
        cast.first,
        name="乔安宁",
        standing="probationary",
        born_on=date(1990, 7, 23),
        joined_on=JOINED,
        starts_on=JOINED,
    )
    return cast


@pytest.fixture
def cast(db):
    return assemble_with_probationer()


def list_steps() -> dict[str, str]:
    return dict(Entry.objects.values_list("name", "step"))


def describe_member(name: str) -> tuple:
    row = Membership.objects.on(SEED.on).get(person__name=name)
    return row.standing, row.person.joined_on, row.person.confirmed_on


def test_a_list_of_all_stages_is_imported_once_and_undone_without_a_trace(cast):
    before = list(Person.objects.values())
    preview = offer(workbook(*COUNTY), cast.district, CODE)
    assert [(question["key"], question["example"]) for question in preview.questions] == [
        ("unlisted", "宋清和、许望舒")
    ]
    run = take_in(workbook(*COUNTY), cast.district, CODE, unlisted="enter")
    steps = ["applied", "chosen", "candidate", "filed", "filed", "archived"]
    assert list_steps() == dict(zip((row[0] for row in COUNTY[1:]), steps, strict=True))
    assert Person.objects.count() == len(before) + 5
    assert [str(Person.objects.get(name=name).born) for name in ("孟书瑶", "韩雪松", "乔安宁")] == [
        "1992-04-17",
        "1985-10",
        "1990-07-23",
    ]
    assert describe_member("宋清和") == ("probationary", date(2018, 1, 9), None)
    assert describe_member("许望舒") == ("formal", date(2016, 1, 8), date(2017, 1, 8))
    assert Entry.objects.get(name="杜云川").values["contacts"] == [
        str(cast.secretary.person_id),
        str(cast.recorder.person_id),
    ]
    assert misfits(CODE) == {"韩雪松": {"contacts": "已故者、陈玉梅"}}
    assert list_disagreements(SEED.on) == []
    again = offer(workbook(*COUNTY), cast.district, CODE)
    assert (again.unchanged, again.questions, again.refused) == (6, [], [])
    undo_import(run=run, by=SEED)
    assert list(Person.objects.values()) == before


def test_the_next_list_carries_cases_forward_after_their_people_have_moved(cast):
    take_in(workbook(HEADS, PROBATIONER, ["杜云川", FIRST, "1988.11", "2016.9.1"]), cast.district, CODE)
    transfer_member(person=Person.objects.get(name="乔安宁"), to=cast.second, on=SEED.on, because="调动", by=SEED)
    rows = [HEADS, [*PROBATIONER[:-1], "2018.5.10"], ["杜云川", SECOND, "1988.11", "2016.9.1", "2017.3.6"]]
    assert keys(offer(workbook(*rows), cast.district, CODE)) == ["moved", "unconfirmed"]
    run = take_in(workbook(*rows), cast.district, CODE, moved="move", unconfirmed="enter")
    assert set(Entry.objects.values_list("organization__code", "step")) == {("HJ2", "archived"), ("HJ2", "chosen")}
    assert describe_member("乔安宁") == ("formal", JOINED, date(2018, 5, 10))
    assert Person.objects.get(name="杜云川").applicant_of == cast.second
    undo_import(run=run, by=SEED)
    assert describe_member("乔安宁") == ("probationary", JOINED, None)
    assert Person.objects.get(name="杜云川").applicant_of == cast.first


def test_the_same_list_keeps_a_corrected_name_and_day_and_another_day_may_be_a_namesake(cast):
    def list_with(day):
        return workbook(["姓名", "所在支部", "申请入党时间"], ["孟书瑶", FIRST, day])

    take_in(list_with("2018.3.5"), cast.district, CODE)
    entry = Entry.objects.get()
    change_entry(entry=entry, values={"name": "蒙舒遥"}, by=actor(cast.secretary))
    correct_step_day(step=entry.steps_taken.get(), on=date(2018, 3, 7), by=actor(cast.secretary))
    assert take_in(list_with("2018.3.5"), cast.district, CODE).unchanged == 1
    assert list_days("蒙舒遥") == {"applied": date(2018, 3, 7)}
    [question] = offer(list_with("2018.4.9"), cast.district, CODE).open_questions
    assert "new" in dict(question["options"])
    remove_entry(entry=entry, because="重复登记", by=actor(cast.secretary))
    assert keys(offer(list_with("2018.4.9"), cast.district, CODE)) == ["corrected"]
    assert take_in(list_with("2018.4.9"), cast.district, CODE, corrected="keep").unchanged == 1


def test_a_branch_links_its_probationer_but_approves_nobody(cast):
    where = policy.scope(cast.secretary, Permission.REGISTERS_WRITE, on=SEED.on)
    file = workbook(HEADS, PROBATIONER, ["宋清和", FIRST, "1991.02", *EARLIER, "2018.1.9"])
    given = {"kind": "register", "name": file.name, "where": where, "by": actor(cast.secretary)}
    answers = {"register": CODE, "organization": "HJ1"}
    run = import_runs.preview(file=file, answers=answers, **given).run
    assert (run.added, run.refused, list(dict(run.questions[0]["options"]))) == (1, [], ["wait", "skip"])
    with pytest.raises(Refused, match="not a possible answer"):
        import_runs.answer(run=run, answers={"unlisted": "enter"}, where=where, by=given["by"])


def test_what_is_unusual_about_a_past_case_is_doubted_and_stored_as_it_was(cast):
    rows = [["杜云川", FIRST, "", "2016.9.1", "2017.3.6", "2017.9.1"], ["韩雪松", FIRST, "", "2016.9.1", "2016.3.6"]]
    rows += [["孟书瑶", FIRST, "2000.1.5", "2017.9.1"], ["许望舒", FIRST, "", *EARLIER, "2016.1.8", "2017.1.7"]]
    run = offer(workbook(HEADS, *rows), cast.district, CODE, unlisted="enter")
    assert run.refused == []
    assert [(question["key"], question["rows"]) for question in run.questions] == [
        ("doubt:registers.early", 2),
        ("doubt:registers.unusual-order", 1),
        ("doubt:registers.past-check", 1),
    ]
    assert "2018年3月6日" in run.questions[0]["text"]
    confirmed = {question["key"]: question["options"][0][0] for question in run.open_questions}
    import_runs.answer(run=run, answers=confirmed, where=WholeTree(), by=SEED)
    import_runs.apply_in_transaction(run=run, where=WholeTree(), by=SEED)
    assert list_days("韩雪松") == {"applied": date(2016, 9, 1), "chosen": date(2016, 3, 6)}
    assert describe_member("许望舒") == ("formal", date(2016, 1, 8), date(2017, 1, 7))
    assert offer(workbook(HEADS, *rows), cast.district, CODE).questions == []


def test_a_new_member_of_an_old_list_does_not_change_a_locked_period(cast, monkeypatch):
    monkeypatch.setattr(enrolment, "find_first_open_day", lambda _locks, _path: date(2018, 4, 1))
    take_in(workbook(HEADS, COUNTY[-1]), cast.district, CODE, unlisted="enter")
    row = Membership.objects.get(person__name="许望舒")
    assert (row.starts_on, row.standing, row.person.joined_on) == (date(2018, 4, 1), "formal", date(2016, 1, 8))


def test_a_list_does_not_go_past_a_step_that_waits_for_the_office(cast):
    row = ["韩雪松", FIRST, "1985.10", *EARLIER]
    take_in(workbook(HEADS, row), cast.district, CODE)
    assert not step_taken(Entry.objects.get(), "candidate_reported", date(2015, 11, 6)).confirmed
    run = offer(workbook([*HEADS[:6], "政审时间"], [*row, "2015.12.1"]), cast.district, CODE)
    assert "发展对象报上级备案" in run.refused[0]["message"]
