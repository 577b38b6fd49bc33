"""Findings and published quarters, as a year's score reads them."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from taizhang.domain.assessments import facts
from taizhang.domain.assessments.actions.assessments import publish_results
from taizhang.domain.assessments.actions.overrides import OverrideEntry, confirm_override, propose_override
from taizhang.domain.assessments.models import Deviation
from taizhang.domain.assessments.schemefile.file import load_scheme
from taizhang.domain.inspections.findings.actions.rectification import submit_rectification, withdraw_rectification
from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import POINT, evaluate
from tests.domain.assessments import quarter
from tests.domain.assessments.quarter import AFTER, Q1, by
from tests.support.factories import inspections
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


def test_a_finding_counts_after_its_last_day_and_is_open_until_an_answer_stands(finding):
    submit_rectification(finding=finding, words="已全部补记", by=actor_on(7, 15))
    assert count_findings(finding, DUE) == [None, None]
    assert count_findings(finding) == [Measure(0, 1), Measure(0, 1)]

    # An answer that is taken back is none, and the next one is late.
    withdraw_rectification(finding=finding, by=actor_on(7, 15))
    submit_rectification(finding=finding, words="已全部补记", by=actor_on(9, 1))
    assert count_findings(finding, date(2018, 7, 16)) == [Measure(1, 1), Measure(1, 1)]
    assert count_findings(finding) == [Measure(1, 1), Measure(0, 1)]

    # It counts in the year of its last day only.
    next_year = facts.load_only([finding.organization_id], 2019, date(2019, 12, 31), measures=["findings:late"])
    assert next_year.facts(0).read("findings:late", YEAR.next) is None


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
