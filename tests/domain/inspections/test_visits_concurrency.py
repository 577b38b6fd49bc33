"""Two planners at one moment, on connections of their own."""

from taizhang.domain.inspections.models import Plan, Visit
from taizhang.domain.inspections.visits.actions.plans import create_plan
from taizhang.domain.inspections.visits.actions.visits import VisitEntry, plan_visit
from tests.domain.duties.actions_concurrency_helpers import at_once
from tests.support.factories import duties
from tests.support.factories.inspections import JUNE, plan
from tests.support.factories.orgs import SEED, branch, district, street


def test_two_offices_that_plan_the_same_branch_at_once_come_once(own_database):
    duties.pack()
    east = street()
    of = branch(east)
    ours = plan()
    theirs = plan(east)
    heard = at_once(
        *(
            lambda plan=each: plan_visit(plan=plan, entry=VisitEntry(of, JUNE, "检查组", "查看"), by=SEED)
            for each in (ours, theirs)
        )
    )
    assert "inspections.too-close" in heard
    assert Visit.objects.count() == 1


def test_two_plans_of_one_office_and_year_at_once_are_one(own_database):
    office = district()
    heard = at_once(
        *(
            lambda subject=each: create_plan(office=office, year=2018, subject=subject, basis="计划", by=SEED)
            for each in ("党费", "换届")
        )
    )
    assert "inspections.second-plan" in heard
    assert Plan.objects.count() == 1
