"""A page shows at most one main button."""

from collections.abc import Iterator

from tests.everywhere.crawls.pages.crawl import Crawl

OUT_OF_SIGHT = "ancestor-or-self::*[@hidden or self::template or self::dialog or self::details[not(@open)]]"
MAIN_BUTTONS = f"//main//*[contains(@class, 'tz-button-primary')][not({OUT_OF_SIGHT})]"


def check_buttons(crawl: Crawl) -> Iterator[str]:
    visits = [visit for visit in crawl.visits if visit.is_whole_page and not visit.address.startswith("/gallery/")]
    shown = [(visit, visit.document.xpath(MAIN_BUTTONS)) for visit in visits]
    assert any(buttons for _visit, buttons in shown)
    for visit, buttons in shown:
        if len(buttons) > 1:
            yield f"{visit} has several main buttons: {[button.text_content().strip() for button in buttons]}"
