"""Define and parse who may fill in a register's field, step or log, by level and post."""

from dataclasses import dataclass

from taizhang.core.rule_files.yaml_cursor import Cursor
from taizhang.domain.access.rights import ROLES
from taizhang.domain.access.roles import Permission, Role
from taizhang.domain.duties.packfile.definitions import KINDS

# The levels for the entry's own organisation, and for any organisation above it.
OWN = "own"
ABOVE = "above"
LEVELS = (OWN, ABOVE, *KINDS)
POSTS = tuple(role.value for role, form in ROLES.items() if Permission.REGISTERS_WRITE in form.permissions)


@dataclass(frozen=True, slots=True)
class Filler:
    """The levels and posts of the people who may fill in a field, step or log. An empty tuple allows all."""

    levels: tuple[str, ...] = ()
    posts: tuple[Role, ...] = ()


def is_only_above(filler: Filler | None) -> bool:
    """Check whether `filler` admits only higher offices, and not the entry's owner."""
    return bool(filler and filler.levels and OWN not in filler.levels)


def read_filler(place: Cursor) -> Filler | None:
    """Read a `Filler` from a definition file, or return None if the key is absent.

    It is written as `district`, `[street, unit]` or `{level: own, post: secretary}`.
    """
    if not place.given:
        return None
    if not isinstance(place.plain(), dict):
        return Filler(_read_codes(place, LEVELS))
    place.keys(optional=("level", "post"))
    posts = tuple(Role(post) for post in _read_codes(place.at("post"), POSTS) if post in POSTS)
    return Filler(_read_codes(place.at("level"), LEVELS), posts)


def _read_codes(place: Cursor, known: tuple[str, ...]) -> tuple[str, ...]:
    if not place.given:
        return ()
    return place.choices(known) if isinstance(place.plain(), list) else (place.choice(known),)
