"""Constants and steps that several test files share."""

import html
import re

from taizhang.domain.reports.typesetting.document import Paragraph, unpack_document
from tests.support.scenarios.district import browser_of


def list_printed(report) -> list[str]:
    report.refresh_from_db()
    return [block.text for block in unpack_document(report.content).blocks if isinstance(block, Paragraph)]


def read_form(page: str) -> dict[str, str]:
    patterns = {
        "title": r'name="title" value="(.*?)"',
        "shown": r'name="shown" value="(.*?)"',
        "text": r"<textarea.*?>(.*?)</",
    }
    return {name: html.unescape(re.search(pattern, page, re.DOTALL)[1]) for name, pattern in patterns.items()}


def read(account, address: str) -> str:
    return browser_of(account).get(address).content.decode()


def move(account, report, name: str, **data) -> str:
    """Post a move; return the page that follows."""
    response = browser_of(account).post(f"/reports/{report.pk}/{name}/", data, follow=True)
    report.refresh_from_db()
    return response.content.decode()
