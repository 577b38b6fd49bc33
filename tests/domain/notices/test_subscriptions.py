"""Webhooks report what happened to programs: every step of a register, and no value."""

import json
from datetime import UTC, datetime, timedelta

import pytest

from taizhang.domain.notices.actions.subscriptions import subscribe
from taizhang.domain.notices.connectors.webhook import signature
from taizhang.domain.notices.deliveries import DeliveryRun, deliver
from taizhang.domain.notices.models import Delivery
from taizhang.domain.notices.models.delivery import Door
from taizhang.domain.orgs.secrets import reveal
from taizhang.domain.registers.actions.effects.events import topic_of
from taizhang.domain.registers.actions.steps.steps import confirm_step, return_step, take_step
from taizhang.kernel.errors import Refused
from tests.support.factories import notices
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.registers import entry, step_taken

pytestmark = pytest.mark.django_db


def test_a_program_is_told_of_each_step_and_of_no_value(hook):
    made = entry(name="智能终端产业园", tier="provincial", investment=5)
    webhook = notices.connector(target=hook.url)
    other = notices.connector(Door.WEBHOOK, target=hook.url)
    subscribe(connector=webhook, topics=[topic_of("investment-projects")], by=SEED)
    subscribe(connector=other, topics=[topic_of("pairings")], by=SEED)
    for step in ("signed", "planned", "land", "started"):
        last = step_taken(made, step)
    return_step(step=last, because="没有许可证", by=SEED)
    confirm_step(step=take_step(entry=made, step="started", on=DAY, because="已补办", by=SEED), by=SEED)
    night = datetime(2018, 5, 31, 15, tzinfo=UTC) + timedelta(hours=1)  # programs do not sleep
    assert deliver(now=night) == DeliveryRun(sent=7)
    told = [json.loads(body) for _headers, body in hook.posts]
    assert [(each["step"], each["state"]) for each in told] == [
        ("signed", "taken"),
        ("planned", "taken"),
        ("land", "taken"),
        ("started", "waiting"),
        ("started", "undone"),
        ("started", "waiting"),
        ("started", "confirmed"),
    ]
    assert told[0]["href"] == f"/api/v1/registers/entries/{made.pk}"
    assert all("产业园".encode() not in body for _headers, body in hook.posts)
    headers, body = hook.posts[0]
    expected = signature(reveal(webhook.secret), headers["Taizhang-Timestamp"], body)
    assert headers["Taizhang-Signature"] == expected
    assert not Delivery.objects.filter(event__isnull=False).exists()


def test_only_webhooks_report_to_programs():
    with pytest.raises(Refused, match="sends messages to people"):
        subscribe(connector=notices.connector(Door.EMAIL), topics=[], by=SEED)
