"""No list shows the rows of an organisation outside the user's scope. The matrix sees only statuses, not contents.

A hidden branch and a hidden street each get every record that the rows of the matrix can create. The branch is below
the cast's street, so the street's officer must see its rows: that shows that the lists are not simply empty.

Each of those records belongs to the organisation that it is about. The street therefore also gets records of its own
about the hidden branch, which a grant for the street alone must not open either.
"""

import re
from dataclasses import dataclass
from datetime import date
from uuid import UUID

import pytest
from django.http import HttpResponse
from django.test import Client
from django.urls import reverse

from taizhang.core.actions import action
from taizhang.domain.access import policy
from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.assessments.models import Objection, Result, ReviewReport
from taizhang.domain.assignments.giving import give
from taizhang.domain.assignments.models import Assignment, Origin
from taizhang.domain.duties.models import Duty
from taizhang.domain.forms.models import Answer
from taizhang.domain.inspections.models import ObservationTour, Plan, TourStop, Visit
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Organization
from taizhang.domain.registers.entries.confinement import find_excluded_people
from taizhang.domain.registers.models import Entry, LogRow
from taizhang.modules.dues.models import Remittance
from taizhang.web.api.openapi import offered_permissions
from taizhang.web.ui.lists.exports import XLSX_TYPE
from taizhang.web.ui.menus.navigation import list_pages
from tests.everywhere.authorization import nouns
from tests.everywhere.authorization.apps import calendar, cases, forms, registers, reports, tours
from tests.everywhere.authorization.apps.assessments import reviewing, scores
from tests.everywhere.authorization.apps.modules import dues
from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.authorization.routes import enter
from tests.everywhere.authorization.sweeps import add_query, build_address, list_reading_routes, read
from tests.everywhere.authorization.world import DAY, MOMENT, World, clone, world
from tests.everywhere.crawls.api.crawl import rolled_back
from tests.support.factories import access, orgs
from tests.support.factories import registers as register_factory
from tests.support.response_texts import read_text
from tests.support.scenarios.district import browser_of, seen_lately
from tests.support.snapshots import once_built
from tests.web.api.programs import TODAY, problem, program_of

pytestmark = pytest.mark.slow
enter()

# Route names, some with a query. Each of these lists shows the street's officer a row of the hidden branch.
LISTS = """
organizations organization organization_tree organization_choices?q=隐蔽 people person_choices?q=mou
settings?view=staffing filling:list?view=burden
search?q=隐蔽 search?q=mou search?q=主题党日 search?q=表决记录 statistics:statistics statistics:people
ledger:ledger ledger:ledger?view=duties ledger:ledger?view=records ledger:organization indicators:table?table=summary
waiting_records?everyone=on calendar:month
paper:paper points:below wall?all=1 figures:rows form_answers cases reports:list
inspections:visits inspections:plans rounds:rounds recounts:recounts oddities:oddities findings:findings findings:new
registers:entries registers:new registers:grid registers:periods
scores:mine?view=below scores:mine?view=assessments scores:mine?view=objections scores:mine?view=marks
scores:mine?view=results&previews=on scores:batch
reviewing:meetings appraisal:list appraisal:talks appraisal:rounds committees:meetings committees:resolutions
dues:home elections:terms exams:exams exams:banks exams:papers experts:consultations learning:hours learning:courses
dues:ledger tours:list assignments:list?view=circulars
reviewing:meetings?view=meetings reviewing:meetings?view=surveys
api:organizations api:organization_children api:people api:activities api:submissions?everyone=true
api:duties api:findings api:visits api:point_balances api:register_entries api:reports api:appraisals api:talks
api:committee_meetings api:committee_decisions api:terms api:elections api:question_banks api:exam_papers api:exams
api:courses api:surveys api:register_waiting_rows
""".split()  # noqa: SIM905  # a literal list would take a line for each name
# These are for branches only, or list streets only.
OTHER_LISTS = [
    "scores:mine",
    "findings:asked",
    "programme:overview?view=figures",
    "programme:overview?view=month",
    "programme:overview",
    "programme:project",
    "inspections:new_plan",
    "reviewing:new_meeting",
]
# These show what the whole district shares, whichever organisation entered it: its calendar, connectors, rates of
# dues, register of forms, public draws and panel of experts.
SHARED = {
    *("calendar:workdays", "notices:contact", "dues:bands", "experts:panel"),
    *("filling:list", "filling:list?view=issuers", "rounds:draws"),
}
LEFT_OUT = "下级党组织不在您的权限范围内"
# These show only numbers of the organisations below.
TOTALS = """
figures:comparison programme:overview programme:project wall reports:of_organization reports:report
api:hour_totals scores:mine?view=below statistics:people elections:papers archives:briefing archives:briefing_file
""".split()  # noqa: SIM905  # as above


@dataclass
class Site:
    """The world with its two hidden organisations, and a user whose grants cover only the street itself."""

    world: World
    branch: Organization
    street: Organization
    street_only: Account
    about_branch: dict[str, UUID]  # The street's own records about the branch, by the route that shows each.

    def list_traces(self, organization: Organization) -> set[str]:
        """List the code, the name and the record identifiers by which a page would give an organisation away."""
        records = [record for (_kind, key), record in self.world.kept.items() if key == organization.pk]
        return {organization.code, organization.placements.get().name, *(str(record.pk) for record in records)}

    def read(self, client: Client, entry: str, at: Organization) -> str:
        """Return the content of a list, for the user's own organisation if the address names one."""
        name, mark, query = entry.partition("?")
        keys = ROWS[name].keys
        response = client.get(reverse(name, kwargs=keys(self.world, at) if keys else None) + mark + query, follow=True)
        assert response.status_code == 200, entry
        return response.getvalue().decode()


def build_site() -> Site:
    there = world()
    cast = there.cast
    branch = orgs.organization(Kind.BRANCH, cast.street, code="HIDDENBRANCH", name="隐蔽支部")
    street = orgs.organization(Kind.STREET, cast.district, code="HIDDENSTREET", name="隐蔽街道")
    for create in dict.fromkeys(row.keys for row in ROWS.values()):
        if create not in (None, cases.offer):  # an offer of help belongs to the cast's street
            create(there, branch)
            create(there, street)
    clone(Answer.objects.get(pk=forms.answer(there, cast.street)["key"]), branch)  # one form for both
    LogRow.objects.update(confirmed=False)
    street_only = access.account(orgs.person(cast.unit_branch))
    for role in (Role.OFFICE, Role.DISTRICT_OFFICE, Role.SECRETARY):
        access.grant(street_only, role, cast.street, Reach.OWN)
    return Site(there, branch, street, street_only, create_about(there, branch))


def create_about(there: World, branch: Organization) -> dict[str, UUID]:
    """Give the cast's street a record of each kind that it keeps about a lower organisation."""
    street = there.cast.street
    plan = Plan.objects.get(pk=calendar.plan(there, street)["key"])
    visit = clone(Visit.objects.get(pk=calendar.visit(there, branch)["key"]), plan_id=plan.pk)
    remittance = Remittance.objects.get(pk=dues.remittance(there, branch)["key"])
    clone(remittance, receiver_id=street.pk)
    clone(remittance, street, is_return=True)
    tour = clone(ObservationTour.objects.get(pk=tours.tour(there, branch)["key"]), street, office_id=street.pk)
    clone(TourStop.objects.get(pk=tours.stop(there, branch)["key"]), tour_id=tour.pk)
    meeting = reviewing.meeting(there, street)["key"]
    ReviewReport.objects.create(meeting_id=meeting, organization=branch)
    assignment = Assignment(organization=street, origin=Origin.HAND, text="慰问", due_on=DAY)
    action(give)(assignment, [branch.pk], orgs.SEED.later(MOMENT))
    values = {"year": 2018, "branch": branch.code, "problems": "分工不清"}
    entry = register_factory.entry(register_factory.register("weak-branches"), street, DAY, **values)
    register_factory.step_taken(entry, "identified", DAY)
    return {
        "inspections:plan": plan.pk,
        "inspections:visit": visit.pk,
        "tours:tour": tour.pk,
        "reviewing:meeting": meeting,
        "assignments:assignment": assignment.pk,
        "registers:entry": entry.pk,
    }


@pytest.fixture
def site(db, settings, tmp_path) -> Site:
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = date(2018, 5, 18)
    return once_built("world with hidden organisations", build_site)


def read_lists(site: Site, account: Account, at: Organization, letters: str) -> dict[str, str]:
    """Return the content of each list that one of some roles opens; the letters are those of the matrix."""
    client = seen_lately(browser_of(account))
    return {
        entry: site.read(client, entry, at)
        for entry in (*LISTS, *OTHER_LISTS)
        if any(ROWS.get(entry, ROWS[entry.partition("?")[0]]).right.allows(letter, "own") for letter in letters)
    }


def find_showing(contents: dict[str, str], traces: set[str]) -> set[str]:
    """Return the lists that contain any of some traces."""
    return {entry for entry, content in contents.items() if any(trace in content for trace in traces)}


def test_a_streets_lists_show_its_own_branch_and_nothing_of_another_street(site):
    cast = site.world.cast
    contents = read_lists(site, cast.street_officer, cast.street, "O")
    assert find_showing(contents, site.list_traces(site.street)) == set()
    assert set(LISTS) - find_showing(contents, site.list_traces(site.branch)) == set()


def test_a_branchs_lists_show_nothing_of_another_branch_or_street(site):
    cast = site.world.cast
    contents = read_lists(site, cast.secretary, cast.first, "S")
    assert find_showing(contents, site.list_traces(site.branch) | site.list_traces(site.street)) == set()


def export_with_each_permission(site: Site) -> dict[str, HttpResponse]:
    """Ask each page for its workbook, with a district officer's key for only its permission and the first branch."""
    cast = site.world.cast
    routes = [route for route in list_reading_routes() if route.gate.permission and not route.name.startswith("api:")]
    addresses = {route: add_query(build_address(site.world, route, cast.first), "format=xlsx") for route in routes}
    responses = {}
    for permission in sorted(policy.permissions(cast.district_officer, TODAY) & set(offered_permissions())):
        with rolled_back():  # An account may have only a few keys.
            program = program_of(cast.reloaded("district_officer"), permission, over=cast.first)
            client = Client(raise_request_exception=False, headers=program.headers)
            for route in routes:
                if route.gate.permission is permission:
                    responses[route.name] = client.get(addresses[route], follow=True)
    return responses


def test_a_key_for_one_branch_exports_nothing_of_another_and_gets_no_page(site):
    responses = export_with_each_permission(site)
    contents = {name: read_text(each) for name, each in responses.items() if each["Content-Type"] == XLSX_TYPE}
    assert find_showing(contents, site.list_traces(site.branch) | site.list_traces(site.street)) - SHARED == set()
    assert [name for name, each in responses.items() if name not in contents and problem(each)[0] >= 500] == []
    assert {"people", "ledger:ledger", "findings:findings", "registers:entries"} <= contents.keys()


def test_a_grant_for_a_street_alone_opens_nothing_of_its_branches_at_any_address(site):
    street = site.world.cast.street
    addresses = {route.name: build_address(site.world, route, street) for route in list_reading_routes()}
    for entry in (*LISTS, *OTHER_LISTS):
        name, _mark, query = entry.partition("?")
        if entry not in addresses:
            addresses[entry] = add_query(addresses[name], query)
    about = {f"{name} about the branch": reverse(name, args=[key]) for name, key in site.about_branch.items()}
    about["register about the branch"] = "/registers/weak-branches/"
    about["search about the branch"] = "/search/?q=2018 隐蔽"
    about["remittances about the branch"] = reverse("dues:remittances", args=[street.code])
    officer = seen_lately(browser_of(site.world.cast.street_officer))
    shown = {entry: read(officer, address) for entry, address in about.items()}
    # The street still sees the tour that it hosts, and the plan with a visit to itself, though without the branch.
    traces = site.list_traces(site.branch) | {
        str(key) for name, key in site.about_branch.items() if name not in ("tours:tour", "inspections:plan")
    }
    assert find_showing(shown, traces) == set(about)
    addresses |= about | {f"history of {name}": f"/history/?subject={key}" for name, key in site.about_branch.items()}
    client = seen_lately(browser_of(site.street_only))
    contents = {entry: read(client, address) for entry, address in addresses.items()}

    leaking = find_showing(contents, traces | site.list_traces(site.street)) - SHARED
    assert not leaking, ", ".join(sorted(leaking))
    assert [entry for entry in TOTALS if contents[entry]] == []
    # These would name no branch, but say that nobody reports, or that nobody has anything to do.
    assert contents["reviewing:meeting about the branch"] == contents["assignments:assignment about the branch"] == ""
    assert all(LEFT_OUT in contents[entry] for entry in ("dues:ledger", "dues:remittances", "points:below"))
    lists = ("people", "findings:findings", "appraisal:list", "inspections:visits", "inspections:plans")
    lists += ("reviewing:meetings?view=meetings", "register about the branch", "ledger:ledger?view=records")
    assert [entry for entry in lists if contents[entry].count(LEFT_OUT) != 1] == []
    assert "尚未登记民主评议" not in read(client, "/appraisals/?year=2017")
    assert all(LEFT_OUT not in content for content in shown.values())
    assert all(contents[entry] for entry in ("organization", "dues:home", "records:new", "scores:mine"))
    # The street has some twenty members, nearly all of them in its branches.
    for entry in ("organization", "organizations", "organization_tree"):
        assert not re.search(r"\b2\d名党员|>2\d</a>", contents[entry]), entry


@pytest.mark.parametrize("role", [Role.LEADER, Role.RECORDER, Role.OFFICE])
def test_a_grant_for_a_street_alone_has_a_home_page_and_is_offered_only_pages_that_open(site, role):
    account = access.account(orgs.person(site.world.cast.unit_branch))
    access.grant(account, role, site.world.cast.street, Reach.OWN)
    client = seen_lately(browser_of(account))
    offered = {page.url for page in list_pages(account, on=DAY)}
    assert {"/", "/ledger/", "/learning/"} <= offered
    home = client.get("/").text
    assert (LEFT_OUT in home) == (role is Role.LEADER) and "搜索：哪些支部是红灯" not in home
    assert [url for url in offered if client.get(url, follow=True).status_code != 200] == []


def test_a_grant_for_a_street_alone_gets_no_duty_or_news_that_names_a_branch(site):
    entry = Entry.objects.get(pk=site.about_branch["registers:entry"])
    titles = Duty.objects.filter(source_id__in=entry.deadlines.values("pk")).values_list("title", flat=True)
    assert list(titles) == [f"软弱涣散党组织整顿 {entry.number} · 制定方案"]
    people = [site.street_only.person_id, site.world.cast.street_officer.person_id]
    assert find_excluded_people(entry, people, DAY) == {site.street_only.person_id}


def test_a_number_of_the_branches_is_withheld_from_a_grant_for_a_street_alone_and_is_not_zero(site):
    client = seen_lately(browser_of(site.street_only))
    assert '<data value="无权查看">' in read(client, "/indicators/rows/?i=organizations.branches")
    assert LEFT_OUT in read(client, "/indicators/rows/?i=members")  # The street has members of its own.


def test_the_security_administrator_finds_the_grants_that_leave_out_lower_organisations(site):
    cast = site.world.cast
    clerk = access.grant(role=Role.RECORDER, over=cast.street, reach=Reach.OWN)
    access.grant(cast.street_officer, Role.RECORDER, cast.community, Reach.OWN)
    holders = Grant.objects.without_lower(date(2018, 5, 18)).values_list("person", flat=True)
    assert set(holders) == {site.street_only.person_id, clerk.person_id}
    page = seen_lately(browser_of(cast.security_admin)).get("/grants/?state=alone").text
    assert clerk.person.name in page and cast.secretary.person.name not in page


@pytest.mark.parametrize(
    ("entry", "model", "create", "changes"),
    [
        ("scores:assessment", Result, scores.result, {}),
        ("scores:assessment", Objection, scores.objection, {}),
        ("registers:registers", Entry, registers.entry, {"serial": 99}),
        ("filling:list", Answer, forms.answer, {}),
    ],
)
def test_a_count_ignores_rows_outside_the_users_scope(site, entry, model, create, changes):
    street = site.world.cast.street
    row = model.objects.get(pk=create(site.world, street)["key"])
    client = seen_lately(browser_of(site.street_only))

    def read_page() -> str:
        return re.sub("[A-Za-z0-9]{64}", "", site.read(client, entry, street))  # without the CSRF token

    before = read_page()
    if model is Result:  # It stores the place in which it was assessed.
        changes = {"path": site.world.cast.joint.placements.get().path}
    clone(row, site.world.cast.joint, **changes)
    assert read_page() == before


def test_a_row_that_is_chosen_by_its_identifier_is_found_only_in_the_users_scope(site):
    client = browser_of(site.world.cast.street_officer)
    batch = {"measure": "mark:visit", "period": "2018-Q2", "denominator": 100, "because": "走访"}
    for organization, is_found in ((site.branch, True), (site.street, False)):
        duty = site.world.duty(organization).pk
        record = nouns.activity(site.world, organization)["key"]
        responses = [
            client.get(f"/duties/waivers/?id={duty}"),
            client.get(f"/history/?subject={record}&kind=activity"),
            client.post("/scores/marks/batch/", {**batch, f"mark-{organization.pk}": 88}),
        ]
        assert [response.status_code == 200 for response in responses] == [is_found] * 3
        assert (f"{organization.code} 的主题党日" in client.get(f"/findings/new/?record={record}").text) == is_found


def test_the_rows_behind_a_number_of_a_report_are_limited_to_the_users_scope(site):
    cast = site.world.cast
    address = reverse("reports:number", kwargs=reports.number(site.world, cast.street))
    contents = [browser_of(account).get(address).text for account in (cast.street_officer, site.street_only)]
    duties = {str(key) for key in Duty.objects.filter(organization=cast.first).values_list("pk", flat=True)}
    assert [any(key in content for key in duties) for content in contents] == [True, False]
