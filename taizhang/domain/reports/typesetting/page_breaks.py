"""Say what stays together on one page, for Word and PDF alike: short tables, lines to sign on, and the signature."""

import re
from collections.abc import Sequence

from taizhang.domain.reports.typesetting.document import Block, Document, Form, Paragraph, Table

SHORT_TABLE = 15  # rows, about half a page
SHORT_ROLLS = 60  # names, likewise
LINE_TO_SIGN = re.compile("[_＿]{4}")


def is_signed(document: Document) -> bool:
    """Check whether a document ends with the name of its issuer and the day."""
    return bool(document.signed_by) and document.form in (Form.OFFICIAL, Form.LETTER)


def has_closing(document: Document) -> bool:
    """Check whether a signature or a list of annexes follows the text; neither may stand alone on a page."""
    return is_signed(document) or bool(document.annexes)


def is_short(table: Table) -> bool:
    """Check whether a table moves to the next page rather than break."""
    return len(table.rows) <= SHORT_TABLE


def has_short_rolls(document: Document) -> bool:
    """Check whether the names of those who attended move to the next page rather than break."""
    return sum(len(roll.names) for roll in document.rolls) <= SHORT_ROLLS


def list_kept(blocks: Sequence[Block], *, before_closing: bool) -> list[bool]:
    """Tell for each block whether it stays with what follows: nobody signs a page without text (GB/T 9704, 7.3.5.5)."""
    is_to_sign = [isinstance(block, Paragraph) and bool(LINE_TO_SIGN.search(block.text)) for block in blocks]
    return [*is_to_sign, before_closing][1:]
