"""A page that stays open while others save, sent as a browser without scripts sends it."""

from typing import Any
from urllib.parse import urljoin

from django.test import Client
from lxml import html


class Tab:
    """The form of a page that has a certain input."""

    def __init__(self, client: Client, address: str, name: str) -> None:
        self.client = client
        self.name = name
        response = client.get(address, follow=True)
        assert response.status_code == 200, (address, response.status_code)
        self._load(response, response.redirect_chain[-1][0] if response.redirect_chain else address)

    def __getitem__(self, name: str) -> str | list[str]:
        values = self.values.get(name, [])
        return values[0] if len(values) == 1 else values

    def type(self, changes: dict[str, Any]) -> Tab:
        for name, value in changes.items():
            self.values[name] = [str(each) for each in (value if isinstance(value, list) else [value])]
        return self

    def save(self, changes: dict[str, Any] | None = None, *, to: str = "", **headers: str):
        """Sends the form; a page that comes back is the one that is open now."""
        self.type(changes or {})
        address = to or self.action
        response = self.client.post(address, self.values, headers=headers)
        if response.status_code in (200, 422) and not headers:
            self._load(response, address)
        return response

    @property
    def conflicts(self) -> list[str]:
        """The text of each question."""
        return [" ".join(one.text_content().split()) for one in self.page.xpath("//*[@data-conflict]")]

    def keep_theirs(self) -> Tab:
        return self.type({one.name: one.get("value") for one in self.page.xpath("//*[@data-conflict]//input")})

    def _load(self, response, address: str) -> None:
        self.text = response.content.decode()
        self.page = html.fromstring(self.text)
        (form, *_others) = self.page.xpath("//form[@method='post'][.//*[@name=$name]]", name=self.name)
        self.action = urljoin(address, form.get("action") or "")
        for line in form.xpath(".//input[@value][not(@type='hidden' or @type='radio' or @type='checkbox')]"):
            line.value = line.value.replace("\r", "").replace("\n", "")
        self.values = {}
        for name, value in form.form_values():
            self.values.setdefault(name, []).append((value or "").replace("\r\n", "\n").replace("\n", "\r\n"))
