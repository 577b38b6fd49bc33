"""The certificate of membership states what the roster holds, and nothing more."""

from datetime import date

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.models.person import Ending, Standing
from tests.support.factories.orgs import SEED, id_number, person
from tests.support.scenarios.district import browser_of
from tests.web.registers.papers_helpers import read

pytestmark = pytest.mark.django_db
DAYS = {"joined_on": date(2009, 7, 1), "confirmed_on": date(2010, 7, 1)}
LEFT_ON = date(2018, 5, 10)


def issue(account, member) -> str:
    return read(browser_of(account).post(f"/people/{member.pk}/certificate/").content)


def test_a_member_is_certified_in_one_step_with_the_known_days(town):
    branch, committee = (place.placements.get().name for place in (town.first, town.street))
    member = person(town.first, name="何远", id_number=id_number(400), **DAYS)
    assert f"/people/{member.pk}/certificate/" in browser_of(town.secretary).get(f"/people/{member.pk}/").text
    text = issue(town.secretary, member)
    assert f"于2009年7月1日加入中国共产党，于2010年7月1日转为正式党员，现为中共正式党员，组织关系在{branch}。" in text
    assert id_number(400) in text and f"\n{committee}\n" in text
    assert f"本证明须加盖{committee}印章方为有效" in text
    assert AuditEntry.objects.get(verb="people.reveal").details["because"] == "开具党员证明"

    month = {"joined_on": date(2018, 3, 1), "joined_month_only": True, "confirmed_on": None}
    probationer = person(town.first, standing=Standing.PROBATIONARY, **month)
    assert "于2018年3月加入中国共产党，现为中共预备党员" in issue(town.secretary, probationer)
    assert "____。现为中共正式党员" in issue(town.secretary, person(town.first, joined_on=None, confirmed_on=None))


def test_no_former_or_suspended_member_is_certified_as_a_member(town):
    endings = {
        Ending.MOVED_OUT: "其组织关系已于2018年5月10日转出。",
        Ending.DIED: "已于2018年5月10日去世。",
        Ending.LEFT_PARTY: "已于2018年5月10日出党，不再是中共党员。",
        Ending.SUSPENDED: "自2018年5月10日起停止党籍。",
    }
    for ground, sentence in endings.items():
        member = person(town.first, **DAYS)
        end_membership(person=member, on=LEFT_ON, ground=ground, because="经核实", by=SEED)
        text = issue(town.secretary, member)
        assert f"期间为中共正式党员。{sentence}" in text and "现为" not in text and "党籍情况证明" in text
    end_membership(person=member, on=date(2018, 5, 20), ground=Ending.DIED, because="经核实", by=SEED)
    assert "起停止党籍。已于2018年5月20日去世。" in issue(town.secretary, member)
    assert "现已停止党籍。" in issue(town.secretary, person(town.first, registration="suspended"))
