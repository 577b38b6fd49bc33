"""The wall screen: counts that equal the lists behind them, no person, by place and never by rank."""

import html
import re
import time
from datetime import date
from io import BytesIO
from uuid import uuid4

import openpyxl
import pytest

from taizhang.domain.orgs.models import Person
from taizhang.domain.records.actions.reviews import approve_records
from tests.support.factories.oddities import photo
from tests.support.factories.records import Upload, keep
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.support.snapshots import built_once, once_built
from tests.web.wall.counties import JANUARY, build_county

pytestmark = pytest.mark.slow
PART = {"HX-Request": "true"}


@pytest.fixture
@built_once
def done(cast):
    """A theme day of May that was approved, with a title that names somebody."""
    activity = gathering(cast, "L05", "L04", title="陈玉梅讲党课")
    approve_records(submission_ids=[activity.submission_id], by=actor(cast.street_officer))
    return activity


@pytest.fixture
def wall(cast, done) -> str:
    """The screen of the district's office."""
    return once_built("the district's wall", lambda: screen(browser_of(cast.district_officer)))


def fetch(client, query: str) -> str:
    response = client.get(f"/wall/{query}", headers=PART)
    assert response.status_code == 200, response.status_code
    return html.unescape(response.content.decode())


def list_parts(page: str) -> list[str]:
    return re.findall(r'data-wall-part="([^"]+)"', html.unescape(page))


def screen(client, query: str = "") -> str:
    """What a refresh asks for: the screen and its later parts."""
    page = fetch(client, query)
    return page + "".join(fetch(client, part) for part in list_parts(page))


def behind(client, address: str) -> int:
    """How many rows the list at an address has."""
    response = client.get(f"{address}&format=xlsx")
    assert response.status_code == 200, (address, response.status_code)
    return openpyxl.load_workbook(BytesIO(b"".join(response))).active.max_row - 1


def section(page: str, subject: str) -> list[str]:
    """The screens of a subject."""
    return re.findall(rf'<section [^>]*data-subject="{subject}".*?</section>', page, re.S)


def test_each_count_of_the_year_and_the_month_opens_exactly_its_rows(signed_in, wall):
    client = signed_in("district_officer")
    for subject in ("year", "month"):
        (card,) = section(wall, subject)
        address, owed, met = re.search(r'href="([^"]+)">\w+应完成(\d+)项，已完成(\d+)项', card).groups()
        assert 0 < int(met) < int(owed)
        assert (behind(client, f"{address}&state=done"), behind(client, address)) == (int(met), int(owed))


def test_each_colour_opens_the_organisations_that_shine_so(signed_in, wall):
    client = signed_in("district_officer")
    (card,) = section(wall, "lights")
    found = re.findall(r'href="([^"]+)">[绿黄红]灯 <b>(\d+)', card)
    assert sum(int(number) for _address, number in found) == 8  # the whole tree
    for address, number in found:
        assert behind(client, address) == int(number)


def test_colours_are_those_of_the_day_before(wall):
    (card,) = section(wall, "lights")
    assert "5月17日绿灯占比，不计入考核" in card


def test_institutions_months_and_streets_open_their_rows(signed_in, wall):
    client = signed_in("district_officer")
    assert "<span>4月</span>" in wall
    for subject in ("month", "months", "year"):
        (card,) = section(wall, subject)
        found = re.findall(r'href="(/ledger/\?view=duties[^"]+)" title="[^"]*?(\d+)/(\d+)', card)
        assert found
        for address, met, owed in found:
            assert behind(client, f"{address}&state=done") == int(met)
            assert behind(client, address) == int(owed)


@pytest.mark.parametrize(
    ("chosen", "theme", "shown_theme", "first", "later"),
    [
        ("weather", "pink", "light", ["year"], ["lights", "month", "months"]),
        ("month", "dark", "dark", ["month", "year"], ["lights", "months"]),
    ],
)
@pytest.mark.usefixtures("done")
def test_the_address_may_name_the_theme_and_the_first_subject(signed_in, chosen, theme, shown_theme, first, later):
    client = signed_in("leader")
    subjects = re.compile(r'<section data-subject="(\w+)"')
    page = client.get(f"/wall/?subject={chosen}&theme={theme}").text
    assert f'data-bs-theme="{shown_theme}"' in page
    assert subjects.findall(page) == first
    assert subjects.findall(screen(client, f"?subject={chosen}")) == first + later


def test_the_later_parts_are_those_of_the_whole_screen_and_bring_the_numbers_of_the_programme(signed_in, done):
    client = signed_in("leader")
    whole = fetch(client, "?all=1")
    first = client.get("/wall/").text
    addresses = list_parts(first)
    parts = [fetch(client, address) for address in addresses]
    later = [re.findall(r"<section.*?</section>", part, re.S) for part in parts]
    assert list(map(len, later)) == [2, 3]
    assert [card for cards in later for card in cards if card not in whole] == []
    assert list_parts(whole) == list_parts(fetch(signed_in("secretary"), "")) == []
    assert client.get(f"/wall/{addresses[0]}").url == "/wall/"  # A part is no page.
    assert "“融合”工程" in first
    assert ["专项周报" in page for page in (first, "".join(parts), whole)] == [False, True, True]


def test_in_the_first_week_of_january_the_rates_are_those_of_the_year_before(db, settings):
    settings.TODAY = JANUARY
    page = screen(browser_of(build_county(2, "2026-M12", "2027-M01").leader))
    assert "制度任务完成率 · 2026年" in page
    assert "2026年应完成" in section(page, "year")[0]
    assert not re.search(r"<b>[\d.]+%", section(page, "month")[0])


def test_there_is_no_rate_while_nothing_is_completed(signed_in):
    page = screen(signed_in("leader"))
    assert (len(section(page, "year")), len(section(page, "branches"))) == (0, 1)


def test_a_county_in_its_first_month_has_its_branches_and_no_rate(db, settings):
    settings.TODAY = JANUARY
    page = screen(browser_of(build_county(2, "2027-M01").leader))
    assert re.search(r"<span>东关镇</span> <b>1</b>", section(page, "branches")[0])
    assert "督查整改" in page
    assert not re.search(r"<b>[\d.]+%", page.replace(section(page, "lights")[0], ""))


@pytest.fixture
def pictured(cast, settings, tmp_path):
    """A gathering with a photograph, which awaits review."""
    settings.MEDIA_ROOT = tmp_path
    draft = uuid4()
    file = keep(upload=Upload("会场.jpg", photo(1)), organization=cast.first, draft_id=draft, by=actor(cast.secretary))
    return gathering(cast, evidence_ids=(file.pk,), draft_id=draft)


def test_a_photograph_is_shown_only_where_an_office_has_chosen_an_approved_one(signed_in, cast, pictured):
    office = signed_in("street_officer")
    address = f"/wall/?photo={pictured.evidence.get().pk}"
    assert "<img" not in office.get(address).text
    assert address not in office.get(f"/records/{pictured.pk}/").text
    approve_records(submission_ids=[pictured.submission_id], by=actor(cast.street_officer))
    assert address in office.get(f"/records/{pictured.pk}/").text
    assert address not in signed_in("secretary").get(f"/records/{pictured.pk}/").text
    assert "<img" in office.get(address).text
    for other in ("/wall/", "/wall/?photo=x", f"{address}&organization=HJ2"):
        assert "<img" not in office.get(other).text
    assert "<img" not in signed_in("other_secretary").get(address).text


def test_a_refresh_does_not_ask_for_the_photograph_again(signed_in, cast, pictured):
    approve_records(submission_ids=[pictured.submission_id], by=actor(cast.street_officer))
    (card,) = section(screen(signed_in("leader"), f"?photo={pictured.evidence.get().pk}"), "photo")
    assert "hx-preserve" in card and "<img" not in card


@pytest.mark.parametrize("part", ["district_officer", "street_officer", "secretary"])
def test_no_person_stands_on_the_wall(signed_in, done, part):
    page = screen(signed_in(part))
    assert f"/records/{done.pk}/" in page
    assert [name for name in Person.objects.values_list("name", flat=True) if name in page] == []
    assert done.title not in page


def test_the_latest_records_name_institution_organisation_and_day(wall):
    card = wall.partition("基层动态")[2]
    assert "汇金社区第一支部" in card
    assert "5月16日 · " in card
    assert "主题党日" in card


def test_parts_stand_by_name_whatever_they_achieved(signed_in, cast):
    client = signed_in("street_officer")
    before = tiles(screen(client))
    approve_records(submission_ids=[gathering(cast, "L05", "L04").submission_id], by=actor(cast.street_officer))
    assert tiles(screen(client)) == before == ["汇金", "直属支部"]


def test_a_tile_says_its_lights_in_words_and_opens_its_page(signed_in, wall):
    client = signed_in("district_officer")
    (card,) = section(wall, "lights")
    said = re.search(r'href="(/organizations/410103010/)" title="([^"]+)"', card)
    assert said, card
    assert re.fullmatch(r"五里堡街道：(?:[绿黄红]灯 \d+、?)+", said[2])
    assert client.get(said[1]).status_code == 200
    assert "区直单位合计" in card


def tiles(page: str) -> list[str]:
    return re.findall(r'<a class="tz-map-.*?<span>(.*?)</span>', page.partition("</section>")[0], re.S)


@pytest.mark.parametrize(
    ("part", "name"), [("leader", "区"), ("street_officer", "街道"), ("secretary", "汇金社区第一支部")]
)
def test_without_a_choice_everyone_sees_the_highest_he_may_see(signed_in, part, name):
    assert name in re.search(r"<h1>(.*?)</h1>", signed_in(part).get("/wall/").text)[1]


def test_another_is_chosen_within_reach_only(signed_in):
    assert signed_in("leader").get("/wall/?organization=410103010").status_code == 200
    assert signed_in("street_officer").get("/wall/?organization=JYJ").status_code == 404
    assert signed_in("member").get("/wall/").status_code == 403


def test_a_day_in_the_past_is_kept_by_every_address_and_shows_no_later_record(signed_in, done):
    page = screen(signed_in("leader"), "?on=2018-05-17")
    links = [each for each in re.findall(r'href="([^"]+)"', page) if not each.startswith("/static/")]
    assert len(links) > 10
    assert [each for each in links if "on=2018-05-17" not in each and not each.startswith("/records/")] == []
    assert f"/records/{done.pk}/" in page
    assert f"/records/{done.pk}/" not in screen(signed_in("leader"), "?on=2018-05-16")


def test_an_unchanged_screen_is_not_sent_again(signed_in, done):
    client = signed_in("leader")
    client.get("/wall/")
    first = client.get("/wall/", headers=PART)
    again = client.get("/wall/", headers={**PART, "If-None-Match": first.headers["ETag"]})
    assert (again.status_code, again.content) == (304, b"")


def test_before_a_pack_rules_the_wall_says_so(signed_in):
    page = signed_in("leader").get("/wall/?on=2017-05-01").content.decode()
    assert "该日期没有生效的制度清单" in page


def test_on_the_first_day_of_a_pack_the_map_shows_the_branches(signed_in, settings):
    settings.TODAY = date(2018, 1, 1)
    page = screen(signed_in("leader"))
    assert section(page, "year") == section(page, "month") == []
    assert "党支部数" in page


def test_a_screen_that_renews_itself_signs_nobody_out_and_keeps_nobody_signed_in(signed_in, settings):
    client = signed_in("leader")
    client.get("/wall/")
    session = client.session
    long_ago = session["seen"] = int(time.time()) - settings.IDLE_SECONDS - 1
    session.save()
    assert "5月应完成" in screen(client)
    assert client.session["seen"] == long_ago
    assert client.get("/ledger/").status_code == 302  # whoever comes by opens nothing else


@pytest.mark.parametrize(("part", "most"), [("district_officer", 32), ("street_officer", 32), ("secretary", 18)])
def test_the_screen_keeps_its_budget_of_queries(signed_in, done, part, most, django_assert_max_num_queries):
    """Nothing is cached here. Beyond fifteen queries, an office's screen needs eleven for further groups of indicators,
    two for the registers, two for the lights, and one each for the reports and the tour. A secretary's needs three to
    compare the user's scope with the place.
    """
    client = signed_in(part)
    parts = list_parts(client.get("/wall/").text)
    with django_assert_max_num_queries(most):
        client.get("/wall/")
    for query in ("?all=1", *parts):
        with django_assert_max_num_queries(most):
            fetch(client, query)
