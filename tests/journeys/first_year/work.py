"""What secretaries and offices do with the lines of their to-do lists."""

import re
from collections import defaultdict
from collections.abc import Callable, Collection
from datetime import date

from tests.journeys.first_year.pages import Page
from tests.journeys.first_year.users import User

# The last link of a line does its work: the button, or the title in an office's list, which has no buttons.
ACTION = "(.//a[@class='tz-item-title'] | .//*[@class='tz-line']/a)[last()]"
DUTY_BUTTON = f"{ACTION}[contains(@href, 'duty=')]"
PARTICIPANT = ".//*[@class='tz-named']//li[contains(@class, 'tz-seat-free')]/input"
TALKS = "L08"  # cannot be submitted without names
IDENTIFIER = re.compile(r"[0-9a-f-]{36}")
PLACE_IN_LIST = re.compile(r"(?<!^/inbox/)[?&]todo=[^&#]*")  # On the to-do page itself, it names the open matter.
CONTENT = {
    "place": "党群服务中心",
    "topics": "学习党章，研究近期工作",
    "minutes": "与会人员逐一发言，明确了下一步工作的分工。",
    "lecturer": "县委党校教师",
    "dues_owed": "80",
    "dues_paid": "80",
}


def record_duties(user: User) -> None:
    """Hold and record today everything that the list asks for."""
    for task in user.list_tasks():
        for button in task.select(DUTY_BUTTON):
            _submit_record(_open_form(button))


def record_in_grace(user: User, held_on: date, postponed: Collection[str] = ()) -> None:
    """Record the gatherings of the past period, which the list does not show as late yet."""
    for task in user.list_tasks():
        if task.list_parts("tz-task-late") or any(name in task.find(".//a").text for name in postponed):
            continue
        for page in map(_open_form, task.select(DUTY_BUTTON)):
            if page.offers("登记当时的活动"):
                _submit_record(page.press("登记当时的活动", held_on=held_on))


def tick_everything(user: User) -> None:
    """Submit one record without any content, for every kind of gathering that is owed."""
    form = user.open().follow("登记组织生活")
    owed = form.element.xpath(".//label[.//*[@data-owed]]/input/@value")
    form.press("提交审核", institutions=[code for code in owed if code != TALKS])


def send_back(record: Page) -> None:
    record.press("退回", because="记录没有内容，请按实际开展情况分别登记。")


def review(user: User, decide: Callable[[Page], None] = send_back) -> int:
    """Approve all that waits without reading it, decide on each that is left, and return how many those are."""
    decided = 0
    while True:
        queue = user.open("/inbox/").follow("筛选和批量审核")  # It has several pages if many records wait.
        waiting = queue.element.xpath(".//tbody//input[@name='id']/@value")
        if not waiting:
            return decided
        confirmation = queue.press("通过", id=waiting)
        if confirmation.select(".//tbody/tr"):  # There is no button if all records need checking.
            queue = confirmation.press("通过")
        for row in queue.select(".//tbody/tr"):
            if row.element.xpath(".//input[@name='id']/@value")[0] in waiting:
                assert "存疑" in row.text, row
                decide(row.follow())
                decided += 1


def try_tasks(user: User) -> None:
    """Open one task of each kind that a user is shown. A duty must have a button, which leads to a form."""
    tried = set()
    for task in user.list_tasks():
        link = task.find(ACTION)
        kind = IDENTIFIER.sub("", PLACE_IN_LIST.sub("", link.element.get("href")))
        is_demand = kind == "/duties//" and _can_be_settled(link.follow())
        assert is_demand or not kind.startswith("/duties//"), f"{user.username} cannot act on {task}"
        if kind not in tried:
            tried.add(kind)
            page = _open_form(link) if "duty=" in kind else link.follow()
            assert "duty=" not in kind or page.offers("提交审核") or page.offers("登记当时的活动"), page


def _can_be_settled(demand: Page) -> bool:
    """Check whether a demand ends with the matters that it lists, or can be answered."""
    return "自动记为完成" in demand.text or bool(demand.select(".//*[@id='close']//form"))


def _open_form(button: Page) -> Page:
    page = button.follow()
    return page.follow("只登记收缴记录") if page.address.startswith("/dues/") else page


def _submit_record(form: Page) -> None:
    """Write down what happened, and tap those who took part if the form asks for names."""
    names = form.element.xpath(".//*/@name")
    typed = {name: text for name, text in CONTENT.items() if name in names}
    tapped = defaultdict(list)
    for box in form.element.xpath(PARTICIPANT):
        tapped[box.name].append(box.get("value"))
    form.press("提交审核", **typed, **tapped)
