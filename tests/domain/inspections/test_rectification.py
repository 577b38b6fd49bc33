"""Whoever answers for something says so, tells how it goes if he likes, and another person accepts it."""

from datetime import date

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
)
from taizhang.domain.inspections.findings.actions.rectification import (
    RectificationPlan,
    plan_rectification,
    report_progress,
    submit_rectification,
    withdraw_rectification,
)
from taizhang.domain.inspections.models import Finding, FindingState, Progress, Recheck, Rectification
from taizhang.domain.notices.models import Notice
from taizhang.domain.reviews.actions.transitions import reassign_reviewers
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import Refused
from tests.domain.inspections.supervision import AFTER, LAST, MAY, by, handed_in, raised, undertaken
from tests.domain.refusals import refused

pytestmark = pytest.mark.slow
SOON = date(2018, 8, 31)


def closed(cast) -> Finding:
    return accept_rectification(
        finding=handed_in(cast), words="看过记录，已补齐", recheck_on=SOON, by=by(cast.district_officer)
    )


def test_who_answers_for_it_belongs_to_the_organisation(cast):
    entry = RectificationPlan("补记", cast.other_secretary.person)
    with refused("findings.responsible"):
        plan_rectification(finding=raised(cast), entry=entry, by=by(cast.secretary))


def test_nothing_is_handed_in_before_it_is_said_what_will_be_done(cast):
    finding = raised(cast)
    with refused("findings.unplanned"):
        submit_rectification(finding=finding, words="已补记", by=by(cast.secretary))
    assert not Submission.objects.exists() and not Progress.objects.exists()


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


def test_the_office_that_found_it_hears_that_it_is_said_to_be_put_right(cast):
    finding = handed_in(cast)
    told = Notice.objects.filter(kind="finding-handed-in", about_id=finding.pk)
    assert {each.person_id for each in told} == {cast.district_officer.person_id}
    assert Submission.objects.get().reviewer == cast.district
    assert (
        reassign_reviewers(on=MAY, by=by(cast.district_officer)) == 0
    )  # the district asked for it, though a street is nearer


def test_nobody_accepts_what_he_handed_in_or_answers_for(cast):
    finding = handed_in(cast)
    for part, code in (("recorder", "reviews.own"), ("secretary", "findings.own")):
        with refused(code):
            accept_rectification(finding=finding, by=by(getattr(cast, part)))
    with pytest.raises(IntegrityError, match="nobody_accepts_what_he_answers_for"), transaction.atomic():
        Rectification.objects.update(accepted_by_id=cast.secretary.person_id)
    assert closed_by_another(cast, finding).state is FindingState.CLOSED


def closed_by_another(cast, finding: Finding) -> Finding:
    accept_rectification(finding=finding, by=by(cast.district_officer))
    return Finding.objects.told().get()


def test_what_does_not_put_it_right_is_sent_back_with_the_reason_and_time(cast):
    finding = handed_in(cast)
    with refused("reviews.reason"):
        return_rectification(finding=finding, because=" ", due_on=AFTER, by=by(cast.district_officer))
    with refused("findings.past"):
        return_rectification(finding=finding, because="缺5月", due_on=LAST, by=by(cast.district_officer, AFTER))
    return_rectification(finding=finding, because="缺5月", due_on=AFTER, by=by(cast.district_officer))
    finding = Finding.objects.told().get()
    assert (finding.state, finding.rectification.due_on) == (FindingState.RETURNED, AFTER)
    assert Notice.objects.get(kind="finding-returned", person=cast.secretary.person_id).values["because"] == "缺5月"
    assert (
        submit_rectification(finding=finding, words="5月也补了", by=by(cast.recorder)).rectification.progress.count()
        == 2
    )


def test_a_decision_is_taken_back_as_it_was_made(cast):
    finding = closed(cast)
    with refused("reviews.reason"):
        undo_decision(finding=finding, by=by(cast.district_officer))
    again = undo_decision(finding=finding, because="点错了", by=by(cast.district_officer))
    assert (again.state, again.rectification.accepted_words) == (FindingState.HANDED_IN, "")
    assert not Notice.objects.filter(kind="finding-accepted").exists()
    return_rectification(finding=again, because="缺5月", due_on=LAST, by=by(cast.district_officer))
    assert undo_decision(finding=again, by=by(cast.district_officer)).state is FindingState.HANDED_IN


def test_who_handed_in_may_take_it_back_while_nobody_decided(cast):
    assert withdraw_rectification(finding=handed_in(cast), by=by(cast.recorder)).state is FindingState.UNDER_WAY


def test_time_that_was_given_is_not_taken_away(cast):
    finding = undertaken(cast)
    with refused("findings.no-later"):
        extend_deadline(finding=finding, due_on=date(2018, 6, 19), because="提前", by=by(cast.district_officer))
    assert extend_deadline(
        finding=finding, due_on=AFTER, because="防汛", by=by(cast.district_officer)
    ).rectification.due_on


def test_what_was_put_right_is_looked_at_again_once_its_day_has_come(cast):
    finding = closed(cast)
    assert not Finding.objects.to_recheck(date(2018, 8, 30)).exists()
    assert Finding.objects.to_recheck(SOON).get() == finding
    store_recheck(finding=finding, entry=RecheckEntry(SOON, holds=True), by=by(cast.district_officer, SOON))
    assert not Finding.objects.to_recheck(SOON).exists()
    with refused("findings.rechecked"):
        undo_decision(finding=finding, because="点错了", by=by(cast.district_officer, SOON))


def test_what_came_back_is_a_new_finding_that_names_the_old_one_and_has_time_of_its_own(cast):
    finding = closed(cast)
    later = by(cast.district_officer, SOON)
    with refused("findings.no-day"):
        store_recheck(finding=finding, entry=RecheckEntry(SOON, holds=False, words="7月又没有记"), by=later)
    assert not Recheck.objects.exists()
    entry = RecheckEntry(SOON, holds=False, words="7月又没有记", due_on=date(2018, 9, 30))
    store_recheck(finding=finding, entry=entry, by=later)
    anew = Finding.objects.told().get(came_back_of=finding)
    assert (anew.item, anew.account, anew.state) == ("A1", "7月又没有记", FindingState.TOLD)
    undo_recheck(finding=finding, because="看错了支部", by=later)
    assert Finding.objects.told().get(pk=anew.pk).state is FindingState.WITHDRAWN
    assert Finding.objects.to_recheck(SOON).get() == finding


def test_nobody_checks_again_what_he_answers_for(cast):
    with refused("findings.own"):
        store_recheck(finding=closed(cast), entry=RecheckEntry(MAY, holds=True), by=by(cast.secretary))
