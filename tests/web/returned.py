"""Read why work was sent back."""

from lxml import html

CONTENT = "self::table or self::textarea or contains(concat(' ', @class, ' '), ' tz-card ')"


def read_return(page: html.HtmlElement) -> str:
    """Return the text of the kit's notes about returned work that stand above all content of a page."""
    notes = page.xpath(f"//main//*[@data-returned][not((preceding::* | ancestor::*)[ancestor::main][{CONTENT}])]")
    return " ".join(word for note in notes for word in note.text_content().split())
