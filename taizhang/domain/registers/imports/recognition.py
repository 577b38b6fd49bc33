"""Find the register to which a workbook belongs, by its headings."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import date
from fractions import Fraction
from pathlib import Path

from taizhang.domain.burden.fields import normalize_label
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.columns import NUMBER, list_columns
from taizhang.domain.registers.imports.months import list_month_columns
from taizhang.domain.registers.models import Layout, Register
from taizhang.domain.registers.repetition import GENERAL
from taizhang.kernel.tables.cells import Sheet
from taizhang.kernel.tables.files import read_sheets
from taizhang.kernel.tables.heads import Head, find_known_head
from taizhang.kernel.tables.vocabulary import Headings, plain_heading

LEAST_SHARE = Fraction(3, 5)  # of the headings of a file that a register must know


def rank_registers(path: Path, name: str, today: date) -> list[list[RegisterDefinition]]:
    """Return the registers that fit a file in groups that fit equally well, the best first.

    The more of its headings a register knows the better; among equals, one that the name of the file names.
    """
    sheets = [sheet for sheet in read_sheets(path) if not sheet.hidden]
    layouts = defaultdict[str, list[set[str]]](list)
    for code, columns in Layout.objects.values_list("register_code", "columns"):
        layouts[code].append({plain_heading(title) for title, *_read in columns if title})
    ranks = defaultdict[tuple[Fraction, bool], list[RegisterDefinition]](list)
    for definition in filter(None, (register.readable for register in Register.objects.on(today))):
        share = _rate_sheets(sheets, definition, layouts[definition.code], today)
        if share >= LEAST_SHARE:
            ranks[share, definition.title.zh in name].append(definition)
    return [ranks[rank] for rank in sorted(ranks, reverse=True)]


def _rate_sheets(
    sheets: Sequence[Sheet], definition: RegisterDefinition, layouts: Collection[set[str]], today: date
) -> Fraction:
    headings = Headings((*list_columns(definition), *list_month_columns(definition, today)))
    heads = (find_known_head(sheet, headings) for sheet in sheets)
    return max((_rate_head(head, definition, layouts) for head in heads if head), default=Fraction())


def _rate_head(head: Head, definition: RegisterDefinition, layouts: Collection[set[str]]) -> Fraction:
    """Return the share of the headings that a register knows; all, if an earlier file of it had just these.

    Headings such as 姓名 and 备注 stand in lists of all sorts: they count only beside a particular one.
    """
    if {plain_heading(title) for title in head.titles if title} in layouts:
        return Fraction(1)
    known = [head.titles[place] for key, places in head.columns.items() if key != NUMBER for place in places]
    if definition.key not in head.columns or set(map(normalize_label, known)) <= GENERAL:
        return Fraction()
    return Fraction(len(known), max(len(known), sum(map(bool, head.titles)) - len(head.columns.get(NUMBER, ()))))
