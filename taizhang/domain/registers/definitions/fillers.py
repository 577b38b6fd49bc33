"""Who fills in a field, a step or a log: posts and levels, as a definition file says them."""

from dataclasses import dataclass

from taizhang.core.rule_files.yaml_cursor import Cursor
from taizhang.domain.access.rights import ROLES
from taizhang.domain.access.roles import Permission, Role
from taizhang.domain.duties.packfile.definitions import KINDS

# The organisation of the entry, and any above it.
OWN = "own"
ABOVE = "above"
LEVELS = (OWN, ABOVE, *KINDS)
POSTS = tuple(role.value for role, form in ROLES.items() if Permission.REGISTERS_WRITE in form.permissions)


@dataclass(frozen=True, slots=True)
class Filler:
    """The levels at which, and the posts in which, people fill something in; none stands for all."""

    levels: tuple[str, ...] = ()
    posts: tuple[Role, ...] = ()


def read_filler(place: Cursor) -> Filler | None:
    """Read `district`, `[street, unit]` or `{level: own, post: secretary}`."""
    if not place.given:
        return None
    if not isinstance(place.plain(), dict):
        return Filler(_read_codes(place, LEVELS))
    place.keys(optional=("level", "post"))
    posts = tuple(Role(each) for each in _read_codes(place.at("post"), POSTS) if each in POSTS)
    return Filler(_read_codes(place.at("level"), LEVELS), posts)


def _read_codes(place: Cursor, known: tuple[str, ...]) -> tuple[str, ...]:
    if not place.given:
        return ()
    return place.choices(known) if isinstance(place.plain(), list) else (place.choice(known),)
