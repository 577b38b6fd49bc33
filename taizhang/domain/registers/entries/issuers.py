"""Find the office that has issued a register, and so the area whose organisations keep it."""

from collections.abc import Collection
from datetime import date

from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.parties import PartyPlace, locate_parties

ALL_BRANCHES = (Kind.GENERAL, *BRANCHES)


def find_issuer(definition: RegisterDefinition, on: date) -> PartyPlace | None:
    """Return the office that has issued a register, or the one into which it was merged.

    Return None, without a query, if the definition names no office.
    """
    return locate_parties(on).get(definition.issued_by) if definition.issued_by else None


def find_area_path(definition: RegisterDefinition, on: date) -> str:
    """Return the text with which the tree path of each organisation that keeps a register must begin."""
    issuer = find_issuer(definition, on)
    return issuer.path if issuer else ""


def is_asked(place: Placement, definition: RegisterDefinition, issuer: PartyPlace | None) -> bool:
    """Check whether `issuer`, the office that has issued a register, asks the organisation at `place` to fill it.

    If branches keep the register, the committees between them and that office are not asked.
    """
    if issuer is None or place.path == issuer.path or not place.path.startswith(issuer.path):
        return False
    return place.kind in select_asked_kinds(definition.kept_by)


def select_asked_kinds(kept_by: Collection[str]) -> Collection[str]:
    """Select the kinds that are asked to fill a register among those that keep it: the branches, or else all."""
    return [kind for kind in kept_by if kind in ALL_BRANCHES] or kept_by
