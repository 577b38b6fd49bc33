"""Pages and documents about a past period stay as they were when organisations merge, move or end."""

import re
from copy import deepcopy
from datetime import UTC, date, datetime
from functools import partial
from html import unescape
from urllib.parse import parse_qs, urljoin, urlsplit

import pytest
from django.urls import resolve, reverse
from django.utils.timezone import localdate

from taizhang.domain.assessments.actions.schemes import publish_scheme
from taizhang.domain.assessments.models import Result
from taizhang.domain.assessments.schemefile.file import from_content
from taizhang.domain.duties.models import Duty, Seal
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.orgs.actions.organizations import OrganizationEntry
from taizhang.domain.orgs.actions.placements import (
    close_organization,
    correct_founding_day,
    merge_organizations,
    move_organization,
    reclassify_organization,
    rename_organization,
    split_organization,
)
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Membership
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.domain.reports.documents import compose_printout, find_kind
from taizhang.kernel.errors import Refused
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from taizhang.web.assessments.scores.views.mark_batches import FIELD_PREFIX
from tests.support.factories import duties, inspections, orgs
from tests.support.factories.orgs import DAY, SEED
from tests.support.scenarios.district import browser_of, gathering
from tests.web.doubts import is_question, read_confirmation
from tests.web.reorganized import APRIL, CHANGED_ON, DATED, locked_april, reorganize, reorganized

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("db", "demo_day")]
IN_APRIL = "since=2018-04-01&until=2018-04-30"
PAGES_OF_APRIL = (
    "/scores/?view=results&period=2018-M04",
    "/scores/HJ2/2018-M04/",
    "/ledger/?view=duties&period=2018-M04",
    "/ledger/?month=4",
    "/indicators/?table=summary&period=2018-M04",
    "/filling/?view=burden&month=2018-M04",
    "/organizations/?on=2018-04-30",
    "/api/v1/measures?period=2018-M04&by=child",
)


def read_main(client, address: str) -> str:
    """Return the main part of a page, or the whole answer of the API."""
    response = client.get(address, follow=True)
    assert response.status_code == 200, address
    return response.content.decode().partition("<main")[2].partition("</main>")[0] or response.content.decode()


def read_words(client, address: str) -> list[str]:
    """Return the words of a page, without its links and the tabs that lead to other periods."""
    return re.sub(r"<nav.*?</nav>|<[^>]*>", " ", read_main(client, address), flags=re.DOTALL).split()


def list_links(client, address: str) -> list[str]:
    """List the addresses to which a page leads."""
    links = re.findall(r'<a [^>]*?href="([/?][^"#]*)', read_main(client, address))
    return [urljoin(address, unescape(link)) for link in links]


def follow_links(client, addresses: list[str]) -> dict[str, int]:
    """Open one link of each kind on some pages, and return the statuses of those that do not open."""
    kinds = {}
    for link in (link for address in addresses for link in list_links(client, address)):
        parts = urlsplit(link)
        route = resolve(parts.path)
        query = parse_qs(parts.query)
        whose = route.kwargs.get("code"), *query.get("organization", ())
        if not query.keys() & {"sort", "columns", "format", "state"} and route.kwargs.get("ending") != "pdf":
            kinds.setdefault((route.view_name, whose, "on" in query), link)
    assert len(kinds) > len(addresses)
    statuses = {link: client.get(link, follow=True).status_code for link in kinds.values()}
    return {link: status for link, status in statuses.items() if status != 200}


def test_the_pages_and_printouts_of_a_locked_month_read_the_same_after_every_kind_of_change():
    cast = locked_april()
    client = browser_of(cast.street_officer)
    printouts = [
        (find_kind("roster"), cast.first, Period.of_year(2017)),
        (find_kind("year-book"), cast.second, APRIL),
        (find_kind("points-ledger"), cast.community, APRIL),
    ]
    printed = [compose_printout(*printout, date(2018, 5, 24)) for printout in printouts]
    before = {address: read_words(client, address) for address in PAGES_OF_APRIL}
    assert "共有党员9名" in printed[0].blocks[0].text
    assert "汇金社区第二支部" in before["/scores/?view=results&period=2018-M04"]

    reorganize(cast)
    # A branch that is entered late keeps its founding day, and stays out of the locked month.
    late = orgs.branch(cast.street, founded_on=date(2017, 7, 1))
    assert (late.founded_on, find_nearest_place(late.pk, DAY).starts_on) == (date(2017, 7, 1), date(2018, 5, 1))
    assert {address: read_words(client, address) for address in PAGES_OF_APRIL} == before
    assert [compose_printout(*printout, DAY) for printout in printouts] == printed


def test_a_late_entry_shows_in_a_locked_month_only_on_request():
    cast = locked_april()
    client = browser_of(cast.street_officer)
    address = "/indicators/?table=summary&period=2018-M04"
    book = partial(compose_printout, find_kind("year-book"), cast.first, APRIL, DAY)
    page = read_words(client, address)
    document = book()
    gathering(cast, "L04", title="补录的党课", held_on=date(2018, 4, 25), at=datetime(2018, 5, 23, 1, tzinfo=UTC))
    assert (read_words(client, address), book()) == (page, document)
    assert "补录的党课" in repr(book(user=Viewer(None, DAY, DAY, ignores_locks=True)))


def test_a_past_month_keeps_the_names_of_its_own_rule_pack(settings):
    client = browser_of(locked_april().street_officer)
    rules = deepcopy(duties.pack_file().content["institutions"])
    for rule in rules:
        rule["name"]["zh"] = rule["short"]["zh"] = f"新规{rule['code']}"
    duties.pack(version=2, valid_from="2019-01-01", institutions=rules)
    settings.TODAY = date(2019, 1, 10)
    assert "新规L05" in read_main(client, "/ledger/?view=duties")
    for address in (
        "/ledger/?view=duties&period=2018-M05",
        "/ledger/?year=2018",
        "/indicators/?table=summary&period=2018-M05",
    ):
        assert "新规" not in read_main(client, address), address


def test_a_locked_month_keeps_its_scheme_when_a_new_version_is_published():
    cast = locked_april()
    client = browser_of(cast.district_officer)
    addresses = PAGES_OF_APRIL[:2]
    before = [read_words(client, address) for address in addresses]
    content = {**cast.assessment.scheme.content, "version": 2, "valid_from": "2018-05-01"}
    publish_scheme(scheme_file=from_content({**content, "title": {"zh": "新方案", "en": "New scheme"}}), by=SEED)
    assert "新方案" in read_main(client, "/scores/HJ1/2018-M05/")
    assert [read_words(client, address) for address in addresses] == before


def test_the_book_of_a_merged_branch_ends_with_its_last_day():
    book = compose_printout(find_kind("year-book"), reorganized().second, Period.of_year(2018), date(2019, 1, 10))
    assert book.blocks[0].text.startswith("统计范围")
    assert "截至2018年5月24日，共有党员4名" in book.blocks[2].text


def test_a_community_that_moved_counts_its_branches_for_the_whole_year():
    cast = locked_april()
    street = orgs.organization(Kind.STREET, cast.district)
    client = browser_of(cast.district_officer)
    address = "/api/v1/measures?organization=410103010005&by=child&period=2018"
    before = client.get(address).json()["items"]
    move_organization(organization=cast.community, under=street, **DATED)
    assert {"HJ1", "HJ2"} <= {line["key"] for line in before}
    assert client.get(address).json()["items"] == before


def test_a_branch_that_was_merged_after_a_period_can_still_be_marked_for_it():
    cast = reorganized()
    client = browser_of(cast.district_officer)
    field = f"{FIELD_PREFIX}{cast.second.pk}"
    assert field in read_main(client, "/scores/marks/batch/?measure=mark:visit&period=2018-Q1")
    assert field not in read_main(client, "/scores/marks/batch/?measure=mark:visit&period=2018-Q2")


def test_the_former_office_reads_the_past_of_a_moved_branch_and_nothing_of_today():
    cast = reorganized()
    client = browser_of(cast.street_officer)
    assert "2018年5月24日" in read_main(client, "/organizations/HJ1/?on=2018-04-30")
    assert "学习党的十九大精神" in read_main(client, f"/ledger/?view=duties&organization=HJ1&{IN_APRIL}")
    later = Duty.objects.filter(organization=cast.first, due_on__gte=CHANGED_ON).values_list("pk", flat=True)
    listed = read_main(client, "/ledger/?view=duties&organization=HJ1&period=2018&also=later")
    assert later and not [key for key in later if str(key) in listed]
    assert "周建华" not in read_main(client, "/people/?year=2017&period=2018-M04")
    closed = (
        "/organizations/HJ1/",
        "/organizations/HJ1/profile/?on=2018-04-30",
        "/organizations/HJ1/printouts/roster.docx?year=2017",
        "/people/?organization=HJ1&period=2018-M04",
        "/scores/HJ1/2018-M05/?on=2018-05-10",
    )
    assert [client.get(address).status_code for address in closed] == [404] * len(closed)


def test_ended_organisations_are_found_and_say_how_they_ended():
    cast = reorganized()
    client = browser_of(cast.district_officer)
    for address in ("/search/?q=汇金二支部", "/organizations/410103010005/", "/organizations/HJ1/"):
        assert "/organizations/HJ2/" in list_links(client, address), address
    merged = read_main(client, "/organizations/HJ2/")
    assert "已于2018年5月25日并入汇金社区第一支部" in merged and "村级组织调整" in merged and "陈玉梅" in merged
    assert "/organizations/HJ1/" in list_links(client, "/organizations/HJ2/")
    assert "已于2018年5月25日撤销" in read_main(client, "/organizations/DXL/")
    assert client.get("/organizations/HJ2/renaming/").status_code == 404


def test_a_finding_still_opens_after_its_branch_was_merged(settings):
    cast = locked_april()
    finding = inspections.finding(inspections.visited(cast.second))
    merge_organizations(organization=cast.second, into=cast.first, **{**DATED, "on": date(2018, 6, 1)})
    settings.TODAY = date(2018, 6, 2)
    address = f"/findings/{finding.pk}/"
    assert browser_of(cast.street_officer).get(address).status_code == 200
    assert browser_of(cast.unit_officer).get(address).status_code == 404


def test_the_new_office_reads_the_past_of_a_moved_branch_but_not_of_the_branch_that_was_merged_into_it():
    cast = reorganized()
    client = browser_of(cast.unit_officer)
    duty = Duty.objects.in_period(APRIL).get(organization=cast.first, institution="L05")
    result = str(Result.objects.get(organization=cast.first).pk)
    assert str(duty.pk) in read_main(client, "/ledger/?view=duties&organization=HJ1&period=2018-M04")
    assert result in read_main(client, "/scores/?view=results&organization=HJ1")
    assert result not in read_main(client, "/scores/?view=results")
    assert result in read_main(browser_of(cast.secretary), "/scores/?view=results")

    assert client.get("/organizations/HJ2/").status_code == 404
    assert "/organizations/HJ2/" not in list_links(client, "/organizations/HJ1/")
    assert "/organizations/HJ2/" not in list_links(client, "/search/?q=汇金二支部")


def test_the_links_on_the_pages_of_a_past_period_and_of_an_ended_organisation_open():
    client = browser_of(reorganized().street_officer)
    addresses = [
        "/scores/?view=results&period=2018-M04",
        "/ledger/?view=duties&period=2018-M04",
        "/organizations/HJ1/?on=2018-04-30",
        "/organizations/HJ2/",
    ]
    assert follow_links(client, addresses) == {}

    # Printouts keep the earlier day.
    files = [link for link in list_links(client, "/organizations/HJ2/printouts/?on=2018-05-10") if ".docx" in link]
    assert files and all(link.endswith(("?on=2018-05-10", "&on=2018-05-10")) for link in files)


@pytest.mark.parametrize("change", ["merger", "closure", "move", "renaming", "change of kind", "split"])
def test_a_change_cannot_be_dated_into_a_locked_period(change):
    cast = locked_april()
    cast.joint.memberships.update(ends_on=date(2018, 3, 31))
    entry = OrganizationEntry("HJ3", "第三支部", "", Kind.BRANCH, Category.COMMUNITY, DAY, cast.community, "调整")
    act, values = {
        "merger": (merge_organizations, {"organization": cast.second, "into": cast.first}),
        "closure": (close_organization, {"organization": cast.joint}),
        "move": (move_organization, {"organization": cast.first, "under": cast.unit}),
        "renaming": (rename_organization, {"organization": cast.first, "name": "先锋支部", "short_name": ""}),
        "change of kind": (
            reclassify_organization,
            {"organization": cast.first, "kind": Kind.JOINT_BRANCH, "category": Category.RURAL},
        ),
        "split": (split_organization, {"organization": cast.first, "entry": entry, "people": [cast.member.person]}),
    }[change]
    values |= {"by": SEED} if change == "split" else {"by": SEED, "because": "调整"}
    with pytest.raises(Refused) as refusal:
        act(**values, on=APRIL.last)
    assert (refusal.value.code, refusal.value.values["first"]) == ("assessments.locked-tree", date(2018, 5, 1))
    act(**values, on=date(2018, 5, 1))


def test_a_later_founding_day_cannot_take_a_branch_out_of_a_locked_period():
    correct = partial(correct_founding_day, organization=locked_april().joint, because="查档", by=SEED)
    with pytest.raises(Refused) as refusal:
        correct(on=date(2018, 4, 2))
    assert refusal.value.code == "assessments.locked-tree"
    assert correct(on=APRIL.first).founded_on == APRIL.first


@pytest.mark.parametrize("change", ["departure", "transfer"])
def test_a_change_of_a_membership_in_a_locked_period_must_be_confirmed_as_a_correction(change):
    cast = locked_april()
    client = browser_of(cast.street_officer)
    person = cast.member.person
    address = reverse(f"person_{change}", args=[person.pk])
    said = {"on": "2018-04-20", "ground": "died", "to": "HJ2", "because": "补录"}
    member = Membership.objects.on(APRIL.last).filter(person=person, organization=cast.first)
    question = client.post(address, said)
    assert is_question(question)
    assert member.exists()
    assert client.post(address, read_confirmation(question)).status_code == 303
    assert not member.exists()


def test_an_admission_asks_only_if_it_is_dated_into_a_locked_period():
    client = browser_of(locked_april().street_officer)
    said = {"id": uuid7(), "name": "钱新", "organization": "HJ1", "standing": "formal", "registration": "normal"}
    asked = client.post(reverse("person_registration"), {**said, "starts_on": "2018-04-30"})
    assert is_question(asked)
    assert client.post(reverse("person_registration"), {**said, "starts_on": "2018-05-01"}).status_code == 303


@pytest.mark.parametrize(
    "address",
    [
        "/organizations/?period=2018-M04",
        "/organizations/tree/?under=410103010005&year=2017",
        "/filling/?view=burden&until=2018-04-30",
        "/points/below/?period=2018-M04",
    ],
)
def test_a_period_that_a_page_ignores_shows_no_figures_of_today_of_a_branch_that_has_left(address):
    text = read_main(browser_of(reorganized().street_officer), address)
    assert "HJ2" in text and "HJ1" not in text


def test_the_overviews_of_modules_open_for_a_past_period_after_every_kind_of_change():
    client = browser_of(reorganized().street_officer)
    for page in ("dues", "dues/accounts/HJ2", "learning", "learning/exams", "appraisals", "elections", "registers"):
        assert client.get(f"/{page}/?on=2018-04-30", follow=True).status_code == 200, page


def test_a_printout_as_of_the_day_of_the_lock_is_the_locked_one_as_on_pages():
    cast = locked_april()
    day = localdate(Seal.objects.get().at)
    book = partial(compose_printout, find_kind("year-book"), cast.first, APRIL, day)
    assert book(user=Viewer(None, DAY, day, ignores_locks=True)) == book()
    assert book(user=Viewer(None, day, day, ignores_locks=True)) != book()
