"""The to-do lines for the registers that a higher office asks an organisation to fill.

A notice asks once. Since an organisation may have nothing to add, the line that stays until the register ends is later
work, which is never counted and never late.
"""

from collections.abc import Iterator
from datetime import date
from functools import partial
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.core.statements import prepare
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.catalogue.versions import find_live_versions
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.issuers import find_issuer, is_asked
from taizhang.domain.registers.models import Register
from taizhang.web.additions import Addition, Counted, Lookup, ToDo
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.register_lookups import REVEAL, VIEW, WRITE
from taizhang.web.registers.turn_lines import ICON
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest


def list_issued(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield a line for each running register that the organisation of `desk` is asked to fill."""
    if desk.may(WRITE) and request.on == request.today:
        yield Lookup(prepare(_select_issued, request.on), Counted, partial(_describe, desk, request.on))


def hand_over_issued(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Yield the running registers that a branch is asked to fill, for its handover list."""

    def describe(versions: list[Counted]) -> Iterator[ToDo]:
        for definition in _list_asked(place, request.today, versions):
            if has_permission_over(request, REVEAL if definition.sensitive else VIEW, place):
                yield ToDo(in_words(definition.title), "", "", ICON, due_on=definition.ends_on)

    yield Lookup(prepare(_select_issued, request.today), Counted, describe)


def _select_issued(on: date) -> QuerySet[Any, Any]:
    # Searching the text spares most districts the parsing of their definitions.
    return Register.objects.on(on).filter(text__contains="issued_by")


def _list_asked(place: Placement, on: date, versions: list[Counted]) -> Iterator[RegisterDefinition]:
    for version in versions:
        register = find_live_versions(on).get(version.id)
        definition = register.readable if register else None
        if definition and is_asked(place, definition, find_issuer(definition, on)):
            yield definition


def _describe(desk: Desk, on: date, versions: list[Counted]) -> Iterator[ToDo]:
    for definition in _list_asked(desk.place, on, versions):
        if desk.may(REVEAL) or not definition.sensitive:
            yield ToDo(
                in_words(definition.title),
                gettext("Only if you have something to add or correct"),
                reverse("registers:entries", args=[definition.code]),
                ICON,
                gettext("Fill in"),
                can_wait=True,
                when=gettext("by {day}").format(day=format_day(definition.ends_on)),
            )
