"""People with posts who act on registers, and a centre that has been graded."""

from dataclasses import dataclass
from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from taizhang.core.actor import Actor
from taizhang.domain.access.actions.accounts import AccountEntry, open_accounts
from taizhang.domain.access.actions.grants import GrantEntry, give_grants
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.orgs.models import Organization
from taizhang.domain.registers.actions.entries.entries import EntryInput, add_entry, change_entry
from taizhang.domain.registers.actions.logs.reviews import confirm_log_row
from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows
from taizhang.domain.registers.actions.steps.steps import confirm_step, take_step
from taizhang.domain.registers.models import Entry, StepTaken
from tests.support.factories.orgs import DAY, FOUNDED, SEED, person
from tests.support.factories.registers import register
from tests.support.scenarios.people import PASSWORD, Cast, assemble


def acting(account: Account, on: date = DAY, hour: int = 10) -> Actor:
    return Actor(account.person.name, datetime.combine(on, time(hour), ZoneInfo("Asia/Shanghai")), account.person_id)


def colleague(cast: Cast, username: str, role: Role, over: Organization) -> Account:
    """A second person of an office."""
    known = person(cast.unit_branch, name={"qian": "钱芳", "wu": "吴刚"}[username])
    [account] = open_accounts(entries=[AccountEntry(known, username, PASSWORD)], by=SEED)
    give_grants(entries=[GrantEntry(known, role, over, Reach.SUBTREE, FOUNDED)], by=SEED)
    return account


@dataclass
class Offices:
    """The cast with two people in the street's office and two in the district's."""

    cast: Cast
    street: Account
    street_colleague: Account
    district: Account
    district_colleague: Account

    @classmethod
    def of(cls, cast: Cast | None = None) -> Offices:
        cast = cast or assemble()
        second_of_street = colleague(cast, "wu", Role.OFFICE, cast.street)
        second_of_district = colleague(cast, "qian", Role.DISTRICT_OFFICE, cast.district)
        return cls(cast, cast.street_officer, second_of_street, cast.district_officer, second_of_district)

    def check_centre(self, name: str = "汇金社区党群服务中心", on: date = DAY) -> Entry:
        """A community's centre that the street has checked."""
        values = {"name": name, "kind": "community", "self_grade": "A", "street_grade": "B", "payee": "汇金社区"}
        street = acting(self.street, on, 8)
        centre = add_entry(
            register=register("building-sites"), entry=EntryInput(self.cast.community, values), by=street
        )
        for step in ("planned", "built", "in_use", "self_graded", "checked"):
            taken = take_step(entry=centre, step=step, on=on, by=street)
        confirm_step(step=taken, by=acting(self.street_colleague, on, 8))
        return centre

    def grade_centre(self, name: str = "汇金社区党群服务中心", on: date = DAY) -> Entry:
        """The same, graded B with 1,200,000 yuan: 720,000 are due."""
        centre = self.check_centre(name, on)
        district = acting(self.district, on, 9)
        change_entry(entry=centre, values={"grade": "B", "audited": 1_200_000}, by=district)
        graded = take_step(entry=centre, step="graded", on=on, by=district)
        confirm_step(step=graded, by=acting(self.district_colleague, on, 9))
        return centre

    def pay(self, centre: Entry, amount: object, on: date = DAY) -> None:
        rows = [LogInput(on, {"amount": amount})]
        [row] = add_log_rows(entry=centre, log="payments", rows=rows, by=acting(self.district, on))
        confirm_log_row(row=row, by=acting(self.district_colleague, on))


def standing(entry: Entry, step: str) -> StepTaken:
    return entry.steps_taken.active().get(step=step)
