"""The one interface through which the pages of registers reach what only some procedures show.

A view asks `find_pages` for the pages of a definition, and never asks which kind of register it serves. A register
that is pure data gets `ProcedurePages` itself. The subclasses are in `taizhang/web/procedures/`.
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from django.forms import Form
from django.http import HttpResponse

from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import EntryQuerySet, Register
from taizhang.domain.registers.procedure import find_part
from taizhang.web.registers.entries.forms import ChangeForm
from taizhang.web.registers.entries.step_card import StepCard
from taizhang.web.registers.lists.selection import EntrySelection
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.lists.views import Listing
from taizhang.web.ui.pages import PageRequest


class Includes(NamedTuple):
    """The templates that the generic pages include, by their places. Each gets the whole context of its page."""

    # On the list of a register, whose context `describe_list` extends.
    list_buttons: str = ""
    list_alerts: str = ""
    above_list: str = ""
    below_list: str = ""
    # On the page of an entry, which has the card under the name `steps`.
    entry_alerts: str = ""
    above_steps: str = ""
    under_more: str = ""
    # In the form of a new entry, and after that form or the one of a correction.
    above_fields: str = ""
    below_form: str = ""
    # Among the sentences about responsibilities in the description of a register.
    responsibilities: str = ""


class ProcedurePages:
    """What a procedure changes on its registers' pages. A subclass overrides what it needs, and has no state."""

    includes = Includes()
    # What a reader can do with an entry, including the forms of its steps.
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
        """Return the context that the included templates of the list need. Exports do not ask for it."""
        return {}

    def arrange_list(self, listing: Listing, selection: EntrySelection, context: Mapping[str, Any]) -> Listing:
        """Return the list with other columns or chips, for the screen or for the export that `?format=` names.

        On the screen, `context` contains what `describe_list` has returned.
        """
        return listing

    def describe_namesake(self, state: EntryState) -> str:
        """Return what tells an entry from the others of the same name in a list."""
        return ""

    def read_cell(self, key: str, state: EntryState) -> str | None:
        """Return an entry's cell in a workbook, for a column that the procedure's import rules have added."""
        return None

    def offers_word_forms(self, request: PageRequest, state: EntryState) -> bool:
        """Check whether the reader of an entry is offered the Word forms that offices have uploaded."""
        return True


def find_pages(definition: RegisterDefinition) -> ProcedurePages:
    """Return the pages of a register's procedure."""
    # Procedures register their pages at first use, because most commands show none and would only start more slowly.
    load_extensions()
    return find_part(definition, ProcedurePages)


def build_card(request: PageRequest, state: EntryState, refused: Form | None = None) -> StepCard:
    """Build the card of an entry for its reader. `refused` is one of its forms, to be shown with its errors."""
    return find_pages(state.definition).card_class(request, state, refused)


def select_entries(request: PageRequest, definition: RegisterDefinition, visible: EntryQuerySet) -> EntrySelection:
    """Apply the filter in the address to the entries of a register that the user may see."""
    return find_pages(definition).selection_class(request, definition, visible)
