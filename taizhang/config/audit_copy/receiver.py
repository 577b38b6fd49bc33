"""Send lines to a syslog receiver through a local socket, UDP or TCP. Needs no Django.

The standard library's SysLogHandler is not used because it hides failures.
"""

import errno
import socket
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Self
from urllib.parse import urlsplit

PORT = 514
TIMEOUT = 5.0  # The seconds allowed for each socket operation.
# The seconds to pause after a batch that the transport does not confirm. Without the pause, a backlog would overflow
# the receiver's buffer, or exceed the 10,000 lines in 30 seconds that journald accepts.
PAUSE = 0.2


@dataclass(frozen=True, slots=True)
class Receiver:
    """The address of a syslog receiver: a local socket, or a host reached by UDP or TCP."""

    transport: str  # "unix", "udp" or "tcp"
    host: str  # A host name, or the path of a local socket.
    port: int = PORT

    def __str__(self) -> str:
        if self.transport == "unix":
            return self.host
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"{self.transport}://{host}:{self.port}"

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse /dev/log, udp://host:514 or tcp://host:514; raise ValueError for anything else."""
        if (path := text.removeprefix("unix://")).startswith("/"):
            return cls("unix", path)
        url = urlsplit(text)
        has_more = url.path.strip("/") or url.query or url.fragment or "@" in url.netloc or len(text.split()) > 1
        if url.scheme not in ("udp", "tcp") or not url.hostname or url.port == 0 or has_more:
            raise ValueError(text)
        url.hostname.encode("idna")  # This raises for a name that the resolver would reject.
        return cls(url.scheme, url.hostname, url.port or PORT)

    def send(self, lines: Sequence[bytes]) -> None:
        """Send lines; raise OSError if they may not have arrived, as far as the transport can tell."""
        if self.transport == "tcp":
            with socket.create_connection((self.host, self.port), TIMEOUT) as connection:
                _send_stream(connection, lines)
        elif self.transport == "udp":
            self._send_udp(lines)
        else:
            self._send_locally(lines)
            time.sleep(PAUSE)

    def _send_udp(self, lines: Sequence[bytes]) -> None:
        family, kind, _protocol, _name, address = socket.getaddrinfo(self.host, self.port, type=socket.SOCK_DGRAM)[0]
        with socket.socket(family, kind) as connection:
            connection.settimeout(PAUSE)
            connection.connect(address)
            _send_datagrams(connection, lines)
            with suppress(TimeoutError):
                connection.recv(1)  # This raises if the host answers that nothing listens on the port.

    def _send_locally(self, lines: Sequence[bytes]) -> None:
        """Send `lines` to a local Unix socket as datagrams.

        If the socket is a stream socket, as syslog-ng's can be, send them as a stream instead.
        """
        for kind, send in ((socket.SOCK_DGRAM, _send_datagrams), (socket.SOCK_STREAM, _send_stream)):
            with socket.socket(socket.AF_UNIX, kind) as connection:
                connection.settimeout(TIMEOUT)
                try:
                    connection.connect(self.host)
                except OSError as error:
                    if error.errno == errno.EPROTOTYPE and kind == socket.SOCK_DGRAM:
                        continue
                    raise
                send(connection, lines)
                return


def _send_datagrams(connection: socket.socket, lines: Sequence[bytes]) -> None:
    for line in lines:
        connection.send(line)


def _send_stream(connection: socket.socket, lines: Sequence[bytes]) -> None:
    """Send `lines` over a stream socket, each ended by a line feed (RFC 6587, 3.4.2).

    Then wait until the receiver closes the connection, which shows that it has read them.
    """
    connection.sendall(b"".join(line + b"\n" for line in lines))
    connection.shutdown(socket.SHUT_WR)
    if connection.recv(1):
        raise ConnectionError("The receiver answers, which a syslog server never does.")
