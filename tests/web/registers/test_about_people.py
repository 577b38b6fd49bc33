"""Honours stand on the pages of their person; talks about responsibilities stay with those who need them."""

from datetime import date

import pytest

from taizhang.kernel.errors import Refused
from taizhang.packs import REGISTERS
from tests.support.factories.orgs import DAY
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import browser_of, district
from tests.web.registers.helpers import at, said

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
HONOURS = (REGISTERS / "honours.yaml").read_text("utf-8")


@pytest.fixture
def cast(settings):
    settings.TODAY = DAY
    return district()


def honour(cast, name: str, on: date = date(2017, 6, 29)):
    """An honour of the plain member that the district has entered."""
    values = {"member": str(cast.member.person_id), "level": "county", "given_by": "区委", "awarded_on": on}
    return entry(register("honours"), cast.district, honour=name, **values)


def test_the_member_and_the_secretary_see_honours_and_that_one_was_withdrawn(cast):
    held = honour(cast, "优秀共产党员")
    withdrawn = honour(cast, "道德模范")
    step_taken(withdrawn, "withdrawn")
    member = browser_of(cast.member)
    address = f"/people/{cast.member.person_id}/"
    for page in (said(member.get("/me/more/")), said(browser_of(cast.secretary).get(address))):
        assert "优秀共产党员" in page and "道德模范" in page and page.count("撤销荣誉") == 1
        assert at("entry", held.pk) not in page
    assert at("entry", held.pk) in said(browser_of(cast.district_officer).get(address))
    assert "优秀共产党员" not in said(browser_of(cast.secretary).get("/me/more/"))


@pytest.mark.parametrize("key", ["on_person_page: false", "on_person_page: true\nsensitive: true"])
def test_a_later_version_takes_the_entries_off_the_page(cast, key):
    honour(cast, "优秀共产党员")
    register(text=HONOURS.replace("version: ", "version: 1").replace("on_person_page: true", key))
    assert "优秀共产党员" not in said(browser_of(cast.secretary).get(f"/people/{cast.member.person_id}/"))


def test_an_honour_may_be_won_again_but_is_entered_once_and_not_in_advance(cast):
    honour(cast, "优秀共产党员")
    honour(cast, "优秀共产党员", date(2016, 6, 29))
    for day in (date(2017, 6, 29), date(2018, 7, 1)):
        with pytest.raises(Refused):
            honour(cast, "优秀共产党员", day)


def test_a_talk_is_seen_only_by_the_office_that_held_it(cast):
    talk = entry(
        register("responsibility-talks"),
        cast.district,
        with_whom="镇党委书记",
        subject="主体责任",
        led_by="书记",
        held_on=DAY,
    )
    readers = (cast.district_officer, cast.street_officer, cast.secretary)
    assert [browser_of(reader).get(at("entry", talk.pk)).status_code for reader in readers] == [200, 404, 404]
