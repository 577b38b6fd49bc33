"""Measure how fast the monthly reports of all villages and communities of the demo are written as PDF and Word."""

from collections.abc import Callable, Iterator
from io import BytesIO
from time import perf_counter
from typing import TYPE_CHECKING

from bench.measurements import Figure

if TYPE_CHECKING:
    from taizhang.domain.reports.typesetting.document import Document


def run() -> list[Figure]:
    """Seconds to the first report from its records, then pages a second of each kind of file."""
    from taizhang.domain.reports.typesetting.pdf import to_pdf
    from taizhang.domain.reports.typesetting.word import to_docx

    began = perf_counter()
    first = next(documents := _documents())
    to_pdf(first)
    opened = perf_counter() - began
    made = [first, *documents]
    pdfs, pdf_seconds = _timed(to_pdf, made)
    _words, word_seconds = _timed(to_docx, made)
    pages = sum(map(_pages, pdfs))
    return [
        Figure("Reports written", len(made), "", note=f"{pages} pages"),
        Figure("Time to compose the first report and write it as PDF", opened, "s", at_most=1),
        Figure("Pages written per second as PDF", pages / pdf_seconds, "", at_least=20),
        Figure(
            "Pages written per second as Word files",
            pages / word_seconds,
            "",
            at_least=20,
            note="as many pages as the PDF has",
        ),
    ]


def _documents() -> Iterator["Document"]:
    """The report of April of each village and community, in turn."""
    from datetime import date

    from taizhang.domain.orgs.kinds import Kind
    from taizhang.domain.orgs.models import Placement
    from taizhang.domain.reports.documents import build_scope, compose_document, find_kind
    from taizhang.kernel.periods import Period

    day, april, kind = date(2018, 5, 31), Period.parse("2018-M04"), find_kind("monthly-report")
    places = Placement.objects.on(day).filter(kind=Kind.COMMUNITY).select_related("organization")
    for place in places.order_by("path"):
        yield compose_document(kind, kind.wording, build_scope(place.organization, april, day))[0]


def _timed(write: Callable[["Document"], bytes], documents: list["Document"]) -> tuple[list[bytes], float]:
    """What a writer makes of the documents, and the seconds it took."""
    began = perf_counter()
    made = [write(document) for document in documents]
    return made, perf_counter() - began


def _pages(file: bytes) -> int:
    import pypdfium2 as pdfium

    with pdfium.PdfDocument(BytesIO(file)) as document:
        return len(document)
