"""Findings and published quarters, as a year's score reads them."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from taizhang.domain.assessments import facts
from taizhang.domain.assessments.actions.assessments import close_period, publish_results
from taizhang.domain.assessments.actions.overrides import OverrideEntry, confirm_override, propose_override
from taizhang.domain.assessments.calculation import calculate_with_decisions
from taizhang.domain.assessments.models import Deviation
from taizhang.domain.assessments.schemefile.file import load_scheme, parse_scheme
from taizhang.domain.assessments.score_evidence import ScoreEvidence
from taizhang.domain.duties.actions.waivers import waive_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.inspections.findings.actions.rectification import submit_rectification, withdraw_rectification
from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import POINT, ByRate, evaluate
from tests.domain.assessments import quarter
from tests.domain.assessments.quarter import AFTER, Q1, by
from tests.support.factories import inspections, schemes
from tests.support.factories.orgs import SEED
from tests.support.factories.schemes import FOLDER

pytestmark = pytest.mark.slow
YEAR = Period.of_year(2018)
DUE = date(2018, 7, 15)
MAY = date(2018, 5, 2)
DECEMBER = date(2018, 12, 31)
SCHEME = load_scheme(FOLDER / "default-year.yaml").scheme


def load(organization, on):
    return facts.load_only([organization.pk], 2018, on, measures=SCHEME.measures).facts(0)


def count_findings(finding, on=DECEMBER):
    known = load(finding.organization, on)
    return [known.read(f"findings:{which}", YEAR) for which in ("late", "open")]


def actor_on(month, day):
    return replace(SEED, at=datetime(2018, month, day, 2, tzinfo=UTC))


def score_first_quarter(organization, on):
    composed = evaluate(SCHEME.trees["A"], load(organization, on), YEAR).parts[0]
    return composed.parts[1].parts[0].units


@pytest.fixture
def finding(db):
    return inspections.undertaken(inspections.finding(due_on=DUE))


def test_a_finding_counts_only_after_its_last_day(finding):
    assert count_findings(finding, DUE) == [None, None]
    assert count_findings(finding, date(2018, 7, 16)) == [Measure(1, 1), Measure(1, 1)]


def test_an_answer_on_the_last_day_costs_nothing_while_it_awaits_acceptance(finding):
    submit_rectification(finding=finding, words="已全部补记", by=actor_on(7, 15))
    assert count_findings(finding) == [Measure(0, 1), Measure(0, 1)]


def test_a_late_answer_is_late_but_no_longer_open(finding):
    submit_rectification(finding=finding, words="已全部补记", by=actor_on(9, 1))
    assert count_findings(finding) == [Measure(1, 1), Measure(0, 1)]
    assert count_findings(finding, date(2018, 8, 31)) == [Measure(1, 1), Measure(1, 1)]


def test_an_answer_that_is_taken_back_is_none(finding):
    submit_rectification(finding=finding, words="已全部补记", by=actor_on(7, 1))
    withdraw_rectification(finding=finding, by=actor_on(7, 2))
    assert count_findings(finding) == [Measure(1, 1), Measure(1, 1)]


def test_a_part_with_credit_for_late_entries_lists_each_of_its_duties_once(cast):
    quarter.owed()
    leaf = evaluate(ByRate("L05", SCHEME.name, "duty:L05", late=50), load(cast.first, MAY), Q1)
    assert len(list(ScoreEvidence(cast.first.pk, Q1, MAY).rows(leaf))) == leaf.read[0].denominator == 3


def test_a_waiver_during_the_preview_counts_among_the_waived(cast):
    quarter.owed()
    text = (FOLDER / "default-quarter.yaml").read_text("utf-8")
    text = text.replace("measure: unchecked", "measure: waived").replace("approvals:overturned", "waived:below")
    schemes.publish_scheme(scheme_file=parse_scheme(text, "waivers.yaml"), by=schemes.OFFICER)
    assessment = close_period(office=cast.district, period=Q1, by=by(cast.district_officer))
    duty = Duty.objects.filter(organization=cast.first, institution="L05").in_period(Q1).last()
    waive_duties(duty_ids=[duty.pk], because="受灾停办", by=by(cast.street_officer, AFTER))
    table = calculate_with_decisions(assessment, AFTER).facts
    assert table.facts(table.places[cast.first.pk]).read("waived", Q1).numerator == 1
    assert table.facts(table.places[cast.street.pk]).read("waived:below", Q1).numerator == 1


def test_a_year_takes_a_quarter_once_it_is_published_and_follows_a_correction_by_two_people(cast):
    assessment = quarter.second(cast, quarter.closed(cast))
    calculated = score_first_quarter(cast.second, AFTER)
    publish_results(assessment=assessment, by=by(cast.district_officer, AFTER))
    published = quarter.result(assessment, cast.second).units
    assert calculated != published

    quarter.met(cast.second)
    entry = OverrideEntry(Deviation.OVERRIDE, "经集体研究予以更正", organization=cast.second, units=77 * POINT)
    proposal = propose_override(assessment=assessment, entry=entry, by=by(cast.district_officer, MAY))
    assert score_first_quarter(cast.second, MAY) == published

    confirm_override(override=proposal, by=by(cast.leader, MAY))
    assert score_first_quarter(cast.second, MAY) == 77 * POINT
    assert score_first_quarter(cast.second, AFTER) == published
    assert load(cast.second, quarter.CLOSING).read("published:quarter", Q1) is None
