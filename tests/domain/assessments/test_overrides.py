"""Decisions against the rule: two persons and a reason for another mark, an unlocking, a late fact."""

from dataclasses import replace

import pytest
from django.db import IntegrityError, transaction
from django.utils.translation import override

from taizhang.core.actor import Channel, system_actor
from taizhang.domain.assessments.actions.assessments import lock_results
from taizhang.domain.assessments.actions.marks import MarkEntry, give_mark
from taizhang.domain.assessments.actions.overrides import (
    OverrideEntry,
    confirm_override,
    propose_override,
    reject_override,
)
from taizhang.domain.assessments.calculation import (
    OverrideValues,
    ResultLine,
    apply_overrides,
    recalculate_results,
    stored_results,
)
from taizhang.domain.assessments.explanations import explain_score
from taizhang.domain.assessments.models import Deviation, Override, Stage
from taizhang.domain.assessments.score_lines import list_scores
from taizhang.domain.assessments.scores import compare_revisions
from taizhang.domain.notices.models import Notice
from taizhang.kernel.errors import Refused
from taizhang.kernel.ids import uuid7
from taizhang.kernel.scoring import POINT
from tests.domain.assessments.quarter import AFTER, Q1, SMALL, by, closed, joined, locked, met, published, result
from tests.support.factories import assessments, schemes
from tests.support.factories.orgs import NOW

pytestmark = pytest.mark.slow
WHY = "上级纪检机关通报后集体研究决定"


def proposed(cast, assessment, kind=Deviation.OVERRIDE, **more) -> Override:
    values = {"organization": None if kind is Deviation.UNLOCK else cast.first, **more}
    entry = OverrideEntry(kind, values.pop("because", WHY), **values)
    return propose_override(assessment=assessment, entry=entry, by=by(cast.district_officer, AFTER))


def confirmed(cast, override: Override) -> Override:
    return confirm_override(override=override, by=by(cast.leader, AFTER))


def refused(act) -> str:
    with pytest.raises(Refused) as refusal:
        act()
    return refusal.value.code


def lines(explained, language):
    with override(language):
        return explained.lines()


def test_another_grade_stands_when_a_second_person_confirms_it_and_not_before(cast):
    assessment = published(cast)
    override = proposed(cast, assessment, grade="fair")
    assert result(assessment, cast.first).grade == "good"
    confirmed(cast, override)
    now = result(assessment, cast.first)
    assert (now.revision, now.grade, now.units) == (2, "fair", 92 * POINT)
    assert recalculate_results(assessment) == stored_results(assessment)
    assert [change.organization_id for change in compare_revisions(assessment)] == [cast.first.pk]


def test_another_mark_may_reach_the_ceiling_of_the_scheme_and_no_more(cast):
    assessment = assessments.assessment(
        organization=cast.district, scheme=schemes.published("responsibility-34-points")
    )
    assessments.result(assessment, cast.first)
    assert refused(lambda: proposed(cast, assessment, units=35 * POINT)) == "assessments.worth"


def test_another_mark_moves_ranks_and_nobody_elses_grade(cast):
    joined(cast)
    assessment = published(cast)
    before = result(assessment, cast.second)
    confirmed(cast, proposed(cast, assessment, units=10 * POINT))
    after = result(assessment, cast.second)
    assert (after.grade, after.units) == (before.grade, before.units)
    assert (before.rank, after.rank, result(assessment, cast.first).rank) == (2, 1, 2)
    assert recalculate_results(assessment) == stored_results(assessment)


@pytest.mark.parametrize(
    ("points", "grade"),
    [(10, "fair"), (85, "fairly"), (95, "good")],
)
def test_the_grade_follows_from_another_mark_when_none_is_named(cast, points, grade):
    assessment = published(cast)
    confirmed(cast, proposed(cast, assessment, units=points * POINT))
    assert result(assessment, cast.first).grade == grade
    assert recalculate_results(assessment) == stored_results(assessment)


def test_whoever_had_no_mark_and_is_given_one_is_counted_in_its_group():
    two, three = (ResultLine(uuid7(), f"/d/{n}/", "A", "branch", n * POINT, True, "fair", None, 2) for n in (20, 30))
    none = ResultLine(uuid7(), "/d/4/", "A", "branch", None, True, "", None, 0)
    ranked = [replace(two, rank=2), replace(three, rank=1), none]
    now = apply_overrides(ranked, [OverrideValues(none.organization_id, 25 * POINT, "fair")])
    assert [(line.rank, line.group_size) for line in now] == [(3, 3), (1, 3), (2, 3)]


def test_the_explanation_of_a_result_says_what_was_decided_in_its_place(cast):
    assessment = published(cast)
    opened = explain_score("HJ1", Q1, AFTER)
    assert (opened.plain()["stands"], opened.plain()["score"]) == ("92.00", "92.00")
    assert "decided" not in lines(opened, "en")[0]
    confirmed(cast, proposed(cast, assessment, units=10 * POINT))
    opened = explain_score("HJ1", Q1, AFTER)
    assert (opened.plain()["stands"], opened.plain()["score"]) == ("10.00", "92.00")
    assert lines(opened, "en")[0] == "Two persons decided on 10.00 in place of what was computed:"
    assert lines(opened, "zh-hans")[1:] != lines(opened, "en")[1:] and "92.00" in lines(opened, "zh-hans")[1]


def test_the_scores_of_a_closed_period_are_those_that_stand_also_where_two_persons_decided(cast):
    confirmed(cast, proposed(cast, published(cast), units=10 * POINT))
    met(cast.second)  # what came later changes nothing of them
    lines = {line["code"]: line for line in list_scores(Q1, AFTER)}
    for code in ("HJ1", "HJ2"):
        opened = explain_score(code, Q1, AFTER)
        line = lines[code]
        assert (line["units"], line["grade"], line["stage"]) == (opened.stands, opened.grade, "published")
    assert (lines["HJ1"]["score"], lines["HJ1"]["grade"]) == ("10.00", "fair")
    tried = {line["code"]: line for line in list_scores(Q1, AFTER, str(SMALL))}
    assert (tried["HJ1"]["score"], tried["HJ1"]["stage"]) == ("92.00", "trial")


def test_a_later_revision_keeps_what_was_decided_before(cast):
    assessment = published(cast)
    confirmed(cast, proposed(cast, assessment, grade="fair"))
    confirmed(cast, proposed(cast, assessment, Deviation.CORRECTION, organization=cast.second))
    now = result(assessment, cast.first)
    assert (now.revision, now.grade) == (3, "fair")
    assert recalculate_results(assessment) == stored_results(assessment)


def test_whoever_proposed_does_not_confirm_and_neither_does_a_program(cast):
    override = proposed(cast, published(cast), grade="fair")
    for actor in (by(cast.district_officer, AFTER), system_actor(NOW, Channel.JOB)):
        assert refused(lambda actor=actor: confirm_override(override=override, by=actor)) == "assessments.same-person"
    override.refresh_from_db()
    assert override.confirmed_at is None


def test_nobody_decides_about_the_organisation_to_which_he_belongs(cast):
    assessment = published(cast)
    about = {"grade": "fair"}
    assert refused(lambda: proposed(cast, assessment, organization=cast.unit_branch, **about)) == "assessments.mark-own"
    override = proposed(cast, assessment, **about)
    assert refused(lambda: confirm_override(override=override, by=by(cast.secretary, AFTER))) == "assessments.mark-own"


def test_a_late_fact_is_read_when_two_persons_say_so_and_of_nobody_else(cast):
    assessment = published(cast)
    met(cast.second)
    before = result(assessment, cast.second).units
    override = proposed(cast, assessment, Deviation.CORRECTION, organization=cast.second)
    late = MarkEntry(cast.second, Q1, "mark:bonus:award", 1, 1, "市级表彰，文件后到")
    give_mark(entry=late, by=by(cast.street_officer, AFTER))
    confirmed(cast, override)
    assert result(assessment, cast.second).units > before
    assert result(assessment, cast.first).units == 92 * POINT
    assert recalculate_results(assessment) == stored_results(assessment)
    told = Notice.objects.filter(kind__in=("score-published", "score-changed"))
    assert told.filter(person_id=cast.other_secretary.person_id).count() == 2
    assert told.filter(person_id=cast.secretary.person_id).count() == 1


def test_what_is_locked_opens_for_two_persons_and_is_locked_again(cast):
    assessment = locked(cast)
    assert refused(lambda: proposed(cast, assessment, grade="fair")) == "assessments.locked"
    confirmed(cast, proposed(cast, assessment, Deviation.UNLOCK))
    assessment.refresh_from_db()
    assert (assessment.stage, assessment.locked_at) == (Stage.PUBLISHED, None)
    override = proposed(cast, assessment, grade="fair")
    assert refused(lambda: lock_results(assessment=assessment, by=by(cast.leader, AFTER))) == "assessments.proposed"
    confirmed(cast, override)
    assert lock_results(assessment=assessment, by=by(cast.leader, AFTER)).stage == Stage.LOCKED


def test_only_what_is_locked_is_unlocked(cast):
    assert refused(lambda: proposed(cast, published(cast), Deviation.UNLOCK)) == "assessments.stage"


@pytest.mark.parametrize(
    ("more", "code"),
    [
        ({"because": " ", "grade": "fair"}, "assessments.text"),
        ({}, "assessments.worth"),
        ({"grade": "splendid"}, "assessments.worth"),
        ({"units": -1}, "assessments.worth"),
        ({"units": 101 * POINT}, "assessments.worth"),
        ({"kind": Deviation.CORRECTION, "units": 100 * POINT}, "assessments.worth"),
        ({"kind": Deviation.CORRECTION, "grade": "fair"}, "assessments.worth"),
        ({"grade": "fair", "organization": None}, "assessments.whose"),
    ],
)
def test_a_proposal_without_a_reason_or_a_result_is_refused(cast, more, code):
    assessment = closed(cast)
    assert refused(lambda: proposed(cast, assessment, **more)) == code
    assert not Override.objects.exists()


def test_one_proposal_waits_at_a_time_and_is_decided_once(cast):
    assessment = published(cast)
    override = proposed(cast, assessment, grade="fair")
    assert refused(lambda: proposed(cast, assessment, grade="fairly")) == "assessments.proposed-already"
    reject_override(override=override, by=by(cast.district_officer, AFTER))
    assert reject_override(override=override, by=by(cast.leader, AFTER)).rejected_at is not None
    assert refused(lambda: confirmed(cast, override)) == "assessments.decided"
    assert confirmed(cast, proposed(cast, assessment, grade="fairly")).revision == 2


def test_the_database_too_wants_two_persons_and_a_reason(db):
    override = assessments.override()
    for values in ({"confirmed_by_id": override.proposed_by_id}, {"because": ""}):
        with pytest.raises(IntegrityError), transaction.atomic():
            Override.objects.filter(pk=override.pk).update(**values)
