"""The words of a document, without typesetting it."""

from collections.abc import Iterator

from taizhang.domain.reports.typesetting.document import Block, Document, Paragraph, Table, plain_text


def list_texts(document: Document) -> Iterator[str]:
    """Yield all text to be printed."""
    yield from (document.mark, document.title, document.number, document.signer, document.addressees)
    yield from (document.signed_by, document.remark, document.footer)
    for roll in document.rolls:
        yield from (roll.label, *roll.names)
    yield from (annex.title for annex in document.annexes)
    if document.imprint:
        yield from (document.imprint.issued_by, document.imprint.copies_to)
    for block in _blocks(document):
        yield from _texts(block)


def _blocks(document: Document) -> Iterator[Block]:
    """Yield the blocks of text and annexes, in order."""
    yield from document.blocks
    for annex in document.annexes:
        yield from annex.blocks


def _texts(block: Block) -> Iterator[str]:
    if isinstance(block, Paragraph):
        yield block.text
        return
    yield block.caption
    if isinstance(block, Table):
        yield from block.heads
        yield from (plain_text(cell) for row in block.rows for cell in row)
