"""Three languages: chosen on every page, remembered, and right in days, numbers and plurals."""

from datetime import UTC, date, datetime

import pytest
from django.test import Client
from django.utils import translation
from django.utils.translation import gettext, ngettext

from taizhang.domain.preferences.actions import find_language, find_languages
from taizhang.kernel.measures import Light, Measure
from taizhang.kernel.periods import Period
from taizhang.web.ui import formats
from tests.support.factories import preferences
from tests.support.scenarios.district import browser_of
from tests.support.scenarios.people import PASSWORD
from tests.web.languages import TAGS

pytestmark = pytest.mark.slow
MAY_16 = date(2018, 5, 16)


def chosen(client: Client, language: str) -> Client:
    client.post("/language/", {"language": language, "next": "/"})
    return client


def test_a_stranger_gets_the_language_of_the_browser_or_chooses_one(town):
    for accepted, tag in (("zh-TW,zh;q=0.9", "zh-Hant"), ("zh-HK", "zh-Hant"), ("en-GB", "en"), ("fr", "zh-Hans")):
        assert f'<html lang="{tag}"' in Client(headers={"accept-language": accepted}).get("/accounts/login/").text
    page = chosen(Client(), "en").get("/nowhere/").text
    assert '<html lang="en"' in page
    assert page.count('name="language"') == len(TAGS)


@pytest.mark.django_db
def test_the_first_day_of_a_district_speaks_three_languages():
    said = {chosen(Client(), each).get("/setup/").content.decode().split("<h1")[1][:80] for each in TAGS}
    assert len(said) == len(TAGS)


def test_the_choice_goes_with_the_person_to_another_computer(town):
    chosen(chosen(browser_of(town.secretary), "zh-hant"), "fr")  # A language that is not offered changes nothing.
    assert find_language(town.secretary) == "zh-hant"
    elsewhere = Client()
    elsewhere.post("/accounts/login/", {"login": "zhou", "password": PASSWORD})
    page = elsewhere.get("/").text
    assert '<html lang="zh-Hant"' in page
    assert "汇金社区第一支部" in page  # Names are never converted.


def test_a_person_who_never_chose_has_no_language(town):
    preferences.reading_language("en", town.secretary)
    people = [town.secretary.person_id, town.recorder.person_id]
    assert find_languages(people) == {town.secretary.person_id: "en"}
    assert find_language(town.recorder) == ""


CHINESE = ["2018年5月16日", "5月16日", " 星期三", "2018年5月", "2018年第2季度", "2018年5月17日 00:05", "20,896"]
ENGLISH = ["May 16, 2018", "May 16", "Wed, May 16, 2018", "May 2018", "Q2 2018", "May 17, 2018 00:05", "20,896"]


@pytest.mark.parametrize(("language", "written"), [("zh-hans", CHINESE), ("zh-hant", CHINESE), ("en", ENGLISH)])
def test_days_periods_and_numbers(language, written):
    with translation.override(language):
        said = [
            formats.format_day(MAY_16),
            formats.format_day(MAY_16, "short"),
            formats.format_day(MAY_16, "week"),
            formats.format_period("2018-M05"),
            formats.format_period("2018-Q2"),
            formats.format_moment(datetime(2018, 5, 16, 16, 5, tzinfo=UTC)),
            formats.format_number(20896),
        ]
    assert [each in got for each, got in zip(written, said, strict=True)] == [True] * len(said), said


@pytest.mark.parametrize(("n", "said"), [(0, "0 rows need"), (1, "1 row needs"), (2, "2 rows need")])
def test_english_knows_one_from_many(n, said):
    message = "%(count)s row needs correcting", "%(count)s rows need correcting"
    with translation.override("en"):
        assert (ngettext(*message, n) % {"count": n}).startswith(said)
    with translation.override("zh-hant"):
        assert ngettext(*message, n) % {"count": n} == f"{n}行需要修改"


def test_what_the_kernel_and_packs_say_is_traditional_too():
    assert Light.RED.words("zh-hant") == "紅燈"
    assert Period.parse("2018-H1").words("zh-hant") == "2018年上半年"
    assert Measure(0, 0).percent("zh-hant") == "不適用"


def test_the_books_own_words_are_not_what_a_dictionary_makes_of_them():
    with translation.override("zh-hant"):
        assert gettext("Ledger") == "台賬"
