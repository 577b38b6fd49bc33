"""Classify a server's refusal by its text, where its code does not show whether it is temporary.

Providers in China answer 550 both to a mailbox that does not exist and to a sender who writes too often. The sources of
these wordings are listed in docs/developing/assumptions.yaml.
"""

import re

from taizhang.kernel.file_formats.files import detect_encoding

# Addresses are ignored in replies, since one such as limit@example.org would match a keyword.
ADDRESS = re.compile(r"[!-~]+@[!-~]+|https?://[!-~]+")
TOO_OFTEN = re.compile(
    r"frequen|too (many|much|fast|often|quickly)|\brate\b|limit|exceed|quota|throttl|\bbusy|temporar|later\b|defer"
    r"|频率|频繁|频次|过快|太快|过多|太多|上限|限制|限额|限流|配额|额度|超过|超出|超限|繁忙|稍后|稍候|暂时",
    re.IGNORECASE,
)
ABOUT_SENDER = re.compile(
    r"sender|mail from|\bspam|\bspm\b|\bip\b|black ?list|block|\brelay(ing)? (access|denied|not)|(to|not) relay"
    r"|authenticat|authoriz|access denied|policy|reputation|\b(spf|dkim|dmarc)\b|\b(mi|rp|hl|dt):[a-z]{3}\b"
    r"|发件|发信|垃圾|黑名单|认证|授权|登录|转发|中继",
    re.IGNORECASE,
)
MAILBOX_FULL = re.compile(
    r"(mail|in)box.{0,20}(full|quota|size|storage)|over ?quota|out of storage|(邮箱|空间|容量).{0,8}(满|不足)",
    re.IGNORECASE,
)
NO_MAILBOX = re.compile(
    r"(no such|unknown|invalid|bad|non-?existent) (user|mailbox|recipient|account|address)"
    r"|(user|mailbox|recipient|account|address).{0,30}(unknown|not found|(not|n't) exist)|no mailbox"
    r"|(用户|邮箱|收件人|收信人|地址|[账帐][号户]).{0,6}(不存在|无效|已注销)|无此(用户|邮箱|人)",
    re.IGNORECASE,
)
SUCCESS = re.compile(r"(ok|success(ful)?|succeeded|[^不未没]{0,6}成功)[.!。！]*", re.IGNORECASE)
FAILURE = re.compile(
    r"fail|error|invalid|denied|too (many|frequent)|(rate|frequency) limit"
    r"|失败|错误|出错|有误|异常|无效|(不|未|没有?)成功|频繁|过快|繁忙",
    re.IGNORECASE,
)
NO_FAILURE = re.compile(
    r"\b(no|0|without) (error|fail)|(无|没有?)(错误|异常|失败)|(fail\w*|errors?|失败)\W*0(?!\d)", re.IGNORECASE
)


def decode_reply(reply: bytes | str) -> str:
    """Decode what a server says; older servers in China write GBK."""
    return reply if isinstance(reply, str) else reply.decode(detect_encoding(reply), "replace")


def reply_matches(pattern: re.Pattern[str], reply: str) -> bool:
    """Check whether `pattern` occurs in a server's reply, ignoring e-mail addresses and URLs."""
    return pattern.search(" ".join(ADDRESS.sub(" ", reply).split())) is not None


def says_success(reply: str) -> bool:
    """Check whether a service's whole `reply` is a success message."""
    return SUCCESS.fullmatch(reply.strip()) is not None


def says_failure(reply: str) -> bool:
    """Check whether a service's reply reports a failure or a rate limit."""
    return reply_matches(FAILURE, reply) and not reply_matches(NO_FAILURE, reply)
