"""Objecting to a preview, and who answers."""

from datetime import date

import pytest
from django.db import IntegrityError, transaction

from taizhang.domain.assessments.actions.objections import (
    ObjectionEntry,
    answer_objection,
    raise_objection,
    withdraw_objection,
)
from taizhang.domain.assessments.actions.overrides import OverrideEntry, confirm_override, propose_override
from taizhang.domain.assessments.models import Deviation, Objection
from taizhang.domain.inspections.models import Visit
from taizhang.domain.notices.models import Notice
from taizhang.kernel.errors import Refused
from tests.domain.assessments.quarter import AFTER, WINDOW, answered, by, closed, objected
from tests.support.factories import inspections
from tests.support.factories.orgs import SEED, branch

pytestmark = pytest.mark.slow


def refused(act) -> str:
    with pytest.raises(Refused) as refusal:
        act()
    return refusal.value.code


def test_an_objection_after_the_window_is_refused_with_its_last_day(cast):
    assessment = closed(cast)
    with pytest.raises(Refused, match="ended on April 9, 2018") as refusal:
        objected(cast, assessment, on=AFTER)
    assert refusal.value.code == "assessments.window"
    assert not Objection.objects.exists()


@pytest.mark.parametrize(
    ("text", "node", "code"),
    [
        ("  ", "visit", "assessments.text"),
        ("长" * 2001, "visit", "assessments.text"),
        ("不同意", "nothing", "assessments.node"),
    ],
)
def test_an_objection_needs_words_and_a_part_that_exists(cast, text, node, code):
    assessment = closed(cast)
    entry = ObjectionEntry(cast.first, text, node)
    assert refused(lambda: raise_objection(assessment=assessment, entry=entry, by=by(cast.secretary))) == code


def test_whoever_was_not_judged_does_not_object(cast):
    assessment = closed(cast)
    entry = ObjectionEntry(branch(cast.community, founded_on=date(2018, 4, 1)), "没有得分")
    code = refused(lambda: raise_objection(assessment=assessment, entry=entry, by=by(cast.secretary, WINDOW)))
    assert code == "assessments.not-judged"


def test_an_objection_is_raised_once_and_withdrawn_before_it_is_answered_and_not_after(cast):
    assessment = closed(cast)
    secretary = by(cast.secretary, WINDOW)
    entry = ObjectionEntry(cast.first, "走访当天停电", "visit")
    objection, again = (raise_objection(assessment=assessment, entry=entry, by=secretary) for _time in range(2))
    assert objection == again
    told = Notice.objects.get(kind="objection-raised")
    assert (told.person_id, told.link) == (cast.district_officer.person_id, f"/scores/objections/{objection.pk}/")
    assert refused(lambda: objected(cast, assessment, node="visit")) == "assessments.objected"

    street = by(cast.street_officer)
    assert refused(lambda: withdraw_objection(objection=objection, by=street)) == "assessments.others-objection"
    withdraw_objection(objection=objection, by=secretary)
    assert withdraw_objection(objection=objection, by=secretary).withdrawn_at is not None
    assert refused(lambda: answered(cast, objection)) == "assessments.answered"

    # The branch is told of the answer, and so is the person who gave the mark.
    other = answered(cast, objected(cast, assessment))
    told = Notice.objects.filter(kind="objection-answered")
    assert {notice.person_id for notice in told} == {cast.secretary.person_id, cast.street_officer.person_id}
    assert [notice.values["outcome"] for notice in told] == [{"word": "upheld"}] * 2
    assert refused(lambda: withdraw_objection(objection=other, by=secretary)) == "assessments.answered"
    assert refused(lambda: answered(cast, other, upheld=False)) == "assessments.answered"


def test_who_gave_the_mark_does_not_answer_the_objection_to_it(cast):
    assessment = closed(cast)
    marker = by(cast.street_officer, AFTER)
    for node in ("visit", "whole", ""):
        objection = objected(cast, assessment, node=node)
        with pytest.raises(Refused, match="赵敏") as refusal:
            answer_objection(objection=objection, upheld=False, answer="打分无误", by=marker)
        assert refusal.value.code == "assessments.own-mark"
        objection.refresh_from_db()
        assert objection.upheld is None

    other = objected(cast, assessment, node="ledger")
    assert answer_objection(objection=other, upheld=False, answer="台账属实", by=marker).upheld is False


def test_who_inspected_does_not_answer_the_objection_to_the_visit(cast):
    plan = inspections.plan(cast.district)
    day = date(2018, 3, 20)
    planned = {"visitors": "二人", "purpose": "查看记录", "planned_at": SEED.at}
    visit = Visit.objects.create(plan=plan, organization=cast.first, visits_on=day, **planned)
    inspections.assignment(visit, cast.district_officer.person)
    inspections.conclusion(visit)
    objection = objected(cast, closed(cast), node="visit")
    actor = by(cast.district_officer, AFTER)
    assert (
        refused(lambda: answer_objection(objection=objection, upheld=False, answer="属实", by=actor))
        == "assessments.own-mark"
    )


def test_who_decided_on_another_result_does_not_answer_the_objection_to_it(cast):
    assessment = closed(cast)
    entry = OverrideEntry(Deviation.OVERRIDE, "集体研究", cast.first, grade="fair")
    override = propose_override(assessment=assessment, entry=entry, by=by(cast.district_officer))
    confirm_override(override=override, by=by(cast.leader))
    whole, part = (objected(cast, assessment, node=node) for node in ("", "ledger"))
    neighbours = raise_objection(
        assessment=assessment, entry=ObjectionEntry(cast.second, "得分有误"), by=by(cast.other_secretary)
    )

    def answer(objection, account):
        return answer_objection(objection=objection, upheld=False, answer="无误", by=by(account, AFTER))

    assert refused(lambda: answer(whole, cast.district_officer)) == "assessments.own-mark"
    assert refused(lambda: answer(whole, cast.leader)) == "assessments.own-mark"
    assert answer(part, cast.district_officer).answer
    assert answer(neighbours, cast.leader).answer


def test_nobody_answers_his_own_objection(cast):
    objection = objected(cast, closed(cast))
    code = refused(
        lambda: answer_objection(objection=objection, upheld=True, answer="属实", by=by(cast.secretary, AFTER))
    )
    assert code == "assessments.own-objection"

    def answer(account, words="属实"):
        return answer_objection(objection=objection, upheld=True, answer=words, by=by(account, AFTER))

    assert refused(lambda: answer(cast.recorder)) == "assessments.mark-own"
    assert refused(lambda: answer(cast.district_officer, " ")) == "assessments.text"
    for values in ({"upheld": True, "answer": ""}, {"answered_by_id": objection.by_id}):
        with pytest.raises(IntegrityError), transaction.atomic():
            Objection.objects.filter(pk=objection.pk).update(**values)
