"""Servers of the loopback that take what is sent: mail and HTTP, with answers as a test wants them."""

import base64
import hmac
import json
import socketserver
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from email import message_from_bytes
from email.message import Message
from email.policy import default
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qs, urlsplit

REPLIES = {b"EHLO": "250-sink\r\n250 AUTH PLAIN", b"AUTH": "235 welcome", b"QUIT": "221 bye"}


class MailSink(socketserver.ThreadingTCPServer):
    """A mail server that keeps what it takes; `answers` are the replies to RCPT in their turn, then always 250.

    `replies` are those of other stages: a command, "greeting", or "text" for the end of a message. `calls` counts the
    connections.
    """

    allow_reuse_address = True
    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Mail)
        self.letters: list[Message] = []
        self.answers: list[str] = []
        self.replies: dict[str, str] = {}
        self.encoding = "utf-8"
        self.calls = 0
        self.most = 100  # letters in one connection

    @property
    def port(self) -> int:
        return self.server_address[1]


class _Mail(socketserver.StreamRequestHandler):
    server: MailSink

    def handle(self) -> None:
        self.server.calls += 1
        self._say(self.server.replies.get("greeting", "220 sink"))
        taken = len(self.server.letters)
        while line := self.rfile.readline():
            word = line.split(None, 1)[0].upper() if line.strip() else b""
            if word.decode() in self.server.replies:
                self._say(self.server.replies[word.decode()])
            elif word == b"DATA":
                self._take()
            elif word == b"RCPT" and self.server.answers:
                self._say(self.server.answers.pop(0))
            else:
                self._say(REPLIES.get(word, "250 ok"))
            if word == b"QUIT" or len(self.server.letters) - taken >= self.server.most:
                return

    def _take(self) -> None:
        self._say("354 go on")
        body = b""
        while (line := self.rfile.readline()) not in (b".\r\n", b""):
            body += line
        if "text" not in self.server.replies:
            self.server.letters.append(message_from_bytes(body, policy=default))
        self._say(self.server.replies.get("text", "250 kept"))

    def _say(self, text: str) -> None:
        self.wfile.write(text.encode(self.server.encoding) + b"\r\n")


class HookSink(ThreadingHTTPServer):
    """A web server that keeps what is posted; `answers` are its statuses in their turn, then always 204."""

    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Hook)
        self.posts: list[tuple[dict[str, str], bytes]] = []
        self.answers: list[int] = []
        self.location = ""
        self.retry_after = ""
        self.words = b""  # the body of each answer

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server_address[1]}/hook"

    def said(self) -> list[Any]:
        return [json.loads(body) for _headers, body in self.posts]

    def answer(self, path: str, body: bytes) -> bytes:
        """The body of the answer to a post."""
        return self.words


class RobotSink(HookSink):
    """A group robot that answers as its maker documents: always HTTP 200, refusing by a code in the body."""

    def __init__(self, form: str, secret: str = "") -> None:
        super().__init__()
        self.form = form
        self.secret = secret
        self.taken_at: list[float] = []

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server_address[1]}/send?key=k1"

    def answer(self, path: str, body: bytes) -> bytes:
        said = json.loads(body)
        asked = {name: values[0] for name, values in parse_qs(urlsplit(path).query).items()}
        code, words = getattr(self, f"_{self.form}")(said, asked)
        return json.dumps(
            {"code": code, "msg": words} if self.form == "feishu" else {"errcode": code, "errmsg": words}
        ).encode()

    def _wecom(self, said: Any, asked: dict[str, str]) -> tuple[int, str]:
        if said.get("msgtype") != "text":
            return 40008, "invalid message type"
        if len(said["text"]["content"].encode()) > 2048:
            return 40058, "text.content exceed max length 2048"
        return (45009, "api freq out of limit") if len(self.posts) > 20 else (0, "ok")

    def _dingtalk(self, said: Any, asked: dict[str, str]) -> tuple[int, str]:
        at = asked.get("timestamp", "0")
        if abs(int(at) / 1000 - time.time()) > 3600 or asked.get("sign") != _signed(
            self.secret, f"{at}\n{self.secret}"
        ):
            return 310000, "sign not match"
        return (0, "ok") if said.get("msgtype") == "text" and said["text"]["content"] else (40035, "lack of parameter")

    def _feishu(self, said: Any, asked: dict[str, str]) -> tuple[int, str]:
        at = said.get("timestamp", "0")
        if abs(int(at) - time.time()) > 3600 or said.get("sign") != _signed(f"{at}\n{self.secret}", ""):
            return 19021, "sign match fail or timestamp is not within one hour from current time"
        self.taken_at.append(time.monotonic())
        if len([one for one in self.taken_at if one > self.taken_at[-1] - 1]) > 5:
            return 11232, "frequency limited"
        return (0, "success") if said.get("msg_type") == "text" and said["content"]["text"] else (9499, "Bad Request")


def _signed(key: str, text: str) -> str:
    return base64.b64encode(hmac.digest(key.encode(), text.encode(), "sha256")).decode()


class _Hook(BaseHTTPRequestHandler):
    server: HookSink

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.posts.append((dict(self.headers), body))
        words = self.server.answer(self.path, body)
        self.send_response(self.server.answers.pop(0) if self.server.answers else 200 if words else 204)
        for name, value in (("Location", self.server.location), ("Retry-After", self.server.retry_after)):
            if value:
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(words)))
        self.end_headers()
        self.wfile.write(words)

    def log_message(self, *_words: Any) -> None:
        """Quiet."""


@contextmanager
def running(server: socketserver.TCPServer) -> Iterator[Any]:
    """The server, answering from a thread."""
    thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01})
    thread.start()
    try:
        yield server
    finally:
        server.shutdown()
        server.server_close()
        thread.join()


def build_mailers(port: int) -> dict[str, dict]:
    """Build the setting MAILERS for a mail server on loopback."""
    return {"default": {"OPTIONS": {"host": "127.0.0.1", "port": port, "timeout": 10}}}
