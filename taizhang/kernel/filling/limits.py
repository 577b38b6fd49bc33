"""Limits of the headings of a form. Each heading is compared with every source whenever the form is shown."""

from __future__ import annotations

from collections.abc import Sequence

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.filling.structure import FormSheet
from taizhang.kernel.tables.extents import name_cell

LONGEST_HEADING = 300  # characters of a column's headings, or of a cell's labels, together
MOST_HEADING_CHARACTERS = 15_000  # of the whole form


def check_headings(forms: Sequence[FormSheet]) -> None:
    """Refuse a form with a heading that is too long, or with too much text in all its headings."""
    characters = 0
    for form in forms:
        for slot in (*form.cells, *(slot for table in form.tables for slot in table.columns)):
            characters += len(slot.title)
            if len(slot.title) > LONGEST_HEADING:
                raise Refused(
                    N_("The heading for {cell} has more than {most} characters."),
                    N_("Shorten it, and put the explanation into a note below the table."),
                    code="filling.headings",
                    cell=name_cell(form.sheet, slot.row, slot.column),
                    most=LONGEST_HEADING,
                )
    if characters > MOST_HEADING_CHARACTERS:
        raise Refused(
            N_("The headings of this form have more than {most} characters in all."),
            N_("Split it into several files."),
            code="filling.headings",
            most=f"{MOST_HEADING_CHARACTERS:,}",
        )
