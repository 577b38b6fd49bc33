"""Name the editions that the rules of this app follow."""

from django.utils.translation import gettext_lazy as _

from taizhang.core.editions import SuppliedRule


def list_supplied_rules() -> list[SuppliedRule]:
    """Return the terms of office and the list of ethnic groups."""
    return [
        SuppliedRule(_("Terms of office"), ("terms-2018", "branches-2018")),
        SuppliedRule(_("List of ethnic groups"), ("ethnic-groups-1991",)),
    ]
