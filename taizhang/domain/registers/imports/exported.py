"""Recognise what an exported register has beside its entries, so that an import does not take it for entries."""

from collections.abc import Iterable

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext

from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.logs.summaries import list_summaries
from taizhang.kernel.errors import N_
from taizhang.kernel.tables.cells import Sheet

ENTRY_NUMBER = N_("Number of its entry")  # the first heading of the sheet of a log
STAGE = N_("Present stage")
TURN = N_("Whose turn")
ALERTS = N_("Reason for the light")


def drop_log_sheets(sheets: Iterable[Sheet]) -> list[Sheet]:
    """Return the sheets without those that were exported from logs, in any language."""
    headings = []
    for language, _name in settings.LANGUAGES:
        with translation.override(language):
            headings.append(gettext(ENTRY_NUMBER))
    return [sheet for sheet in sheets if not (sheet.rows and sheet.rows[0] and sheet.rows[0][0] in headings)]


def list_derived_headings(definition: RegisterDefinition) -> set[str]:
    """List the headings of the columns that the exported list derives from steps, lights and logs."""
    labels = (summary.write_label() for summaries in list_summaries(definition) for summary in summaries)
    return {*labels, *map(gettext, (STAGE, TURN, ALERTS))}
