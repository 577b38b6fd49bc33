"""Write the papers of a planned gathering: the notice for the chat group, and the agenda with its sign-in sheet."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from itertools import batched
from math import ceil
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext, ngettext, override, pgettext

from taizhang.domain.records.rolls.attendance import Roll
from taizhang.domain.reports.fields.scope import DOCUMENT_LANGUAGE
from taizhang.domain.reports.typesetting.document import Annex, Document, Form, Paragraph, Table
from taizhang.kernel.text.item_numbers import number_items
from taizhang.web.records.calendar.plans import PlanSummary

SIGNING_HEIGHT = 9  # The height of a line to sign on, in millimetres.
MOST_COLUMNS = 3
SEAT_WIDTHS: tuple[int, ...] = (2, 4, 6)  # The relative widths of a number, a name and a signature.
SPARE_LINES = 2  # For guests, and for members who arrive after the sheet was printed.
ROWS_ON_A_PAGE = 15  # This leaves room for a title and a place that need two lines each.
CHARACTERS_IN_A_LINE = 28
THEME_LABEL_LENGTH = 5  # The characters before the theme, including the indent.


def write_notice(plan: Any, published: Collection[str], site: str) -> str:
    """Write the announcement of a planned, changed or cancelled gathering for the chat group.

    Of the agenda it quotes only the study items that offices have `published`. The branch's own business may name
    people or concern a vote, and so is only counted.
    """
    summary = PlanSummary.of(plan)
    values = {"name": _name_organization(plan), "kinds": summary.kinds, "when": summary.when}
    if plan.cancelled_at:
        return gettext("[Cancelled] %(name)s: %(kinds)s, planned for %(when)s, will not take place.") % values
    head = gettext("[Changed] %(name)s: %(kinds)s") if plan.revision else gettext("[Notice] %(name)s: %(kinds)s")
    leave = gettext("If you cannot come, you can ask for leave here: %(address)s") % {
        "address": site + reverse("me:me")
    }
    return "\n".join([head % values, *_list_facts(summary), *_quote_agenda(plan.agenda, published), leave])


def compose_papers(plan: Any, roll: Roll) -> Document:
    """Compose the printout of a planned gathering: its agenda, and a sheet on which the people on `roll` sign.

    A plan without an agenda gets only the sign-in sheet.
    """
    with override(DOCUMENT_LANGUAGE):
        summary = PlanSummary.of(plan)
        holder = gettext("The organisation") + gettext(": ") + _name_organization(plan)
        facts = tuple(Paragraph((fact,)) for fact in (holder, *_list_facts(summary)))
        turnout = gettext("Expected: {expected}. Present: ____. On leave: ____.").format(
            expected=len(roll.expected_ids)
        )
        theme, rows_on_a_page = _fit_theme(summary.theme, len(roll.lines))
        sheet_lines = (holder, *_list_facts(replace(summary, theme=theme)), turnout)
        sheet_blocks: tuple[Paragraph | Table, ...] = (
            *(Paragraph((line,)) for line in sheet_lines),
            _build_sign_in_table(roll, rows_on_a_page),
        )
        sheet_title = gettext("Sign-in sheet: {kinds}").format(kinds=summary.kinds)
        if not plan.agenda:
            return Document(Form.PLAIN, "", sheet_title, sheet_blocks)
        heading = Paragraph((gettext("Agenda items") + gettext(": "),))
        items = (Paragraph((item,)) for item in number_items(plan.agenda))
        sheet = Annex(sheet_title, sheet_blocks, is_issued=True)
        title = gettext("Agenda: {kinds}").format(kinds=summary.kinds)
        return Document(Form.PLAIN, "", title, (*facts, heading, *items), annexes=(sheet,))


def _name_organization(plan: Any) -> str:
    return str(plan.org_name or plan.organization.code)


def _list_facts(summary: PlanSummary) -> list[str]:
    facts = ((gettext("Time"), summary.when), (gettext("Place"), summary.place), (gettext("Theme"), summary.theme))
    return [f"{label}{gettext(': ')}{value}" for label, value in facts if value]


def _quote_agenda(agenda: Sequence[str], published: Collection[str]) -> list[str]:
    quoted = [item for item in agenda if item in published]
    if not quoted:
        return []
    lines = [gettext("Agenda items") + gettext(": "), *number_items(quoted)]
    if others := len(agenda) - len(quoted):
        lines.append(ngettext("And %(n)s further item.", "And %(n)s further items.", others) % {"n": others})
    return lines


def _fit_theme(theme: str, people: int) -> tuple[str, int]:
    """Return the theme to print on the sign-in sheet, and the number of rows that fit below it.

    The theme is left out if the sheet would need a second page only because of it.
    """
    rows = ROWS_ON_A_PAGE - ceil((THEME_LABEL_LENGTH + len(theme)) / CHARACTERS_IN_A_LINE)
    if not theme or rows < 1 or rows * MOST_COLUMNS < people <= ROWS_ON_A_PAGE * MOST_COLUMNS:
        return "", ROWS_ON_A_PAGE
    return theme, rows


def _build_sign_in_table(roll: Roll, rows_on_a_page: int) -> Table:
    """Build the table of names and empty boxes. It is passed around, so it gives no reason for leave or exemption.

    It has as few columns as fit on one page, and at most three. Spare lines never begin a page.
    """
    names = [line.label for line in sorted(roll, key=lambda line: not line.counts)]
    columns = min(ceil((len(names) + SPARE_LINES) / rows_on_a_page), MOST_COLUMNS)
    if len(names) + SPARE_LINES <= columns * rows_on_a_page:
        names += [""] * SPARE_LINES
    names += [""] * (-len(names) % columns)
    heads = [gettext("No."), pgettext("person", "Name"), gettext("signature")]
    seats = [[str(number) if name else "", name, ""] for number, name in enumerate(names, 1)]
    # Three columns leave no room for numbers beside the signatures.
    shown = slice(1 if columns == MOST_COLUMNS else 0, None)
    rows = batched(seats, columns, strict=True)
    return Table(
        heads=tuple(heads[shown]) * columns,
        rows=tuple(tuple((text,) for seat in row for text in seat[shown]) for row in rows),
        widths=SEAT_WIDTHS[shown] * columns,
        row_height=SIGNING_HEIGHT,
    )
