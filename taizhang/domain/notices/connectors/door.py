"""The interface of all connectors: `Connects` sends a `Message` and returns a `Receipt`."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Protocol
from uuid import UUID

_ADDRESS = re.compile(r"[^\s<>@]+@[^\s<>@]+")
LONGEST = 300


@dataclass(frozen=True, slots=True)
class Message:
    """An outgoing message to one person, or an event for an external system.

    `id` stays the same on every retry, so that a receiver can detect duplicates. `name` is the recipient's name.
    """

    id: UUID
    to: str
    subject: str
    text: str
    link: str = ""
    event: Mapping[str, Any] | None = None
    name: str = ""


@dataclass(frozen=True, slots=True)
class Receipt:
    """The result of trying to send a message, with the reason for a failure.

    `away` means that the service is unavailable, so its connector is skipped for the rest of this delivery run. `final`
    means that the message is not retried. `pause` is how long to wait before using the connector again.
    """

    sent: bool
    reason: str = ""
    away: bool = False
    final: bool = False
    pause: timedelta | None = None

    @classmethod
    def refused(
        cls, reason: object, *, away: bool = False, final: bool = False, pause: timedelta | None = None
    ) -> Receipt:
        """Build a failure receipt, masking any e-mail addresses in `reason`."""
        return cls(False, _ADDRESS.sub("…@…", " ".join(str(reason).split()))[:LONGEST], away, final, pause)


class Connects(Protocol):
    """The interface of a connector, which sends messages to an external service."""

    def send(self, message: Message) -> Receipt:
        """Send a message. Failures of the remote service are reported in the receipt, never raised."""
        ...

    def close(self) -> None:
        """Close any connection that stayed open between messages.

        This optional method is called once, after the last message.
        """
        ...
