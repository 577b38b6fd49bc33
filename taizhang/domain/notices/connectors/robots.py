"""Send text messages to group chats through the bots (robots) of WeCom, DingTalk and Feishu.

The sources for their formats are listed in docs/developing/assumptions.yaml. All three report errors with HTTP
200 and a code in the body.
"""

import json
import re
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from urllib.parse import urlsplit

from taizhang.domain.notices.connectors.door import Message, Receipt
from taizhang.domain.notices.connectors.posting import post, refusal
from taizhang.domain.notices.connectors.robot_formats import (
    RobotFormat,
    build_dingtalk_request,
    build_feishu_request,
    build_wecom_request,
)
from taizhang.domain.notices.models.delivery import Door
from taizhang.kernel.identity import mask_phone
from taizhang.kernel.text.characters import normalize_code

MOBILE = re.compile(r"(?:(?:\+|00)?86)?(1[3-9][0-9]{9})")
ROBOT_HOSTS: dict[str, Door] = {
    "qyapi.weixin.qq.com": Door.WECOM,
    "oapi.dingtalk.com": Door.DINGTALK,
    "open.feishu.cn": Door.FEISHU,
    "open.larksuite.com": Door.FEISHU,
}
ROBOT_FORMATS: Mapping[Door, RobotFormat] = {
    Door.WECOM: RobotFormat(build_wecom_request, longest=2048, a_minute=20),
    Door.DINGTALK: RobotFormat(build_dingtalk_request, longest=15_000, a_minute=20, mention="@{} "),
    Door.FEISHU: RobotFormat(build_feishu_request, longest=15_000, a_minute=100, pause=0.25),
}


def find_robot(url: str) -> Door | None:
    """Return the chat provider to which the robot's `url` belongs, judging by its host, or None."""
    try:
        return ROBOT_HOSTS.get(urlsplit(url.strip()).hostname or "")
    except ValueError:
        return None


@dataclass(slots=True)
class RobotConnector:
    """A connector that posts to a chat group through its robot.

    Each message names its recipient, with an @-mention where possible.
    """

    door: Door
    url: str
    secret: str = ""
    _taken: int = field(default=0, init=False)

    def send(self, message: Message) -> Receipt:
        """Post a message to the chat group.

        Once the provider's limit per minute is reached, the receipt defers further messages to the next run.
        """
        robot_format = ROBOT_FORMATS[self.door]
        if self._taken:
            time.sleep(robot_format.pause)
        mobile = _find_mobile(message.to)
        request = robot_format.write(_text(message, robot_format, mobile), mobile, self.secret)
        url = self.url
        if request.query:
            separator = "&" if "?" in url else "?"
            url += separator + request.query
        body = json.dumps(request.body, ensure_ascii=False).encode()

        answer = post(url, body, {"Content-Type": "application/json; charset=utf-8", "User-Agent": "Taizhang"})
        if isinstance(answer, Receipt):
            return answer
        code, reason = answer.code()
        if refused := refusal(answer):
            return refused
        # Robots report errors with HTTP 200 and a non-zero code in the body.
        if code != 0:
            shown_code = "" if code is None else code
            return Receipt.refused(f"{shown_code} {reason or 'no robot answered'}", away=True)

        self._taken += 1
        return Receipt(True, away=self._taken >= robot_format.a_minute)

    def close(self) -> None:
        """Do nothing: no connection stays open."""


def _find_mobile(address: str) -> str:
    """Return the eleven digits of the mobile number in `address`, or "" if it is not a mobile number."""
    match = MOBILE.fullmatch(normalize_code(address))
    return match[1] if match else ""


def _text(message: Message, form: RobotFormat, mobile: str) -> str:
    """Compose a robot message, truncated to the provider's limit in bytes.

    `<` is replaced, because markup such as `<@all>` would mention people.
    """
    mention = form.mention.format(mobile) if mobile else ""
    text = f"{mention}{_addressee(message, mobile)}：{message.subject}\n{message.text}".replace("<", "＜")
    if len(text.encode()) <= form.longest:
        return text
    end = f"…\n{message.link}"
    return text.encode()[: form.longest - len(end.encode())].decode(errors="ignore") + end


def _addressee(message: Message, mobile: str) -> str:
    """Return the label that names the recipient in a group message, without a full mobile number.

    A name is needed because the mention of somebody outside the group has no effect.
    """
    if mobile:
        return message.name or mask_phone(mobile)
    return message.to if message.name in message.to else f"{message.name}（{message.to}）"
