"""Arrange the fields of a filter: what stands in front, what is folded away, and what is not drawn."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from taizhang.web.ui.lists.chips import Chip, ChipLink

UNSEEN_TYPES = ("hidden", "carried")
ORGANIZATION_FIELDS = ("organization", "street", "office")

Field = Mapping[str, Any]  # as Filter.fields returns them


@dataclass(frozen=True, slots=True)
class FilterBar:
    """The fields by their place; `used` are those that are set and that no chip shows."""

    front: list[Field]
    folded: list[Field]
    hidden: list[Field]
    used: list[Field]

    @property
    def is_open(self) -> bool:
        """Whether a folded condition is set."""
        return any(field in self.used for field in self.folded)


def arrange_filter(
    fields: Sequence[Field], chips: Sequence["Chip"] = (), links: Sequence["ChipLink"] = ()
) -> FilterBar:
    """Put the search in front, else the first field, with those that ask for it; a single other one is not folded."""
    drawn = [field for field in fields if field.get("type") not in UNSEEN_TYPES and _offers_choice(field, chips)]
    searches = [field for field in drawn if field.get("type") == "search"][:1]
    front = [*searches, *(field for field in drawn if field.get("front") and field not in searches)] or drawn[:1]
    folded = [field for field in drawn if field not in front]
    if len(folded) == 1 and len(front) == 1:
        front, folded = front + folded, []
    chosen = {link.chip.field for link in links if link.is_current}
    return FilterBar(
        front,
        folded,
        hidden=[field for field in fields if field not in drawn and field.get("value")],
        used=[
            field
            for field in fields
            if field.get("value") and field.get("type") != "carried" and field["name"] not in chosen
        ],
    )


def _offers_choice(field: Field, chips: Sequence["Chip"]) -> bool:
    """Check whether a field can choose anything, and anything that no chip does."""
    offered = {str(chip.value) for chip in chips if chip.field == field["name"]}
    if field.get("type") == "checkbox":
        return not offered
    if (field.get("type") or "select") != "select":
        return True
    values = {str(option[0]) for option in field.get("options") or ()} - {""} - offered
    return len(values) > (1 if field["name"] in ORGANIZATION_FIELDS and not field.get("value") else 0)
