"""Make browser tests wait for the scripts of a page before they enter anything on it.

Playwright fills a field as soon as it is drawn. The page's deferred scripts may start later, and then miss the input.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps

import pytest
from playwright.sync_api import Locator, Page

INPUT_METHODS = ("check", "fill", "select_option", "set_input_files", "uncheck")


def after_loading(method: Callable) -> Callable:
    @wraps(method)
    def enter(target: Locator | Page, *arguments, **options):
        field = target if isinstance(target, Locator) else target.locator(arguments[0])
        timeout = options.get("timeout")
        # Until the field exists, the loaded page may still be the previous one.
        field.first.wait_for(state="attached", timeout=timeout)
        field.page.wait_for_load_state(timeout=timeout)
        return method(target, *arguments, **options)

    return enter


@contextmanager
def input_after_loading() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        for owner in (Locator, Page):
            for name in INPUT_METHODS:
                patch.setattr(owner, name, after_loading(getattr(owner, name)))
        yield
