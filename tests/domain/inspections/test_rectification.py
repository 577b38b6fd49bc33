"""Whoever answers for something says so, tells how it goes if he likes, and another person accepts it."""

from datetime import date
from uuid import UUID

import pytest
from django.core.files.base import ContentFile
from django.db import IntegrityError, transaction

from taizhang.domain.inspections.findings.actions.findings import (
    RecheckEntry,
    accept_rectification,
    extend_deadline,
    return_rectification,
    store_recheck,
    undo_decision,
    undo_recheck,
    withdraw_finding,
)
from taizhang.domain.inspections.findings.actions.rectification import (
    RectificationPlan,
    plan_rectification,
    report_progress,
    submit_rectification,
)
from taizhang.domain.inspections.findings.responsible_office import find_responsible_people, find_secretary_id
from taizhang.domain.inspections.models import Finding, FindingState, Progress, Recheck, Rectification
from taizhang.domain.notices.models import Notice
from taizhang.domain.records.actions.evidence import store_evidence
from taizhang.domain.reviews.actions.transitions import reassign_reviewers
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import Refused
from taizhang.kernel.ids import uuid7
from tests.domain.inspections.supervision import AFTER, LAST, MAY, by, handed_in, raised, undertaken
from tests.domain.refusals import refused
from tests.support.factories import inspections

pytestmark = pytest.mark.slow
SOON = date(2018, 8, 31)


def list_states() -> list[FindingState]:
    return [state for state in FindingState if Finding.objects.in_state(state).exists()]


def closed(cast) -> Finding:
    return accept_rectification(
        finding=handed_in(cast), words="看过记录，已补齐", recheck_on=SOON, by=by(cast.district_officer)
    )


def test_nothing_is_handed_in_before_it_is_said_what_will_be_done(cast):
    finding = raised(cast)
    with refused("findings.unplanned"):
        submit_rectification(finding=finding, words="已补记", by=by(cast.secretary))
    assert not Submission.objects.exists() and not Progress.objects.exists()
    with refused("findings.responsible"):  # somebody of another branch
        plan_rectification(
            finding=finding, entry=RectificationPlan("补记", cast.other_secretary.person), by=by(cast.secretary)
        )


def test_progress_needs_no_file_and_nobody_has_to_tell_it_twice(cast):
    finding = undertaken(cast)
    report_progress(finding=finding, words="已补记3月", by=by(cast.recorder))
    handed = submit_rectification(finding=finding, by=by(cast.recorder))  # what was told is enough
    assert [each.words for each in handed.rectification.progress.all()] == ["已补记3月"]
    again = submit_rectification(finding=finding, words="已补记3月", by=by(cast.recorder))
    assert again.rectification.progress.count() == 1
    with pytest.raises(Refused, match="saved with other content"):
        submit_rectification(finding=finding, words="再发一次", by=by(cast.recorder))


def test_another_file_is_not_dropped_when_the_rectification_is_submitted_again(cast):
    sent = {"finding": undertaken(cast), "words": "已补记", "by": by(cast.recorder)}
    submit_rectification(upload=ContentFile(b"first", "记录.txt"), **sent)
    submit_rectification(upload=ContentFile(b"first", "记录.txt"), **sent)
    submit_rectification(upload=Progress.objects.get().evidence_id, **sent)
    with pytest.raises(Refused, match="saved with other content"):
        submit_rectification(upload=ContentFile(b"second", "记录.txt"), **sent)
    other = store_evidence(
        upload=ContentFile(b"second", "记录.txt"), organization=cast.first, draft_id=uuid7(), by=sent["by"]
    )
    with refused("entries.saved-already"):
        submit_rectification(upload=other.pk, **sent)


def test_progress_takes_only_a_file_that_the_organisation_uploaded_for_this_finding(cast):
    finding = undertaken(cast)
    recorder = by(cast.recorder)

    def upload(organization, draft_id) -> UUID:
        return store_evidence(
            upload=ContentFile(uuid7().hex.encode(), "记录.txt"),
            organization=organization,
            draft_id=draft_id,
            by=recorder,
        ).pk

    own = upload(cast.first, finding.pk)
    for wrong in (upload(cast.first, uuid7()), upload(cast.second, finding.pk)):
        with refused("findings.file"):
            report_progress(finding=finding, words="已补记", upload=wrong, by=recorder)
    assert report_progress(finding=finding, words="已补记", upload=own, by=recorder).evidence_id == own


def test_the_members_of_an_organisation_and_those_with_a_post_there_can_answer_for_a_correction(cast):
    members = {membership.person for membership in cast.second.memberships.all()}
    assert set(find_responsible_people(cast.second.pk, MAY)) == members
    assert list(find_responsible_people(cast.street.pk, MAY)) == [cast.street_officer.person]

    # The secretary is proposed; the street has staff, but no secretary.
    proposed = [find_secretary_id(organization.pk, MAY) for organization in (cast.first, cast.second, cast.street)]
    assert proposed == [cast.secretary.person_id, cast.other_secretary.person_id, None]


def test_a_finding_is_overdue_until_it_is_handed_in_and_time_that_was_given_is_not_taken_away(cast):
    finding = undertaken(cast)
    officer = by(cast.district_officer)
    assert list_states() == [FindingState.UNDER_WAY]
    assert not Finding.objects.overdue(LAST).exists()
    assert Finding.objects.overdue(AFTER).get() == finding
    with refused("findings.no-later"):
        extend_deadline(finding=finding, due_on=date(2018, 6, 19), because="提前", by=officer)
    assert extend_deadline(finding=finding, due_on=AFTER, because="防汛", by=officer).rectification.due_on == AFTER

    # The district asked for it and decides, though a street is nearer.
    finding = submit_rectification(finding=finding, words="已补记", by=by(cast.recorder))
    assert list_states() == [FindingState.HANDED_IN]
    assert not Finding.objects.overdue(SOON).exists()
    assert Notice.objects.get(kind="finding-handed-in").person == cast.district_officer.person
    assert reassign_reviewers(on=MAY, by=officer) == 0
    assert Submission.objects.get().reviewer == cast.district

    # It is sent back with a reason and with time.
    with refused("reviews.reason"):
        return_rectification(finding=finding, because=" ", due_on=SOON, by=officer)
    with refused("findings.past"):
        return_rectification(finding=finding, because="缺5月", due_on=LAST, by=by(cast.district_officer, SOON))
    return_rectification(finding=finding, because="缺5月", due_on=SOON, by=officer)
    finding = Finding.objects.with_state().get()
    assert (finding.state, finding.rectification.due_on) == (FindingState.RETURNED, SOON)
    assert Notice.objects.get(kind="finding-returned", person=cast.secretary.person_id).values["because"] == "缺5月"

    # What was handed in again goes with the finding.
    finding = submit_rectification(finding=finding, words="5月也补了", by=by(cast.recorder))
    assert list(Notice.objects.filter(about_id=finding.pk).values_list("kind", flat=True)) == ["finding-handed-in"]
    withdraw_finding(finding=finding, because="看错了年份", by=officer)
    assert Submission.objects.get().state == "withdrawn"


def test_what_came_back_is_a_new_finding_that_names_the_old_one_and_has_time_of_its_own(cast):
    other = inspections.closed(inspections.finding(inspections.visited(cast.second)))
    holds = store_recheck(finding=other, entry=RecheckEntry(MAY, holds=True), by=by(cast.district_officer))
    finding = closed(cast)
    later = by(cast.district_officer, SOON)
    with refused("findings.no-day"):
        store_recheck(finding=finding, entry=RecheckEntry(SOON, holds=False, words="7月又没有记"), by=later)
    assert not Finding.objects.to_recheck(date(2018, 8, 30)).exists()
    assert Finding.objects.to_recheck(SOON).get() == finding
    entry = RecheckEntry(SOON, holds=False, words="7月又没有记", due_on=date(2018, 9, 30))
    store_recheck(finding=finding, entry=entry, by=later)
    anew = Finding.objects.with_state().get(came_back_of=finding)
    assert (anew.item, anew.account, anew.state) == ("A1", "7月又没有记", FindingState.TOLD)
    assert not Finding.objects.to_recheck(SOON).exists()
    with refused("findings.rechecked"):
        undo_decision(finding=finding, because="点错了", by=later)
    seen_on_a_visit = inspections.finding(
        finding.visit, item="A2", came_back_of=Finding.objects.with_state().get(pk=finding.pk)
    )
    with refused("findings.came-back"):
        withdraw_finding(finding=finding, because="当初查错了", by=later)
    undo_recheck(finding=finding, because="看错了支部", by=later)
    assert list(finding.came_back.active()) == [seen_on_a_visit]
    assert Finding.objects.with_state().get(pk=anew.pk).state is FindingState.WITHDRAWN
    assert Finding.objects.to_recheck(SOON).get() == finding
    assert Recheck.objects.get() == holds


def test_nobody_accepts_or_checks_again_what_he_answers_for_and_an_acceptance_is_undone_with_a_reason(cast):
    finding = handed_in(cast)
    officer = by(cast.district_officer)
    for account, code in ((cast.recorder, "reviews.own"), (cast.secretary, "findings.own")):
        with refused(code):
            accept_rectification(finding=finding, by=by(account))
    with pytest.raises(IntegrityError, match="nobody_accepts_what_he_answers_for"), transaction.atomic():
        Rectification.objects.update(accepted_by_id=cast.secretary.person_id)

    finding = accept_rectification(finding=finding, words="看过记录", recheck_on=SOON, by=officer)
    assert list_states() == [FindingState.CLOSED]
    with refused("findings.own"):
        store_recheck(finding=finding, entry=RecheckEntry(MAY, holds=True), by=by(cast.secretary))

    with refused("reviews.reason"):
        undo_decision(finding=finding, by=officer)
    again = undo_decision(finding=finding, because="点错了", by=officer)
    assert (again.state, again.rectification.accepted_words) == (FindingState.HANDED_IN, "")
    assert not Notice.objects.filter(kind="finding-accepted").exists()


def test_undoing_a_return_takes_back_its_time_but_not_a_later_extension(cast):
    finding = handed_in(cast)
    first, officer = finding.rectification.due_on, by(cast.district_officer)
    return_rectification(finding=finding, because="材料不全", due_on=SOON, by=officer)
    assert undo_decision(finding=finding, by=officer).rectification.due_on == first < SOON

    return_rectification(finding=finding, because="材料不全", due_on=SOON, by=officer)
    extend_deadline(finding=finding, due_on=date(2018, 9, 30), because="书记住院", by=officer)
    assert undo_decision(finding=finding, by=officer).rectification.due_on == date(2018, 9, 30)
