"""A user who works from the to-do list, and a to-do list that has only the lines of registers."""

from urllib.parse import urldefrag

import pytest
from lxml import html

from taizhang.web.additions import home_page
from tests.support.scenarios.district import browser_of

ROWS = "//li[contains(@class, 'tz-task')]"
DETAILS = "//article//a[starts-with(@href, '/registers/')]/@href"


@pytest.fixture(autouse=True)
def only_register_lines(monkeypatch):
    """Leave out the sources of the to-do list that cannot name an entry; each is prepared again for every day."""
    for name in home_page.sources.keys() - {"registers", "messages", "reviews"}:
        monkeypatch.setitem(home_page.sources, name, (home_page.sources[name][0], lambda *_arguments: ()))


class User:
    """A browser, and the page that it shows."""

    def __init__(self, account) -> None:
        self.client = browser_of(account)

    def open(self, address):
        self.address = urldefrag(address).url
        response = self.client.get(self.address)
        assert response.status_code == 200, address
        self.page = html.fromstring(response.text)
        return self

    def list_tasks(self, address):
        """List the rows of present and later work that lead to an address, directly or from their decision."""
        rows = [row for tab in ("/inbox/", "/inbox/?view=later") for row in self.open(tab).page.xpath(ROWS)]
        return [row for row in rows if address in self._find_destination(row)]

    def _find_destination(self, row):
        link = row.xpath(".//a/@href")[0]
        return self.open(link).page.xpath(DETAILS)[0] if link.startswith("/inbox/") else link

    def open_task(self, address, words):
        tasks = [task for task in self.list_tasks(address) if words in task.text_content()]
        assert len(tasks) == 1, f"{len(tasks)} lines say {words}"
        return self.open(tasks[0].xpath(".//a/@href")[0])

    def send(self, action, values, step=""):
        """Fill in a form of the page, which must have an input for each value; return where its answer leads."""
        offered = [
            (form, address)
            for form in self.page.xpath("//main//form[@method='post']")
            for address in (form.action or self.address, *form.xpath(".//button/@formaction"))
            if address.startswith(action) and (not step or form.fields["step"] == step)
        ]
        if not offered and self.address.startswith("/inbox/"):
            return self.open(self.page.xpath(DETAILS)[0]).send(action, values, step)
        assert offered, f"The page has no form for {action} {step}"
        form, address = offered[0]
        assert set(values) <= set(form.inputs.keys())
        response = self.client.post(address, dict(form.form_values()) | values)
        assert response.status_code == 303, (step, list_errors(response))
        return response.url


def list_errors(response):
    errors = html.fromstring(response.text).xpath("//*[@role='alert' or contains(@class, 'error')]")
    return [" ".join(error.text_content().split()) for error in errors]
