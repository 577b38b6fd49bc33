"""Use the to-do page as a browser does."""

from django.test import Client
from lxml import html


def list_rows(client: Client) -> list[str]:
    """List the titles of what the reader can finish now."""
    return html.fromstring(client.get("/inbox/").text).xpath("//*[@id='waiting']//li//a/text()")


def open_row(client: Client, title: str) -> html.HtmlElement:
    """Open the first row whose title begins with some words, and return the matter beside the list."""
    page = html.fromstring(client.get("/inbox/").text)
    address = page.xpath("//*[@id='waiting']//a[starts-with(., $title)]/@href", title=title)[0]
    return html.fromstring(client.get(address).text).xpath("//article")[0]


def decide(client: Client, title: str, label: str, /, **typed: object) -> str:
    """Open a row and press a button of its forms. Return the heading of the matter that follows, if there is one."""
    [button] = open_row(client, title).xpath(".//button[normalize-space() = $label]", label=label)
    [form] = button.xpath("ancestor::form")
    assert set(typed) <= set(form.fields), "The form has no such input."
    values = {**dict(form.form_values()), **typed}
    if button.get("name"):
        values[button.get("name")] = button.get("value")
    response = client.post(button.get("formaction") or form.action, values, follow=True)
    assert response.request["PATH_INFO"] == "/inbox/"
    return html.fromstring(response.text).xpath("string(//article[contains(@class, 'tz-decision-next')]//h2)")
