"""The yearly return: who came, left and stayed; parts that add up; a workbook that cannot be changed unseen."""

from datetime import date

import openpyxl
import pytest

from taizhang.domain.orgs.actions.endings import readmit_member
from taizhang.domain.orgs.actions.memberships import end_membership, transfer_member
from taizhang.domain.orgs.actions.placements import move_organization
from taizhang.domain.orgs.indicators.return_form import compare_with_last_year, find_faults, load_return_form
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Membership, Person, Placement
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.orgs.names import placement
from taizhang.domain.reports.actions.returns import save_annual_return
from taizhang.domain.reports.statistics.counts import ReturnCount
from taizhang.domain.reports.statistics.returns import (
    ReturnLine,
    ReturnSheet,
    read_return_workbook,
    write_return_workbook,
)
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import add_years
from tests.support.factories import orgs
from tests.support.factories import reports as make

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 5, 31)
WAYS = ("before", "recruited", "moved_in", "moved_out", "died", "left_party", "suspended", "left", "total")


@pytest.fixture
def street():
    return orgs.street()


def member(of, since: date = date(2017, 3, 1), **known):
    """A member of a branch of whom everything is known that a return asks."""
    person = orgs.person(of)
    values = {"sex": 1, "ethnicity": "01", "born_on": date(1980, 5, 1), "education": "大学本科", "joined_on": since}
    Person.objects.filter(pk=person.pk).update(**values | known)
    Membership.objects.filter(person=person).update(starts_on=since)
    return person


def end(person: Person, ground: Ending, on: date) -> None:
    end_membership(person=person, on=on, ground=ground, because="据支部报告", by=orgs.SEED)


def movements(numbers: dict[str, int]) -> dict[str, int]:
    return {code: number for code, number in numbers.items() if code in (*WAYS, "restored", "entered")}


def count_members(path: str, year: int, on: date) -> dict[str, dict[str, int]]:
    return dict(ReturnCount(Placement.objects.on(on).get(path=path), year, on).count())


def list_behind(top: str, unit: str, code: str) -> list:
    """List the rows behind a number of 2018."""
    count = ReturnCount(Placement.objects.on(DAY).get(path=top), 2018, DAY)
    return count.read(unit, load_return_form().columns[code]).list_rows()


def counted(street, year: int = 2018) -> dict[str, dict[str, int]]:
    """The numbers by the names of the organisations."""
    found = count_members(placement(street, DAY).path, year, DAY)
    return {placement_name(path): its for path, its in found.items()}


def placement_name(path: str) -> str:
    from taizhang.domain.orgs.models import Placement

    return Placement.objects.on(DAY).get(path=path).name


def test_comings_and_goings_within_one_year_are_all_counted_at_their_level(street):
    one = orgs.branch(street, name="甲支部")
    other = orgs.branch(street, name="乙支部")
    end(member(one, since=date(2018, 2, 1), joined_on=date(2001, 7, 1)), Ending.DIED, date(2018, 4, 1))
    moved = member(one)
    transfer_member(person=moved, to=other, on=date(2018, 2, 1), because="搬家", by=orgs.SEED)
    end(moved, Ending.DIED, date(2018, 4, 1))
    back = member(one, born_on=add_years(DAY, -31), education="普通高中")
    end(back, Ending.SUSPENDED, date(2018, 2, 1))
    readmit_member(person=back, to=one, on=date(2018, 5, 1), because="已取得联系", by=orgs.SEED)
    for ground in (Ending.MOVED_OUT, Ending.LEFT_PARTY, Ending.UNSTATED):
        end(member(one), ground, date(2018, 1, 1))
    end(member(one), Ending.DIED, date(2017, 12, 31))
    member(other, born_on=add_years(DAY, -30), education="私塾", job="农牧渔业生产人员")
    member(other, since=date(2018, 2, 1), born_on=add_years(DAY, -36), sex=2, job="教师")

    found = counted(street)
    assert list(find_faults(found)) == []
    both = {"moved_in": 1, "restored": 1, "suspended": 1, "left_party": 1, "left": 1}
    assert movements(found.pop("甲支部")) == {**both, "before": 5, "died": 1, "moved_out": 2, "total": 1}
    assert movements(found.pop("乙支部")) == {"before": 1, "recruited": 1, "moved_in": 1, "died": 1, "total": 2}
    [whole] = found.values()
    assert movements(whole) == {**both, "before": 6, "recruited": 1, "died": 2, "moved_out": 1, "total": 3}

    # Members are counted by their details at the end, and the one who was admitted by her age on that day.
    details = ("age_to30", "age_31_35", "age_36_40", "secondary", "bachelor", "schooling_unknown", "job_farmer")
    assert [whole[code] for code in details] == [1] * len(details)
    admitted = {code: number for code, number in whole.items() if code.startswith("new_")}
    assert admitted == {"new_female": 1, "new_age_31_35": 1, "new_bachelor": 1, "new_job_professional": 1}

    top = placement(street, DAY).path
    assert {code: len(list_behind(top, top, code)) for code in movements(whole)} == movements(whole)


def test_a_branch_that_is_put_under_a_community_leaves_its_own_line(street):
    branch = orgs.branch(street, name="甲支部")
    community = orgs.organization(Kind.COMMUNITY, street)
    member(branch)
    former = placement(branch, DAY).path
    move_organization(organization=branch, under=community, on=date(2018, 3, 1), because="调整", by=orgs.SEED)
    top = placement(street, DAY).path
    numbers = count_members(top, 2018, DAY)
    assert {path: movements(counts) for path, counts in numbers.items()} == {
        top: {"before": 1, "total": 1},
        former: {"before": 1, "moved_out": 1},
        placement(community, DAY).path: {"moved_in": 1, "total": 1},
    }
    assert not list(find_faults(numbers))
    assert [len(list_behind(top, former, code)) for code in ("before", "moved_out", "total")] == [1, 1, 0]


def test_a_year_begins_with_what_was_reported_of_the_last(street):
    member(orgs.branch(street))
    path = placement(street, DAY).path
    assert [
        (fault.column, fault.wanted) for fault in compare_with_last_year(count_members(path, 2018, DAY), {path: 7})
    ] == [("before", 7)]


def sheet(street, **numbers: int) -> ReturnSheet:
    return ReturnSheet(street.code, 2017, [ReturnLine(street.code, "街道", numbers)])


ADDS_UP = {"before": 2, "total": 2, "formal": 2, "male": 2, "age40": 2, "bachelor": 2, "joined2012": 2}


def changed(file, value) -> None:
    """Somebody types into the first number of a workbook."""
    book = openpyxl.load_workbook(file)
    book["年报"].cell(row=5, column=3).value = value
    book.save(file)


@pytest.mark.parametrize(
    ("empty", "value", "code"),
    [(False, 3, "statistics.altered"), (True, "两", "statistics.number"), (True, -1, "statistics.number")],
)
def test_a_workbook_that_was_altered_or_mistyped_is_refused(street, tmp_path, empty, value, code):
    file = tmp_path / "return.xlsx"
    file.write_bytes(write_return_workbook(sheet(street, **ADDS_UP), empty=empty))
    changed(file, value)
    with pytest.raises(Refused) as refusal:
        read_return_workbook(file)
    assert refusal.value.code == code


def test_numbers_are_read_as_offices_fill_them_in(street, tmp_path):
    file = tmp_path / "return.xlsx"
    file.write_bytes(write_return_workbook(sheet(street), empty=True))
    book = openpyxl.load_workbook(file)
    for column, value in enumerate(("１２人", "无", "/", " ", "1,200"), 3):
        book["年报"].cell(row=5, column=column).value = value
    book.save(file)
    assert sorted(filter(None, read_return_workbook(file).lines[0].numbers.values())) == [12, 1200]


def test_a_total_below_inserted_cells_and_a_further_sheet_are_no_part_of_the_return(street, tmp_path):
    went = sheet(street, **ADDS_UP)
    file = tmp_path / "return.xlsx"
    file.write_bytes(write_return_workbook(went))
    book = openpyxl.load_workbook(file)
    book["年报"].append(["合计", "", 2])
    book["年报"].append(["填表人：王某"])
    book["年报"].insert_rows(1)
    book["年报"].insert_cols(1)
    book.create_sheet("底稿", 0)["A1"] = "草稿"
    book.save(file)
    assert read_return_workbook(file).digest == went.digest

    saved = save_annual_return(office=street, sheet=read_return_workbook(file), from_sheet=True, by=make.hand())
    assert saved.numbers[street.code]["total"] == 2


def test_a_column_that_was_removed_is_named(street, tmp_path):
    file = tmp_path / "return.xlsx"
    file.write_bytes(write_return_workbook(sheet(street, **ADDS_UP)))
    book = openpyxl.load_workbook(file)
    book["年报"].delete_cols(3)
    book.save(file)
    with pytest.raises(Refused, match=load_return_form().columns["before"].name.zh):
        read_return_workbook(file)


def test_numbers_without_an_organisation_are_told_with_their_row(street, tmp_path):
    file = tmp_path / "return.xlsx"
    file.write_bytes(write_return_workbook(sheet(street), empty=True))
    book = openpyxl.load_workbook(file)
    book["年报"].append(["", "新支部", 2])
    book.save(file)
    with pytest.raises(Refused, match="Row 6"):
        read_return_workbook(file)


def test_a_workbook_without_the_line_of_its_office_is_none(street, tmp_path):
    file = tmp_path / "return.xlsx"
    file.write_bytes(write_return_workbook(sheet(street), empty=True))
    book = openpyxl.load_workbook(file)
    book["年报"].cell(row=5, column=1).value = "别处"
    book.save(file)
    with pytest.raises(Refused) as refusal:
        read_return_workbook(file)
    assert refusal.value.code == "statistics.no-return"


def test_numbers_that_contradict_each_other_are_not_kept(street):
    with pytest.raises(Refused) as refusal:
        save_annual_return(office=street, sheet=sheet(street, **ADDS_UP | {"male": 1}), from_sheet=True, by=make.hand())
    assert refusal.value.code == "statistics.contradiction" and "街道" in str(refusal.value)
    assert not street.annual_returns.exists()


def test_the_return_of_another_office_is_refused(street):
    with pytest.raises(Refused) as refusal:
        save_annual_return(office=orgs.street(), sheet=sheet(street), from_sheet=True, by=make.hand())
    assert refusal.value.code == "statistics.other-office"
