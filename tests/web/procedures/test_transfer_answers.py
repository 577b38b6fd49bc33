"""The answers to a letter of transfer between two committees: undoing them, meeting them again, and missing them."""

from datetime import date

import pytest
from django.urls import reverse
from lxml import html

from taizhang.domain.access.roles import Role
from taizhang.domain.duties.models import Duty
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.models import Membership
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.procedures.transfers.actions.letters import accept_member, refuse_member
from taizhang.domain.registers.actions.entries.entries import change_entry
from taizhang.domain.registers.actions.steps.steps import undo_step
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.steps.sentences import describe_state
from taizhang.domain.reviews.models import Submission
from tests.domain.refusals import refused
from tests.domain.registers.offices import acting, standing
from tests.support.factories import access, orgs
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import actor, browser_of
from tests.web.registers.every_job_helpers import ROWS, User

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DONE = "/inbox/?view=done"
ISSUED, ACCEPTED, REFUSED = (date(2018, 5, day) for day in (2, 10, 20))


class Case:
    """A letter to a branch under another committee, with that branch's secretary and the committee's officer."""

    def __init__(self, town) -> None:
        self.town = town
        self.register = register("transfers")
        self.secretary, self.officer = (access.account(orgs.person(town.unit_branch)) for _each in range(2))
        access.grant(self.secretary, Role.SECRETARY, town.unit_branch)
        access.grant(self.officer, Role.OFFICE, town.unit)
        self.issue("1号", ISSUED)

    def issue(self, name, on, **values) -> None:
        values = {"member": str(self.town.member.person_id), "branch": self.town.unit_branch.code, **values}
        self.letter = entry(self.register, self.town.first, on, name=name, **values)
        step_taken(self.letter, "letter", on)
        self.page = reverse("registers:entry", args=[self.letter.pk])

    def accept(self, account, on=ACCEPTED) -> None:
        accept_member(entry=self.letter, on=ACCEPTED, by=acting(account, on))

    def refuse(self, account) -> None:
        refuse_member(entry=self.letter, because="档案材料不全", by=acting(account, REFUSED))

    def undoing(self, step) -> str:
        return reverse("registers:undoing", args=[standing(self.letter, step).pk])

    def read_state(self, on=DAY) -> dict:
        """Read everything that doing and undoing an answer must leave as it was."""
        [state] = load_states([self.letter], on)
        steps = [(taken.step, taken.on, taken.confirmed, taken.by_name) for taken in state.steps]
        duties = Duty.objects.filter(source_id__in=self.letter.deadlines.values("pk"))
        return {
            "steps": (steps, list(state.returned), describe_state(state).text),
            "turns": set(self.letter.turns.values_list("owner_id", "kind", "code", "due_on", "starts_on", "author_id")),
            "duties": list(duties.values_list("organization", "due_on", "waiver", "fulfilment")),
            "reviews": list(Submission.objects.waiting().values_list("reviewer", "submitted_by_name", "submitted_at")),
            "roster": list(Membership.objects.filter(person=self.town.member.person).values_list("pk", "ends_on")),
        }


@pytest.fixture
def case(town) -> Case:
    return Case(town)


def list_done(account) -> list[str]:
    return [line.text_content() for line in User(account).open(DONE).page.xpath("//main//li[contains(., '转接')]")]


def read_resubmissions(account, case) -> list[str]:
    """Read what a reviewer is told about an earlier return, on the entry's page and on the to-do page."""
    user = User(account)
    [row] = user.open("/inbox/").page.xpath(f"{ROWS}[contains(., '{case.town.member.person.name}')]")
    pages = [user.open(address).page for address in (case.page, row.xpath(".//a/@href")[0])]
    return ["".join(page.xpath("//*[@data-resubmitted]//text()")) for page in pages]


def test_undoing_the_committees_refusal_lets_the_branchs_acceptance_wait_again(case):
    case.accept(case.secretary)
    before = case.read_state()
    case.refuse(case.officer)
    past = [case.read_state(on)["steps"][0] for on in (ACCEPTED, REFUSED)]
    assert (len(list_done(case.officer)), list_done(case.secretary)) == (1, [])

    User(case.officer).open(DONE).send(case.undoing("refused"), {"because": "点错"})

    assert case.read_state() == before
    assert [case.read_state(on)["steps"][0] for on in (ACCEPTED, REFUSED)] == past
    assert (list_done(case.officer), len(list_done(case.secretary))) == ([], 1)
    assert not Notice.objects.filter(kind__in=("step-returned", "to-confirm")).exists()
    case.accept(case.officer, DAY)
    assert Membership.objects.on(ACCEPTED).get(person=case.town.member.person).organization == case.town.unit_branch


def test_an_acceptance_is_not_restored_for_another_member_nor_a_letter_for_one_who_has_left(case, town):
    case.accept(case.secretary)
    case.refuse(case.officer)
    change_entry(entry=case.letter, values={"member": str(town.recorder.person_id)}, because="选错了人", by=SEED)
    undo_step(step=standing(case.letter, "refused"), because="点错", by=acting(case.officer))
    assert case.read_state()["steps"][2] == "“收到回执”被退回，待教育局支部修改"

    refuse_member(entry=case.letter, because="本人未来报到", by=acting(case.secretary))
    end_membership(person=town.recorder.person, ground=Ending.MOVED_OUT, on=DAY, because="调离", by=SEED)
    with refused("registers.member-left"):
        undo_step(step=standing(case.letter, "refused"), because="点错", by=acting(case.secretary))


@pytest.mark.parametrize(
    ("role", "step"), [("secretary", "received"), ("secretary", "refused"), ("officer", "received")]
)
def test_who_answered_a_letter_undoes_that_and_it_waits_as_before(case, role, step):
    account = getattr(case, role)
    before = case.read_state()
    (case.accept if step == "received" else case.refuse)(account)
    assert case.undoing(step) in browser_of(account).get(DONE).text
    User(account).open(case.page).send(case.undoing(step), {"because": "点错"})
    assert case.read_state() == before and list_done(account) == []


def test_the_committee_reads_why_it_revoked_a_reception_that_comes_again(case):
    case.accept(case.secretary)
    assert read_resubmissions(case.officer, case) == ["", ""]
    assert case.undoing("received") not in browser_of(case.officer).get(case.page).text
    case.accept(case.officer, REFUSED)
    undo_step(step=standing(case.letter, "received"), because="接收日期有误", by=acting(case.officer, REFUSED, 11))
    accept_member(entry=case.letter, on=REFUSED, by=acting(case.secretary))
    for note in read_resubmissions(case.officer, case):
        assert "接收日期有误" in note and "5月10日 → 2018年5月20日" in note


def test_the_receivers_of_a_new_letter_read_why_they_refused_the_last_and_another_branch_does_not(case, town):
    case.refuse(case.secretary)
    case.issue("2号", DAY, dues_until="2018-05")
    for note in read_resubmissions(case.secretary, case):
        assert "档案材料不全" in note and "党费交至" in note
    accept_member(entry=case.letter, on=DAY, by=acting(case.secretary))
    assert all("档案材料不全" in note for note in read_resubmissions(case.officer, case))
    refuse_member(entry=case.letter, because="仍不齐全", by=acting(case.officer))
    case.issue("3号", DAY, branch=town.second.code)
    assert read_resubmissions(town.other_secretary, case) == ["", ""]


@pytest.mark.parametrize("route", ["procedures:receiving", "procedures:refusal", "registers:undoing"])
def test_a_refusal_at_the_address_of_a_step_names_who_came_first(case, route):
    case.accept(case.secretary)
    late, first = (case.secretary, case.officer) if route == "registers:undoing" else (case.officer, case.secretary)
    browser = browser_of(late)
    receipt = standing(case.letter, "received")
    seen = html.fromstring(browser.get(case.page).text).xpath("//main//input[@name='seen_until']/@value")[0]
    if first is case.officer:
        refuse_member(entry=case.letter, because="档案材料不全", by=actor(first))
    else:
        undo_step(step=receipt, because="点错", by=actor(first))
    form = {"seen_until": seen, "on": DAY, "because": "不妥"}
    answer = browser.post(reverse(route, args=[receipt.pk]), form, headers={"Referer": case.page}, follow=True)
    assert f"本次操作未保存。{first.person.name}于" in answer.text


def test_a_sender_who_withdraws_a_letter_that_was_refused_meanwhile_reads_who_refused_it(case, town):
    browser = browser_of(town.secretary)
    seen = html.fromstring(browser.get(case.page).text).xpath("//main//input[@name='seen_until']/@value")[0]
    case.refuse(case.secretary)
    form = {"seen_until": seen, "step": "withdrawn", "withdrawn-on": DAY, "withdrawn-note": "本人不再转出"}
    answer = browser.post(f"{case.page}steps/", form, headers={"Referer": case.page}, follow=True)
    assert f"本次操作未保存。{case.secretary.person.name}于" in answer.text and "本人不再转出" in answer.text
