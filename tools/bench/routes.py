"""List the routes that a browser or a program can read."""

import inspect
from collections.abc import Iterator
from functools import cache
from typing import NamedTuple

from django.urls import get_resolver


class Route(NamedTuple):
    """A pattern such as "organizations/<str:code>/", or one of the views that `?view=` selects there."""

    pattern: str
    view: str
    name: str  # with its namespace and its view, such as "settings?view=packs"

    @property
    def address(self) -> str:
        """The route's address, in which any arguments are still to be filled in."""
        return f"/{self.pattern}?view={self.view}" if self.view else f"/{self.pattern}"

    @property
    def is_api(self) -> bool:
        """Whether the route is an endpoint of the API."""
        return self.pattern.startswith("api/")


@cache
def list_routes() -> tuple[Route, ...]:
    """Return the pages, downloads and endpoints of Taizhang itself that accept GET. Django must be set up."""
    return tuple(_find_routes())


def _find_routes() -> Iterator[Route]:
    from django.contrib.admindocs.views import extract_views_from_urlpatterns

    from taizhang.web.ui.pages import PAGES

    for callback, pattern, namespaces, name in extract_views_from_urlpatterns(get_resolver().url_patterns):
        full_name = ":".join([*(namespaces or ()), name or ""])
        for key, decorated in {"": callback, **getattr(callback, "views", {})}.items():
            view = inspect.unwrap(decorated)
            gate = PAGES.get(f"{view.__module__}.{view.__qualname__}")
            # A pattern with a regular expression only catches unknown addresses.
            if gate and "GET" in gate.methods and "(" not in pattern:
                yield Route(pattern, key, f"{full_name}?view={key}" if key else full_name)
