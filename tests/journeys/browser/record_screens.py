"""Steps through the screens of the record form."""

from playwright.sync_api import Page, expect


def expect_screen(page: Page, screen: str) -> None:
    expect(page.locator("form[data-record]")).to_have_attribute("data-shown", screen)


def go_on(page: Page, screen: str) -> None:
    """Press the button that leads on, and expect a screen once the server has answered."""
    button = page.locator("[data-next]")
    button.click()
    expect(button).not_to_have_attribute("aria-disabled", "true")
    expect(page.locator("form[data-record]:not([data-settling])")).to_have_attribute("data-shown", screen)


def go_to_answers(page: Page) -> None:
    """Go from the content to the last screen, with everybody present."""
    go_on(page, "roll")
    go_on(page, "answers")
