"""A step takes its day, attendance and vote from a meeting, and notices when the record changes."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from django.urls import reverse

from taizhang.core.safeguards.doubts import collect_doubts
from taizhang.domain.access.roles import Permission
from taizhang.domain.notices.models import Notice
from taizhang.domain.records.actions.doubts import DoubtAnswer
from taizhang.domain.records.actions.records import revise_record, submit_record, withdraw_record
from taizhang.domain.records.actions.reviews import approve_records, recall_record, send_back_record
from taizhang.domain.records.entries.entry import BallotEntry, RecordEntry
from taizhang.domain.registers.actions.steps.meetings import correct_meeting
from taizhang.domain.registers.actions.steps.occasions import find_meeting_doubts
from taizhang.domain.registers.actions.steps.steps import confirm_step, return_step, take_step
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.definitions.reader.files import parse_definition
from taizhang.domain.registers.steps.meetings.changes import load_meetings
from taizhang.domain.registers.steps.meetings.choices import Occasion, RecordChoice
from taizhang.domain.registers.steps.meetings.facts import MeetingCount, find_failure, read_count
from taizhang.kernel.errors import Refused
from tests.domain.refusals import refused as refused_with
from tests.domain.registers.offices import acting, standing
from tests.everywhere.refusals.speech import refused_in_chinese
from tests.support.factories.inspections import untrue_finding
from tests.support.factories.orgs import DAY
from tests.support.factories.register_examples.step_meetings import MATTERS, proposed_matter
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once
from tests.web.api.programs import new, problem, program_of
from tests.web.registers.helpers import at, said
from tests.web.registers.lookup_helpers import select
from tests.web.registers.papers_helpers import download

pytestmark = pytest.mark.slow
HELD = date(2018, 5, 10)
ROAD = "实施村道硬化"
SOURCE = "reviewed-meeting-source"
VOTERS = 9  # of the first branch


class Village:
    """A matter, and a general meeting that rejected another one and then agreed to it."""

    def __init__(self, town):
        self.matter = proposed_matter(town.first).entry
        self.secretary = acting(town.secretary)
        self.officer = acting(town.street_officer)
        ballots = (BallotEntry(question="出租鱼塘", yes=2, no=7), BallotEntry(question=ROAD, yes=VOTERS))
        self.typed = RecordEntry(
            organization_id=town.first.pk, institutions=("L01",), title="五月党员大会", held_on=HELD, ballots=ballots
        )
        self.record = submit_record(entry=self.typed, by=self.secretary)

    def choose(self, question=ROAD):
        return RecordChoice(self.record.pk, self.record.ballots.get(question=question).pk)

    def review(self, question=ROAD):
        return take_step(entry=self.matter, step="reviewed", on=Occasion(DAY, self.choose(question)), by=self.secretary)

    def revise(self, yes=VOTERS, question=ROAD, **changes):
        ballots = (BallotEntry(question=question, yes=yes, no=VOTERS - yes),)
        revise_record(entry=replace(self.typed, ballots=ballots, **changes), by=self.secretary)

    def read(self):
        step = standing(self.matter, "reviewed")
        return step.on, step.meeting.yes, step.confirmed

    def find_change(self):
        is_told = Notice.objects.filter(kind="meeting-changed", person=self.secretary.person_id).exists()
        return load_meetings(load_states([self.matter], DAY), DAY)[standing(self.matter, "reviewed").pk].change, is_told


@pytest.fixture
@built_once
def village(town) -> Village:
    return Village(town)


def test_villagers_are_counted_against_the_shares_of_their_step():
    rule = parse_definition(MATTERS.encode(), "matters").steps["resolved"].meeting

    def judge(**numbers):
        try:
            failure = find_failure(rule, read_count(rule, MeetingCount(expected=30, **numbers), DAY))
        except Refused as refusal:
            return refusal.code
        return failure and failure.code

    assert judge(present=20, yes=11, no=9) is None
    assert judge(present=20, yes=10, no=10, written_yes=3) == "registers.meeting.failed"
    assert judge(present=19, yes=19) == "registers.meeting.quorum"
    assert judge(present=20, yes=19) == "quorum.votes_do_not_add_up"
    assert judge(present=31, yes=31) == judge(yes=20) == "registers.meeting.attendance"


def test_the_form_proposes_the_vote_on_the_matter_and_refuses_one_that_failed(town, village):
    secretary = browser_of(town.secretary)
    key = village.matter.pk
    assert f'value="{village.choose().ballot_id}" checked' in said(secretary.get(at("entry", key)))
    failed = {"step": "reviewed", SOURCE: village.choose("出租鱼塘").ballot_id}
    assert "该项表决未通过" in said(secretary.post(at("steps", key), failed), 422)
    page = said(secretary.post(at("steps", key), {**failed, SOURCE: village.choose().ballot_id}, follow=True))
    assert f"/records/{village.record.pk}/" in page
    assert village.read() == (HELD, 9, False)
    assert "实到9人，赞成9票、反对0票、弃权0票。" in download(secretary, village.matter, "paper-resolution")


def test_a_confirmed_step_takes_over_a_corrected_record_only_through_its_office(town, village):
    taken = village.review()
    confirm_step(step=taken, by=village.officer)
    later = date(2018, 5, 11)
    village.revise(yes=5, held_on=later)
    secretary = browser_of(town.secretary)
    assert "本环节为9，会议记录现为5" in said(secretary.get(at("entry", village.matter.pk)))
    assert "会议记录作了修改" in download(secretary, village.matter, "paper-resolution")
    page = said(secretary.post(at("meeting", taken.pk), {SOURCE: village.choose().ballot_id}, follow=True))
    assert "赞成9票" in page and "赞成5票" in page
    return_step(step=village.matter.steps_taken.proposals().get(), because="请再核对", by=village.officer)
    assert village.read() == (HELD, 9, True)
    confirm_step(step=correct_meeting(step=taken, choice=village.choose(), by=village.secretary), by=village.officer)
    assert village.read() == (later, 5, True)
    assert village.find_change() == (None, False)


def test_a_false_record_supports_no_step(town, village):
    taken = village.review()
    approve_records(
        submission_ids=[village.record.submission_id], answer=DoubtAnswer("已电话核实。"), by=village.officer
    )
    finding = untrue_finding(town.street, village.record, village.officer)
    assert village.find_change() == ("false", True)
    office = browser_of(town.street_officer)
    address = reverse("registers:entry", args=[village.matter.pk])
    assert "tz-step-is-false" in office.get(address).text
    assert f'{address}">村级事项 · 村道硬化工程 · 审议' in office.get(f"/findings/{finding.pk}/").text
    with refused_with("records.false"):
        confirm_step(step=taken, by=village.officer)
    with refused_with("registers.meeting.unfit"):
        correct_meeting(step=taken, choice=village.choose(), by=village.secretary)


def test_the_keeper_is_told_as_long_as_the_record_does_not_support_the_step(village):
    taken = village.review()
    village.revise(place="村委会")
    assert village.find_change() == (None, False)
    send_back_record(submission_id=village.record.submission_id, because="请补签到表", by=village.officer)
    assert village.find_change() == ("returned", True)
    recall_record(submission_id=village.record.submission_id, by=village.officer)
    assert village.find_change() == (None, False)
    village.revise(question="另一件事")
    assert village.find_change() == ("unfit", True)
    withdraw_record(activity=village.record, because="重复", by=village.secretary)
    assert village.find_change() == ("withdrawn", True)
    with collect_doubts() as doubts:
        confirm_step(step=taken, by=village.officer)
    assert [doubt.code for doubt in doubts] == ["registers.meeting.changed"]


def test_a_matter_is_not_green_while_the_record_of_its_meeting_is_withdrawn(village, town):
    def read_light():
        [state] = load_states([village.matter], DAY)
        register = village.matter.register
        colours = [colour for colour in ("green", "yellow") if select(town.secretary, register, light=colour).rows]
        is_marked = "tz-step-is-false" in browser_of(town.secretary).get(at("entry", village.matter.pk)).text
        return state.light, colours, is_marked

    village.review()
    assert read_light() == ("green", ["green"], False)
    withdraw_record(activity=village.record, because="重复", by=village.secretary)
    assert read_light() == ("yellow", ["yellow"], True)
    submit_record(entry=village.typed, by=village.secretary)
    assert read_light() == ("green", ["green"], False)


def test_each_change_of_a_record_is_questioned_until_somebody_has_approved_the_step_after_it(village):
    def count_doubts():
        [state] = load_states([village.matter], DAY)
        return len(list(find_meeting_doubts(state, *state.steps)))

    taken = village.review()
    village.revise(yes=6)
    assert count_doubts() == 1
    confirm_step(step=taken, by=replace(village.officer, at=village.officer.at + timedelta(minutes=1)))
    assert count_doubts() == 0
    village.secretary = replace(village.secretary, at=village.secretary.at + timedelta(minutes=2))
    village.revise(yes=7)
    assert count_doubts() == 1


def test_a_returned_count_is_questioned_again_only_if_it_has_changed(village):
    for expected, codes in ((40, ["registers.meeting.voters"]), (40, []), (41, ["registers.meeting.voters"])):
        count = MeetingCount(expected=expected, present=40, yes=40)
        with collect_doubts() as doubts:
            taken = take_step(
                entry=village.matter, step="reviewed", on=Occasion(DAY, count), because="已补", by=village.secretary
            )
        assert [doubt.code for doubt in doubts] == codes
        return_step(step=taken, because="请补会议记录", by=village.officer)


def test_a_correction_must_fit_the_later_steps_and_waits_if_one_is_confirmed(village):
    proposed = standing(village.matter, "proposed")
    waiting = village.review()
    village.revise(yes=6)
    confirm_step(step=correct_meeting(step=waiting, choice=village.choose(), by=village.secretary), by=village.officer)
    assert village.read() == (HELD, 6, True)
    with refused_in_chinese("registers.day"):
        correct_meeting(step=proposed, choice=MeetingCount(), on=date(2018, 5, 11), by=village.secretary)
    proposal = correct_meeting(step=proposed, choice=RecordChoice(village.record.pk), by=village.secretary)
    assert standing(village.matter, "proposed") == proposed
    confirm_step(step=proposal, by=village.officer)
    assert standing(village.matter, "proposed").meeting.record_id == village.record.pk
    assert load_states([village.matter], HELD)[0].taken["proposed"].meeting.present == 5


def test_a_program_dates_a_step_and_names_a_record_of_its_organisation_later(town, village):
    program = program_of(town.reloaded("secretary"))
    address = f"registers/entries/{village.matter.pk}"
    program.post(f"{address}/steps", {"id": new(), "step": "reviewed", "on": "2018-05-10"})
    earlier, line = program.get(f"{address}/meetings").json()["steps"]
    assert [candidate["proposed"] for candidate in earlier["candidates"]] == [False]
    [meeting] = [{"record": one["record"], "ballot": one["ballot"]} for one in line["candidates"] if one["proposed"]]
    assert line["facts"] is None
    body = {"id": new(), "step": "reviewed", "meeting": meeting}
    narrow = program_of(town.reloaded("secretary"), Permission.REGISTERS_VIEW, Permission.REGISTERS_WRITE)
    assert narrow.get(f"{address}/meetings").json()["steps"][1]["candidates"] == []
    assert problem(narrow.post(f"{address}/meetings", body))[1] == "registers.meeting.unfit"
    assert program.post(f"{address}/meetings", body).json()["steps"][1]["facts"]["question"] == ROAD
    other = f"registers/entries/{proposed_matter(town.second).entry_id}/steps"
    refused = program_of(town.reloaded("street_officer")).post(other, {**body, "id": new(), "on": "2018-05-12"})
    assert problem(refused)[1] == "registers.meeting.unfit"
