"""The next step of a project, and its figures of a month."""

import pytest

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def test_the_next_step_of_a_project_is_entered(hand):
    hand.become("lijiayan")
    hand.tap("重大产业项目")
    hand.tap("铭功路街道管网改造")
    hand.tap(hand.page.locator("summary", has_text="代为登记"))
    hand.tap("登记“土地出让”")
    hand.expect_text("已登记“土地出让”")
    hand.took_at_most(clicks=4)


def test_the_investment_of_a_month_is_entered_as_people_say_it(hand):
    hand.become("liangdong")
    hand.tap("重大产业项目")
    hand.tap("淮河路街道学校新建")
    hand.write(hand.page.locator("[name=progress-planned]"), "3000万")
    hand.write(hand.page.locator("[name=progress-actual]"), "2800万")
    hand.tap("保存")
    hand.expect_text("2018年5月 · 计划投资（元） 30,000,000.00 · 完成投资（元） 28,000,000.00")
    hand.took_at_most(clicks=3, characters=16)
