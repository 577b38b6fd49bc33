"""Say what an organisation must do about a record that cannot count."""

from typing import NamedTuple
from uuid import UUID

from django.utils.translation import gettext, pgettext

from taizhang.domain.records.doubts import BACKDATED, COMBINATION, NO_AMOUNT, NO_CONTENT


class Remedy(NamedTuple):
    """The request, the label of its button, and the code of the record's part (records/parts.py) that it opens."""

    request: str
    action: str
    part: str

    def build_url(self, record_id: UUID) -> str:
        """Build the address that opens that part of a record."""
        return f"/records/{record_id}/revision/?part={self.part}"


def find_remedy(cause: str) -> Remedy:
    """Find the remedy for an `Activity.unshown_cause`."""
    add = pgettext("missing part", "Add")
    revise = gettext("Revise")
    return {
        NO_CONTENT: Remedy(gettext("Please add the topics"), add, "topics"),
        NO_AMOUNT: Remedy(gettext("Please add the amount of dues paid"), add, "dues"),
        COMBINATION: Remedy(gettext("Please record separately the kinds that cannot be combined"), revise, "kinds"),
        BACKDATED: Remedy(gettext("Please give the day on which it was made up for"), revise, "held_on"),
    }[cause]
