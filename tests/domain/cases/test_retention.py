"""What is due goes every night and leaves one line; evidence, ledgers and the audit trail stay."""

from datetime import timedelta

import pytest
from django.contrib.sessions.backends.db import SessionStore
from django.contrib.sessions.models import Session
from django.core.cache import cache
from django.utils import timezone

from taizhang.core.actor import Actor, Channel, system_actor
from taizhang.core.models import AuditEntry
from taizhang.core.retention import MINIMUM_AUDIT_DAYS, RETENTION_RULES, SWEEPS, clear_expired, find_retention_rule
from taizhang.core.verification.audit_trail import verify_audit_trail
from taizhang.domain.assessments.models import Mark, Result, SchemeDraft
from taizhang.domain.cases.actions.cases import answer_case
from taizhang.domain.cases.kinds import CaseKind, CaseMove
from taizhang.domain.cases.models import Case, CaseStep, Reading
from taizhang.domain.cases.retention import clear_anonymous_cases, clear_corrections, clear_named_cases
from taizhang.domain.imports.files import storage
from taizhang.domain.notices.models import Notice
from taizhang.domain.notices.retention import RETENTION_PERIODS
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.records.actions.drafts import discard_draft
from taizhang.domain.records.models import Draft, Evidence
from taizhang.kernel.errors import Refused
from tests.domain.cases.helpers import list_subjects, store_case, store_step
from tests.support.factories import access, assessments, cases, feeds, orgs, preferences, records

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = timedelta(days=1)


def sweep(at) -> dict[str, int]:
    return clear_expired(by=system_actor(at, Channel.JOB))


def test_every_clock_that_runs_out_has_a_sweep_and_no_other():
    sweep(cases.AT)
    ending = {one.key for one in RETENTION_RULES if one.days is not None}
    assert len({one.key for one in RETENTION_RULES}) == len(RETENTION_RULES)
    assert set(SWEEPS) == ending - {"notices"}  # their own room sweeps them
    assert find_retention_rule("notices").days == RETENTION_PERIODS["read"].days


def test_the_audit_trail_stays_a_year_at_least_and_for_good():
    assert MINIMUM_AUDIT_DAYS >= 366
    assert find_retention_rule("audit").days is None
    cases.case()
    before = AuditEntry.objects.count()
    sweep(cases.AT + 10 * 366 * DAY)
    assert AuditEntry.objects.count() >= before
    assert verify_audit_trail().ok
    with pytest.raises(Refused):
        AuditEntry.objects.all().delete()


def test_the_files_of_a_deleted_draft_go_after_the_same_time_and_those_in_use_stay():
    branch = records.branch()
    deleted = records.draft(branch)
    edited = records.draft(branch)
    record = branch.submit()
    owners = {"deleted": deleted.pk, "edited": edited.pk, "once in a record": record.pk, "of a closing": None}
    for name, key in owners.items():
        file = records.evidence(branch, f"{name}.txt")
        Evidence.objects.filter(pk=file.pk).update(draft_id=key)
    discard_draft(draft=deleted, person=deleted.person)
    Draft.objects.filter(pk=edited.pk).update(updated_at=file.received_at + 2 * DAY)
    sweep(file.received_at + 90 * DAY)
    assert Evidence.objects.count() == 4
    sweep(file.received_at + 91 * DAY)
    assert {file.name for file in Evidence.objects.all()} == {"edited.txt", "once in a record.txt", "of a closing.txt"}

    # A draft goes with its files, and the night leaves one line; the evidence of a record never goes.
    lines = AuditEntry.objects.filter(verb="retention.clear")
    assert Draft.objects.exists()
    for _twice in range(2):
        sweep(file.received_at + 93 * DAY)
    assert not Draft.objects.exists()
    assert [line.details["drafts"] for line in lines.order_by("number")][1:] == [2]
    kept = records.evidence(branch)
    branch.submit(evidence_ids=(kept.pk,), draft_id=kept.draft_id)
    sweep(cases.AT + 20 * 366 * DAY)
    assert Evidence.objects.filter(pk=kept.pk).exists()


def test_a_draft_of_a_scheme_goes_after_a_year_and_what_judged_stays():
    draft = assessments.scheme_draft()
    mark = assessments.mark()
    result = assessments.result()
    sweep(draft.updated_at + MINIMUM_AUDIT_DAYS * DAY)
    assert SchemeDraft.objects.exists()
    assert sweep(draft.updated_at + 20 * 366 * DAY)["scheme-drafts"] == 1
    assert not SchemeDraft.objects.exists()
    assert (Mark.objects.get(), Result.objects.get()) == (mark, result)
    assert all(find_retention_rule(key).days is None for key in ("assessments", "marks", "reviews"))


@pytest.mark.parametrize(("named", "days"), [(False, 366), (True, 3 * 366)])
def test_words_of_a_case_go_after_its_end_and_its_number_stays(named, days):
    filed = cases.case() if named else cases.anonymous()
    sweep(cases.AT + 20 * 366 * DAY)
    assert Case.objects.get().text == cases.WORDS  # an open case is never cleared
    end = cases.AT + DAY
    answer_case(case=filed, words="下月起只报一次。", by=Actor("赵敏", end, orgs.person().pk))
    sweep(end + days * DAY)
    assert Case.objects.get().text
    sweep(end + (days + 1) * DAY)
    sweep(end + (days + 2) * DAY)
    cleared = Case.objects.get()
    assert (cleared.subject, cleared.text, cleared.person, cleared.receipt) == ("", "", None, None)
    assert cleared.number == "2018-0001"
    assert not Notice.objects.filter(kind="case-answered").exists()
    assert cleared.cleared_on == (end + (days + 1) * DAY).date()
    assert set(cleared.steps.values_list("words", flat=True)) == {""}
    assert {step.by_name for step in cleared.steps.filter(move="filed")} == {""}
    assert cleared.steps.get(move="answered").by_name == "赵敏"


def test_the_right_value_of_a_correction_goes_a_month_after_the_answer():
    filed = cases.case(kind=CaseKind.CORRECTION, item="phone", value="13812345678")
    assert "13812345678" not in filed.value
    answer_case(case=filed, words="已更正。", by=Actor("赵敏", cases.AT + DAY, orgs.person().pk))
    sweep(cases.AT + 31 * DAY)
    assert Case.objects.get().value
    assert sweep(cases.AT + 32 * DAY)["corrections"] == 1
    assert Case.objects.get().value == ""


@pytest.mark.real_clock
def test_sessions_that_ended_go_and_the_last_sign_in_is_forgotten(settings, tmp_path):
    place = {"BACKEND": "django.core.cache.backends.filebased.FileBasedCache", "LOCATION": tmp_path / "cache"}
    settings.CACHES = {**settings.CACHES, "default": place}
    cache.set("failed", 1)
    session = SessionStore()
    session["x"] = 1
    session.save()
    account = access.account()
    account.last_login = cases.AT
    account.save()
    sweep(timezone.now())
    assert cache.get("failed") == 1
    sweep(Session.objects.get().expire_date + 367 * DAY)
    assert cache.get("failed") is None
    account.refresh_from_db()
    assert not Session.objects.exists()
    assert account.last_login is None or account.last_login > cases.AT


def test_a_file_that_was_never_applied_goes_after_a_week(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    digest = storage.keep(tmp_file(tmp_path))
    run = orgs.import_run()
    ImportRun.objects.filter(pk=run.pk).update(stored=digest, sha256=digest, refused=[{"row": 1, "message": "张三"}])
    assert sweep(orgs.NOW + 8 * DAY)["import-files"] == 1
    assert not (tmp_path / "imports" / digest).exists()
    ImportRun.objects.update(questions=[{"text": "张三"}])
    assert sweep(orgs.NOW + 100 * DAY)["import-faults"] == 1
    assert ImportRun.objects.values_list("refused", "questions").get() == ([], [])


def tmp_file(folder):
    path = folder / "名册.xlsx"
    path.write_bytes(b"PK")
    return path.open("rb")


def test_what_programs_sent_what_was_removed_and_who_read_a_sample_go_after_their_time():
    reading = cases.reading()
    sent = access.instruction()
    saved, kept_filter = (preferences.saved_filter() for _each in range(2))
    type(saved).objects.filter(pk=saved.pk).update(removed_at=sent.at)
    feed, kept_feed = (feeds.feed(reading.person) for _each in range(2))
    type(feed).objects.filter(pk=feed.pk).update(revoked_at=sent.at)

    gone = sweep(sent.at + 91 * DAY)
    assert (gone["instructions"], gone["filters-removed"], gone["feeds-revoked"], gone["readings"]) == (1, 1, 1, 0)
    assert (type(saved).objects.get(), type(feed).objects.get()) == (kept_filter, kept_feed)
    assert [sweep(reading.assigned_at + 367 * DAY)["readings"] for _twice in range(2)] == [1, 0]
    assert Reading.objects.get(pk=reading.pk).person is None


@pytest.mark.parametrize(("clear", "kept"), [(clear_named_cases, "unnamed"), (clear_anonymous_cases, "named")])
def test_each_sweep_of_cases_clears_only_those_of_its_kind_that_ended_long_enough_ago(cast, clear, kept):
    now = cases.AT + 4 * 366 * DAY
    for subject, person, ended_at in (
        ("unnamed", None, cases.AT),
        ("named", cast.member.person, cases.AT),
        ("recent", cast.member.person, now - DAY),
    ):
        case = store_case(cast.street, subject, person=person)
        store_step(case, CaseMove.ANSWERED, ended_at, words=subject, by_name="赵敏")
    store_case(cast.street, "open", person=cast.member.person)
    assert clear(now) == 1
    assert list_subjects(Case.objects.all()) == {"", kept, "recent", "open"}
    assert set(CaseStep.objects.values_list("words", flat=True)) == {"", kept, "recent"}
    assert clear_corrections(now) == 0  # None of them has a value.
