"""Letters of transfer from both sides: inside the district, out of it, and into it."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from lxml import html

from taizhang.core.actions import attempt
from taizhang.core.models import AuditEntry
from taizhang.core.safeguards.doubts import collect_doubts
from taizhang.domain.access.roles import Role
from taizhang.domain.duties.models import Fulfilment
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.memberships import end_membership, transfer_member
from taizhang.domain.orgs.actions.people import update_person
from taizhang.domain.orgs.actions.placements import merge_organizations, rename_organization
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Membership, Person, Post
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.procedures.transfers.actions.letters import accept_member, refuse_member
from taizhang.domain.procedures.transfers.letters import continue_number
from taizhang.domain.registers.actions.entries.entries import change_entry, remove_entry
from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows
from taizhang.domain.registers.actions.steps.steps import confirm_step, take_step, undo_step
from taizhang.domain.registers.actions.versions.revisions import revise_register
from taizhang.domain.registers.calculation.endings import ELSEWHERE
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.indicators.measures import measure_register
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.turns.filters import is_turn_of
from taizhang.domain.registers.versions.revisions.revisions import Revision
from taizhang.modules.dues.members import load_member
from taizhang.web.procedures.transfers.lookups import get_received_step
from tests.domain.refusals import refused
from tests.domain.registers.helpers import read_notices
from tests.domain.registers.imports.offering import keys, offer, workbook
from tests.domain.registers.offices import acting, standing
from tests.support.factories import access, orgs
from tests.support.factories.modules import dues
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.registers import entry, register, step_taken
from tests.support.scenarios.district import actor, browser_of
from tests.web.api.programs import new, problem, program_of
from tests.web.cast import read_form
from tests.web.registers.every_job_helpers import ROWS, User
from tests.web.registers.helpers import EARLIER
from tests.web.registers.lookup_helpers import request_of, select
from tests.web.registers.papers_helpers import download, read

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LIST = "/registers/transfers/"
OUTSIDE = "临川市远帆公司党支部"
FEBRUARY = date(2018, 2, 1)
PAYMENTS = """
register: rooms
version: 1
title: {zh: 阵地奖补}
basis: {document: 奖补办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [branch]
key: name
fields: {name: {type: text, required: true, label: {zh: 名称}}}
logs: {payments: {label: {zh: 拨付}, review: true, fields: {amount: {type: money, label: {zh: 金额}}}}}
lights: {red: {if: total(payments.amount) > 100}}
"""


@pytest.fixture
def transfers(town):
    return register("transfers")


def issue(transfers, town, on=DAY, **values) -> Entry:
    values = {"name": f"{Entry.objects.count() + 1}号", "member": str(town.member.person_id), **values}
    letter = entry(transfers, town.first, on, **values)
    step_taken(letter, "letter", on)
    return letter


def find_branches(person, on=DAY) -> list:
    return [row.organization for row in Membership.objects.on(on).filter(person=person)]


def list_waiting(account) -> list[Entry]:
    return list(Entry.objects.filter(is_turn_of(account, DAY)))


def list_notices(account) -> list[str]:
    return list(Notice.objects.filter(person=account.person, link__contains="entries").values_list("kind", flat=True))


def list_sides(browser, letter) -> list[str]:
    return [side for side in ("in", "out", "inside") if str(letter.pk) in browser.get(LIST, {"side": side}).text]


def test_a_transfer_inside_takes_one_form_and_one_click(town, transfers):
    member = town.member.person
    sender = browser_of(town.secretary)
    receiver = browser_of(town.other_secretary)
    blank = sender.get(f"{LIST}new/?member={member.pk}").text
    assert 'value="2018-001"' in blank and f'value="{member.name}"' in blank
    values = {"name": "2018-001", "member": member.name, "branch": town.second.code, "letter-on": DAY}
    sender.post(f"{LIST}new/", {"id": new(), "organization": town.first.code, **values})
    assert f"已登记{member.name}的" in sender.get(LIST).text
    [letter] = list_waiting(town.other_secretary)
    assert list_notices(town.other_secretary) == ["to-confirm"]
    assert list_waiting(town.secretary) == list_waiting(town.street_officer) == []
    assert (list_sides(sender, letter), list_sides(receiver, letter)) == (["out"], ["in"])
    assert f'{letter.pk}/">{member.name}</a>' in receiver.get(LIST, {"q": member.name[1:]}).text
    address = f"/registers/steps/{standing(letter, 'letter').pk}/receiving/"
    assert address in receiver.get(f"/registers/entries/{letter.pk}/").text
    assert sender.post(address, {"on": DAY}).status_code == 404
    assert receiver.post(address, {"on": FEBRUARY}).status_code == 422
    receiver.post(address, {"on": DAY})
    assert (find_branches(member, date(2018, 5, 30)), find_branches(member)) == ([town.first], [town.second])
    assert (list_notices(town.secretary), list_notices(town.other_secretary)) == (["entry-recorded"], [])
    assert Entry.objects.get() == letter


def test_a_receiving_secretary_does_not_accept_another_member_than_the_page_showed(town, transfers):
    letter = issue(transfers, town, branch=town.second.code)
    receiver = browser_of(town.other_secretary)
    page = f"/registers/entries/{letter.pk}/"
    address = reverse("procedures:receiving", args=[standing(letter, "letter").pk])
    form = read_form(receiver.get(page), address)
    other = town.secretary.person
    change_entry(entry=letter, values={"member": str(other.pk)}, because="选错了人", by=actor(town.secretary))
    refused = receiver.post(address, form, headers={"Referer": page}, follow=True)
    assert f"本次操作未保存。{other.name}于" in refused.text and find_branches(other) == [town.first]
    receiver.post(address, read_form(refused, address))
    assert find_branches(other) == [town.second]


def test_an_answer_to_a_letter_that_its_sender_has_undone_returns_to_the_page_and_says_so(town, transfers):
    letter = issue(transfers, town, branch=town.second.code)
    receiver = browser_of(town.other_secretary)
    page = f"/registers/entries/{letter.pk}/"
    step = standing(letter, "letter")
    address = reverse("procedures:receiving", args=[step.pk])
    form = read_form(receiver.get(page), address)
    undo_step(step=step, because="开错了", by=acting(town.secretary))
    refused = receiver.post(address, form, headers={"Referer": page}, follow=True)
    assert refused.redirect_chain == [(page, 303)] and "这个环节已撤销" in refused.text
    assert f"本次操作未保存。{town.secretary.person.name}于" in refused.text
    assert find_branches(town.member.person) == [town.first]


def test_between_two_committees_the_receiving_one_confirms_unless_the_district_leaves_it_to_the_branch(town, transfers):
    member = town.member.person
    secretary, officer = (access.account(orgs.person(town.unit_branch)) for _each in range(2))
    access.grant(secretary, Role.SECRETARY, town.unit_branch)
    access.grant(officer, Role.OFFICE, town.unit)
    letter = issue(transfers, town, branch=town.unit_branch.code)
    address = f"/registers/steps/{standing(letter, 'letter').pk}/receiving/"
    with attempt():
        revision = Revision(transfers.definition)
        revision.set_receiving_committee("received", confirms=False)
        revise_register(revision=revision, by=SEED)
        accept_member(entry=letter, on=DAY, by=acting(secretary))
        assert find_branches(member) == [town.unit_branch]

    page = browser_of(secretary).post(address, {"on": DAY}, follow=True).text
    assert "待上级党委确认" in page and "/receiving/" not in page
    assert find_branches(member) == [town.first]
    assert (list_waiting(secretary), list_waiting(officer), list_waiting(town.street_officer)) == ([], [letter], [])
    for outsider in (secretary, town.street_officer):
        with refused("registers.reviewer"):
            confirm_step(step=standing(letter, "received"), by=acting(outsider))
    assert "/receiving/" in browser_of(officer).get(f"/registers/entries/{letter.pk}/").text
    browser_of(officer).post(address, {"on": DAY})
    assert find_branches(member) == [town.unit_branch]
    assert list_notices(town.secretary) and list_notices(secretary) and not list_waiting(officer)


def test_the_receivers_program_refuses_with_a_reason_and_accepts_the_next_letter(town, transfers):
    program = program_of(town.other_secretary)

    def answer(letter, step, note=""):
        body = {"id": new(), "step": step, "on": str(DAY), "note": note}
        return program.post(f"registers/entries/{letter.pk}/steps", body)

    first = issue(transfers, town, branch=town.second.code, dues_until="2018-04")
    assert answer(first, "refused").status_code == 422
    answer(first, "refused", "本人未来报到")
    page = browser_of(town.secretary).get(f"/registers/entries/{first.pk}/").text
    assert "本人未来报到" in page and "重新开具介绍信" in page
    own = browser_of(town.other_secretary).get(f"/registers/entries/{first.pk}/").text
    for words in ("对方不接收", "form=supplied"):
        assert words in page and words not in own
    assert problem(answer(first, "received")) == (422, "registers.step")
    assert "tz-step-is-stopped" in page
    [address] = html.fromstring(page).xpath("//a[contains(., '重新开具介绍信')]/@href")
    form = html.fromstring(browser_of(town.secretary).get(address).text)
    [branch] = form.xpath("//input[@name='branch']/@value")
    assert form.xpath("//input[@name='dues_until']/@value") == ["2018-04"]
    second = issue(transfers, town, branch=branch)
    answer(second, "received")
    assert find_branches(town.member.person) == [town.second]
    receiver = browser_of(town.other_secretary)
    assert f"{town.other_secretary.person.name}已接收该党员" in receiver.get(f"/registers/entries/{second.pk}/").text
    undoing = reverse("registers:undoing", args=[standing(first, "refused").pk])
    assert undoing in own and undoing not in receiver.get(f"/registers/entries/{first.pk}/").text


def test_a_refusal_is_the_senders_to_do_until_a_new_letter_a_move_or_one_click(town, transfers):
    def be_refused():
        letter = issue(transfers, town, branch=town.second.code)
        refuse_member(entry=letter, because="本人未来报到", by=acting(town.other_secretary))
        assert list_waiting(town.secretary) == [letter]
        return letter

    first = be_refused()
    assert read_notices(town.secretary) == ["组织关系转接 2018-0001：对方不接收。原因请打开该事项查看。"]
    sender = User(town.secretary)
    assert "本人未来报到" not in sender.open("/inbox/").page.text_content()
    [row] = sender.page.xpath(f"{ROWS}[contains(., '对方不接收')]")
    panel = sender.open(row.xpath(".//a/@href")[0]).page.xpath("//article")[0].text_content()
    assert "本人未来报到" in panel and "重新开具介绍信" in panel
    address = reverse("registers:acknowledgement", args=[first.pk])
    browser_of(town.other_secretary).post(address)
    assert list_waiting(town.secretary) == [first]
    second = issue(transfers, town, branch=town.second.code)
    assert list_waiting(town.secretary) == []
    remove_entry(entry=second, because="开错", by=acting(town.secretary))
    assert list_waiting(town.secretary) == [first]
    sender.send(address, {})
    assert list_waiting(town.secretary) == []
    assert AuditEntry.objects.get(verb="registers.acknowledge").actor_id is None
    be_refused()
    end_membership(person=town.member.person, ground=Ending.MOVED_OUT, on=DAY, because="调离", by=SEED)
    assert list_waiting(town.secretary) == []


def test_a_program_records_the_letter_and_the_receipt_and_another_confirms(town, transfers):
    sender = program_of(town.secretary)
    values = {"name": "1号", "member": str(town.member.person_id), "to": "汇金二支部", "branch": town.second.code}
    key = new()
    sender.post("registers/transfers/entries", {"id": key, "organization": town.first.code, "values": values})
    for step in ("letter", "received"):
        sender.post(f"registers/entries/{key}/steps", {"id": new(), "step": step, "on": str(DAY)})
    assert find_branches(town.member.person) == [town.first]
    receipt = standing(Entry.objects.get(), "received")
    office = program_of(town.street_officer)
    entry, confirmation = f"registers/entries/{key}", f"registers/steps/{receipt.pk}/confirmation"
    read = office.get(entry).headers["ETag"]
    assert problem(office.post(confirmation, {"id": new()})) == (428, "api.if-match")
    change_entry(entry=Entry.objects.get(), values={"name": "2号"}, because="编号有误", by=actor(town.secretary))
    for tag in (read, '"unknown"'):
        assert problem(office.post(confirmation, {"id": new()}, if_match=tag)) == (412, "api.stale")
    assert find_branches(town.member.person) == [town.first]
    answer = office.change(confirmation, entry)
    assert answer.status_code == 200, answer.text
    assert find_branches(town.member.person) == [town.second]
    assert Entry.objects.get().step == "received"


def test_a_secretary_who_was_accepted_by_mistake_gets_the_post_back(town, transfers):
    post = Post.objects.get(organization=town.first, kind="secretary")
    with collect_doubts() as doubts:
        letter = issue(transfers, town, member=str(post.person_id), branch=town.second.code)
    assert [doubt.code for doubt in doubts] == ["registers.secretary-moves"]
    accept_member(entry=letter, on=DAY, by=acting(town.other_secretary))
    assert post not in Post.objects.on(DAY)
    undo_step(step=standing(letter, "received"), because="点错", by=acting(town.other_secretary))
    assert post in Post.objects.on(DAY)
    assert (find_branches(post.person), list_waiting(town.other_secretary)) == ([town.first], [letter])


def test_the_office_answers_for_a_branch_without_an_account_and_a_successor_for_a_merged_one(town, transfers):
    unstaffed = orgs.branch(town.street)
    letter = issue(transfers, town, branch=unstaffed.code)
    assert (list_waiting(town.street_officer), list_notices(town.street_officer)) == ([letter], ["to-confirm"])
    with refused("registers.reviewer"):
        accept_member(entry=letter, on=DAY, by=acting(town.other_secretary))
    merge_organizations(organization=unstaffed, into=town.second, on=DAY, because="调整", by=SEED)
    assert (list_waiting(town.street_officer), list_waiting(town.other_secretary)) == ([], [letter])
    accept_member(entry=letter, on=DAY, by=acting(town.other_secretary))
    assert find_branches(town.member.person) == [town.second]

    # A letter whose sender is merged into its receiver asks nobody any more.
    merged = orgs.branch(town.street)
    own = entry(transfers, merged, DAY, name="9号", member=str(orgs.person(merged).pk), branch=town.second.code)
    step_taken(own, "letter", DAY)
    asking = Notice.objects.filter(kind="to-confirm", about_id=own.pk)
    assert asking.exists()
    merge_organizations(organization=merged, into=town.second, on=DAY, because="调整", by=SEED)
    assert not asking.exists()

    # A transfer that counts from the day of the merger voids the letter, also when the roster is compared again.
    member = Person.objects.get(pk=own.values["member"])
    assert Entry.objects.get(pk=own.pk).ending == ""
    transfer_member(person=member, to=town.first, on=DAY, because="调整", by=SEED)
    assert Entry.objects.get(pk=own.pk).ending == ELSEWHERE
    entry(transfers, town.first, DAY, name="10号", member=str(member.pk), branch=town.second.code)
    assert Entry.objects.get(pk=own.pk).ending == ELSEWHERE


def test_a_member_has_one_valid_letter(town, transfers):
    expired = issue(transfers, town, FEBRUARY, branch=town.second.code)
    assert list_waiting(town.secretary) == [expired]
    second = issue(transfers, town, branch=town.second.code)
    assert standing(expired, "expired").on == DAY
    with refused("registers.second-letter"):
        issue(transfers, town, to=OUTSIDE)
    withdrawal = step_taken(second, "withdrawn")
    assert list_waiting(town.other_secretary) == [] and "to-confirm" not in list_notices(town.other_secretary)
    issue(transfers, town, to=OUTSIDE)
    with refused("registers.second-letter"):
        undo_step(step=withdrawal, because="点错", by=SEED)


def test_a_typed_name_of_a_branch_takes_nobody_out_of_the_district_under_a_stored_version(town):
    stored = register("transfers", text=(EARLIER / "transfers.yaml").read_text("utf-8"))
    branch = orgs.branch(town.street, name="淮河社区第一支部")
    letter = issue(stored, town, to="淮河社区第一支部")
    assert letter.values["branch"] == branch.code
    rename_organization(organization=town.joint, name="先锋党支部", short_name="", on=DAY, because="更名", by=SEED)
    misspelt = ("二七区淮河社区第一党支部", "准河社区第一支部", "中共淮河社区第1党支部委员会")
    names = (OUTSIDE, "大学路商圈联合支部", *misspelt)
    with collect_doubts() as doubts:
        for name in names:
            assert "branch" not in change_entry(entry=letter, values={"to": name}, by=SEED).values
    assert tuple(doubt.values["name"] for doubt in doubts) == names[1:]
    listed = workbook(["介绍信编号", "接收党组织"], [letter.name, names[2]])
    # The file also brings back a name that was corrected above.
    assert keys(offer(listed, town.first, "transfers")) == ["corrected"]
    listed.seek(0)
    assert keys(offer(listed, town.first, "transfers", corrected="replace")) == ["doubt:registers.destination-alike"]
    with refused("registers.destination"):
        step_taken(letter, "received")


def test_a_destination_is_questioned_once_and_not_at_all_if_it_names_another_place(town, transfers):
    for name in ("区委组织部", "区直机关工委", "机关党委"):
        orgs.organization(Kind.UNIT, town.district, name=name, short_name=name)
    orgs.branch(town.street, name="淮河社区第一支部")
    elsewhere = (
        *("开封市鼓楼区委组织部", "金水区委组织部", "县委组织部", "市直机关工委", "河南省直机关工委"),
        *("郑州市机关党委", "河南大学机关党委", "宇通客车股份有限公司机关党委", "洛阳市涧西区淮河社区第一支部"),
    )
    alike = ("二七区委组织部", "郑州市二七区淮河社区第一支部", "郑州市淮河社区第一支部", "郑州淮河社区第一支部")
    with collect_doubts() as doubts:
        letter = issue(transfers, town, to=OUTSIDE)
        for name in (*elsewhere, *alike):
            change_entry(entry=letter, values={"to": name}, by=SEED)
        change_entry(entry=letter, values={"received_on": str(DAY)}, by=SEED)
        confirm_step(step=step_taken(letter, "received"), by=acting(town.street_officer))
    assert tuple(doubt.values["name"] for doubt in doubts) == alike
    assert find_branches(town.member.person) == []


def test_the_day_of_reception_must_be_within_the_validity_and_ends_the_membership(town, transfers):
    letter = issue(transfers, town, FEBRUARY, to=OUTSIDE)
    browser = browser_of(town.secretary)

    def record(day):
        receipt = {"step": "received", "on": "2018-05-10", "received_on": day}
        return browser.post(f"/registers/entries/{letter.pk}/steps/", receipt)

    late = html.fromstring(record("2018-05-02").text)
    assert late.xpath("//input[@aria-invalid='true']/@name") == ["received_on"]
    assert "“接收日期”不得晚于2018年5月1日" in late.text_content()
    assert [record(day).status_code for day in ("", "2018-01-31", "2018-04-20")] == [422, 422, 303]
    confirm_step(step=standing(letter, "received"), by=acting(town.street_officer))
    assert Membership.objects.get(person=town.member.person).ends_on == date(2018, 4, 19)
    assert Fulfilment.objects.get(source_id=standing(letter, "received").pk).held_on == date(2018, 4, 20)
    assert "可能已经转出" not in browser.get(reverse("registers:document", args=[letter.pk])).text
    assert Entry.objects.get() == letter
    undo_step(step=standing(letter, "received"), because="回执是别人的", by=SEED)
    assert find_branches(town.member.person) == [town.first]


def list_owed(person) -> list[int]:
    return [month.first.month for month in load_member(person.pk).schedule.list_owed(date(2018, 7, 31))]


def test_one_form_takes_a_probationer_from_outside_with_the_letter(town, transfers):
    browser = browser_of(town.secretary)
    letter = {"origin": OUTSIDE, "number": "临7号", "issued_on": "2018-05-20", "dues_until": "2018-06"}
    person = {"name": "林知远", "standing": "probationary", "joined_on": "2018-01-10"}
    form = {"id": new(), "organization": town.first.code, "starts_on": "2018-05-25", **letter, **person}
    asked = html.fromstring(browser.get(f"{LIST}new/?direction=in").text).xpath("//main//form//*[@name]/@name")
    assert {*letter, "id_number", "phone"} <= set(asked) and {"joined_on", "registration"}.isdisjoint(asked)
    for wrong in ({"issued_on": "2018-05-26"}, {"id_number": "123"}, {"dues_until": "不详x"}):
        assert browser.post(f"{LIST}new/?direction=in", form | wrong).status_code == 422
    assert not Person.objects.filter(name="林知远").exists()
    first, second = (browser.post(f"{LIST}new/?direction=in", form) for _click in range(2))
    assert first.url == second.url and "paper-receipt" in browser.get(first.url).text
    stay = Membership.objects.get(person__name="林知远")
    assert (stay.organization, stay.standing, stay.starts_on) == (town.first, "probationary", date(2018, 5, 25))
    assert stay.person.joined_on == date(2018, 1, 10)
    arrival = Entry.objects.get()
    for text in (browser.get(first.url).text, download(browser, arrival)):
        assert "转出党员" not in text and "接收日期" in text
    assert "接收日期|2018年5月25日" in text
    assert (list_sides(browser, arrival), measure_register("transfers", DAY).values["open"]) == (["in"], 0)
    dues.assessment(stay.person)
    assert list_owed(stay.person) == [7]
    with refused("registers.arrival"):
        undo_step(step=standing(arrival, "arrived"), because="点错", by=SEED)


def test_a_program_brings_a_former_member_back_with_the_letter(town, transfers, settings):
    settings.DEMO = True
    number = orgs.id_number(77)
    member = orgs.person(town.first, id_number=number)
    dues.assessment(member)
    end_membership(person=member, on=FEBRUARY, ground=Ending.MOVED_OUT, by=SEED)
    letter = {"id": new(), "number": "临8号", "origin": OUTSIDE, "dues_until": "2018-06"}
    body = {"id": new(), "name": member.name, "id_number": number, "organization": town.second.code, "letter": letter}
    assert program_of(town.other_secretary).post("people?accept=people.known", body).json()["id"] == str(member.pk)
    assert str(Entry.objects.get(step="arrived").pk) == letter["id"]
    assert (find_branches(member), list_owed(member)) == ([town.second], [1, 7])


def test_the_proposed_number_is_written_like_the_last():
    lasts = ("", "9号", "组介字〔2018〕第09号", "2017-031", "2018007")
    proposed = ["2018-001", "10号", "组介字〔2018〕第10号", "2018-001", "2018008"]
    assert [continue_number(last, 2018) for last in lasts] == proposed


def test_a_letter_of_last_year_is_proposed_a_number_of_that_year_once(town, transfers):
    browser = browser_of(town.secretary)
    address = f"{LIST}new/?direction=out"
    stranger = town.other_secretary.person
    blank = browser.get(f"{address}&member={stranger.pk}").text
    assert stranger.name not in blank
    assert 'name="proposed-number" value="2018-001"' in blank and "有转接权限的党委" in blank
    values = {"name": "2018-001", "proposed-number": "2018-001", "member": town.member.person.name, "to": OUTSIDE}
    page = browser.post(address, {"id": new(), "organization": town.first.code, "letter-on": "2017-12-20", **values})
    assert "下一个编号是2017-001" in page.text and 'name="proposed-number" value=""' in page.text


def test_the_list_the_form_and_the_answer_each_find_the_member_or_letter_that_was_named(town, transfers):
    other, named = (
        issue(transfers, town, member=str(account.person_id), branch=town.second.code)
        for account in (town.member, town.recorder)
    )
    assert list(select(town.secretary, transfers, q=town.recorder.person.name).rows) == [named]
    steps = [standing(letter, "letter") for letter in (other, named)]
    assert [get_received_step(request_of(town.other_secretary), step.pk) for step in steps] == steps
    secretary = browser_of(town.secretary)
    for account, is_own in ((town.recorder, True), (town.other_secretary, False)):
        form = secretary.get(f"{LIST}new/?member={account.person_id}").text
        assert (f'value="{account.person.name}"' in form) is is_own


def test_the_sender_reprints_the_letter_with_its_numbers_until_the_new_branch_changes_the_details(transfers, town):
    number = orgs.id_number(400)
    mover = orgs.person(town.first, id_number=number, phone="12900000042")
    letter = issue(transfers, town, member=str(mover.pk), branch=town.second.code)
    accept_member(entry=letter, on=DAY, by=acting(town.other_secretary))
    sender = browser_of(town.secretary)
    assert sender.get(f"/people/{mover.pk}/").status_code == 404
    address = reverse("registers:document", args=[letter.pk], query={"download": "supplied"})
    printed = read(sender.post(address).content)
    assert number in printed and "12900000042" in printed
    assert AuditEntry.objects.filter(verb="people.reveal", subject_id=mover.pk).count() == 2
    update_person(person=mover, changes={"phone": "12900000077"}, because="换号", by=SEED, allow_fictional=True)
    assert "0077" not in read(sender.post(address).content)


def test_a_receipt_and_a_payment_turn_yellow_after_30_days_in_review(transfers, town, settings):
    letter = issue(transfers, town, to=OUTSIDE)
    take_step(entry=letter, step="received", on=DAY, words="回执存支部", by=acting(town.secretary))
    site = entry(register(text=PAYMENTS), town.first, name="活动室")
    add_log_rows(entry=site, log="payments", rows=[LogInput(DAY, {"amount": "5"})], by=acting(town.secretary))
    for case, name in ((letter, "收到回执"), (site, "拨付")):
        for days, colour in ((30, "green"), (31, "yellow")):
            settings.TODAY = on = DAY + timedelta(days=days)
            [state] = load_states([case], on)
            assert state.light == colour and not any(state.logs.values())
            assert case in select(town.secretary, case.register, light=colour).rows
        assert f"“{name}”已等待审核31天" in browser_of(town.secretary).get(f"/registers/entries/{case.pk}/").text
