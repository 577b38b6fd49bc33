"""Constants and steps that several test files share."""

from datetime import date
from decimal import Decimal

from taizhang.domain.orgs.models import Person
from taizhang.modules.dues.actions import reliefs
from taizhang.modules.dues.entries import ReliefEntry
from taizhang.modules.dues.models import Relief
from tests.modules.dues.steps import BY


def ask(person: Person, first: str = "2018-03", last: str = "2018-05", amount: str = "0") -> Relief:
    months = {"first_month": date.fromisoformat(f"{first}-01"), "last_month": date.fromisoformat(f"{last}-01")}
    entry = ReliefEntry(person_id=person.pk, amount=Decimal(amount), because="家庭困难", **months)
    return reliefs.request_relief(entry=entry, by=BY)


def decide(relief: Relief, *, accept: bool) -> Relief:
    reliefs.decide_relief(relief=relief, accept=accept, answer="已核实", by=BY)
    return relief
