"""The register of joining follows the rules of 11 May 2026, and what was done before stays valid."""

from datetime import date

import pytest

from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.registers.actions.adoption import adopt_supplied_register
from taizhang.domain.registers.adoption_plan import find_adoption
from taizhang.domain.registers.models import Deadline
from taizhang.domain.registers.supplied import find_supplied
from taizhang.kernel.errors import Refused
from tests.domain.registers.helpers import CODE, LONG_AGO, TODAY, at, case, publish, state, take
from tests.support.factories.registers import register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
REVISED = date(2026, 5, 11)


def test_the_supplied_version_is_that_of_the_day():
    assert [find_supplied(day)[CODE].version for day in (date(2026, 5, 10), REVISED)] == [8, 9]


@pytest.mark.parametrize("day", [7, 9], ids=["Saturday", "Monday"])
def test_a_candidate_is_agreed_from_above_and_posted_for_five_working_days(day):
    entry = case(publish(TODAY), "trained")
    with pytest.raises(Refused, match="must come before"):
        take(entry, "candidate", REVISED)
    take(entry, "proposed", date(2026, 11, 2))
    with pytest.raises(Refused, match="cannot be taken now"):
        take(entry, "posted", date(2026, 11, 3))
    take(entry, "candidate_reported", date(2026, 11, 6))
    take(entry, "posted", date(2026, 11, day))
    with pytest.raises(Refused, match="at the earliest"):
        take(entry, "candidate", date(2026, 11, 14))
    take(entry, "candidate", date(2026, 11, 16))


def test_a_candidate_of_before_the_revision_is_entered_without_a_posting():
    entry = case(publish(TODAY), "trained")
    take(entry, "candidate", date(2026, 5, 10))
    assert state(entry, TODAY).next_steps[0].code == "sponsors_named"


@pytest.mark.parametrize(("approved_on", "due_on"), [(date(2026, 5, 10), None), (REVISED, date(2026, 6, 11))])
def test_the_oath_is_due_within_a_month_of_an_approval_under_the_new_text(approved_on, due_on):
    entry = case(publish(TODAY), "approved", approved_on)
    assert state(entry, TODAY).due_on(entry.register.definition.steps["sworn"]) == due_on


def test_activists_are_examined_each_half_year_and_both_forms_are_filed():
    definition = find_supplied(TODAY)[CODE]
    assert [log.every.value for log in definition.logs.values() if log.every] == ["half_year"]
    filed = {paper.zh for paper in definition.steps["archived"].evidence}
    assert filed >= {"《入党积极分子培养考察登记表》", "《预备党员教育考察登记表》"}


def test_a_temporary_branch_only_trains_activists():
    current = publish(TODAY)
    entry = case(current, "trained", kind=Kind.TEMPORARY_BRANCH)
    with pytest.raises(Refused, match="only as far as"):
        take(entry, "proposed", TODAY)
    with pytest.raises(Refused, match="only as far as"):
        case(current, "admitted", kind=Kind.TEMPORARY_BRANCH)
    take(entry, "withdrawn", TODAY)


def test_after_the_adoption_activists_follow_the_new_text_and_later_cases_finish_under_the_old():
    earlier = publish(LONG_AGO)
    activist, candidate, member = (case(earlier, until) for until in ("trained", "candidate", "placed"))
    deadlines = set(Deadline.objects.all())
    adopted = adopt_supplied_register(code=CODE, starts_on=TODAY, by=at(TODAY))
    assert (adopted.version, adopted.starts_on, find_adoption(CODE, TODAY)) == (earlier.version + 1, TODAY, None)
    following = [state(entry, TODAY).next_steps[0].code for entry in (activist, candidate, member)]
    assert following == ["proposed", "candidate_reported", "sworn"]
    assert set(Deadline.objects.all()) == deadlines
    take(candidate, "candidate_reported", TODAY)
    assert state(candidate, TODAY).next_steps[0].code == "sponsors_named"


def test_a_version_of_the_office_without_an_edition_is_followed_under_the_next_number():
    text = find_supplied(LONG_AGO)[CODE].text.replace(", issued: 2014-05-28", "").replace("\nversion: ", "\nversion: 1")
    own = register(text=text.replace("\nfields:\n", "\nfields:\n  trade: {type: text, label: {zh: 职业}}\n"))
    activist = case(own, "trained")
    assert find_adoption(CODE, date(2026, 5, 10)) is None
    with pytest.raises(Refused, match="cannot take effect"):
        adopt_supplied_register(code=CODE, starts_on=date(2026, 5, 10), by=at(TODAY))
    assert adopt_supplied_register(code=CODE, starts_on=REVISED, by=at(TODAY)).version == own.version + 1
    carried = state(activist, TODAY)
    assert "trade" in carried.definition.fields and carried.next_steps[0].code == "proposed"
