"""Notice whether a command has come as far as saving something."""

from taizhang.config.command_line.failures import ALL_OR_NOTHING, NOTHING_CHANGED
from taizhang.core.actions import action_committing


class ChangeWatcher:
    """Watches the actions of this process, through which commands change data."""

    def __init__(self) -> None:
        self._committing = False
        action_committing.connect(self._notice)

    def describe_outcome(self) -> str:
        """Return what is known about the data if the command fails now. A commit without an answer may have worked."""
        return ALL_OR_NOTHING if self._committing else NOTHING_CHANGED

    def _notice(self, **_arguments: object) -> None:
        self._committing = True
