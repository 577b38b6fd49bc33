"""A new district reads what comes next, in order, until its first record is approved."""

import re
from datetime import date
from html import unescape
from urllib.parse import parse_qsl, urlsplit

import pytest

from taizhang.domain.access.actions.staffing import add_staff_member, change_secretary
from taizhang.domain.access.models import Account
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.orgs.actions.people import PersonEntry
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.periods import Period
from tests.support.factories import assessments, duties, orgs
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.support.scenarios.people import assemble
from tests.support.snapshots import once_built

pytestmark = pytest.mark.slow
DAY = date(2018, 5, 18)
MAY = Period.parse("2018-M05")


@pytest.fixture
def new(db, settings):
    settings.TODAY = DAY
    return once_built("cast", assemble)


def read_home(account) -> str:
    return browser_of(account).get("/").text


def steps(account) -> dict[str, bool]:
    return list_steps(read_home(account))


def list_steps(page: str) -> dict[str, bool]:
    """The steps on the first page of somebody, and whether each is done."""
    listed = re.search(r'<ol class="tz-items tz-begin">.*?</ol>', page, re.S)
    items = re.findall(r"<li(.*?)</li>", listed[0], re.S) if listed else []
    return {re.search(r"<(?:a|b)[^>]*>(.*?)</", item)[1]: "tz-step-done" in item for item in items}


def test_the_steps_follow_from_what_there_is_and_end_with_the_first_approval(new):
    told = steps(new.district_officer)
    assert list(told) == [
        "当年节假日", "党组织", "党员", "书记和账号", "支部委员会", "审核人员", "首次登录条",
        "制度清单", "已召开的会议", "首次下达任务", "明确任务登记人员", "考核办法", "首次登记", "首次审核",
    ]  # fmt: skip
    assert [name for name, done in told.items() if done] == ["党组织", "党员", "支部委员会", "首次登录条"]

    # New staff need slips, and a branch that has grown needs a committee.
    by = actor(new.district_officer, orgs.NOW.replace(day=DAY.day))
    for branch in (new.joint, new.unit_branch):
        change_secretary(person=orgs.person(branch), organization=branch, starts_on=DAY, by=by)
    add_staff_member(person=PersonEntry("冯晓燕"), organization=new.unit, by=by)
    for _number in range(3):
        orgs.person(new.second)
    duties.pack()
    issue_duties(period=MAY, on=DAY, by=duties.actor())
    record = gathering(new, "L05")
    changed = {name for name, done in steps(new.district_officer).items() if done != told[name]}
    assert changed == {
        "书记和账号",
        "审核人员",
        "首次登录条",
        "支部委员会",
        "制度清单",
        "已召开的会议",
        "首次下达任务",
        "首次登记",
    }

    approve_records(submission_ids=[record.submission_id], by=actor(new.street_officer))
    assert steps(new.district_officer) == {}


def test_the_office_is_led_to_a_scheme_until_it_has_one(new):
    duties.pack()
    officer = browser_of(new.district_officer)
    assert "/schemes/shipped/" in officer.get("/staffing/summary/").text
    assert "/schemes/" not in browser_of(new.street_officer).get("/staffing/summary/").text
    assessments.scheme_version()
    assert steps(new.district_officer)["考核办法"]
    assert "/schemes/" not in officer.get("/staffing/summary/").text


def test_without_an_office_both_administrators_are_led_to_its_first_account(new):
    new.district_officer.person.grants.all().delete()
    Account.objects.filter(person__grants=None).update(is_active=False)
    system = browser_of(new.system_admin)
    security = browser_of(new.security_admin)
    assert steps(new.system_admin) == steps(new.security_admin) == {"为党建办开通账号": False, "授予党建办角色": False}
    system.post("/accounts-admin/new/", {"name": "冯晓燕", "new_person": "on", "username": "feng"})
    link = unescape(re.search(r'href="(/grants/new/\?[^"]+)"', security.get("/").text)[1])
    assert 'value="feng"' in security.get(link).text
    security.post(link, {**dict(parse_qsl(urlsplit(link).query)), "reach": "subtree", "starts_on": DAY})
    assert Account.objects.get(username="feng").person.grants.get().role == "district_office"
    assert steps(new.security_admin) == {}


def test_months_before_the_start_of_the_ledger_are_not_offered_for_issuing(new):
    duties.pack()
    Placement.objects.update(starts_on=date(2018, 3, 1))
    page = browser_of(new.district_officer).get("/duties/issuances/").text
    assert re.findall(r'<option value="(2018-M\d+)"', page)[:3] == ["2018-M03", "2018-M04", "2018-M05"]

    # The running month is proposed until it was issued.
    chosen = re.compile(r'<option value="(2018-M\d\d)" selected')
    assert chosen.findall(page) == ["2018-M05"]
    issue_duties(period=MAY, on=DAY, by=duties.actor())
    assert chosen.findall(browser_of(new.district_officer).get("/duties/issuances/").text) == ["2018-M06"]
