"""A calendar program reads without signing in; what is wrong is answered in a plain sentence, without a stack trace."""

from datetime import timedelta

import pytest
from django.test import Client

from taizhang.domain.access.models import Account
from taizhang.domain.feeds.actions import create_token, revoke_feed
from taizhang.domain.feeds.models import Feed
from taizhang.web.feeds.views.reading import MAX_MISSES, MAX_READS, is_read_too_often
from tests.support.factories.feeds import feed_and_secret
from tests.support.factories.orgs import SEED

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

FORGED = "olapAXkHY4taPaSFoatdJS-Bo9LOHvAKVcDZBgzYlww"  # of the right form, made for nobody


def get(secret: str, **headers):
    return Client().get(f"/feeds/{secret}.ics", headers=headers)


@pytest.fixture
def made(town):
    return feed_and_secret(town.secretary.person)


def test_a_calendar_needs_no_session_and_is_sent_again_only_when_it_changed(town, made):
    from tests.support.scenarios.district import gathering

    answer = get(made[1])
    assert answer.headers["Content-Type"] == "text/calendar; charset=utf-8"
    assert answer.headers["Cache-Control"] == "private, no-cache" and not answer.cookies
    before = answer.headers["ETag"]
    assert get(made[1], if_none_match=before).status_code == 304
    gathering(town)
    assert get(made[1], if_none_match=before).status_code == 200


def test_the_day_of_reading_is_kept(town, made, demo_day):
    feed_and_secret(town.recorder.person)
    get(made[1])
    assert Feed.objects.get(last_used_on=demo_day) == made[0]


def test_a_forged_address_is_turned_away_in_a_sentence(town):
    for secret in ("x", FORGED, "a" * 4000, "%00", "..%2f..%2fetc", "台账", "' OR 1=1--"):
        answer = get(secret)
        assert answer.status_code == (422 if secret == "%00" else 404)  # a control sign reaches no page
        if answer.headers["Content-Type"].startswith("text/plain"):
            assert "日历" in answer.content.decode()
        assert "Traceback" not in answer.content.decode()


def test_a_revoked_one_is_gone(made):
    revoke_feed(feed=made[0], by=SEED)
    answer = get(made[1])
    assert answer.status_code == 410
    assert answer.headers["Content-Type"] == "text/plain; charset=utf-8"
    assert "此日历已撤销" in answer.content.decode()


def test_an_expired_one_is_gone_and_says_how_to_renew(made, settings):
    settings.TODAY = made[0].expires_on + timedelta(days=1)
    answer = get(made[1])
    assert answer.status_code == 410
    assert "续期" in answer.content.decode()


def test_of_one_who_left_nothing_is_answered(town, made):
    Account.objects.filter(pk=town.secretary.pk).update(is_active=False)
    assert get(made[1]).status_code == 410


def test_nobody_posts_to_it(made):
    assert Client().post(f"/feeds/{made[1]}.ics").status_code == 405


def test_many_wrong_addresses_from_one_place_are_slowed_down_and_right_ones_go_on(made):
    answers = [get(create_token()).status_code for _each in range(MAX_MISSES + 1)]
    assert answers == [404] * MAX_MISSES + [429]
    assert get(made[1]).status_code == 200


def test_one_address_is_not_read_without_end(made):
    for _each in range(MAX_READS):
        is_read_too_often(made[0].pk)
    answer = get(made[1])
    assert answer.status_code == 429
    assert int(answer.headers["Retry-After"]) > 0
