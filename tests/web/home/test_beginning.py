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
from taizhang.domain.orgs.names import placement
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.records.models import Activity
from taizhang.kernel.periods import Period
from tests.support.factories import assessments, duties, meeting_lists, orgs, schemes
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


def test_the_steps_stand_in_order_and_follow_from_what_there_is(new):
    page = read_home(new.district_officer)
    assert "2个支部尚未登记书记" in page and "1个党建办尚无审核人员" in page
    told = list_steps(page)
    assert list(told) == [
        "当年节假日", "党组织", "党员", "书记和账号", "支部委员会", "审核人员", "首次登录条",
        "制度清单", "已召开的会议", "首次下达任务", "落实任务登记人员", "考核办法", "首次登记", "首次审核",
    ]  # fmt: skip
    assert [name for name, done in told.items() if done] == ["党组织", "党员", "支部委员会", "首次登录条"]
    duties.pack()
    issue_duties(period=MAY, on=DAY, by=duties.actor())
    told = steps(new.district_officer)
    assert told["制度清单"] and told["首次下达任务"] and not told["首次登记"]


def test_imported_meetings_bring_the_duties_and_leave_the_list_until_there_is_a_scheme(new, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    duties.pack()
    by = actor(new.district_officer)
    meeting_lists.take([meeting_lists.meeting()], by, duties="issue")
    approve_records(submission_ids=[Activity.objects.get().submission_id], by=actor(new.street_officer))
    told = steps(new.district_officer)
    assert (told["已召开的会议"], told["首次下达任务"], told["考核办法"]) == (True, True, False)
    schemes.published()
    assert steps(new.district_officer) == {}


def test_a_step_is_done_only_when_nobody_is_missing(new):
    by = actor(new.district_officer, orgs.NOW.replace(day=DAY.day))
    for branch in (new.joint, new.unit_branch):
        change_secretary(person=orgs.person(branch), organization=branch, starts_on=DAY, by=by)
    add_staff_member(person=PersonEntry("冯晓燕"), organization=new.unit, by=by)
    page = read_home(new.district_officer)
    told = list_steps(page)
    assert (told["书记和账号"], told["审核人员"], told["首次登录条"]) == (True, True, False)
    assert "3人尚无首次登录条" in page


def test_the_list_names_what_would_make_a_result_unfair(new):
    for _number in range(3):
        orgs.person(new.second)
    duties.pack()
    issue_duties(period=MAY, on=DAY, by=duties.actor())
    page = read_home(new.district_officer)
    told = list_steps(page)
    assert not (told["支部委员会"] or told["落实任务登记人员"] or told["考核办法"])
    assert "尚未登记支委会的支部：1" in page
    assert "班子成员不足3人的党委和党总支：4" in page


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


def test_the_list_is_gone_with_the_first_approval(new):
    duties.pack()
    issue_duties(period=MAY, on=DAY, by=duties.actor())
    record = gathering(new, "L05")
    assert steps(new.district_officer)["首次登记"]
    approve_records(submission_ids=[record.submission_id], by=actor(new.street_officer))
    assert steps(new.district_officer) == {}


def test_each_reads_only_what_is_his_to_do(new):
    assert list(steps(new.system_admin)) == ["首次登录条"]
    assert steps(new.leader) == steps(new.security_admin) == {}


def test_the_running_month_is_proposed_until_it_was_issued(new):
    duties.pack()
    officer = browser_of(new.district_officer)
    chosen = re.compile(r'<option value="(2018-M\d\d)" selected')
    assert chosen.findall(officer.get("/duties/issuances/").content.decode()) == ["2018-M05"]
    issue_duties(period=MAY, on=DAY, by=duties.actor())
    assert chosen.findall(officer.get("/duties/issuances/").content.decode()) == ["2018-M06"]


def test_an_office_counts_no_lights_on_its_first_day(new, settings):
    duties.pack()
    issue_duties(period=MAY, on=DAY, by=duties.actor())
    Placement.objects.filter(path__startswith=placement(new.street, DAY).path).update(starts_on=DAY)
    page = browser_of(new.street_officer).get("/").text
    assert "灯色自次日起统计" in page and "light=green" not in page
    settings.TODAY = date(2018, 5, 19)
    page = browser_of(new.street_officer).get("/").text
    assert "灯色自次日起统计" not in page and "light=green" in page


def test_months_before_the_start_of_the_ledger_are_not_offered_for_issuing(new):
    duties.pack()
    Placement.objects.update(starts_on=date(2018, 3, 1))
    page = browser_of(new.district_officer).get("/duties/issuances/").text
    assert re.findall(r'<option value="(2018-M\d+)"', page)[:3] == ["2018-M03", "2018-M04", "2018-M05"]
