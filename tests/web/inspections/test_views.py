"""Offices plan visits below them; who is visited sees it; nobody else does."""

from datetime import date

import pytest
from django.urls import reverse

from taizhang.domain.inspections.models import Plan, Visit, Widening
from taizhang.domain.inspections.visits.actions.plans import create_plan
from taizhang.domain.inspections.visits.actions.visits import VisitEntry, plan_visit
from taizhang.kernel.ids import uuid7
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
JUNE = date(2018, 6, 12)


def at(name: str, *keys) -> str:
    return reverse(f"inspections:{name}", args=keys)


def drawn(office, subject: str = "组织生活落实情况") -> Plan:
    return create_plan(office=office, year=2018, subject=subject, basis="年度计划", by=SEED)


def visited(plan: Plan, of, on: date = JUNE) -> Visit:
    return plan_visit(plan=plan, entry=VisitEntry(of, on, "王科长等二人", "查看会议记录"), by=SEED)


def said(response) -> str:
    return response.content.decode()


def typed(of: str, on: date = JUNE, **more):
    return {"id": uuid7(), "organization": of, "visits_on": on, "visitors": "二人", "purpose": "查看", **more}


def test_an_office_draws_up_its_plan_and_a_second_is_refused_with_the_way_to_merge(town):
    browser = browser_of(town.street_officer)
    form = {"office": "410103010", "year": 2018, "subject": "三会一课", "basis": "区委批准"}
    assert browser.post(at("new_plan"), form).status_code == 303
    second = browser.post(at("new_plan"), {**form, "subject": "党费收缴"})
    assert second.status_code == 422
    assert "已有一项督查：“三会一课”" in said(second)
    assert "并入" in said(second)
    assert Plan.objects.count() == 1


def test_an_office_draws_up_no_plan_for_another(town):
    form = {"office": "410103", "year": 2018, "subject": "三会一课", "basis": "批准"}
    assert browser_of(town.street_officer).post(at("new_plan"), form).status_code == 422
    assert browser_of(town.secretary).post(at("new_plan"), form).status_code == 403
    assert not Plan.objects.exists()


def test_a_plan_is_widened_and_that_is_undone(town):
    plan = drawn(town.street)
    browser = browser_of(town.street_officer)
    form = {"subject": "组织生活和党费", "basis": "年度计划", "because": "合并督查"}
    answer = browser.post(at("widening", plan.pk), form)
    assert answer.status_code == 303
    page = said(browser.get(at("plan", plan.pk)))
    assert "组织生活和党费" in page
    assert "组织生活落实情况" in page
    undo = at("undoing", plan.pk, Widening.objects.get().pk)
    assert undo in page  # the flash offers it
    assert browser.post(undo).status_code == 303
    plan.refresh_from_db()
    assert plan.subject == "组织生活落实情况"


def test_a_visit_is_planned_shown_to_the_branch_and_undone(town):
    plan = drawn(town.street)
    browser = browser_of(town.street_officer)
    assert browser.post(at("arranging", plan.pk), typed("HJ1")).status_code == 303
    made = Visit.objects.get()
    branch = browser_of(town.secretary)
    for address in (at("visits"), at("plans"), at("plan", plan.pk), at("visit", made.pk)):
        assert branch.get(address).status_code == 200
    assert "五里堡街道" in said(branch.get(at("visits")))
    assert browser.post(at("cancellation", made.pk) + "?taken-back=1").status_code == 303
    assert not Visit.objects.standing().exists()


def test_a_day_too_close_is_told_before_and_refused_after(town):
    theirs = drawn(town.district)
    ours = drawn(town.street)
    visited(theirs, town.first)
    browser = browser_of(town.street_officer)
    look = browser.get(at("arranging", ours.pk), {"organization": "HJ1", "visits_on": "2018-07-01"})
    assert "二七区委" in said(look)
    assert "2018年9月12日" in said(look)
    refused = browser.post(at("arranging", ours.pk), typed("HJ1", date(2018, 7, 1)))
    assert refused.status_code == 422
    assert "二七区委已定于2018年6月12日到汇金社区第一支部督查" in said(refused)
    assert Visit.objects.count() == 1


def test_a_free_day_and_one_on_which_nobody_works_are_told(town):
    plan = drawn(town.street)
    browser = browser_of(town.street_officer)

    def look(on: str) -> str:
        return said(browser.get(at("arranging", plan.pk), {"organization": "汇金一支部", "visits_on": on}))

    assert "没有其他督查，可以安排" in look("2018-06-12")
    assert "当日为休息日" in look("2018-06-16")
    assert "不是日期" in look("2018-13-45")
    assert "没有" in look("2018-06-12").replace("汇金一支部", "")


def test_an_organisation_out_of_reach_is_not_visited(town):
    plan = drawn(town.street)
    for of in ("JYJ1", "不存在", "410103", "<script>"):
        answer = browser_of(town.street_officer).post(at("arranging", plan.pk), typed(of))
        assert answer.status_code == 422, of
        assert "<script>" not in said(answer), of
        assert not Visit.objects.exists(), of


def test_a_visit_is_cancelled_with_a_reason_and_let_take_place(town):
    one = visited(drawn(town.street), town.first)
    browser = browser_of(town.street_officer)
    assert browser.post(at("cancellation", one.pk), {"because": ""}).status_code == 303
    assert Visit.objects.standing().exists()
    browser.post(at("cancellation", one.pk), {"because": "防汛值守"})
    page = said(browser_of(town.secretary).get(at("visit", one.pk)))
    assert "防汛值守" in page
    assert "已取消" in page
    assert browser.post(at("restoration", one.pk)).status_code == 303
    assert Visit.objects.standing().exists()


def test_another_branch_and_another_office_see_nothing_and_change_nothing(town):
    plan = drawn(town.district)
    one = visited(plan, town.first)
    other = browser_of(town.other_secretary)
    for address in (at("visit", one.pk), at("plan", plan.pk)):
        assert other.get(address).status_code == 404
    assert "第一支部" not in said(other.get(at("visits"))).split("<main")[1]
    street = browser_of(town.street_officer)
    assert street.get(at("visit", one.pk)).status_code == 200  # it is below
    for verb in ("cancellation", "restoration"):
        assert street.post(at(verb, one.pk), {"because": "不要来"}).status_code == 404
    for verb in ("widening", "arranging"):
        assert street.get(at(verb, plan.pk)).status_code == 404
    assert Visit.objects.standing().exists()


def test_a_branch_reads_of_a_plan_only_its_own_visits(town):
    plan = drawn(town.street)
    visited(plan, town.first), visited(plan, town.second)
    page = said(browser_of(town.secretary).get(at("plan", plan.pk)))
    assert "汇金社区第一支部" in page
    assert "汇金社区第二支部" not in page


def test_the_list_is_filtered_by_state_day_and_organisation(town):
    plan = drawn(town.street)
    visited(plan, town.first), visited(plan, town.second, date(2018, 7, 3))
    browser = browser_of(town.street_officer)

    def rows(query: str) -> tuple[bool, bool]:
        page = said(browser.get(at("visits") + query)).split('id="list"')[1]
        return "第一支部" in page, "第二支部" in page

    assert rows("?show=all") == (True, True)
    assert rows("?day=2018-07-03") == (False, True)
    assert rows("?organization=HJ1") == (True, False)
    assert rows("?state=over") == (False, False)
    assert browser.get(at("visits") + "?organization=JYJ").status_code == 404
    assert browser.get(at("visits") + "?format=xlsx").status_code == 200


def test_the_queries_of_a_plan_do_not_grow(town, django_assert_max_num_queries):
    plan = drawn(town.street)
    for of in (town.first, town.second, town.joint):
        visited(plan, of)
    browser = browser_of(town.street_officer)
    browser.get(at("plan", plan.pk))
    with django_assert_max_num_queries(15):
        browser.get(at("plan", plan.pk))
    with django_assert_max_num_queries(15):
        browser.get(at("arranging", plan.pk) + "?organization=HJ1&visits_on=2018-06-12")


def test_pages_speak_english(town):
    one = visited(drawn(town.street), town.first)
    browser = browser_of(town.street_officer)
    browser.cookies["django_language"] = "en"
    for address in (at("visits"), at("plans"), at("new_plan"), at("visit", one.pk), at("plan", one.plan_id)):
        page = said(browser.get(address))
        assert "Inspections" in page.split("<main")[1]


def test_who_is_visited_reads_it_at_home(town):
    one = visited(drawn(town.street), town.first)
    home = said(browser_of(town.secretary).get("/"))
    assert f"/visits/{one.pk}/" in home
    assert "五里堡街道前来督查：查看会议记录" in home
    assert f"/visits/{one.pk}/" not in said(browser_of(town.other_secretary).get("/"))


def test_home_with_a_visit_to_come_asks_no_more_than_fifteen_times(town, django_assert_max_num_queries):
    visited(drawn(town.street), town.first)
    browser = browser_of(town.secretary)
    browser.get("/")
    with django_assert_max_num_queries(15):
        browser.get("/")


def test_of_a_visit_that_was_not_made_the_page_asks_why(town):
    plan = drawn(town.district)
    missed = visited(plan, town.first, date(2018, 5, 31))
    Visit.objects.filter(pk=missed.pk).update(visits_on=date(2018, 5, 30))
    browser = browser_of(town.district_officer)
    address = at("visit", missed.pk)
    assert "登记未前往原因" in said(browser.get(address))
    browser.post(at("cancellation", missed.pk), {"because": ""})
    assert not missed.cancellations.exists()
    assert browser.post(at("cancellation", missed.pk), {"because": "当天防汛值守"}).status_code == 303
    page = said(browser.get(address))
    assert "当天防汛值守" in page and "登记未前往原因" not in page
