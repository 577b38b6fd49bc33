"""Honours stand on the pages of their person; talks about responsibilities stay with those who need them."""

from datetime import date

import pytest

from taizhang.kernel.errors import Refused
from taizhang.packs import REGISTERS
from tests.support.factories.orgs import DAY
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import browser_of
from tests.web.registers.helpers import at, said
from tests.web.registers.lookup_helpers import publish_wells, store_entry

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
HONOURS = (REGISTERS / "honours.yaml").read_text("utf-8")


def honour(town, name: str, on: date = date(2017, 6, 29)):
    """An honour of the plain member that the district has entered."""
    values = {"member": str(town.member.person_id), "level": "county", "given_by": "区委", "awarded_on": on}
    return entry(register("honours"), town.district, honour=name, **values)


def test_the_member_and_the_secretary_see_honours_and_that_one_was_withdrawn(town):
    held = honour(town, "优秀共产党员")
    withdrawn = honour(town, "道德模范")
    step_taken(withdrawn, "withdrawn")
    entry(held.register, town.first, **held.values | {"honour": "服务标兵", "member": str(town.recorder.person_id)})
    unshown = store_entry(publish_wells(), town.first, "东井", person=town.member.person)
    member = browser_of(town.member)
    address = f"/people/{town.member.person_id}/"
    for page in (said(member.get("/me/more/")), said(browser_of(town.secretary).get(address))):
        assert "优秀共产党员" in page and "道德模范" in page and page.count("撤销荣誉") == 1
        assert at("entry", held.pk) not in page and "服务标兵" not in page
        assert unshown.name not in page  # Its register does not ask for a place on the page.
    assert at("entry", held.pk) in said(browser_of(town.district_officer).get(address))
    assert "优秀共产党员" not in said(browser_of(town.secretary).get("/me/more/"))

    # An honour may be won again, but is entered once and not in advance.
    honour(town, "优秀共产党员", date(2016, 6, 29))
    for day in (date(2017, 6, 29), date(2018, 7, 1)):
        with pytest.raises(Refused):
            honour(town, "优秀共产党员", day)

    # A later version that is sensitive takes the entries off the page.
    register(text=HONOURS.replace("version: ", "version: 1") + "\nsensitive: true")
    assert "优秀共产党员" not in said(browser_of(town.secretary).get(address))


def test_a_talk_is_seen_only_by_the_office_that_held_it(town):
    talk = entry(
        register("responsibility-talks"),
        town.district,
        with_whom="镇党委书记",
        subject="主体责任",
        led_by="书记",
        held_on=DAY,
    )
    readers = (town.district_officer, town.street_officer, town.secretary)
    assert [browser_of(reader).get(at("entry", talk.pk)).status_code for reader in readers] == [200, 404, 404]
