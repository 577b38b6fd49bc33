"""Tell the organisations that an office's new register asks them for entries."""

from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.domain.access.policy import holders_below
from taizhang.domain.access.roles import Permission
from taizhang.domain.notices.actions.notifications import notify
from taizhang.domain.notices.kinds import About, Kind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.entries.issuers import find_issuer, is_asked
from taizhang.domain.registers.models import Register


def announce_register(register: Register, by: Actor) -> None:
    """Notify the people who may fill `register` in the organisations that are asked to, if an office has issued it."""
    definition = register.definition
    issuer = find_issuer(definition, by.on)
    if issuer is None or issuer.is_closed:
        return
    places = {place.organization_id: place for place in Placement.objects.on(by.on).under(issuer.path)}
    asked = [key for key, place in places.items() if is_asked(place, definition, issuer)]

    def find_holders(permission: Permission) -> set[UUID]:
        holders = holders_below(permission, path=issuer.path, on=by.on, among=asked)
        return {person for people in holders.values() for person in people}

    fillers = find_holders(Permission.REGISTERS_WRITE)
    if definition.sensitive:
        fillers &= find_holders(Permission.PEOPLE_REVEAL)
    notify(
        people=fillers,
        kind=Kind.REGISTER_ISSUED,
        about=About("register", register.pk, register.title_zh),
        link=f"/registers/{register.code}/",
        values={"issuer": places[issuer.organization_id].short_name, "last_on": register.ends_on},
        by=by,
    )
