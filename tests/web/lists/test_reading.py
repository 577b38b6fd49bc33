"""Lists for readers: chips with their counts, what is late first, and which rows a page shows."""

import re
from datetime import date
from html import unescape

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.web.ui.lists.paging import slice_rows
from taizhang.web.ui.lists.tables import Count, count_together
from tests.support.scenarios.district import actor, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CHIP = re.compile(r'class="tz-chip[^"]*" href="([^"]+)"( aria-current)?[^>]*>([^<]+) <b>([^<]+)</b>')


def page(client, address: str) -> str:
    return client.get(address).content.decode()


def chips(text: str) -> list[tuple[str, str, str]]:
    return [(unescape(url), "*" * bool(current) + label, count) for url, current, label, count in CHIP.findall(text)]


def test_a_chip_keeps_the_other_conditions_and_counts_what_it_opens(cast, signed_in):
    approved = gathering(cast, title="四月学习", held_on=date(2018, 4, 16))
    approve_records(submission_ids=[approved.submission_id], by=actor(cast.district_officer))
    gathering(cast, title="五月学习")
    gathering(cast, "L03", title="支委会")
    shown = page(signed_in("district_officer"), "/ledger/?view=records&q=学习&state=approved")
    asked = "?view=records&q=%E5%AD%A6%E4%B9%A0"
    assert [(url, count) for url, _label, count in chips(shown)] == [
        (asked, "2"),
        (asked + "&state=submitted", "1"),
        (asked + "&state=approved", "1"),
    ]
    assert [label[0] == "*" for _url, label, _count in chips(shown)] == [False, False, True]


def test_selections_are_counted_in_one_query_each_up_to_its_limit(tree):
    places = Placement.objects.all()
    with CaptureQueriesContext(connection) as queries:
        counts = count_together([(places, 9), (places, 4), (places.none(), 9), (places.filter(parent=None), 9)])
    assert (counts, len(queries)) == ([Count(6), Count(4, more=True), Count(0), Count(1)], 1)


def test_pages_know_their_first_row_forwards_and_backwards(tree):
    def turn(**query):
        return slice_rows(Placement.objects.all(), ("path", "id"), query, 2)

    second = turn(after=turn().after)
    third = turn(after=second.after)
    back = turn(before=third.before)
    assert [part.first for part in (second, third, back, turn(before=back.before))] == [3, 5, 3, 1]
    unnumbered = turn(after=second.after.partition(".")[0])
    assert (unnumbered.rows, unnumbered.first) == (third.rows, None)
