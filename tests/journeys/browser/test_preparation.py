"""A secretary prepares, announces and records a theme day on her phone, without typing."""

from datetime import date, time

import pytest
from playwright.sync_api import expect

from taizhang.domain.records.actions.reviews import send_back_record
from taizhang.domain.records.models import Activity, GatheringPlan
from tests.journeys.browser.record_screens import expect_screen, go_on
from tests.support.factories.orgs import person
from tests.support.plugins.ready_pages import wait_until_ready
from tests.support.scenarios.district import actor, enter, gathering
from tests.web.records.calendar.helpers import store_theme

pytestmark = [pytest.mark.browser, pytest.mark.slow]
MOST_TAPS = 16
THEME = "不忘初心，牢记使命"
ITEMS = ["学习《中国共产党章程》总纲", "学习区委五届三次全会精神", "学习街道防汛安排"]
BIRTHDAYS = "集体过政治生日"


def test_a_theme_day_with_two_absentees_takes_few_taps_and_no_typing(district, live, screen, settings, photograph):
    settings.TODAY = date(2018, 5, 11)
    store_theme(district.district, THEME, *ITEMS)
    store_theme(district.district, "迎七一", month="2018-M06")
    away, celebrated = (person(district.first, joined_on=date(2001, 5, day)) for day in (9, 10))
    taps = []

    def tap(target):
        wait_until_ready(screen)
        expect(screen.locator("form[data-settling]")).to_have_count(0)
        target.click()
        taps.append(target)

    enter(screen, live, district.secretary)
    screen.goto(live)
    photograph("home")
    tap(screen.get_by_role("link", name="安排活动"))
    tap(screen.get_by_role("button", name="全选上级的主题和学习内容"))
    tap(screen.get_by_role("checkbox", name=BIRTHDAYS))
    photograph("planning")
    tap(screen.get_by_role("button", name="保存并生成通知"))
    tap(screen.get_by_role("button", name="复制通知"))
    photograph("plan")
    with screen.expect_download():
        tap(screen.get_by_role("link", name="打印议程和签到表"))

    settings.TODAY = GatheringPlan.objects.get().day
    screen.goto(live)
    tap(screen.get_by_role("link", name="登记 · 主题党日"))
    topics = screen.get_by_label("议题", exact=True)
    expect(topics).to_have_value("")
    tap(screen.get_by_role("button", name="全部开展了"))
    photograph("content")

    # An item that is unticked again leaves the record, with its kind. These two taps are no part of the count.
    for expected in (ITEMS, [*ITEMS, BIRTHDAYS]):
        screen.get_by_role("checkbox", name=BIRTHDAYS).click()
        expect(topics).to_have_value("\n".join(expected))
        expect(screen.locator("[name=institutions][value=L11]")).to_be_checked(checked=BIRTHDAYS in expected)

    tap(screen.locator("[data-next]"))
    expect_screen(screen, "roll")
    for key in (district.member.person_id, away.pk):
        tap(screen.locator(f"label[for=absent-{key}]"))
    photograph("roll")
    tap(screen.locator("[data-next]"))
    expect_screen(screen, "answers")
    tap(screen.get_by_role("button", name="提交审核"))
    expect(screen.locator("form[data-record]")).to_have_count(0)

    record = Activity.objects.get()
    assert (record.title, record.topics, record.held_on) == (THEME, [*ITEMS, BIRTHDAYS], date(2018, 5, 16))
    assert [mention.person for mention in record.mentions.all()] == [celebrated]
    assert record.expected - record.present == 2
    assert len(taps) <= MOST_TAPS

    screen.goto(f"{live}/calendar/plans/new/?day=2018-05-20")
    wait_until_ready(screen)
    screen.get_by_role("button", name="全选上级的主题和学习内容").click()
    screen.get_by_label("日期").fill("2018-06-16")
    expect(screen.get_by_role("checkbox", name="迎七一")).to_be_visible()
    expect(screen.locator("#suggestions :checked")).to_have_count(0)
    photograph("another-month")


def test_a_birthday_is_removed_from_a_returned_record_where_the_warning_is(district, live, screen, photograph):
    celebrated = person(district.first, joined_on=date(2001, 5, 9))
    gathering(district, "L05")
    named = {"L11": frozenset({celebrated.pk})}
    record = gathering(district, "L05", "L11", named=named, starts_at=time(9, 30))
    send_back_record(submission_id=record.submission_id, because="未过政治生日", by=actor(district.street_officer))
    enter(screen, live, district.secretary)
    screen.goto(f"{live}/records/{record.pk}/revision/")
    expect(screen.locator("[data-answer=kinds]")).to_contain_text("政治生日")
    expect(screen.locator("[data-answer=times]")).to_contain_text("09:30开始")

    # The warning about a duplicate has been read among the answers, and does not stop her again.
    expect(screen.locator("[data-answer=held_on]")).to_contain_text("重复")
    screen.locator("[data-answer=topics] a").click()
    screen.get_by_label("议题", exact=True).fill("学习党章")
    go_on(screen, "answers")

    screen.locator("[data-answer=roll] a").click()
    screen.locator(f"label[for=named-L11-{celebrated.pk}]").click()
    go_on(screen, "roll")
    removal = screen.get_by_role("button", name="去掉“政治生日”")
    expect(removal).to_be_visible()
    photograph("warning")
    go_on(screen, "answers")
    photograph("answers")
    removal.click()
    expect(screen.get_by_role("button", name="提交审核")).to_be_focused()
    expect(screen.locator("[data-answers]")).not_to_contain_text("政治生日")
    screen.get_by_role("button", name="提交审核").click()
    expect(screen.locator("form[data-record]")).to_have_count(0)
    record.refresh_from_db()
    assert record.institutions == ["L05"]
    assert not record.claims.filter(duty__institution="L11").exists()

    # The page that changes only the roll leads to the kinds.
    record = gathering(district, "L05", "L11", named=named, held_on=date(2018, 5, 10), topics=(ITEMS[0], BIRTHDAYS))
    screen.goto(f"{live}/records/{record.pk}/revision/?part=roll")
    screen.locator(f"label[for=named-L11-{celebrated.pk}]").click()
    screen.get_by_role("button", name="提交审核").click()
    expect(screen.locator("#kinds .tz-wrong")).to_contain_text("未列出过政治生日的党员")
    expect_screen(screen, "kinds")
    photograph("kinds")
    screen.locator("label[data-code=L11]").click()
    for _attempt in ("opens the topics", "stops at the warning"):
        go_on(screen, "content")
    expect(screen.locator("#notes-topics")).to_contain_text(f"议题中仍有“{BIRTHDAYS}”")
    photograph("topic")
    screen.get_by_role("button", name="去掉这条议题").click()
    expect(screen.locator("[data-next]")).to_be_focused()
    for name in ("roll", "answers"):
        go_on(screen, name)
    screen.get_by_role("button", name="提交审核").click()
    expect(screen.locator("form[data-record]")).to_have_count(0)
    record.refresh_from_db()
    assert (record.institutions, record.topics) == (["L05"], [ITEMS[0]])
