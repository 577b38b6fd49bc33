"""The system administrator learns of a jump of the clock and of missing holidays, and confirms the date."""

from datetime import date

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.duties.months import find_unissued_months
from tests.support.factories import audit
from tests.support.scenarios.district import browser_of

pytestmark = pytest.mark.slow


def test_the_office_issues_nothing_until_the_administrator_has_confirmed_the_date(cast, settings):
    audit.trusted_day(settings.TODAY)
    administrator = browser_of(cast.system_admin)
    office = browser_of(cast.district_officer)
    assert "/home/clock/" not in administrator.get("/").text

    settings.TODAY = date(2018, 6, 18)
    home = administrator.get("/").text
    assert "2018年5月18日" in home and "2018年6月18日" in home and "/home/clock/" in home
    assert 'name="missed"' in office.get("/").text
    office.post("/duties/issuances/", {"missed": 1})
    assert find_unissued_months(settings.TODAY)
    assert administrator.post("/home/clock/", {"day": "2018-05-19"}).status_code == 422

    assert "/home/clock/" not in administrator.post("/home/clock/", {"day": "2018-06-18"}, follow=True).text
    assert AuditEntry.objects.get(verb="clock.confirm").actor_id == cast.system_admin.person_id
    office.post("/duties/issuances/", {"missed": 1})
    assert find_unissued_months(settings.TODAY) == []
