"""The first day: from an empty installation through the checklist of the office's home page."""

from django.conf import settings
from django.test import Client

from tests.journeys.first_year.county import COLLEAGUE, COUNTY, OFFICER, SEATS, YEAR_END, County
from tests.journeys.first_year.pages import Page, open_page
from tests.journeys.first_year.users import User, read_slip
from tests.support.servers import wait_until
from tests.web.first_day import PASSWORD

ADMINISTRATOR = "宋立新"
COLLEAGUES = {"security_admin": "唐国安", "audit_admin": "邓淑芬", "district_office": OFFICER}
CARD = ".//*[contains(concat(' ', @class, ' '), ' tz-card ')]"
STEP = ".//ol[contains(@class, 'tz-begin')]/li"


def found_county(county: County, begun_periods: str) -> dict[str, User]:
    """Take the steps of the checklist, and return the users by name."""
    users = _set_up()
    office = users[OFFICER]
    _import_lists(office, county)
    for township, clerk in county.clerks.items():
        _add_staff(_follow_step(office, "审核人员"), township, clerk)
    _issue_duties(office, begun_periods)
    _staff_committees(_follow_step(office, "明确任务登记人员"), county)
    supplied = _follow_step(office, "考核办法")
    for scheme in county.schemes:
        supplied.find(f"{CARD}[.//button[contains(., '采用此办法')]]", scheme).press("采用此办法").press("发布")
    users |= _print_slips(users[ADMINISTRATOR], next(iter(county.branches)))
    left = office.open().select(f"{STEP}[not(contains(@class, 'tz-step-done'))]/div[1]/*[1]")
    assert [step.text for step in left] == ["已召开的会议", "首次登记", "首次审核"]
    return users


def _set_up() -> dict[str, User]:
    own = {"name": ADMINISTRATOR, "username": "song", "password": PASSWORD, "again": PASSWORD}
    typed = {"setup_code": settings.SETUP_SECRET, "name": COUNTY, "short_name": "沁川县委", "code": "410999"}
    typed |= {f"system_admin-{name}": value for name, value in own.items()}
    typed |= {f"{role}-name": name for role, name in COLLEAGUES.items()}
    slips = open_page(Client(), "/").press("完成设置", **typed)
    users = {name: read_slip(slips.find(CARD, name)) for name in COLLEAGUES.values()}
    return users | {ADMINISTRATOR: User(own["username"], PASSWORD)}


def _follow_step(user: User, label: str) -> Page:
    return user.open().find(f"{STEP}/div/a", label).follow()


def _import_lists(office: User, county: County) -> None:
    files = [county.write_organizations(), county.write_roster()]
    run = _follow_step(office, "组织").press("上传并预览", file=files).press("确认导入")
    wait_until(lambda: office.open(run.address).offers("确认撤销"))


def _follow_gap(staffing: Page, committee: str, action: str) -> Page:
    return staffing.find(f".//li[div/a='{committee}']", action).follow()


def _add_staff(staffing: Page, committee: str, name: str) -> None:
    form = _follow_gap(staffing, committee, "添加工作人员")
    form.press("添加工作人员", name=name)


def _issue_duties(office: User, begun_periods: str) -> None:
    """Issue the first month. The meetings of the year's end are still to come, so they need records in any case."""
    page = _follow_step(office, "首次下达任务").press("下达")
    assert page.offers("保存处理方式") == bool(begun_periods), page
    if begun_periods:
        offered = page.element.xpath(".//input[@name='recorded']/@value")
        page.press("保存处理方式", begun=begun_periods, recorded=[code for code in offered if code in YEAR_END])


def _staff_committees(staffing: Page, county: County) -> None:
    _add_staff(staffing, COUNTY, COLLEAGUE)
    for committee, branch in county.leaders.items():
        form = _follow_gap(staffing, committee, "登记班子成员")
        form.press("保存", **{seat: county.name_member(branch, place) for seat, place in SEATS.items()})


def _print_slips(administrator: User, branch: str) -> dict[str, User]:
    """Print the slips of all office holders, and those of a branch's members, of whom one will sign in."""
    form = _follow_step(administrator, "首次登录条")
    slips = form.press("生成登录条").select(CARD)
    form = form.follow("批量发放党员登录条")
    option = form.find_option("organization", branch)
    slips += form.press("生成登录条", organization=option).select(CARD)[:1]
    return {slip.find(".//h2").text: read_slip(slip) for slip in slips}
