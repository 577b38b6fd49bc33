"""Measure how long it takes to fill in a record."""

import time

from taizhang.domain.forms.cost import RECORDS_SOURCE, add_effort
from taizhang.domain.records.models import Activity
from taizhang.web.records.editing import DRAFT_BASELINE
from taizhang.web.records.form_page import (
    FormPage,
)
from taizhang.web.ui.editing import BASELINE
from taizhang.web.ui.form_opening import read_opening, sign_opening

# The inputs that the user does not type.
CARRIED = {"csrfmiddlewaretoken", "id", "organization", "roll_key", "opened", "seen", "correction"}


def effort_marker(sheet: FormPage) -> str:
    """Return what the form carries to measure effort: its first state, also through a draft."""
    return sheet.typed.text("opened") or sign_opening(_given(sheet), time.time())


def save_effort(sheet: FormPage, activity: Activity) -> None:
    """Add the effort of a submitted record to its organisation's month; a form that was not ours is not measured."""
    since = read_opening(sheet.typed.text("opened"))
    if since is None:
        return
    values = _given(sheet)
    if sheet.typed.text("title") == sheet.suggested_title:
        values.pop("title", None)
    inputs, prefilled = since.made(values)
    inputs += len(sheet.request.FILES.getlist("files"))
    add_effort(
        organization_id=activity.organization_id,
        source=RECORDS_SOURCE,
        inputs=inputs,
        seconds=since.seconds(inputs, time.time()),
        filled=prefilled + activity.present,
        on=sheet.request.today,
    )


def _given(sheet: FormPage) -> dict[str, list[str]]:
    """Return the inputs that a user may fill in."""
    return {name: given for name, given in sheet.typed.data.lists() if not _carried(name)}


def _carried(name: str) -> bool:
    """Check whether an input is sent automatically: the kind of absence is set before anyone is selected."""
    return name in CARRIED or name.startswith(("presence-", BASELINE, DRAFT_BASELINE))
