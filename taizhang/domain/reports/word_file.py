"""Read uploaded Word files (templates and copies of reports) in a process with limited memory and time."""

import re
from contextlib import suppress
from hashlib import sha256
from string import whitespace
from typing import IO

from taizhang.domain.reports.pdf_reader import CODE_PATTERN
from taizhang.kernel.errors import N_, Refused, Word
from taizhang.kernel.file_formats.archives import ArchiveError, open_archive
from taizhang.kernel.word.document import Document, read_document
from taizhang.kernel.word.limits import Limits, read_within_limits

WORDING_LIMITS = Limits(3_000, 200_000, N_("Choose the file with the document text, not the finished document."))
LARGEST_UNPACKED = 50 * 1024 * 1024  # The most bytes that a report's Word file may unpack to.
BODY = "word/document.xml"
SPACES = whitespace.encode()
# Text deleted with tracked changes is not in a w:t element, so it does not match.
TEXT = re.compile(rb"<w:t(?: [^<>]*)?>([^<]*)</w:t>")


def read_wording_file(file: bytes) -> Document:
    """Read the paragraphs and tables of an uploaded Word template, refusing unsupported content."""
    document = read_within_limits(_read_wording, file)
    if document.unread:
        raise Refused(
            N_("The file contains {what}, which you cannot use in document text."),
            N_("Remove it, or write it directly in the text."),
            code="templates.unreadable",
            what=Word(document.unread[0]),
        )
    return document


def find_word_code(file: bytes) -> str:
    """Find the code of a report in a Word file's custom parts; empty if there is none."""
    return read_within_limits(_read_code, file)


def hash_word_content(file: bytes) -> list[str]:
    """Return the hashes of a Word file's text (ignoring spaces) and pictures, or [] if the file is unreadable."""
    return read_within_limits(_hash_content, file)


def _read_wording(file: IO[bytes]) -> Document:
    return read_document(file.read(), WORDING_LIMITS)


def _read_code(file: IO[bytes]) -> str:
    with suppress(ArchiveError), open_archive(file.read(), most=LARGEST_UNPACKED) as archive:
        for name in archive.sizes:
            if name.startswith("customXml/item") and (code := CODE_PATTERN.search(archive.read(name))):
                return code[1].decode()
    return ""


def _hash_content(file: IO[bytes]) -> list[str]:
    try:
        with open_archive(file.read(), most=LARGEST_UNPACKED) as archive:
            text = sha256()
            for run in TEXT.finditer(archive.read(BODY) if BODY in archive.sizes else b""):
                text.update(run[1].translate(None, SPACES))
            pictures = [sha256(archive.read(name)) for name in archive.sizes if name.startswith("word/media/")]
    except ArchiveError:
        return []
    return [text.hexdigest(), *sorted(picture.hexdigest() for picture in pictures)]
