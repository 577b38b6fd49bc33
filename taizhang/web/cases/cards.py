"""The cards that modules add to the page of requests for help; a module registers one in its `extensions.py`."""

from collections.abc import Callable

from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.pages import PageRequest

Source = Callable[[PageRequest], object | None]

_sources: dict[str, Source] = {}


def register_card(template: str, source: Source) -> None:
    """Add a card. Its template gets what the source returns as `content`; for None, the reader sees no card."""
    _sources[template] = source


def read_cards(request: PageRequest) -> dict[str, object]:
    """Read the content of each card that a reader sees, by its template."""
    load_extensions()
    contents = {template: source(request) for template, source in _sources.items()}
    return {template: content for template, content in contents.items() if content is not None}
