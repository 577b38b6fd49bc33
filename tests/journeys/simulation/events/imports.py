"""Offices upload files, some of which have a fault. What a file says must be stored, named or asked about."""

from datetime import date, timedelta
from io import BytesIO
from typing import Any

import openpyxl
from django.utils import timezone

from taizhang.domain.imports.actions.undoing import can_undo
from taizhang.domain.orgs.models import ImportRun, Membership, Placement
from taizhang.kernel.errors import Refused
from tests.journeys.simulation.district import LASTING_BRANCH, STREETS, TOP, District
from tests.journeys.simulation.events import Affected, event
from tests.journeys.simulation.events.members import invent_name
from tests.journeys.simulation.events.organizations import invent_code, note_new_branch
from tests.journeys.simulation.model import Member, Span
from tests.journeys.simulation.users import write_csv
from tests.support.factories.filling import ROSTER, blank_form


@event(1, then="undo_import")
def import_newcomer(district):
    name = invent_name(district)
    row = (name, "正式党员", name_branch(district, district.choose_branch().code), "2003-07-01")
    apply_import(district, preview_row(district, ("姓名", "人员类别", "所在党支部", "入党日期"), row))
    _note_newcomer(district, name)


@event(0)
def undo_import(district):
    runs = ImportRun.objects.filter(file_name="人员类别.csv").order_by("id")
    run = district.choose([run for run in runs if can_undo(run, timezone.now())])
    district.office().send(f"imports/{run.pk}/undoing")
    remaining = set(Membership.objects.values_list("person", flat=True))
    for key in district.members.keys() - remaining:
        member = district.members.pop(key)
        district.note_correction(member.stays[0].first)
        assert not member.payments, "Undoing the import removed a member who has paid dues."
    return Affected("/people/", LASTING_BRANCH)


@event(1)
def import_death(district):
    names = [member.person.name for member in district.members.values()]
    member = district.choose_member(lambda member: names.count(member.person.name) == 1)
    day = district.choose_day(after=member.stays[-1].first)
    row = (member.person.name, "死亡", day, name_branch(district, member.branch))
    preview = preview_row(district, ("姓名", "党籍状态", "减员日期", "所在党支部"), row)
    questions = apply_import(district, preview)
    member.leave(day, "died")
    district.note_correction(day)
    assert day > district.locked_until or "locked" in questions, "A locked period was corrected without a question."


@event(0.4)
def import_branch(district):
    code = invent_code(district)
    street = district.random.choice(STREETS)
    row = (f"{code}支部", code, f"{street}街道", "党支部", "社区", district.choose_day())
    apply_import(
        district, preview_row(district, ("党组织名称", "党组织代码", "上级党组织", "组织类别", "领域", "成立日期"), row)
    )
    note_new_branch(district, code, street)


@event(0.3)
def preview_coming_confirmation(district):
    confirmed_on = district.today + timedelta(days=5)
    branch = name_branch(district, district.choose_branch().code)
    row = (invent_name(district), branch, confirmed_on - timedelta(days=366), confirmed_on)
    preview = preview_row(district, ("姓名", "所在党支部", "入党日期", "转正日期"), row)
    assert preview["questions"] or not preview["faults"], "A confirmation that is still to come costs the whole row."


@event(0.3)
def import_roster_taken_for_posts(district):
    """Correct what a table lists, and upload another file with the same headings."""
    headings = ("姓名", "性别", "所在党支部", "甲栏", "乙栏")
    name = invent_name(district)
    cells = ("女", name_branch(district, district.choose_branch().code), "2003-07-01", "教师")
    preview = preview_row(district, headings, (name, *cells))
    answers = {preview["readings"][0]["subject"]["key"]: "member", "meaning:D": "joined_on", "meaning:E": "job"}
    apply_import(district, district.office().send(f"imports/{preview['id']}/answers", answers=answers))
    _note_newcomer(district, name)
    second = preview_row(district, headings, (invent_name(district), *cells))
    assert second["readings"][0]["subject"]["value"] == "member", "The corrected subject was forgotten."


@event(0.3)
def preview_lost_digits(district):
    book = openpyxl.Workbook()
    book.active.append(("单位名称", "银行账号", "金额（元）"))
    for number, account in enumerate(("6222020200112233445", "6222020200112233446", 6.22202020011223e18)):
        book.active.append((f"第{number}合作社", account, 100))
    file = BytesIO()
    book.save(file)
    office = district.office()
    preview = office.upload("imports", file.getvalue(), kind="register", name="补贴.xlsx")
    answers = {"new": "yes", "register": "subsidies", "document": "补贴办法", "organization": TOP}
    preview = office.send(f"imports/{preview['id']}/answers", answers=answers)
    assert "15位" in str(preview), "A number whose digits the spreadsheet has lost is taken without a note."


@event(0.3)
def upload_damaged_form(district):
    form = blank_form(ROSTER, prepare=lambda sheet: sheet.merge.extend([[5, 0, 400, 9]] * 3))
    secretary = district.secretary(district.choose_branch().code)
    try:
        secretary.upload("fillings", form, name="名册.xlsx")
    except Refused:
        return
    raise AssertionError("A form with overlapping merged ranges was analysed.")


def name_branch(district: District, code: str) -> str:
    return Placement.objects.on(district.today).get(organization__code=code).name


def preview_row(district: District, headings: tuple[str, ...], row: tuple[object, ...]) -> Any:
    return district.office().upload("imports", write_csv([headings, row]), kind="district", name=f"{headings[1]}.csv")


def apply_import(district: District, preview: Any) -> set[str]:
    """Apply an import with the usual or first answer to each question, and return the keys of the questions."""
    office = district.office()
    answered = set()
    while questions := [row for row in preview["questions"] if row["options"] and row["key"] not in answered]:
        answers = {row["key"]: row["usual"] or row["options"][0][0] for row in questions}
        preview = office.send(f"imports/{preview['id']}/answers", answers=answers)
        answered |= answers.keys()
    result = office.send(f"imports/{preview['id']}/application")
    assert result["state"] == "applied", result
    return answered


def _note_newcomer(district: District, name: str) -> None:
    row = Membership.objects.get(person__name=name)
    district.members[row.person_id] = Member(
        row.person, [Span(row.starts_on, branch=row.organization.code)], date(2003, 7, 1)
    )
    assert row.starts_on > district.locked_until, "A roster without dates changed a locked period."
