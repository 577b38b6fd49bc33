"""What the log says: moments with their time zone, who was refused, and neither secrets nor stored values."""

import logging
import re
from datetime import datetime
from http import HTTPStatus

from taizhang.kernel.identity import mask_numbers
from taizhang.web.ui.anonymous_paths import ANONYMOUS_PATHS

SECRET_ADDRESS = re.compile(r"(/(?:feeds|check-in|filters|certificates)/)[^/\s]{8,}")  # knowing it opens the page
ROW_VALUES = re.compile(r"^(DETAIL|CONTEXT):  .*?(?=\n\n|\Z)", re.MULTILINE | re.DOTALL)  # in errors of PostgreSQL
REFUSALS = frozenset({HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND, HTTPStatus.TOO_MANY_REQUESTS})


class LineFormatter(logging.Formatter):
    """Writes a record, with its traceback, without what must not be kept."""

    def formatTime(self, record: logging.LogRecord, datefmt: str | None = None) -> str:
        """Return the moment with its distance from UTC."""
        return datetime.fromtimestamp(record.created).astimezone().isoformat(" ", "milliseconds")

    def format(self, record: logging.LogRecord) -> str:
        """Return the text of a record."""
        return mask_numbers(ROW_VALUES.sub(r"\1:  …", hide_secrets(super().format(record))))


class RequestFilter(logging.Filter):
    """Prepares records about requests for any handler."""

    def filter(self, record: logging.LogRecord) -> bool:
        """Cut secret addresses and name who was refused; of anonymous pages keep only failures of the server."""
        request = getattr(record, "request", None)
        status = getattr(record, "status_code", None)
        if getattr(request, "path_info", "").startswith(ANONYMOUS_PATHS):
            return status is None or status >= HTTPStatus.INTERNAL_SERVER_ERROR
        message = hide_secrets(record.getMessage())
        if status in REFUSALS and (username := getattr(getattr(request, "user", None), "username", "")):
            named = f" (account {username!r})"
            message = message.removesuffix(named) + named  # Django adds the filter again at each setup
        record.msg = message
        record.args = ()
        return True


def hide_secrets(text: str) -> str:
    """Return a text without the secret parts of addresses."""
    return SECRET_ADDRESS.sub(r"\1…", text)
