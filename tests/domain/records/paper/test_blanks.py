"""A blank sheet is filled in from its own branch's duties, plans and last gathering."""

from datetime import date

import pytest

from taizhang.domain.records.paper.blanks import (
    build_blanks,
    build_single_blank,
    find_owed_duties,
    find_usual_values,
    plan_gatherings,
)
from taizhang.kernel.periods import Period
from tests.domain.records.helpers import HELD_ON, store_plan, store_record
from tests.support.factories import duties

pytestmark = pytest.mark.slow
MAY = Period.parse("2018-M05")
MAY_10 = date(2018, 5, 10)


def test_the_usual_place_and_chair_are_the_branchs_own(town):
    store_record(town.second, "earlier", held_on=date(2018, 4, 16), place="Reading room")
    store_record(town.second, "without a place", held_on=MAY_10)
    store_record(town.first, "another branch", place="Hall")
    assert find_usual_values(town.second.pk, "Office", HELD_ON) == {
        "place.place": "Reading room",
        "chair": str(town.other_secretary.person_id),
    }
    assert find_usual_values(town.street.pk, "Office", HELD_ON) == {"place.place": "Office", "chair": ""}


def test_a_sheet_takes_its_place_from_the_plan_of_its_branch_kind_and_day(town):
    place = town.first.placements.get()

    def list_places():
        gatherings = plan_gatherings(place, MAY, MAY_10, apart=True)
        of_month = [blank for blank in build_blanks(place, gatherings, MAY_10) if blank.rules[0].code == "L05"]
        return [blank.given.get("place.place") for blank in (build_single_blank(place, ["L05"], HELD_ON), *of_month)]

    store_plan(town.second, "another branch", place="Elsewhere")
    store_plan(town.first, "another kind", institutions=["L02"], place="Office")
    store_plan(town.first, "a day that has passed", date(2018, 5, 2), place="Park")
    assert list_places() == [None, None]
    store_plan(town.first, "planned", place="Hall")
    assert list_places() == ["Hall", "Hall"]


def test_sheets_are_owed_for_the_branchs_own_requirements_and_not_for_decisions(town):
    place = town.first.placements.get()
    duties.decision_duty(place, due_on=MAY.last)
    owed = find_owed_duties(place, MAY)
    assert {duty.organization_id for duty in owed} == {town.first.pk}
    assert all(duty.institution for duty in owed)
