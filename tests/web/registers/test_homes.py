"""A subject has one place, even where a register stores its entries."""

from datetime import date

import pytest
from lxml import html

from tests.support.factories import registers
from tests.support.scenarios.district import browser_of, district

pytestmark = pytest.mark.slow
MAIN_BUTTON = "//*[@class='tz-head-do']/a[contains(@class, 'tz-button-primary')]/@href"


@pytest.fixture
def cast(db, settings):
    settings.TODAY = date(2018, 5, 31)
    return district()


def read(account, address: str, path: str = "//main//a/@href") -> list[str]:
    return html.fromstring(browser_of(account).get(address).text).xpath(path)


@pytest.mark.parametrize(
    ("code", "home", "title"),
    [("trainings", "/learning/courses/", "党员干部培训"), ("committee-meetings", "/committees/", "区委党建会议")],
)
def test_the_register_of_a_module_is_begun_and_reached_from_its_page(cast, code, home, title):
    office = cast.district_officer
    address = f"/registers/{code}/"
    assert f"/registers/publication/?shipped={code}" in read(office, home)
    registers.register(code)
    assert read(office, "/registers/", f"//a[.//*[@id='register-{code}']]/@href") == [home]
    assert address in read(office, home)
    assert read(office, address, MAIN_BUTTON) == [f"{home}new/"]
    hits = read(office, f"/search/?q={title}", "//*[@id='hits']//a/@href")
    assert (home in hits, address in hits) == (True, False)


def test_trainings_without_names_are_entered_and_found_with_the_courses(cast):
    entry = registers.entry(registers.register("trainings"), cast.street, name="书记轮训", kind="rotation")
    assert f"/registers/entries/{entry.pk}/" in read(cast.street_officer, "/learning/courses/")
    assert "/registers/trainings/new/" in read(cast.street_officer, "/learning/courses/new/")


def test_a_replaced_register_is_open_until_its_successor_is_kept_and_readable_afterwards(cast):
    office = cast.district_officer
    earlier = "/registers/face-to-face/"
    successor = "/registers/secretary-talks/"
    offered = read(office, "/registers/publication/")
    assert ("?shipped=secretary-talks" in offered, "?shipped=face-to-face" in offered) == (True, False)
    entry = registers.entry(registers.register("face-to-face"), cast.street, name="活动场所不足")
    assert earlier in read(office, "/registers/")
    assert read(office, earlier, MAIN_BUTTON) == [f"{earlier}new/"]

    registers.register("secretary-talks")
    assert earlier not in read(office, "/registers/")
    assert earlier in read(office, successor)
    assert read(office, earlier, MAIN_BUTTON) == []
    assert {successor, f"/registers/entries/{entry.pk}/"} <= set(read(office, earlier))
    assert earlier not in read(cast.secretary, successor)  # who can read none of its entries
