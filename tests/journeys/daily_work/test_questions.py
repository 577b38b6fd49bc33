"""An officer asks the search box questions that need the months of a whole district."""

import pytest
from lxml import html

from tests.journeys.daily_work.hand import Hand

pytestmark = pytest.mark.slow


def list_answered(hand: Hand, question: str) -> set[str]:
    """List the names in the answer to a question."""
    page = html.fromstring(hand.page.request.get(f"{hand.address}/search/", params={"q": question}).text())
    return set(page.xpath("//*[@id='hits']//li//a[not(starts-with(@href, '/search/'))]/text()"))


def test_neither_month_means_both_and_a_threshold_divides_the_scores(hand):
    hand.sign_in("liangdong")
    march, april, both = (
        list_answered(hand, f"{months}没按时开支委会的支部") for months in ("3月都", "4月都", "3月和4月都")
    )
    assert both and both == march & april != march | april

    assert "淮河社区第一支部" in list_answered(hand, "淮河社区一季度90分以上的支部")
    assert "淮河社区第一支部" not in list_answered(hand, "淮河社区一季度不到90分的支部")
