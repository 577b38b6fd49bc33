"""The results that complete a duty: the grades of an appraisal, and a township's review meeting."""

from collections.abc import Sequence

from django.test import Client
from django.utils import timezone

from tests.journeys.first_year.pages import Page, open_page
from tests.journeys.first_year.users import User

UNANIMOUS = ("good", "good", "good")


def announce_grades(secretary: User) -> None:
    """Grade all members as qualified, if the to-do list asks for the sheet of an appraisal."""
    for task in secretary.list_tasks():
        if task.offers("填写评议表"):
            fill_in_sheet(task)


def fill_in_sheet(offer: Page) -> None:
    """Follow the link to the sheet of an appraisal, and announce that all members are qualified."""
    sheet = offer.follow("填写评议表").press("打开评议表").follow("填写评议表")
    sheet.press("其余记为合格").press("公布等次")


def hold_review_meeting(
    clerk: User, secretaries: Sequence[User], second_person: User, votes: Sequence[str] = UNANIMOUS
) -> None:
    """Hear the secretaries of all branches, and let each seat of the panel give all of them its grade."""
    form = clerk.open("/review-meetings/").find(".//a[@href='/review-meetings/new/']").follow()
    meeting = form.find(".//form[.//*[@name='held_on']]").press(held_on=timezone.localdate())
    for secretary in secretaries:
        form = secretary.open(meeting.address).find(".//a[contains(@href, '/self-report/')]").follow()
        form.press("提交", text="按月开展组织生活，党员教育管理还需加强。")
    for link in clerk.open(meeting.address).select(".//a[@class='tz-item-title']"):
        link.follow().press("保存点评", words="三会一课抓得实，积极分子培养偏少。")
    form = meeting.find(".//a[contains(@href, '/seats/')]").follow()
    meeting = form.find(".//form[.//*[@name='who']]").press(who="党员代表", count=len(votes))
    codes = [
        code.text for code in meeting.find(".//form[contains(@action, '/codes/')]").press().list_parts("tz-secret")
    ]
    second_person.open(meeting.address).find(".//form[contains(@action, '/opening/')]").press()
    for code, grade in zip(codes, votes, strict=True):
        _vote(code, grade)
    second_person.open(meeting.address).find(".//form[contains(@action, '/closing/')]").press()


def _vote(code: str, grade: str) -> None:
    ballot = open_page(Client(), "/panel/").press(code=code)
    grades = dict.fromkeys(ballot.element.xpath(".//input[@type='radio']/@name"), grade)
    last_look = ballot.find(".//button[contains(@class, 'tz-button-primary')]").press(**grades)
    last_look.find(".//button[contains(@class, 'tz-button-primary')]").press()
