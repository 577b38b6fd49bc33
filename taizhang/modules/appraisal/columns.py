"""The last talk, among the members of a branch."""

from collections.abc import Sequence
from typing import Any
from uuid import UUID

from django.urls import reverse
from django.utils.translation import gettext

from taizhang.web.orgs.people.columns import Cell
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest


def read_talks(request: PageRequest, rows: Sequence[Any]) -> dict[UUID, Cell]:
    """Lead to the last talk, or to the form of the one that is still to be had; the rows know both."""
    cells = {}
    for row in rows:
        if row.no_talk and row.person_id != request.account.person_id:
            url = f"{reverse('appraisal:new_talk', args=[row.organization.code])}?person={row.person_id}"
            cells[row.person_id] = Cell(gettext("None yet; record one"), url, row.last_talk_on or "")
        elif row.last_talk:
            day = format_day(row.last_talk_on, "short") if row.has_talked else format_day(row.last_talk_on)
            cells[row.person_id] = Cell(day, reverse("records:record", args=[row.last_talk]), row.last_talk_on)
    return cells
