"""A vacancy is seen, and a by-election fills it without being taken for the election at the end of a term."""

from dataclasses import dataclass
from datetime import date, timedelta
from io import BytesIO
from uuid import UUID

import docx
import lxml.html
import pypdfium2
import pytest
from django.urls import reverse

from taizhang.core.models import AuditEntry
from taizhang.core.safeguards.doubts import listen_for_doubts
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.endings import undo_ending
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.actions.organizations import update_description
from taizhang.domain.orgs.actions.posts import appoint_person, end_post
from taizhang.domain.orgs.facts import get_facts_by_day
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Organization, Person, Placement, Post
from taizhang.domain.orgs.tree.committees import find_branches_without_committee
from taizhang.kernel.periods import Period
from taizhang.modules.elections.actions import confirmation, preparation, voting
from taizhang.modules.elections.choices import Contest
from taizhang.modules.elections.entries import ElectionEntry
from taizhang.modules.elections.members import find_sitting
from taizhang.modules.elections.models import Election
from taizhang.modules.elections.vacancies.areas import load_vacancies
from taizhang.modules.elections.vacancies.seats import Tenure, count_seats, load_seats
from taizhang.web.ui.submissions.seen import SEEN_FIELD
from tests.modules.elections.stages import CONFIRMED_ON, LAST_ELECTION, confirmed, find_refusal
from tests.support.factories import orgs
from tests.support.factories.modules.elections import DAY, Meeting, add_members, by_election
from tests.support.factories.orgs import SEED
from tests.support.response_texts import read_text
from tests.support.scenarios.district import actor, browser_of, district, seen_lately
from tests.support.scenarios.people import Cast
from tests.support.snapshots import once_built
from tests.web.api.programs import new, program_of

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("demo_day")]
LEFT_ON = date(2018, 5, 2)
OPENING = "/elections/new/?organization=HJ1&by_election=1"


@dataclass
class Vacancy:
    """The first branch, whose term ends in June, and whose committee of three has lost a commissioner."""

    town: Cast
    kind: PostKind  # The post that fell vacant.

    def open(self, **more) -> Meeting:
        return by_election(self.town.first, actor(self.town.secretary), **more)

    def hold(self) -> Meeting:
        held = self.open().nominate().call_roll().count()
        held.do(voting.assign_posts, posts={})
        return held.submit()

    def decide(self, held: Meeting, action=confirmation.confirm_election, **values) -> None:
        held.do(action, by=actor(self.town.street_officer), **values)


@pytest.fixture
def vacancy() -> Vacancy:
    return once_built("a vacant seat", build_vacancy)


def build_vacancy() -> Vacancy:
    town = district()
    update_description(organization=town.first, facts={"elected_on": LAST_ELECTION}, by=SEED)
    issue_duties(period=Period.parse("2018-M05"), on=DAY, by=SEED, organizations=[town.first.pk])
    post = Post.objects.filter(organization=town.first).exclude(kind=PostKind.SECRETARY).order_by("kind").last()
    end_post(post=post, on=LEFT_ON, by=SEED)
    return Vacancy(town, PostKind(post.kind))


def list_posts(organization: Organization) -> list[tuple]:
    return sorted(organization.posts.values_list("person", "kind", "starts_on", "ends_on"), key=str)


def appoint(organization: Organization, key: UUID, kind: PostKind = PostKind.COMMISSIONER, on: date = DAY) -> Post:
    return appoint_person(
        person=Person.objects.get(pk=key), organization=organization, kind=kind, starts_on=on, by=SEED
    )


def list_committee_days(organization: Organization, *days: date) -> list[bool]:
    facts = get_facts_by_day([organization.pk], days)
    return [facts[day][organization.pk].facts.has_committee for day in days]


def read_trail(client, address: str) -> str:
    return lxml.html.fromstring(client.get(address).text).find_class("tz-trail")[0].text_content()


def read_paper(client, held: Meeting, kind: str) -> str:
    response = client.get(reverse("elections:document", args=[held.election.pk, kind, "docx"]))
    return "".join(paragraph.text for paragraph in docx.Document(BytesIO(response.getvalue())).paragraphs)


@pytest.mark.parametrize(
    ("others", "vacant"),
    [
        ([(900, 5)], 1),
        ([(900, 5), (900, 200)], 2),
        ([(900, 5), (4, None)], 0),  # The successor followed.
        ([(900, 5), (12, None)], 0),  # The successor was entered first.
        ([(900, 5), (-10, None)], 0),  # The successor begins soon.
        ([(900, None), (12, 5)], 0),  # An appointment by mistake.
        ([(900, 490), (900, 490)], 0),  # The last election made the committee smaller.
    ],
)
def test_a_seat_is_vacant_if_its_holder_left_in_this_term_without_a_successor(others, vacant):
    """Each post is given by how many days ago it began and ended. Two members stay, and the term is 500 days old."""

    def ago(days: int | None) -> date | None:
        return None if days is None else DAY - timedelta(days=days)

    tenures = [
        Tenure(UUID(int=number), PostKind.COMMISSIONER, ago(first), ago(last), ago(500), None, None)
        for number, (first, last) in enumerate([(900, None), (900, None), *others])
    ]
    assert count_seats(tenures, DAY).vacant == vacant


def test_a_vacancy_is_seen_and_filled_on_the_pages_with_one_return(vacancy):
    town = vacancy.town
    secretary, office = (seen_lately(browser_of(person)) for person in (town.secretary, town.street_officer))
    assert "缺额1名" in secretary.get("/").text
    assert "缺额1名" in office.get("/organizations/HJ1/").text
    below = "班子有缺额的党组织：1个"
    assert all(below in office.get(address).text for address in ("/", "/inbox/"))
    listed = office.get("/elections/?state=vacant").text
    assert ("缺额1名" in listed, "/organizations/HJ2/" in listed) == (True, False)
    assert "筹备补选" in secretary.get("/elections/").text
    assert "换届" not in read_trail(secretary, OPENING)
    assert secretary.post(OPENING, {"held_on": DAY, "seats": 1}).status_code == 303
    held = Meeting(Election.objects.get(is_by_election=True), actor(town.secretary))
    page = reverse("elections:election", args=[held.election.pk])
    assert [below in office.get(f"/inbox/{view}").text for view in ("", "?view=others")] == [False, True]
    assert "补选" in read_text(secretary.get("/organizations/HJ1/handover.docx"))
    home = secretary.get("/").text
    assert ("缺额1名" in home, page in home, "筹备换届" in home) == (False, True, True)
    for trail in (read_trail(secretary, page), read_trail(secretary, f"{page}candidates/")):
        assert ("补选" in trail, "换届" in trail) == (True, False)

    assert find_refusal(held.nominate, town.secretary.pk, held.now.eligible[0]) == "elections.person"
    assert find_refusal(held.nominate, held.now.eligible[0]) == "elections.too-few-candidates"
    held.nominate(*held.now.eligible[:2])
    assert "收到批复后" in secretary.get(page).text
    [winner] = held.call_roll().count().now.elected
    assert f'value="{vacancy.kind}" selected' in secretary.get(f"{page}posts/").text
    held.do(voting.assign_posts, posts={winner: PostKind.COMMISSIONER})
    held.submit()
    office.post(f"{page}return/", {"because": "分工有误"})
    assert "分工有误" in secretary.get("/").text
    seen = AuditEntry.objects.latest("number").number
    held.do(voting.assign_posts, posts={winner: vacancy.kind})
    held.submit()
    stale = office.post(f"{page}confirmation/", {SEEN_FIELD: seen}, follow=True, HTTP_REFERER=page).text
    assert ("报送选举结果" in stale, "修改记录" in stale) == (True, False)
    assert "补选" in office.get("/inbox/").text
    office.post(f"{page}confirmation/")

    assert find_sitting(town.first.pk)[winner] == vacancy.kind
    assert "缺额" not in office.get("/organizations/HJ1/").text + office.get("/inbox/?view=messages").text
    request, report = (read_paper(secretary, held, kind) for kind in ("request", "report"))
    assert "关于补选委员的请示" in request
    assert "委员会设委员3名，现需补选1名" in request
    assert ("请予备案" in report, "换届" in request + report) == (True, False)


def test_a_by_election_is_a_members_meeting_and_leaves_the_term_and_its_duty(vacancy):
    first = vacancy.town.first
    held = vacancy.hold()
    vacancy.decide(held)
    first.refresh_from_db()
    assert first.elected_on == LAST_ELECTION
    assert list(held.now.election.activity.claims.values_list("duty__institution", flat=True)) == ["L01"]
    assert Duty.objects.unfinished().filter(organization=first, institution="L15").exists()
    listed = browser_of(vacancy.town.street_officer).get("/elections/?state=unprepared").text
    assert ("/organizations/HJ1/" in listed, str(held.election.pk) in listed) == (True, False)


def test_the_committee_elects_a_sitting_member_secretary_and_a_revocation_leaves_nothing(vacancy):
    town = vacancy.town
    end_post(post=town.first.posts.get(kind=PostKind.SECRETARY), on=LEFT_ON, by=SEED)
    before = list_posts(town.first)
    [(rising, kind)] = find_sitting(town.first.pk).items()
    held = vacancy.open(seats=2).nominate().call_roll().count()
    office = browser_of(town.street_officer)
    request = read_paper(office, held, "request")
    assert "关于补选书记、委员的请示" in request
    assert f"{town.secretary.person.name}同志因______（请填写原因），自2018年5月2日起不再担任书记。" in request
    assert request.count("不再担任") == 2
    one, other = held.now.elected
    two_secretaries = dict.fromkeys((rising, one), PostKind.SECRETARY)
    assert find_refusal(held.do, voting.assign_posts, posts=two_secretaries) == "elections.secretary"
    held.do(voting.assign_posts, posts={rising: PostKind.SECRETARY, one: kind})
    vacancy.decide(held.submit())
    assert find_sitting(town.first.pk) == {rising: PostKind.SECRETARY, one: kind, other: PostKind.COMMISSIONER}
    assert "报请批准" in read_paper(office, held, "report")
    assert read_paper(office, held, "request") == request
    report = office.get(reverse("elections:document", args=[held.election.pk, "report", "pdf"]))
    assert len(pypdfium2.PdfDocument(report.getvalue())) == 1

    vacancy.decide(held, confirmation.revoke_confirmation, because="材料不全")
    assert list_posts(town.first) == before
    assert load_seats(town.first.pk, CONFIRMED_ON).vacant == 2


def test_a_by_election_cannot_be_finished_once_its_seat_is_filled_or_its_term_is_over(vacancy):
    first = vacancy.town.first
    held = vacancy.hold()
    post = appoint(first, held.now.eligible[-1])
    assert find_refusal(vacancy.decide, held) == "elections.filled"
    assert "空缺已经补齐" in browser_of(vacancy.town.street_officer).get(f"/elections/{held.election.pk}/").text
    end_post(post=post, on=DAY, by=SEED)
    update_description(organization=first, facts={"elected_on": LAST_ELECTION + timedelta(days=1)}, by=SEED)
    assert find_refusal(vacancy.decide, held) is None  # A corrected day is no new term.
    update_description(organization=first, facts={"elected_on": DAY}, by=SEED)
    assert find_refusal(vacancy.decide, held) == "elections.superseded"


def test_a_committee_with_a_vacancy_owes_its_meetings_but_one_that_was_never_entered_is_listed_as_missing(vacancy):
    first, unentered = vacancy.town.first, orgs.branch(vacancy.town.community)
    add_members(first, 7)
    leaving, staying, *_others = add_members(unentered, 7)
    appoint(unentered, staying, on=orgs.FOUNDED)
    end_post(post=appoint(unentered, leaving, on=orgs.FOUNDED), on=LEFT_ON, by=SEED)
    listed = set(find_branches_without_committee(DAY).values_list("organization", flat=True))
    assert listed & {first.pk, unentered.pk} == {unentered.pk}
    june = Period.parse("2018-M06")
    issue_duties(period=june, on=DAY, by=SEED)
    owing = set(Duty.objects.filter(institution="L02", first_on=june.first).values_list("organization", flat=True))
    assert owing & {first.pk, unentered.pk} == {first.pk}


def test_a_committee_with_a_vacancy_lasts_until_an_election_that_was_entered_by_hand(vacancy):
    first, elected_on = vacancy.town.first, LEFT_ON + timedelta(days=10)
    update_description(organization=first, facts={"elected_on": elected_on}, by=SEED)
    assert list_committee_days(first, elected_on - timedelta(days=1), elected_on) == [True, False]
    assert load_seats(first.pk, DAY).vacant == 0


def test_a_committee_with_a_vacancy_lasts_until_the_election_of_a_sole_secretary_is_confirmed(vacancy):
    first, by = vacancy.town.first, actor(vacancy.town.secretary)
    held = Meeting(preparation.open_election(organization=first, entry=ElectionEntry(held_on=DAY, seats=0), by=by), by)
    held.do(preparation.nominate, candidates={Contest.SECRETARY: [vacancy.town.secretary.person_id]})
    later = actor(vacancy.town.street_officer, SEED.at + timedelta(days=40))
    held.call_roll().count().submit().do(confirmation.confirm_election, by=later)
    assert list_committee_days(first, LEFT_ON + timedelta(days=1), DAY, later.on) == [True, True, False]


@pytest.mark.parametrize("seats", [1, 2])
def test_an_undone_departure_takes_back_its_seat_only_if_a_by_election_left_it_vacant(vacancy, seats):
    first = vacancy.town.first
    [leaver] = Person.objects.filter(pk__in=find_sitting(first.pk)).exclude(pk=vacancy.town.secretary.person_id)
    end_membership(person=leaver, on=LEFT_ON, because="误记", by=SEED)
    held = vacancy.open(seats=seats).nominate().call_roll().count()
    held.do(voting.assign_posts, posts={})
    vacancy.decide(held.submit())
    doubts = []
    with listen_for_doubts(doubts.extend):
        undo_ending(person=leaver, because="误记", by=actor(vacancy.town.street_officer))
    sitting = find_sitting(first.pk)
    assert (len(sitting), leaver.pk in sitting) == (3, seats == 1)
    assert [str(held.election.pk) in str(doubt) for doubt in doubts] == [True] * (seats - 1)


def test_a_general_election_follows_a_cancelled_by_election_which_cannot_return(vacancy):
    town = vacancy.town
    held = vacancy.open()
    general = {"organization": town.first, "entry": ElectionEntry(held_on=DAY, seats=3), "by": held.by}
    assert find_refusal(preparation.open_election, **general) == "elections.second"
    held.do(preparation.cancel_election)
    renewal = Meeting(preparation.open_election(**general), held.by).nominate().call_roll().count().assign()
    vacancy.decide(renewal.submit())
    assert load_seats(town.first.pk, CONFIRMED_ON).vacant == 0
    assert find_refusal(held.do, preparation.restore_election) == "elections.superseded"


def test_a_planned_general_election_explains_the_vacancy_and_makes_way_for_a_by_election(vacancy):
    town = vacancy.town
    by, secretary = actor(town.secretary), browser_of(town.secretary)
    entry = ElectionEntry(held_on=date(2018, 9, 14), seats=3)
    planned = Meeting(preparation.open_election(organization=town.first, entry=entry, by=by), by)
    assert "将在2018年9月14日换届时一并选出" in secretary.get("/inbox/?view=later").text
    assert "如需先行补选" in secretary.get(OPENING, follow=True).text
    planned.do(preparation.cancel_election)
    vacancy.decide(vacancy.hold())
    page = reverse("elections:election", args=[planned.election.pk])
    assert page in secretary.get("/elections/new/?organization=HJ1").text
    planned.do(preparation.restore_election)
    assert "如需先行补选" not in secretary.get(page).text


def test_a_committee_keeps_the_size_with_which_it_was_elected():
    first = confirmed().town.first
    end_post(post=first.posts.filter(starts_on=CONFIRMED_ON).first(), on=CONFIRMED_ON, by=SEED)
    assert load_seats(first.pk, CONFIRMED_ON).vacant == 1
    assert load_vacancies(Placement.objects.on(CONFIRMED_ON), CONFIRMED_ON, CONFIRMED_ON) == {first.pk: 1}
    assert list_committee_days(first, CONFIRMED_ON + timedelta(days=1)) == [True]


def test_a_small_branch_elects_its_deputy_secretary_and_then_another_deputy(vacancy):
    branch = orgs.branch(vacancy.town.community)
    leaving, deputy, third, *_others = add_members(branch, 5)
    appoint(branch, deputy, PostKind.DEPUTY_SECRETARY, orgs.FOUNDED)
    end_post(post=appoint(branch, leaving, PostKind.SECRETARY, orgs.FOUNDED), on=LEFT_ON, by=SEED)
    assert list_committee_days(branch, DAY) == [False]
    assert find_refusal(by_election, branch, seats=0, with_deputy=True) == "elections.contest"
    for contest, winner in ((Contest.SECRETARY, deputy), (Contest.DEPUTY, third)):
        assert load_seats(branch.pk, CONFIRMED_ON).vacant == 1
        held = by_election(branch, seats=0, with_deputy=contest == Contest.DEPUTY)
        held.do(preparation.nominate, candidates={contest: [winner]})
        vacancy.decide(held.call_roll().count().submit())
    assert find_sitting(branch.pk) == {deputy: PostKind.SECRETARY, third: PostKind.DEPUTY_SECRETARY}
    assert load_seats(branch.pk, CONFIRMED_ON).vacant == 0


def test_a_party_committee_fills_a_seat_though_it_owes_no_members_meeting(vacancy):
    community = vacancy.town.community
    for key in add_members(vacancy.town.second, 2):
        appoint(community, key, on=LEFT_ON)
    held = by_election(community).nominate().call_roll().count().assign()
    vacancy.decide(held.submit())
    assert len(find_sitting(community.pk)) == 3
    assert not held.now.election.activity.claims.exists()


def test_a_program_opens_a_by_election_and_can_tell_it_from_a_general_one(vacancy):
    program = program_of(vacancy.town.secretary)
    body = {"id": new(), "organization": "HJ1", "held_on": f"{DAY}", "seats": 6, "is_by_election": True}
    assert program.post("elections", body).json()["code"] == "elections.seats"
    assert program.post("elections", body | {"id": new(), "seats": 1}).json()["is_by_election"] is True
    assert [term["election_id"] for term in program.get("terms").json()["items"]] == [None]
