"""The places on the pages about members to which modules add lines, and procedures their links."""

from collections.abc import Callable
from typing import Any, Generic, ParamSpec

from taizhang.domain.orgs.models import Membership, Person, Placement
from taizhang.web.additions import Slot
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.pages import PageRequest

Arguments = ParamSpec("Arguments")


class ContextSlot(Generic[Arguments]):
    """A part of a page's context that a higher subject supplies, since the page may not import that subject."""

    def __init__(self) -> None:
        self._sources: list[Callable[Arguments, dict[str, Any]]] = []

    def register(self, source: Callable[Arguments, dict[str, Any]]) -> None:
        """Add a function that returns variables for the page's template."""
        self._sources.append(source)

    def collect(self, *args: Arguments.args, **kwargs: Arguments.kwargs) -> dict[str, Any]:
        """Return the variables of all sources."""
        load_extensions()
        context: dict[str, Any] = {}
        for source in self._sources:
            context |= source(*args, **kwargs)
        return context


member_page: Slot[Membership] = Slot()  # what is still to be done for a member
learning_page: Slot[Placement] = Slot()  # the courses and exams that are under way
# A person's page passes the present membership, and whether the reader may edit the person.
person_context: ContextSlot[[PageRequest, Person, Membership | None, bool]] = ContextSlot()
# A person's page asks this too, and so does that of a transfer once its member has arrived.
membership_context: ContextSlot[[PageRequest, Membership | None]] = ContextSlot()
transfer_context: ContextSlot[[PageRequest, Person]] = ContextSlot()
registration_context: ContextSlot[[PageRequest]] = ContextSlot()
