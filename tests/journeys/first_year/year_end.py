"""The steps of the year-end page, from the assessment to the signed documents."""

from dataclasses import dataclass
from decimal import Decimal

from django.utils import timezone

from tests.journeys.first_year.county import COLLEAGUE
from tests.journeys.first_year.pages import Page
from tests.journeys.first_year.users import User


@dataclass(frozen=True)
class Result:
    """An organisation's row in the list of results."""

    mark: Decimal
    grade: str


def find_step(office: User, anchor: str) -> Page:
    """Return a step of the year-end page, to which the to-do list leads."""
    return office.open("/inbox/").follow("年终结转").find(f".//li[@id='{anchor}']")


def compile_results(office: User) -> tuple[Page, Page]:
    """Compile the results, and return the page that asked for it and the preview."""
    form = find_step(office, "assess").follow("汇总")
    return form, form.press("汇总")


def publish_and_lock(office: User) -> Page:
    find_step(office, "assess").follow("前往公布").follow("公布").press("确认公布")
    return find_step(office, "lock").follow("前往定案").follow("定案").press("确认定案")


def read_results(assessment: Page) -> dict[str, Result]:
    results = {}
    for row in assessment.follow("结果明细").select(".//tbody/tr"):
        mark = row.find("./*[@data-label='得分']").text
        results[row.find(".//a").text] = Result(Decimal(mark), row.find("./*[@data-label='等次']").text)
    return results


def sign_report(author: User, colleague: User, anchor: str) -> Page:
    """Draft the report of a step, and have it checked and signed from the colleague's to-do list."""
    draft = find_step(author, anchor).follow("起草").press("生成报告").press(f"送{COLLEAGUE}核稿")
    task = colleague.open("/inbox/").find(".//li[contains(@class, 'tz-task')]", "核稿")
    checking = task.follow()
    checking.press("签发并印发", **complete_signature(checking))
    return author.open(draft.address)


def complete_signature(page: Page) -> dict[str, str]:
    """Return what a signer types into the inputs for which a report's page proposes nothing."""
    number = f"沁发[{timezone.localdate().year}]12号"
    answers = {"number": number, "addressees": "中共焦作市委员会", "signer": COLLEAGUE}
    empty = page.element.xpath("//form[@id='decision-form']//input[@required and not(string(@value))]/@name")
    return {name: answers[name] for name in empty}


def save_return(office: User) -> Page:
    return find_step(office, "return").follow("核对").press("按此留存")
