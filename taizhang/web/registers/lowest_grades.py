"""Links from an organisation with the lowest assessment grade to the registers that track its improvement.

A grade never adds an entry by itself.
"""

from collections.abc import Collection, Iterator
from typing import Any

from django.db.models.fields.json import KeyTransform
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.access import policy
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.calculation.past_values import select_values
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.rights import Rights, list_reserved_fields
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.values.queries import name_organizations
from taizhang.web.additions import Act
from taizhang.web.register_lookups import PUBLISH, WRITE, find_keepers, find_visible_entries, list_unadopted
from taizhang.web.registers.endings import find_ended
from taizhang.web.ui.pages import PageRequest


def find_register_links(request: PageRequest, codes: Collection[str]) -> dict[str, list[Act]]:
    """Return links that open or start an entry for each lowest-graded organisation in `codes`, keyed by its code.

    The number of queries does not depend on the number of organisations.
    """
    if not codes or request.on != request.today or not policy.may(request.account, WRITE, on=request.today):
        return {}
    adoptions = list(_link_adoptions(request))
    links = {code: [*adoptions] for code in codes}
    for definition in _list_following_registers(request):
        for code, link in _link_entries(request, definition, codes):
            links[code].append(link)
    return links


def read_initial(request: PageRequest, definition: RegisterDefinition) -> dict[str, Any]:
    """Return the initial values of a new entry's form from the query of a link built by `find_register_links`."""
    graded = request.GET.get("graded", "")
    if not graded or not definition.follows_lowest_grade:
        return {}
    return {
        "organization": request.GET.get("keeper", ""),
        definition.follows_lowest_grade: name_organizations([graded], request.today).get(graded, ""),
    }


def _link_adoptions(request: PageRequest) -> Iterator[Act]:
    if not policy.may(request.account, PUBLISH, on=request.today):
        return
    for definition in list_unadopted(request):
        if definition.follows_lowest_grade:
            label = gettext("Adopt the register “%(register)s”") % {"register": in_words(definition.title)}
            yield Act(label, reverse("registers:publication", query={"shipped": definition.code}))


def _list_following_registers(request: PageRequest) -> Iterator[RegisterDefinition]:
    """Yield the running registers that track the improvement of organisations with the lowest assessment grade.

    An ended register is included until an office decides whether to continue it, because a year's grades arrive after
    the year has ended.
    """
    for register in Register.objects.begun(request.today).filter(withdrawn_at=None):
        if register.readable and register.definition.follows_lowest_grade:
            ending = find_ended(request, register)
            if ending is None or ending.rollover is None:
                yield register.definition


def _link_entries(
    request: PageRequest, definition: RegisterDefinition, codes: Collection[str]
) -> Iterator[tuple[str, Act]]:
    keepers = _find_nearest_keepers(request, definition, codes)
    if not keepers:
        return
    values = select_values(definition.code, request.today, definition.follows_lowest_grade)
    field = KeyTransform(definition.follows_lowest_grade, values)
    entries = find_visible_entries(request, definition.code).exclude(step__in=definition.finishing_steps)
    running = dict(entries.order_by("opened_on").values_list(field, "pk"))
    title = {"register": in_words(definition.title)}
    for code, keeper in keepers.items():
        if code in running:
            label = gettext("Open its entry in “%(register)s”")
            address = reverse("registers:entry", args=[running[code]])
        else:
            label = gettext("Start an entry in “%(register)s”")
            address = reverse("registers:new", args=[definition.code], query={"keeper": keeper, "graded": code})
        yield code, Act(label % title, address)


def _find_nearest_keepers(
    request: PageRequest, definition: RegisterDefinition, codes: Collection[str]
) -> dict[str, str]:
    """Return for each organisation the code of the nearest office above it for which the user may add an entry."""
    places = Placement.objects.on(request.today).select_related("organization").order_by("path")
    offices = list(places.filter(organization__code__in=[code for code, _name in find_keepers(request, definition)]))
    for field in list_reserved_fields(definition):
        rights = Rights.of(request.by, [office.organization_id for office in offices], request.account)
        offices = [office for office in offices if rights.may_fill(field.filled_by, office.organization_id)]
    return {
        # Offices are ordered by path, so the nearest one comes last and overwrites the others.
        place.organization.code: office.organization.code
        for place in places.filter(organization__code__in=codes)
        for office in offices
        if place.path != office.path and place.path.startswith(office.path)
    }
