"""What was owed stands in three parts: done, waiting for review, nothing recorded; each number opens its rows."""

import html
import re

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.records.actions.reviews import approve_records
from tests.support.scenarios.district import actor, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
PARTED = re.compile(r'href="(/ledger/[^"]*state=(\w+))"[^>]*>([\d,]+)<')


def parts(page: str) -> dict[tuple[str, str], int]:
    """Each address with its state and the number that leads there."""
    return {(html.unescape(url), state): int(number) for url, state, number in PARTED.findall(page)}


def test_each_number_of_a_home_opens_as_many_rows(signed_in, cast):
    approve_records(submission_ids=[gathering(cast, "L05").submission_id], by=actor(cast.street_officer))
    gathering(cast, "L14")
    Duty.objects.filter(institution__in=("L02", "L14")).update(due_on="2018-05-10", grace_until="2018-05-10")
    for who, address in (
        ("street_officer", "/organizations/410103010/"),
        ("street_officer", "/"),
        ("district_officer", "/"),
    ):
        client = signed_in(who)
        found = parts(client.get(address).content.decode())
        assert {state for _url, state in found} == {"done", "submitted", "undone"}, who
        for (url, _state), number in found.items():
            rows = client.get(url).content.decode().split("<tbody")[1].split("</tbody>")[0]
            assert rows.count("<tr") == number, url


def test_what_is_overdue_of_one_institution_several_times_is_one_line(signed_in, cast):
    first = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    for month in (2, 3, 4):
        days = {"first_on": f"2018-{month:02}-01", "last_on": f"2018-{month:02}-28", "due_on": f"2018-{month:02}-28"}
        days |= {"starts_on": days["first_on"], "warn_on": days["first_on"], "grace_until": days["due_on"]}
        Duty.objects.update_or_create(
            organization=cast.first,
            institution="L05",
            occurrence=f"2018-M{month:02}",
            defaults={**days, "standard": first.standard, "closes_on": first.closes_on, "issued_at": first.issued_at},
        )
    for who in ("secretary", "street_officer"):
        page = signed_in(who).get(f"/organizations/{cast.first.code}/").content.decode()
        assert "主题党日：2–4月</summary>" in page
        assert "逾期3项" in page
        assert ("#explain" in page) == (who == "secretary")
