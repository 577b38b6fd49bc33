"""The interface through which the generic register pages show what is specific to a procedure.

A view calls `find_pages` with a definition, and never checks which kind of register it serves. A register without a
procedure gets `ProcedurePages` itself. The subclasses are in `taizhang/web/procedures/`.
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from django.forms import Form
from django.http import HttpResponse

from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import EntryQuerySet, Register
from taizhang.domain.registers.procedure import find_part
from taizhang.web.additions import Act
from taizhang.web.registers.entries.forms import ChangeForm
from taizhang.web.registers.entries.step_card import StepCard
from taizhang.web.registers.lists.selection import EntrySelection
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.lists.views import Listing
from taizhang.web.ui.pages import PageRequest


class Includes(NamedTuple):
    """The templates that a procedure inserts into the generic register pages. Each gets the page's context."""

    # These appear on a register's list, whose context `describe_list` extends.
    list_buttons: str = ""
    list_alerts: str = ""
    above_list: str = ""
    below_list: str = ""
    # These appear on an entry's page, whose context has the `StepCard` as `steps`.
    entry_alerts: str = ""
    above_steps: str = ""
    under_more: str = ""
    # These appear inside the form for a new entry, and below that form or the correction form.
    above_fields: str = ""
    below_form: str = ""
    # This appears among the responsibilities in a register's description.
    responsibilities: str = ""


class ProcedurePages:
    """The stateless hooks with which a procedure customises its registers' pages.

    A subclass overrides what it needs.
    """

    includes = Includes()
    # The class that provides the user's actions on an entry, including the forms of its steps.
    card_class: type[StepCard] = StepCard
    # The form that corrects the values of an entry.
    change_form_class: type[ChangeForm] = ChangeForm
    # The filter of the list, which its exports and the search box use too.
    selection_class: type[EntrySelection] = EntrySelection

    def handle_new_entry(
        self, request: PageRequest, register: Register, keepers: Sequence[tuple[str, str]]
    ) -> HttpResponse | None:
        """Show or save the form of a new entry, or return None to get the usual form.

        `keepers` has the code and name of each organisation for which the user may add one. To use a subclass of
        `NewEntryForm`, pass it to `handle_entry_form` in `views/entries.py`.
        """
        return None

    def describe_list(self, selection: EntrySelection, register: Register) -> dict[str, Any]:
        """Return extra context for the procedure's templates on a register's list page.

        It is not called for exports.
        """
        return {}

    def arrange_list(self, listing: Listing, selection: EntrySelection, context: Mapping[str, Any]) -> Listing:
        """Return `listing`, with any columns or quick-filter buttons that the procedure changes.

        This is called for the screen and for exports (`?format=`). For the screen, `context` includes the result of
        `describe_list`.
        """
        return listing

    def describe_namesake(self, state: EntryState) -> str:
        """Return a text that distinguishes an entry from others with the same name in a list, or ""."""
        return ""

    def read_cell(self, key: str, state: EntryState) -> str | None:
        """Return an entry's exported cell for a column `key` that the procedure added, or else None."""
        return None

    def list_other_papers(self, request: PageRequest, state: EntryState) -> list[Act]:
        """List the Word files of other pages that belong among an entry's papers."""
        return []

    def offers_word_forms(self, request: PageRequest, state: EntryState) -> bool:
        """Check whether the entry's page offers the user the Word forms that offices have uploaded."""
        return True


def find_pages(definition: RegisterDefinition) -> ProcedurePages:
    """Return the `ProcedurePages` of a register's procedure, or the default if it has none."""
    # Procedures register their pages at first use, because most commands show none and would only start more slowly.
    load_extensions()
    return find_part(definition, ProcedurePages)


def build_card(request: PageRequest, state: EntryState, refused: Form | None = None) -> StepCard:
    """Build an entry's `StepCard` for the current user. `refused` is a submitted form to redisplay with its errors."""
    return find_pages(state.definition).card_class(request, state, refused)


def select_entries(request: PageRequest, definition: RegisterDefinition, visible: EntryQuerySet) -> EntrySelection:
    """Apply the filters in the URL's query to the `visible` entries of a register."""
    return find_pages(definition).selection_class(request, definition, visible)
