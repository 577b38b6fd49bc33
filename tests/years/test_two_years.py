"""A small district lives through two years of random events.

After each month a naive model agrees on members, dues and hours, and all that was printed for a locked period is
unchanged. The only explicit correction is the merging of a second record that has days in a locked period: it may
change the lists of that period, but not its results.
"""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta
from fractions import Fraction
from random import Random
from typing import Any

import pytest
from django.test import Client

from taizhang.domain.assessments.actions import assessments
from taizhang.domain.assessments.models import Assessment
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.actions.packs import publish_pack
from taizhang.domain.orgs.models import Membership
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.points.actions.entries import post_missed_duties
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period, add_months
from taizhang.modules.dues.members import load_members
from taizhang.modules.learning.calculation import calculate_progress
from taizhang.modules.learning.hours import find_hours_rule, load_histories
from taizhang.modules.learning.totals import Totals, count_by_branch
from tests.factories import duties
from tests.response_texts import describe_difference
from tests.web.district import browser_of, seen_lately
from tests.years import printouts
from tests.years.district import FIRST_DAY, District, found_district, open_reader_account
from tests.years.events import EVENTS, Event, merge_duplicate
from tests.years.model import list_days

pytestmark = pytest.mark.release
SEED, LAST_DAY = 38, date(2019, 12, 31)
CLOSING, POSTPONED, LOCKING, GATHERING, COLLECTING = 2, 10, 15, 16, 25  # days of a month without a random event
LOCKED = {(2018, 7): "2018-Q2", (2019, 1): "2018"}  # by the month of the lock
NEW_PACK_ON, NEW_PACK_FROM = date(2018, 8, 20), "2018-09-01"


@dataclass
class Life:
    """The district on its way through the years, with what has happened and what was printed."""

    district: District
    client: Client
    settings: Any
    closed: list[Assessment] = field(default_factory=list)
    printed: dict[str, str] = field(default_factory=dict)
    happened: Counter[str] = field(default_factory=Counter)
    postponed: list[Event] = field(default_factory=list)  # those that found nobody to happen to
    changes: dict[str, str] = field(default_factory=dict)  # the first of each address

    def live_day(self, day: date, event: Event | None) -> None:
        """Do the day's regular work, and let its event happen."""
        self.district.today = self.settings.TODAY = day
        if period := LOCKED.get((day.year, day.month)):
            self.assess(Period.parse(period), day)
        self.do_regular_work(day)
        if event:
            self.let_happen(event)
        if day.day == POSTPONED:
            events, self.postponed = self.postponed, []
            for postponed in events:
                self.let_happen(postponed)
        if (day + timedelta(days=1)).day == 1:
            self.end_month()

    def let_happen(self, event: Event) -> None:
        if event(self.district):
            self.happened[event.__name__] += 1
        else:
            self.postponed.append(event)

    def do_regular_work(self, day: date) -> None:
        district = self.district
        if day.day == 1:
            issue_duties(period=Period.containing(day, Kind.MONTH), on=day, by=district.reviewer)
            post_missed_duties(on=day, by=district.reviewer)
        for code in district.branches:
            if day.day == GATHERING and district.random.random() < 0.6:
                self.happened["gathering"] += district.hold_gathering(code, day)
            if day.day == COLLECTING and district.random.random() < 0.6:
                through = add_months(day, district.random.choice([0, 0, 2]))
                self.happened["payment"] += district.collect(code, day, through, share=0.7)
        if day == NEW_PACK_ON:
            points = duties.pack_file().content["points"]
            raised = {**points, "organization": {**points["organization"], "floor": 9}}
            pack_file = duties.pack_file(version=2, valid_from=NEW_PACK_FROM, points=raised)
            publish_pack(pack_file=pack_file, by=district.reviewer)

    def assess(self, period: Period, day: date) -> None:
        """Close a period, lock it after the window for objections, and print it on the next morning."""
        district, by = self.district, self.district.reviewer
        if day.day == CLOSING:
            self.closed.append(assessments.close_period(office=district.top, period=period, by=by))
        if day.day == LOCKING:
            for step in (assessments.publish_second_preview, assessments.publish_results, assessments.lock_results):
                step(assessment=self.closed[-1], by=by)
            district.locked_until = period.last
        if day.day == LOCKING + 1:
            self.printed |= printouts.print_all(self.client, printouts.list_addresses(self.closed[-1]), day)

    def end_month(self) -> None:
        """Compare the printouts, make the explicit corrections, and compare the model."""
        self.compare_printouts(list(self.printed))
        while merge_duplicate(self.district, in_locked_period=True):
            self.happened["correction"] += 1
            results = (printouts.list_addresses(row)[: len(printouts.RESULTS)] for row in self.closed)
            self.compare_printouts([address for addresses in results for address in addresses])
            self.printed = printouts.print_all(self.client, self.printed, self.district.today)
        for compare in (compare_members, compare_dues, compare_hours):
            compare(self.district)

    def compare_printouts(self, addresses: list[str]) -> None:
        today = self.district.today
        for address, text in printouts.print_all(self.client, addresses, today).items():
            if text != self.printed[address]:
                self.changes.setdefault(address, f"on {today}: {describe_difference(self.printed[address], text)}")


def compare_members(district: District) -> None:
    day = district.today
    stored = Membership.objects.on(day).values_list("person", "organization__code", "standing")
    expected = [
        (member.person.pk, member.find_branch(day), "probationary" if member.is_probationary else "formal")
        for member in district.members
        if member.find_branch(day)
    ]
    assert sorted(stored) == sorted(expected), day


def compare_dues(district: District) -> None:
    """Compare what each person owes or has paid ahead; nothing is asked of the dead."""
    day, members = district.today, {member.person.pk: member for member in district.members}
    for row in load_members(list(members), day):
        member, balance = members[row.id], members[row.id].calculate_balance(day)
        expected = (0 if member.ending == Ending.DIED else max(-balance, 0), max(balance, 0))
        owed = sum(month.owed for month in row.schedule.list_owed(day))
        assert (owed, row.schedule.find_credit(day)) == expected, f"{row.name} on {day}"


def compare_hours(district: District) -> None:
    """Compare each person's hours and requirement, and the district's totals."""
    day, rule = district.today, find_hours_rule(district.today)
    expected = {row.person.pk: (row.count_hours(day), row.calculate_required_hours(day)) for row in district.members}
    histories = load_histories(list(expected), rule, day)
    for key, numbers in expected.items():
        progress = calculate_progress(histories[key], rule.norm, day)
        assert (progress.hours, Fraction(progress.requirement.hours if progress.requirement else 0)) == numbers, day
    owing = [(hours, required) for hours, required in expected.values() if required]
    totals = sum(count_by_branch("/", day).values(), Totals())
    met = sum(hours >= required for hours, required in owing)
    assert (totals.expected, totals.met, totals.hours) == (len(owing), met, sum(row[0] for row in owing)), day


def draw_events(random: Random) -> Iterator[tuple[date, Event]]:
    """Spread each year's events over its free days, one on a day."""
    events = list(Counter(EVENTS).elements())
    for year in (FIRST_DAY.year, LAST_DAY.year):
        days = list_days(date(year, 1, 1), date(year, 12, 31))
        free = [day for day in days if day.day not in (CLOSING, POSTPONED, LOCKING, GATHERING, COLLECTING)]
        yield from zip(random.sample(free, len(events)), events, strict=True)


@pytest.mark.django_db
def test_members_dues_and_hours_follow_two_years_of_events_and_locked_periods_stay_as_printed(settings):
    random = Random(SEED)
    events, district = dict(draw_events(random)), found_district(random)
    life = Life(district, seen_lately(browser_of(open_reader_account(district))), settings)
    for day in list_days(FIRST_DAY, LAST_DAY):
        life.live_day(day, events.get(day))
    kinds = ("gathering", "payment", "correction", *(event.__name__ for event in EVENTS))
    problems = [f"{address} changed {change}" for address, change in life.changes.items()]
    problems += [f"{kind} never happened" for kind in kinds if not life.happened[kind]]
    assert not problems, "\n".join(problems)
