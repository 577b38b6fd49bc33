"""What each branch records of a month. Routine records go through the API, which is faster than the form."""

from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import date
from typing import Any
from uuid import UUID

from tests.journeys.first_year import api, duty_results, work
from tests.journeys.first_year.behaviours import cast
from tests.journeys.first_year.county import MEMBERS_EACH, POSTS
from tests.journeys.first_year.users import User

JULY = 7
AUGUST = 8
SEPTEMBER = 9
OCTOBER = 10
DECEMBER = 12
# Each gathering has the codes of its requirements. Together they meet every duty of the half year.
COMMITTEE_MEETING = ("L02",)
THEME_DAY = ("L05",)
DUES = ("L14",)
LIFE_MEETING = ("L06",)
APPRAISAL = ("L07",)
TRANSFERS = ("L17",)
ACCOUNT = ("L18",)
MONTHLY = (COMMITTEE_MEETING, THEME_DAY + DUES)
FURTHER = {
    SEPTEMBER: (("L01", "L04"),),
    DECEMBER: (("L01", "L04", "L12", "L13", "L16"), LIFE_MEETING + APPRAISAL, TRANSFERS, ACCOUNT),
}
TICKED = ("L01", "L04", "L05", work.TALKS, "L12", "L13", "L14", "L16", "L17")
ESSENTIAL = {"L01", "L04", "L06", "L07"}
SILENT_MONTHS = {
    **dict.fromkeys((cast.ORDINARY, cast.ORDINARY_HEARD, cast.ORDINARY_PRAISED), (AUGUST,)),
    **dict.fromkeys((cast.MISSING_OCTOBER, cast.ILL_SECRETARY), (OCTOBER,)),
    cast.FLOODED: (AUGUST, SEPTEMBER),
    cast.REFORMED: (JULY, AUGUST, SEPTEMBER),
}
ALWAYS_ABSENT = {cast.SICK_LEAVE: 2, cast.EXEMPTING: 3}
ATTENDANCE = {cast.ATTENDING_80: 0.80, cast.ATTENDING_94: 0.94}
CONTENT = {"place": work.CONTENT["place"], "topics": [work.CONTENT["topics"]], "minutes": work.CONTENT["minutes"]}
Kinds = tuple[str, ...]


@dataclass
class Branch:
    """A branch, its secretary, and what it has recorded so far."""

    name: str
    code: str
    secretary: User
    members: list[UUID]
    expected: int = 0
    absent: int = 0
    records: list[dict[str, Any]] = field(default_factory=list)

    def work_month(self, today: date) -> None:
        """Do what the branch does on the day of a month on which the others meet."""
        if self.name in (cast.IDLE, cast.MERGED, cast.BACK_FILLING, cast.PAPER):
            return
        if today.month in SILENT_MONTHS.get(self.name, ()):
            return
        if self.name == cast.DILIGENT:
            work.record_duties(self.secretary)
            self.announce_grades(today)
        elif self.name == cast.USING_MODULES:
            self._use_modules(today)
        else:
            self._submit_month(today)

    def record_month(self, held_on: date, content: dict[str, Any] = CONTENT) -> None:
        """Record all gatherings of a month."""
        for kinds in list_gatherings(held_on):
            self.submit(kinds, held_on, **content)
        if self.name not in (cast.UNGRADED, cast.PLACEHOLDING):
            self.announce_grades(held_on)

    def announce_grades(self, held_on: date) -> None:
        if held_on.month == DECEMBER:
            duty_results.announce_grades(self.secretary)

    def complete_records(self) -> None:
        """Give every record its content."""
        for record in self.records:
            body = self._describe(tuple(record["institutions"]), record["held_on"])
            api.replace(self.secretary, record["href"], **body, **CONTENT)

    def submit(self, kinds: Kinds, held_on: date, **content: Any) -> None:
        self.records.append(api.create(self.secretary, "activities", **self._describe(kinds, held_on), **content))

    def _submit_month(self, today: date) -> None:
        if self.name in cast.TICKING:
            self.submit(TICKED, today, named=[{"institution": work.TALKS, "people": self.members}])
        elif self.name == cast.EXCUSED:
            self.submit(THEME_DAY, today, **CONTENT)
        elif self.name == cast.SPARED:
            self._submit_except(ESSENTIAL, today)
        else:
            invented = {"topics": ["学习党章"]}
            scant = {cast.PLACEHOLDING: {}, cast.ONE_LINE: invented, cast.CAUGHT: invented}
            self.record_month(today, scant.get(self.name, CONTENT))

    def _use_modules(self, today: date) -> None:
        """Collect dues on their roll, and write no text where grades or a review meeting say what happened."""
        if not self.records:
            self._assess_dues()
        self.secretary.open(f"/dues/accounts/{self.code}/roll/").press("保存")
        self._submit_except(DUES + APPRAISAL + ACCOUNT, today)
        if today.month == DECEMBER:
            self.submit(APPRAISAL, today)
            # The to-do list first asks for the topics of such a record, but its page offers the sheet at once.
            duty_results.fill_in_sheet(self.secretary.open(f"/records/{self.records[-1]['id']}/"))
            self.submit(ACCOUNT, today)

    def _submit_except(self, codes: Collection[str], today: date) -> None:
        for kinds in list_gatherings(today):
            if written := tuple(code for code in kinds if code not in codes):
                self.submit(written, today, **CONTENT)

    def _assess_dues(self) -> None:
        form = self.secretary.open(f"/dues/accounts/{self.code}/assessment/")
        choices = {"kind": "农民", "paid_through": "年6月"}
        form.press("保存", **{name: form.find_option(name, label) for name, label in choices.items()})

    def _describe(self, kinds: Kinds, held_on: date | str) -> dict[str, Any]:
        body = {"organization": self.code, "institutions": kinds, "title": "支部组织生活", "held_on": held_on}
        if kinds in (TRANSFERS, ACCOUNT):
            return body | {"came": self.members[:2]}
        reason = "病假" if self.name == cast.SICK_LEAVE else "事假"
        return body | {"absences": [{"person_id": key, "reason": reason} for key in self._choose_absent(kinds)]}

    def _choose_absent(self, kinds: Kinds) -> list[UUID]:
        """Choose as many as keep the attendance so far at the branch's rate. The committee always comes."""
        if kinds == COMMITTEE_MEETING:
            self.expected += len(POSTS)
            return []
        if self.name in ALWAYS_ABSENT:
            return self.members[-ALWAYS_ABSENT[self.name] :]
        self.expected += MEMBERS_EACH
        count = round(self.expected * (1 - ATTENDANCE.get(self.name, 1))) - self.absent
        self.absent += count
        return self.members[MEMBERS_EACH - count :]


def list_gatherings(day: date) -> tuple[Kinds, ...]:
    return MONTHLY + FURTHER.get(day.month, ())
