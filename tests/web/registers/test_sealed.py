"""Registers with personal details: open as far as one may reveal, noted on every way out, and kept by no browser."""

import re
from datetime import timedelta
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from openpyxl import load_workbook

from taizhang.core.actions import Note, action, note
from taizhang.core.models import AuditEntry
from taizhang.domain.access.actions.grants import give_grant
from taizhang.domain.access.roles import Permission, Reach, Role
from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.models import Duty, Waiver
from taizhang.domain.imports.actions.import_runs import apply_in_transaction
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.names import placement
from taizhang.domain.registers.actions.entries.disclosure import LOOK, reveal_numbers
from taizhang.domain.registers.actions.entries.entries import remove_entry
from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows
from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.registers.actions.versions.publication import publish_register
from taizhang.domain.registers.definitions.reader.files import parse_definition
from taizhang.domain.registers.models import Entry
from taizhang.domain.reports.fields.catalogue import FieldReader
from taizhang.domain.reports.fields.scope import Scope
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Period
from taizhang.web.api.keys.forms import KeyForm
from tests.support.factories.orgs import DAY, FOUNDED, SEED
from tests.support.factories.registers import entry, register
from tests.support.response_texts import read_text
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once
from tests.web.api.programs import new, program_of
from tests.web.registers.helpers import HARDSHIP, at, history, said, workbook

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
OURS = "刘新"
THEIRS = "刘远山"
LIST = "/registers/hardship/"
LISTS = (
    *(f"{LIST}{each}" for each in ("", "?view=board", "?view=timeline", "?format=xlsx", "?format=print")),
    *(f"{LIST}{each}" for each in ("grid/", "workbook/", "?on=2018-05-31&q=刘")),
    "/api/v1/registers/hardship/entries",
    "/search/?q=刘",
)


@pytest.fixture
@built_once
def entries(town) -> tuple[Entry, Entry]:
    """One of the first branch and one of the second, each with a step, a paper and a grant."""
    found = register(text=HARDSHIP)
    made = []
    for place, name, need in ((town.first, OURS, 1100), (town.second, THEIRS, 7700)):
        made.append(entry(found, place, name=name, need=need))
        paper = SimpleUploadedFile(f"{name}的病历.txt", f"{name}的病历".encode())
        take_step(entry=made[-1], step="found", on=DAY, files=[paper], by=SEED)
        add_log_rows(entry=made[-1], log="grants", rows=[LogInput(DAY, {"amount": need - 1})], by=SEED)
    return made[0], made[1]


@pytest.fixture
def both(town):
    """A leader of the district who is secretary of the first branch as well."""
    post = {"role": Role.SECRETARY, "organization": town.first, "reach": Reach.OWN, "starts_on": FOUNDED}
    give_grant(person=town.leader.person, **post, by=SEED)
    return browser_of(town.leader)


def read(response) -> str:
    """The text of a page, a file or a workbook."""
    content = b"".join(response.streaming_content) if response.streaming else response.content
    return str(list(load_workbook(BytesIO(content)).active.values)) if content[:2] == b"PK" else content.decode()


def looks(of: Entry) -> int:
    return AuditEntry.objects.involving(of.pk).filter(verb=LOOK).count()


def addresses(of: Entry) -> list[str]:
    step = of.steps_taken.get()
    paper = at("file", step.pk, step.files.get().pk)
    return [at("entry", of.pk), at("changing", of.pk), paper, history(of), f"/api/v1/registers/entries/{of.pk}"]


def test_every_way_out_shows_only_where_one_may_reveal_notes_one_look_and_is_not_stored(entries, both):
    ours, theirs = entries
    for count, address in enumerate([*LISTS, *addresses(ours)], start=1):
        response = both.get(address)
        text = read(response)
        assert (OURS in text, THEIRS in text, looks(ours)) == (True, False, count), address
        assert response.headers["Cache-Control"] == "no-store", address
    for address in addresses(theirs):
        response = both.get(address)
        assert response.status_code in (403, 404, 422), address
        assert THEIRS not in read(response), address
    assert looks(theirs) == 0


def test_totals_charts_and_counts_are_of_the_entries_that_one_may_open(town, entries, both):
    page = said(both.get(LIST))
    assert "1,100.00" in page and "8,800" not in page
    chart = both.get(f"{LIST}?view=chart")
    assert "1099" in said(chart) and "8798" not in said(chart)
    assert (looks(entries[0]), chart.headers["Cache-Control"]) == (2, "no-store")
    assert re.search(r">\s*1[项人]", said(both.get(at("registers"))))
    assert "8,800" in said(browser_of(town.district_officer).get(LIST))


def test_a_list_is_one_entry_of_the_trail_and_whoever_it_names_reads_who_looked(town, entries):
    named = entry(entries[0].register, town.first, name="周宁", helper=town.member.person.name)
    browser_of(town.district_officer).get(LIST)
    assert AuditEntry.objects.get(verb=LOOK).subjects.count() == 3
    secretary = browser_of(town.secretary)
    assert "孙丽" in said(secretary.get(f"{history(named)}&looks=1"))
    assert "孙丽" not in said(secretary.get(history(named)))
    mine = said(browser_of(town.member).get("/me/data/")).partition('id="looks"')[2]
    assert "孙丽" in mine and "困难帮扶" in mine and "周宁" not in mine
    assert "本月被查看3次" in said(browser_of(town.member).get("/me/"))  # the list, and its history twice


def test_a_register_without_personal_details_leaves_no_look(town):
    made = entry(register(), town.street)
    officer = browser_of(town.district_officer)
    for address in (at("entry", made.pk), at("entries", made.register_code), at("workbook", made.register_code)):
        assert officer.get(address).status_code == 200
    assert officer.get(f"/api/v1/registers/entries/{made.pk}").headers["Cache-Control"] == "private, no-cache"
    assert looks(made) == 0


def test_a_later_version_seals_the_days_before_it(town):
    first = register(text=HARDSHIP.replace("sensitive: true", ""))
    entry(first, town.first, DAY - timedelta(days=60), name=OURS)
    register(text=HARDSHIP.replace("version: 1", "version: 2").replace("from: 2018-01-01", "from: 2018-05-01"))
    assert OURS not in read(browser_of(town.leader).get(f"{LIST}?on=2018-04-30"))


def test_no_link_leads_to_a_register_or_an_import_that_is_refused(town, entries):
    leader = browser_of(town.leader)
    duty = Duty.objects.get(organization=town.first, title__endswith="帮扶")
    assert LIST not in said(leader.get(at("registers")))
    assert at("entry", entries[0].pk) not in said(leader.get(f"/duties/{duty.pk}/"))
    assert at("upload", "hardship") not in said(browser_of(town.secretary).get(LIST))
    assert at("upload", "hardship") in said(browser_of(town.street_officer).get(LIST))


def test_a_recorder_who_is_secretary_elsewhere_adds_entries_only_there(town, entries):
    post = {"role": Role.SECRETARY, "organization": town.second, "reach": Reach.OWN, "starts_on": FOUNDED}
    give_grant(person=town.recorder.person, **post, by=SEED)
    form = {"id": new(), "organization": town.first.code, "opened_on": DAY, "name": "周宁"}
    assert browser_of(town.recorder).post(at("new", "hardship"), form).status_code == 422
    sent = {"id": new(), "organization": town.first.code, "values": {"name": "周宁"}}
    assert program_of(town.reloaded("recorder")).post("registers/hardship/entries", sent).status_code == 403
    assert Entry.objects.count() == 2


def test_a_key_opens_a_sealed_register_with_the_right_that_is_offered_for_it(town, entries):
    officer = town.reloaded("district_officer")
    refused = program_of(officer, Permission.REGISTERS_VIEW).get("registers/hardship/entries")
    assert (refused.status_code, refused.json()["code"]) == (403, "registers.sealed")
    program = program_of(officer, Permission.REGISTERS_VIEW, Permission.PEOPLE_REVEAL, over=town.first)
    assert [each["name"] for each in program.get("registers/hardship/entries").json()["items"]] == [OURS]
    assert AuditEntry.objects.get(verb=LOOK).details["key"] == "汇总程序"
    export = f"{LIST}?format=xlsx"
    refused = program_of(officer, Permission.REGISTERS_VIEW).get(export)
    assert (refused.status_code, "people.reveal" in refused.json()["remedy"]) == (403, True)
    reader = program_of(
        town.reloaded("street_officer"), Permission.REGISTERS_VIEW, Permission.PEOPLE_REVEAL, over=town.first
    )
    assert OURS in read_text(reader.get(export))
    look = AuditEntry.objects.get(verb=LOOK, actor_id=town.street_officer.person_id)
    assert (look.subject_id, look.channel, look.details["key"]) == (entries[0].pk, "api", "汇总程序")
    choices = dict(KeyForm(None, officer, DAY).fields["permissions"].choices)
    assert "caution" in str(choices["people.reveal"])


def test_the_preview_of_an_import_is_a_look_and_no_look_keeps_it_from_being_undone(town, entries):
    officer = browser_of(town.district_officer)
    file = workbook(["帮扶对象", "所需资金（元）"], [OURS, 1200], ["周宁", 5])
    preview = officer.post(at("upload", "hardship"), {"file": file, "organization": town.first.code}, follow=True)
    assert (preview.headers["Cache-Control"], looks(entries[0]), looks(entries[1])) == ("no-store", 1, 0)
    run = ImportRun.objects.get()
    program = program_of(town.reloaded("district_officer"), Permission.IMPORTS_RUN)
    assert program.get(f"imports/{run.pk}").status_code == 403
    run = apply_in_transaction(run=run, where=WholeTree(), by=SEED)
    added = Entry.objects.get(name="周宁")
    _note_as_before(added)
    officer.get(LIST)
    undo_import(run=run, by=SEED)
    assert not Entry.objects.filter(name="周宁").exists()
    assert "周宁" not in read(browser_of(town.audit_admin).get(reverse("access_audit")))


def test_an_entry_that_a_preview_shows_as_missing_is_looked_at(town, entries):
    officer = browser_of(town.district_officer)
    heads = ["帮扶对象", "所需资金（元）"]
    sent = {"file": workbook(heads, [OURS, 1200], ["周宁", 5]), "organization": town.first.code}
    officer.post(at("upload", "hardship"), sent)
    apply_in_transaction(run=ImportRun.objects.get(), where=WholeTree(), by=SEED)
    preview = officer.post(at("upload", "hardship"), {**sent, "file": workbook(heads, [OURS, 1200])}, follow=True)
    assert ("周宁" in said(preview), looks(Entry.objects.get(name="周宁"))) == (True, 1)


@action
def _note_as_before(of: Entry) -> None:
    """Leave an entry in the trail as earlier versions did: with the name."""
    note(Note(LOOK, of, SEED, of.organization_id, label=of.name))


def test_the_trail_gets_no_name_and_shows_none_that_it_has(town, entries):
    ours = entries[0]
    assert not AuditEntry.objects.filter(subject_label__contains=OURS).exists()
    _note_as_before(ours)
    remove_entry(entry=ours, because=f"{OURS}已经脱困", by=SEED)
    assert OURS not in Waiver.objects.get().because
    auditor = browser_of(town.audit_admin)
    trail = reverse("access_audit")
    numbers = AuditEntry.objects.order_by("-number").values_list("number", flat=True)[:4]
    pages = (trail, f"{trail}?format=xlsx", f"{trail}?format=print", history(ours), f"{history(ours)}&looks=1")
    for address in (*pages, *(reverse("access_audit_entry", args=[each]) for each in numbers)):
        response = auditor.get(address)
        assert response.status_code == 200 and OURS not in read(response), address
    assert "困难帮扶 2018-0001" not in said(auditor.get(trail, {"subject": OURS}))
    assert "困难帮扶 2018-0001" in said(auditor.get(trail, {"subject": "2018-0001", "verb": LOOK}))
    assert f"{OURS}已经脱困" in said(browser_of(town.secretary).get(history(ours)))


@pytest.mark.parametrize("follow", [True, False])
def test_a_register_that_becomes_sensitive_leaves_no_name_in_duties_reviews_or_notices(town, follow):
    text = HARDSHIP.replace("months: 1}", "months: 1}, review: true")
    first = register(text=text.replace("sensitive: true", ""))
    waiting, waived, removed, later = (entry(first, town.first, name=f"{OURS}{letter}") for letter in "甲乙丙丁")
    for row in (waiting, waived, removed):
        take_step(entry=row, step="found", on=DAY, by=SEED)
    take_step(entry=waiting, step="helped", on=DAY, by=SEED)
    duty = Duty.objects.get(title=f"{OURS}乙 · 帮扶")
    waive_duty(duty=duty, because="已迁出", by=SEED)
    remove_entry(entry=removed, because=f"{OURS}已经脱困", by=SEED)
    columns = ((Duty, "title"), (Waiver, "because"), (Submission, "label"), (Notice, "about_label"))
    pages = [(town.leader, f"/history/?subject={duty.pk}"), (town.leader, "/api/v1/organizations/HJ1/changes")]

    def find_name() -> list[bool]:
        stored = [model.objects.filter(**{f"{column}__contains": OURS}).exists() for model, column in columns]
        return stored + [OURS in read(browser_of(account).get(address)) for account, address in pages]

    assert find_name() == [True] * 6
    publish_register(
        definition=parse_definition(text.replace("version: 1", "version: 2").encode(), "hardship"),
        follow=follow,
        by=SEED,
    )
    take_step(entry=later, step="found", on=DAY, by=SEED)
    assert find_name() == [False] * 6
    assert Duty.objects.get(pk=duty.pk).title == "困难帮扶 2018-0002 · 帮扶"
    assert "困难帮扶 2018" not in said(browser_of(town.audit_admin).get(reverse("access_audit"), {"subject": OURS}))


def test_the_history_of_a_person_tells_of_an_entry_only_to_its_readers_and_to_the_person(town):
    text = HARDSHIP.replace("of: organization", "of: person").replace("name: {type: text", "name: {type: person")
    hardship = register(text=text.replace("helper: {type: person", "phone: {type: phone"))
    row = entry(hardship, town.first, name=str(town.member.person_id), phone="13800004417")
    reveal_numbers(
        numbers={row: [(hardship.definition.fields["phone"], row.values["phone"])]}, because="回访核实", by=SEED
    )
    address = f"/history/?subject={town.member.person_id}&kind=person"
    users = (town.secretary, town.member, town.recorder, town.leader)
    assert ["困难帮扶 2018" in said(browser_of(user).get(address)) for user in users] == [True, True, False, False]


def test_a_document_calculates_a_measure_only_for_a_user_who_may_count_the_entries(town, entries):
    field = "register.hardship.needed"

    def calculate(user: str, *, withholds: bool) -> str:
        viewer = Viewer(town.reloaded(user), DAY, DAY)
        scope = Scope(placement(town.first.pk, DAY), Period.of_year(2018), DAY, user=viewer)
        reader = FieldReader(scope, withholds=withholds)
        reader.load([field])
        return reader.one(field).text

    assert [calculate(user, withholds=True) for user in ("secretary", "recorder")] == ["1,100", "（无权查看）"]
    assert calculate("street_officer", withholds=False) == "1,100"
    with pytest.raises(Refused, match="You do not have access"):
        calculate("leader", withholds=False)
