"""Send HTTP POST requests to validated addresses, and interpret the responses."""

import json
import socket
import time
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from http.client import HTTPConnection, HTTPException
from threading import Timer

from django.conf import settings
from django.utils.http import parse_http_date_safe

from taizhang.domain.notices.connectors.door import Receipt
from taizhang.domain.notices.connectors.targets import Target, target
from taizhang.domain.notices.connectors.wording import TOO_OFTEN, decode_reply, reply_matches
from taizhang.kernel.errors import Refused
from taizhang.kernel.system.tls import build_client_context

TIMEOUT = 10  # seconds for each step
DEADLINE = 30  # Seconds for the whole request, because a response may trickle in slowly.
GOOD = range(200, 300)
# These statuses concern one message. Any other refusal would hit the next message too.
OF_THE_MESSAGE = (400, 409, 413, 422)
GONE = {404: timedelta(hours=1), 410: timedelta(days=1)}  # How long to pause a connector whose address does not exist.
LONGEST = 16_384  # The maximum number of bytes read from a response.
MAX_RETRY_AFTER = timedelta(days=1)  # The longest pause that the remote server may request.
# The JSON keys in which a response with HTTP 200 may still report an error code.
CODES = ("errcode", "code", "StatusCode")
REASONS = ("errmsg", "msg", "message", "StatusMessage", "error")
FLAGS = ("success", "ok")  # The JSON keys in which `false` means failure.


@dataclass(frozen=True, slots=True)
class HttpReply:
    """An HTTP response: its status, the beginning of its body, and its `Retry-After` header."""

    status: int
    body: bytes = b""
    retry_after: str = ""

    def code(self) -> tuple[int | None, str]:
        """Return the error code and error message of a JSON body, or None and "" for missing ones."""
        data = self._fields()
        codes = [_number(data[each]) for each in CODES if each in data]
        reason = next((str(data[each]) for each in REASONS if data.get(each)), "")
        return next((each for each in codes if each is not None), None), reason

    def denies(self) -> bool:
        """Check whether the JSON body reports failure with `success` or `ok` set to false."""
        data = self._fields()
        return any(data.get(flag) is False for flag in FLAGS)

    def pause(self) -> timedelta | None:
        """Return the wait that `Retry-After` requests, at most `MAX_RETRY_AFTER`, or None if there is none."""
        if self.retry_after.isdecimal():
            seconds = int(self.retry_after[:9])
        else:
            seconds = (parse_http_date_safe(self.retry_after) or 0) - int(time.time())
        return min(timedelta(seconds=seconds), MAX_RETRY_AFTER) if seconds > 0 else None

    def _fields(self) -> dict[str, object]:
        try:
            data = json.loads(decode_reply(self.body))
        except ValueError, RecursionError:
            return {}
        return data if isinstance(data, dict) else {}


def post(url: str, body: bytes, headers: dict[str, str]) -> HttpReply | Receipt:
    """POST `body` to `url` and return the response, or a failure `Receipt` if the request failed.

    Redirects are not followed.
    """
    try:
        checked_target = target(url, private=settings.WEBHOOK_PRIVATE)
    except Refused as refusal:
        return Receipt.refused(refusal.sentence(), away=True)
    connection = _Pinned(checked_target)
    alarm = Timer(DEADLINE, connection.abort)
    alarm.start()
    try:
        connection.request("POST", checked_target.path, body, {"Host": checked_target.named, **headers})
        response = connection.getresponse()
        answer = HttpReply(response.status, response.read(LONGEST), response.getheader("Retry-After", ""))
        connection.require_time()  # A response that was cut off can look complete.
    except (OSError, HTTPException) as gone:
        reason = TimeoutError("timed out") if connection.aborted else gone
        return Receipt.refused(f"{type(reason).__name__}: {reason}", away=True)
    finally:
        alarm.cancel()
        alarm.join()
        connection.release()
    return answer


def refusal(answer: HttpReply) -> Receipt | None:
    """Return a failure receipt for an HTTP response, or None if its status is 2xx."""
    if answer.status in GOOD:
        return None
    away = answer.status not in OF_THE_MESSAGE or reply_matches(TOO_OFTEN, answer.code()[1])
    pause = answer.pause() or GONE.get(answer.status) if away else None
    return Receipt.refused(f"HTTP {answer.status}", away=away, pause=pause)


def _number(value: object) -> int | None:
    """Convert a JSON error code to an integer, or return None if it is not one."""
    if isinstance(value, bool) or not isinstance(value, int | str):
        return None
    try:
        return int(value)
    except ValueError:
        return None


class _Pinned(HTTPConnection):
    """An HTTP connection to already validated IP addresses.

    The TLS certificate must still match the host name.
    """

    def __init__(self, place: Target) -> None:
        super().__init__(place.host, place.port, timeout=TIMEOUT)
        self._place = place
        # A duplicate of `sock` for `abort`, because `sock` itself is handed over to TLS and to the response.
        self._handle: socket.socket | None = None
        self.aborted = False

    def abort(self) -> None:
        """Interrupt the request from another thread by shutting down its socket."""
        self.aborted = True
        if self._handle is not None:
            with suppress(OSError):
                self._handle.shutdown(socket.SHUT_RDWR)

    def require_time(self) -> None:
        """Raise `TimeoutError` if the request was aborted."""
        if self.aborted:
            raise TimeoutError

    def release(self) -> None:
        """Close the connection and the handle that `abort` uses."""
        self.close()
        if self._handle is not None:
            self._handle.close()

    def connect(self) -> None:
        """Connect to the first reachable validated IP address, without resolving the host name again."""
        self.sock = self._open_socket()
        self._handle = self.sock.dup()
        self.require_time()
        if self._place.secure:
            self.sock = build_client_context().wrap_socket(self.sock, server_hostname=self._place.host)

    def _open_socket(self) -> socket.socket:
        last_error = OSError("no address")
        for address in self._place.addresses:
            self.require_time()
            try:
                return socket.create_connection((address, self._place.port), TIMEOUT)
            except OSError as gone:
                last_error = gone
        raise last_error
