"""The rules of the registers that ship: allotted once, to the cent, in time, and by the right office."""

from datetime import date
from decimal import Decimal

import pytest

from taizhang.core.doubts import collect_doubts
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.registers.actions.entries import change_entry
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from taizhang.domain.registers.actions.steps import take_step
from taizhang.domain.registers.closures import find_basis
from taizhang.domain.registers.lights import list_alerts
from taizhang.domain.registers.measures import measure_register
from taizhang.domain.registers.models import Entry
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import Refused
from tests.domain.refusals import refused
from tests.domain.registers.helpers import UMBRELLAS, at, grade, state
from tests.support.factories.orgs import DAY, SEED, branch, district, organization, person, street
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import actor

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def say(found: Entry, on: date = DAY) -> list[tuple[str, str, str]]:
    return [(alert.colour, alert.sentence.zh, alert.action) for alert in list_alerts(state(found, on))]


def count(code: str, *names: str) -> list:
    values = measure_register(code, DAY).values
    return [values[name] for name in names]


def test_a_vacated_apartment_is_free_and_is_let_again_without_being_built_again():
    lease = {"tenant": "孟书瑶", "unit": "区医院", "let_until": "2018-06-09"}
    flat = entry(register("talent-apartments"), district(), name="1号楼0101", **lease)
    step_taken(flat, "built")
    step_taken(flat, "allotted")
    assert say(flat) == [("yellow", "租期还剩9天；续租的请修改租期截止日，不续租的请登记退出", "returned")]
    assert say(flat, date(2018, 6, 10)) == [
        ("red", "租期已过1天；续租的请修改租期截止日，不续租的请登记退出", "returned")
    ]
    flat = change_entry(entry=flat, values={"let_until": "2018-01-30"}, by=SEED)
    assert say(flat) == [("red", "租期截止日早于入住日期，请核对并更正", "")]
    with pytest.raises(Refused, match="Possible now: Returned"):
        step_taken(flat, "allotted")
    step_taken(flat, "returned")
    assert (count("talent-apartments", "apartments", "free", "let"), say(flat)) == ([1, 1, 0], [])
    with pytest.raises(Refused, match="already in this register"):
        entry(flat.register, flat.organization, name="1号楼0101")
    assert [step.code for step in state(flat).next_steps] == ["allotted", "retired"]
    step_taken(flat, "retired")
    assert count("talent-apartments", "apartments", "free", "let") == [1, 0, 0]


def test_a_unit_with_two_partnerships_counts_once(cast):
    pairings = register("pairings")
    for name in ("四点半课堂", "楼院整治"):
        pairing = entry(pairings, cast.unit, name=name, with_whom="汇金社区")
        step_taken(pairing, "paired")
    step_taken(pairing, "ended")
    assert count("pairings", "units", "communities", "running") == [1, 1, 1]


def test_an_applicant_cannot_decide_on_its_own_exemption(cast):
    case = entry(register("error-tolerance"), cast.street, name="先行施工", facts="手续已补办", result="exempt")
    for step in ("applied", "evidence", "panel"):
        step_taken(case, step)
    with refused("registers.filler"):
        take_step(entry=case, step="decided", on=DAY, by=actor(cast.street_officer, SEED.at))
    assert not take_step(entry=case, step="decided", on=DAY, by=actor(cast.district_officer, SEED.at)).confirmed


def test_a_commitment_is_yellow_while_its_last_follow_up_finds_it_behind():
    values = {"name": "摸排党员", "secretary": "周建华", "talked_on": "2018-05-02", "due_on": "2018-08-30"}
    commitment = entry(register("secretary-talks"), street(), date(2018, 5, 2), **values)
    rows = [LogInput(date(2018, 5, 14), {"result": "behind"}), LogInput(DAY, {"result": "under_way"})]
    add_log_rows(entry=commitment, log="follow_ups", rows=rows, by=SEED)
    assert [state(commitment, row.on).light for row in rows] == ["yellow", "green"]


def test_the_fund_book_balances_to_the_cent_and_the_cap_holds():
    found = register("building-sites")
    place = street()
    odd = entry(found, place, name="甲", kind="community", grade="B", audited="1000001.01", payee="甲")
    large = entry(found, place, name="乙", kind="non_public", grade="A", audited=900_000, payee="乙")
    for centre in (odd, large):
        grade(centre)
    assert [state(centre).value("subsidy") for centre in (odd, large)] == [Decimal("600000.61"), 500_000]
    paid = [LogInput(DAY, {"amount": amount}) for amount in ("300000.30", "300000.31")]
    add_log_rows(entry=odd, log="payments", rows=paid, by=SEED)
    book = measure_register("building-sites", DAY).values
    assert (book["due"], book["paid"], book["unpaid"]) == (Decimal("1100000.61"), Decimal("600000.61"), 500_000)
    with pytest.raises(Refused, match="payments never exceed"):
        add_log_rows(entry=odd, log="payments", rows=[LogInput(DAY, {"amount": "0.01"})], by=SEED)
    assert step_taken(odd, "subsidised").confirmed
    with pytest.raises(Refused, match="not possible yet"):
        step_taken(large, "subsidised")


def test_the_street_checks_a_centre_and_the_district_grades_it():
    centre = entry(register("building-sites"), organization(Kind.COMMUNITY, street()), name="甲", kind="community")
    change_entry(entry=centre, values={"self_grade": "A", "street_grade": "A", "grade": "A", "audited": 1}, by=SEED)
    for step in ("planned", "built", "in_use", "self_graded"):
        step_taken(centre, step)
    step_taken(centre, "checked")
    assert Submission.objects.get().reviewer.placements.get().kind == Kind.STREET


@pytest.mark.parametrize(
    ("starts_on", "light"), [("2018-05-01", "green"), ("2018-04-30", "yellow"), ("2018-03-01", "red")]
)
def test_a_project_that_has_not_started_changes_its_light_after_a_month_and_after_three(starts_on, light):
    late = entry(name="甲", tier="district", starts_on=starts_on)
    add_log_rows(entry=late, log="progress", rows=[LogInput(DAY, {"planned": 0, "actual": 0})], by=SEED)
    assert state(late).light == light
    change_entry(entry=late, values={"investment": 100}, by=SEED)
    for step in ("signed", "abandoned"):
        step_taken(late, step)
    assert state(late).light == "green"
    ahead = entry(name="乙", tier="district")
    add_log_rows(entry=ahead, log="progress", rows=[LogInput(DAY, {"planned": 100, "actual": 90})], by=SEED)
    assert state(ahead).light == "yellow"


def test_a_floating_member_is_recognised_as_a_person_and_called_twice_a_year():
    home = branch()
    away = person(home, name="李静")
    other = person(home, name="李静")
    found = register("floating-members")
    gone = entry(found, home, member=str(away.pk), where="上海市")
    assert (gone.name, gone.person) == ("李静", away)
    entry(found, home, member=str(other.pk))  # of the same name
    with pytest.raises(Refused, match="already in this register"):
        entry(found, home, member=str(away.pk))
    step_taken(gone, "left", date(2017, 10, 1))
    assert say(gone) == [("red", "已242天未联系", "contacts")]
    add_log_rows(entry=gone, log="contacts", rows=[LogInput(date(2018, 2, 1), {"words": "平安"})], by=SEED)
    assert [state(gone, on).light for on in (DAY, date(2018, 7, 10), date(2018, 8, 10))] == ["green", "yellow", "red"]


def test_a_transfer_ends_with_a_receipt_or_a_refusal_but_not_before_the_letter():
    home = branch()
    letter = entry(register("transfers"), home, name="1号", member=str(person(home).pk), to="外区支部")
    assert [each.code for each in state(letter).next_steps] == ["letter"]
    step_taken(letter, "letter", date(2018, 5, 10))
    assert [each.code for each in state(letter).next_steps] == ["received", "refused", "expired", "withdrawn"]
    with pytest.raises(Refused, match="possible from May 10, 2018"):
        take_step(entry=letter, step="refused", on=date(2018, 5, 9), by=at(DAY))
    step_taken(letter, "refused", date(2018, 5, 20))
    assert state(letter).next_steps == []


def test_a_known_fact_is_shown_and_never_asked():
    text = UMBRELLAS.replace(
        "  worth: {type: money,",
        "  members: {type: whole, known: members, label: {zh: 党员数}}\n  worth: {type: money,",
    )
    home = street()
    found = entry(register(text=text), home, name="黑伞")
    assert state(found).value("members") == 0
    assert "members" not in found.register.definition.typed_fields
    with pytest.raises(Refused, match="no field “members”"):
        entry(found.register, home, name="伞", members=3)
    assert Entry.objects.count() == 1


def test_a_running_course_adds_its_attendances_and_is_not_yet_held():
    course = entry(register("trainings"), street(), name="书记轮训", kind="rotation")
    add_log_rows(entry=course, log="sessions", rows=[LogInput(DAY, {"people": 80})], by=SEED)
    counts = measure_register("trainings", DAY).values
    assert (counts["rotations"], counts["rotation_people"]) == (0, 80)


def test_the_start_of_a_project_locks_no_optional_field():
    definition = register("investment-projects").definition
    assert find_basis(definition, definition.steps["started"]) == {"tier", "investment"}


def test_a_first_report_has_time_and_is_compared_with_its_plan_and_not_with_the_row_that_it_replaces():
    project = entry(name="甲", tier="district", kind="industry", investment=90_000_000)
    step_taken(project, "signed")
    assert [state(project, on).light for on in (DAY, date(2018, 7, 16))] == ["green", "yellow"]
    for actual, expected in ((400, ["registers.magnitude"]), (4_800_000, [])):
        row = LogInput(DAY, {"planned": 5_000_000, "actual": actual})
        with collect_doubts() as doubts:
            add_log_rows(entry=project, log="progress", rows=[row], by=SEED)
        assert [doubt.code for doubt in doubts] == expected
