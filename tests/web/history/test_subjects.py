"""Histories of every noun: who may read them, what the acts on many say of one, and what stood there on a day."""

from datetime import date, datetime
from zoneinfo import ZoneInfo

import pytest
from django.apps import apps
from django.db.models import UUIDField

from taizhang.core.actions import audit_kind
from taizhang.core.models import AuditEntry
from taizhang.domain.access.models import Grant
from taizhang.domain.duties.models import Pack
from taizhang.domain.inspections.supervision.actions import publish_coverage
from taizhang.domain.orgs.actions.calendar import change_calendar
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.calendar import DayEntry
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.records.actions.records import revise_record
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.records.entries.entry import RecordEntry
from taizhang.web.access.verbs import VERBS
from taizhang.web.history.entries import effective_day, list_items_on
from taizhang.web.history.subjects import OWNER_KINDS, REGISTERS, SUBJECT_KINDS
from tests.support.factories import burden, inspections
from tests.support.scenarios.district import actor, gathering
from tests.web.history.helpers import read

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 5, 20)
NOON = datetime(2018, 5, 20, 12, tzinfo=ZoneInfo("Asia/Shanghai"))

# Nouns to which nothing is done by themselves: each is a part of one that has a history, by what it is part of.
TOLD_ELSEWHERE = {
    "an organisation or a person": ("instruction", "notice", "address", "addressee", "digest", "delivery", "attempt"),
    "a person": ("personmerge", "mergeundo", "pastabsence"),
    "an organisation": ("exemptiondecision",),
    "a record or an organisation": ("quarterlook", "verdictobjection"),
    "an account": ("recovery",),
    "a record": ("step", "claim", "mention", "draft", "checkin", "leave", "secondlook"),
    "a duty": ("closing", "explanation", "dutysubmission", "judgement"),
    "a pack or a period": ("programmeitem", "standard", "seal", "frozenfacts", "schemedraft", "packdraft", "effort"),
    "the programme": ("programmerevision", "projectlink"),
    "a scheme": ("schemewithdrawal",),
    "a form": ("question", "blankfile"),
    "a circular": ("recall",),
    "an assignment": ("recipient", "repetition", "watchedrow"),
    "a plan, a draw, a visit": (
        "widening",
        "drawresult",
        "assignment",
        "cancellation",
        "conclusion",
        "charge",
        "omission",
    ),
    "a finding": ("falserecord", "findingobjection"),
    "what was seen there": ("observation", "picture", "rectification", "progress", "recheck", "clarification"),
    "an appraisal": ("appraisalline", "gradecorrection", "discardedsheet"),
    "a talk or a round of scores, without names or words": ("talknote", "membermark", "memberscore"),
    "a review meeting": ("panelseat",),
    "what holds a ballot": ("anonymousballot", "entitlement", "count"),
    "a collection of dues": ("payment",),
    "a report": ("reportfile", "reportstep", "citation", "keyitem"),
    "an entry of a register, a channel": ("participation", "layout", "rollover", "turn", "subscription"),
    "the entry from which it is calculated": ("storedoutlook",),
    "the entry that moved": ("entrymove",),
    "a step of an entry": ("stepmeeting",),
    "a register of applicants": ("admissionplan", "uncertainmatch"),
    "an exam, without any answer": ("sitting", "slip"),
    "a question bank or a paper": ("questionimport", "pool"),
    "a course": ("session", "sessionattendance", "invitation", "share"),
    "the entry of a committee's meeting": ("meetingsheet", "resolution"),
    "an import": ("importundo", "importedrow", "importcoverage"),
    "an election": ("exclusion", "candidate", "electionround", "deletedround"),
    "a consultation": ("diagnosis", "prescription", "followup"),
    "the page of the year end": ("yearenddecision",),
    "the installation, in the audit trail": ("keyreplacement", "trustedday", "archive"),
    "nobody but those concerned": ("case", "casestep", "sampledraw", "sample", "reading"),
}


def of(key, kind: str = "", **query: str) -> str:
    return f"/history/?subject={key}&kind={kind}" + "".join(f"&{name}={value}" for name, value in query.items())


def test_every_kind_names_a_model_a_column_and_a_kind_that_exist():
    for kind, noun in SUBJECT_KINDS.items():
        model = apps.get_model(noun.model)
        assert audit_kind(model) == kind
        assert not noun.of or hasattr(model, noun.of)
        assert not noun.own or model._default_manager.filter(**{noun.own: None}).count() >= 0
        assert not noun.of or OWNER_KINDS.get(kind, noun.of.removesuffix("_id")) in SUBJECT_KINDS


def test_every_noun_has_a_history_or_is_told_in_that_of_another():
    nouns = {
        audit_kind(model)
        for model in apps.get_models()
        if model.__module__.startswith("taizhang") and isinstance(model._meta.pk, UUIDField)
    }
    assert nouns - SUBJECT_KINDS.keys() == {name for names in TOLD_ELSEWHERE.values() for name in names}


def test_the_verbs_of_a_register_are_those_of_the_trail():
    for register in REGISTERS.values():
        assert all(any(verb.startswith(start) for verb in VERBS) for start in register.verbs)


def test_a_revision_tells_each_field_as_it_was_and_as_it_is(signed_in, cast):
    activity = gathering(cast)
    entry = RecordEntry(
        id=activity.pk,
        organization_id=cast.first.pk,
        institutions=("L05",),
        title="学习新党章",
        held_on=date(2018, 5, 15),
        chair_id=cast.secretary.person_id,
    )
    revise_record(entry=entry, by=actor(cast.secretary, NOON))
    page = read(signed_in("secretary"), of(activity.pk))
    assert "<del>学习党的十九大精神</del>" in page and "<ins>学习新党章</ins>" in page
    assert "2018年5月16日" in page and "2018年5月15日" in page
    assert "<ins>周建华</ins>" in page
    assert "均未修改" not in read(signed_in("secretary"), of(activity.pk, on="2018-05-01"))  # It did not exist yet.
    then = read(signed_in("secretary"), of(activity.pk, on="2018-05-19"))
    assert "2018年5月19日当日情况" in then and "<dd>学习党的十九大精神</dd>" in then
    assert "<dd>学习新党章</dd>" not in then
    assert "<dd>学习新党章</dd>" in read(signed_in("secretary"), of(activity.pk, on="2018-05-20"))


def test_an_audit_administrator_reads_which_parts_changed_and_not_what_they_said(signed_in, cast):
    activity = gathering(cast)
    changed = RecordEntry(
        id=activity.pk, organization_id=cast.first.pk, institutions=("L05",), title="新题目", held_on=activity.held_on
    )
    revise_record(entry=changed, by=actor(cast.secretary, NOON))
    page = read(signed_in("audit_admin"), of(activity.pk))
    assert "标题" in page or "题目" in page
    assert "<ins>" not in page and f"/records/{activity.pk}/" not in page


def test_the_table_of_working_days_has_a_history(signed_in, cast):
    by = actor(cast.district_officer, NOON)
    source = "国办发明电〔2017〕12号"
    change_calendar(entries=[DayEntry(date(2018, 6, 16), True, "调休")], because="端午调休", source=source, by=by)
    page = read(signed_in("secretary"), "/history/workdays/")
    assert "2018-06-16" in page and "端午调休" in page
    assert signed_in("system_admin").get("/history/workdays/").status_code == 404
    assert signed_in("secretary").get("/history/nothing/").status_code == 404


def test_packs_grants_and_imports_are_open_to_those_who_see_them(signed_in, cast):
    pack = Pack.objects.get()
    grant = Grant.objects.get(person=cast.secretary.person)
    assert signed_in("secretary").get(of(pack.pk, "pack")).status_code == 200
    assert signed_in("system_admin").get(of(pack.pk, "pack")).status_code == 404
    assert {signed_in(part).get(of(grant.pk, "grant")).status_code for part in ("security_admin", "secretary")} == {200}
    assert signed_in("street_officer").get(of(grant.pk, "grant")).status_code == 404


def test_the_old_name_of_a_review_is_no_identifier(signed_in, cast):
    activity = gathering(cast)
    approve_records(submission_ids=[activity.submission_id], by=actor(cast.street_officer, NOON))
    page = read(signed_in("street_officer"), of(activity.submission_id))
    assert "activity " not in page and activity.title in page


def test_a_row_that_is_gone_is_judged_by_its_last_entry(signed_in, cast):
    person = Person.objects.get(name="HJ1党员3")
    end_membership(person=person, on=DAY, because="转往外地", by=actor(cast.street_officer, NOON))
    assert "转往外地" in read(signed_in("secretary"), f"/people/{person.pk}/history/")
    membership = Membership.objects.get(person=person)
    assert signed_in("street_officer").get(of(membership.pk, "membership")).status_code == 200


def test_what_an_item_said_on_a_day_is_the_last_change_until_then_or_what_the_next_one_found():
    def entry(number: int, day: int, old: str, new: str) -> AuditEntry:
        at = datetime(2018, 5, day, 12, tzinfo=ZoneInfo("Asia/Shanghai"))
        return AuditEntry(number=number, verb="orgs.describe", at=at, details={"contact_name": [old, new]})

    entries = [entry(1, 3, "甲", "乙"), entry(2, 10, "乙", "丙")]
    assert [list_items_on(entries, date(2018, 5, day))["contact_name"] for day in (1, 3, 9, 10)] == [
        "甲",
        "乙",
        "乙",
        "丙",
    ]
    assert effective_day(entries[0]) == date(2018, 5, 3)
    assert list_items_on([], DAY) == {}


def test_a_history_opens_only_with_the_page_of_its_subject(signed_in, cast):
    by = actor(cast.district_officer)
    form = burden.collection_form(by, owner=cast.district, expires_on=date(2018, 12, 31))
    version = inspections.coverage()
    inspections.charge(version)
    publish_coverage(draft=version, by=by)
    officer = signed_in("street_officer")
    for row, outsider in ((form, "member"), (version, "member"), (gathering(cast).submission, "secretary")):
        address = of(row.pk, audit_kind(row))
        assert [client.get(address).status_code for client in (officer, signed_in(outsider))] == [200, 404], row
