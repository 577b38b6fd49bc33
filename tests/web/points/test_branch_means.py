"""The points of an office are the mean of the branches below it."""

import pytest
from lxml import html

from taizhang.domain.records.actions.reviews import approve_records
from tests.support.scenarios.district import actor, browser_of, gathering


@pytest.fixture
def office(town):
    """The street has three branches. Two are in its community, and one of these has two points."""
    approve_records(submission_ids=[gathering(town, "L05").submission_id], by=actor(town.street_officer))
    return browser_of(town.street_officer)


def test_an_office_sees_the_mean_of_its_branches_and_opens_each(town, office):
    page = html.fromstring(office.get("/points/").text)
    figures = page.find_class("tz-figure-value")
    assert [figure.text for figure in figures] == ["0.67", "1.00", "0.00"]  # all, and each of two categories
    rows = [[cell.text_content().strip() for cell in row[1:]] for row in page.xpath("//*[@id='means']//tbody/tr")]
    assert sorted(rows) == [["1", "0.00"], ["2", "1.00"]]
    on_a_phone = page.xpath("//*[@id='means']/table[contains(@class, 'tz-brief')]")[0].find_class("tz-state-cell")
    assert sorted(cell.text_content().strip() for cell in on_a_phone) == ["0.00", "1.00"]
    assert "共0分" not in page.text_content()
    assert f"/points/?organization={town.first.code}" in office.get(figures[0].get("href")).text


def test_the_district_compares_its_streets_and_units_by_category(town, office):
    page = html.fromstring(browser_of(town.district_officer).get("/points/").text)
    [street] = page.xpath(f"//tr[.//a[@href='/points/?organization={town.street.code}']]")
    assert [cell.text_content().strip() for cell in street[1:]] == ["3", "0.67", "1.00", "—", "0.00"]


def test_the_mean_of_an_earlier_day_lacks_the_later_points(office):
    page = html.fromstring(office.get("/points/?on=2018-05-15").text)
    assert page.find_class("tz-figure-value")[0].text == "0.00"


def test_the_list_gives_a_committee_the_mean_of_its_branches(town, office):
    page = html.fromstring(office.get("/points/below/").text)
    [committee] = page.xpath(f"//tr[.//a[@href='/points/?organization={town.community.code}']]")
    assert [cell.text_content() for cell in committee[1:]] == ["—", "—", "—", "—", "1.00"]
    [branch] = page.xpath(f"//tr[.//a[@href='/points/?organization={town.second.code}']]")
    assert [cell.text_content() for cell in branch[1:]] == ["0", "0", "0", "0", "—"]
