"""A branch is changed by request and reply: the change completes the entry, and undoing its step takes it back."""

from datetime import timedelta
from io import BytesIO
from unittest.mock import patch

import pytest
from django.urls import reverse
from django.utils.translation import gettext, override
from docx import Document

from taizhang.core.actor import system_actor
from taizhang.core.safeguards.doubts import listen_for_doubts
from taizhang.domain.access.models import Account, Grant
from taizhang.domain.cases.actions.support import offer_help
from taizhang.domain.cases.models import Case
from taizhang.domain.duties.actions.decisions import drop_duties
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.forms.models import Effort
from taizhang.domain.inspections.visits.models import Visit
from taizhang.domain.notices.actions.lapses import end_lapsed_grants
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.memberships import transfer_member
from taizhang.domain.orgs.actions.placements import close_organization, merge_organizations
from taizhang.domain.orgs.models import Group, Membership, Organization, Placement, Post
from taizhang.domain.orgs.tree import reorganizations
from taizhang.domain.orgs.tree.reorganizations import PeriodLock
from taizhang.domain.orgs.tree.successions import find_mergers
from taizhang.domain.procedures.branch_changes.actions import NewBranch, make_branch_change
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.records.models import GatheringPlan
from taizhang.domain.registers.actions.entries.entries import change_entry, remove_entries
from taizhang.domain.registers.actions.steps.days import correct_step_day
from taizhang.domain.registers.actions.steps.steps import take_step, undo_step
from taizhang.domain.registers.models import Entry
from taizhang.kernel.periods import Period
from taizhang.modules.learning.actions.courses import share_places
from taizhang.modules.learning.actions.invitations import answer_invitation, enrol_people, invite_people
from taizhang.modules.learning.models import Answer
from tests.domain.refusals import refused
from tests.support.factories import inspections, orgs, registers
from tests.support.factories.modules import learning
from tests.support.factories.orgs import DAY, SEED
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.web.api.programs import key_of, new, program_of
from tests.web.registers.every_job_helpers import ROWS, User
from tests.web.registers.every_job_helpers import only_register_lines as only_register_lines
from tests.web.registers.helpers import at

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CODE = "branch-changes"
REASON = "为便于就近开展组织生活，经支部委员会研究。"
NEW_NAME = "中共青槐苑支部委员会"
MEMBERS = ("林知远", "何晓岚", "邵立冬", "石望舒")
OBSTACLE = "registers.branch-change"


def read_tree():
    models = (Organization, Placement, Membership, Post, Group, Grant)
    return [list(model.objects.order_by("pk").values()) for model in models], Account.objects.count()


def name(organization):
    return organization.placements.latest("starts_on").name


def read(user):
    return " ".join(user.page.xpath("//main")[0].text_content().split())


def print_paper(user, entry, code):
    response = user.client.get(at("document", entry.pk), {"download": f"paper-{code}"})
    return "".join(line.text for line in Document(BytesIO(response.getvalue())).paragraphs)


def find_change_link(officer, address):
    """Require the change among the officer's present work, and return the address behind the entry's button."""
    assert any("办理变更" in row.text_content() for row in officer.open("/inbox/").page.xpath(ROWS))
    return officer.open(address).page.xpath("//main//a[normalize-space()='办理变更']/@href")[0]


def request(branch, change, *steps, **values):
    entry = registers.entry(
        registers.register(CODE), branch, branch=branch.code, change=change, reason=REASON, **values
    )
    for step in ("requested", *steps):
        take_step(entry=entry, step=step, on=DAY, by=SEED)
    return entry


def describe_case(town, change):
    """Return the requesting organisation, the request's values, the change's inputs, and the papers' matter."""
    first = name(town.first)
    if change == "founding":
        values = {"new_name": NEW_NAME, "formal_count": 5}
        return town.community, values, {"code": "N-1"}, f"成立{NEW_NAME}"
    if change == "split":
        moving = "、".join(orgs.person(town.first, name=member).name for member in MEMBERS[:3])
        return town.first, {"new_name": NEW_NAME, "moving": moving}, {"code": "N-1"}, f"分设{NEW_NAME}"
    if change == "merger":
        return town.first, {"into": town.second.code}, {}, f"{first}并入{name(town.second)}"
    if change == "closure":
        empty = orgs.branch(town.community)
        return empty, {}, {}, f"撤销{name(empty)}"
    return town.first, {"secretary": orgs.person(town.first, name="林知远").name}, {}, f"林知远同志任{first}书记"


@pytest.mark.parametrize("change", ["founding", "split", "merger", "closure", "appointment"])
def test_a_change_is_requested_approved_made_and_undone_without_typing_anything_twice(town, change):
    registers.register(CODE)
    branch, values, inputs, matter = describe_case(town, change)
    before = read_tree()
    officer = User(town.street_officer)
    requester = User(town.secretary) if branch == town.first else officer

    form = at("new", CODE)
    [offered] = requester.open(f"/organizations/{branch.code}/").page.xpath(f"//a[starts-with(@href, '{form}')]/@href")
    address = requester.open(f"{offered}&change={change}").send(
        form, {"organization": branch.code, "reason": REASON, **values}
    )
    entry = Entry.objects.of(CODE).get()
    assert f"关于{matter}的请示" in print_paper(requester, entry, "request")
    officer.open_task(address, "批复").send(at("steps", entry.pk), {"reply_number": "示党〔2018〕7号"}, "approved")
    assert read_tree() == before

    change_address = reverse("procedures:change", args=[entry.pk])
    assert find_change_link(officer, address) == change_address
    assert browser_of(town.secretary).get(change_address).status_code in (403, 404)
    officer.open(change_address).send(change_address, inputs)
    entry.refresh_from_db()
    assert (entry.step, officer.list_tasks(address)) == ("changed", [])
    assert read_tree() != before
    papers = [print_paper(officer, entry, code) for code in ("request", "reply", "report")]
    for paper, title in zip(papers, (f"{matter}的请示", f"同意{matter}的批复", f"{matter}的备案报告"), strict=True):
        assert f"关于{title}" in paper
        assert name(town.street) in paper
        assert "__" not in paper
    assert ["示党〔2018〕7号" in paper for paper in papers] == [False, True, True]
    if change == "appointment":
        relief = f"免去{town.secretary.person.name}同志{name(branch)}书记职务，该同志不再担任班子成员。"
        assert all(relief in paper for paper in papers)
    page = read(officer.open(address))
    assert ("现有党员0名" in page) == (change == "founding")
    assert "修改或撤销 · 办理变更" in page
    handovers = officer.page.xpath("//main//a[contains(@href, '/handover.')]/@href")
    assert bool(handovers) == (change in ("merger", "closure", "appointment"))
    assert all(officer.client.get(handover).status_code == 200 for handover in handovers[:1])

    officer.open(address).send(at("undoing", entry.steps_taken.get(step="changed").pk), {"because": "日期有误"})
    entry.refresh_from_db()
    assert read_tree() == before
    assert (entry.step, entry.organization) == ("approved", branch)
    assert find_change_link(officer, address) == change_address
    officer.open(change_address).send(change_address, inputs)


def test_a_request_is_returned_corrected_and_refused_and_nothing_changes(town):
    entry = request(town.first, "merger", into=town.second.code)
    before = read_tree()
    address = at("entry", entry.pk)
    officer, secretary = User(town.street_officer), User(town.secretary)
    officer.open(address).send(at("return", entry.steps_taken.get().pk), {"because": "应并入联合支部"})
    secretary.open(at("changing", entry.pk)).send(at("changing", entry.pk), {"into": town.joint.code})
    secretary.open_task(address, "请示").send(at("steps", entry.pk), {}, "requested")
    assert not officer.open(address).page.xpath("//*[contains(@class, 'tz-entry-more')]//*[@id='step-refused']")
    reply = {"objection": "两支部相距较远。", "reply_number": "示党〔2018〕8号"}
    officer.send(at("steps", entry.pk), reply, "refused")

    paper = print_paper(secretary, entry, "refusal")
    assert f"并入{name(town.joint)}的批复" in paper
    assert all(text in paper for text in reply.values())
    assert "已批复不同意" in read(secretary.open(address))
    with refused("registers.step"):
        make_branch_change(entry=entry, on=DAY, because=REASON, by=SEED)
    assert read_tree() == before


def test_the_papers_of_a_corrected_request_agree_and_are_marked_once_it_is_withdrawn(town):
    keys = [str(orgs.person(town.first, name=member).pk) for member in MEMBERS]
    entry = request(town.first, "split", new_name="第四支部", moving=keys[:3])
    moving = [*keys[:3], str(town.secretary.person_id)]
    change_entry(entry=entry, values={"new_name": "第五支部", "moving": moving}, by=SEED)
    officer = User(town.street_officer).open(at("entry", entry.pk))
    officer.send(at("steps", entry.pk), {"reply_number": "示党〔2018〕7号"}, "approved")

    asked, reply = (print_paper(officer, entry, code) for code in ("request", "reply"))
    assert "关于分设第五支部的请示" in asked and "更正" not in asked and "第四支部" not in asked
    assert "《关于分设第五支部的请示》" in reply and "更正" not in reply
    form = read(officer.open(reverse("procedures:change", args=[entry.pk])))
    relief = f"免去{town.secretary.person.name}同志{name(town.first)}书记职务。"
    assert all(relief in text for text in (asked, reply, form))
    assert officer.page.xpath("//input[@name='code']/@value")[0].startswith(f"{town.community.code}-")

    take_step(entry=entry, step="withdrawn", on=DAY, by=SEED)
    for code in ("request", "reply"):
        paper = print_paper(officer, entry, code)
        assert "（已撤回）" in paper and "本件不再执行" in paper
    stale = officer.client.get(reverse("procedures:change", args=[entry.pk]), follow=True)
    assert "最后一步是“撤回请示”" in stale.text


def test_a_returned_request_can_be_withdrawn(town):
    entry = request(town.first, "merger", into=town.second.code)
    address = at("entry", entry.pk)
    User(town.street_officer).open(address).send(at("return", entry.steps_taken.get().pk), {"because": "理由不足"})
    secretary = User(town.secretary).open(address)
    secretary.send(at("steps", entry.pk), {}, "withdrawn")
    entry.refresh_from_db()
    assert (entry.step, secretary.list_tasks(address)) == ("withdrawn", [])


def test_a_request_says_from_the_start_why_a_branch_cannot_be_closed_yet(town):
    officer = User(town.street_officer).open(at("entry", request(town.first, "closure").pk))
    [members] = officer.page.xpath("//main//a[normalize-space()='选择党员办理转移']/@href")
    assert town.secretary.person.name in read(officer.open(members))

    entry = request(orgs.branch(town.community, founded_on=DAY), "closure", "approved")
    assert "明天起可以办理" in read(officer.open(at("entry", entry.pk)))
    with refused("orgs.ends-same-day"):
        make_branch_change(entry=entry, on=DAY + timedelta(days=1), because=REASON, by=SEED)


def test_only_an_approved_change_that_was_made_completes_its_entry(town):
    entry = request(town.first, "merger", into=town.second.code)
    with refused("registers.step"):
        make_branch_change(entry=entry, on=DAY, because=REASON, by=SEED)
    with refused("registers.filler"):
        take_step(entry=entry, step="approved", on=DAY, by=actor(town.secretary, SEED.at))
    take_step(entry=entry, step="approved", on=DAY, by=SEED)
    with refused(OBSTACLE):
        take_step(entry=entry, step="changed", on=DAY, by=SEED)
    with refused(OBSTACLE):
        make_branch_change(entry=entry, on=DAY, because=REASON, by=actor(town.secretary, SEED.at))
    take_step(entry=entry, step="withdrawn", on=DAY, by=SEED)
    with refused("registers.step"):
        make_branch_change(entry=entry, on=DAY, because=REASON, by=SEED)


def test_a_change_that_was_made_directly_is_only_recorded_and_another_is_not_applied_to_the_successor(town):
    merger = request(town.first, "merger", "approved", into=town.second.code)
    closure = request(town.first, "closure", "approved")
    merge_organizations(organization=town.first, into=town.second, on=DAY, because="党委直接决定", by=SEED)
    merged = read_tree()
    officer = User(town.street_officer)

    assert f"{name(town.first)}已被合并或撤销" in read(officer.open(at("entry", closure.pk)))
    with refused(OBSTACLE):
        make_branch_change(entry=closure, on=DAY, because=REASON, by=SEED)
    officer.send(at("steps", closure.pk), {}, "withdrawn")

    assert "已直接办理" in read(officer.open(at("entry", merger.pk)))
    officer.send(at("steps", merger.pk), {}, "changed")
    taken = merger.steps_taken.get(step="changed")
    with refused(OBSTACLE):
        undo_step(step=taken, because="误记", by=SEED)
    later = actor(town.street_officer, SEED.at + timedelta(days=1))
    correct_step_day(step=taken, on=later.on, by=later)
    assert read_tree() == merged


def test_a_split_needs_its_members_and_is_fixed_once_it_is_made_and_built_on(town):
    members = [orgs.person(town.first, name=member) for member in MEMBERS]
    keys = [str(member.pk) for member in members]
    with refused(OBSTACLE):
        request(town.first, "split", new_name="两人支部", moving=keys[:2])
    entry = request(town.first, "split", "approved", new_name=NEW_NAME, moving=keys)
    transfer_member(person=members[3], to=town.second, on=DAY, because="迁居", by=SEED)
    assert "石望舒。请" in read(User(town.street_officer).open(at("entry", entry.pk)))

    with refused("registers.closed"):
        change_entry(entry=entry, values={"moving": keys[:3]}, by=SEED)
    undo_step(step=entry.steps_taken.get(step="approved"), because="人员有变", by=SEED)
    change_entry(entry=entry, values={"moving": keys[:3]}, by=SEED)
    take_step(entry=entry, step="approved", on=DAY, by=SEED)
    taken = make_branch_change(entry=entry, on=DAY, because=REASON, new=NewBranch("N-1"), by=SEED)
    with refused("registers.closed"):
        change_entry(entry=entry, values={"new_name": "另一支部"}, by=SEED)
    with refused("registers.closed"):
        remove_entries(keys=[entry.pk], because="误记", by=SEED)
    later = actor(town.street_officer, SEED.at + timedelta(days=1))
    with refused("registers.closed"):
        correct_step_day(step=taken, on=later.on, by=later)
    transfer_member(person=members[0], to=town.second, on=later.on, because="迁居", by=later)
    with refused("undo.built-on"):
        undo_step(step=taken, because="日期有误", by=later)


@pytest.mark.parametrize("change", ["merger", "appointment"])
def test_undoing_on_a_later_day_restores_roles_visits_and_offers_of_help(town, change):
    values = {"into": town.second.code} if change == "merger" else {"secretary": str(town.member.person_id)}
    entry = request(town.first, change, "approved", **values)
    visit = inspections.visit(town.first)
    offer = offer_help(organization=town.first.pk, by=SEED)
    later = actor(town.street_officer, SEED.at + timedelta(days=1))

    def read_work():
        roles = set(Grant.objects.remaining(later.on).values_list("pk", "ends_on"))
        return roles, visit in Visit.objects.coming(later.on), offer in Case.objects.with_state().unanswered()

    before = read_work()
    taken = make_branch_change(entry=entry, on=DAY, because=REASON, by=SEED)
    assert end_lapsed_grants(by=system_actor(later.at))
    if change == "merger":
        assert read_work()[1:] == (False, False)
        with refused("undo.built-on"):
            undo_step(step=taken, because="有误", by=SEED.later(SEED.at.replace(month=7)))
    undo_step(step=taken, because="有误", by=later)
    assert read_work() == before


def test_a_program_that_undoes_the_step_undoes_the_change(town):
    entry = request(town.first, "merger", "approved", into=town.second.code)
    before = read_tree()
    taken = make_branch_change(entry=entry, on=DAY, because=REASON, by=SEED)
    body = {"id": new(), "because": "有误"}
    response = program_of(town.street_officer).post(f"registers/steps/{taken.pk}/undoing", body)
    assert response.status_code == 200, response.json()
    assert read_tree() == before


def test_undoing_a_merger_returns_course_places_and_asks_about_what_people_lose(town):
    course = learning.course(town.street, DAY + timedelta(days=10), places=2)
    share_places(course=course, organization=town.first, places=1, by=SEED)
    first, waiting = (orgs.person(town.joint).pk for _number in range(2))
    enrol_people(course=course, people=[first], by=SEED)
    invite_people(course=course, people=[waiting, town.member.person_id], by=SEED)
    answer_invitation(invitation=course.invitations.get(person=waiting), answer=Answer.WAITING, by=SEED)
    key = key_of(town.secretary).key
    before = list(course.invitations.order_by("pk").values())
    entry = request(town.first, "merger", "approved", into=town.second.code)
    taken = make_branch_change(entry=entry, on=DAY, because=REASON, by=SEED)
    assert course.invitations.get(person=waiting).answer == Answer.ACCEPTED

    doubts = []
    with listen_for_doubts(doubts.extend):
        undo_step(step=taken, because="有误", by=SEED)
    key.refresh_from_db()
    assert list(course.invitations.order_by("pk").values()) == before
    assert [doubt.code for doubt in doubts] == ["learning.requeued", "undo.revoked-keys"] and key.revoked_at
    notices = Notice.objects.filter(person=waiting, kind__in=("course-place", "course-requeued"))
    assert notices.get().kind == "course-requeued"


def test_a_merger_stays_once_the_successor_has_met(town):
    entry = request(town.second, "merger", "approved", into=town.first.code)
    taken = make_branch_change(entry=entry, on=DAY, because=REASON, by=SEED)
    record = gathering(town, held_on=DAY, at=SEED.at)
    with refused("undo.built-on") as refusal:
        undo_step(step=taken, because="日期有误", by=SEED)
    assert f"{record.title}（{DAY}）" in str(refusal.value) and f"/records/{record.pk}/" in str(refusal.value)


def approve_split(town):
    members = [orgs.person(town.first, name=member) for member in MEMBERS]
    return request(town.first, "split", "approved", new_name=NEW_NAME, moving=[str(one.pk) for one in members]), members


def split(entry):
    return make_branch_change(entry=entry, on=DAY, because=REASON, new=NewBranch("N-1"), by=SEED)


def test_a_split_is_undone_despite_an_earlier_record_and_what_followed_by_itself(town):
    entry, members = approve_split(town)
    record = gathering(town, held_on=DAY, at=SEED.at - timedelta(minutes=5))
    admission = registers.entry(
        registers.register("joining-the-party"), town.first, name="石望舒", born_on="1995-03-04"
    )
    Entry.objects.filter(pk=admission.pk).update(person=members[3])
    registers.step_taken(admission, "applied")
    course = learning.course(town.street, DAY + timedelta(days=10))
    [invitation] = enrol_people(course=course, people=[members[0].pk], by=SEED)
    before = read_tree()
    taken = split(entry)
    approve_records(submission_ids=[record.submission_id], by=actor(town.street_officer, SEED.at))
    branch = Organization.objects.get(code="N-1")
    assert (branch.register_entries.get(), branch.course_invitations.get()) == (admission, invitation)
    later = actor(town.street_officer, SEED.at + timedelta(days=1))
    issue_duties(period=Period.parse("2018-M06"), on=later.on, by=system_actor(later.at))
    drop_duties(duties=list(branch.duties.exclude(standard=None)), because="不再适用", by=SEED)
    Effort.objects.create(organization=branch, month=DAY.replace(day=1), source="records")

    undo_step(step=taken, because="日期有误", by=later)
    admission.refresh_from_db()
    assert (read_tree(), admission.organization, admission.moves.count()) == (before, town.first, 0)
    assert town.first.course_invitations.get(answer="accepted") == invitation
    office = browser_of(town.street_officer)
    for name, key in (("organization_history", town.first.code), ("person_history", members[0].pk)):
        history = office.get(reverse(name, args=[key])).text
        made = history.index(f"从{town.first.placements.get().name}分设")
        assert history.index("均恢复原状") < history.index("日期有误") < made
    assert town.first.duties.unfinished(later.on).filter(source_id__in=admission.deadlines.values("pk")).count() == 1


def test_the_refusal_to_undo_a_split_names_what_the_new_branch_has(town):
    taken = split(approve_split(town)[0])
    branch = Organization.objects.get(code="N-1")
    entry = registers.entry(registers.register(CODE), branch, branch="N-1", change="closure", reason=REASON)
    GatheringPlan.objects.create(organization=branch, institutions=["L05"], day=DAY, changed_at=SEED.at)
    with refused("undo.built-on") as refusal:
        undo_step(step=taken, because="日期有误", by=SEED)
    with override("zh-hans"):
        sentence = refusal.value.sentence(gettext)
    assert "活动安排1项" in sentence and "台账条目1项：" in sentence and entry.name in sentence


def test_the_number_of_another_reply_is_asked_about(town):
    request(town.second, "merger", "approved", into=town.first.code, reply_number="示党〔2018〕7号")
    entry = request(town.first, "merger", into=town.joint.code)

    def answer(number):
        body = {"id": new(), "step": "approved", "on": str(DAY), "values": {"reply_number": number}}
        return program_of(town.street_officer).post(f"registers/entries/{entry.pk}/steps", body)

    assert "registers.reply-number" in answer("示党[2018] 7号").text
    assert answer("示党〔2018〕8号").status_code < 300


def test_a_branch_whose_merger_was_undone_has_no_successor_when_it_is_closed(town):
    branch = orgs.branch(town.community)
    entry = request(branch, "merger", "approved", into=town.first.code)
    undo_step(step=make_branch_change(entry=entry, on=DAY, because=REASON, by=SEED), because="有误", by=SEED)
    close_organization(organization=branch, on=DAY, because="单位注销", by=SEED)
    entry.refresh_from_db()
    assert (find_mergers([branch.pk]), entry.organization) == ({}, branch)


def test_a_founding_is_undone_with_the_duties_that_were_issued_since(town):
    entry = request(town.community, "founding", "approved", new_name=NEW_NAME, formal_count=5)
    taken = make_branch_change(entry=entry, on=DAY, because=REASON, new=NewBranch("N-1"), by=SEED)
    later = actor(town.street_officer, SEED.at + timedelta(days=1))
    issue_duties(period=Period.parse("2018-M06"), on=later.on, by=system_actor(later.at))
    assert Duty.objects.filter(organization__code="N-1").exists()
    undo_step(step=taken, because="代码有误", by=later)
    assert not Organization.objects.filter(code="N-1").exists()


def test_a_change_stays_once_its_period_is_locked(town):
    entry = request(town.second, "merger", "approved", into=town.first.code)
    taken = make_branch_change(entry=entry, on=DAY, because=REASON, by=SEED)
    lock = PeriodLock(town.district.label, Period.parse("2018-Q2"))
    with patch.object(reorganizations, "list_locks", return_value=[lock]), refused("assessments.locked-tree"):
        undo_step(step=taken, because="日期有误", by=SEED)
