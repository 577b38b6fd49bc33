"""Build the objects that send messages from stored `Connector` rows."""

from contextlib import ExitStack
from types import TracebackType
from uuid import UUID

from taizhang.domain.notices.connectors.door import Connects
from taizhang.domain.notices.connectors.email import EmailConnector
from taizhang.domain.notices.connectors.robots import RobotConnector, find_robot
from taizhang.domain.notices.connectors.webhook import WebhookConnector
from taizhang.domain.notices.models import Connector
from taizhang.domain.notices.models.delivery import Door
from taizhang.domain.orgs.secrets import reveal


def opened(connector: Connector) -> Connects:
    """Build the e-mail, webhook or robot sender for a stored connector, decrypting its secret."""
    if connector.door == Door.EMAIL:
        return EmailConnector()
    if connector.door == Door.WEBHOOK:
        robot = find_robot(connector.target)  # A robot's address may be stored under the webhook type.
        if robot is not None:
            return RobotConnector(robot, connector.target)
        return WebhookConnector(connector.target, reveal(connector.secret))
    url, _line, secret = reveal(connector.secret).partition("\n")
    return RobotConnector(Door(connector.door), url, secret)


class Channels:
    """A context manager that opens each connector on first use and closes them all on exit."""

    def __init__(self) -> None:
        self._open: dict[UUID, Connects] = {}
        self._closing = ExitStack()

    def __enter__(self) -> Channels:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self._closing.close()

    def of(self, connector: Connector) -> Connects:
        """Return the sender for `connector`, opening it on first use."""
        if connector.pk not in self._open:
            channel = self._open[connector.pk] = opened(connector)
            if hasattr(channel, "close"):
                self._closing.callback(channel.close)
        return self._open[connector.pk]
