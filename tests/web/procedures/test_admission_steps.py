"""An admission passes between a branch and its office, with the recorded meetings and the rules of both editions."""

from datetime import date
from functools import partial
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.conf import settings as django_settings
from lxml import html

from taizhang.core.safeguards.doubts import collect_doubts
from taizhang.domain.access.roles import Role
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.groups import create_group
from taizhang.domain.orgs.actions.memberships import transfer_member
from taizhang.domain.orgs.kinds import Kind, PostKind
from taizhang.domain.orgs.models import Membership, Person, Post
from taizhang.domain.registers.actions.entries.entries import EntryInput, change_entry
from taizhang.domain.registers.actions.steps.days import correct_step_day
from taizhang.domain.registers.actions.steps.steps import confirm_step, take_step, undo_step
from taizhang.domain.registers.actions.steps.takeover import EntryHistory, take_over_entries
from taizhang.domain.registers.calculation.step_order import find_steps_ahead
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.steps.meetings.choices import (
    Occasion,
    find_records,
    list_candidates,
    propose_candidate,
)
from taizhang.domain.registers.steps.meetings.facts import MeetingCount
from taizhang.domain.registers.versions.supplied import find_supplied
from taizhang.kernel.errors import Refused
from taizhang.modules.dues.actions.payments import withdraw_payment
from taizhang.web.registers.entries.step_lines import list_stages
from tests.domain.refusals import refused
from tests.domain.registers.helpers import state
from tests.domain.registers.offices import acting, standing
from tests.support.factories import access, orgs
from tests.support.factories.modules import dues
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.registers import entry, register
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once
from tests.web.api.programs import new, program_of
from tests.web.procedures.admission_helpers import CODE, hold_meeting, publish
from tests.web.registers.every_job_helpers import User
from tests.web.registers.every_job_helpers import only_register_lines as only_register_lines
from tests.web.registers.helpers import at
from tests.web.registers.papers_helpers import download

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
NAME = "王小禾"
PLACE = "支部档案柜"
MAY = date(2018, 5, 2)
YEAR = 2026  # in which a journey under the revised rules begins


def describe_applicant(town):
    mentors = [town.member.person.name, town.recorder.person.name]
    return {"name": NAME, "born_on": "1990-04-01", "contacts": mentors, "sponsors": mentors}


def build_case(town, until, published=None):
    """Build a case that took all steps up to one on the same day."""
    published = published or publish()
    order = published.definition.order
    steps = dict.fromkeys(order[: order.index(until) + 1], MAY)
    history = EntryHistory(EntryInput(town.first, describe_applicant(town)), steps)
    return take_over_entries(register=published, entries=[history], by=SEED)[0]


@pytest.fixture
@built_once
def case(town):
    """A case that waits for the approval of its admission."""
    return build_case(town, "interviewed")


class Journey:
    """One applicant, each of whose steps is recorded on the page by the organisation whose turn it is."""

    def __init__(self, town) -> None:
        self.town = town
        self.branch = User(town.secretary)
        self.office = User(town.street_officer)
        self.organizations = {self.branch: town.first, self.office: town.street}
        self.forms = 0

    def list_turns(self):
        return dict(self.entry.turns.values_list("code", "owner_id"))

    def move_to(self, years, month, day):
        django_settings.TODAY = date(YEAR + years, month, day)
        return django_settings.TODAY

    def record(self, user, first, *following, together=False, **values):
        """Send the form of a step, with today as the day of some further steps; `together` with a recorded meeting."""
        days = {f"{code}-on": django_settings.TODAY for code in following}
        assert self.list_turns()[first] == self.organizations[user].pk
        page = user.open(at("entry", self.entry.pk)).page
        if following or together:
            page = user.open(page.xpath("//a[starts-with(., '一并登记')]/@href")[0]).page
        assert not page.xpath("//input[@name='words'][not(ancestor::*[@hidden])]")  # The application named the place.
        user.send(at("steps", self.entry.pk), days | values, first)
        self.forms += user is not self.office

    def become_activist(self):
        publish(self.move_to(0, 6, 1))
        values = {"name": NAME, "id_number": "11010519491231002X", "applied-words": PLACE}
        self.branch.open(at("new", CODE)).send(self.branch.address, values)
        self.forms += 1
        self.entry = Entry.objects.get()
        self.move_to(0, 6, 20)
        self.record(self.branch, "talked")
        hold_meeting(self.town, "L02", self.move_to(0, 12, 10), topics=(f"确定{NAME}为入党积极分子",))
        mentors = "、".join(describe_applicant(self.town)["contacts"])
        self.record(self.branch, "chosen", "reported", "contacts_named", contacts=mentors)
        assert not self.branch.list_tasks("#step-")
        text = self.branch.open(at("entry", self.entry.pk)).page.text_content()
        assert f"{YEAR + 1}年12月10日起可以办理。依据：《中国共产党发展党员工作细则》第13条。" in text

    def become_candidate(self):
        day = self.move_to(1, 12, 15)
        hold_meeting(self.town, "L02", day, topics=(f"讨论发展对象人选{NAME}",))
        self.record(self.branch, "trained", together=True, on=day)
        self.record(self.office, "candidate_reported")
        self.record(self.branch, "posted")
        self.move_to(2, 2, 20)
        self.record(self.branch, "candidate", "sponsors_named", "vetted")
        assert standing(self.entry, "vetted").note == ""
        assert "已确定入党介绍人；" in self.branch.open(self.branch.address).page.text_content()
        assert not self.branch.page.xpath("//*[@name='vetted-papers'] | //textarea[@name='vetted-words']")
        assert not self.branch.page.xpath("//textarea[@name='reports-words']")
        self.record(self.office, "schooled")

    def become_probationer(self):
        hold_meeting(self.town, "L02", self.move_to(2, 4, 27), topics=(f"审查发展对象{NAME}",))
        self.record(self.branch, "examined")
        day = self.move_to(2, 5, 8)
        self.record(self.office, "pre_examined")
        hold_meeting(self.town, "L01", self.move_to(2, 5, 16), "接收李四为预备党员", f"接收{NAME}为预备党员")
        self.record(self.branch, "form_filled", on=day, form_number="0000123")
        assert "admitted" not in state(self.entry, django_settings.TODAY).taken  # Its meeting was not in sight.
        self.record(self.branch, "admitted")
        day = self.move_to(2, 6, 12)
        with pytest.raises(Refused, match="Considered by the general branch"):
            take_step(entry=self.entry, step="approved", on=day, by=acting(self.town.street_officer, day))
        self.record(self.branch, "deliberated")
        assert "街道派人谈话" in self.office.open(at("entries", CODE)).page.text_content()
        both = at("entry", self.entry.pk) + "?step=interviewed&with=following"
        assert "会议记录尚待审核" in self.office.open(both).page.text_content()
        self.record(self.office, "interviewed", "approved")
        group = create_group(organization=self.town.first, name="青年党小组", starts_on=DAY, by=SEED)
        self.move_to(2, 7, 1)
        self.record(self.branch, "placed", "sworn", party_group=group.name)
        assert Membership.objects.get(person__name=NAME).group == group
        self.record(self.office, "filed", on=day)
        assert not self.branch.list_tasks("#step-")

    def move_and_become_member(self):
        day = self.move_to(2, 10, 8)
        by = acting(self.town.street_officer, day)
        transfer_member(person=Person.objects.get(name=NAME), to=self.town.second, on=day, because="迁居", by=by)
        receiver = User(self.town.other_secretary)
        self.organizations[receiver] = self.town.second
        self.move_to(3, 5, 6)
        self.record(receiver, "observed", "asked")
        self.record(receiver, "reviewed")
        assert "指定接续负责教育考察的党员" in receiver.open(receiver.address).page.text_content()
        assert receiver.page.xpath("//a[@href='/records/new/?institution=L01']")
        self.move_to(3, 5, 28)
        numbers = {f"confirmed-meeting-{name}": 5 for name in ("expected", "present", "yes")}
        self.record(receiver, "confirmed", **numbers)
        self.record(self.office, "confirmation_approved", "archived")


def test_the_branches_take_an_applicant_to_full_membership_in_few_forms(town, settings):
    settings.TODAY = DAY
    journey = Journey(town)
    journey.become_activist()
    journey.become_candidate()
    journey.become_probationer()
    journey.move_and_become_member()
    finished = state(journey.entry, settings.TODAY)
    member = Person.objects.get(name=NAME)
    assert (finished.closed, journey.forms) == (True, 14)
    assert (member.joined_on, member.confirmed_on) == (date(YEAR + 2, 5, 16), date(YEAR + 3, 5, 16))
    assert finished.taken["admitted"].meeting.question == f"接收{NAME}为预备党员"
    assert len({taken.meeting.record_id for taken in finished.steps if taken.meeting} - {None}) == 4


def test_a_program_of_the_branch_still_posts_every_step_with_only_its_day(town):
    published = publish()
    branch = program_of(town.reloaded("secretary"))
    office = program_of(town.reloaded("street_officer"))
    case = entry(published, town.first, **describe_applicant(town))
    days = {"applied": "2016-05-31", "trained": "2017-05-31", "confirmed": "2018-05-31"}
    day = ""
    for step in (step for step in published.definition.steps.values() if not step.between):
        day = days.get(step.code, day)
        program = office if step.code == "pre_examined" else branch
        body = {"id": new(), "step": step.code, "on": day, "note": PLACE}
        assert program.post(f"registers/entries/{case.pk}/steps", body).status_code == 200, step.code
        taken = standing(case, step.code)
        assert taken.confirmed is (program is office or not step.review)
        if step.review:
            assert office.decide(f"registers/steps/{taken.pk}/confirmation", {"id": new()}).status_code == 200
    assert Person.objects.get(name=NAME).confirmed_on == DAY
    assert standing(case, "vetted").note == PLACE
    paper = browser_of(town.secretary).get(at("document", case.pk), {"download": "paper-record"})
    assert ZipFile(BytesIO(paper.getvalue())).read("word/document.xml").decode().count(PLACE) == 1


def test_the_office_is_told_of_a_step_recorded_on_its_behalf_and_returns_it_and_the_one_before(town):
    case = build_case(town, "deliberated")
    address = at("entry", case.pk)
    assert not User(town.secretary).open(address).page.xpath("//input[@name='step'][@value='interviewed']")
    taken = take_step(entry=case, step="interviewed", on=DAY, by=acting(town.secretary))
    assert Notice.objects.filter(person=town.street_officer.person_id, about_id=taken.pk).exists()
    office = User(town.street_officer).open(address)
    printed = download(browser_of(town.street_officer), case)
    for words in ("支部代录", "未登记会议情况"):
        assert words in office.page.text_content() and words in printed
    office.send(at("return", taken.pk), {"because": "尚未谈话"})
    take_step(entry=case, step="interviewed", on=DAY, by=acting(town.street_officer))
    office.open(address).send(at("return", standing(case, "deliberated").pk), {"because": "意见缺少签名"})
    assert state(case).next_steps[0].code == "deliberated"


def test_only_an_office_approves_at_once_and_it_corrects_its_mistake_alone(town, case):
    below, colleague = (access.account(orgs.person(town.unit_branch)) for _each in range(2))
    access.grant(below, Role.SECRETARY, town.community)
    access.grant(colleague, Role.OFFICE, town.street)
    for account, counts in ((below, False), (town.street_officer, True)):
        taken = take_step(entry=case, step="approved", on=DAY, by=acting(account))
        assert Membership.objects.filter(person__name=NAME).exists() is counts
        undo_step(step=taken, because="填错", by=acting(account))
        assert not Membership.objects.filter(person__name=NAME).exists()

    # An approval that two people gave is also revoked by two.
    taken = take_step(entry=case, step="approved", on=DAY, by=acting(town.secretary))
    confirm_step(step=taken, by=acting(town.street_officer))
    proposal = undo_step(step=standing(case, "approved"), because="填错", by=acting(colleague))
    assert Membership.objects.filter(person__name=NAME).exists()
    office = program_of(town.reloaded("street_officer"))
    assert office.decide(f"registers/steps/{proposal.pk}/confirmation", {"id": new()}).status_code == 200
    assert not Membership.objects.filter(person__name=NAME).exists()


def test_an_admission_is_not_undone_while_the_probationer_has_paid_dues(town, case):
    office = acting(town.street_officer)
    taken = take_step(entry=case, step="approved", on=DAY, by=office)
    payment = dues.overpayment(Membership.objects.get(person__name=NAME).person, town.first)
    with refused("dues.payer-admitted"):
        undo_step(step=taken, because="填错", by=office)
    withdraw_payment(payment=payment, by=SEED)
    undo_step(step=taken, because="填错", by=office)
    assert not Membership.objects.filter(person__name=NAME).exists()


def test_mentors_are_full_members_on_the_day_and_observe_the_activist_for_a_year(town):
    earlier = register(text=find_supplied(DAY)[CODE].text.replace("among: {standing: formal}, ", ""))
    case = build_case(town, "reported", earlier)
    Person.objects.filter(pk=town.member.person_id).update(confirmed_on=DAY)
    with pytest.raises(Refused, match="not a full member on May 2"):
        take_step(entry=case, step="contacts_named", on=MAY, by=SEED)
    taken = take_step(entry=case, step="contacts_named", on=DAY, by=SEED)
    with pytest.raises(Refused, match="not a full member on May 2"):
        correct_step_day(step=taken, on=MAY, by=SEED)

    # Each refusal of a later step names the first possible day and the article.
    too_early = date(2018, 5, 1)
    for step, on, code, article in (
        ("trained", DAY, "early", 13),
        ("trained", too_early, "day", 9),
        ("candidate", DAY, "step", 13),
    ):
        with refused(f"registers.{code}") as refusal:
            take_step(entry=case, step=step, on=on, by=SEED)
        assert refusal.match(rf"May 2, 2019.*Art\. {article}")


def test_an_order_that_is_only_customary_is_questioned_and_the_overtaken_step_stays_owed(town):
    case = build_case(town, "sponsors_named")
    office = User(town.street_officer).open(at("entry", case.pk))
    assert office.page.xpath("//input[@name='step'][@value='schooled']")
    with collect_doubts() as doubts:
        take_step(entry=case, step="schooled", on=MAY, by=acting(town.street_officer))
        assert state(case).next_steps[0].code == "vetted"
        for step in ("examined", "pre_examined", "form_filled"):
            take_step(entry=case, step=step, on=DAY, by=acting(town.street_officer))
    assert [doubt.values["before"].zh for doubt in doubts] == ["进行政治审查"] * 4
    assert "Basis" not in str(doubts[0])
    with pytest.raises(Refused, match=r"Political review.*Art\. 16"):
        take_step(entry=case, step="admitted", on=DAY, words=PLACE, by=SEED)

    vetted = take_step(entry=case, step="vetted", on=DAY, words=PLACE, by=acting(town.secretary))
    admitted = state(case).next_steps[0]
    assert (admitted.code, state(case).due_on(admitted)) == ("admitted", None)  # The rules of 2014 set no deadline.
    candidacy = next(stage for stage in list_stages(state(case)) if stage.code == "candidacy")
    assert candidacy.done_on == DAY > MAY
    undo_step(step=vetted, because="填错", by=SEED)
    assert state(case).next_steps[0].code == "vetted"

    # Only a branch below a general branch or a village committee has its admissions considered there.
    direct = entry(case.register, orgs.organization(Kind.BRANCH, town.street), name="周青禾")
    for found, is_considered in ((case, True), (direct, False)):
        assert ("deliberated" in [step.code for step in find_steps_ahead(state(found))]) is is_considered


def test_the_assembly_stands_in_for_a_missing_committee_and_a_vote_on_somebody_else_is_questioned(town):
    case = build_case(town, "talked")
    entry(case.register, town.first, name=f"{NAME}苗")
    step = case.register.definition.steps["chosen"]
    hold_meeting(town, "L01", DAY, f"确定{NAME}苗为积极分子", f"确定{NAME}为积极分子")
    assert not find_records(state(case), step)
    Post.objects.filter(organization=town.first).exclude(kind=PostKind.SECRETARY).delete()
    other, own, _without_vote = candidates = list_candidates(state(case), step, find_records(state(case), step))
    assert propose_candidate(state(case), step, candidates) is own
    with collect_doubts() as doubts:
        take_step(entry=case, step="chosen", on=Occasion(DAY, other.choice), by=acting(town.secretary))
    assert [doubt.code for doubt in doubts] == ["registers.meeting.other"]


def test_the_roster_follows_a_corrected_or_undone_group(town, case):
    take_step(entry=case, step="approved", on=DAY, by=acting(town.street_officer))
    taken = take_step(entry=case, step="placed", on=DAY, by=SEED)
    with pytest.raises(Refused, match="has no Party group"):
        change_entry(entry=case, values={"party_group": "青年党小组"}, by=SEED)
    group = create_group(organization=town.first, name="青年党小组", starts_on=MAY, by=SEED)
    change_entry(entry=case, values={"party_group": group.name}, by=SEED)
    assert Membership.objects.get(person__name=NAME).group == group
    undo_step(step=taken, because="填错", by=SEED)
    assert Membership.objects.get(person__name=NAME).group is None
    with collect_doubts() as doubts:
        take_step(entry=change_entry(entry=case, values={"party_group": ""}, by=SEED), step="placed", on=DAY, by=SEED)
    assert "registers.no-group" in [doubt.code for doubt in doubts]


@pytest.mark.parametrize(("step", "values"), [("extended", {"extension": 6}), ("cancelled", {})])
def test_a_meeting_extends_or_cancels_the_probation(town, case, settings, step, values):
    take_step(entry=case, step="approved", on=DAY, by=acting(town.street_officer))
    settings.TODAY = date(2019, 5, 10)
    questions = {"extended": f"延长{NAME}的预备期", "cancelled": f"取消{NAME}的预备党员资格"}
    hold_meeting(town, "L01", settings.TODAY, *questions.values())
    User(town.secretary).open(at("entry", case.pk)).send(at("steps", case.pk), values, step)
    taken = standing(case, step)
    confirm_step(step=taken, by=acting(town.street_officer, settings.TODAY))
    assert taken.meeting.question == questions[step]
    assert Membership.objects.filter(person__name=NAME, ends_on=None).exists() is (step == "extended")


def test_a_later_deadline_turns_the_light_and_only_the_meeting_waits_for_the_observation(town, case, settings):
    take_step(entry=case, step="approved", on=MAY, by=acting(town.street_officer))
    settings.TODAY = day = date(2019, 7, 1)
    take = partial(take_step, entry=case, words=PLACE, by=acting(town.secretary, day))
    assert state(case, day).light == "red"
    take(step="placed", on=DAY)
    with pytest.raises(Refused, match=r"first possible day is May 2.*Art\. 30"):
        take(step="sworn", on=date(2018, 5, 1))
    take(step="sworn", on=DAY)
    take(step="asked", on=date(2019, 4, 20))
    with pytest.raises(Refused, match=r"Opinions heard.*Art\. 33"):
        take(step="confirmed", on=day)
    take(step="reviewed", on=date(2019, 4, 25))
    with pytest.raises(Refused, match="observation is recorded"):
        take(step="confirmed", on=day)
    take(step="observed", on=date(2019, 5, 1))
    with collect_doubts() as doubts:
        take(step="confirmed", on=Occasion(day, MeetingCount(expected=30, present=30, yes=30)))
    assert [doubt.code for doubt in doubts] == ["registers.meeting.voters"]
    sent = {"step": "confirmation_approved", "on": day, "confirmed_from": DAY}
    page = html.fromstring(browser_of(town.street_officer).post(at("steps", case.pk), sent).text)
    assert page.xpath("//input[@aria-invalid='true']/@name") == ["confirmed_from"]
