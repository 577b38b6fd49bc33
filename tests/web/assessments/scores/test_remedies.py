"""What an office decides after the closing reaches the results, by the default schemes."""

from datetime import date

import pytest

from taizhang.domain.assessments.actions.assessments import close_period, lock_results, publish_results
from taizhang.domain.assessments.actions.excuses import excuse_lateness
from taizhang.domain.assessments.actions.objections import ObjectionEntry, raise_objection
from taizhang.domain.assessments.actions.overrides import OverrideEntry, confirm_override, propose_override
from taizhang.domain.assessments.calculation import facts_of_result
from taizhang.domain.assessments.comparisons import compare_results
from taizhang.domain.assessments.models import Deviation, Objection, Override
from taizhang.domain.assessments.remedies import (
    find_excusable,
    find_excuses,
    list_ineffective_waivers,
    list_overtaken_overrides,
)
from taizhang.domain.assessments.schemefile.file import load_scheme
from taizhang.domain.duties.actions.fulfil import unfulfil
from taizhang.domain.duties.actions.waivers import waive_duties, withdraw_waiver
from taizhang.domain.duties.models import Duty, Fulfilment
from taizhang.domain.duties.packs import find_pack
from taizhang.domain.notices.models import Notice
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import FULL, POINT
from tests.domain.assessments import quarter
from tests.domain.assessments.quarter import AFTER, CLOSING, Q1, by, result
from tests.domain.refusals import refused
from tests.support.factories import schemes
from tests.support.scenarios.district import browser_of
from tests.support.snapshots import built_once

pytestmark = pytest.mark.slow
JUNE = date(2018, 6, 20)  # after all recording deadlines of the first quarter
JANUARY = date(2019, 1, 8)
FEBRUARY = date(2019, 2, 12)


@built_once
def set_up(cast):
    """The second branch has met everything in time, and the first has recorded nothing."""
    quarter.owed()
    quarter.met(cast.second)
    for name in ("default-quarter", "default-year"):
        file = load_scheme(schemes.FOLDER / f"{name}.yaml", rules=find_pack)
        schemes.publish_scheme(scheme_file=file, by=schemes.OFFICER)


def close(cast, period=Q1, on=CLOSING):
    return close_period(office=cast.district, period=period, by=by(cast.district_officer, on))


def publish(cast, assessment, on=AFTER):
    return publish_results(assessment=quarter.second(cast, assessment, on), by=by(cast.district_officer, on))


def revoke_one(cast):
    fulfilment = Fulfilment.objects.filter(duty__organization=cast.second, duty__institution="L05").first()
    unfulfil(source_ids=[fulfilment.source_id], by=by(cast.district_officer, AFTER))


def test_an_excuse_is_shown_first_and_reaches_the_year_through_the_corrected_quarter(cast, settings):
    set_up(cast)
    published = publish(cast, close(cast))
    quarter.met(cast.first, on=JUNE)
    year = close(cast, Period.of_year(2018), JANUARY)
    street_before = result(published, cast.street).units
    objection = quarter.objected(cast, year, "", JANUARY)
    settings.TODAY = JANUARY
    office = browser_of(cast.district_officer)
    late = [str(duty.pk) for duty in find_excusable(objection, JANUARY)]
    address = f"/scores/objections/{objection.pk}/"
    form = {"upheld": "1", "answer": "书记住院属实", "duties": late, "seen": ""}

    page = office.post(f"{address}answer/", form).text
    assert "100.00 好" in page.partition("已公布结果有待更正")[2]
    assert Objection.objects.waiting().exists() and not find_excuses(objection)
    office.post(f"{address}answer/", {**form, "seen": " ".join(late)})
    assert "提请更正" in office.get(address).text
    assert browser_of(cast.secretary).get(address).text.count("有待更正</h") == 1
    assert result(published, cast.first).units == 0

    office.post(f"/scores/assessments/{published.pk}/deviation/", {"kind": "decisions", "because": "按认定更正"})
    assert "待第二人确认" in office.get(f"/scores/assessments/{published.pk}/").text
    confirm_override(override=Override.objects.get(), by=by(cast.leader, JANUARY))
    assert result(published, cast.first).units == FULL
    assert result(published, cast.street).units > street_before
    assert result(year, cast.first).units == result(year, cast.second).units
    assert not Notice.objects.filter(kind="score-changed", person=cast.other_secretary.person_id)

    office.post(f"{address}excuses/", {})
    quarter.second(cast, year, FEBRUARY)
    settings.TODAY = FEBRUARY
    assert result(year, cast.first).units < result(year, cast.second).units
    assert "提请更正" in browser_of(cast.district_officer).get(f"/scores/assessments/{year.pk}/?confirm=1").text
    assert not list(compare_results())


def test_a_result_that_falls_at_the_publication_can_be_objected_to(cast):
    set_up(cast)
    assessment = quarter.second(cast, close(cast))
    revoke_one(cast)
    publish_results(assessment=assessment, by=by(cast.district_officer, AFTER))
    assert result(assessment, cast.second).units < FULL
    assert Notice.objects.filter(kind="score-lowered", person=cast.other_secretary.person_id).exists()
    entry = ObjectionEntry(cast.second, "记录属实")
    with refused("assessments.stage"):
        quarter.objected(cast, assessment, "", AFTER)
    with refused("assessments.stage"):
        raise_objection(assessment=assessment, entry=entry, by=by(cast.other_secretary, date(2018, 4, 18)))
    raise_objection(assessment=assessment, entry=entry, by=by(cast.other_secretary, date(2018, 4, 17)))
    with refused("assessments.unanswered"):
        lock_results(assessment=assessment, by=by(cast.district_officer, JUNE))


def test_the_publication_names_remedies_without_effect(cast, demo_day):
    set_up(cast)
    assessment = close(cast)
    objection = quarter.answered(cast, quarter.objected(cast, assessment, ""))
    with refused("assessments.not-excusable"):
        excuse_lateness(objection=objection, duty_ids=[Duty.objects.met().first().pk], by=by(cast.district_officer))
    entry = OverrideEntry(Deviation.OVERRIDE, "集体研究", cast.second, units=99 * POINT)
    confirm_override(
        override=propose_override(assessment=assessment, entry=entry, by=by(cast.district_officer)), by=by(cast.leader)
    )
    assert not list_overtaken_overrides(quarter.second(cast, assessment), AFTER)
    revoke_one(cast)
    page = browser_of(cast.district_officer).get(f"/scores/assessments/{assessment.pk}/?confirm=1").text
    assert "异议成立，但得分和等次均无变动" in page
    assert "此后的认定未计入" in page


def test_a_late_waiver_counts_only_from_the_district_and_until_it_is_withdrawn(cast):
    set_up(cast)
    quarter.met(cast.first, leaving=1)
    assessment = close(cast)
    before = result(assessment, cast.first).units
    duty = Duty.objects.filter(organization=cast.first).in_period(Q1).unfinished().get()
    district = by(cast.district_officer, JUNE)
    waive_duties(duty_ids=[duty.pk], because="受灾停办", by=by(cast.street_officer, JUNE))
    assert list_ineffective_waivers(assessment, JUNE) == [cast.first.pk]
    withdraw_waiver(duty=duty, because="由区里认定", by=district)
    waive_duties(duty_ids=[duty.pk], because="受灾停办", by=district)
    assert result(quarter.second(cast, assessment, JUNE), cast.first).units == FULL > before
    withdraw_waiver(duty=duty, because="并未受灾", by=district)
    assert result(publish_results(assessment=assessment, by=district), cast.first).units == before


def test_a_quarter_entered_at_its_end_is_not_good_and_a_year_takes_it_in_when_it_is_published(cast, demo_day):
    set_up(cast)
    quarter.met(cast.first, on=Q1.last)
    page = browser_of(cast.district_officer).get("/scores/?view=closing&period=2018-Q1").text
    assert ">1个党组织集中补录了2018年第1季度的记录" in page
    assessment = close(cast)
    assert result(assessment, cast.first).units < 85 * POINT
    year = close(cast, Period.of_year(2018), JANUARY)
    publish(cast, assessment, JANUARY)
    assert facts_of_result(result(year, cast.second)).read("published:quarter", Q1).numerator == FULL
