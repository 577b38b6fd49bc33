"""Decide which filter controls appear above a list.

A short list gets none. A longer one gets the search box and the quick-filter buttons.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from taizhang.web.ui.lists.chips import Chip, ChipLink

SHORT_LIST = 20  # So few rows are faster to read than to search.
UNSEEN_TYPES = ("hidden", "carried")
ORGANIZATION_FIELDS = ("organization", "street", "office")

Field = Mapping[str, Any]  # A dict as `Filter.fields` returns it.


@dataclass(frozen=True, slots=True)
class FilterBar:
    """The layout of a list's filter form: which fields are visible (`front`), collapsed (`folded`) or hidden.

    `used` lists the active conditions that neither a visible field nor a selected quick-filter button shows. The form
    and the buttons go below the rows unless `is_form_above` or `are_chips_above` is set.
    """

    front: list[Field]
    folded: list[Field]
    hidden: list[Field]
    used: list[Field]
    is_form_above: bool
    are_chips_above: bool

    @property
    def offers_clearing(self) -> bool:
        """Whether to show a link that clears the filter: several conditions are set, or one has no remove button."""
        return len(self.used) > 1 or any(field.get("value") and not field.get("front") for field in self.front)


def is_short_list(count: int) -> bool:
    """Check whether a list of `count` rows is short enough to need no filter tools above it."""
    return count <= SHORT_LIST


def arrange_filter(
    fields: Sequence[Field], chips: Sequence[Chip] = (), links: Sequence[ChipLink] = (), count: int | None = None
) -> FilterBar:
    """Decide which of a list's filter fields are visible at first, and which are collapsed.

    The search box and the fields marked `front` are visible or, if there are none, the first field. In a short list,
    only the period and the fields that have a value stay visible.
    """
    drawn = _list_drawn(fields, chips)
    front = _choose_front(drawn)
    needs_tools = True
    if count is not None and is_short_list(count):
        front = list(filter(_says_which_rows, front))
        needs_tools = any(map(_is_optional_condition, drawn))
    return FilterBar(
        front,
        folded=[_leave_out_chips(field, chips) for field in drawn if field not in front],
        hidden=[field for field in fields if field not in drawn and field.get("value")],
        used=_list_used(fields, front, links),
        is_form_above=needs_tools or bool(front),
        are_chips_above=needs_tools or _leaves_rows_out(links),
    )


def _list_drawn(fields: Sequence[Field], chips: Sequence[Chip]) -> list[Field]:
    return [field for field in fields if field.get("type") not in UNSEEN_TYPES and _offers_choice(field, chips)]


def _says_which_rows(field: Field) -> bool:
    return bool(field.get("front") or field.get("value"))


def _is_optional_condition(field: Field) -> bool:
    """Check whether a filter field has a value and is optional, unlike the period, which is always shown."""
    return bool(field.get("value")) and not field.get("front")


def _list_used(fields: Sequence[Field], front: Sequence[Field], links: Sequence[ChipLink]) -> list[Field]:
    """List the active filter fields that are neither visible (`front`) nor shown by a selected quick-filter button."""
    shown_by_chips = {link.chip.field for link in links if link.is_current}
    conditions = [field for field in fields if field.get("value") and field.get("type") != "carried"]
    return [field for field in conditions if field not in front and field["name"] not in shown_by_chips]


def _choose_front(drawn: Sequence[Field]) -> list[Field]:
    searches = [field for field in drawn if field.get("type") == "search"][:1]
    return [*searches, *(field for field in drawn if field.get("front") and field not in searches)] or [*drawn[:1]]


def _leaves_rows_out(links: Sequence[ChipLink]) -> bool:
    """Check whether any quick-filter button leads to rows that the list does not currently show."""
    most = max((link.count.number for link in links), default=0)
    return bool(links) and not any(link.is_current and link.is_all and link.count.number == most for link in links)


def _leave_out_chips(field: Field, chips: Sequence[Chip]) -> Field:
    """Return a filter field without the options that the quick-filter buttons `chips` already offer.

    The selected option is kept, so that the form still submits it.
    """
    offered = {str(chip.value) for chip in chips if chip.field == field["name"]} - {"", str(field.get("value"))}
    return {**field, "options": [option for option in field.get("options") or () if str(option[0]) not in offered]}


def _offers_choice(field: Field, chips: Sequence[Chip]) -> bool:
    """Check whether a filter field offers any choice that the chips do not, and so is worth showing."""
    offered = {str(chip.value) for chip in chips if chip.field == field["name"]}
    if field.get("type") == "checkbox":
        return not offered
    if (field.get("type") or "select") != "select":
        return True
    values = {str(option[0]) for option in field.get("options") or ()} - {""} - offered
    return len(values) > (1 if field["name"] in ORGANIZATION_FIELDS and not field.get("value") else 0)
