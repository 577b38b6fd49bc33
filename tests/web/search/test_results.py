"""Search finds what is in reach, by characters, pinyin and initials, and nothing else."""

import re
from datetime import date

import pytest

from taizhang.domain.access.roles import Role
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.spelling import search_text
from tests.support.factories import inspections, records
from tests.support.factories.orgs import DAY, placed
from tests.support.scenarios.district import browser_of
from tests.web.cast import FOUNDED

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def members(tree):
    for place, name in ((tree.east_first, "单雄信"), (tree.west_first, "单雄忠")):
        person = Person.objects.create(name=name, sort_key=name, search=search_text(name, surname=True))
        Membership.objects.create(person=person, organization=place.organization, standing="formal", starts_on=FOUNDED)
    for place in (tree.east, tree.east_first, tree.west):
        place.search = search_text(place.name)
        place.save()


def find(client, words: str, page: str = "/search/") -> str:
    return client.get(page, {"q": words}).content.decode()


def test_people_and_organisations_are_found_within_reach(sign_in, tree, members, django_assert_max_num_queries):
    office = sign_in(Role.OFFICE, over=tree.east)
    with django_assert_max_num_queries(15):
        page = find(office, "单")
    assert "单雄信" in page and "单雄忠" not in page
    assert 'href="/organizations/E/"' in find(office, "dongjie")
    assert "tz-empty" in find(office, "xyzzy")


def test_the_examples_of_the_palette_are_sent_only_when_it_opens(sign_in, members):
    client = sign_in(Role.DISTRICT_OFFICE)
    assert "hjsq" not in client.get("/people/").text
    assert "hjsq" in client.get("/search/suggestions/", headers={"HX-Request": "true"}).text


def test_suggestions_are_a_fragment(sign_in, members):
    client = sign_in(Role.DISTRICT_OFFICE)
    page = client.get("/search/suggestions/?q=sxx", headers={"HX-Request": "true"}).content.decode()
    assert "单雄信" in page
    assert "<html" not in page


def test_records_findings_and_rounds_are_told_in_their_own_words_the_latest_first(town):
    branch = records.branch(street=placed(town.street, DAY))
    for held_on in (date(2018, 5, 15), date(2018, 5, 16)):
        branch.submit(title="表决练习", held_on=held_on)
    of = inspections.visited(branch.organization)
    for _number in range(2):
        inspections.finding(of)
    inspections.round(of.plan, title="表决专项")
    page = find(browser_of(town.district_officer), "表决")
    told = re.findall(r'href="/[a-z/]+/[0-9a-f-]{36}/">(.*?)</a>\s*<p class="tz-quiet">(.*?)</p>', page)
    name = branch.place.name
    finding = "党员大会缺少表决记录"
    assert told == [
        ("表决练习", f"2018年5月16日 {name}"),
        ("表决练习", f"2018年5月15日 {name}"),
        (finding, f"2018-0002 {name}"),
        (finding, f"2018-0001 {name}"),
        ("表决专项", "2018年"),
    ]


def test_searching_as_of_an_earlier_day_finds_who_was_there(sign_in, tree, members):
    Membership.objects.filter(organization=tree.east_first.organization).update(ends_on=date(2018, 4, 1))
    client = sign_in(Role.DISTRICT_OFFICE)
    assert "单雄信" not in find(client, "sxx")
    assert "单雄信" in client.get("/search/?q=sxx&on=2018-03-01").content.decode()


def test_words_sent_by_post_stand_in_no_address_and_the_answer_is_kept_nowhere(sign_in, members):
    client = sign_in(Role.DISTRICT_OFFICE)
    answer = client.post("/search/suggestions/", {"q": "sxx"}, headers={"HX-Request": "true"})
    assert "单雄信" in answer.content.decode()
    assert answer.headers["Cache-Control"] == "no-store"


def test_a_page_of_the_menu_is_found_by_its_first_letters(sign_in, members):
    client = sign_in(Role.DISTRICT_OFFICE)
    assert 'href="/inbox/"' in find(client, "sh", "/search/suggestions/")
    assert 'href="/audit/"' not in find(client, "sjrz", "/search/suggestions/")


def test_what_a_role_may_not_see_is_not_found(sign_in, members):
    assert sign_in(Role.SYSTEM_ADMIN).get("/search/?q=单").status_code == 403


def test_strange_words_find_nothing_and_harm_nothing(sign_in, members):
    cases = ["%", "_", "\\", "' OR 1=1", "<script>", "🙂", "\u202e", "张" * 500, "2018-13-45", "99999999"]
    client = sign_in(Role.DISTRICT_OFFICE)
    for words in cases:
        page = find(client, words)
        assert "提问示例" in page and "<script>" not in page.split("<main")[1], words


def test_a_whole_number_in_an_address_is_answered_with_a_warning_and_not_written_back(sign_in, members):
    page = find(sign_in(Role.DISTRICT_OFFICE), "11010119800101002X")
    assert "浏览器历史" in page
    assert 'value="11010119800101002X"' not in page.split("<main")[1]
