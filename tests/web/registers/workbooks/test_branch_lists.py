"""A workbook becomes a register that branches fill, and a street's draft of one needs the district's approval."""

from datetime import timedelta
from io import BytesIO

import pytest
from lxml import html
from openpyxl import load_workbook

from taizhang.domain.forms.cost import add_effort
from taizhang.domain.forms.meter import measure_issued, measure_month
from taizhang.domain.imports.actions.import_runs import apply_in_transaction, clear_waiting_files
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.actions.entries.entries import EntryInput, add_entry
from taizhang.domain.registers.actions.versions.publication import publish_register
from taizhang.domain.registers.actions.versions.withdrawal import withdraw_register
from taizhang.domain.registers.models import Entry, Register
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Period
from tests.domain.refusals import refused
from tests.domain.registers.imports.offering import workbook
from tests.domain.registers.stored_rows import store_register
from tests.support.factories import registers
from tests.support.factories.orgs import SEED, organization
from tests.support.factories.register_examples.definitions import define
from tests.support.scenarios.district import actor, browser_of, read_to_do
from tests.web.registers.helpers import at, drop, read

pytestmark = [pytest.mark.django_db, pytest.mark.slow, pytest.mark.usefixtures("demo_day")]
HEADS = ["序号", "项目名称", "所在支部", "投入（元）"]
ROWS = [[1, "楼道亮灯", "汇金社区第一支部", 800], [2, "爱心菜园", "汇金二支部", 300]]
LATER = "/inbox/?view=later"
AWAITED = "/inbox/?view=others"
BASIS = {"title": "微实事", "document": "微实事工作方案", "ends_on": "2018-11-30"}


def last_run() -> ImportRun:
    return ImportRun.objects.order_by("id").last()


def answer(client, key: str, value: str) -> str:
    address = at("draft", last_run().pk)
    data = {"key": key, "answer": value, "next": address}
    return read(client.post(f"/imports/{last_run().pk}/answers/", data, follow=True))


def submit(client, **changes):
    return client.post(at("draft", last_run().pk), BASIS | changes, follow=True)


def publish_text(client, text: str) -> str:
    response = client.post(at("publication"), {"text": text, "publish": "1"}, follow=True)
    return " ".join(html.fromstring(response.text).xpath("//main//li/text()"))


def list_owners() -> dict[str, str]:
    return dict(Entry.objects.values_list("name", "organization__code"))


def fill_form(page: str, action: str) -> tuple[str, dict]:
    [form] = html.fromstring(page).xpath(f"//main//form[contains(@action, '{action}')]")
    return form.action, dict(form.form_values())


def test_a_column_of_branches_gives_each_its_rows_and_their_own_entries_are_measured(town):
    officer = browser_of(town.district_officer)
    page = read(drop(officer, HEADS, *ROWS))
    assert "由各党支部填写" in page and "每行归属“所在支部”" in page and "涉及4个党组织" in page
    assert "每填一项计20秒" in page and "所属单位" in page
    assert "organization" not in page.replace("of: organization", "")  # The editor shows the definition.
    submit(officer)
    register = Register.objects.get()
    assert list_owners() == {"楼道亮灯": "HJ1", "爱心菜园": "HJ2"}
    assert [field.label.zh for field in register.definition.fields.values()] == ["项目名称", "投入"]
    month = Period.parse("2018-M05")
    assert not measure_month(month)

    secretary = browser_of(town.secretary)
    assert "微实事" in read(secretary.get(at("registers")))
    page = read(secretary.get(at("entries", register.code)))
    assert "楼道亮灯" in page and "爱心菜园" not in page
    sheet = load_workbook(BytesIO(secretary.get(at("workbook", register.code)).getvalue())).active
    assert "所在支部" in [cell.value for cell in sheet[2]]
    name, amount = register.definition.fields
    [form] = html.fromstring(secretary.get(at("new", register.code)).text).xpath(f"//form[.//*[@name='{name}']]")
    secretary.post(at("new", register.code), dict(form.form_values()) | {name: "便民长椅", amount: "500"})
    assert list_owners()["便民长椅"] == "HJ1"
    assert {key: burden.seconds for key, burden in measure_month(month).items()} == {town.first.pk: 40}
    assert measure_issued(month, SEED.on)[town.district.pk].seconds == 40
    assert "台账“微实事”" in read(secretary.get("/filling/burden/HJ1/"))

    # The next file finds its register, and the same column gives the owners.
    drop(officer, HEADS, *ROWS, [3, "楼道亮灯", "大学路商圈联合支部", 100])
    run = apply_in_transaction(run=last_run(), where=WholeTree(), by=actor(town.district_officer))
    assert (run.added, run.unchanged) == (1, 2)
    assert Entry.objects.filter(name="楼道亮灯", organization=town.joint).exists()


def test_an_unknown_an_ambiguous_and_a_missing_name_are_asked_about(town):
    for code, parent in (("A1", town.community), ("A2", town.unit)):
        organization(Kind.BRANCH, parent, code=code, name="退休干部党支部", short_name="退休支部")
    officer = browser_of(town.district_officer)
    drop(officer, HEADS, *ROWS, [3, "晨练角", "退休干部党支部", 1], [4, "书屋", "会金三部", 2], [5, "驿站", "", 3])
    answers = {"office:退休干部党支部": "A2", "office:会金三部": "HJ2", "blank": "file"}
    assert {question["key"] for question in last_run().open_questions} == {*answers, "document"}
    assert submit(officer).status_code == 422
    for key, value in answers.items():
        answer(officer, key, value)
    submit(officer)
    assert [list_owners()[name] for name in ("晨练角", "书屋", "驿站")] == ["A2", "HJ2", town.district.code]


def test_a_merged_cell_names_the_branch_of_all_its_rows(town):
    officer = browser_of(town.district_officer)
    file = workbook(HEADS, ROWS[0], [2, "书屋", "", 5], ROWS[1], merged=["C2:C3"])
    file.name = "项目.xlsx"
    officer.post(at("recognition"), {"file": file}, follow=True)
    submit(officer)
    assert list_owners() == {"楼道亮灯": "HJ1", "书屋": "HJ1", "爱心菜园": "HJ2"}


def test_a_list_with_a_row_for_each_branch_keeps_the_name_as_its_key(town):
    officer = browser_of(town.district_officer)
    drop(officer, ["支部名称", "活动室面积"], ["汇金社区第一支部", 60], ["汇金社区第二支部", 45])
    submit(officer)
    assert list_owners() == {"汇金社区第一支部": "HJ1", "汇金社区第二支部": "HJ2"}
    drop(officer, ["支部名称", "活动室面积"], ["汇金社区第一支部", 65], ["汇金社区第二支部", 45])
    assert (last_run().changed, last_run().unchanged, last_run().open_questions) == (1, 1, [])


def test_a_branch_that_occurs_once_by_chance_is_not_the_key(town):
    officer = browser_of(town.district_officer)
    drop(officer, ["所在支部", "实事", "投入（元）"], ["汇金一支部", "亮灯", 60], ["汇金二支部", "菜园", 45])
    submit(officer)
    assert list_owners() == {"亮灯": "HJ1", "菜园": "HJ2"}


def test_a_column_that_may_only_name_helpers_decides_nothing_until_it_is_chosen(town):
    officer = browser_of(town.district_officer)
    page = read(drop(officer, ["序号", "项目名称", "结对支部", "投入（元）"], *ROWS))
    assert "各行均归本单位" in page and "党支部无需填写" in page
    assert "由各党支部填写" in answer(officer, "owner", "结对支部")
    assert "各行均归本单位" in answer(officer, "fillers", "committees")
    submit(officer)
    assert set(list_owners().values()) == {town.district.code}
    assert "微实事" not in read(browser_of(town.secretary).get(at("registers")))


def test_a_street_s_draft_is_published_for_its_own_area_by_one_approval(town):
    street, district = browser_of(town.street_officer), browser_of(town.district_officer)
    drop(street, HEADS, *ROWS)
    run = last_run()
    street.post(f"/imports/{run.pk}/application/")
    assert submit(street, document="").status_code == 422
    assert "等待审批" in read(submit(street))
    assert not Register.objects.exists() and "微实事" in street.get(AWAITED).text

    # While it waits, it cannot be changed, discarded or replaced, and its file does not expire.
    answer(street, "fillers", "committees")
    street.post(f"/imports/{run.pk}/cancellation/")
    drop(street, HEADS, *ROWS)
    assert clear_waiting_files(before=last_run().offered_at + timedelta(days=8), by=SEED) == 1
    assert street.post(at("draft_decision", run.pk), {"verdict": "approve"}).status_code == 403

    page = district.get("/inbox/?kind=register-drafts").text
    assert all(text in page for text in ("微实事工作方案", "2018年11月30日", "项目名称、投入", "涉及3个党组织"))
    assert "楼道亮灯" not in page
    address, values = fill_form(page, "/decision/")
    district.post(address, values | {"verdict": "approve"})
    register = Register.objects.get()
    assert (register.title_zh, str(register.ends_on)) == ("微实事", "2018-11-30")
    assert list_owners() == {"楼道亮灯": "HJ1", "爱心菜园": "HJ2"}
    assert "孙丽已通过台账草案“微实事”" in read(street.get("/inbox/?view=messages"))
    assert "审批通过" in read(street.get(at("draft", run.pk), follow=True))

    name = register.definition.key
    with pytest.raises(Refused, match="教育局支部"):
        add_entry(register=register, entry=EntryInput(town.unit_branch, {name: "长椅"}), by=SEED)
    page = district.get(at("new", register.code)).text
    assert "汇金社区第一支部" in page and "区教育局机关支部" not in page


def test_a_branch_is_asked_once_and_keeps_the_list_as_later_work_until_its_end(town, settings):
    street = browser_of(town.street_officer)
    drop(street, HEADS, *ROWS)
    submit(street)
    assert not Notice.objects.filter(kind="register-issued").exists()
    browser_of(town.district_officer).post(at("draft_decision", last_run().pk), {"verdict": "approve"})
    secretary = browser_of(town.secretary)
    assert "下发了台账“微实事”，请于2018年11月30日前填写" in read(secretary.get("/"))
    notice = Notice.objects.get(kind="register-issued", person=town.secretary.person)
    assert "楼道亮灯" in read(secretary.get(f"/notices/{notice.pk}/", follow=True))
    assert "微实事" not in read_to_do(secretary) and "微实事" in read(secretary.get(LATER))
    assert "微实事" not in read(street.get(LATER))

    today = settings.TODAY
    settings.TODAY = Register.objects.get().ends_on + timedelta(days=1)
    assert "微实事" not in read(browser_of(town.secretary).get(LATER))
    settings.TODAY = today
    withdraw_register(code=Register.objects.get().code, because="误发", by=actor(town.district_officer))
    assert "微实事" not in read(secretary.get(LATER))


def test_a_list_over_the_cap_is_published_only_with_the_district_s_document(town):
    add_effort(organization_id=town.first.pk, source="records", inputs=1, seconds=1790, on=SEED.on)
    street, district = browser_of(town.street_officer), browser_of(town.district_officer)
    assert "其中1个再填一行即超过本月上限" in read(drop(street, HEADS, *ROWS))
    submit(street, cap_basis="街道通知")
    address, values = fill_form(district.get(at("draft_review", last_run().pk)).text, "/decision/")
    assert "cap_basis" in values
    assert "将达31分钟" in read(district.post(address, values | {"verdict": "approve"}, follow=True))
    assert not Register.objects.exists()
    district.post(address, values | {"verdict": "approve", "cap_basis": "区委5号文"})
    assert Register.objects.count() == 1

    drop(district, ["支部名称", "活动室面积"], ["汇金社区第一支部", 60], ["汇金社区第二支部", 45])
    answer(district, "document", "阵地建设方案")
    district.post(f"/imports/{last_run().pk}/application/")
    assert "超上限下发的文件依据" in read(submit(district, title="活动室"))
    assert Register.objects.count() == 1
    submit(district, title="活动室", cap_basis="区委6号文")
    assert Register.objects.count() == 2

    text = define().text
    assert "将达31分钟" in publish_text(district, text)
    assert "2029" in publish_text(district, text.replace("2027-12-31", "2029-12-31") + "cap_basis: 区委7号文\n")
    assert Register.objects.count() == 2
    publish_text(district, text + "cap_basis: 区委7号文\n")
    assert {row.definition.cap_basis for row in Register.objects.all()} == {"区委5号文", "区委6号文", "区委7号文"}
    store_register(define(code="older"))
    assert 'name="cap_basis"' not in district.get(at("settings", "older")).text
    with refused("burden.over-cap"):
        publish_register(definition=define("seats: {type: whole, label: {zh: 座位}}", code="older", version=2), by=SEED)


def test_a_register_that_names_no_issuer_is_the_districts_burden_unless_it_is_supplied(town):
    month = Period.parse("2018-M05")
    street = actor(town.street_officer)
    training = EntryInput(town.street, {"name": "书记班", "kind": "rotation"})
    add_entry(register=registers.register("trainings"), entry=training, by=street)
    assert not measure_month(month)
    add_entry(register=store_register(define()), entry=EntryInput(town.street, {"name": "甲室"}), by=street)
    assert {key: burden.seconds for key, burden in measure_month(month).items()} == {town.street.pk: 20}
    assert measure_issued(month, SEED.on)[town.district.pk].seconds == 20


def test_a_withdrawn_or_returned_draft_publishes_nothing_and_can_be_corrected(town):
    street, district = browser_of(town.street_officer), browser_of(town.district_officer)
    drop(street, HEADS, *ROWS)
    submit(street)
    key = last_run().pk
    address, values = fill_form(district.get(at("draft_review", key)).text, "/decision/")
    street.post(at("draft_withdrawal", key), follow=True)
    assert "微实事" not in read_to_do(district) + street.get(AWAITED).text
    assert "微实事工作方案" in street.get(at("draft", key)).text

    submit(street, ends_on="2020-12-31")
    district.post(address, values | {"verdict": "approve"})  # This page showed another last day.
    assert not Register.objects.exists()
    district.post(address, {"verdict": "return", "because": "期限过长"})
    Notice.objects.update(read_at=SEED.at)
    to_do = read(street.get("/inbox/"))
    assert "期限过长" in to_do and "修改" in to_do and "阅读" not in to_do
    assert "未作任何修改" in read(submit(street, ends_on="2020-12-31"))
    street.post(f"/imports/{key}/cancellation/")
    assert "期限过长" not in read_to_do(street)
    assert not Register.objects.exists()
