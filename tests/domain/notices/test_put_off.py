"""What the other side puts off is never erased, at whichever stage and in whichever words it says so."""

import json

import pytest

from taizhang.domain.notices.actions.contacts import disable_connector
from taizhang.domain.notices.connectors import Receipt
from taizhang.domain.notices.connectors.email import EmailConnector
from taizhang.domain.notices.connectors.robots import RobotConnector
from taizhang.domain.notices.connectors.webhook import WebhookConnector
from taizhang.domain.notices.deliveries import DeliveryRun, deliver
from taizhang.domain.notices.models import Delivery
from taizhang.domain.notices.models.delivery import Door
from tests.domain.notices.helpers import MORNING, message, waiting
from tests.support.factories import notices
from tests.support.factories.orgs import SEED

pytestmark = pytest.mark.slow
STAGES = ("greeting", "AUTH", "MAIL", "RCPT", "DATA", "text")
FOR_ALL_MAIL = (
    "550 Ip frequency limited",
    "550 Sender frequency limited",
    "550 Connection frequency limited",
    "550 Mailbox unavailable or access denied",
    "554 Reject by behaviour spam at Rcpt State, too frequently sending",
    "550 5.4.5 Daily user sending limit exceeded",
    "550 5.1.90 You have reached your daily limit for message recipients",
    "550 5.1.0 <taizhang@district.example>: Sender address rejected: User unknown",
    "550 RP:TRC smtp3",
    "451 4.7.0 Too many messages, slow down",
    "421 closing",
    "530 sign in first",
    "554 transaction failed",
    "550-refused\r\n550 please try again later",
    "550 发送频率过快，请稍后再试",
    "550 今日发信量已达上限",
    "553 发件人地址不存在",
)
NO_MAILBOX = (
    "550 5.1.1 <limit@example.org>: Recipient address rejected: User unknown in relay recipient table",
    "550 Mailbox not found. http://mail.example/help/limit",
    "550 User not found: zhou@example.org",
    "553 5.1.3 refused",
    "550 收件人zhou@example.org不存在",
    "550 无此用户",
)
FOR_ONE_MAILBOX = (
    "552 5.2.2 Mailbox full",
    "550 user is over quota",
    "552 对方邮箱已满",
    "450 4.2.0 greylisted",
    "550 no",
)


def send_mail() -> Receipt:
    connector = EmailConnector()
    try:
        return connector.send(message())
    finally:
        connector.close()


def test_mail_that_is_put_off_waits_and_its_channel_is_left_alone(mail, settings):
    settings.MAILERS["default"]["OPTIONS"].update(username="taizhang", password="secret")
    assert send_mail().sent
    for stage in STAGES:
        for reply in FOR_ALL_MAIL:
            mail.replies = {stage: reply}
            receipt = send_mail()
            assert (receipt.sent, receipt.final, receipt.away) == (False, False, True), (stage, reply)


@pytest.mark.parametrize("encoding", ["utf-8", "gbk"])
def test_a_chinese_reply_is_understood_and_shown_in_either_encoding(mail, encoding):
    mail.encoding = encoding
    mail.answers = ["550 发送频率过快", "550 用户不存在"]
    assert send_mail() == Receipt(False, "550 发送频率过快", away=True)
    assert send_mail() == Receipt(False, "550 用户不存在", final=True)


def test_mail_is_given_up_only_where_the_mailbox_does_not_exist(mail):
    for stage in ("greeting", "MAIL", "RCPT", "text"):
        for reply in NO_MAILBOX:
            mail.replies = {stage: reply}
            receipt = send_mail()
            recipient_known = stage in ("RCPT", "text")
            assert (receipt.final, receipt.away) == (recipient_known, not recipient_known), (stage, reply)


@pytest.mark.parametrize("reply", FOR_ONE_MAILBOX)
def test_a_mailbox_that_takes_nothing_now_is_tried_again_and_keeps_nobody_waiting(mail, reply):
    mail.answers = [reply]
    assert send_mail() == Receipt(False, reply)


def test_recipients_refused_in_a_row_without_a_reason_end_the_run(mail):
    mail.answers = ["550 no", "250 ok", "550 no", "550 no", "550 no"]
    connector = EmailConnector()
    assert [connector.send(message()).away for _turn in range(5)] == [False, False, False, False, True]
    connector.close()


@pytest.mark.parametrize(("password", "sender"), [("口令", "a@b.example"), ("secret", "a@b.example, c@d.example")])
def test_a_wrong_setting_costs_no_message(mail, settings, password, sender):
    settings.MAILERS["default"]["OPTIONS"].update(username="taizhang", password=password)
    settings.DEFAULT_FROM_EMAIL = sender
    receipt = send_mail()
    assert (receipt.sent, receipt.final, receipt.away) == (False, False, True)


@pytest.mark.django_db
def test_a_channel_switched_off_during_a_run_keeps_its_messages(hook, monkeypatch):
    connector = notices.connector(target=hook.url)
    waiting(connector), waiting(connector)
    send = WebhookConnector.send

    def send_and_switch_off(channel, sent):
        disable_connector(connector=connector, by=SEED)
        return send(channel, sent)

    monkeypatch.setattr(WebhookConnector, "send", send_and_switch_off)
    assert deliver(now=MORNING) == DeliveryRun(sent=1)
    assert Delivery.objects.exclude(text="").count() == 1


@pytest.mark.parametrize(
    ("status", "body"),
    [
        (200, {"code": 429, "msg": "wait"}),
        (200, {"errcode": 45009, "errmsg": "api freq out of limit"}),
        (200, {"code": 0, "msg": "请求过于频繁"}),
        (200, {"success": False, "message": "系统繁忙"}),
        (200, {"error": "Too many requests"}),
        (400, {"code": 11232, "msg": "frequency limited"}),
    ],
)
def test_a_webhook_or_robot_that_is_asked_too_often_is_left_alone(hook, status, body):
    hook.answers = [status]
    hook.words = json.dumps(body, ensure_ascii=False).encode("gbk")
    channels = [WebhookConnector(hook.url, "secret")]
    if body.get("code") != 0:  # no robot refuses so
        channels.append(RobotConnector(Door.FEISHU, hook.url))
    for channel in channels:
        receipt = channel.send(message())
        assert (receipt.sent, receipt.final, receipt.away) == (False, False, True)


@pytest.mark.parametrize(
    ("body", "sent"),
    [
        ({"code": 1, "msg": "操作成功！", "data": ""}, True),
        ({"code": "1", "msg": "success"}, True),
        ({"code": 0, "msg": "操作失败", "data": ""}, False),
        ({"code": 0, "msg": "参数错误"}, False),
        ({"code": 1, "msg": "发送未成功"}, False),
        ({"code": 1}, False),
        ({"ok": False}, False),
        ({"errcode": 0, "errmsg": "no error"}, True),
        ({"code": 0, "msg": "成功1条，失败0条"}, True),
        ({"code": 0, "msg": "已受理，稍后发送"}, True),
        ({"success": True, "error": None}, True),
    ],
)
def test_where_one_means_success_and_zero_failure_the_words_decide(hook, body, sent):
    hook.words = json.dumps(body).encode()
    receipt = WebhookConnector(hook.url, "secret").send(message())
    assert (receipt.sent, receipt.final) == (sent, False)
