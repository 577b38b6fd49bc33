"""An office's wording of a document that is no longer printed can still be read."""

import pytest

from taizhang.domain.reports.actions.templates import add_template_version
from taizhang.domain.reports.typesetting.document import Paragraph
from taizhang.domain.reports.wording import Wording, pack_wording
from tests.support.scenarios.district import actor, browser_of, gathering

pytestmark = pytest.mark.slow


def test_a_wording_of_the_record_sheet_stands_with_the_minutes(cast):
    record = gathering(cast)
    wording = pack_wording(Wording("本街道登记表", (Paragraph(("名称：{{meeting.title}}。",)),)))
    by = actor(cast.street_officer)
    template = add_template_version(kind="activity-day-sheet", office=cast.street, wording=wording, by=by)
    other = add_template_version(kind="monthly-report", office=cast.street, wording=wording, by=by)
    office = browser_of(cast.street_officer)
    address = f"/reports/templates/versions/{template.pk}/"
    versions = office.get("/reports/templates/minutes/").text
    assert address in versions and "已被取代" in versions
    assert str(other.pk) not in versions
    trial = office.get(address).text
    assert "本街道登记表" in trial and record.title in trial
    assert f"{address}publication/" not in trial
    answer = office.get("/api/v1/templates/activity-day-sheet", {"organization": cast.street.code})
    assert [version["id"] for version in answer.json()["versions"]] == [str(template.pk)]
