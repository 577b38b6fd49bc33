"""Schemes at the turn of the year: the first period, a new rule pack, an end date, and a mistake."""

from datetime import UTC, date, datetime

import pytest

from taizhang.core.actor import Actor
from taizhang.domain.assessments.actions.schemes import continue_scheme, publish_successor, withdraw_scheme
from taizhang.domain.assessments.schemes import find_main_version
from taizhang.domain.assessments.succession import begin_successor, list_starts, list_unweighed, propose_start
from tests.domain.assessments.helpers import published
from tests.domain.refusals import refused
from tests.support.factories.duties import pack

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
NEW_YEAR = date(2019, 1, 1)


@pytest.fixture(autouse=True)
def rules():
    return pack()


def on(day: str) -> Actor:
    return Actor("区委党建办 孙丽", datetime.fromisoformat(day).replace(tzinfo=UTC))


@pytest.mark.parametrize(
    ("name", "day", "earliest", "proposed"),
    [
        ("default-quarter", "2018-09-30", "2018-Q4", "2018-Q4"),
        ("default-month", "2018-10-01", "2018-M11", "2019-M01"),
        ("default-year", "2018-12-16", "2019", "2019"),
        ("default-year", "2019-01-08", "2019", "2019"),
        ("default-year", "2019-03-20", "2019", "2020"),
        ("default-year", "2019-04-01", "2020", "2020"),
    ],
)
def test_the_first_period_follows_the_season(name, day, earliest, proposed):
    starts = list_starts(published(name).content, on(day).on)
    assert (str(starts[0].period), str(propose_start(starts, on(day).on))) == (earliest, proposed)


def test_a_scheme_that_ends_is_continued_once_under_the_new_pack_and_last_year_keeps_its_own():
    old = published("default-year", valid_to="2018-12-31")
    pack(version=2, valid_from="2019-01-01")
    new = continue_scheme(scheme=old, year=2019, by=on("2019-01-08"))
    assert continue_scheme(scheme=old, year=2019, by=on("2019-01-08")) == new
    assert (new.valid_to, new.content["pack"]["version"]) == (date(2019, 12, 31), 2)
    assert [find_main_version("year", date(year, 1, 1)) for year in (2018, 2019)] == [old, new]
    withdraw_scheme(scheme=new, by=on("2019-01-09"))
    assert find_main_version("year", NEW_YEAR) is None


def test_a_scheme_without_an_end_is_not_continued():
    with refused("assessments.scheme-not-ending"):
        continue_scheme(scheme=published(), year=2019, by=on("2018-12-16"))


def test_a_version_that_has_judged_a_period_is_not_withdrawn():
    with refused("assessments.scheme-in-use"):
        withdraw_scheme(scheme=published("default-year"), by=on("2019-01-08"))


def test_a_requirement_that_the_pack_added_is_listed_and_own_weights_stay():
    content = published(valid_to="2018-12-31").content
    weights = content["pack"]["institutions"]
    added = weights.pop("L05")
    weights["L01"]["weight"] += added["weight"]
    assert [name.zh for name in list_unweighed(content, NEW_YEAR)] == [added["name"]["zh"]]
    version = publish_successor(content=begin_successor(content, NEW_YEAR), first=NEW_YEAR, by=on("2018-12-16"))
    assert version.content["pack"]["institutions"] == weights | {"L05": added | {"weight": 0}}
    assert version.valid_to is None


def test_a_version_for_next_year_does_not_reopen_the_running_one():
    content = published("default-year").content
    publish_successor(content=content, first=date(2020, 1, 1), by=on("2019-11-01"))
    assert str(list_starts(content, date(2019, 12, 1))[0].period) == "2020"
