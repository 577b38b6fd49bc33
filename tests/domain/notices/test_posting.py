"""A receiver cannot hold the worker by answering slowly."""

import socket
import time
from contextlib import suppress
from threading import Thread

import pytest

from taizhang.domain.notices.connectors import Receipt, posting

DROPS = 2000  # more than come before the deadline; then the answer is whole


def drip(listener, beginning):
    with suppress(OSError), listener.accept()[0] as caller:
        caller.recv(65536)
        caller.sendall(beginning)
        for _drop in range(DROPS):
            caller.sendall(b"a")
            time.sleep(0.02)
        caller.sendall(b"\r\n\r\n")


@pytest.mark.parametrize(
    "beginning", [b"HTTP/1.1 200 OK\r\nX-Slow: ", b"HTTP/1.0 200 OK\r\n\r\n"], ids=["head", "body"]
)
def test_an_answer_that_comes_drop_by_drop_is_given_up(settings, monkeypatch, beginning):
    settings.WEBHOOK_PRIVATE = True
    monkeypatch.setattr(posting, "DEADLINE", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as listener:
        Thread(target=drip, args=[listener, beginning], daemon=True).start()
        receipt = posting.post(f"http://127.0.0.1:{listener.getsockname()[1]}/", b"{}", {})
    assert receipt == Receipt.refused("TimeoutError: timed out", away=True)
