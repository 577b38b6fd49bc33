"""A person acts only on what they saw. Every test also observes that each decision rests on a row."""

from dataclasses import replace
from datetime import date

import pytest
from lxml import html

from taizhang.core.actions import Note, action, attempt, last_entry_number, note, raise_after_checks
from taizhang.core.unseen import Unseen
from taizhang.domain.records.actions.records import revise_record, withdraw_record
from taizhang.domain.records.entry import RecordEntry
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.ids import uuid7
from taizhang.kernel.workflow import State
from tests.everywhere.invariants.action_kinds import list_actions
from tests.everywhere.invariants.audit_rules import Call
from tests.everywhere.invariants.seen_rules import UNBOUND, describe_fault
from tests.support.scenarios.district import actor, district, gathering
from tests.web.cast import browser_of, read_form

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
REASON = "签到表与记录的人数不符，请核对"


@pytest.fixture
def cast(settings):
    settings.TODAY = date(2018, 5, 31)
    return district()


@action
def leave_note(*, verb, by, subject=None, **more):
    note(Note(verb, subject, by, **more))


def revise(cast, record, **changes):
    values = {"institutions": ("L05",), "title": record.title, "topics": ("领学原文",), "held_on": record.held_on}
    entry = RecordEntry(id=record.pk, organization_id=record.organization_id, **values | changes)
    revise_record(entry=entry, by=actor(cast.secretary))


def read_state(record):
    return Submission.objects.get(pk=record.submission_id).state


def read_messages(response):
    return " ".join(html.fromstring(response.text).find_class("tz-messages")[0].text_content().split())


def test_only_a_later_change_of_the_same_row_by_somebody_else_refuses(cast):
    colleague = actor(cast.district_officer)
    leave_note(verb="orgs.rename", subject=cast.first, by=colleague)
    by = replace(actor(cast.street_officer), seen=last_entry_number())
    leave_note(verb="orgs.rename", subject=cast.second, by=colleague)
    leave_note(verb="people.reveal", subject=cast.first, by=colleague)
    for _own_change in range(2):
        leave_note(verb="orgs.close", subject=cast.first, by=by)

    leave_note(verb="duties.redate", subjects=[uuid7(), cast.first.pk], by=colleague)
    last = last_entry_number()
    for basis in ({"subject": cast.first}, {"subjects": [cast.first.pk]}, {"rests_on": [cast.second.pk]}):
        with pytest.raises(Unseen):
            leave_note(verb="orgs.close", by=by, **basis)
    assert last_entry_number() == last
    leave_note(verb="orgs.close", subject=cast.first, rests_on=(), by=by)
    leave_note(verb="orgs.close", subject=cast.first, by=replace(by, seen=last))


def test_nobody_is_asked_a_question_about_what_a_colleague_has_changed(cast):
    @action
    def ask(*, by):
        raise_after_checks(LookupError("Are you sure?"))
        note(Note("orgs.close", cast.first, by))

    by = replace(actor(cast.street_officer), seen=last_entry_number())
    with pytest.raises(LookupError):
        ask(by=by)
    with pytest.raises(LookupError), attempt():
        ask(by=by)
    assert last_entry_number() == by.seen
    leave_note(verb="orgs.rename", subject=cast.first, by=actor(cast.district_officer))
    with pytest.raises(Unseen):
        ask(by=by)


@pytest.mark.parametrize(("answer", "state"), [("approval", State.APPROVED), ("return", State.RETURNED)])
def test_an_open_page_decides_nothing_on_a_revised_record_and_tells_what_changed(cast, answer, state):
    record = gathering(cast, place="会议室")
    office = browser_of(cast.street_officer)
    page = f"/reviews/{record.submission_id}/"
    form = read_form(office.get(page), f"{page}approval/") | {"because": REASON}
    revise(cast, record, place="二楼活动室")

    refused = office.post(f"{page}{answer}/", form, headers={"Referer": page}, follow=True)
    assert read_state(record) == State.SUBMITTED
    message = read_messages(refused)
    assert f"{cast.secretary.person.name}于" in message and REASON in message
    assert f"修改记录“{record.title}”，地点由“会议室”改为“二楼活动室”。" in message
    office.post(f"{page}{answer}/", read_form(refused, f"{page}approval/") | {"because": REASON})
    assert read_state(record) == state


def test_a_refusal_for_a_new_state_also_names_the_colleague_and_marks_the_input_of_the_typed_text(cast):
    record = gathering(cast)
    office = browser_of(cast.street_officer)
    page = f"/reviews/{record.submission_id}/"
    form = read_form(office.get(page), f"{page}approval/") | {"because": REASON}
    withdraw_record(activity=record, by=actor(cast.secretary))

    refused = office.post(f"{page}return/", form, headers={"Referer": "/inbox/"}, follow=True)
    assert cast.secretary.person.name in read_messages(refused)
    assert html.fromstring(refused.text).xpath("//@data-typed-for") == [f"{page}return/ because"]


def test_a_batch_skips_and_names_the_revised_record_although_a_colleague_approved_another(cast):
    kept = gathering(cast, "L05", title="学习党章")
    revised = gathering(cast, "L03", title="五月党课", held_on=date(2018, 5, 9))
    other = gathering(cast, "L02", title="支委会议", held_on=date(2018, 5, 3))
    office = browser_of(cast.street_officer)
    preview = office.get("/reviews/approvals/", {"id": [kept.submission_id, revised.submission_id]})
    form = read_form(preview, "/reviews/approvals/")
    revise(cast, revised, institutions=("L03",), place="二楼活动室")
    browser_of(cast.district_officer).post(f"/reviews/{other.submission_id}/approval/", {"because": REASON})

    message = read_messages(office.post("/reviews/approvals/", form, follow=True))
    assert [read_state(record) for record in (kept, revised)] == [State.APPROVED, State.SUBMITTED]
    assert "五月党课" in message and "学习党章" not in message


def test_a_decision_that_rests_on_no_row_is_found_and_each_exemption_is_of_a_decision(cast):
    by = actor(cast.street_officer)
    assert describe_fault(Call("records.approve_records", notes=[Note("records.approve", None, by)]))
    assert not describe_fault(Call("records.approve_records", notes=[Note("records.approve", cast.first, by)]))
    assert UNBOUND.keys() <= set(list_actions("decides"))
