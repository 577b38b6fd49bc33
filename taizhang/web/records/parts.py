"""The parts of a record that can be changed one at a time, and the inputs that belong to each."""

from typing import NamedTuple

from django.http import QueryDict

from taizhang.kernel.errors import N_
from taizhang.web.ui.editing import BASELINE

# What the page of one part sends besides that part.
CARRIED = ("opened", "correction", "because", BASELINE)


class Part(NamedTuple):
    """One line of a record. `inputs` are the names of its inputs, or what stands before their first hyphen."""

    code: str
    label: str
    inputs: tuple[str, ...]

    def owns(self, name: str) -> bool:
        """Check whether an input, or an error with that name, belongs to this part."""
        return name == self.code or name.partition("-")[0] in self.inputs

    def apply(self, sent: QueryDict, stored: QueryDict) -> QueryDict:
        """Return the stored form, in which only this part is replaced by what was sent."""
        data = QueryDict(mutable=True)
        for name, values in stored.lists():
            if not self.owns(name):
                data.setlist(name, list(values))
        for name, values in sent.lists():
            if self.owns(name) or name.partition(":")[0] in CARRIED:
                data.setlist(name, list(values))
        return data


ROLL_INPUTS = (
    *("absent", "why", "reason", "presence", "came", "seen", "named"),
    *("dues_owed", "dues_paid", "expected", "attended", "update_roll", "roll_key"),
)
KINDS = Part("kinds", N_("Type of activity"), ("institutions",))
PARTS = {
    part.code: part
    for part in (
        KINDS,
        Part("held_on", N_("Day"), ("held_on", "duties")),
        Part("times", N_("Time"), ("starts_at", "ends_at")),
        Part("place", N_("Place"), ("place",)),
        Part("chair", N_("Chair"), ("chair",)),
        Part("topics", N_("Topics"), ("topics",)),
        Part("lecturer", N_("Lecturer"), ("lecturer",)),
        Part("roll", N_("Attendance"), ROLL_INPUTS),
        Part("dues", N_("Dues"), ("dues_owed", "dues_paid")),
        Part("minutes", N_("Minutes"), ("minutes",)),
        Part("decisions", N_("Decisions"), ("decision",)),
        Part("ballots", N_("Votes"), ("ballot",)),
        Part("guests", N_("Guests"), ("guest_names",)),
        Part("title", N_("Title"), ("title",)),
        Part("theme", N_("Theme and people served"), ("theme", "served")),
        Part("files", N_("Photos and files"), ("files", "drop")),
    )
}


def find_owner(name: str) -> str:
    """Return the code of the part that has an input; empty if none has it."""
    return next((part.code for part in PARTS.values() if part.owns(name)), "")
