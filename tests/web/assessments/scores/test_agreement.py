"""A branch's home page, its ledger, its duties and its score name the same things to do."""

from collections import Counter
from datetime import date

import pytest
from lxml import html

from taizhang.domain.duties.actions.waivers import explain_duties
from taizhang.domain.duties.models import Duty
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.web.assessments.scores.helpers import read

pytestmark = pytest.mark.slow

SIGNS = {"待办": "办", "已逾期": "逾", "需补充": "补"}  # the states in which the branch acts next


def open_page(client, address: str):
    return html.fromstring(read(client, address)).find(".//main")


def list_to_do(client, address: str) -> dict[str, str]:
    """Return the state of each duty of a list that is the branch's to do, by its name."""
    duties = {}
    for row in open_page(client, address).xpath(".//tbody/tr"):
        link = row.find("th/a")
        duty_page = open_page(client, link.get("href"))
        state = duty_page.find_class("tz-badge")[0].text_content().strip()
        assert duty_page.findtext(".//h1") == link.text
        assert all(badge.text_content().strip() == state for badge in row.find_class("tz-badge"))
        if state in SIGNS:
            duties[link.text] = state
    return duties


def read_states(client) -> dict[str, str]:
    """Return the states of the duties on the home page, after comparing them with the ledger's list and grid."""
    home = open_page(client, "/")
    names = home.xpath(".//*[@id='waiting']//a[@class='tz-item-title']/text()")
    ledger = open_page(client, "/ledger/")
    states = list_to_do(client, ledger.xpath(".//a[normalize-space()='任务']/@href")[0])
    assert sorted(names) == sorted(states)
    assert str(len(states)) in home.findtext(".//h1")
    signs = Counter(ledger.xpath(".//*[@class='tz-year']//li/i/text()"))
    assert {state: signs[sign] for state, sign in SIGNS.items() if signs[sign]} == Counter(states.values())
    return states


def test_the_ledger_the_duties_and_the_score_agree_with_the_home_page(schemed, settings):
    duties = Duty.objects.filter(organization=schemed.first)
    duties.exclude(institution__in=("L01", "L02", "L05", "L14")).delete()
    secretary = browser_of(schemed.secretary)

    # The committee meeting is due on 31 May, which is more than two weeks ahead.
    settings.TODAY = date(2018, 5, 16)
    states = read_states(secretary)
    assert (states["5月主题党日"], states["4月支委会"]) == ("待办", "已逾期")
    assert "5月支委会" not in states

    settings.TODAY = date(2018, 5, 31)
    gathering(schemed, "L05", held_on=date(2018, 4, 16))
    gathering(schemed, "L05", topics=())
    missed = duties.get(institution="L14", occurrence="2018-M04")
    explain_duties(duty=missed, words="党员都在外地，没有收齐", by=actor(schemed.secretary))
    states = read_states(secretary)
    assert states == {"4月支委会": "已逾期", "5月支委会": "待办", "5月党费收缴": "待办", "5月主题党日": "需补充"}

    ledger = open_page(secretary, "/ledger/")
    assert ledger.xpath(".//li/i[contains(@class, 'tz-square-unanswered')]/@title") == ["4月 待答复"]
    assert ledger.xpath(".//nav[contains(@class, 'tz-related')]/a/@href") == ["/indicators/"]

    # The lines of the score open the same duties, and only the overdue one is a loss.
    score = open_page(secretary, "/scores/")

    def follow(part: str) -> set[str]:
        addresses = score.xpath(f".//*[{part}]//a[@class='tz-item-title']/@href")
        return {name for address in addresses for name in list_to_do(secretary, address)}

    assert follow("@role='group'") == {"4月支委会"}
    assert follow("@class='tz-score-undecided'") == states.keys() - {"4月支委会"}
