"""Each next step, and its deadline, is with its owner and with nobody else."""

import re
from datetime import date
from html import unescape

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.core.actions import Note, last_entry_number, note, run_action
from taizhang.domain.access.roles import Role
from taizhang.domain.duties.models import Duty
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.placements import merge_organizations, move_organization
from taizhang.domain.orgs.actions.waiting import follow_waiting_work
from taizhang.domain.orgs.names import placement
from taizhang.domain.registers.actions.entries import EntryInput, change_entry, remove_entry
from taizhang.domain.registers.actions.log_reviews import return_log_row
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from taizhang.domain.registers.actions.recording import StepInput, begin_entry
from taizhang.domain.registers.actions.steps import return_step, take_step
from taizhang.domain.registers.actions.upkeep import follow_all_turns
from taizhang.domain.registers.calculation import load_states
from taizhang.domain.registers.models import Rollover, Turn
from taizhang.domain.registers.owners import describe_turns
from tests.domain.registers.offices import acting
from tests.support.factories import access, committees, learning, orgs
from tests.support.factories.duties import seal
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import browser_of, read_to_do, seen_lately

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

WELLS = """\
register: wells
version: 1
title: {zh: 机井管护}
basis: {document: 机井管护办法}
valid: {from: 2018-01-01, to: 2019-12-31}
of: organization
kept_by: [branch, street]
key: name
fields:
  name: {type: text, required: true, label: {zh: 井名}}
"""
STEPS = """\
  helper: {type: organization, label: {zh: 帮扶单位}, party: {steps: [checked]}}
steps:
  found: {label: {zh: 报修}}
  repaired: {label: {zh: 修复}, within: {after: found, days: 15}}
  checked: {label: {zh: 验收}, filled_by: above, within: {after: repaired, days: 15}}
  revisited: {label: {zh: 回访}, earliest: {after: checked, months: 3}, closes: true}
"""
VISITS = """\
logs:
  visits: {label: {zh: 巡查}, add_label: {zh: 登记巡查}, review: true, fields: {words: {type: text, label: {zh: 情况}}}}
lights:
  red: [{if: days_since(visits) > 30, say: {zh: "已{days}天未巡查"}, with: {days: days_since(visits)}, do: visits}]
"""
READINGS = "logs: {readings: {label: {zh: 水位}, every: month, fields: {level: {type: decimal, label: {zh: 米}}}}}"


def read_tasks(account) -> dict[str, str]:
    """Read the words and the address of each line about wells."""
    items = re.findall(r'<li class="tz-item tz-task">(.*?)</li>', read_to_do(browser_of(account)), re.DOTALL)
    lines = {
        " ".join(re.sub("<[^>]+>", "", item).split()): re.search('<a [^>]*href="([^"]+)', item)[1] for item in items
    }
    return {words: unescape(address) for words, address in lines.items() if "井" in words}


def add_repaired(keeper, name="东井", text=WELLS + STEPS, month=5):
    well = entry(register(text=text), keeper, date(2018, month, 1), name=name)
    step_taken(well, "found", date(2018, month, 1))
    step_taken(well, "repaired", date(2018, month, 5))
    return well


def list_debtors():
    return [duty.organization for duty in Duty.objects.filter(standard=None).unfinished()]


def test_the_district_is_told_of_its_turn_and_the_street_is_not_charged(town):
    well = add_repaired(town.street)
    [line] = read_tasks(town.district_officer)
    assert line.startswith("东井 · 验收") and "逾期" in line and "五里堡街道" in line
    assert (read_tasks(town.street_officer), list_debtors()) == ({}, [town.district])
    assert "东井" not in browser_of(town.district_officer).get(f"/organizations/{town.street.code}/").text
    assert "验收" in describe_turns(load_states([well], DAY), DAY)[well.pk]
    remove_entry(entry=well, because="重复", by=SEED)
    assert not read_tasks(town.district_officer)


@pytest.mark.parametrize(
    ("filler", "owner"),
    [
        ("above", "street"),
        ("community", "community"),
        ("[district, street]", "street"),
        ("{post: district_office}", "district"),
        ("{post: secretary}", "first"),
    ],
)
def test_the_owner_is_the_nearest_organisation_that_fits(town, filler, owner):
    add_repaired(town.first, text=WELLS + STEPS.replace("above", filler))
    assert list_debtors() == [getattr(town, owner)]
    if owner == "first":
        assert (len(read_tasks(town.secretary)), len(read_tasks(town.recorder))) == (1, 0)


def test_turn_and_duty_follow_the_party_the_tree_and_a_new_version(town):
    def require_owner(organization):
        assert (Turn.objects.get().owner_id, list_debtors()) == (organization.pk, [organization])

    well = add_repaired(town.first)
    change_entry(entry=well, values={"helper": town.second.code}, by=SEED)
    require_owner(town.second)
    assert len(read_tasks(town.other_secretary)) == 1
    merge_organizations(organization=town.second, into=town.joint, on=DAY, because="调整", by=SEED)
    require_owner(town.joint)
    change_entry(entry=well, values={"helper": ""}, by=SEED)
    move_organization(organization=town.first, under=town.unit, on=DAY, because="调整", by=SEED)
    require_owner(town.unit)
    register(text=WELLS.replace("version: 1", "version: 2") + STEPS.replace("above", "district"))
    require_owner(town.district)


def test_nobody_is_overdue_before_the_matter_has_reached_them(town):
    well = entry(register(text=WELLS + STEPS.replace("after: repaired", "after: found")), town.first, name="东井")
    step_taken(well, "found", date(2018, 5, 1))
    assert list_debtors() == [town.first]
    step_taken(well, "repaired")
    assert (
        Duty.objects.get(standard=None, organization=town.street).due_on
        == Turn.objects.get().due_on
        == date(2018, 6, 7)
    )


def test_the_entry_of_a_merged_branch_asks_for_nothing(town):
    add_repaired(town.first)
    merge_organizations(organization=town.first, into=town.joint, on=DAY, because="调整", by=SEED)
    assert (read_tasks(town.street_officer), list_debtors()) == ({}, [])


def test_an_upgrade_gives_stored_entries_their_owners_and_leaves_locked_periods_alone(town):
    add_repaired(town.street, month=2)
    add_repaired(town.street, "西井")
    Turn.objects.all().delete()
    Duty.objects.filter(standard=None).update(organization=town.street)
    seal(placement(town.district, DAY))
    follow_all_turns(by=SEED)
    assert (len(read_tasks(town.district_officer)), list_debtors()) == (2, [town.street, town.district])


def test_a_step_is_listed_from_a_week_before_its_earliest_day_until_the_register_ends(town, settings):
    step_taken(add_repaired(town.street), "checked", date(2018, 5, 20))
    for settings.TODAY, count in ((date(2018, 8, 12), 0), (date(2018, 8, 13), 1), (date(2020, 1, 1), 0)):
        assert len(read_tasks(town.street_officer)) == count


def test_a_holiday_postpones_the_day_from_which_a_step_is_listed(town, settings):
    orgs.set_day(day=date(2018, 5, 8), is_workday=False, name="假日")
    steps = STEPS.replace("within: {after: repaired, days: 15}", "listed_from: {after: repaired, working_days: 3}")
    add_repaired(town.first, text=WELLS + steps)  # on Saturday, 5 May
    for settings.TODAY, count in ((date(2018, 5, 9), 0), (date(2018, 5, 10), 1)):
        assert len(read_tasks(town.street_officer)) == count


def test_many_entries_are_one_line_that_opens_them_and_a_hand_over_comes_first(town):
    wells = [add_repaired(town.first, f"{number}号井") for number in range(4)]
    own = entry(wells[0].register, town.street, name="西井")
    (shared, address), (single, _address) = read_tasks(town.street_officer).items()
    assert shared.startswith("机井管护 · 验收（4项）") and single.startswith("西井 · 报修")
    page = browser_of(town.street_officer).get(address).text
    assert [well for well in (*wells, own) if str(well.pk) in page] == wells


def test_a_returned_step_is_listed_once_with_its_reason_until_it_is_corrected(town):
    well = add_repaired(town.first)
    return_step(step=well.steps_taken.get(step="repaired"), because="仍不出水", by=acting(town.street_officer))
    [line] = read_tasks(town.secretary)
    assert "已退回：仍不出水" in line and not read_tasks(town.street_officer)
    Notice.objects.all().delete()
    assert list(read_tasks(town.secretary)) == [line]
    take_step(entry=well, step="repaired", on=DAY, by=acting(town.secretary, hour=11))
    assert (len(read_tasks(town.secretary)), len(read_tasks(town.street_officer))) == (0, 1)


def test_a_light_asks_for_its_action_when_time_has_passed_and_a_returned_row_stays(town, settings):
    well = entry(register(text=WELLS + VISITS.replace("review: true, ", "")), town.first, name="东井")
    add_log_rows(entry=well, log="visits", rows=[LogInput(DAY, {"words": "正常"})], by=SEED)
    register(text=WELLS.replace("version: 1", "version: 2") + VISITS)
    settings.TODAY = later = date(2018, 7, 10)
    assert not read_tasks(town.secretary)
    follow_waiting_work(by=acting(town.district_officer, later))
    [line] = read_tasks(town.secretary)
    assert line.startswith("东井 · 已40天未巡查") and "登记巡查" in line
    number = last_entry_number()
    follow_waiting_work(by=acting(town.district_officer, later))
    assert last_entry_number() == number
    [row] = add_log_rows(
        entry=well, log="visits", rows=[LogInput(later, {"words": "略"})], by=acting(town.secretary, later)
    )
    assert (len(read_tasks(town.secretary)), len(read_tasks(town.recorder))) == (0, 1)
    return_log_row(row=row, because="请写明情况", by=acting(town.recorder, later))
    [line] = read_tasks(town.secretary)
    assert "已退回：请写明情况" in line


def test_the_first_report_is_asked_for_but_none_of_an_entry_left_in_an_earlier_year(town, settings):
    well = entry(register(text=WELLS + READINGS), town.street, name="东井")
    assert list(read_tasks(town.street_officer).values()) == ["/registers/wells/logs/readings/?period=2018-M05"]
    add_log_rows(entry=well, log="readings", rows=[LogInput(DAY, {"level": 3})], by=SEED)
    assert not read_tasks(town.street_officer)
    settings.TODAY = date(2019, 1, 2)
    assert read_tasks(town.street_officer)
    Rollover.objects.create(register_code="wells", year=2018, outcome="restarted", last_on=DAY, at=SEED.at)
    follow_waiting_work(by=acting(town.district_officer, settings.TODAY))
    assert not read_tasks(town.street_officer)


def test_turns_follow_a_row_that_is_deleted_as_by_undoing_an_import(town):
    def undo():
        well.log_rows.all().delete()
        note(Note("imports.undo", None, SEED))

    well = entry(register(text=WELLS + READINGS), town.street, name="东井")
    add_log_rows(entry=well, log="readings", rows=[LogInput(DAY, {"level": 3})], by=SEED)
    run_action(undo)
    assert Turn.objects.get().starts_on == date(2018, 5, 29)


def test_a_step_that_a_module_schedules_is_left_to_its_line(town):
    committees.planned(town.district)
    course = learning.course(town.street)
    plain = entry(course.entry.register, town.street, **course.entry.values | {"name": "夜校"})
    step_taken(plain, "planned")
    assert Turn.objects.get().entry == plain


def test_a_sealed_entry_is_listed_by_its_number_and_only_for_users_who_may_open_it(town):
    entry(register(text=f"{WELLS}{STEPS}sensitive: true"), town.first, name="东井")
    [line] = read_tasks(town.secretary)
    assert line.startswith("机井管护 2018-0001 · 报修") and "东井" not in line
    assert not read_tasks(town.recorder)


@pytest.mark.uncached
def test_the_list_runs_no_further_query_for_each_register(town):
    browser = seen_lately(browser_of(town.street_officer))
    counts = []
    for code in ("wells", "ponds", "pumps"):
        entry(
            register(text=WELLS.replace("wells", code).replace("管护}", f"{code}}}") + STEPS), town.street, name="东井"
        )
        with CaptureQueriesContext(connection) as queries:
            assert read_to_do(browser).count('">东井 · 报修</a>') == len(counts) + 1
        counts.append(len(queries))
    assert counts[2] <= counts[1]


def test_a_turn_that_nobody_at_its_owner_can_take_goes_to_somebody_who_can(town):
    wells = register(text=WELLS + STEPS.replace("修复},", "修复}, review: true,"))
    clerk = acting(town.street_officer)
    given = EntryInput(orgs.branch(town.community), {"name": "东井"})
    well = begin_entry(register=wells, entry=given, steps=[StepInput("found", DAY)], by=clerk)
    assert (len(read_tasks(town.street_officer)), len(read_tasks(town.district_officer))) == (1, 0)

    take_step(entry=well, step="repaired", on=DAY, by=clerk)
    assert (len(read_tasks(town.street_officer)), len(read_tasks(town.district_officer))) == (0, 1)

    colleague = access.account(orgs.person(town.first))
    access.grant(colleague, Role.OFFICE, town.street)
    assert (len(read_tasks(colleague)), len(read_tasks(town.district_officer))) == (1, 0)
