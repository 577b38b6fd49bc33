"""Nothing gets lost when organisations move, merge or close: it is read, reviewed and counted all the same."""

import re
from datetime import date

import pytest

from taizhang.domain.access.roles import Role
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.placements import merge_organizations, move_organization
from taizhang.domain.orgs.names import placement
from taizhang.domain.points.models import PointEntry
from taizhang.domain.records.actions.reviews import approve_records
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.web.cast import hold, someone

pytestmark = pytest.mark.slow
ON = date(2018, 5, 17)
DAY = date(2018, 5, 16)
EARLIER_DUTIES = f"/ledger/?view=duties&since=2018-05-01&until={DAY}"
FIRST_BRANCH = re.compile("汇金一支部|汇金社区第一支部")


@pytest.fixture
def records(town):
    """An approved and a waiting record of the first branch."""
    approved = gathering(town, title="合并前的党日")
    approve_records(submission_ids=[approved.submission_id], by=actor(town.street_officer))
    return approved, gathering(town, title="合并前的党课", held_on=date(2018, 5, 15))


def approve(office, record) -> str:
    """Find a record in the queue of an office, approve it there, and return its state."""
    assert record.title in office.get("/inbox/records/?everyone=1").text
    assert office.get(f"/reviews/{record.submission_id}/").status_code == 200
    office.post(f"/reviews/{record.submission_id}/approval/", {"because": "已查阅纸质会议记录。"})
    record.submission.refresh_from_db()
    return record.submission.state


def test_what_a_merged_branch_has_recorded_is_still_read_counted_and_reviewed(town, records):
    approved, waiting = records
    office = browser_of(town.street_officer)
    exempt = "/ledger/not-applicable/?organization=410103010005&institution=L10"
    exempt_before = office.get(exempt).text.count("<th scope=row")
    merge_organizations(
        organization=town.first, into=town.second, on=ON, because="合并", by=actor(town.district_officer)
    )
    for address in (f"/records/{approved.pk}/", "/ledger/?view=records"):
        assert approved.title in office.get(address).text
    assert FIRST_BRANCH.search(office.get(EARLIER_DUTIES).text)
    assert office.get(exempt).text.count("<th scope=row") == exempt_before - 1 > 0
    duty = Duty.objects.get(organization=town.first, institution="L05", occurrence="2018-M05")
    assert office.get(f"/duties/{duty.pk}/").status_code == 200
    entry = PointEntry.objects.of_organization(town.first.pk).first()
    assert browser_of(town.district_officer).get(f"/points/{entry.pk}/").status_code == 200
    assert approve(office, waiting) == "approved"


def test_after_a_move_the_new_office_reviews_and_the_former_one_only_reads(town, records):
    approved, waiting = records
    withdrawn = gathering(town, title="误登记的党日", held_on=date(2018, 5, 14))
    unit_officer = someone("officer", "外单位干部")
    hold(unit_officer, Role.OFFICE, placement(town.unit, DAY))
    move_organization(organization=town.first, under=town.unit, on=ON, because="划转", by=actor(town.district_officer))

    former = browser_of(town.street_officer)
    assert former.get(f"/records/{approved.pk}/").status_code == 200
    assert FIRST_BRANCH.search(former.get(EARLIER_DUTIES).text)
    assert waiting.title not in former.get("/inbox/records/?everyone=1").text
    duty = Duty.objects.get(organization=town.first, institution="L05", occurrence="2018-M04")
    for query in ("", f"?on={DAY}"):  # A form never acts as of an earlier day.
        assert former.get(f"/reviews/{waiting.submission_id}/{query}").status_code == 404
        for address in (f"/reviews/{waiting.submission_id}/approval/", f"/duties/{duty.pk}/waiver/"):
            assert former.post(address + query, {"because": "试"}).status_code == 404

    office = browser_of(unit_officer)
    assert approved.title in office.get(f"/records/{approved.pk}/").text
    assert approve(office, waiting) == "approved"

    secretary = browser_of(town.secretary)
    assert f"/records/{withdrawn.pk}/withdrawal/" in secretary.get(f"/records/{withdrawn.pk}/").text
    secretary.post(f"/records/{withdrawn.pk}/withdrawal/", {"because": "更正"})
    withdrawn.submission.refresh_from_db()
    assert withdrawn.submission.state == "withdrawn"
