"""Addresses and forms that hold what cannot be read: answered with a sentence, never with a failure."""

from collections.abc import Iterator

import pytest
from django.test import Client

from taizhang.domain.duties.models import Duty, Waiver
from taizhang.domain.records.models import Activity, Draft
from tests.everywhere.refusals.helpers import business_pages
from tests.everywhere.refusals.speech import everything, is_said_in_chinese
from tests.support.scenarios.district import browser_of, gathering, seen_lately

pytestmark = pytest.mark.slow
# The queries of a group have no parameter in common.
ODD = (
    (
        "year=0&month=2118-01&since=0001-01-01&until=0001-01-01",
        "draft=%20&duty=1&person=2&key=3&under=4&subject=" + "x" * 36,
    ),
    ("period=9999-M12&year=9999&month=9999-12&day=9999-12-31&until=9999-12-31&days=9999&number=9999",),
    (
        "after=xx&before=yy&sort=zz&page=-1",
        "days=99999999999&year=99999999999&number=99999999999&since=9999-12-31&month=99999-01",
    ),
    (
        "days=1e9&year=-1&week=2018-W99&period=2018-M00&by=zz&state=zz&format=zz&light=zz&category=zz&sort=-zz",
        "institution=L99&kind=x&role=z&since=x",
    ),
)
# These are sent to a few pages only, as only those read them, or all pages read them in one place.
RARE = (
    ("q=%00",),
    ("on=0001-01-01",),
    ("i=members%2Bage:999-&area=rest.&chart=9&choose=%2B",),
    ("i=members%2Bin:9999&add=%2B&days=-1",),
)
WITH_RARE = ("/indicators/", "/api/v1/indicators", "/overview/", "/wall/", "/search/", "/reports/", "/audit/")
WHATEVER_THE_QUERY = (403, 405)
BRIEF = {"Accept": "application/json"}  # a refusal without the page around it


def list_failing_queries(client: Client, page: str) -> Iterator[str]:
    """Send each group as one query. If that is not accepted, one part may have hidden another, so send them apart."""
    for group in ODD + RARE if page.startswith(WITH_RARE) else ODD:
        together = "&".join(group)
        statuses = {together: client.get(f"{page}?{together}", headers=BRIEF).status_code}
        if len(group) > 1 and statuses[together] not in (200, *WHATEVER_THE_QUERY):
            statuses |= {query: client.get(f"{page}?{query}", headers=BRIEF).status_code for query in group}
        yield from (f"{page}?{query}" for query, status in statuses.items() if status >= 500)


@pytest.mark.parametrize(("who", "also"), [("district_officer", ()), ("audit_admin", ("/audit/",))])
def test_no_address_makes_a_page_fail(town, who, also):
    client = seen_lately(browser_of(getattr(town, who)))
    client.raise_request_exception = False
    failing = [address for page in also or business_pages() for address in list_failing_queries(client, page)]
    assert failing == []


def test_a_control_sign_in_a_form_is_refused_in_a_sentence_and_nothing_is_written(town):
    activity = gathering(town)
    duty = Duty.objects.filter(organization=town.first, claims__isnull=True).first()
    office = browser_of(town.street_officer)
    secretary = browser_of(town.secretary)
    form = {"organization": "HJ1", "title": "a\0b", "held_on": "2018-05-17", "institutions": "L05"}
    before = everything()
    for client, address, sent in (
        (office, f"/reviews/{activity.submission_id}/return/", {"because": "a\0b"}),
        (office, f"/duties/{duty.pk}/waiver/", {"because": "a\0b"}),
        (secretary, f"/records/{activity.pk}/withdrawal/", {"because": "a\0b"}),
        (secretary, "/records/drafts/0190d0c0-0000-7000-8000-000000000001/", form),
        (secretary, "/records/new/?organization=HJ1", form),
        (secretary, "/records/preview/", form),
    ):
        answer = client.post(address, sent, headers={"Accept": "application/json"})
        assert answer.status_code == 422, address
        is_said_in_chinese(answer.json()["refused"])
    assert everything() == before
    assert (Activity.objects.count(), Draft.objects.count(), Waiver.objects.count()) == (1, 0, 0)
