"""Tell the inputs of one part of a record from those of the others."""

from typing import NamedTuple

from django.http import QueryDict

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
