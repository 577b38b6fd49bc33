"""The digest: once a week, on a working day, by whichever worker comes first, and nothing when there is nothing."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from uuid import UUID

import pytest

from taizhang.domain.access.actions.accounts import close_account
from taizhang.domain.notices.actions.contacts import Reach, set_contact
from taizhang.domain.notices.digests import DigestLine, DigestReaders
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models import Contact, Delivery, Digest, Notice, Round
from taizhang.domain.notices.models.delivery import Door
from taizhang.domain.preferences.actions import choose_language
from taizhang.kernel.errors import N_
from tests.domain.notices.helpers import MONDAY, made, told
from tests.support.factories import access, notices, orgs
from tests.support.factories.orgs import set_day

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def owing(person: UUID):
    def source(_circle: DigestReaders) -> Iterator[tuple[UUID, DigestLine]]:
        yield (
            person,
            DigestLine(N_("{organization}: duties overdue: {count}"), {"organization": "一支部", "count": 2}, "/"),
        )

    return source


def test_twice_in_a_week_is_once_and_the_next_week_is_another():
    zhou = access.account()
    told(zhou)
    assert [made(), made(), made(MONDAY + timedelta(days=1))] == [1, 0, 0]
    assert made(MONDAY + timedelta(days=7)) == 0  # nothing new since
    told(zhou, days_ago=-10)
    assert made(MONDAY + timedelta(days=14)) == 1
    assert Digest.objects.count() == 2


def test_everyone_chooses_the_day_and_changing_it_brings_no_second_one():
    zhou = access.account()
    chen = access.account()
    Contact.objects.create(person=chen.person, weekday=4)
    told(zhou), told(chen)
    assert made() == 1
    Contact.objects.create(person=zhou.person, weekday=4)
    told(zhou, days_ago=-2)  # new since Monday's, and yet of this week
    assert made(MONDAY + timedelta(days=3)) == 1
    assert set(Digest.objects.values_list("person", flat=True)) == {zhou.person_id, chen.person_id}


def test_it_waits_for_the_working_hours_of_the_district_and_goes_to_who_has_something_to_be_told():
    zhou = access.account()
    access.account()
    told(zhou)
    assert made(datetime(2018, 5, 27, 18, tzinfo=UTC)) == 0  # two in the night of Monday there
    assert not Round.objects.exists()
    set_day(day=MONDAY.date(), is_workday=False, name="端午节")
    assert made() == 0
    assert made(datetime(2018, 5, 29, 1, 5, tzinfo=UTC)) == 1
    assert Digest.objects.get().person == zhou.person


def test_a_closed_account_gets_nothing():
    zhou = access.account()
    told(zhou)
    close_account(account=zhou, by=orgs.SEED)
    assert made() == 0


def test_without_a_channel_it_is_a_line_in_the_inbox_when_it_says_more_than_the_inbox():
    zhou = access.account()
    chen = access.account()
    told(chen)
    assert made(MONDAY, owing(zhou.person_id)) == 2
    line = Notice.objects.get(kind=Kind.DIGEST)
    assert (line.person, line.link, line.values) == (zhou.person, "/me/digest/", {"count": 1})


def wired(account, connector, text="zhou@example.org"):
    set_contact(person=account.person, weekday=1, addresses={connector.pk: Reach(text)}, by=access.actor(account))


def test_with_channels_it_waits_at_each_in_the_readers_language_without_what_anybody_wrote():
    zhou = access.account()
    wired(zhou, notices.connector(Door.EMAIL))
    wired(zhou, notices.connector(Door.WEBHOOK), "zhou")
    told(zhou, values={"because": "王某病假"})
    choose_language(account=zhou, code="en")
    chen = access.account()
    wired(chen, notices.connector(Door.EMAIL))
    choose_language(account=chen, code="zh-hant")
    told(chen)
    made(MONDAY, owing(zhou.person_id))
    assert "任務已免辦" in Delivery.objects.get(digest__person=chen.person).text
    one, other = Delivery.objects.filter(digest__person=zhou.person)
    assert one.text == other.text
    assert "duties overdue: 2" in one.text
    assert "Duty waived: 1" in one.text
    assert "王某" not in one.text + one.subject
    assert Notice.objects.filter(kind=Kind.DIGEST).count() == 0


def test_who_wants_nothing_by_a_channel_gets_nothing_by_it():
    zhou = access.account()
    connector = notices.connector(Door.EMAIL)
    reach = {connector.pk: Reach("zhou@example.org", wanted=False)}
    set_contact(person=zhou.person, weekday=1, addresses=reach, by=access.actor(zhou))
    told(zhou)
    assert made() == 1
    assert Delivery.objects.count() == 0
