"""Discover what the apps add to pages, the menu and the search box. Most commands show no page, and never import it."""

from functools import cache

from django.utils.module_loading import autodiscover_modules


@cache
def load_extensions() -> None:
    """Import each app's `extensions.py` and `concerns.py`. Call this before reading what they register.

    Nothing else imports `extensions.py`, so lines of the same order always follow the order of their apps.
    """
    autodiscover_modules("extensions", "concerns")
