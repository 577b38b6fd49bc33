"""Extension points through which modules and procedures add content to the pages about members."""

from collections.abc import Callable
from typing import Any

from taizhang.domain.orgs.models import Membership, Person, Placement
from taizhang.web.additions import Slot
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.pages import PageRequest


class ContextSlot[**Arguments]:
    """An extension point through which a higher layer adds template variables to a page.

    The page may not import that layer itself.
    """

    def __init__(self) -> None:
        self._sources: list[Callable[Arguments, dict[str, Any]]] = []

    def register(self, source: Callable[Arguments, dict[str, Any]]) -> None:
        """Add a function that returns variables for the page's template."""
        self._sources.append(source)

    def collect(self, *args: Arguments.args, **kwargs: Arguments.kwargs) -> dict[str, Any]:
        """Call every registered function, and return their merged template variables."""
        load_extensions()
        context: dict[str, Any] = {}
        for source in self._sources:
            context |= source(*args, **kwargs)
        return context


member_page: Slot[Membership] = Slot()  # Lines about what is still to be done for a member.
learning_page: Slot[Placement] = Slot()  # Lines about the courses and exams in progress.
# A person's page passes the current membership, and whether the user may edit the person.
person_context: ContextSlot[[PageRequest, Person, Membership | None, bool]] = ContextSlot()
# Collected by a person's page, and by a transfer's page once its member has arrived.
membership_context: ContextSlot[[PageRequest, Membership | None]] = ContextSlot()
transfer_context: ContextSlot[[PageRequest, Person]] = ContextSlot()
registration_context: ContextSlot[[PageRequest]] = ContextSlot()
