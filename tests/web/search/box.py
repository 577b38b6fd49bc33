"""Ask the search box, and read its answer."""

from lxml import html


def ask_box(client, words: str) -> html.HtmlElement:
    """Return the part of the page that has the answer."""
    return html.fromstring(client.get("/search/", {"q": words}).text).get_element_by_id("hits")


def read_headline(client, words: str) -> str:
    """Return the sentence of an answer. That of one number ends with `label：text` and the word of its unit."""
    return (ask_box(client, words).findtext(".//h2") or "").strip()
