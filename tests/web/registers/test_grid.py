"""Many entries in one table: what the reader may not fill in, or what was confirmed, is locked."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from lxml import html

from tests.domain.registers.offices import Offices
from tests.support.scenarios.district import browser_of
from tests.web.registers.helpers import at, read_inputs, said

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_the_cells_of_the_district_and_of_a_confirmed_step_are_locked_for_the_street(town):
    offices = Offices.of(town)
    address = at("grid", "building-sites")
    centre = offices.grade_centre()
    street = browser_of(town.street_officer)
    street.get(address)
    with CaptureQueriesContext(connection) as queries:
        page = said(street.get(address))
    assert len(queries) <= 16
    assert {f"{centre.pk}-audited", "new-0-audited"}.isdisjoint(read_inputs(page))
    assert f'name="{centre.pk}-audited" value="1200000"' in page
    assert "new-0-audited" in read_inputs(said(browser_of(town.district_officer).get(address)))
    sent = {f"{centre.pk}-{code}": value for code, value in centre.values.items()}
    street.post(address, sent | {"row": centre.pk, f"{centre.pk}-audited": "2000000"})
    centre.refresh_from_db()
    assert centre.values["audited"] == "1200000"
    district = browser_of(town.district_officer)
    sent = dict(html.fromstring(district.get(address).text).xpath("//main//form[@method='post']")[0].form_values())
    answer = district.post(address, sent | {"row": centre.pk, f"{centre.pk}-audited": "2000000"}, follow=True)
    assert centre.steps_taken.proposals().get().proposed_values == {"audited": "2000000"}
    assert "另一人确认" in answer.text
