"""The rows behind the heat map name whom to ring, and give a list for the chat group."""

import re

from taizhang.domain.orgs.models import Organization, Post
from tests.support.scenarios.district import gathering

MISSING = "/ledger/?view=duties&period=2018-M05&also=later&institution=L05&state=undone"


def test_missing_records_come_with_the_secretary_a_call_and_a_list(signed_in, cast):
    Organization.objects.filter(pk=cast.first.pk).update(contact_phone="0371-1234567")
    Post.objects.filter(organization=cast.first, kind="secretary").delete()
    Post.objects.create(person=cast.member.person, organization=cast.first, kind="secretary", starts_on="2018-01-01")
    gathering(cast, of=cast.second, by=cast.other_secretary)
    office = signed_in("street_officer")
    page = office.get(MISSING).text
    assert cast.member.person.name in page
    assert re.findall(r'href="(tel:\d+)"', page) == ["tel:03711234567"]
    message = re.search(r'id="reminder"[^>]*>(.*?)</textarea>', page, re.S)[1]
    assert "汇金社区第一支部：主题党日（5月）" in message
    assert "汇金社区第二支部" not in message
    assert cast.member.person.name not in message
    assert "tel:" not in office.get(f"{MISSING}&on=2018-05-17").text
    assert office.get("/ledger/?view=duties&state=done&columns=secretary&format=xlsx").status_code == 200
