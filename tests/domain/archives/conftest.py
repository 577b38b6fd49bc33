"""A district with the duties of spring 2018, and documents that are text."""

import pytest


@pytest.fixture
def cast(db: None, settings, tmp_path):
    from tests.support.scenarios.district import district

    settings.MEDIA_ROOT = tmp_path / "files"
    return district()


@pytest.fixture
def as_text(monkeypatch) -> None:
    """Write the words of each document instead of typesetting it."""
    from tests.domain.archives.making import list_book_texts
    from tests.domain.reports.texts import list_texts

    def write(document, _ending, **_options) -> bytes:
        return "\n".join(list_texts(document)).encode()

    def write_book(book, _ending, _made_on) -> bytes:
        return "\n".join(list_book_texts(book)).encode()

    monkeypatch.setattr("taizhang.domain.archives.books.orders.typeset_book", write_book)
    monkeypatch.setattr("taizhang.domain.archives.contents.printouts.typeset_book", write_book)
    monkeypatch.setattr("taizhang.domain.archives.contents.printouts.typeset", write)
    monkeypatch.setattr("taizhang.domain.archives.building.typeset", write)
