"""Make browser tests wait until the scripts of a page have started, before they act on it or read it.

Playwright uses an element as soon as it is drawn. A script that starts later would miss the click, key or input.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps

import pytest
from playwright.sync_api import Locator, Page

# start.js sets the attribute. htmx marks a new part with its class until it has told start.js about that part.
IS_READY = (
    "(/*/@data-ready or not(//script[contains(@src, '/js/start.')])) and not(//*[contains(@class, 'htmx-added')])"
)
ON_READY_PAGE = f"xpath=self::*[{IS_READY}]"
# These wait for one element. A page has them too, with a selector as their first argument.
ELEMENT_METHODS = (
    *("check", "click", "dblclick", "dispatch_event", "fill", "focus", "hover", "press", "select_option"),
    *("set_checked", "set_input_files", "tap", "type", "uncheck"),
    *("get_attribute", "inner_html", "inner_text", "input_value", "is_checked", "text_content"),
)
LOCATOR_METHODS = ("blur", "bounding_box", "clear", "drag_to", "evaluate", "press_sequentially", "select_text")
# These wait for nothing.
IMMEDIATE_METHODS = {
    Locator: ("all_inner_texts", "all_text_contents", "count", "evaluate_all", "is_hidden", "is_visible"),
    Page: ("content", "evaluate"),
}
DEVICES = ("keyboard", "mouse", "touchscreen")


def wait_until_ready(page: Page) -> None:
    page.locator(f"xpath=/*[{IS_READY}]").wait_for(state="attached")


def on_ready_element(method: Callable) -> Callable:
    """Let a locator match only on a ready page, so that Playwright itself waits for both."""

    @wraps(method)
    def call(locator: Locator, *arguments, **options):
        return method(locator.locator(ON_READY_PAGE), *arguments, **options)

    return call


def on_first_match(name: str) -> Callable:
    def call(page: Page, selector: str, *arguments, **options):
        return getattr(page.locator(selector).first, name)(*arguments, **options)

    return call


def after_waiting(method: Callable) -> Callable:
    @wraps(method)
    def call(target: Locator | Page, *arguments, **options):
        wait_until_ready(target.page if isinstance(target, Locator) else target)
        return method(target, *arguments, **options)

    return call


@contextmanager
def waiting_for_ready_pages() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        for name in (*ELEMENT_METHODS, *LOCATOR_METHODS):
            patch.setattr(Locator, name, on_ready_element(getattr(Locator, name)))
        for name in ELEMENT_METHODS:
            patch.setattr(Page, name, on_first_match(name))
        for owner, names in IMMEDIATE_METHODS.items():
            for name in names:
                patch.setattr(owner, name, after_waiting(getattr(owner, name)))
        for name in DEVICES:
            patch.setattr(Page, name, property(after_waiting(getattr(Page, name).fget)))
        yield
