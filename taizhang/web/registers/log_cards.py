"""The logs of an entry as its page shows them."""

from collections.abc import Mapping
from typing import Any

from taizhang.domain.registers.calculation import EntryState
from taizhang.web.registers.forms import LogForm
from taizhang.web.ui.pages import PageRequest

LATEST = 12  # rows of a log on the page at first


def list_logs(request: PageRequest, state: EntryState, forms: Mapping[str, Any]) -> list[Any]:
    """Return each log with its latest rows, their number and its form; `forms` are those that were refused."""
    latest = None if "all" in request.GET else -LATEST
    return [
        (
            log,
            state.logs.get(code, ())[latest:],
            len(state.logs.get(code, ())),
            forms.get(code) or LogForm(log, request.lang, prefix=code),
        )
        for code, log in state.definition.logs.items()
    ]
