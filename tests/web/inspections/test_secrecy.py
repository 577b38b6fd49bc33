"""Of an unannounced visit know, before it is made, those who plan for its office and its inspectors; nobody else."""

from datetime import date
from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from taizhang.core.models import AuditEntry
from taizhang.domain.feeds.entries import collect_entries
from taizhang.domain.feeds.models import Feed
from taizhang.domain.inspections.draws.sampling import DrawRequest
from taizhang.domain.inspections.models import Visit
from taizhang.domain.inspections.visits.actions.visits import VisitEntry, assign_inspectors, plan_visit
from taizhang.kernel.errors import Refused
from tests.support.factories.inspections import conclusion, draw, draw_result, inspector, plan, round
from tests.support.factories.orgs import DAY, NOW, SEED
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
JUNE = date(2018, 6, 12)
PURPOSE = "不打招呼看党员大会记录"
TITLE = "六月暗访"


@pytest.fixture
@built_once
def secret(town) -> Visit:
    """The district comes to the first branch without notice."""
    june = round(plan(town.district), "unannounced", title=TITLE)
    entry = VisitEntry(town.first, JUNE, "二人", PURPOSE, round=june)
    return plan_visit(plan=june.plan, entry=entry, by=SEED)


def doors(visit: Visit) -> tuple[str, ...]:
    """Every page that tells of visits."""
    return (
        "/",
        "/visits/",
        "/visits/?format=print",
        f"/visits/plans/{visit.plan_id}/",
        "/calendar/?organization=HJ1&month=2018-06",
        "/calendar/?organization=HJ1&month=2018-06&view=list",
        "/calendar/?organization=410103010&view=day&day=2018-06-12",
        f"/visits/{visit.pk}/",
        f"/history/?subject={visit.pk}",
        "/search/?q=不打招呼",
        f"/search/?q={TITLE[:2]}",
        "/visits/rounds/",
        f"/visits/rounds/{visit.round_id}/",
        f"/organizations/{visit.organization.code}/",
        "/visits/recounts/",
        "/api/v1/visits",
        "/draws/",
        "/wall/?all=1",
    )


def told(account, visit: Visit, *addresses: str) -> list[str]:
    """The doors through which somebody hears of a visit; all are tried unless some are named."""
    browser = browser_of(account)
    found = []
    for address in addresses or doors(visit):
        answer = browser.get(address)
        body = answer.content.decode().split("<main")[-1]
        shown = answer.status_code == 200 and (str(visit.pk) in address or f"/visits/{visit.pk}/" in body)
        if shown or PURPOSE in body or TITLE in body:
            found.append(address)
    return found


def test_neither_the_branch_nor_the_street_nor_a_leader_hears_of_it(town, secret):
    for account in (town.secretary, town.street_officer, town.leader):
        assert told(account, secret) == []


def test_whoever_plans_for_the_office_sees_it(town, secret):
    addresses = [f"/visits/{secret.pk}/", "/visits/", f"/history/?subject={secret.pk}"]
    assert told(town.district_officer, secret, *addresses) == addresses


def test_an_inspector_sees_his_own_and_nobody_elses(town, secret):
    who = town.other_secretary
    assign_inspectors(visit=secret, people=[inspector(town.district, who.person).person_id], by=SEED)
    assert told(who, secret, f"/visits/{secret.pk}/")
    assert told(town.secretary, secret, "/", "/visits/", f"/visits/{secret.pk}/") == []


def test_once_it_was_concluded_the_branch_reads_of_it(town, secret):
    conclusion(secret)
    assert told(town.secretary, secret, f"/visits/{secret.pk}/")


def test_looking_from_a_later_day_lifts_no_veil(town, secret):
    browser = browser_of(town.secretary)
    for address in ("/visits/?on=2018-07-01", f"/visits/{secret.pk}/?on=2018-07-01", "/calendar/?on=2018-07-01"):
        assert PURPOSE not in browser.get(address).content.decode()


def test_no_calendar_program_is_told_not_even_an_inspectors(town, secret):
    for account in (town.secretary, town.district_officer):
        made = {"made_at": NOW, "expires_on": date(2019, 1, 1), "token_hash": account.username}
        feed = Feed.objects.create(person=account.person, organization=town.first, **made)
        assert [each for each in collect_entries(feed, on=DAY) if each.uid.startswith("visit-")] == []
        assert [each for each in collect_entries(feed, on=date(2018, 6, 13)) if each.uid.startswith("visit-")]


def test_another_office_that_comes_too_close_is_told_whose_it_is_but_no_day(town, secret):
    theirs = plan(town.street)
    with pytest.raises(Refused) as refusal:
        plan_visit(plan=theirs, entry=VisitEntry(town.first, date(2018, 6, 20), "二人", "查看"), by=SEED)
    said = refusal.value.sentence()
    assert "二七区委" in said
    assert "June 12" not in said
    assert "September 30, 2018" in said  # three months after the round, not after the visit


def test_trying_day_after_day_tells_another_office_no_more_than_the_days_of_the_round(town, secret):
    browser = browser_of(town.street_officer)
    ours = plan(town.street)
    address = reverse("inspections:arranging", args=[ours.pk])

    def look(on: str) -> str:
        page = browser.get(address, {"organization": "HJ1", "visits_on": on}).content.decode()
        return page.split('id="outlook"')[1].split("</div>")[0]

    assert len({look(f"2018-06-{day:02}").replace(f"6月{day}日", "") for day in (4, 11, 12, 13, 25)}) == 1


def test_no_workbook_holds_it(town, secret):
    for account, rows in ((town.secretary, 0), (town.leader, 0), (town.district_officer, 1)):
        book = load_workbook(BytesIO(b"".join(browser_of(account).get("/visits/?format=xlsx").streaming_content)))
        cells = [cell for row in book.active.iter_rows(values_only=True) for cell in row]
        assert cells.count(PURPOSE) == rows


def test_a_published_draw_names_neither_the_round_nor_who_was_drawn(town):
    june = round(plan(town.district), "unannounced", title=TITLE)
    draw_result(draw(june, DrawRequest({"A": 1}, each=0)))
    visited = june.visits.get()
    assert told(town.secretary, visited) == []
    assert told(town.district_officer, visited, "/draws/") == []


def test_the_trail_names_neither_the_branch_nor_the_day(town, secret):
    entry = AuditEntry.objects.get(verb="visits.arrange")
    assert entry.organization_id == town.district.pk
    assert PURPOSE not in entry.subject_label
    assert "2018-06-12" not in str(entry.details)
