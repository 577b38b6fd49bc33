"""Constants and steps that several test files share."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from taizhang.core.actor import Channel, system_actor
from taizhang.domain.notices.actions.contacts import Reach, set_contact
from taizhang.domain.notices.actions.digests import make_digests
from taizhang.domain.notices.connectors import Message
from taizhang.domain.notices.models import Delivery, Notice
from taizhang.kernel.ids import uuid7
from tests.support.factories import access, notices

MORNING = datetime(2018, 5, 31, 10, tzinfo=ZoneInfo("Asia/Shanghai"))
SHANGHAI = ZoneInfo("Asia/Shanghai")
MONDAY = datetime(2018, 5, 28, 9, 5, tzinfo=SHANGHAI)


def message(**more) -> Message:
    values = {"id": uuid7(), "to": "zhou@example.org", "subject": "本周摘要", "text": "三项任务到期", **more}
    return Message(**values)


def reader(connector, text="zhou@example.org"):
    account = access.account()
    addresses = {connector.pk: Reach(text)}
    set_contact(person=account.person, weekday=1, addresses=addresses, by=access.actor(account))
    return account


def waiting(connector, text="zhou@example.org") -> Delivery:
    return notices.delivery(notices.digest(reader(connector, text).person), connector)


def made(now=MONDAY, *sources) -> int:
    return make_digests(now=now, sources=sources, by=system_actor(now, Channel.JOB))


def told(account, *, days_ago=1, **more) -> Notice:
    notice = notices.notice(account.person, **more)
    Notice.objects.filter(pk=notice.pk).update(at=MONDAY - timedelta(days=days_ago))
    return notice
