"""The calendar of the first year: who does what on which day."""

from collections import Counter
from dataclasses import dataclass, field
from datetime import date, time

from tests.journeys.first_year import county, duty_results, work, year_end
from tests.journeys.first_year.days import moment, working_day
from tests.journeys.first_year.founding import found_county
from tests.journeys.first_year.pages import Page
from tests.journeys.first_year.users import User

YEAR = 2026
DECEMBER = 12
WORKING_DAY = 4  # of each month, when the month before is still in grace
LATE_MEETING_DAY = 20  # The late branch meets on this day, and records it in the next month.


@dataclass
class FirstYear:
    """The users of the county, and what they have seen."""

    first_day: date
    users: dict[str, User]
    pages: dict[str, Page] = field(default_factory=dict)
    results: dict[str, year_end.Result] = field(default_factory=dict)
    sent_back: Counter[str] = field(default_factory=Counter)  # records, by the office that reviewed them

    @property
    def office(self) -> User:
        return self.users[county.OFFICER]

    @property
    def months(self) -> range:
        return range(self.first_day.month, DECEMBER + 1)

    def secretary(self, branch: str) -> User:
        return self.users[county.SMALL_COUNTY.name_member(branch, 0)]

    def review(self, *offices: str) -> None:
        for office in offices:
            self.sent_back[office] += work.review(self.users[county.CLERKS.get(office, county.COLLEAGUE)])

    def try_tasks(self) -> None:
        for user in self.users.values():
            work.try_tasks(user)


def live_first_year(first_day: date, begun_periods: str) -> FirstYear:
    with moment(first_day, time(9)):
        year = FirstYear(first_day, found_county(county.SMALL_COUNTY, begun_periods))
        year.try_tasks()
        _do_monthly_work(year)
    for month in year.months[1:]:
        with working_day(date(YEAR, month, WORKING_DAY)):
            if month == DECEMBER:
                year.try_tasks()
                _hold_review_meeting(year)
            year.review(county.SLOW)  # the records of the month before
            work.record_in_grace(year.secretary(county.LATE), date(YEAR, month - 1, LATE_MEETING_DAY))
            _do_monthly_work(year)
    _close_year(year)
    return year


def _hold_review_meeting(year: FirstYear) -> None:
    secretaries = [year.secretary(branch) for branch, township in county.BRANCHES.items() if township == county.PROMPT]
    duty_results.hold_review_meeting(year.users[county.CLERKS[county.PROMPT]], secretaries, year.office)


def _do_monthly_work(year: FirstYear) -> None:
    for branch in (county.DILIGENT, county.KEPT_WAITING):
        work.record_duties(year.secretary(branch))
        duty_results.announce_grades(year.secretary(branch))
    work.tick_everything(year.secretary(county.TICKING))
    for name in (*county.CLERKS.values(), county.OFFICER):
        work.record_duties(year.users[name])
    year.review(county.PROMPT, county.WEAK, county.COUNTY)


def _close_year(year: FirstYear) -> None:
    """Compile the results early, while duties are in grace and records await review, and publish them in February."""
    held_on = date(YEAR, DECEMBER, LATE_MEETING_DAY)
    with working_day(date(YEAR + 1, 1, WORKING_DAY)):
        work.record_in_grace(year.secretary(county.LATE), held_on, postponed=county.YEAR_END.values())
        year.review(county.PROMPT)
        year.pages["compiling"], year.pages["preview"] = year_end.compile_results(year.office)
    with working_day(date(YEAR + 1, 1, 28)):
        work.record_in_grace(year.secretary(county.LATE), held_on)
        duty_results.announce_grades(year.secretary(county.LATE))
        year.review(county.PROMPT, county.SLOW)
    with working_day(date(YEAR + 1, 2, 2)):
        colleague = year.users[county.COLLEAGUE]
        year.results = year_end.read_results(year_end.publish_and_lock(year.office))
        year.pages["report"] = year_end.sign_report(year.office, colleague, "report")
        year.pages["circular"] = year_end.sign_report(year.office, colleague, "announce")
        year.pages["return"] = year_end.save_return(year.office)
        year.pages["year end"] = year.office.open("/inbox/").follow("年终结转")
        year.try_tasks()
