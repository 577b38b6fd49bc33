"""Send e-mail through the server that the settings name.

A message is abandoned only if the server says that the mailbox does not exist. Any other refusal may be temporary,
whatever its code.
"""

import re
import smtplib
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import cast

from django.conf import settings
from django.core.mail import EmailMessage, mailers
from django.core.mail.backends.smtp import EmailBackend

from taizhang.domain.notices.connectors.door import Message, Receipt
from taizhang.domain.notices.connectors.wording import (
    ABOUT_SENDER,
    MAILBOX_FULL,
    NO_MAILBOX,
    TOO_OFTEN,
    decode_reply,
    reply_matches,
)
from taizhang.kernel.system.tls import build_client_context

ACCEPTED = 250
# Replies to RCPT (RFC 5321, 4.3.2). Codes such as 421 or 530 concern all mail.
ABOUT_RECIPIENT = (450, 451, 452, 550, 551, 552, 553)
PERMANENT_ERRORS = range(500, 600)
BAD_DESTINATION = re.compile(r"\b5\.1\.(1|2|3|6|10)\b")  # RFC 3463, 3.2. The other 5.1.x codes may refer to the sender.
POLICY_ERROR = re.compile(r"\b5\.7\.\d")  # RFC 3463, 3.8
MOST_UNEXPLAINED = 3  # After this many unexplained refusals in a row, the cause is unlikely to be the recipients.


@dataclass
class EmailConnector:
    """A connector that sends plain-text e-mail, whose opening cannot be tracked.

    The SMTP connection stays open between messages until `close` is called.
    """

    _unexplained: int = 0

    @cached_property
    def _server(self) -> EmailBackend:
        server = cast(EmailBackend, mailers.default)
        server.ssl_context = build_client_context()
        return server

    def send(self, message: Message) -> Receipt:
        """Hand one message to the mail server."""
        if not settings.MAILERS:
            return Receipt.refused("TAIZHANG_EMAIL_HOST", away=True)
        try:
            self._server.prep_address(message.to)
        except ValueError as error:
            return Receipt.refused(error, final=True)
        receipt = self._transmit(message)
        if receipt.sent:
            self._unexplained = 0
        return receipt

    def close(self) -> None:
        """Close the connection to the mail server."""
        if settings.MAILERS:
            with suppress(OSError):  # The server has already disconnected.
                self._server.close()

    def _transmit(self, message: Message) -> Receipt:
        try:
            self._ensure_connection()
            self._server.send_messages([self._build_email(message)])
        except smtplib.SMTPRecipientsRefused as error:
            code, raw = next(iter(error.recipients.values()))
            return self._read_refused_recipient(code, decode_reply(raw))
        except smtplib.SMTPResponseException as error:
            self.close()  # The server may still be in the middle of this message.
            code = error.smtp_code
            reply = decode_reply(error.smtp_error)
            # Some servers check the mailbox only after receiving the data.
            final = isinstance(error, smtplib.SMTPDataError) and _names_no_mailbox(code, reply)
            return Receipt.refused(f"{code} {reply}", away=not final, final=final)
        # A ValueError means that the host, sender or password cannot be encoded.
        except (OSError, ValueError) as error:
            self.close()
            return Receipt.refused(error, away=True)
        return Receipt(True)

    def _read_refused_recipient(self, code: int, reply: str) -> Receipt:
        reason = f"{code} {reply}"
        if _names_no_mailbox(code, reply):
            return Receipt.refused(reason, final=True)
        if code in ABOUT_RECIPIENT and reply_matches(MAILBOX_FULL, reply):
            return Receipt.refused(reason)
        if code not in ABOUT_RECIPIENT or _concerns_all_mail(reply):
            return Receipt.refused(reason, away=True)
        self._unexplained += code in PERMANENT_ERRORS
        return Receipt.refused(reason, away=self._unexplained >= MOST_UNEXPLAINED)

    def _ensure_connection(self) -> None:
        """Reconnect to the mail server if needed, since servers disconnect after a number of messages."""
        if not self._is_connected():
            self.close()
        self._server.open()

    def _is_connected(self) -> bool:
        server = self._server.connection
        try:
            return server is not None and server.noop()[0] == ACCEPTED
        except OSError:
            return False

    def _build_email(self, message: Message) -> EmailMessage:
        domain = settings.DEFAULT_FROM_EMAIL.rpartition("@")[2]
        return EmailMessage(
            subject=" ".join(message.subject.split()),
            body=message.text,
            to=[message.to],
            headers={"Message-ID": f"<{message.id}@{domain}>", "Auto-Submitted": "auto-generated"},
        )


def _names_no_mailbox(code: int, reply: str) -> bool:
    """Check whether an SMTP reply is a permanent error whose only cause is an unknown recipient."""
    if code not in PERMANENT_ERRORS or _concerns_all_mail(reply):
        return False
    return reply_matches(BAD_DESTINATION, reply) or reply_matches(NO_MAILBOX, reply)


def _concerns_all_mail(reply: str) -> bool:
    return any(reply_matches(pattern, reply) for pattern in (POLICY_ERROR, TOO_OFTEN, ABOUT_SENDER))
