"""A street's own list from its draft to its withdrawal, members from elsewhere, and certificates of membership."""

from datetime import timedelta
from uuid import UUID

import pytest
from django.utils.translation import gettext

from taizhang.domain.forms.cost import SECONDS_PER_INPUT, load_monthly_seconds
from taizhang.domain.registers.actions.versions.withdrawal import withdraw_register
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.versions.submitted_drafts import select_waiting_runs
from taizhang.kernel.errors import Refused
from tests.journeys.simulation.district import District, NoSubject
from tests.journeys.simulation.events import Affected, event
from tests.journeys.simulation.events.imports import name_branch
from tests.journeys.simulation.model import Guest, StreetList
from tests.journeys.simulation.to_do import from_to_do_page
from tests.journeys.simulation.users import BECAUSE, must_succeed, write_csv
from tests.support.factories import registers
from tests.support.response_texts import read_text
from tests.web.registers.helpers import at

GUESTS = "incoming-members"
# A register that repeats the columns of another is refused, so each list has its own.
HEADINGS = (("实事名称", "受益户数"), ("阵地名称", "座位数"), ("品牌名称", "宣传次数"), ("驿站名称", "接待人次"))


@event(1, then="return_list withdraw_list approve_list")
def submit_list(district):
    """A street drafts a list from a file with rows of one of its branches, and submits it to the district."""
    if len(district.lists) == len(HEADINGS):
        raise NoSubject
    branch = district.choose_branch()
    name, number = HEADINGS[len(district.lists)]
    rows = dict.fromkeys(("楼道亮灯", "爱心菜园"), branch.code)
    file = write_csv([(name, "所在支部", number), *((row, name_branch(district, branch.code), 8) for row in rows)])
    office = district.office(branch.street)
    key = UUID(office.upload("imports", file, kind="register", name=f"{name}.csv")["id"])
    office.open(at("draft", key))
    own = StreetList(key, branch.street, f"{name}清单", district.today + timedelta(days=200), rows)
    _submit(district, own)
    district.lists[key] = own


@event(1, then="approve_list")
def submit_list_again(district):
    _submit(district, _choose_list(district, "draft"), reply="已核对")


@event(0.5, then="submit_list_again")
def return_list(district):
    own = _choose_list(district, "waiting")
    with must_succeed(), from_to_do_page(district.office(), own.pk) as user:
        user.submit(at("draft_decision", own.pk), verdict="return", because=BECAUSE)
    own.state = "draft"
    return Affected(at("draft_review", own.pk), own.street, BECAUSE)


@event(0.5, then="submit_list_again")
def withdraw_list(district):
    own = _choose_list(district, "waiting")
    with must_succeed(), from_to_do_page(district.office(), own.pk):
        district.office(own.street).submit(at("draft_withdrawal", own.pk))
    own.state = "draft"
    return Affected(at("draft_review", own.pk), own.street)


@event(2, then="add_row_to_list")
def approve_list(district):
    own = _choose_list(district, "waiting")
    with from_to_do_page(district.office(), own.pk) as user:
        user.submit(at("draft_decision", own.pk), verdict="approve", cap_basis="区委通知")
    own.state = "published"


@event(2)
def add_row_to_list(district):
    """Only a branch of the street can add a row. The row counts as its burden, and no other branch sees it."""
    own = _choose_list(district, "published")
    register = Register.objects.filter(title_zh=own.title).latest("version")
    branch = district.choose_branch()
    name = f"便民事项{len(own.rows) + 1}号"
    secretary = district.secretary(branch.code)
    row = {"organization": branch.code, "values": {register.definition.key: name}}
    if branch.street != own.street:
        with pytest.raises(Refused):
            secretary.send(f"registers/{register.code}/entries", **row)
        return

    before = _read_burden(district, branch.pk)
    secretary.send(f"registers/{register.code}/entries", **row)
    own.rows[name] = branch.code
    assert _read_burden(district, branch.pk) == before + SECONDS_PER_INPUT, "The row does not count as burden."
    page = secretary.open(at("entries", register.code)).text_content()
    expected = {name for name, code in own.rows.items() if district.find_successor(code) == branch.code}
    assert {name for name in own.rows if name in page} == expected, f"{branch.code} must see only {expected}."


@event(0.3)
def withdraw_published_list(district):
    own = _choose_list(district, "published")
    code = Register.objects.filter(title_zh=own.title).latest("version").code
    withdraw_register(code=code, because=BECAUSE, by=district.office().by)
    own.state = "withdrawn"
    return Affected(at("draft_review", own.pk), own.street)


@event(1, then="see_off_guest")
def register_guest(district):
    """A branch registers a member from elsewhere. The checks of members show that no roster or rate has changed."""
    if not Register.objects.filter(code=GUESTS).exists():
        registers.register(GUESTS)
    branch = district.choose_branch().code
    secretary = district.secretary(branch)
    values = {"name": f"闻思齐{len(district.guests) + 1}", "origin": "临川市远帆公司党支部"}
    key = UUID(secretary.send(f"registers/{GUESTS}/entries", organization=branch, values=values)["id"])
    district.guests[key] = Guest(key, branch)
    secretary.send(f"registers/entries/{key}/steps", step="came", on=district.today)


@event(0.7)
def see_off_guest(district):
    guest = district.choose(guest for guest in district.guests.values() if guest.is_here)
    secretary = district.secretary(district.find_successor(guest.branch))
    secretary.send(f"registers/entries/{guest.pk}/steps", step="gone", on=district.today)
    guest.is_here = False


@event(1.5)
def issue_certificate(district):
    """A certificate names a member's present branch, and never words an ended membership as a present one."""
    member = district.choose(district.members.values())
    text = read_text(district.office().submit(f"/people/{member.pk}/certificate/"))
    is_former = gettext("Certificate of former membership") in text
    assert is_former == bool(member.ending), f"The certificate of {member} is wrong about the end of the membership."
    assert is_former or name_branch(district, member.branch) in text, f"The certificate of {member} lacks the branch."


def _choose_list(district: District, state: str) -> StreetList:
    return district.choose(own for own in district.lists.values() if own.state == state)


def _submit(district: District, own: StreetList, **more: str) -> None:
    basis = {"title": own.title, "document": "街道工作方案", "ends_on": own.ends_on}
    district.office(own.street).submit(at("draft", own.pk), **basis, **more)
    # The page of a draft whose file has expired leads elsewhere without a refusal.
    if not select_waiting_runs().filter(subject_id=own.pk).exists():
        raise NoSubject
    own.state = "waiting"


def _read_burden(district: District, branch_id: UUID) -> int:
    return load_monthly_seconds([branch_id], district.today).get(branch_id, 0)
