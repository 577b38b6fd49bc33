"""Read the catalogue of messages once for all checks."""

from collections.abc import Iterator
from functools import cache

from babel.messages.catalog import Catalog
from babel.messages.pofile import read_po

from tools.generate.update_messages import CATALOGUE


@cache
def read_catalogue() -> Catalog:
    with CATALOGUE.open("rb") as file:
        return read_po(file)


def entries() -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield each message, singular and plural in one, with its Chinese."""
    for entry in read_catalogue():
        english, chinese = (one if isinstance(one, tuple) else (one,) for one in (entry.id, entry.string))
        if entry.id:
            yield " | ".join(english), () if entry.fuzzy else chinese
