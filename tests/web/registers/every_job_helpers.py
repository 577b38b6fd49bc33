"""A user who works from the to-do list, and a to-do list that has only the lines of registers."""

from urllib.parse import urldefrag

import pytest
from lxml import html

from taizhang.web.additions import home_page
from tests.support.scenarios.district import browser_of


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
        return self.open("/inbox/").page.xpath(
            "//li[contains(@class, 'tz-task')][.//a[contains(@href, $a)]]", a=address
        )

    def open_task(self, address, words):
        tasks = [task for task in self.list_tasks(address) if words in task.text_content()]
        assert len(tasks) == 1, f"{len(tasks)} lines say {words}"
        return self.open(tasks[0].xpath(".//a/@href")[0])

    def send(self, action, values, step=""):
        """Fill in a form of the page, which must have an input for each value."""
        forms = self.page.xpath("//main//form[@method='post']")
        forms = [form for form in forms if (form.action or self.address).startswith(action)]
        forms = [form for form in forms if not step or form.fields["step"] == step]
        assert forms, f"The page has no form for {action} {step}"
        assert set(values) <= set(forms[0].inputs.keys())
        response = self.client.post(forms[0].action or self.address, dict(forms[0].form_values()) | values)
        assert response.status_code == 303, (step, list_errors(response))


def list_errors(response):
    errors = html.fromstring(response.text).xpath("//*[@role='alert' or contains(@class, 'error')]")
    return [" ".join(error.text_content().split()) for error in errors]
